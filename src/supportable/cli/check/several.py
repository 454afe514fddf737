"""What a plain `check` shows for input that is not one system: the files of several clusters, or an inventory (a table of systems).

The overview says what the input is, with a line for each cluster if they can be told apart, and which command checks it.
With `--each` or `--fail-on`, `each.py` handles such input instead.
"""

import argparse
from collections.abc import Sequence, Set

from supportable.cli.given_system import spell_command
from supportable.cli.system_list import SystemList, describe_inventory, join_paths
from supportable.cli.terminal import colour, width
from supportable.evidence.read import Reading
from supportable.formatting.words import printable, wrap_lines
from supportable.policy.question import PolicyQuery


def render_overviews(
    paths: Sequence[str], reading: Reading, formats: Set[str], options: argparse.Namespace, query: PolicyQuery
) -> dict[str, str]:
    """Return the overview by format. Formats that are missing here get the usual report, which says that nothing was checked."""
    list_formats = formats & {"jsonl", "markdown"}
    system_list = SystemList(list_formats, options, query)
    reports = {}
    if reading.systems and (list_formats or "text" in formats):
        system_list.check(join_paths(paths), reading)
        reports = {form: system_list.render(form) for form in list_formats}
    return reports | {"text": _describe(paths, reading, system_list, options)}


def _describe(paths: Sequence[str], reading: Reading, system_list: SystemList, options: argparse.Namespace) -> str:
    """Say what the input is and how to check it."""
    if not reading.has_several_clusters:
        inventories = reading.inventories[:1] if options.quiet else reading.inventories
        return "".join(f"{describe_inventory(name, paths)}\n" for name in inventories)
    only_path = join_paths(paths).name  # Empty if there are several paths.
    heading = f"{printable(only_path) or 'The input'} describes more than one cluster"
    if options.quiet:
        return f"{heading}: use `supportable check --each`\n"
    if system_list.systems:
        suggestion = printable(_suggest_command(system_list, only_path, options))
        return f"{heading}:\n\n{system_list.render_lines(colour=colour())}\n{suggestion}\n"
    # The clusters' files could not be told apart. The first unread entry says so.
    return "\n".join(wrap_lines(f"Not checked: {printable(reading.unread[0].reason)}.", width(), 0, 2)) + "\n"


def _suggest_command(system_list: SystemList, only_path: str, options: argparse.Namespace) -> str:
    if all(system.files for system in system_list.systems):
        return f"For reasons and fixes, check each alone: {spell_command('check', system_list.sort_by_urgency()[0].files, options)}"
    first = "" if only_path else ", put the files in one folder"
    return f"For reasons and fixes{first}: {spell_command('check --each', [only_path or 'FOLDER'], options)}"
