"""Renews the dates of Red Hat's Application Streams in `distributions.yaml`, from the repository of its life-cycle service.

That keeps its data in Python files, which are parsed here and never run. This entry gives RHEL 9 `nginx: {1.24: 2027-05-31}`:

    AppStreamEntity(application_stream_name="NGINX 1.24", application_stream_type=AppStreamType.stream, os_major=9,
                    end_date=date(2027, 5, 31))

No cycle is removed, so one that was added by hand stays.
"""

import ast
import re
from collections.abc import Iterator, Sequence
from datetime import date
from pathlib import Path
from typing import NamedTuple

import yaml

from supportable.authoring.sources.checkouts import Checkout
from supportable.errors import SupportableError
from supportable.program_dates.loading import DATA
from supportable.program_dates.records import Numbers, numbers_of, overlaps
from supportable.program_dates.renewing import LOADER
from supportable.program_dates.table import shipped_table

ROADMAP = "RedHatInsights/digital-roadmap-backend"
FILES = ("src/roadmap/data/modules.py", "src/roadmap/data/packages.py")
DATED_TYPES = ("AppStreamType.stream", "AppStreamType.full")
"""The others are rolling or dependent streams. Entries without a type give Python 3.11's test packages the end of RHEL 9 itself."""
RHEL_ENTRY = re.compile(r"^- systems: \{(rhel-[0-9]+):.*\n(?: .*\n)+", re.M)


class Stream(NamedTuple):
    """A release of one of our products on a system such as `rhel-9`, and its last day."""

    system: str
    product: str
    numbers: Numbers
    end: str


def renew_distributions(clone: Checkout, file: Path = DATA / "distributions.yaml") -> str:
    """Write the dates of the clone's last commit into the file, and return what changed."""
    commit = clone.newest()
    day = clone.day(commit)
    streams = {stream for name in FILES for stream in read_streams(name, clone.text(name, commit) or "")}
    changes: list[str] = []
    text = RHEL_ENTRY.sub(lambda entry: _renew_entry(entry[0], entry[1], sorted(streams), day, changes), file.read_text(encoding="utf-8"))
    file.write_text(text, encoding="utf-8")
    for system in sorted({stream.system for stream in streams} - set(RHEL_ENTRY.findall(text))):
        changes.append(f"{system}: left out; copy the entry of the release before it, with `ships: {{}}`, and run this again")
    return "\n".join([*changes, f"Compared Red Hat's streams with commit {commit[:12]} of {day}."])


def read_streams(name: str, source: str) -> list[Stream]:
    """Return the dated streams in the text of a file, of the products that can be a distribution's package."""
    hint = f"if Red Hat has changed its format, adapt {Path(__file__).name}; nothing was changed"
    try:
        streams = list(_parse_streams(source))
    except SyntaxError, ValueError, TypeError, KeyError, AttributeError:
        raise SupportableError(f"`{name}` of {ROADMAP} cannot be read", hint=hint) from None
    if not streams:
        raise SupportableError(f"`{name}` of {ROADMAP} has no streams", hint=hint)
    return streams


def _parse_streams(source: str) -> Iterator[Stream]:
    for call in ast.walk(ast.parse(source)):
        if not isinstance(call, ast.Call) or ast.unparse(call.func) != "AppStreamEntity":
            continue
        values = {keyword.arg: keyword.value for keyword in call.keywords}
        is_dated = "application_stream_type" in values and ast.unparse(values["application_stream_type"]) in DATED_TYPES
        if not is_dated:
            continue
        match = shipped_table().match(ast.literal_eval(values["application_stream_name"]))
        if match and match.version and match.product.packages:
            end = date(*map(ast.literal_eval, values["end_date"].args))
            # Java's 1.8.0 is the cycle 8.
            numbers = match.numbers[:1] if match.product.drops_leading_one else match.numbers
            yield Stream(f"rhel-{ast.literal_eval(values['os_major'])}", match.product.id, numbers, end.isoformat())


def _renew_entry(text: str, system: str, streams: Sequence[Stream], day: str, changes: list[str]) -> str:
    """Return the entry of one release of RHEL with the new `as_of` and `ships`, and add its differences to `changes`."""
    [entry] = yaml.load(text, LOADER)  # noqa: S506 - it makes only text, lists and mappings
    if day < entry["as_of"]:
        raise SupportableError(f"the clone, of {day}, is older than the dates of {system}", hint="pull it; nothing was changed")
    ships = {product: dict(ends) for product, ends in entry["ships"].items()}
    # Streams are sorted by their end, so the earliest counts if the packages of one disagree.
    for stream in reversed(streams):
        if stream.system == system:
            ends = ships.setdefault(stream.product, {})
            # The stream "Redis 7" has had only 7.0 and 7.2, and the table says so.
            cycles = [cycle for cycle in ends if overlaps(numbers_of(cycle), stream.numbers)]
            ends |= dict.fromkeys(cycles or [".".join(map(str, stream.numbers))], stream.end)
    lines = []
    for product, ends in sorted(ships.items()):
        cycles = sorted(ends, key=numbers_of)
        for cycle in cycles:
            old_end = entry["ships"].get(product, {}).get(cycle, "not listed")
            if old_end != ends[cycle]:
                changes.append(f"{system}: {product} {cycle}: {ends[cycle]} (was {old_end})")
        lines.append(f"    {product}: {{{', '.join(f'{cycle}: {ends[cycle]}' for cycle in cycles)}}}\n")
    head = text.partition("  ships:")[0].replace(f"as_of: {entry['as_of']}", f"as_of: {day}")
    return "".join([head, "  ships:\n", *lines])
