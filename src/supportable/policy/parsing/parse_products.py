"""Parses the small vocabulary tables about products, such as `makers` and `minor_releases`. `tables/products.py` has their records."""

from __future__ import annotations

from supportable.facts.conditions import Condition
from supportable.facts.field_names import SYSTEM, SYSTEM_EXTENDED_SUPPORT
from supportable.facts.fields import FIELDS
from supportable.facts.system_roles import SystemRole
from supportable.files.yaml_checks import Problems
from supportable.files.yaml_nodes import Table
from supportable.policy.engine.templates import placeholders_of, unknown_placeholders
from supportable.policy.parsing.parse_conditions import parse_scope
from supportable.policy.parsing.parse_entries import families_of, field_of, fields_of, names_of, number_of, table_entries, value_of
from supportable.policy.parsing.parse_values import choice_of, flag_of, mapping_or_empty, text_of, text_or_empty, text_pairs_of, texts_of
from supportable.policy.parsing.shapes import CONDITION, FLAG, NUMBER, PAIRS, TEXT, TEXTS, Keys, required
from supportable.policy.tables.endings import Ending
from supportable.policy.tables.products import (
    LAYERS,
    Candidates,
    ClusterService,
    LayerField,
    Maker,
    MinorReleases,
    OtherSystem,
    ReleaseField,
)

CANDIDATES: Keys = {"field": required(TEXT), "when": CONDITION, "values": TEXTS, "families": TEXTS, "rank": NUMBER}
CLUSTER_SERVICE: Keys = {"id": required(TEXT), "built_in": FLAG, "kept_by_plans": FLAG}
OTHER_SYSTEM: Keys = {"name": required(TEXT), "words": TEXTS, "dated": FLAG, "collect": TEXT}
RELEASE_FIELD: Keys = {"field": required(TEXT), "name": required(TEXT)}
SYSTEM_ROLE: Keys = {"name": required(TEXT), "aliases": TEXTS, "versions": TEXTS, "families": TEXTS}
LAYER: Keys = {"layer": required(TEXT), "field": required(TEXT), "name": required(TEXT), "also": TEXTS, "other": TEXT}
MAKER: Keys = {"field": required(TEXT), "when": CONDITION, "issuer": TEXT, "with_system": FLAG, "name": TEXT}
MINOR_RELEASES: Keys = {
    "family": required(TEXT),
    "name": required(TEXT),
    "document": required(TEXT),
    "table": required(TEXT),
    "rule": TEXT,
    "offers": TEXTS,
    "editions": PAIRS,
    "stream_rules": PAIRS,
}
IMPOSSIBLE: Keys = {"id": TEXT, "when": required(CONDITION), "unless": CONDITION, "why": TEXT}
ENDING: Keys = {"says": required(TEXT), "clauses": TEXTS}


def parse_candidates(file: Table, problems: Problems) -> list[Candidates]:
    """Return the entries of `candidates`."""
    candidates = []
    for entry in table_entries(file, "candidates", CANDIDATES, problems):
        field = field_of(entry, problems)
        values, families = names_of(entry, "values", field, problems), families_of(entry, field, problems)
        if field and (FIELDS[field].kind != "name" or not (values or families) or "none" in values):
            problems.add("candidates must be named values of a field", entry.place, "list them under `values` or `families`")
        candidates.append(Candidates(field, parse_scope(entry, "when", problems), values, families, number_of(entry, "rank", problems)))
    return candidates


def parse_cluster_services(file: Table, problems: Problems) -> list[ClusterService]:
    """Return the entries of `cluster_services`."""
    return [
        ClusterService(
            id=choice_of(entry, "id", FIELDS["cluster.service"].values, problems),
            built_in=flag_of(entry, "built_in", problems),
            kept_by_plans=flag_of(entry, "kept_by_plans", problems),
        )
        for entry in table_entries(file, "cluster_services", CLUSTER_SERVICE, problems)
    ]


def parse_other_systems(file: Table, problems: Problems) -> list[OtherSystem]:
    """Return the entries of `other_systems`; without `words` the name is looked for."""
    systems = []
    for entry in table_entries(file, "other_systems", OTHER_SYSTEM, problems):
        name = text_of(entry, "name", problems)
        words = tuple(filter(None, texts_of(entry, "words", problems))) or (name,)
        systems.append(OtherSystem(name, words, flag_of(entry, "dated", problems), text_or_empty(entry, "collect")))
    return systems


def parse_release_fields(file: Table, problems: Problems) -> list[ReleaseField]:
    """Return the entries of `release_fields`."""
    entries = table_entries(file, "release_fields", RELEASE_FIELD, problems)
    return [ReleaseField(field_of(entry, problems), text_of(entry, "name", problems)) for entry in entries]


def parse_system_roles(file: Table, problems: Problems) -> list[SystemRole]:
    """Return the entries of `system_roles`."""
    roles = []
    for entry in table_entries(file, "system_roles", SYSTEM_ROLE, problems):
        names = (text_of(entry, "name", problems), *texts_of(entry, "aliases", problems))
        versions, families = tuple(texts_of(entry, "versions", problems)), families_of(entry, SYSTEM, problems)
        roles.append(SystemRole(tuple(map(str.casefold, names)), versions, families))
    return roles


def parse_layers(file: Table, problems: Problems) -> list[LayerField]:
    """Return the entries of `layers`."""
    layers = []
    for entry in table_entries(file, "layers", LAYER, problems):
        layer = choice_of(entry, "layer", LAYERS, problems)
        field, name = field_of(entry, problems), text_of(entry, "name", problems)
        for placeholder in (placeholder for placeholder in placeholders_of(name) if placeholder not in FIELDS):
            problems.add(f"`{{{placeholder}}}` is not a known placeholder", entry.place, "use a field")
        fields = tuple(dict.fromkeys((field, *placeholders_of(name), *fields_of(entry, "also", problems))))
        layers.append(LayerField(layer, field, name, fields, text_or_empty(entry, "other")))
    return layers


def parse_makers(file: Table, problems: Problems) -> list[Maker]:
    """Return the entries of `makers`."""
    makers = []
    for entry in table_entries(file, "makers", MAKER, problems):
        issuer, with_system = text_or_empty(entry, "issuer"), flag_of(entry, "with_system", problems)
        name = text_or_empty(entry, "name")
        if (issuer and with_system) or not (issuer or with_system or name):
            problems.add("a maker needs either `issuer` or `with_system`", entry.place, "write `issuer: acme`, or `with_system: true`")
        makers.append(Maker(field_of(entry, problems), parse_scope(entry, "when", problems), issuer, with_system, name))
    return makers


def parse_minor_releases(file: Table, problems: Problems) -> list[MinorReleases]:
    """Return the entries of `minor_releases`."""
    return [
        MinorReleases(
            family=choice_of(entry, "family", FIELDS["nodes.os.release"].family_names, problems),
            name=text_of(entry, "name", problems),
            document=text_of(entry, "document", problems),
            table=text_of(entry, "table", problems),
            offers=names_of(entry, "offers", SYSTEM_EXTENDED_SUPPORT, problems),
            editions=_parse_included_offers(entry, problems),
            rule=text_or_empty(entry, "rule"),
            stream_rules=dict(text_pairs_of(entry, "stream_rules", problems)),
        )
        for entry in table_entries(file, "minor_releases", MINOR_RELEASES, problems)
    ]


def _parse_included_offers(entry: Table, problems: Problems) -> dict[str, str]:
    pairs = mapping_or_empty(entry, "editions", problems).pairs
    return {str(value_of("nodes.os.edition", key, problems)): str(value_of(SYSTEM_EXTENDED_SUPPORT, node, problems)) for key, node in pairs}


def parse_impossible(file: Table, problems: Problems) -> list[Condition]:
    """Return the conditions of `impossible` that have no exception. `parse_compatibility` reads the other entries."""
    conditions = []
    for entry in table_entries(file, "impossible", IMPOSSIBLE, problems):
        if entry.get("when") is None:
            problems.add("`when` is missing", entry.place, "write the facts that cannot be combined")
        if entry.get("unless") is None:
            conditions.append(parse_scope(entry, "when", problems))
    return conditions


def parse_endings(file: Table, problems: Problems) -> list[Ending]:
    """Return the entries of `endings`."""
    endings = []
    for entry in table_entries(file, "endings", ENDING, problems):
        endings.append(Ending(text_of(entry, "says", problems), tuple(texts_of(entry, "clauses", problems))))
        for placeholder in unknown_placeholders(endings[-1].says):
            problems.add(f"`{{{placeholder}}}` is not a known placeholder", entry.place, "use a field")
    return endings
