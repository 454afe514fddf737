"""Find the ends of support of a fleet's programs, which depend on the machine too: its distribution may maintain its own package."""

from collections.abc import Callable, Iterator, Mapping
from functools import cache
from typing import Any, NamedTuple

from supportable.answer.endings import Ending
from supportable.answer.problem import Problem
from supportable.answer.programs.dated import judge_dated_programs
from supportable.answer.programs.judged import ProgramDates
from supportable.answer.programs.main_package import date_main_package
from supportable.answer.programs.sorting import list_releases_on, sort_programs
from supportable.facts.deployment import Deployment
from supportable.facts.field_names import DISTRIBUTION_PACKAGE, DISTRIBUTION_PACKAGES, NODES, OS_RELEASE, WORKLOAD_PRODUCT, WORKLOAD_RELEASE
from supportable.facts.item_names import item_key
from supportable.facts.programs import Presence, Program
from supportable.fleet.engines.row_codes import distinct_rows
from supportable.fleet.inventory.lazy_libraries import numpy, pc, pyarrow
from supportable.fleet.rows.normal_form import DOUBTS, INVENTORY, KEY, deployment_of_row, list_programs, list_unread_systems
from supportable.products.catalogue import find_listed_program, is_appliance
from supportable.products.ends import find_newest_in_place
from supportable.products.main_application import read_program
from supportable.products.standings import Standing
from supportable.program_dates.records import Origin

End = Ending | Problem
"""An end that is still to come, or one that is past."""
_MachineFacts = tuple[tuple[str, Any], ...]
_MACHINE_FIELDS = (OS_RELEASE, DISTRIBUTION_PACKAGES)
_APPLICATION_FIELDS = (WORKLOAD_PRODUCT, WORKLOAD_RELEASE, DISTRIBUTION_PACKAGE)


class _MachineGroup(NamedTuple):
    row_facts: dict[str, Any]
    machine: _MachineFacts
    rows: numpy.ndarray[Any, Any]  # For each machine, the index of its row in the batch.
    node_names: numpy.ndarray[Any, Any]  # In the same order.


class ProgramEnds:
    """Finds the ends in batches with one row per system. `list_vendors_ends` gives those that an application's vendor has set."""

    def __init__(self, as_of: str, list_vendors_ends: Callable[[dict[str, Any]], list[End]]) -> None:
        self._as_of, self._list_vendors_ends = as_of, list_vendors_ends
        self._ends_of_program: dict[tuple[Program, _MachineFacts], list[End]] = {}

    def of_main_packages(self, batch: pyarrow.RecordBatch) -> Iterator[tuple[list[End], numpy.ndarray[Any, Any]]]:
        """Yield the ends of each main application that is its distribution's package, with the indices of its rows."""
        for group in _group_machines(batch, _APPLICATION_FIELDS):
            ends = self._find_distribution_ends(group.row_facts, group.machine) if WORKLOAD_RELEASE in group.row_facts else None
            if ends is not None:
                yield ends, group.rows

    def of_programs(self, batch: pyarrow.RecordBatch) -> Iterator[tuple[End, numpy.ndarray[Any, Any]]]:
        """Yield the ends of other programs and appliances, with their rows. They are in `DOUBTS`, the text of what fits no other column."""
        list_present = cache(_list_present_programs)
        for group in _group_machines(batch, (DOUBTS,)):
            for program in list_present(group.row_facts.get(DOUBTS, "")):
                key = (program._replace(node=""), group.machine)
                if key not in self._ends_of_program:
                    self._ends_of_program[key] = self._list_ends(*key)
                own_rows = group.rows[[_is_on(program, name) for name in group.node_names]] if program.node else group.rows
                yield from ((end, own_rows) for end in self._ends_of_program[key] if len(own_rows))

    def _list_ends(self, program: Program, machine: _MachineFacts) -> list[End]:
        deployment = _make_deployment({}, machine)
        sorted_programs = sort_programs([program], deployment, self._as_of)
        if not sorted_programs.ruled:  # No vendor's rules know the release, so only the table of common programs can date it.
            return _list_dated_ends(sorted_programs.dated, deployment)
        application = dict(read_program(program))
        if WORKLOAD_RELEASE not in application:
            return []
        ends = self._find_distribution_ends(application, machine)
        return self._list_vendors_ends(application) if ends is None else ends

    def _find_distribution_ends(self, application: dict[str, Any], machine: _MachineFacts) -> list[End] | None:
        """Return the distribution's ends for its package, even if `[]`. `None`: the vendor's apply, as they do once both have passed."""
        deployment = _make_deployment(application, machine)
        dating = date_main_package(deployment, self._as_of)
        if dating is None or dating.release.origin is not Origin.DISTRIBUTION:
            return None
        if dating.support.standing is Standing.ENDED and any(isinstance(end, Problem) for end in self._list_vendors_ends(application)):
            return None
        return _list_dated_ends([dating], deployment)


def _group_machines(batch: pyarrow.RecordBatch, fields: tuple[str, ...]) -> Iterator[_MachineGroup]:
    """Group the machines that are equal in `_MACHINE_FIELDS` and in these `fields` of their rows, so that each kind is judged once."""
    present_fields = [name for name in fields if name in batch.schema.names and batch.column(name).null_count < batch.num_rows]
    if not present_fields:
        return
    # These get one entry per machine: first all nodes, then one machine without facts for each row that has no nodes.
    rows, columns, names = numpy.arange(batch.num_rows), {}, numpy.full(batch.num_rows, "", object)
    if NODES in batch.schema.names:
        nodes = batch.column(NODES)
        node_rows = pc.list_parent_indices(nodes).to_numpy(zero_copy_only=False)
        rows = numpy.concatenate([node_rows, numpy.setdiff1d(rows, node_rows)])
        machines = pyarrow.concat_arrays([nodes.flatten(), pyarrow.nulls(len(rows) - len(node_rows), nodes.type.value_type)])
        columns = {name: pc.struct_field(machines, name) for name in _MACHINE_FIELDS if machines.type.get_field_index(name) >= 0}
        names = pc.struct_field(machines, "name").to_numpy(zero_copy_only=False)
    columns |= {name: batch.column(name).take(rows) for name in present_fields}
    group_numbers, first_members = distinct_rows(list(columns.values()), len(rows))
    by_group = numpy.argsort(group_numbers, kind="stable")  # The members of group `n` lie between `starts[n]` and `starts[n + 1]`.
    starts = numpy.searchsorted(group_numbers[by_group], numpy.arange(len(first_members) + 1))
    for number, values in enumerate(pyarrow.record_batch(columns).take(first_members).to_pylist()):
        facts = {name: value for name, value in values.items() if value is not None}
        machine = tuple((name, facts.pop(name)) for name in _MACHINE_FIELDS if name in facts)
        members = by_group[starts[number] : starts[number + 1]]
        yield _MachineGroup(facts, machine, rows[members], names[members])


def _list_present_programs(doubts: str) -> list[Program]:
    appliances = [Program(name, INVENTORY) for name in list_unread_systems(doubts) if is_appliance(name)]
    programs = [program for program in list_programs(doubts) if program.presence is not Presence.MENTIONED]
    return [*(program for program in programs if not _is_replaced(program, programs)), *appliances]


def _is_replaced(program: Program, programs: list[Program]) -> bool:
    release = find_listed_program(program)
    return release is not None and find_newest_in_place(release, list_releases_on(program.node, programs)) != release


def _is_on(program: Program, node: str | None) -> bool:
    return item_key(NODES, node or "") == item_key(NODES, program.node)


def _make_deployment(application: Mapping[str, Any], machine: _MachineFacts) -> Deployment:
    return deployment_of_row({KEY: "", **application, NODES: [{"name": "", **dict(machine)}]})


def _list_dated_ends(datings: list[ProgramDates], deployment: Deployment) -> list[End]:
    ends: list[End] = []
    # A package that lasts as long as its operating system needs no entry beside that system's.
    for program in judge_dated_programs(datings, deployment, find_system_end=lambda _: None):
        ends += [Ending(end.day, end.text) for end in program.end_dates]
        ends += [problem._replace(application="", where=()) for problem in program.list_problems()]
    return ends
