"""Every command and flag of a released version is still accepted. `commands.txt` was made from the parsers of that version."""

from __future__ import annotations

import argparse
import re
from pathlib import Path
from typing import Any, NamedTuple

import pytest

from supportable.cli import main

pytestmark = pytest.mark.quick

LINES = sorted({line for file in Path(__file__).parent.glob("*/commands.txt") for line in file.read_text().splitlines()})
ARGUMENT = re.compile(
    r"(?P<optional>\[)?((?P<option>-[^\s\]]+)(?: (?P<value>[^\s\]\[-][^\s\]]*))?|(?P<place>[A-Z_|]+))\]?(?P<many>\.\.\.)?(?: |$)"
)
VALUES = {"--fail-on": "act-now"}
"""For options whose value is checked while the command line is parsed."""


class Argument(NamedTuple):
    """One argument of a command, with a sample value."""

    names: tuple[str, ...]
    taken: tuple[str, ...]
    optional: bool
    many: bool


class Parsed(BaseException):
    """Raised when the command line was parsed successfully."""


def arguments_of(synopsis: str) -> list[Argument]:
    """Return the arguments that a line of `commands.txt` shows."""
    found = []
    for match in ARGUMENT.finditer(synopsis):
        names = tuple((match["option"] or "").split("|"))
        taken = (VALUES.get(names[-1], "1"),) if match["value"] or match["place"] else ()
        found.append(Argument(names, taken, optional=bool(match["optional"]), many=bool(match["many"])))
    return found


@pytest.mark.parametrize("line", LINES, ids=lambda line: re.split(r" [\[A-Z-]", line)[0])
def test_a_command_accepts_its_released_arguments(line, monkeypatch):
    """Each flag is parsed under each of its names, twice if it was repeatable, with only the required arguments added."""
    understand = argparse.ArgumentParser.parse_args

    def parse(*given: Any, **named: Any) -> None:
        raise Parsed(understand(*given, **named))

    monkeypatch.setattr(argparse.ArgumentParser, "parse_args", parse)
    command = re.split(r" [\[A-Z-]", line)[0]
    arguments = arguments_of(line.removeprefix(command).strip())
    must = [word for argument in arguments if not argument.optional for word in (*filter(None, argument.names[-1:]), *argument.taken)]
    for argument in arguments:
        for name in argument.names:
            again = 1 + argument.many
            # What stands by its place goes first: an option between two places would part them.
            added = [word for _ in range(again) for word in (*filter(None, [name]), *argument.taken)] if argument.optional else []
            with pytest.raises(Parsed) as parsed:
                main([*command.split(), *(added if not name else []), *must, *(added if name else [])])
            if argument.many and argument.optional and name:
                assert ["1"] * again in vars(parsed.value.args[0]).values()
    if not arguments:
        with pytest.raises(Parsed):
            main(command.split())


def test_a_synopsis_is_read_completely():
    """An option has its names, its value, and whether it may be left out or repeated."""
    assert arguments_of("PATH... [-o|--output FILE]... --end END")[1] == Argument(("-o", "--output"), ("1",), optional=True, many=True)
