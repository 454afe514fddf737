"""Deployment files that are incomplete or partly unknown, derived from the typical systems and the packs' cases.

Those systems state everything that their rules need, so they do not reach the code for missing and unknown facts. Each choice here is
seeded by the system's own text: a new pack case adds variants and changes no other.
"""

import hashlib
from collections.abc import Callable, Iterable, Iterator
from copy import deepcopy
from functools import cache
from importlib.resources import files
from itertools import islice
from pathlib import Path
from random import Random
from typing import Any, NamedTuple

import yaml

from supportable import Deployment, SupportableError, deployment_from
from supportable.evidence.exported_values import values_from
from supportable.facts.derived import is_derived

DAY = "2026-12-28"
PACKS = Path(str(files("supportable"))) / "packs"
SAVED = Path(__file__).parents[1] / "inputs" / "saved-variants"
"""Variants that once broke a law, as their sweep wrote them."""
AGENTS = ("CrowdStrike Falcon", "Veeam Agent", "Zorbguard")
FEATURES = ("drbd", "edb-support", "proxmox-hosts")
"""Topics with rules of a vendor that most systems do not otherwise involve."""

Values = dict[str, Any]
"""The contents of a deployment file."""


class Variant(NamedTuple):
    """A deployment file. `kind` says how it differs from the system that it was derived from."""

    system: str
    kind: str
    text: str

    @property
    def name(self) -> str:
        return f"{self.system}.{self.kind}"

    def write(self, folder: Path) -> Path:
        """Write the file into a folder, and return its path."""
        path = folder / "cluster.yaml"
        path.write_text(self.text, encoding="utf-8")
        return path


def _nodes(values: Values) -> list[Values]:
    nodes = values.get("nodes", [])
    return nodes["items"] if isinstance(nodes, dict) else nodes


def no_system(values: Values, random: Random) -> None:
    for node in _nodes(values):
        node.pop("os", None)


def no_cluster_software(values: Values, random: Random) -> None:
    values.get("cluster", {}).pop("service", None)


def no_application(values: Values, random: Random) -> None:
    values.pop("workload", None)


def no_product(values: Values, random: Random) -> None:
    if "release" in values.get("workload", {}):
        values["workload"].pop("product", None)


def no_release(values: Values, random: Random) -> None:
    for key in ("release", "version", "build", "service_pack", "cumulative_update", "update_rollup"):
        values.get("workload", {}).pop(key, None)


def no_release_or_system(values: Values, random: Random) -> None:
    if "release" in values.get("workload", {}):
        no_release(values, random)
        no_system(values, random)


def one_fact_less(values: Values, random: Random) -> None:
    groups = [values.get("workload", {}), values.get("cluster", {}), *_nodes(values)[-1:]]
    stated = [(group, key) for group in groups for key in group if key != "name"]
    if stated:
        group, key = random.choice(stated)
        del group[key]


def unknown_application(values: Values, random: Random) -> None:
    values["workload"] = {"product": "Zorbledger"}


def unknown_cluster_software(values: Values, random: Random) -> None:
    values.setdefault("cluster", {})["service"] = "Zorbcluster"


def unknown_system(values: Values, random: Random) -> None:
    for node in _nodes(values):
        node["os"] = "Zorbix 4"


def unknown_platform(values: Values, random: Random) -> None:
    for node in _nodes(values):
        node.pop("hypervisor_version", None)
        node.pop("cloud", None)
        node.update(virtual=True, hypervisor="Zorbvisor")


def unknown_cluster_version(values: Values, random: Random) -> None:
    if "service" in values.get("cluster", {}):
        values["cluster"]["version"] = "99.1"


def unknown_update(values: Values, random: Random) -> None:
    for group in (values.get("workload", {}), *(node.get("os", {}) for node in _nodes(values))):
        for key in group.keys() & {"minor_release", "service_pack", "cumulative_update"}:
            group[key] = 40


def release_on_nodes(values: Values, random: Random) -> None:
    if _nodes(values) and "release" in values.get("workload", {}):
        release = values["workload"].pop("release")
        for node in _nodes(values):
            node.setdefault("workload_release", release)


def release_on_one_node(values: Values, random: Random) -> None:
    if len(_nodes(values)) > 1 and "release" in values.get("workload", {}):
        _nodes(values)[0]["workload_release"] = values["workload"].pop("release")


def node_missing(values: Values, random: Random) -> None:
    if len(_nodes(values)) > 1:
        values["nodes"] = {"partial": True, "items": _nodes(values)[:-1]}


def node_without_facts(values: Values, random: Random) -> None:
    nodes = _nodes(values)
    if len(nodes) > 1:
        nodes[-1] = {"name": nodes[-1]["name"]}


def agent_added(values: Values, random: Random) -> None:
    values.setdefault("third_party", [random.choice(AGENTS)])


def feature_added(values: Values, random: Random) -> None:
    values.setdefault("uses", {})[random.choice(FEATURES)] = True


Edit = Callable[[Values, Random], None]
EDITS: tuple[Edit, ...] = (
    no_system,
    no_cluster_software,
    no_application,
    no_product,
    no_release,
    no_release_or_system,
    one_fact_less,
    unknown_application,
    unknown_cluster_software,
    unknown_system,
    unknown_platform,
    unknown_cluster_version,
    unknown_update,
    release_on_nodes,
    release_on_one_node,
    node_missing,
    node_without_facts,
    agent_added,
    feature_added,
)
"""Each changes a file in place, or leaves it alone if it lacks the fact."""


def digest(text: str) -> str:
    """Return a short digest, which is the same in every process."""
    return hashlib.sha256(text.encode()).hexdigest()[:8]


def _load(path: Path) -> Values:
    # Every scalar stays text: `9.10` is not `9.1`.
    return yaml.load(path.read_bytes(), getattr(yaml, "CBaseLoader", yaml.BaseLoader))


def _without_nulls(value: Any) -> Any:
    """Remove the facts that a case marks as unknown."""
    if isinstance(value, dict):
        return {key: _without_nulls(member) for key, member in value.items() if member != "null"}
    return list(map(_without_nulls, value)) if isinstance(value, list) else value


@cache
def systems() -> dict[str, Values]:
    """Return the typical systems and the packs' cases as they are written, by name, in a seeded order."""
    written = [("typical", entry["facts"]) for entry in _load(PACKS / "systems.yaml")["systems"]]
    for path in sorted(PACKS.glob("*/cases/*.yaml")):
        file = _load(path)
        written += [(path.stem, file.get("given", {}) | case.get("facts", {})) for case in file["cases"]]
    by_name = {f"{origin}-{digest(repr(facts))}": facts for origin, facts in written}
    return {name: _without_nulls(by_name[name]) for name in sorted(by_name, key=digest)}


def spell_out(deployment: Deployment) -> Values:
    """Return a file that has each stated fact under its own key, so that one can be edited."""

    def stated(owner: Any) -> Any:
        values = {field: value for field, value in owner.values.items() if not is_derived(field, owner.facts[field])}
        return owner._replace(values=values)

    listings = {name: listing._replace(items=tuple(map(stated, listing.items))) for name, listing in deployment.listings.items()}
    return values_from(stated(deployment)._replace(listings=listings, parsed_phrases=(), unclear_inputs=()))


def text_of(values: Values) -> str:
    filled = {key: value for key, value in values.items() if value != {}}
    return yaml.safe_dump({"deployment": "cluster", **filled}, sort_keys=False, default_flow_style=None, width=140)


def is_valid(values: Values) -> bool:
    try:
        deployment_from(values)
    except SupportableError:
        return False
    return True


def unchanged(system: str) -> Variant:
    """Return a system as it is written."""
    return Variant(system, "unchanged", text_of(systems()[system]))


def variants_of(system: str) -> Iterator[Variant]:
    """Yield every valid variant of a system, in a seeded order."""
    original = spell_out(deployment_from(systems()[system], name="cluster"))
    for edit in sorted(EDITS, key=lambda edit: digest(system + edit.__name__)):
        values = deepcopy(original)
        edit(values, Random(system))
        if values != original and is_valid(values):
            yield Variant(system, edit.__name__.replace("_", "-"), text_of(values))


def distinct_variants(names: Iterable[str]) -> Iterator[Variant]:
    """Yield each different variant of these systems."""
    seen: set[str] = set()
    for system in names:
        for variant in variants_of(system):
            if variant.text not in seen:
                seen.add(variant.text)
                yield variant


def list_saved_variants() -> list[Variant]:
    return [Variant(*path.stem.rsplit(".", 1), path.read_text(encoding="utf-8")) for path in sorted(SAVED.glob("*.yaml"))]


@cache
def variants() -> tuple[Variant, ...]:
    """Return the variants on which the laws are tested: two of each typical system, one of every fifth pack case, and the saved ones."""
    chosen = list_saved_variants()
    for system in systems():
        if system.startswith("typical-"):
            chosen += islice(variants_of(system), 2)
        elif is_among(system, one_in=5):
            chosen += islice(variants_of(system), 1)
    return tuple(dict.fromkeys(chosen))


def is_among(name: str, *, one_in: int) -> bool:
    """Return whether a name belongs to a seeded part of all names."""
    return int(digest(f"{name} {one_in}"), 16) % one_in == 0
