"""Replays the last twelve months of the cited repositories from a loopback server, and counts what `--fetch` asks a person to review.

    python bench/freshness.py FOLDER_OF_CLONES [REVIEW.html]

Each month is accepted before the next. The last state is then served with planted changes. No other address is contacted.
"""

import os
import random
import re
import subprocess
import sys
import threading
from collections.abc import Callable
from datetime import date, timedelta
from functools import cache
from hashlib import sha256
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from typing import NamedTuple
from urllib.parse import unquote

from supportable.authoring.commands.packs import named_folders, without_examples
from supportable.authoring.sources import review_report, watching
from supportable.authoring.sources.baselines import baseline_of
from supportable.authoring.sources.changes import ReviewItemKind, items_to_review
from supportable.authoring.sources.checkouts import Checkout, checkout_of, find_checkouts
from supportable.authoring.sources.downloads import Downloader
from supportable.authoring.sources.paragraphs import paragraphs, words_of
from supportable.authoring.sources.review import DocumentReview, Review, ReviewState
from supportable.policy.engine.clauses import Pack
from supportable.policy.engine.documents import Document
from supportable.policy.engine.topics import with_all_topics
from supportable.policy.packs import load_upkeep
from supportable.policy.parsing.upkeep import DocumentSource, Upkeep, source_of

PROHIBITIONS = (
    "Two-node clusters without QDevice are no longer supported.",
    "Do not place the witness on a member of the cluster.",
    "Nodes must not span more than two sites.",
    "Snapshots of running nodes aren't permitted.",
    "Thin provisioning of shared disks is prohibited.",
    "You can't mix processor architectures in one cluster.",
    "Only hardware watchdogs may be used in production.",
    "Support for multicast ends with this release.",
    "Never run the cluster inside a container.",
    "Bonding mode 6 is incompatible with the cluster network.",
)
PROSE = (".md", ".mdx", ".xml", ".adoc", ".rst")
FILES: dict[str, str | None] = {}


class Cited(NamedTuple):
    pack: Pack
    document: Document
    source: DocumentSource
    clone: Checkout


class Site(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        text = FILES.get(unquote(self.path))
        etag = f'"{sha256((text or "").encode()).hexdigest()}"'
        if text is None:
            status = 404
        elif self.headers["If-None-Match"] == etag:
            status = 304
        else:
            status = 200
        self.send_response(status)
        self.send_header("ETag", etag)
        self.end_headers()
        if status == 200:
            self.wfile.write(text.encode())

    def log_message(self, *_: object) -> None:
        pass


def cited_documents(clones: dict[str, Checkout]) -> list[Cited]:
    """Return the documents that have a clone, each with its file in the repository as its address."""
    found = []
    for folder in named_folders((), ()):
        pack = with_all_topics(without_examples(folder))
        upkeep = load_upkeep(folder, pack)
        for document in pack.documents:
            source = source_of(document, upkeep)
            clone = checkout_of(source.repository, clones) if source else None
            if clone and clone.newest(source.branch) and "." in source.path and document.id not in upkeep.copies:
                address = f"https://github.com/{source.repository}/blob/HEAD/{source.path}"
                found.append(Cited(pack, document._replace(address=address), source._replace(commit=""), clone))
    return found


@cache
def commit_of(clone: Checkout, branch: str, month: int) -> str:
    """Return the last commit of a month. Month 12 ends where the clone does."""
    day = date.fromisoformat(clone.day("HEAD")) - timedelta(days=(12 - month) * 365 // 12 - 1)
    command = ["git", "-C", clone.folder, "rev-list", "-1", "--first-parent", f"--before={day}T23:59:59Z", clone.newest(branch)]
    return subprocess.check_output(command, text=True).strip()


@cache
def text_of(clone: Checkout, path: str, commit: str) -> str | None:
    return clone.text(path, commit) if commit else None


def fetch(cited: Cited, month: int, before: DocumentReview | None, edit: Callable[[str], str] = str) -> DocumentReview:
    """Serve a document as it was in a month, and compare it with an earlier result."""
    pack, document, source, clone = cited
    for path in (source.path, *source.parts):
        text = text_of(clone, path, commit_of(clone, source.branch, month))
        FILES[f"/{source.repository}/{source.branch or 'HEAD'}/{path}"] = text and edit(text)
    return watching.WatchedDocument(pack, document, Upkeep((source,)), before and before.snapshot, Downloader()).fetch("2000-01-01")


def replay(documents: list[Cited]) -> tuple[list[tuple[Cited, DocumentReview]], list[DocumentReview]]:
    """Print a row for each month. Return the last result of each document, and all results with changes."""
    accepted: dict[int, DocumentReview] = {}
    changed = []
    print("month  compared  edited  changed  items  paragraphs  words  items/100")
    for month in range(13):
        results = {at: fetch(cited, month, accepted.get(at)) for at, cited in enumerate(documents)}
        compared = {at: result for at, result in results.items() if result.state in (ReviewState.CHANGED, ReviewState.UNCHANGED)}
        edited = sum(result.snapshot.etag != accepted[at].snapshot.etag for at, result in compared.items())
        accepted |= {at: result for at, result in results.items() if result.snapshot}
        review = Review("", list(compared.values()), "")
        changed += review.with_state(ReviewState.CHANGED)
        if compared:
            shown = sum(len(item.paragraphs) for item in review.items)
            counts = f"{len(compared):9} {edited:7} {len(review.with_state(ReviewState.CHANGED)):8} {len(review.items):6} {shown:11}"
            print(f"{month:5} {counts} {review.words:6} {100 * len(review.items) / len(compared):10.1f}")
    for result in results.values():
        if result.state is ReviewState.NOT_COMPARED:
            print(f"not compared: {result.document.id}: {result.note}")
    return [(documents[at], result) for at, result in results.items() if result.snapshot], changed


def with_other_layout(text: str) -> str:
    """Wrap lines of prose again, and change links, bullets, the padding of cells and the line ends."""
    text = re.sub(r"(?m)^( *[A-Za-z][^|\n]{60,}? [a-z]+) (?=[a-z]+ [^|\n]*$)", r"\1\n", text)
    text = re.sub(r"(?m)^( *)- ", r"\1* ", text)
    return text.replace("](https://", "](https://www.").replace(" | ", "   |  ").replace("\r\n", "\n").replace("\n", "\r\n")


def plant(last: list[tuple[Cited, DocumentReview]]) -> None:
    """Print how many planted changes are shown."""
    chance = random.Random(1)
    shown = 0
    for sentence, (cited, before) in zip(PROHIBITIONS, chance.sample(last, 10), strict=True):
        result = fetch(cited, 12, before, lambda text, sentence=sentence: f"{text}\n\n# Notes\n\n{sentence}\n")
        shown += any(sentence in item.lines for item in result.items)
    print(f"planted prohibitions shown: {shown} of 10")
    quoted = [(cited, before, quote) for cited, before in last for quote in before.citations.quotations if quote.words in newest(cited)]
    quoted = [(cited, before, quote) for cited, before, quote in quoted if quote.digest in before.snapshot.found]
    shown = 0
    for cited, before, quote in chance.sample(quoted, 10):
        pattern = re.compile(words_of(quote.words).replace(" ", r"[\W_]+"), re.I)
        result = fetch(cited, 12, before, lambda text, pattern=pattern: pattern.sub("", text))
        shown += any(item.kind is ReviewItemKind.LOST_QUOTATION and item.lines == [quote.words] for item in result.items)
    print(f"removed quotations shown: {shown} of 10")
    noisy = [cited.document.id for cited, before in last if fetch(cited, 12, before, with_other_layout).state is not ReviewState.UNCHANGED]
    print(f"documents shown after a change of layout: {len(noisy)} of {len(last)}", *noisy)


def newest(cited: Cited) -> str:
    return text_of(cited.clone, cited.source.path, commit_of(cited.clone, cited.source.branch, 12)) or ""


def real_rules(last: list[tuple[Cited, DocumentReview]]) -> None:
    """Print how many of the paragraphs that requirements quote would be shown if they were new, and no rule quoted them yet."""
    shown = []
    for cited, result in last:
        text = paragraphs(newest(cited), cited.source.path)
        requirements = {clause.id for clause in result.citations.clauses if clause.kind == "requirement"}
        requirements |= {clause.part_of for clause in result.citations.clauses if clause.id in requirements}
        quotes = [quote for quote in result.citations.quotations if requirements.intersection(quote.clauses)]
        places = {next((at for at, paragraph in enumerate(text) if quote.is_in(paragraph.words)), None) for quote in quotes}
        shown += [bool(items_to_review(baseline_of(text[:at] + text[at + 1 :], ()), text, ())) for at in places - {None}]
    print(f"paragraphs of real requirements that would be shown as new: {sum(shown)} of {len(shown)}")


def main() -> None:
    os.environ["no_proxy"] = "127.0.0.1"
    with HTTPServer(("127.0.0.1", 0), Site) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        watching.RAW_FILES = f"http://127.0.0.1:{server.server_port}"
        last, changed = replay(cited_documents(find_checkouts(Path(sys.argv[1]))))
        print(f"{len(last)} documents in {len({cited.source.repository for cited, _ in last})} repositories")
        prose = [(cited, result) for cited, result in last if cited.source.path.endswith(PROSE)]
        plant(prose)
        real_rules(prose)
        server.shutdown()
    if len(sys.argv) > 2:
        review = Review(date.today().isoformat(), changed, "supportable policy freshness --accept")
        Path(sys.argv[2]).write_text(review_report.render_page(review), encoding="utf-8")


if __name__ == "__main__":
    main()
