"""Compares one vendor's document that a pack (a folder of rules) cites with its live page, or with a saved copy of that page.

The earlier text is known by its baseline, a hash for each sentence. That comes from the snapshot that a person last accepted, or else
from the git commit that the pack cites. The result is "unchanged", or "changed" with the places to review, or says why nothing was
compared, such as "it is a login page or an error page".

Only such a comparison, or an accepted review, advances the date on which a document counts as current. Reading an old copy again does not.
"""

from collections.abc import Sequence
from hashlib import sha256
from urllib.parse import unquote, urlsplit

from supportable.authoring.sources.baselines import Baseline, baseline_of, mostly_kept
from supportable.authoring.sources.changes import items_to_review, missing_from
from supportable.authoring.sources.citations import citations_of
from supportable.authoring.sources.downloads import Download, Downloader, UnavailableError
from supportable.authoring.sources.locks import Snapshot
from supportable.authoring.sources.page_text import PageText, read_text
from supportable.authoring.sources.review import DocumentReview, ReviewState
from supportable.policy.engine.clauses import Pack
from supportable.policy.engine.documents import Document
from supportable.policy.parsing.upkeep import DocumentSource, Upkeep, source_of

RAW_FILES = "https://raw.githubusercontent.com"
_GITHUB = "https://github.com/"
_WORDS_MIN = 40
"""A page with fewer words counts as the document only if it has a quotation, or most of the earlier text."""


class WatchedDocument:
    """A document, with the snapshot that was last accepted. Without a downloader, no address is opened."""

    def __init__(self, pack: Pack, document: Document, upkeep: Upkeep, accepted: Snapshot | None, downloader: Downloader | None) -> None:
        self._document, self._accepted, self._downloader = document, accepted, downloader
        self._source = source_of(document, upkeep)
        self._is_copy = document.id in upkeep.copies
        self._follows_dates = document.is_from_endoflife and any(row.follows_source for matrix in pack.matrices for row in matrix.rows)
        self._addresses, link = [document.address], document.address
        if document.address.startswith(_GITHUB) and self._source:
            # The address names the commit that was read, which never changes.
            branch = self._source.branch or "HEAD"
            self._addresses = _raw_addresses(self._source, branch)
            link = f"{_GITHUB}{self._source.repository}/blob/{branch}/{self._source.path}"
        self._not_compared = DocumentReview(pack.id, document, citations_of(pack, document.id), link, ReviewState.NOT_COMPARED)
        self._quotations = self._not_compared.citations.quotations

    def fetch(self, today: str) -> DocumentReview:
        """Compare the live text."""
        assert self._downloader is not None
        if reason := self._why_skipped():
            return self._not_compared._replace(state=ReviewState.SKIPPED, note=reason)
        try:
            replies = [self._downloader.get(address, *self._request_conditions()) for address in self._addresses]
            if replies[0].not_modified and self._accepted:
                return self._not_compared._replace(state=ReviewState.UNCHANGED, snapshot=self._accepted._replace(day=today))
            final_address = replies[0].address
            is_moved = _last_path_segment(final_address) != _last_path_segment(self._addresses[0])
            moved_to = _without_query(final_address) if is_moved else ""
            return self._compare(replies, today, moved_to)
        except UnavailableError as error:
            return self._not_compared._replace(note=str(error))

    def read_saved(self, file: Download, saved_on: str) -> DocumentReview:
        """Compare a saved page, which shows the text of the day on which it was saved."""
        file = file._replace(etag=sha256(file.data).hexdigest())
        if self._accepted and self._accepted.etag == file.etag:
            # Copying the file gives it a new date, but does not make it newer.
            saved_on = self._accepted.day
        if saved_on < self._document.last_current:
            return self._not_compared._replace(note=f"the saved file, of {saved_on}, is older than the known text")
        try:
            return self._compare([file], saved_on)
        except UnavailableError as error:
            return self._not_compared._replace(note=f"the saved file was not used: {error}")

    def _why_skipped(self) -> str:
        """Return why the document has no live text to watch, or an empty string if it has one."""
        document = self._document
        if document.final or document.replaced:
            return "its text is final"
        if self._follows_dates:
            return "`policy update --dates` keeps it current"
        if self._is_copy or document.confidence == "secondary":
            return "it was read in a copy or somebody else's account, not in the vendor's current text"
        if document.pinned.startswith(_GITHUB) and self._source is None:
            return "it was read in a whole repository, not in one file"
        if not document.address.casefold().startswith(("http://", "https://")):
            return "it has no web address"
        source_is_file = self._source is not None and "." in self._source.path.rpartition("/")[2]
        if document.address.startswith(_GITHUB) and not source_is_file and "/blob/" not in document.address:
            return "its address is a repository or a folder, not one file"
        return ""

    def _request_conditions(self) -> tuple[str, ...]:
        """Return the ETag and the date with which the server may answer "not modified", or nothing if the text itself is needed."""
        accepted = self._accepted
        if accepted is None or [accepted.address] != self._addresses:
            return ()
        searched = accepted.found | accepted.missing
        has_new_quotation = any(quotation.digest not in searched for quotation in self._quotations)
        return () if has_new_quotation else (accepted.etag, accepted.modified)

    def _compare(self, replies: Sequence[Download], day: str, moved_to: str = "") -> DocumentReview:
        page = read_text(replies, self._quotations)
        missing_digests = frozenset(quotation.digest for quotation in missing_from(page.paragraphs, self._quotations))
        found_digests = frozenset(quotation.digest for quotation in self._quotations) - missing_digests
        first = replies[0]
        text = baseline_of(page.paragraphs, self._quotations)
        snapshot = Snapshot(_without_query(first.address), day, first.etag, first.modified, found_digests, missing_digests, text)
        baseline = self._accepted.text if self._accepted else self._pinned_baseline()
        _check_identity(page, snapshot, baseline, moved_to)
        # A quotation that was already missing from the accepted text is not reported again.
        already_missing = missing_digests & self._accepted.missing if self._accepted else frozenset()
        expected = [quotation for quotation in self._quotations if quotation.digest not in already_missing]
        items = tuple(items_to_review(baseline, page.paragraphs, expected))
        if not baseline:
            state = ReviewState.NO_BASELINE
        elif items:
            state = ReviewState.CHANGED
        else:
            state = ReviewState.UNCHANGED
        note = f"it redirects to {moved_to}" if moved_to else ""
        return self._not_compared._replace(state=state, note=note, items=items, snapshot=snapshot)

    def _pinned_baseline(self) -> Baseline:
        """Return the hashes of the commit from which the rules were written, if it can be had."""
        if self._downloader is None or self._source is None or not self._source.commit:
            return ()
        try:
            replies = [self._downloader.get(address) for address in _raw_addresses(self._source, self._source.commit)]
            return baseline_of(read_text(replies, self._quotations).paragraphs, self._quotations)
        except UnavailableError:
            return ()


def _check_identity(page: PageText, snapshot: Snapshot, baseline: Baseline, moved_to: str) -> None:
    """Raise `UnavailableError` if the page is not the document but, say, a login form. Sites send those with status 200 too.

    A page with most of the earlier text (without one: most of the quotations) is the document, even if it also has a login form.
    Otherwise, one quotation is enough, unless the page looks like a login or an error.
    """
    is_recognised = mostly_kept(baseline, snapshot.text) if baseline else len(snapshot.found) > len(snapshot.missing)
    if is_recognised:
        return
    if page.has_barrier:
        raise UnavailableError("it is a login page or an error page")
    if snapshot.found:
        return
    if moved_to:
        raise UnavailableError(f"it redirects to another page, {moved_to}; correct its `address`, or mark it as `final`")
    if sum(len(paragraph.text.split()) for paragraph in page.paragraphs) < _WORDS_MIN:
        raise UnavailableError("it has almost no text, and none of the quotations")


def _raw_addresses(source: DocumentSource, revision: str) -> list[str]:
    return [f"{RAW_FILES}/{source.repository}/{revision}/{path}" for path in (source.path, *source.parts)]


def _without_query(address: str) -> str:
    return address.partition("?")[0]


def _last_path_segment(address: str) -> str:
    """Return the end of an address's path, which a redirect to a language or to HTTPS keeps."""
    return unquote(urlsplit(address).path).rstrip("/").rpartition("/")[2].casefold()
