"""Names and facts: what people call a value, and what the words of people say.

The names stand in the vocabularies of the packs. Identifiers (`rhel-9`) are for files and machines; whatever people read has names.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from supportable.facts.fact import ABSENT, Value, _Absent
from supportable.facts.fields import TOPICS

if TYPE_CHECKING:
    from supportable.evidence.names.understanding import Understood

_NUMBERED = {
    "workload.service_pack": ("SP", "Service Pack "),
    "workload.cumulative_update": ("CU", "Cumulative Update "),
    "workload.update_rollup": ("RU", "Update Rollup "),
    "nodes.os.service_pack": ("SP", "Service Pack "),
    "nodes.os.minor_release": ("minor release ", "minor release "),
}
_NONE_OF = {"SP": "no service pack", "CU": "no cumulative update", "RU": "no update rollup"}
_UNITS = {"_ms": " ms", "_percent": " %"}


def name_of(field: str, value: Value | _Absent) -> str:
    """Return the short name that people read; yes, no and none for what is no name.

    >>> name_of("nodes.os.release", "rhel-9"), name_of("workload.cumulative_update", 15), name_of("nodes.virtual", True)
    ('RHEL 9', 'CU15', 'yes')
    """
    return _named(field, value, full=False)


def full_name_of(field: str, value: Value | _Absent) -> str:
    """Return the full name, as the maker writes it.

    >>> full_name_of("nodes.os.release", "rhel-9"), full_name_of("nodes.os.minor_release", 4)
    ('Red Hat Enterprise Linux 9', 'minor release 4')
    """
    return _named(field, value, full=True)


def issuer_name(issuer: str) -> str:
    """Return the name of an issuer; one that no table names is called by its identifier, each word with a capital.

    >>> issuer_name("red-hat"), issuer_name("contoso-care")
    ('Red Hat', 'Contoso Care')
    """
    from supportable.evidence.names.table import names_of, table

    return (
        names_of("issuer", issuer).short
        if issuer in table()["issuer"]
        else " ".join(word[:1].upper() + word[1:] for word in issuer.split("-"))
    )


def issuer_called(text: str) -> str:
    """Return the identifier of the issuer that a text names, the text itself for one that no table names.

    >>> issuer_called("Microsoft"), issuer_called("RedHat"), issuer_called("contoso")
    ('microsoft', 'red-hat', 'contoso')
    """
    from supportable.evidence.names.atoms import joined
    from supportable.evidence.names.table import table

    issuers, together = table()["issuer"], joined(text.strip().rstrip("."))
    named = (issuer for issuer, name in issuers.items() if together in map(joined, (issuer, *name.spellings)))
    return text.strip() if text in issuers or not together else next(named, text.strip())


def _named(field: str, value: Value | _Absent, *, full: bool) -> str:
    field = TOPICS[field].like or field if field in TOPICS else field
    if value is ABSENT or isinstance(value, _Absent):
        return "none"
    if isinstance(value, bool):
        return "yes" if value else "no"
    if isinstance(value, int):
        words = _NUMBERED.get(field)
        if words is not None:
            return f"{words[full]}{value}" if value or words[0] not in _NONE_OF else _NONE_OF[words[0]]
        return f"{value}{next((unit for ending, unit in _UNITS.items() if field.endswith(ending)), '')}"
    # Imported here because many runs print no name, and the command must start fast.
    from supportable.evidence.names.table import names_of

    names = names_of(field, value)
    return names.full if full else names.short


def understand(text: str, *, field: str | None = None, known: Mapping[str, Value] | None = None) -> Understood:
    """Return every field that a text names, with places, questions and what was not understood.

    `field` is what the text was written for, `known` what is known beside it: `2019` is a release of SQL Server where that is the product.

    >>> understand("SQL Server 2022 CU14 on RHEL 9.4").fields["nodes.os.minor_release"]
    4
    """
    # Imported here because a file of identifiers needs none of it, and the command must start fast.
    from supportable.evidence.names.understanding import read_text

    return read_text(text, field, known or {})
