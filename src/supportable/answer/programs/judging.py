"""Judges the programs of a system. What follows from a program depends on what the input says of it:

    it                ended, or ends soon         no dates
    runs              Act now, or Ends soon       Unknown, until it is accepted
    is installed      the same                    changes nothing
    is mentioned      at best Unknown             changes nothing

Each of those that change something has a row in the answer. `sorting.py` says which way a program is judged. This module has those
that a pack knows, and those without dates.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from functools import cached_property
from typing import Generic, NamedTuple, Protocol, TypeVar

from supportable.answer.caveats import EndKind
from supportable.answer.evaluation.context import Context
from supportable.answer.life_cycle.end_dates import EndDate
from supportable.answer.locations import location_of
from supportable.answer.problem import Problem
from supportable.answer.problems.findings import Failure
from supportable.answer.programs.judged import JudgedProgram
from supportable.answer.programs.placing import (
    PlacedProgram,
    choose_surest,
    is_own_rule,
    list_nodes,
    place_applications,
    place_other_machines,
)
from supportable.answer.stack_row import Layer, StackRow
from supportable.answer.steps.evaluate import Evaluated
from supportable.answer.steps.statuses import Statuses
from supportable.evidence.names.applications import is_unknown_software
from supportable.facts.dates import NO_DATE
from supportable.facts.deployment import Deployment
from supportable.facts.field_names import RELEASE
from supportable.facts.programs import Presence, Program


class _Assessed(Protocol):
    """What this module reads of an `Assessment`, which imports it."""

    @property
    def stated(self) -> Deployment: ...
    @property
    def context(self) -> Context: ...
    @property
    def evaluated(self) -> Evaluated: ...
    @property
    def statuses(self) -> Statuses: ...
    @property
    def end_dates(self) -> tuple[EndDate, ...]: ...


_Assessment = TypeVar("_Assessment", bound=_Assessed)


class RuledProgram(JudgedProgram, Generic[_Assessment]):
    """A release that a pack knows, and its `assessment` alone."""

    def __init__(self, placed: PlacedProgram, assessment: _Assessment) -> None:
        super().__init__(placed.program, placed.field, placed.nodes, is_on_other_machine=placed.is_on_other_machine)
        self.assessment, self.names = assessment, placed.names

    @cached_property
    def failures(self) -> tuple[Failure, ...]:
        """Its life cycles that have ended, and the rules that do not allow it on this operating system."""
        return tuple(failure for failure in self.assessment.evaluated.counting if is_own_rule(failure.judged, self.field))

    @cached_property
    def end_dates(self) -> tuple[EndDate, ...]:
        """Its ends that lie ahead, the earliest first."""
        return tuple(end for end in self.assessment.end_dates if is_own_rule(end.rule, self.field))

    @cached_property
    def row(self) -> StackRow:
        """Its row of the stack."""
        layer = Layer.APPLICATION if self.field == RELEASE else Layer.OPERATING_SYSTEM
        alone = next(row for row in self.assessment.statuses.stack if row.layer is layer)
        waived_until = next((end.day for end in self.end_dates if end.kind is EndKind.WAIVER), None)
        if waived_until and waived_until < (alone.until or NO_DATE):
            alone = alone._replace(earlier_end=waived_until)
        return alone._replace(program=self.program, nodes=self.nodes)

    @property
    def issuers(self) -> tuple[str, ...]:
        """The vendors whose rules count for it."""
        return self.assessment.context.involved

    def claim_problems(self, problems: Sequence[Problem]) -> Iterator[Problem]:
        """Yield those problems of its assessment that are its own. Each says where it is, unless it runs on all nodes."""
        own_rules = {failure.judged.clause.id for failure in self.failures}
        for problem in problems:
            if problem.clause in own_rules:
                yield self.say_where(problem)


def judge_ruled_programs(
    programs: Sequence[Program], system: _Assessment, assess: Callable[[Deployment], _Assessment]
) -> tuple[RuledProgram[_Assessment], ...]:
    """Return the programs that a pack knows, and the releases of the system's other machines that end before its own."""
    judged = [RuledProgram(placed, assess(placed.alone)) for placed in place_applications(programs, system.stated)]
    for placed in place_other_machines(system.stated):
        other = RuledProgram(placed, assess(placed.alone))
        if other.failures or _ends_before(other, system):
            judged.append(other)
    return tuple(judged)


def _ends_before(other: RuledProgram[_Assessment], system: _Assessment) -> bool:
    """Return whether the release of another machine ends before that of the nodes. Otherwise it adds nothing to the answer."""
    if not other.end_dates:
        return False
    own_days = [end.day for end in system.end_dates if end.field == other.field]
    return not own_days or other.end_dates[0].day < min(own_days)


class UndatedProgram(NamedTuple):
    """A program that runs, and whose name gives no end date."""

    row: StackRow
    lacks_release: bool
    """Whether a pack dates its product, so that a better name would do: `MySQL`. Such a name cannot be accepted."""
    is_accepted: bool

    @property
    def name(self) -> str:
        """Its name, as the user wrote it."""
        return self.row.product


def list_undated_programs(programs: Sequence[Program], stated: Deployment) -> tuple[UndatedProgram, ...]:
    """Return each of these undated programs that runs once, in the order of their names."""
    alike: dict[str, list[Program]] = {}
    for program in programs:
        if program.presence is Presence.RUNNING:
            alike.setdefault(program.full_name.casefold(), []).append(program)
    if not alike:
        return ()
    # Imported lazily for fast startup: most systems have no such program.
    from supportable.evidence.names.acceptance import is_among

    undated = []
    for _, same in sorted(alike.items()):
        program = choose_surest(same)
        where = tuple(dict.fromkeys(location_of(record.source) for record in same))
        row = StackRow(Layer.APPLICATION, program.full_name, None, nodes=list_nodes(same, stated), where=where, program=program)
        lacks_release = not is_unknown_software(program.full_name)
        is_accepted = not lacks_release and is_among(program.full_name, stated.accepted)
        undated.append(UndatedProgram(row, lacks_release, is_accepted))
    return tuple(undated)
