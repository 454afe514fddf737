"""Judges the programs of a system. What follows from a program depends on what the input says of it:

    it                ended, or ends soon         no dates
    runs              Act now, or Ends soon       Unknown, until it is accepted
    is installed      the same                    changes nothing
    is mentioned      at best Unknown             changes nothing

Each of those that change something has a row in the answer.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from functools import cached_property
from typing import TYPE_CHECKING, NamedTuple

from supportable.answer.caveats import EndKind, Machine
from supportable.answer.life_cycle.end_dates import EndDate
from supportable.answer.locations import location_of, nodes_named
from supportable.answer.problem import Problem
from supportable.answer.problems.findings import Failure
from supportable.answer.programs.placing import (
    PlacedProgram,
    choose_surest,
    is_own_rule,
    list_nodes,
    place_applications,
    place_other_machines,
)
from supportable.answer.stack_row import Layer, RowStatus, StackRow
from supportable.evidence.names.applications import is_unknown_software, read_application
from supportable.facts.dates import NO_DATE
from supportable.facts.deployment import Deployment
from supportable.facts.field_names import RELEASE
from supportable.facts.programs import Presence, Program

if TYPE_CHECKING:
    from supportable.answer.assessment import Assessment


class JudgedProgram:
    """A release that a pack knows, and its `assessment` alone."""

    def __init__(self, placed: PlacedProgram, assessment: Assessment) -> None:
        self.program, _, self.field, self.nodes, self.is_on_other_machine = placed
        self.name = placed.program.full_name
        self.assessment = assessment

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

    def claim_problems(self, problems: Sequence[Problem]) -> Iterator[Problem]:
        """Yield those problems of its assessment that are its own. Each says where it is, unless it runs on all nodes."""
        own_rules = {failure.judged.clause.id for failure in self.failures}
        for problem in problems:
            if problem.clause in own_rules:
                yield self._say_where(problem._replace(application=self.name))

    def _say_where(self, problem: Problem) -> Problem:
        remarks = ["installed"] if self.program.presence is Presence.INSTALLED else []
        without_nodes = _add_remark(problem.without_nodes or problem.text, remarks)
        if nodes := nodes_named(self.nodes or ()):
            remarks.append(f"on {nodes}")
        if not remarks:
            return problem
        return problem._replace(text=_add_remark(problem.text, remarks), without_nodes=without_nodes)


def _add_remark(text: str, words: Sequence[str]) -> str:
    return f"{text.removesuffix('.')} ({' '.join(words)})." if words else text


def judge_dated_programs(system: Assessment, assess: Callable[[Deployment], Assessment]) -> tuple[JudgedProgram, ...]:
    """Return the programs that a pack knows, and the releases of the system's other machines that end before its own."""
    present = [program for program in system.normalised.programs if _counts(program)]
    judged = [JudgedProgram(placed, assess(placed.alone)) for placed in place_applications(present, system.stated)]
    for placed in place_other_machines(system.stated):
        other = JudgedProgram(placed, assess(placed.alone))
        if other.failures or _ends_before(other, system):
            judged.append(other)
    return tuple(judged)


def _counts(program: Program) -> bool:
    # It is not known who maintains a package of Linux, so one that has ended only gets a note (`asides.py`).
    is_in_scanned_list = program.presence is Presence.INSTALLED and bool(program.column)
    return program.presence is Presence.RUNNING or is_in_scanned_list


def _ends_before(other: JudgedProgram, system: Assessment) -> bool:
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
    """Return each running program that no pack dates once, in the order of their names."""
    alike: dict[str, list[Program]] = {}
    for program in programs:
        if program.presence is Presence.RUNNING and not read_application(program.full_name):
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
