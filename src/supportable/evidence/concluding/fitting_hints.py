"""Decides which application a cluster runs, and turns the hints that fit it and the other facts into observations.

An *observation* says that a field has a value. A *hint* (`ConditionalObservation`) says so only for certain `applications`, or if the
cluster has the facts that it `needs`. A *sign* is a hint at the application itself. Each hint has a rank: the cluster `RUNS` it, it runs
but may only serve another application (`SECONDARY`), or it is only `INSTALLED`. What runs wins:

>>> from supportable.facts.fact import Source
>>> resource = ConditionalObservation(WORKLOAD_PRODUCT, "postgresql", Source("cib.xml"), rank=RUNS, applications=("postgresql",))
>>> package = ConditionalObservation(WORKLOAD_PRODUCT, "mariadb", Source("rpm.txt"), rank=INSTALLED, applications=("mariadb",))
>>> with_fitting_hints(EvidenceRecords([resource, package])).values_of(WORKLOAD_PRODUCT)
{'postgresql'}
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from supportable.evidence.readers.reader import INSTALLED, NO_RULES, RUNS, SECONDARY, ConditionalObservation
from supportable.evidence.records import EvidenceRecords
from supportable.facts.fact import ABSENT, Observation, Source
from supportable.facts.field_names import CLUSTER_SOFTWARE, DISTRIBUTION_PACKAGE, TOPOLOGY, WORKLOAD_PRODUCT, WORKLOAD_RELEASE

_Application = frozenset[object]
"""One application, as the products that it may be. The resource agent `ocf:heartbeat:mysql` shows one that is MySQL or MariaDB."""
_NO_APPLICATION: _Application = frozenset()
"""What a complete list of resources shows by itself. It is a `SECONDARY` sign, so it outranks packages and gives way to a resource."""
_WITHOUT_RULES: _Application = frozenset({NO_RULES})
"""What such a list shows instead if it has only applications without support rules of their own, such as `ocf:heartbeat:vsftpd`."""
_FIELDS_OF_CLUSTERS = (CLUSTER_SOFTWARE, TOPOLOGY, "nodes.cluster_software_installed", "nodes.cluster_stack_version")


_Replacement = tuple[ConditionalObservation, list[Observation]]


def with_fitting_hints(records: EvidenceRecords) -> EvidenceRecords:
    """Replace each hint with its observations, or with none."""
    if not records.has(ConditionalObservation):
        return records
    signs = records.about(WORKLOAD_PRODUCT, ConditionalObservation)
    observed_products = frozenset(records.values_of(WORKLOAD_PRODUCT))
    # If only packages show an application, none of several releases on one machine is it. Each is an installed program.
    # So is what a distribution ships, on a machine that shows no cluster.
    is_only_installed = all(sign.rank == INSTALLED for sign in signs)
    is_undecided = is_only_installed and (_has_releases_side_by_side(records) or _are_shipped_to_lone_machine(signs, records))
    applications = _choose_applications([] if is_undecided else signs, observed_products)
    possible_products = observed_products.union(*applications)

    # One application that is "MySQL or MariaDB" leaves the product open: to observe both would look like a contradiction.
    # Two applications do contradict each other. So all their products are observed, and the fact becomes unknown, citing each.
    is_product_shown = len(applications) > 1 or any(len(application) == 1 for application in applications)
    from_signs = _observe_signs(signs, possible_products if is_product_shown else frozenset())
    from_other_hints = _observe_other_hints(records, possible_products)
    return records.replace([*from_signs, *from_other_hints])


# Which application the cluster runs.


def _choose_applications(signs: Sequence[ConditionalObservation], observed_products: _Application) -> set[_Application]:
    """Return the cluster's applications. `observed_products` are those that are more than a hint, as in a deployment file."""
    running, secondary, installed = (_list_applications(signs, rank) for rank in (RUNS, SECONDARY, INSTALLED))
    # A stated product selects among those that run. If it is none of them, the applications are still those that run.
    is_observed_running = any(application & observed_products for application in running)
    if is_observed_running or (observed_products and not running):
        return {observed_products}

    if running:
        candidates = running
    elif not secondary:
        return installed
    elif installed:
        # The resources show only vsftpd, and PostgreSQL is installed. Neither is chosen: PostgreSQL may run outside the cluster.
        candidates = secondary - {_WITHOUT_RULES}
    else:
        candidates = secondary

    # "MySQL or MariaDB" is MariaDB if another sign of that rank shows only MariaDB, or else if only MariaDB is installed.
    unambiguous = [application for application in candidates if len(application) == 1]
    chosen = set()
    for application in candidates - {_NO_APPLICATION}:
        chosen.add(_narrow(application, unambiguous) or _narrow(application, installed) or application)
    return chosen


def _has_releases_side_by_side(records: EvidenceRecords) -> bool:
    hints = records.about(WORKLOAD_RELEASE, ConditionalObservation)
    releases = {(hint.source.file, hint.seen_on, hint.applications, hint.value) for hint in hints if hint.rank == INSTALLED}
    return len(releases) > len({release[:-1] for release in releases})


def _are_shipped_to_lone_machine(signs: Sequence[ConditionalObservation], records: EvidenceRecords) -> bool:
    origins = records.about(DISTRIBUTION_PACKAGE, ConditionalObservation)
    shipped = {product for hint in origins if hint.value is True for product in hint.applications}
    findings: list[Observation | ConditionalObservation] = [*records.of(Observation), *records.of(ConditionalObservation)]
    shows_cluster = any(entry.field in _FIELDS_OF_CLUSTERS and entry.value not in (ABSENT, False) for entry in findings)
    return not shows_cluster and all(shipped.intersection(sign.applications) for sign in signs)


def _list_applications(signs: Sequence[ConditionalObservation], rank: int) -> set[_Application]:
    return {frozenset(sign.applications) for sign in signs if sign.rank == rank}


def _narrow(application: _Application, others: Iterable[_Application]) -> _Application:
    return application & frozenset().union(*others)


def _observe_signs(signs: Sequence[ConditionalObservation], products: frozenset[object]) -> Iterator[_Replacement]:
    """Yield each sign with an observation for each of the `products` that it shows."""
    # If the resource agent `SAPHana` is there, a weaker sign such as a clone with that name is not cited beside it.
    without_resource = products.difference(*_list_applications(signs, RUNS))
    for sign in signs:
        citable = without_resource if sign.rank == SECONDARY else products
        yield sign, [_as_observation(sign)._replace(value=product) for product in sign.applications if product in citable]


# Which of the other hints fit the cluster.


class _Cluster(NamedTuple):
    """What a hint is tried against: all products that the cluster may run, and the values of each field."""

    products: frozenset[object]
    values: Mapping[str, set[object]]

    def fits(self, hint: ConditionalObservation) -> bool:
        """Return whether the cluster has the facts and the application that a hint needs."""
        for field, allowed in hint.needs:
            if field not in self.values or not self.values[field] <= set(allowed):
                return False
        # With two applications, combining one's topology with the other's release would describe a system that does not exist.
        return not hint.applications or (bool(self.products) and self.products <= set(hint.applications))


def _observe_other_hints(records: EvidenceRecords, products: frozenset[object]) -> Iterator[_Replacement]:
    """Yield each hint that is no sign, with its observation if it counts."""
    strong_hints = [hint for hint in records.of(ConditionalObservation) if hint.rank != INSTALLED]
    cluster = _describe_cluster(records, products, strong_hints)
    fields_with_better_source = {observation.field for observation in records.of(Observation)}
    fields_with_better_source.update(hint.field for hint in strong_hints if cluster.fits(hint))
    unused_service_sources = _find_unused_services(records)

    for hint in records.of(ConditionalObservation):
        if hint.field == WORKLOAD_PRODUCT:
            continue
        # A package's release gives way to that of the running server. For hints about one node, see `machine_conflicts.py`.
        may_give_way = hint.rank == INSTALLED and hint.item is None and not hint.overrules
        gives_way = may_give_way and hint.field in fields_with_better_source
        if cluster.fits(hint) and not gives_way and hint.source not in unused_service_sources:
            yield hint, [_as_observation(hint)._replace(seen_on=hint.seen_on)]
        else:
            yield hint, []


def _describe_cluster(records: EvidenceRecords, products: frozenset[object], strong_hints: Sequence[ConditionalObservation]) -> _Cluster:
    """Return the cluster with the observed values and, for the other fields, those of the `strong_hints` that fit the observed ones.

    One hint may need what another shows: the number of SBD disks is a hint that needs SBD to be in use, and some hints need that number
    to be 0. There is only this one round, so longer chains are not followed.
    """
    observed: dict[str, set[object]] = {}
    for observation in records.of(Observation):
        observed.setdefault(observation.field, set()).add(observation.value)
    if products:
        observed[WORKLOAD_PRODUCT] = set(products)
    as_observed = _Cluster(products, observed)

    hinted: dict[str, set[object]] = {}
    for hint in strong_hints:
        if hint.field not in observed and as_observed.fits(hint):
            hinted.setdefault(hint.field, set()).add(hint.value)
    return _Cluster(products, observed | hinted)


def _find_unused_services(records: EvidenceRecords) -> set[Source]:
    """Return the sources of hints at cluster software other than that in use. Its package does not give this cluster's version."""
    in_use = records.values_of(CLUSTER_SOFTWARE)
    if not in_use:
        return set()
    return {hint.source for hint in records.about(CLUSTER_SOFTWARE, ConditionalObservation) if in_use != {hint.value}}


def _as_observation(hint: ConditionalObservation) -> Observation:
    return Observation(hint.field, hint.value, hint.source, hint.item, hint.written, hint.named_by)
