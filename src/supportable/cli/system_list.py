"""Checks several systems one by one, and keeps of each what the requested formats need.

`check --each a.yaml b.yaml` makes one `SystemList`, calls `check` or `add_error` for each path, and then `render` for each format.
A path may hold several systems, as a folder with the files of two clusters does. A `Reading` is the facts read from some files, and a
`Judgement` the result of applying the vendors' rules to them.
"""

import argparse
from collections.abc import Collection, Sequence
from pathlib import Path
from typing import Any, NamedTuple
from xml.etree.ElementTree import Element

from supportable.answer.age import describe_dates_age, join_life_cycles
from supportable.answer.answer import PolicyDataAge
from supportable.answer.gate import GateResult, answer_meets
from supportable.answer.judgement import Judgement
from supportable.checking.check import check_reading
from supportable.checking.several_systems import judge_systems
from supportable.cli.given_system import describe_inventory_needs, find_file
from supportable.cli.repository import evidence_paths, repository_path
from supportable.cli.terminal import colour, print_note, set_progress, width
from supportable.errors import SupportableError
from supportable.evidence.opening.stray_inventories import fleet_command
from supportable.evidence.read import Reading
from supportable.evidence.separating.system_files import system_title
from supportable.facts.fact import SPARE_COPY
from supportable.formatting.words import counted, joined, printable, shortened
from supportable.policy.question import PolicyQuery
from supportable.report import json_lines, junit, sarif
from supportable.report.alerts import describe_beyond_limits
from supportable.report.rendering import one_line, render
from supportable.report.system_rows import SystemRow, make_row, render_paths

_UNREAD_MAX = 5


class SystemInput(NamedTuple):
    """Paths that are read together. `path` is the one to report, and `name` is empty if no path stands for them all."""

    path: str
    name: str
    files: Sequence[str]


class CheckedSystem(NamedTuple):
    """One of several systems. `files` are the paths that check it alone, if there are any."""

    files: Sequence[str]
    result: GateResult
    line: str
    """Its name and headline."""
    row: SystemRow | None
    """`None` without an answer: there were no facts, or `--document` was given."""
    beyond_limits: str
    """Why it fails `--require limited`, if its support is limited."""


def join_paths(paths: Sequence[str]) -> SystemInput:
    """Return the input of a check without `--each`."""
    return SystemInput(paths[0], paths[0] if len(paths) == 1 else "", paths)


def describe_inventory(name: str, paths: Sequence[str]) -> str:
    """Say how to check an inventory (a table of many systems) that was found among the paths."""
    file = find_file(name, paths)
    return f"{printable(file)} is {describe_inventory_needs()}. To check it: {fleet_command(file)}"


class SystemList:
    """The results of the systems, in the order given. Each is rendered when it is added, because the judgements are too large to keep."""

    def __init__(self, formats: Collection[str], options: argparse.Namespace, query: PolicyQuery) -> None:
        self._formats, self._options, self._query = formats, options, query
        self.systems: list[CheckedSystem] = []
        self.errors: list[str] = []
        self.whole_answers: list[str] = []
        """The full text reports of the systems that have no path of their own, so that `check PATH` could not give the reasons."""
        self._runs: list[dict[str, Any]] = []
        self._suites: list[Element] = []
        self._json_lines: list[str] = []
        self._ages: set[PolicyDataAge] = set()

    def check(self, system_input: SystemInput, reading: Reading) -> None:
        """Add each system of a reading, and name its inventories, whose systems get no row."""
        for inventory in reading.inventories:
            print_note(describe_inventory(inventory, system_input.files))
        if not reading.systems:
            files = system_input.files if system_input.name == system_input.files[0] else []
            self._add(self._judge(reading), system_input.name, files, system_input)
            return
        _note_unread(reading, system_input)
        for number, (part, judgement) in enumerate(judge_systems(reading, self._judge), 1):
            set_progress(f"checking {number} of {len(reading.systems)} in {printable(system_input.name) or 'the input'}")
            if any(part is whole for whole in reading.together):
                # A plain `check` reads these files as one system, so that reading gets a row too.
                self._add(judgement, f"{system_input.name or 'all files'} (read together)", [], system_input)
            else:
                name, own_files = _name_part(part, system_input)
                self._add(judgement, name, own_files, system_input)

    def _judge(self, reading: Reading) -> Judgement:
        return check_reading(reading, self._query, issuers=self._options.issuer)

    def _add(self, judgement: Judgement, name: str, files: Sequence[str], system_input: SystemInput) -> None:
        options = self._options
        result = answer_meets(
            judgement,
            options.require,
            accept_assumptions=options.accept_assumptions,
            fail_on=options.fail_on,
            accept_risks=options.accept_risks,
        )
        named_judgement = judgement._replace(deployment=judgement.deployment.with_name(name))
        row = make_row(judgement.answer)._replace(names=(name,)) if judgement.answer else None
        self.systems.append(CheckedSystem(files, result, one_line(named_judgement), row, describe_beyond_limits(judgement, result)))
        if judgement.answer:
            self._ages.add(judgement.answer.policy_data)

        path = files[0] if files else system_input.path
        if "sarif" in self._formats:
            places = evidence_paths(system_input.files, judgement)
            self._runs.append(
                sarif.build_run(judgement, options.full, places, result, _report_path(path), accept_risks=options.accept_risks)
            )
        if "junit" in self._formats:
            places = evidence_paths(system_input.files, judgement)
            self._suites.append(junit.make_system_suite(name, judgement, result, places, full=options.full))
        if "jsonl" in self._formats:
            self._json_lines.append(json_lines.render(judgement, path))
        if "text" in self._formats and not files:
            self.whole_answers.append(render(named_judgement, "text", width=width(), colour=colour(), full=options.full))

    def add_error(self, system_input: SystemInput, error: SupportableError) -> None:
        """Add an input that could not be checked, so that no report looks complete without it."""
        self.errors.append(printable(f"{system_input.name}: could not be checked: {str(error).splitlines()[0]}"))
        self._runs.append(sarif.build_failed_run(_report_path(system_input.path), error))
        self._suites.append(junit.make_failed_suite(system_input.name, _report_path(system_input.path), error))
        self._json_lines.append(json_lines.render_failure(system_input.path, error, self._query.as_of))

    def sort_by_urgency(self) -> list[CheckedSystem]:
        """Return the systems with the most urgent first, and those without an answer last."""
        return sorted(self.systems, key=lambda system: (system.row is None, system.row.urgency if system.row else ()))

    def render_lines(self, *, colour: bool) -> str:
        """Return one line for each system that was checked."""
        return "".join(f"{line}\n" for line in (*render_paths(self._list_rows(), colour=colour), *self._list_unanswered()))

    def render(self, form: str) -> str:
        """Return the report for a file or a program."""
        if form == "sarif":
            return sarif.render_together(self._runs)
        if form == "junit":
            return junit.render_suites(counted(len(self._suites), "system"), self._suites)
        if form == "jsonl":
            return "".join(self._json_lines)
        if form == "markdown":
            # Imported here so that the other formats start fast.
            from supportable.report import markdown

            dates_age = describe_dates_age(join_life_cycles(self._ages))
            return markdown.render_rows(self._list_rows(), self._list_unanswered() + self.errors, self._query.as_of, dates_age)
        return self.render_lines(colour=False) + "".join(f"{error}\n" for error in self.errors)

    def _list_rows(self) -> list[SystemRow]:
        return [system.row for system in self.sort_by_urgency() if system.row]

    def _list_unanswered(self) -> list[str]:
        return [system.line.rstrip("\n") for system in self.systems if system.row is None]


def _note_unread(reading: Reading, system_input: SystemInput) -> None:
    """Name the files among several systems that were not read. Their rows have no room for that."""
    # The first entry only says that there are several systems.
    unread = reading.unread[1:]
    # An inventory has its own note, and a backup copy beside the live file is no loss.
    not_spare = [file for file, reason in unread if reason != SPARE_COPY]
    files = [file for file in not_spare if file not in reading.inventories]
    if files:
        names = joined(shortened([find_file(file, system_input.files) for file in files], _UNREAD_MAX))
        print_note(printable(f"Not fully read: {names}. To see why: `supportable facts FILE`."))


def _name_part(system: Reading, system_input: SystemInput) -> tuple[str, Sequence[str]]:
    """Return the name of one of the systems in an input, and its own paths if it consists of deployment and waiver files."""
    deployment_files = [find_file(file, system_input.files) for file, reader in system.read if reader == "deployment-file"]
    waiver_files = [find_file(file, system_input.files) for file, reader in system.read if reader == "waiver-file"]
    files = deployment_files + waiver_files
    has_nothing_else = bool(deployment_files) and len(files) == len(system.read)
    # A file inside an archive has no path that `check` could be given.
    if has_nothing_else and all(Path(file).is_file() for file in files):
        return files[0], files
    title = system_title(system.deployment)
    return f"{system_input.name} ({title})" if system_input.name else title, []


def _report_path(path: str) -> str:
    return repository_path(Path(path)) or path
