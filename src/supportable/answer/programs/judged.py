"""What all programs with end dates have in common, whether a pack gives the dates (`judging.py`) or the table does (`dated.py`)."""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Sequence
from typing import TYPE_CHECKING, NamedTuple

from supportable.answer.caveats import LoneMachine
from supportable.answer.life_cycle.end_dates import EndDate
from supportable.answer.locations import name_nodes
from supportable.answer.problem import Problem
from supportable.answer.problems.failures import Failure
from supportable.answer.stack_row import RowStatus, StackRow
from supportable.facts.fact import UnclearInput
from supportable.facts.programs import Presence, Program

if TYPE_CHECKING:
    from supportable.products.catalogue import Release
    from supportable.products.standings import ProgramSupport

PROGRAM_DATES = "program-dates"
"""The ids of the rules that stand for the table's dates begin with this."""


class ProgramDates(NamedTuple):
    """A program, its release in the table of programs, and its support by that table."""

    program: Program
    release: Release
    support: ProgramSupport


class SortedPrograms(NamedTuple):
    """The programs of a system, by how they are judged. One that is only mentioned is left out."""

    ruled: list[Program]
    """Those whose release a pack knows. Its rules judge them."""
    dated: list[ProgramDates]
    """Those that have one end date in the table of programs."""
    doubtful: list[ProgramDates]
    """Those whose name does not say which of several dates counts."""
    undated: list[Program]


NO_PROGRAMS = SortedPrograms(ruled=[], dated=[], doubtful=[], undated=[])


class DoubtfulProgram(NamedTuple):
    """A release that may have ended, or that may not run here: the doubt that the answer words, and its row."""

    doubt: UnclearInput
    row: StackRow


class JudgedProgram(ABC):
    """A program, the `field` that its release would have, and its `nodes`, which are `None` if it is on all."""

    def __init__(self, program: Program, field: str, nodes: tuple[str, ...] | None, *, is_on_other_machine: bool = False) -> None:
        self.program, self.field, self.nodes, self.is_on_other_machine = program, field, nodes, is_on_other_machine
        self.name = program.full_name
        self.names: frozenset[str] = frozenset()
        """The names in all records that it stands for."""

    @property
    @abstractmethod
    def failures(self) -> tuple[Failure, ...]:
        """Its life cycles that have ended, and the rules that do not allow it on this operating system."""

    @property
    @abstractmethod
    def end_dates(self) -> tuple[EndDate, ...]:
        """Its ends that lie ahead, the earliest first."""

    @property
    @abstractmethod
    def row(self) -> StackRow:
        """Its row of the stack."""

    @property
    @abstractmethod
    def issuers(self) -> tuple[str, ...]:
        """The vendors who decide on it."""

    @property
    def is_undecided(self) -> bool:
        """Whether its name does not show if it is in support. `SAP HANA 2.0` lacks its service pack."""
        return not self.failures and not self.end_dates and self.row.status is not RowStatus.SUPPORTED

    @property
    def uses_extension(self) -> bool:
        """Whether extended support lifts one of its failures, or moves its end."""
        return any(failure.bought for failure in self.failures) or any(end.bought_ahead for end in self.end_dates)

    def add_to(self, machine: LoneMachine) -> LoneMachine:
        """Add the program's end to the life cycles of a single machine."""
        if self.is_undecided:
            return machine
        first_end = next((end for end in self.end_dates if end.ends_support), None)
        if first_end is None:
            return machine._replace(without_end=(*machine.without_end, self.row.product))
        releases = sorted([*machine.releases, first_end.as_end()], key=lambda end: (end.day, end.product))
        return machine._replace(releases=tuple(releases))

    def say_where(self, problem: Problem) -> Problem:
        """Return one of the program's problems, marked with its name. The text says if it is only installed, or not on all nodes."""
        problem = problem._replace(application=self.name)
        remarks = ["installed"] if self.program.presence is Presence.INSTALLED else []
        without_nodes = _add_remark(problem.without_nodes or problem.text, remarks)
        if nodes := name_nodes(self.nodes or ()):
            remarks.append(f"on {nodes}")
        if not remarks:
            return problem
        return problem._replace(text=_add_remark(problem.text, remarks), without_nodes=without_nodes)


def _add_remark(text: str, remarks: Sequence[str]) -> str:
    return f"{text.removesuffix('.')} ({' '.join(remarks)})." if remarks else text
