"""`policy freshness --fetch` and `--accept`: compares the documents that packs cite with their live text, and records the results.

A pack's lock file has up to two snapshots (hashes of the text) for each document: the `accepted` one and a `pending` one.

1. `Reviewer.compare` fetches each document. An unchanged text is accepted at once; a changed one becomes pending. `save` records that.
2. The author reads the changes and corrects the rules.
3. `Reviewer.accept` makes the pending snapshots the accepted ones. It fetches nothing, so it never covers a text that nobody was shown.
"""

import shlex
from collections.abc import Callable, Sequence
from datetime import date
from pathlib import Path
from typing import NamedTuple

from supportable.authoring.commands.packs import named_folders, without_examples
from supportable.authoring.sources.citations import citations_of
from supportable.authoring.sources.downloads import SIZE_MAX, Download, Downloader
from supportable.authoring.sources.locks import LOCK_FILE, LockEntry, lock_text, parse_lock
from supportable.authoring.sources.pack_heads import with_current_dates, with_next_revision
from supportable.authoring.sources.review import Review, ReviewState
from supportable.authoring.sources.watching import WatchedDocument
from supportable.errors import UsageError, reason_of, suggest
from supportable.files.decoding import decode
from supportable.files.installation import require_extra
from supportable.files.save import save_text
from supportable.formatting.words import counted
from supportable.policy.engine.documents import Document
from supportable.policy.engine.topics import with_all_topics
from supportable.policy.folders.pack_files import is_installed
from supportable.policy.packs import load_upkeep


class Selection(NamedTuple):
    """The packs by name or folder, further folders of packs, and the documents to use. Without names, all are used."""

    names: Sequence[str] = ()
    packs: Sequence[str] = ()
    documents: Sequence[str] = ()


class _SavedPage(NamedTuple):
    file: Download
    day: str


class _LockedPack:
    def __init__(self, folder: Path) -> None:
        if is_installed(folder):
            hint = "name the folder of your own pack, or work in a checkout; to get newer packs, run `supportable policy update`"
            raise UsageError(f"the pack `{folder.name}` is part of the installed program, so no review can be recorded in it", hint=hint)
        self.pack = with_all_topics(without_examples(folder))
        self.upkeep = load_upkeep(folder, self.pack)
        self._pack_yaml, self._lock_file = folder / "pack.yaml", folder / LOCK_FILE
        self._saved_entries = parse_lock(_read(self._lock_file), str(self._lock_file)) if self._lock_file.exists() else {}
        self.entries = {document.id: self._saved_entries.get(document.id, LockEntry()) for document in self.pack.documents}

    def save(self, today: str) -> int:
        """Write the lock file, then advance in `pack.yaml` the date on which each document was last current. Return how many advanced.

        If it is interrupted between the two, the next run completes it.
        """
        if lock_text(self.entries) != lock_text(self._saved_entries):
            save_text(self._lock_file, lock_text(self.entries))
        days = {}
        for document in self.pack.documents:
            accepted = self.entries[document.id].accepted
            if accepted and accepted.day > document.last_current:
                days[document.id] = accepted.day
        if days:
            pack_yaml = with_current_dates(decode(_read(self._pack_yaml)), days)
            save_text(self._pack_yaml, with_next_revision(pack_yaml, today))
        return len(days)

    def lost_quotations(self, document: str) -> list[str]:
        """Return the rules that still quote words which the text under review has lost."""
        accepted, pending = self.entries[document]
        missing_now = pending.missing if pending else frozenset()
        missing_before = accepted.missing if accepted else frozenset()
        lost_digests = missing_now - missing_before
        lost_quotations = [quotation for quotation in citations_of(self.pack, document).quotations if quotation.digest in lost_digests]
        return sorted({clause for quotation in lost_quotations for clause in quotation.clauses})


class Reviewer:
    """One run of the command over the selected documents."""

    def __init__(self, selection: Selection, today: str) -> None:
        self._selection, self._today = selection, today
        self._folders = [_LockedPack(folder) for folder in named_folders(selection.names, selection.packs)]
        self._documents = _select_documents(self._folders, selection.documents)

    def compare(self, *, fetch: bool, saved: Path | None, progress: Callable[[str], None], warn: Callable[[str], None]) -> Review:
        """Compare the documents that have a file in `saved`, and with `fetch` all others too. Nothing is written before `save`."""
        require_extra("fetch", "trafilatura", by="reading web pages")
        if fetch:
            require_extra("fetch", "protego", by="downloading web pages")
        pages = self._saved_pages(saved, warn) if saved else {}
        downloader = Downloader() if fetch else None
        documents = self._documents
        if not fetch:
            documents = [(folder, document) for folder, document in documents if document.id in pages]
        results = []
        for number, (folder, document) in enumerate(documents, 1):
            progress(f"document {number} of {len(documents)}: {document.id}")
            accepted = folder.entries[document.id].accepted
            watched = WatchedDocument(folder.pack, document, folder.upkeep, accepted, downloader)
            result = watched.read_saved(*pages[document.id]) if document.id in pages else watched.fetch(self._today)
            if result.state is ReviewState.UNCHANGED:
                folder.entries[document.id] = LockEntry(accepted=result.snapshot)
            else:
                folder.entries[document.id] = LockEntry(accepted=accepted, pending=result.snapshot)
            results.append(result)
        return Review(self._today, results, self._accept_command())

    def is_saved_page(self, file: Path, folder: Path) -> bool:
        """Return whether `compare` would read a file as one of the pages in a folder."""
        names = {document.id.casefold() for _, document in self._documents}
        if not file.exists():
            return False
        return any(page.stem.casefold() in names and page.samefile(file) for page in folder.glob("*"))

    def save(self) -> int:
        """Write the lock files and dates, and return the number of dates that advanced."""
        return sum(folder.save(self._today) for folder in self._folders)

    def accept(self) -> tuple[str, bool]:
        """Record that the pending texts were reviewed. Return the report, and whether all were accepted."""
        accepted_count, refusals = 0, []
        for folder, document in self._documents:
            pending = folder.entries[document.id].pending
            if pending is None:
                continue
            # Naming a document with `--document` accepts it even if quotations are lost.
            rules = [] if self._selection.documents else folder.lost_quotations(document.id)
            if rules:
                refusals.append(f"Not accepted: {document.id} lacks the words quoted by {', '.join(rules)}.")
            else:
                folder.entries[document.id] = LockEntry(accepted=pending)
                accepted_count += 1
        advanced_count = self.save()
        if not accepted_count and not refusals:
            return "No document awaits a review. `--fetch` compares them.\n", True
        lines = [f"Accepted {counted(accepted_count, 'document')}, and advanced {counted(advanced_count, 'date')}.", *refusals]
        if refusals:
            lines.append("Correct or remove these rules, and accept again. If they are still right, add `--document ID`.")
        return "\n".join(lines) + "\n", not refusals

    def _accept_command(self) -> str:
        words = ["supportable", "policy", "freshness", *self._selection.names, "--accept"]
        words += [f"--pack={folder}" for folder in self._selection.packs]
        words += [f"--document={document}" for document in self._selection.documents]
        return shlex.join(words)

    def _saved_pages(self, folder: Path, warn: Callable[[str], None]) -> dict[str, _SavedPage]:
        """Return the newest file in a folder for each document whose id it has as its name."""
        ids = {document.id.casefold(): document.id for _, document in self._documents}
        hint = "specify a folder with files named ID.html or ID.txt, where ID is that of the document"
        try:
            regular_files = (file for file in folder.iterdir() if file.is_file())
            files = sorted((file.stat().st_mtime, file) for file in regular_files if not file.name.startswith("."))
        except OSError as error:
            raise UsageError(f"`{folder}` cannot be read: {reason_of(error)}", hint=hint) from None
        pages = {}
        for saved_at, file in files:
            if file.stem.casefold() not in ids:
                warn(f"`{file}` was not used: none of the selected documents has this id")
            elif file.stat().st_size > SIZE_MAX:
                raise UsageError(f"`{file}` is larger than {SIZE_MAX >> 20} MiB", hint="save the page as HTML only, or as text")
            else:
                media_type = "text/html" if file.suffix.casefold() in (".html", ".htm") else ""
                download = Download(file.name, _read(file), media_type)
                day = min(date.fromtimestamp(saved_at).isoformat(), self._today)
                pages[ids[file.stem.casefold()]] = _SavedPage(download, day)
        if not pages:
            raise UsageError(f"`{folder}` has no saved page of these documents", hint=hint)
        return pages


def _select_documents(folders: Sequence[_LockedPack], names: Sequence[str]) -> list[tuple[_LockedPack, Document]]:
    documents = [(folder, document) for folder in folders for document in folder.pack.documents]
    document_ids = {document.id.casefold() for _, document in documents}
    for name in names:
        if name.casefold() not in document_ids:
            raise UsageError(f"these packs cite no document `{name}`", hint=suggest(name.casefold(), sorted(document_ids), "use its `id`"))
    wanted_ids = {name.casefold() for name in names} or document_ids
    return [(folder, document) for folder, document in documents if document.id.casefold() in wanted_ids]


def _read(file: Path) -> bytes:
    try:
        return file.read_bytes()
    except OSError as error:
        raise UsageError(f"`{file}` cannot be read: {reason_of(error)}", hint="check its permissions") from None
