"""Commands whose output no reader takes -> which facts they tell, so that somebody can write these down.

In: commands as they stand after prompts. Out: the end of a sentence, from the catalogue of fields, which names commands for each fact.
"""

from __future__ import annotations

import re
from collections.abc import Iterable

from supportable.facts.fields import FIELDS


def told_by(commands: Iterable[str]) -> str:
    """Return what to do with these outputs, an empty text where no field names the command.

    >>> told_by(["lsmod | grep wdt"])
    '; `lsmod` shows `nodes.watchdog`: add the value to a deployment file'
    >>> told_by(["ls"])
    ''
    """
    hints = []
    for command in commands:
        words = command.split()
        for name, field in FIELDS.items():
            named = next((quoted for quoted in re.findall("`([^`]+)`", field.collect) if _is(quoted.split(), words)), None)
            if named is not None:
                hints.append(f"`{named}` shows `{name}`")
                break
    return f"; {', '.join(hints[:3])}: add the value to a deployment file" if hints else ""


def _is(named: list[str], typed: list[str]) -> bool:
    """Whether what was typed is the named command: all its words but those in capitals, which stand for something."""
    return bool(typed) and named[0].casefold() == typed[0].casefold() and all(word in typed or word.isupper() for word in named[1:])
