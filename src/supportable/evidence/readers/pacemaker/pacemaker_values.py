"""Converts Pacemaker's option values to field values.

Pacemaker's version ends with its source revision (`1.1.16-12.el7_4.2-94ff4df`), which is removed because it is not ordered.
"""

import re
from collections.abc import Iterator

from supportable.evidence.fencing.records import INFINITY
from supportable.evidence.readers.naming.machines import short_printable_text
from supportable.facts.fact import Observation, Source, Value
from supportable.facts.fields import FIELDS

# Pacemaker Explained, "Configuration Value Types": boolean.
_BOOLEANS = {
    **dict.fromkeys(("1", "true", "yes", "y", "on"), True),
    **dict.fromkeys(("0", "false", "no", "n", "off"), False),
}
# Pacemaker 1.1, lib/cluster/cluster.c, name_for_cluster_type().
_STACKS = {"classic openais (with plugin)": "openais"}
_PACKAGE = r"(\d[\w.+~]{0,80}(?:-[\w.+~]{1,80})?)"
# The revision is a hash, `node: ` and a hash (before 1.0), or the version of the source once more (SUSE).
_WITH_REVISION = re.compile(rf"{_PACKAGE}-(?:node:|[0-9a-f]{{7,40}}|\d[\w.]{{0,60}}\+[\w.+~]{{1,80}})(?: .*)?", re.ASCII)
_WITHOUT_REVISION = re.compile(_PACKAGE, re.ASCII)
# Before 1.0 the revision was written like this. Pacemaker began with 0.6.0, "formerly part of Heartbeat" (its ChangeLog, 2008-01-14), so
# a 2.1.3 written like this is the version of Heartbeat, fifteen years before Pacemaker's own 2.1.3.
_BY_HEARTBEAT = re.compile(r"[2-9]\.\S*(?:-node: .*| tip)", re.ASCII)


def parse_boolean(text: str | None) -> bool | None:
    """Parse a Pacemaker Boolean, or return `None` if Pacemaker would reject it.

    >>> parse_boolean("Yes"), parse_boolean("0"), parse_boolean("maybe")
    (True, False, None)
    """
    return _BOOLEANS.get((text or "").strip().lower())


def parse_score(text: str | None) -> int | None:
    """Parse a score as Pacemaker or `crm` writes it.

    >>> parse_score("-inf"), parse_score("+50"), parse_score("pingd")
    (-1000000, 50, None)
    """
    clean_text = (text or "").strip().upper()
    if re.fullmatch(r"[+-]?INF(?:INITY)?", clean_text):
        return -INFINITY if clean_text.startswith("-") else INFINITY
    if not re.fullmatch(r"[+-]?[0-9]{1,9}", clean_text):
        return None
    return max(-INFINITY, min(INFINITY, int(clean_text)))


def parse_version(text: str | None) -> str | None:
    """Return the version of the package without the revision it was built from; `None` where it is not Pacemaker's.

    >>> parse_version("1.1.16-12.el7_4.2-94ff4df"), parse_version("1.1.10-368c726")
    ('1.1.16-12.el7_4.2', '1.1.10')
    >>> parse_version("2.0.1+20190304.9e909a5bd-1.4-2.0.1+20190304.9e909a5bd")
    '2.0.1+20190304.9e909a5bd-1.4'
    """
    clean_text = (text or "").strip()[:300]
    match = _WITH_REVISION.fullmatch(clean_text) or _WITHOUT_REVISION.fullmatch(clean_text)
    return match[1] if match and not _BY_HEARTBEAT.fullmatch(clean_text) else None


def observe_value(field: str, text: str | None, source: Source) -> Iterator[Observation]:
    """Yield the observation of a text, unless it is missing or no value of `field`."""
    parsed = parse_field_value(field, text)
    if parsed is not None:
        yield Observation(field, parsed, source)


def parse_field_value(field: str, text: str | None) -> Value | None:
    """Parse the text as a value of `field`, or return `None`."""
    if field == "cluster.version":
        return parse_version(text)
    if FIELDS[field].kind == "boolean":
        return parse_boolean(text)
    if FIELDS[field].kind == "text":
        return short_printable_text(text)
    name = _STACKS.get(text or "", text)
    return name if name in FIELDS[field].values else None
