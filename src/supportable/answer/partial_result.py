"""What some of the rules say: all but the life cycles, or those of chosen documents."""

from typing import NamedTuple

from supportable.answer.parts import Assumption, OpenQuestion
from supportable.answer.problem import Problem
from supportable.answer.status import SUPPORTED, Status
from supportable.facts.truth import Truth


class CitedDocument(NamedTuple):
    """The document that decides a point."""

    issuer: str
    id: str
    title: str


class TableResult(NamedTuple):
    """Whether a document's table lists this release of the application on this operating system."""

    document: CitedDocument
    clause: str
    is_listed: Truth
    is_for_clusters: bool
    assumed: tuple[Assumption, ...]
    """The assumptions under which the table and the document's conditions of support pass."""
    needs: str = ""
    """For a table with editions and service packs: the nearest rows, or what is still unknown of those that fit."""
    has_editions: bool = False
    """Whether its rows have editions and service packs, so that being listed is no matter of course."""


class Objection(NamedTuple):
    """The worst problem. `grade` is the vendor's own name for the limited support that it leaves, if any."""

    document: CitedDocument
    problem: Problem
    grade: str


class PartialResult(NamedTuple):
    """The status by some of the rules, and what decides it."""

    status: Status
    objection: Objection | None
    table: TableResult | None
    assumed: tuple[Assumption, ...]
    questions: tuple[OpenQuestion, ...]
    ended_releases: int = 1
    """How many releases were counted as in support."""

    def is_news(self, *, is_asked: bool, has_advice: bool) -> bool:
        """Return whether the result is worth showing: it adds to the problems that are printed below it, and contradicts none."""
        table = self.table
        if table is not None and table.has_editions:
            return True
        if self.objection is not None:
            return bool(self.objection.grade)
        if table is not None and table.is_listed is Truth.TRUE:
            # Whoever runs two releases knows that they are compatible.
            return is_asked
        return self.status != SUPPORTED or (self.ended_releases == 1 and not has_advice)
