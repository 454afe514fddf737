"""Reads the system that a command line names, and writes the suggested commands that name it again.

A system is given either as files (*evidence*: `plan cluster.yaml`) or as a *description* in words (`plan "RHEL 9 HA cluster"`).
"""

from __future__ import annotations

import argparse
import os
import re
from collections.abc import Sequence
from importlib.util import find_spec
from pathlib import Path
from typing import TYPE_CHECKING

from supportable.errors import UsageError
from supportable.files.installation import install_hint, shell_word
from supportable.policy.question import PolicyQuery

if TYPE_CHECKING:
    from supportable.change.plan_request.requested import RequestedPlan
    from supportable.evidence.read import Reading

SYSTEM_HELP = "evidence of one deployment, as for `check`, or a description, as for `ask`"
_PATH = re.compile(r"^(?![A-Za-z]+/\d\w*,? )\S*[/\\]|\.[A-Za-z]{2,5}$")
"""A first word with a slash, or a file extension at the end. A name and a number, as in `PostgreSQL/16 with Patroni`, are not a path."""


def is_description(arguments: Sequence[str]) -> bool:
    """Whether arguments describe a system in words, rather than name files. A single word is always taken for a path.

    >>> is_description(["RHEL 9 HA cluster"]), is_description(["my cluster.yaml"]), is_description(["RHEL"])
    (True, False, False)
    """
    if " " not in " ".join(arguments):
        return False
    return not any(os.path.lexists(argument) or _PATH.search(argument) for argument in arguments)


def read_system(arguments: Sequence[str], question: PolicyQuery) -> Reading:
    """Read a system from evidence, or from a description."""
    from supportable.evidence.read import read_evidence

    if not is_description(arguments):
        reading = read_evidence(arguments)
        _refuse_several_systems(reading, arguments)
        return reading
    # Imported late, because the parser is slow to load and files do not need it.
    from supportable.ask.system_description import read_description

    return read_description(" ".join(arguments), question)


def _refuse_several_systems(reading: Reading, paths: Sequence[str]) -> None:
    if reading.has_several_clusters:
        raise UsageError(reading.unread[0].reason)
    if reading.inventories and not reading.read:
        file = find_file(reading.inventories[0], paths)
        argument = shell_word(_as_argument(file))
        hint = f"for the steps, run `supportable fleet plan {argument}`; for the dates, `supportable fleet forecast {argument}`"
        raise UsageError(f"`{file}` is {describe_inventory_needs()}", hint=hint)


def describe_inventory_needs() -> str:
    """Say what an inventory is, and what to install before `supportable fleet` can read it."""
    if all(map(find_spec, ("duckdb", "pyarrow", "numpy"))):
        return "an inventory of many systems"
    return f"an inventory of many systems, which needs the extra `fleet`: {install_hint('fleet')}"


def find_file(name: str, paths: Sequence[str]) -> str:
    """Return the path of a file that a report cites as `name`. Such a name starts with the last part of one of the given `paths`.

    >>> find_file("node1/cib.xml", ["evidence/node1"])
    'evidence/node1/cib.xml'
    """
    from supportable.evidence.opening.walking import name_paths

    input_paths = [Path(path) for path in paths]
    for path, prefix in zip(input_paths, name_paths(input_paths), strict=True):
        if Path(name).is_relative_to(prefix):
            return (path / Path(name).relative_to(prefix)).as_posix()
    return name


def read_requested_plan(arguments: Sequence[str], question: PolicyQuery) -> RequestedPlan | None:
    """Read today's system, a target and limits from a description; `None` for files."""
    if not is_description(arguments):
        return None
    from supportable.change.plan_request.requested import read_request

    return read_request(" ".join(arguments), question)


def spell_command(command: str, arguments: Sequence[str], options: argparse.Namespace, *, day: str = "") -> str:
    """Return a command with the options that chose the rules, quoted for the shell. `day` replaces `--as-of`."""
    return f"supportable {command} {spell_arguments(arguments, options, day=day)}".rstrip()


def spell_arguments(arguments: Sequence[str], options: argparse.Namespace, *, day: str = "") -> str:
    """Return what follows the name of a command in `spell_command`."""
    words = list(map(_as_argument, arguments))
    rule_options = {
        "--as-of": [day or options.as_of],
        "--known": [options.known],
        "--pack": options.pack,
        "--document": options.document,
        "--issuer": getattr(options, "issuer", ()),
    }
    for name, values in rule_options.items():
        for value in filter(None, values):
            words += [name, _as_argument(value)]
    return " ".join(map(shell_word, words))


def _as_argument(text: str) -> str:
    """Put `./` before the name of a file that starts with `-`, so that it is not taken for an option."""
    return f"./{text}" if text.startswith("-") and os.path.lexists(text) else text
