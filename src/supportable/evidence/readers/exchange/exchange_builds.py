"""Maps Exchange version numbers to release, service pack, update rollup and cumulative update, by the packs' table `builds`.

It accepts `15.1.2375.7`, `15.01.2375.007` and `Version 15.1 (Build 2375.7)`. A build that is in no table gives a release but no update.
Builds from 30000 on are Active Directory serial numbers (`Version 15.1 (Build 31531.3)` is build 1531.3) and are rejected.
"""

import re
from typing import NamedTuple

from supportable.facts.builds import CUMULATIVE_UPDATE, ROLLUP, SERVICE_PACK, release_of_build

_PRODUCT = "exchange-server"
_DOTTED = re.compile(r"([0-9]{1,3})\.([0-9]{1,3})\.([0-9]{1,5})\.([0-9]{1,5})")
_DISPLAYED = re.compile(r"Version ([0-9]{1,3})\.([0-9]{1,3}) \(Build ([0-9]{1,5})\.([0-9]{1,5})\)")
_SERIAL_NUMBERS_FROM = 30000


class ExchangeBuild(NamedTuple):
    """One version of Exchange; `str` writes it without leading zeros."""

    major: int
    minor: int
    build: int
    revision: int

    def __str__(self) -> str:
        return ".".join(map(str, self))

    @property
    def release(self) -> str | None:
        """The value of `workload.release`, or `None` for an unknown version."""
        table = release_of_build(_PRODUCT, self)
        return table.release if table else None

    @property
    def cumulative_update(self) -> int | None:
        """The cumulative update: 0 for the initial release, or `None` for an unknown build."""
        return self._listed_level(CUMULATIVE_UPDATE)

    @property
    def service_pack(self) -> int | None:
        """The service pack, for 2010 and earlier. Later releases have cumulative updates instead."""
        table = release_of_build(_PRODUCT, self)
        return table.value(SERVICE_PACK, self) if table else None

    @property
    def update_rollup(self) -> int | None:
        """The update rollup for 2007 and 2010. `None` for a service pack's own build number, which may hide later rollups."""
        return self._listed_level(ROLLUP)

    def _listed_level(self, field: str) -> int | None:
        table = release_of_build(_PRODUCT, self)
        return table.value(field, self) if table and table.find_listed(self) else None


def parse_exchange_build(text: str) -> ExchangeBuild | None:
    """Parse an Exchange version, or return `None`.

    >>> str(parse_exchange_build("15.01.2375.007"))
    '15.1.2375.7'
    >>> parse_exchange_build("Version 15.2 (Build 858.5)").release
    '2019'
    >>> parse_exchange_build("Version 15.1 (Build 31531.3)") is None
    True
    """
    match = _DOTTED.fullmatch(text.strip()) or _DISPLAYED.fullmatch(text.strip())
    if match is None:
        return None
    version = ExchangeBuild(*map(int, match.groups()))
    return None if version.build >= _SERIAL_NUMBERS_FROM else version
