"""Fills sentence templates such as `Support for {workload.release|the product} ended[ on {end}].`

A placeholder lists fields in order of preference, and may end with fallback text. A part in square brackets is dropped if one of its
placeholders has no value. Elsewhere, a missing value makes the sentence unusable, and the caller shows the rule instead.
A range, `{first} to {last}`, is one value if both are the same.
"""

import re
from collections.abc import Callable

from supportable.facts.fields import FIELDS

PLACEHOLDERS = ("nodes", "end", "issuer", "listed")
"""The placeholders that are not fields: the failing nodes, the end date, the issuer, and the nearest rows of a table."""

_PLACEHOLDER = re.compile(r"\{([^{}]+)\}")
_OPTIONAL = re.compile(r"\[([^\[\]]*\{[^\[\]]*)\]")
_RANGE = re.compile(r"\{([^{}]+)\} to \{([^{}]+)\}")
_NAME = re.compile(r"[a-z_]+(?:\.[a-z0-9_]+)*|uses\.[a-z0-9-]+")


def placeholders_of(text: str) -> list[str]:
    """Return the names in a template's placeholders, in order.

    >>> placeholders_of("{nodes}: {nodes.os.release|another system}[ until {end}]")
    ['nodes', 'nodes.os.release', 'end']
    """
    names: list[str] = []
    for placeholder in _PLACEHOLDER.findall(text):
        names += [alternative for alternative in placeholder.split("|") if _is_name(alternative, placeholder)]
    return names


def _is_name(alternative: str, placeholder: str) -> bool:
    """Whether an alternative of a placeholder names a value, rather than being fallback text.

    >>> _is_name("it", "workload.release|it"), _is_name("it", "it")
    (False, True)
    """
    if not _NAME.fullmatch(alternative):
        return False
    is_only_alternative = "|" not in placeholder
    return is_only_alternative or "." in alternative or alternative in PLACEHOLDERS


def unknown_placeholders(text: str) -> list[str]:
    """Return the names in a template that are neither fields nor `PLACEHOLDERS`."""
    return [name for name in placeholders_of(text) if not (name in PLACEHOLDERS or name in FIELDS)]


def render_template(text: str, value: Callable[[str], str | None], *, capital: bool = True) -> str | None:
    """Fill a template, or return `None` if a placeholder outside square brackets has no value. `capital` capitalises the result.

    >>> render_template("Support for {workload.release|the product} ended[ on {end}].", lambda place: None)
    'Support for the product ended.'
    >>> render_template("{directory.oldest_server_release} to {directory.newest_server_release}", lambda place: "Acme OS 7")
    'Acme OS 7'
    """
    missing = False

    def look_up(placeholder: str) -> str | None:
        values = (value(alternative) if _is_name(alternative, placeholder) else alternative for alternative in placeholder.split("|"))
        return next((alternative for alternative in values if alternative is not None), None)

    def keep_if_complete(match: re.Match[str]) -> str:
        return "" if any(look_up(placeholder) is None for placeholder in _PLACEHOLDER.findall(match[1])) else match[1]

    def fill(match: re.Match[str]) -> str:
        nonlocal missing
        text_found = look_up(match[1])
        missing = missing or text_found is None
        return text_found or ""

    def shorten_range(match: re.Match[str]) -> str:
        return f"{{{match[1]}}}" if look_up(match[1]) == look_up(match[2]) else match[0]

    text = _RANGE.sub(shorten_range, text)
    text = _OPTIONAL.sub(keep_if_complete, text)
    text = _PLACEHOLDER.sub(fill, text)
    if missing:
        return None
    return text[:1].upper() + text[1:] if capital else text
