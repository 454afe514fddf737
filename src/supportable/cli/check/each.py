"""Checks several systems, with one line for each: `check --each *.yaml`, and `check FOLDER --fail-on GROUP`.

This is the form for CI and pre-commit. A system *passes* if a check of it alone would exit with 0. The exit code is 1 if any system could
not be checked, and otherwise that of the worst one. A summary on standard error counts the systems by *group*, which is their urgency:
Act now, Ends soon, Unknown or Fine. Files of *waivers*, a vendor's written exceptions to its rules, apply to the systems in their folder.
"""

import argparse
import sys
from collections import Counter
from collections.abc import Sequence
from pathlib import Path

from supportable.answer.gate import GateResult
from supportable.answer.groups import Group
from supportable.cli.check import one
from supportable.cli.fail_on import note_unknown_passed
from supportable.cli.given_system import spell_command
from supportable.cli.repository import deployment_paths, systems_in
from supportable.cli.system_list import CheckedSystem, SystemInput, SystemList, join_paths
from supportable.cli.terminal import FAILED, MET, colour, exit_code, print_note, print_report, set_progress
from supportable.cli.waiver_paths import covers, find_unnamed_waivers, waivers_to_add
from supportable.errors import SupportableError, UsageError
from supportable.evidence.read import Reading, read_for_gate
from supportable.files.save import save_text
from supportable.formatting.words import printable
from supportable.policy.question import PolicyQuery
from supportable.report.system_rows import describe_urgency

_WORST_FIRST = (GateResult.NOT_MET, GateResult.UNDECIDED, GateResult.NOTHING, GateResult.MET)
_MULTI_SYSTEM_FORMATS = {"json": "jsonl", "html": "markdown"}
"""The formats that hold one system, each with the closest that holds several."""


def run(options: argparse.Namespace, query: PolicyQuery, outputs: one.Outputs) -> int:
    """Check each path separately, write the reports, and return the worst exit code."""
    paths, waivers, skipped = deployment_paths(options.paths, skip_unrelated=options.skip_unrelated)
    for path in skipped:
        print_note(f"{printable(path)}: skipped, not a deployment file")
    inputs = []
    for path in paths:
        inputs += [SystemInput(path, name, [*files, *waivers_to_add(path, waivers)]) for name, files in systems_in(path).items()]

    # One system gets its whole report. Only reading a path tells how many it has.
    only_reading = None
    reports = {form for form, _ in outputs} | ({options.format} - {"text"})
    wants_whole_report = options.report_wrong or reports - {"sarif", "jsonl"}
    if len(inputs) == 1 and wants_whole_report:
        try:
            only_reading = read_for_gate(inputs[0].files)
            if not only_reading.systems:
                code = one.run(inputs[0].files, only_reading, options, query, outputs)
                _note_unused_waivers(paths, waivers, [paths] if code != MET else ())
                return code
        except UsageError as error:
            # Without the report, a missing path is a system that could not be checked, and the exit code must be the same.
            raise SupportableError(error.message, error.place, error.hint) from None

    system_list = _start_list(options, query, outputs)
    for number, system_input in enumerate(inputs, 1):
        set_progress(f"checking {number} of {len(inputs)}")
        try:
            system_list.check(system_input, only_reading or read_for_gate(system_input.files))
        except SupportableError as error:
            print_note(f"{printable(system_input.name)}: could not be checked\n{error}")
            system_list.add_error(system_input, error)
    _write_reports(system_list, options, outputs)
    _note_unused_waivers(paths, waivers, [system.files for system in _list_not_passed(system_list, options) if system.files])
    return _conclude(system_list, options)


def run_on_reading(reading: Reading, options: argparse.Namespace, query: PolicyQuery, outputs: one.Outputs) -> int:
    """Like `run`, for paths that were already read together and turned out to hold several systems."""
    system_list = _start_list(options, query, outputs)
    system_list.check(join_paths(options.paths), reading)
    _write_reports(system_list, options, outputs)
    return _conclude(system_list, options)


def _start_list(options: argparse.Namespace, query: PolicyQuery, outputs: one.Outputs) -> SystemList:
    """Return an empty list; raise `UsageError` if a report cannot hold it."""
    formats = {options.format} | {form for form, _ in outputs}
    for form, alternative in _MULTI_SYSTEM_FORMATS.items():
        if form in formats:
            hint = f"use `--format {alternative}` or `-o {alternative}:FILE`, or check each system alone"
            raise UsageError(f"the format `{form}` holds one system, not several", hint=hint)
    if options.report_wrong:
        raise UsageError("`--report-wrong` takes one system, not several", hint="check the system with the wrong answer alone")
    return SystemList(formats, options, query)


def _write_reports(system_list: SystemList, options: argparse.Namespace, outputs: one.Outputs) -> None:
    for form, file in outputs:
        save_text(file, system_list.render(form))
    if options.format != "text":
        print_report(system_list.render(options.format))
    elif options.quiet:
        print_report("".join(system.line for system in system_list.systems))
    else:
        print_report("\n".join([system_list.render_lines(colour=colour()), *system_list.whole_answers]))
    sys.stdout.flush()


def _list_not_passed(system_list: SystemList, options: argparse.Namespace) -> list[CheckedSystem]:
    if options.exit_zero:
        return []
    return [system for system in system_list.sort_by_urgency() if system.result is not GateResult.MET]


def _conclude(system_list: SystemList, options: argparse.Namespace) -> int:
    """Explain the exit code, and return it."""
    not_passed = _list_not_passed(system_list, options)
    if not_passed or system_list.errors:
        _summarise(system_list.systems, not_passed, len(system_list.errors), options)
    note_unknown_passed(options, _count_groups([system for system in system_list.systems if system.result is GateResult.MET]))
    if system_list.errors:
        return FAILED
    worst = min((system.result for system in not_passed), key=_WORST_FIRST.index, default=GateResult.MET)
    return exit_code(worst)


def _count_groups(systems: Sequence[CheckedSystem]) -> Counter[Group]:
    return Counter(system.row.group for system in systems if system.row)


def _note_unused_waivers(paths: Sequence[str], waivers: Sequence[str], not_passed: Sequence[Sequence[str]]) -> None:
    """Name the waiver files that had no effect: given ones that cover no deployment, and others that lie beside a failing one.

    `not_passed` has the files of each system that did not pass.
    """
    sys.stdout.flush()
    for file in waivers:
        if not any(covers(file, path) for path in paths):
            print_note(f"{printable(file)}: waivers not applied. They cover only the deployments in the same folder or below it.")
    one_per_folder = {Path(files[0]).parent: files for files in not_passed}
    unnamed = []
    for files in one_per_folder.values():
        unnamed += find_unnamed_waivers(files[0], [*waivers, *files])
    for file in dict.fromkeys(unnamed):
        print_note(f"{printable(file)}: waivers not applied. To apply them, add this file to the paths (in pre-commit, to `args`).")


def _summarise(system_list: Sequence[CheckedSystem], not_passed: Sequence[CheckedSystem], errors: int, options: argparse.Namespace) -> None:
    """Count the groups, and say why the exit code is not 0."""
    groups = _count_groups(system_list)
    sentences = [describe_urgency(groups)] if groups else []
    undecided = [system for system in not_passed if system.result is GateResult.UNDECIDED]
    fine_by_assumption = _count_groups(undecided)[Group.FINE]
    if len(not_passed) > fine_by_assumption:
        sentences.append(f"{len(not_passed) - fine_by_assumption} did not pass.")
    if fine_by_assumption:
        verbs = "is Fine, but rests" if fine_by_assumption == 1 else "are Fine, but rest"
        sentences.append(f"{fine_by_assumption} {verbs} on assumptions (exit code 11).")
    if errors:
        sentences.append(f"{errors} could not be checked.")
    print_note(" ".join(sentences))
    if fine_by_assumption:
        print_note("With `--fail-on unknown`, every Fine system passes, and all others fail.")
    for system in not_passed:
        if system.row and system.beyond_limits:
            print_note(printable(f"{system.row.names[0]}: {system.beyond_limits}"))
    with_own_files = [system for system in not_passed if system.files]
    if with_own_files:
        print_note(f"For reasons and fixes, check each alone: {spell_command('check', with_own_files[0].files, options)}")
