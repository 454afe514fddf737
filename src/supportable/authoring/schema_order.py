"""Keeps the text of the published pack schema, which lists some keys in another order than the parsers' hints.

Nothing here changes what the schema accepts. A mapping that gains or loses a key no longer matches its line, and takes its parser's order.
"""

from __future__ import annotations

from typing import Any

_ORDERS = (
    "uses unless_uses applies requires examples id caps failed fix provided columns rows unquoted",
    "pack issuer subject revision life_cycle tiers documents",
    "id label level why basis means provided",
    (
        "topics phrases implied pairs terms context issuer fields values involved defaults fewest_nodes current_builds known_releases "
        "derived questions node_differences not_covered ask_first choices procedures upgrade_paths procedure_notes numbered_releases "
        "new_system_settings candidates cluster_services component_kinds third_party_products signs other_systems release_fields layers "
        "makers exports minor_releases endings impossible synonyms platforms listings order"
    ),
    "kind meaning question collect label keys or_else values families like from names change none_is defaulted feature",
    "work later does records given successors to resets after usual",
    "family prefix releases name full_name aliases minor_field version_field document",
    "says why source question if_so ask_for builds admits_exceptions list_if_derived assume when rank",
    "nodes one_for_each when",
    "fields ranges shows source when",
    "fields ranges name newest source when",
    "id text why fine ends requires requires_any reads reads_any life_cycle system by_product when rank",
    "field text when rank",
    "field text value",
    "field none values families options when rank",
    "field how source title order work address beside next_only not_in_place no_vendor_document times rank before after",
    "field why source address beside no_vendor_document via rank before after",
    "field says source address beside no_vendor_document most_nodes before after",
    "field name source work document hosts when releases",
    "set how source address no_vendor_document after",
    "field values families when rank",
    "id noun party aliases single shown_by unless rank implies other_product without",
    "id kinds name noun maker issuer source aliases shipped_by packages modules drivers services libraries when fact implies",
    (
        "source version version_in release agent resource_type property package kernel build module driver service feature company file "
        "settings application secondary shows parameters numbers when"
    ),
    "layer field name other also",
    "field issuer name with_system when",
    "name hypervisor system product build_cells version_cells signs headers aliases hosts managed",
    "when id why unless",
    (
        "id kind applies requires caps says why section words sentences confidence party modality act layer when until documents "
        "yields_to effective examples failed fix answers offer stance asked component act_aliases level_words cannot_work our_reading "
        "life_cycle evaluated_by brief"
    ),
    "matrix document section words unlisted unlisted_why after_until columns rows life_cycle rows_from",
)
_ORDER_OF = {frozenset(order.split()): order.split() for order in _ORDERS}
_WITH_EMPTY_REQUIRED = ({"until", "published"}, {"at_least", "below"})


def in_published_order(part: Any) -> Any:
    """Return a part of a schema with the keys of each mapping in their published order."""
    if isinstance(part, list):
        return [in_published_order(item) for item in part]
    if not isinstance(part, dict):
        return part
    made = {keyword: in_published_order(value) for keyword, value in part.items()}
    if made.get("additionalProperties") is not False:
        return made
    keys = frozenset(made["properties"])
    order = _ORDER_OF.get(keys, list(made["properties"]))
    made["properties"] = {key: made["properties"][key] for key in order}
    if "required" in made:
        made["required"] = sorted(made["required"], key=order.index)
    elif keys in _WITH_EMPTY_REQUIRED or "build_cells" in keys:
        made["required"] = []
    if keys == {"from", "until"}:
        made["additionalProperties"] = made.pop("additionalProperties")
    return made
