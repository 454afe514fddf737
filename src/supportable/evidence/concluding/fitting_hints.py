"""Decides which application a cluster runs, and turns the hints that fit it and the other facts into observations.

An *observation* says that a field has a value. A *hint* says so only for certain `applications`, or if the cluster has the facts that it
`needs`. A *sign* is a hint at the application itself. Each hint has a rank: the cluster `RUNS` it, it runs but may only serve another
application (`SECONDARY`), or it is only `INSTALLED`. What runs wins:

>>> from supportable.facts.fact import Source
>>> resource = Hint(PRODUCT, "postgresql", Source("cib.xml"), rank=RUNS, applications=("postgresql",))
>>> package = Hint(PRODUCT, "mariadb", Source("rpm.txt"), rank=INSTALLED, applications=("mariadb",))
>>> with_fitting_hints(Findings([resource, package])).values_of(PRODUCT)
{'postgresql'}
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from supportable.evidence.findings import Findings
from supportable.evidence.readers.reader import INSTALLED, NO_RULES, RUNS, SECONDARY, Hint
from supportable.facts.fact import Observation, Source
from supportable.facts.field_names import PRODUCT, SERVICE

_Application = frozenset[object]
"""The products that one application may be, because a sign can fit several."""


def with_fitting_hints(found: Findings) -> Findings:
    """Replace each hint with its observations, or with none."""
    if not found.has(Hint):
        return found
    cluster = _Cluster(found)
    return found.replace((hint, cluster.observe(hint)) for hint in found.of(Hint))


class _Cluster:
    """What the findings show of a cluster, against which each hint is tried."""

    def __init__(self, found: Findings) -> None:
        hints, signs = found.of(Hint), found.about(PRODUCT, Hint)
        stated = frozenset(found.values_of(PRODUCT))
        self._applications = _choose_applications(signs, stated)
        self._products: _Application = stated.union(*self._applications)
        self._running_products: _Application = frozenset().union(*_list_applications(signs, RUNS))

        # The values against which `_fits` tries a hint: first those that were observed.
        self._values: dict[str, set[object]] = {}
        for observation in found.of(Observation):
            self._values.setdefault(observation.field, set()).add(observation.value)
        observed_fields = set(self._values)
        if self._products:
            self._values[PRODUCT] = set(self._products)
        # Then, in one round, those of the hints that fit so far. A hint may need what another shows, such as the number of SBD disks.
        about_new_fields = [hint for hint in hints if hint.field not in self._values]
        definite = [hint for hint in about_new_fields if self._is_definite(hint)]
        for hint in definite:
            self._values.setdefault(hint.field, set()).add(hint.value)

        self._settled_fields = observed_fields | {hint.field for hint in hints if self._is_definite(hint)}
        self._of_unused_services = _find_unused_services(found)

    def observe(self, hint: Hint) -> list[Observation]:
        """Return what a hint shows of this cluster."""
        if hint.field == PRODUCT:
            return self._observe_application(hint)
        if not self._fits(hint) or self._gives_way(hint) or hint.source in self._of_unused_services:
            return []
        return [_as_observation(hint)._replace(seen_on=hint.seen_on)]

    def _observe_application(self, sign: Hint) -> list[Observation]:
        has_certain_product = any(len(products) == 1 for products in self._applications)
        if len(self._applications) < 2 and not has_certain_product:
            return []
        # A weaker sign is not cited beside the resource itself.
        cited = self._products - self._running_products if sign.rank == SECONDARY else self._products
        return [_as_observation(sign)._replace(value=name) for name in sign.applications if name in cited]

    def _fits(self, hint: Hint) -> bool:
        """Return whether the cluster has the facts and the application that a hint needs."""
        for field, allowed in hint.needs:
            if field not in self._values or not self._values[field] <= set(allowed):
                return False
        # With two applications, combining one's topology with the other's release would describe a system that does not exist.
        return not hint.applications or (bool(self._products) and self._products <= set(hint.applications))

    def _is_definite(self, hint: Hint) -> bool:
        return hint.rank != INSTALLED and self._fits(hint)

    def _gives_way(self, hint: Hint) -> bool:
        """Return whether a hint only says what is installed, and a better source gives its field for the whole cluster."""
        if hint.rank != INSTALLED or hint.overrules:
            return False
        is_about_cluster = hint.item is None
        return is_about_cluster and hint.field in self._settled_fields


def _as_observation(hint: Hint) -> Observation:
    return Observation(hint.field, hint.value, hint.source, hint.item, hint.written, hint.named_by)


def _find_unused_services(found: Findings) -> set[Source]:
    """Return the sources of hints at cluster software other than that in use. Its package does not give this cluster's version."""
    in_use = found.values_of(SERVICE)
    if not in_use:
        return set()
    return {hint.source for hint in found.about(SERVICE, Hint) if in_use != {hint.value}}


def _choose_applications(signs: Sequence[Hint], stated: _Application) -> set[_Application]:
    """Return the cluster's applications. `stated` are the products that were observed, and not only hinted at."""
    running, secondary, installed = (_list_applications(signs, rank) for rank in (RUNS, SECONDARY, INSTALLED))
    is_stated_running = any(application & stated for application in running)
    if is_stated_running or (stated and not running):
        return {stated}
    if not running and not secondary:
        return installed
    if not running:
        # If resources and packages disagree, neither is used: the installed application may run outside the cluster.
        running = secondary - {frozenset({NO_RULES})} if installed else secondary

    # A sign that fits several products is narrowed to those that certainly run, or else to those that are installed.
    certain = [application for application in running if len(application) == 1]
    chosen = set()
    for application in filter(None, running):
        chosen.add(_narrow(application, certain) or _narrow(application, installed) or application)
    return chosen


def _list_applications(signs: Sequence[Hint], rank: int) -> set[_Application]:
    return {frozenset(sign.applications) for sign in signs if sign.rank == rank}


def _narrow(application: _Application, others: Iterable[_Application]) -> _Application:
    return application & frozenset().union(*others)
