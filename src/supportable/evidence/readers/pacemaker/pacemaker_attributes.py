"""Turns cluster properties and node attributes into facts, for the readers of all Pacemaker formats.

Most of this is about SAP HANA, whose agents keep its version and replication mode in attributes named `hana_SID_NAME`. SID names a HANA
*system*, of which a cluster may run several. For example, `hana_ha1_srmode=sync` gives `replication.timing` the value `synchronous`.
Such facts count only if the cluster's application turns out to be SAP HANA.

The mode is `srmode` of each node (scale-up), `glob_srmode` (scale-out) or `site_srMode_SITE` (SAPHanaSR-angi): SUSE/SAPHanaSR 9ca24b18,
SAPHanaSR_upgrade_to_angi(7).
"""

import re
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from supportable.evidence.readers.databases.database_servers import product_facts
from supportable.evidence.readers.naming.signs import NamedResource, read_signs
from supportable.evidence.readers.reader import INSTALLED, RUNS, ConditionalObservation, ReaderOutput
from supportable.facts.fact import Source

HANA = ("sap-hana",)
# `2.00.059.00.1636704142`
HANA_VERSION = re.compile(r"(?<!\S)[0-9]\.[0-9]{2}\.[0-9]{3}\.[0-9]{2}(?:\.[0-9]{1,12})?(?!\S)")
TIMINGS = {"sync": "synchronous", "syncmem": "synchronous", "async": "asynchronous"}
"""The value of `replication.timing` for each replication mode of SAP HANA."""
_HANA_ATTRIBUTE = re.compile(r"hana_(\w{3})_(.+)")


class Attribute(NamedTuple):
    """An attribute of a `node` or, without one, a property of the cluster."""

    name: str
    value: str
    source: Source
    node: str = ""


def _as_named_resource(attribute: Attribute) -> NamedResource:
    """Return an attribute in the form in which the packs' table of known properties looks it up."""
    return NamedResource(f"{attribute.name}={attribute.value}", attribute.source, {"seconds": attribute.value.removesuffix("s")})


def attribute_facts(attributes: Sequence[Attribute]) -> Iterator[ReaderOutput]:
    """Yield what all the properties and attributes of one output show together."""
    yield from read_signs("property", map(_as_named_resource, attributes))
    hana_systems: dict[str, list[Attribute]] = {}
    for attribute in attributes:
        if match := _HANA_ATTRIBUTE.fullmatch(attribute.name.casefold()):
            source = attribute.source._replace(place=f"attribute {attribute.name}")
            hana_systems.setdefault(match[1], []).append(attribute._replace(name=match[2], source=source))
    for hana_system in hana_systems.values():
        yield from _hint_at_versions(hana_system)
    yield from replication_timing(list(hana_systems.values()))


def _hint_at_versions(hana_system: Sequence[Attribute]) -> Iterator[ConditionalObservation]:
    """Yield the versions with the lowest rank, so that they give way to `HDB version`, which has one more number."""
    for attribute in hana_system:
        if attribute.name == "version" and HANA_VERSION.fullmatch(attribute.value):
            for observation in product_facts(HANA[0], attribute.value, attribute.source):
                yield ConditionalObservation(*observation[:6], rank=INSTALLED, applications=HANA)


def replication_timing(hana_systems: Sequence[Sequence[Attribute]]) -> Iterator[ConditionalObservation]:
    """Yield the timing of the replication inside the cluster, given each system's attributes without `hana_SID_`.

    One asynchronous system decides for the cluster. Modes that differ within one system are all yielded, so that the fact is disputed.
    """
    modes_by_system = [_modes_in_cluster(hana_system) for hana_system in hana_systems]
    asynchronous = [modes for modes in modes_by_system if {mode.value for mode in modes} == {"async"}]
    for modes in asynchronous or modes_by_system:
        for mode in modes:
            timing = TIMINGS[mode.value]
            yield ConditionalObservation("replication.timing", timing, mode.source, written=mode.value, rank=RUNS, applications=HANA)


def _modes_in_cluster(hana_system: Sequence[Attribute]) -> list[Attribute]:
    """Return the attributes with the mode in which the cluster's secondary replicates."""
    hana_system = [attribute._replace(name=attribute.name.casefold(), value=attribute.value.casefold()) for attribute in hana_system]
    values = {(attribute.node, attribute.name): attribute.value for attribute in hana_system}
    cluster_sites = _sites_of_cluster(hana_system)
    modes: list[Attribute] = []
    primary_modes: list[Attribute] = []
    for attribute in hana_system:
        if attribute.value not in TIMINGS:
            continue
        if attribute.name in ("srmode", "glob_srmode"):
            is_primary = values.get((attribute.node, "clone_state")) == "promoted"
        elif attribute.name.startswith("site_srmode_"):
            site = attribute.name.removeprefix("site_srmode_")
            # In a cluster for disaster recovery, one site follows the production cluster: SAPHanaSR_with_DR_HA(7).
            follows_outsider = values.get(("", f"site_srpoll_{site}")) == "dr" and attribute.value == "async"
            is_outside_cluster = bool(cluster_sites) and site not in cluster_sites
            if not site or follows_outsider or is_outside_cluster:
                continue
            is_primary = values.get(("", f"site_srr_{site}")) == "p"
        else:
            continue
        if is_primary:
            primary_modes.append(attribute)
        else:
            modes.append(attribute)
    # The primary only has a copy of the secondary's mode, for the time after a takeover.
    return modes or primary_modes


def _sites_of_cluster(hana_system: Sequence[Attribute]) -> set[str]:
    """Return the sites of the cluster's nodes, if the attributes show at least two. Any other site may replicate asynchronously."""
    node_sites = {attribute.value for attribute in hana_system if attribute.name == "site"}
    sites_with_role = {attribute.value for attribute in hana_system if attribute.name in ("glob_prim", "glob_sec")} - {"-"}
    with_name_server = {attribute.name.removeprefix("site_mns_") for attribute in hana_system if attribute.name.startswith("site_mns_")}
    return next((sites for sites in (node_sites, sites_with_role, with_name_server) if len(sites) > 1), set())
