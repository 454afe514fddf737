"""Judges the programs of a system."""

from __future__ import annotations

from functools import cached_property
from typing import TYPE_CHECKING

from supportable.answer.caveats import Machine
from supportable.answer.life_cycle.end_dates import EndDate
from supportable.answer.problems.findings import Failure
from supportable.answer.programs.placing import is_own_rule
from supportable.answer.stack_row import Layer, RowStatus, StackRow
from supportable.facts.programs import Program

if TYPE_CHECKING:
    from supportable.answer.assessment import Assessment


class JudgedProgram:
    """A program, and its `assessment` alone."""

    def __init__(self, program: Program, assessment: Assessment) -> None:
        self.program = program
        self.name = program.full_name
        self.assessment = assessment

    @cached_property
    def failures(self) -> tuple[Failure, ...]:
        """Its life cycles that have ended, and the rules that do not allow it on this operating system."""
        return tuple(failure for failure in self.assessment.evaluated.counting if is_own_rule(failure.judged))

    @cached_property
    def end_dates(self) -> tuple[EndDate, ...]:
        """Its ends that lie ahead, the earliest first."""
        return tuple(end for end in self.assessment.end_dates if is_own_rule(end.rule))

    @cached_property
    def row(self) -> StackRow:
        """Its row of the stack."""
        alone = next(row for row in self.assessment.statuses.stack if row.layer is Layer.APPLICATION)
        return alone._replace(program=self.program)

    @property
    def is_undecided(self) -> bool:
        """Whether its name does not show if it is in support. `SAP HANA 2.0` lacks its service pack."""
        return not self.failures and not self.end_dates and self.row.status is not RowStatus.SUPPORTED

    @property
    def uses_extension(self) -> bool:
        """Whether extended support lifts one of its failures, or moves its end."""
        return any(failure.bought for failure in self.failures) or any(end.bought_ahead for end in self.end_dates)

    def add_to(self, machine: Machine) -> Machine:
        """Return the life cycles of a single machine with its own."""
        if self.is_undecided:
            return machine
        first_end = next((end for end in self.end_dates if end.ends_support), None)
        if first_end is None:
            return machine._replace(without_end=(*machine.without_end, self.row.product))
        releases = sorted([*machine.releases, first_end.as_end()], key=lambda end: (end.day, end.product))
        return machine._replace(releases=tuple(releases))

    def owns(self, clause: str) -> bool:
        """Return whether one of its failures is of the rule with this id."""
        return any(failure.judged.clause.id == clause for failure in self.failures)
