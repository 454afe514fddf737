"""Relates commands to the fields that they show, in both directions.

Each field has a *hint*: a text that tells the user how to find its value, often with commands in backticks. `reader_of_hint` finds the
reader of those commands, and `field_hint` finds the field for a command whose output no reader recognised.
"""

import re
from collections.abc import Iterable

from supportable.evidence.readers.formats import FORMATS
from supportable.facts.fields import FIELDS


def reader_of_hint(hint_text: str) -> str:
    """Return the reader that reads all commands and files in a hint, or an empty string. Once it has run, the hint is pointless.

    >>> reader_of_hint("`cibadmin --query` (have-watchdog)"), reader_of_hint("`uname -a`")
    ('pacemaker-cib', '')
    """
    quoted_commands = set(re.findall("`([^`]+)`", hint_text))
    for reader_format in FORMATS:
        if quoted_commands and reader_format.shows_all:
            command_lines = [command.line for command in reader_format.commands]
            if quoted_commands <= {*reader_format.files, *command_lines}:
                return reader_format.name.replace("_", "-")
    return ""


def field_hint(commands: Iterable[str]) -> str:
    """Return advice to append to the reason why output was not read, or an empty string if no field mentions these commands.

    >>> field_hint(["lsmod | grep wdt"])
    '; `lsmod` shows `nodes.watchdog`: add the value to a deployment file'
    >>> field_hint(["ls"])
    ''
    """
    hints = []
    for command in commands:
        words = command.split()
        for name, field in FIELDS.items():
            suggestions = re.findall("`([^`]+)`", field.collect)
            matching_command = next((suggestion for suggestion in suggestions if _matches_command(suggestion.split(), words)), None)
            if matching_command is not None:
                hints.append(f"`{matching_command}` shows `{name}`")
                break
    return f"; {', '.join(hints[:3])}: add the value to a deployment file" if hints else ""


def _matches_command(suggested: list[str], typed: list[str]) -> bool:
    """Whether the typed command contains all words of the suggested one, except upper-case placeholders."""
    if not typed or suggested[0].casefold() != typed[0].casefold():
        return False
    return all(word in typed or word.isupper() for word in suggested[1:])
