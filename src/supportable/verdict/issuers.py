"""Filters packs by the selected vendors."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from supportable.errors import UsageError, nearest
from supportable.evidence.names import issuer_name
from supportable.policy.compile import Compiled


def of_issuers(compiled: Iterable[Compiled], issuers: Sequence[str]) -> list[Compiled]:
    """Return the packs of some issuers; an issuer is known by its name, too."""
    every = list(compiled)
    names = {name.casefold(): one.pack.issuer for one in every for name in (one.pack.issuer, issuer_name(one.pack.issuer))}
    unknown = [one for one in issuers if one.casefold() not in names]
    if unknown:
        known = ", ".join(sorted({one.pack.issuer for one in every}))
        near = nearest(unknown[0], names)
        raise UsageError(f"unknown vendor `{unknown[0]}`", None, f"did you mean `{near}`?" if near else f"known vendors: {known}")
    wanted = {names[one.casefold()] for one in issuers}
    return [one for one in every if one.pack.issuer in wanted]
