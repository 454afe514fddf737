"""Find the ends of support of a fleet's programs, which depend on the machine too: its distribution may maintain its own package."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from functools import cache
from typing import Any

from supportable.answer.endings import Ending
from supportable.answer.problem import Problem
from supportable.answer.programs.dated import judge_dated_programs
from supportable.answer.programs.judged import ProgramDates
from supportable.answer.programs.main_program import date_main_package, is_appliance
from supportable.answer.programs.sorting import sort_programs
from supportable.evidence.names.main_application import read_program
from supportable.facts.deployment import Deployment
from supportable.facts.field_names import DISTRIBUTION_PACKAGE, DISTRIBUTION_PACKAGES, NODES, OS_RELEASE, WORKLOAD_PRODUCT, WORKLOAD_RELEASE
from supportable.facts.item_names import item_key
from supportable.facts.programs import Presence, Program
from supportable.fleet.engines.row_codes import distinct_rows
from supportable.fleet.inventory.lazy_libraries import numpy, pc, pyarrow
from supportable.fleet.rows.normal_form import DOUBTS, INVENTORY, KEY, deployment_of_row, list_programs, list_unread_systems
from supportable.program_dates.records import Origin
from supportable.program_dates.support import Standing

End = Ending | Problem
"""An end that is still to come, or one that is past."""
_Facts = tuple[tuple[str, Any], ...]
_MACHINE_FIELDS = (OS_RELEASE, DISTRIBUTION_PACKAGES)
_APPLICATION_FIELDS = (WORKLOAD_PRODUCT, WORKLOAD_RELEASE, DISTRIBUTION_PACKAGE)


class ProgramEnds:
    """Judges each distinct program once for each kind of machine. `list_vendors_ends` gives the ends of an application by the packs."""

    def __init__(self, as_of: str, list_vendors_ends: Callable[[dict[str, Any]], list[End]]) -> None:
        self._as_of, self._list_vendors_ends = as_of, list_vendors_ends
        self._ends_of_program: dict[tuple[Program, _Facts], list[End]] = {}

    def of_main_packages(self, batch: Any) -> Iterator[tuple[list[End], Any]]:
        """Yield the ends of each main application that is its distribution's package, with the indices of its rows."""
        for application, machine, rows, _ in _group_machines(batch, _APPLICATION_FIELDS):
            if WORKLOAD_RELEASE in application and (ends := self._list_packages_ends(application, machine)) is not None:
                yield ends, rows

    def of_programs(self, batch: Any) -> Iterator[tuple[End, Any]]:
        """Yield the ends of the programs and appliances in the column `|doubts`, with the indices of their rows."""
        list_present = cache(_list_present_programs)
        for row, machine, rows, names in _group_machines(batch, (DOUBTS,)):
            for program in list_present(row.get(DOUBTS, "")):
                key = (program._replace(node=""), machine)
                if key not in self._ends_of_program:
                    self._ends_of_program[key] = self._list_ends(*key)
                own_rows = rows[[_is_on(program, name) for name in names]] if program.node else rows
                yield from ((end, own_rows) for end in self._ends_of_program[key] if len(own_rows))

    def _list_ends(self, program: Program, machine: _Facts) -> list[End]:
        deployment = _make_deployment({}, machine)
        sorted_programs = sort_programs([program], deployment, self._as_of)
        if not sorted_programs.ruled:
            return _list_dated_ends(sorted_programs.dated, deployment)
        application = dict(read_program(program))
        if WORKLOAD_RELEASE not in application:
            return []
        ends = self._list_packages_ends(application, machine)
        return self._list_vendors_ends(application) if ends is None else ends

    def _list_packages_ends(self, application: dict[str, Any], machine: _Facts) -> list[End] | None:
        """Return the ends that the distribution gives its package. `None` means that the vendor's apply, also once both have passed."""
        deployment = _make_deployment(application, machine)
        dating = date_main_package(deployment, self._as_of)
        if dating is None or dating.match.origin is not Origin.DISTRIBUTION:
            return None
        if dating.support.standing is Standing.ENDED and any(isinstance(end, Problem) for end in self._list_vendors_ends(application)):
            return None
        return _list_dated_ends([dating], deployment)


def _group_machines(batch: Any, fields: tuple[str, ...]) -> Iterator[tuple[dict[str, Any], _Facts, Any, Any]]:
    """Group the machines of a batch by their own facts and these of their rows. Yield both, and each machine's row index and name.

    A row without nodes stands for one machine of which nothing is known.
    """

    present_fields = [name for name in fields if name in batch.schema.names and batch.column(name).null_count < batch.num_rows]
    if not present_fields:
        return
    rows, columns, names = numpy.arange(batch.num_rows), {}, numpy.full(batch.num_rows, "", object)
    if NODES in batch.schema.names:
        nodes = batch.column(NODES)
        parents = pc.list_parent_indices(nodes).to_numpy(zero_copy_only=False)
        rows = numpy.concatenate([parents, numpy.setdiff1d(rows, parents)])
        items = pyarrow.concat_arrays([nodes.flatten(), pyarrow.nulls(len(rows) - len(parents), nodes.type.value_type)])
        columns = {name: pc.struct_field(items, name) for name in _MACHINE_FIELDS if items.type.get_field_index(name) >= 0}
        names = pc.struct_field(items, "name").to_numpy(zero_copy_only=False)
    columns |= {name: batch.column(name).take(rows) for name in present_fields}
    codes, first_rows = distinct_rows(list(columns.values()), len(rows))
    by_code = numpy.argsort(codes, kind="stable")
    starts = numpy.searchsorted(codes[by_code], numpy.arange(len(first_rows) + 1))
    for code, values in enumerate(pyarrow.record_batch(columns).take(first_rows).to_pylist()):
        facts = {name: value for name, value in values.items() if value is not None}
        machine = tuple((name, facts.pop(name)) for name in _MACHINE_FIELDS if name in facts)
        members = by_code[starts[code] : starts[code + 1]]
        yield facts, machine, rows[members], names[members]


def _list_present_programs(doubts: str) -> list[Program]:
    appliances = [Program(name, INVENTORY) for name in list_unread_systems(doubts) if is_appliance(name)]
    return [*(program for program in list_programs(doubts) if program.presence is not Presence.MENTIONED), *appliances]


def _is_on(program: Program, node: str | None) -> bool:
    return item_key(NODES, node or "") == item_key(NODES, program.node)


def _make_deployment(application: Mapping[str, Any], machine: _Facts) -> Deployment:
    return deployment_of_row({KEY: "", **application, NODES: [{"name": "", **dict(machine)}]})


def _list_dated_ends(datings: list[ProgramDates], deployment: Deployment) -> list[End]:
    ends: list[End] = []
    # A package that lasts as long as its operating system needs no entry beside that system's.
    for program in judge_dated_programs(datings, deployment, find_system_end=lambda: ""):
        ends += [Ending(end.day, end.text) for end in program.end_dates]
        ends += [problem._replace(application="", where=()) for problem in program.list_problems()]
    return ends
