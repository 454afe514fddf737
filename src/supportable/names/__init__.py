"""Converts between field values and the names that people use for them: `rhel-9` is "RHEL 9", and the other way round.

Identifiers (`rhel-9`) are for files and programs; text for people uses names. The names come from the packs, the folders that hold each
vendor's rules and vocabulary. An *issuer* is the vendor that published a policy.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from supportable.facts import vocabulary
from supportable.facts.fact import ABSENT, Absence, Value
from supportable.facts.field_names import CLUSTER_FIELD_OF, SERVICE_PACK, WORKLOAD_RELEASE
from supportable.facts.fields import TOPICS
from supportable.facts.scopes import fits
from supportable.names.atoms import squash_name
from supportable.names.table import name_table, names_of

if TYPE_CHECKING:
    from supportable.names.parsing import ParsedText

_PREFIXES_BY_NUMBERED_FIELD = {
    "workload.service_pack": ("SP", "Service Pack "),
    "workload.cumulative_update": ("CU", "Cumulative Update "),
    "workload.update_rollup": ("RU", "Update Rollup "),
    "nodes.os.service_pack": ("SP", "Service Pack "),
    "nodes.os.minor_release": ("minor release ", "minor release "),
}
"""The short and the full words before the number of these fields."""
_ZERO_NAME_BY_PREFIX = {"SP": "no service pack", "CU": "no cumulative update", "RU": "no update rollup"}
_UNITS = {"_ms": " ms", "_percent": " %"}


def name_of(field: str, value: Value | Absence) -> str:
    """Return the short display name of a value, or yes, no or none.

    >>> name_of("nodes.os.release", "rhel-9"), name_of("workload.cumulative_update", 15), name_of("nodes.virtual", True)
    ('RHEL 9', 'CU15', 'yes')
    """
    return _format_name(field, value, full=False)


def full_name_of(field: str, value: Value | Absence) -> str:
    """Return the full name of a value, as its vendor writes it.

    >>> full_name_of("nodes.os.release", "rhel-9"), full_name_of("nodes.os.minor_release", 4)
    ('Red Hat Enterprise Linux 9', 'minor release 4')
    """
    return _format_name(field, value, full=True)


def name_service_pack(known: Mapping[str, Value | Absence]) -> str:
    """Return the application's service pack as its vendor writes it after the release; empty if no pack gives it a name."""
    number = known.get(SERVICE_PACK)
    if not isinstance(number, int) or WORKLOAD_RELEASE not in known:
        return ""
    for entry in vocabulary.table("numbered_releases"):
        if entry.field == SERVICE_PACK and fits(entry.when, known):
            name: str = entry.name.replace("{release}", str(number))
            return name.removeprefix(name_of(WORKLOAD_RELEASE, known[WORKLOAD_RELEASE])).strip()
    return ""


def issuer_name(issuer: str) -> str:
    """Return an issuer's display name. An unknown issuer's identifier is returned with each word capitalised.

    >>> issuer_name("red-hat"), issuer_name("contoso-care")
    ('Red Hat', 'Contoso Care')
    """
    if issuer in name_table()["issuer"]:
        return names_of("issuer", issuer).short
    from supportable.program_dates.loading import find_vendor_name

    return find_vendor_name(issuer) or " ".join(word[:1].upper() + word[1:] for word in issuer.split("-"))


def issuer_called(text: str) -> str:
    """Return the identifier of the issuer with this name, or the text itself if the name is unknown.

    >>> issuer_called("Microsoft"), issuer_called("RedHat"), issuer_called("contoso")
    ('microsoft', 'red-hat', 'contoso')
    """
    issuers, normalised = name_table()["issuer"], squash_name(text.strip().rstrip("."))
    matching_issuers = (issuer for issuer, name in issuers.items() if normalised in map(squash_name, (issuer, *name.spellings)))
    if text in issuers or not normalised:
        return text.strip()
    return next(matching_issuers, text.strip())


def _format_name(field: str, value: Value | Absence, *, full: bool) -> str:
    if field in TOPICS:
        field = TOPICS[field].like or field
    if value is ABSENT or isinstance(value, Absence):
        return "none"
    if isinstance(value, bool):
        return "yes" if value else "no"
    if isinstance(value, int):
        prefixes = _PREFIXES_BY_NUMBERED_FIELD.get(CLUSTER_FIELD_OF.get(field, field))
        if prefixes is None:
            unit = next((unit for ending, unit in _UNITS.items() if field.endswith(ending)), "")
            return f"{value}{unit}"
        short_prefix, full_prefix = prefixes
        if value == 0 and short_prefix in _ZERO_NAME_BY_PREFIX:
            return _ZERO_NAME_BY_PREFIX[short_prefix]
        return f"{full_prefix}{value}" if full else f"{short_prefix}{value}"
    names = names_of(field, value)
    return names.full if full else names.short


def parse_names(text: str, *, field: str | None = None, known: Mapping[str, Value] | None = None) -> ParsedText:
    """Parse a text into field values, ambiguous parts and unrecognised words, each with its offsets.

    `field` is the field that the text was written for. `known` holds related facts: `2019` is a SQL Server release if that is the product.

    >>> parse_names("SQL Server 2022 CU14 on RHEL 9.4").fields["nodes.os.minor_release"]
    4
    """
    # Imported lazily for fast startup: a file of identifiers needs none of it.
    from supportable.names.parsing import read_text

    return read_text(text, field, known or {})
