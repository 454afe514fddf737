"""The results of `policy freshness --fetch`, which compares the vendors' documents that rules cite with their live text.

A `Review` has one `DocumentReview` for each document. If a document has changed, its result has items: the places that a person must read,
such as a table with a new row. `watching` makes the results, and `review_report` shows them.
"""

from collections.abc import Sequence
from enum import StrEnum
from typing import NamedTuple

from supportable.authoring.sources.changes import ReviewItem
from supportable.authoring.sources.citations import Citations
from supportable.authoring.sources.locks import Snapshot
from supportable.policy.engine.documents import Document


class ReviewState(StrEnum):
    """What the comparison of a document gave: `NO_BASELINE` if there is no earlier text, `SKIPPED` if there is no live text to watch."""

    UNCHANGED = "unchanged"
    CHANGED = "changed"
    NO_BASELINE = "no baseline"
    NOT_COMPARED = "not compared"
    SKIPPED = "skipped"


class DocumentReview(NamedTuple):
    """The result for one document. `link` leads to its live text, and `snapshot` is what was read there."""

    pack: str
    document: Document
    citations: Citations
    link: str
    state: ReviewState
    note: str = ""
    items: tuple[ReviewItem, ...] = ()
    snapshot: Snapshot | None = None


class Review(NamedTuple):
    """The results of one run, and the command that accepts them."""

    day: str
    results: Sequence[DocumentReview]
    accept_command: str

    def with_state(self, *states: ReviewState) -> list[DocumentReview]:
        """Return the results with these states, in the order of the states."""
        results = []
        for state in states:
            results += [result for result in self.results if result.state is state]
        return results

    @property
    def items(self) -> list[ReviewItem]:
        return [item for result in self.results for item in result.items]

    @property
    def words(self) -> int:
        """The number of the vendors' words to read."""
        return sum(len(line.replace("|", " ").split()) for item in self.items for line in item.lines)
