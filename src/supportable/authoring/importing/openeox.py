"""Reads and writes life cycles as OpenEoX Core 1.0, one document per release.

A document does not name its product, so the file name does (`rhel@7.json`). `end_of_life` is the last day of support "in any way", and
`end_of_security_support` that of a commitment to security fixes. An unannounced date is `tba`. Source: the schema eox-core.json of the
OASIS OpenEoX committee, Core 1.0, at commit 2ac4c072b1d7 of oasis-tcs/openeox, with its taxonomy and its mandatory tests.
"""

import json
import re
from datetime import datetime

from supportable.authoring.importing.life_cycle_products import PRODUCTS
from supportable.authoring.importing.life_cycles import LifeCycle, ReleaseRow, SkippedCycle, find_extension, identify_release
from supportable.facts.conditions import Is, Row
from supportable.facts.dates import NO_DATE, is_date
from supportable.files.yaml_checks import Problems, check_keys, required_scalar, typo_hint
from supportable.files.yaml_nodes import YamlMapping, YamlNode, YamlScalar
from supportable.policy.engine.clauses import Pack

SCHEMA = "https://docs.oasis-open.org/openeox/v1.0/schema/core.json"
EARLIER_SCHEMA = "https://docs.oasis-open.org/openeox/eox-core/v1.0/schema/core.json"
"""Its address until June 2026; no other line changed with it."""
_KEYS = ("$schema", "end_of_life", "end_of_security_support", "last_updated", "end_of_sales", "general_availability")
# RFC 3339 as the standard narrows it: capital T and Z, no leap second. The group of `2024-06-30T23:59:59.5+02:00` is its day.
_MOMENT = re.compile(
    r"([0-9]{4}-[0-9]{2}-[0-9]{2})T(?:[01][0-9]|2[0-3]):[0-5][0-9]:[0-5][0-9](?:\.[0-9]+)?(?:Z|[+-](?:[01][0-9]|2[0-3]):[0-5][0-9])"
)


def is_openeox(tree: YamlNode) -> bool:
    """Whether a tree says that it is an OpenEoX Core document."""
    schema = tree.get("$schema") if isinstance(tree, YamlMapping) else None
    return isinstance(schema, YamlScalar) and "/openeox/" in schema.text


def file_name(product: str, row: ReleaseRow) -> str:
    """Return the file name that identifies a document's product and release."""
    return f"{product}@{_name_release(product, row)}.json"


def document_of(row: ReleaseRow, updated: str) -> str:
    """Return the document of a row; `updated` is a date. An end date is written as its last second in UTC."""
    end_of_life = row.until if row.extended_until is None else row.extended_until
    values = {
        "$schema": SCHEMA,
        "end_of_life": _write_moment(end_of_life),
        "end_of_security_support": _write_moment(row.until),
        "last_updated": f"{updated}T00:00:00Z",
    }
    return json.dumps(values, indent=2, sort_keys=True) + "\n"


def parse_document(tree: YamlNode, stem: str, problems: Problems) -> LifeCycle | None:
    """Parse a document into a life cycle with one release. `stem` is the file name without its extension."""
    assert isinstance(tree, YamlMapping)
    check_keys(tree, _KEYS, problems)
    schema = required_scalar(tree, "$schema", problems)
    if schema is not None and schema.text not in (SCHEMA, EARLIER_SCHEMA):
        problems.add(f"`{schema.text}` is not a supported version of OpenEoX", schema.place, f"supported: Core 1.0: {SCHEMA}")
    end_of_life, security = (_read_day(tree, key, problems) for key in ("end_of_life", "end_of_security_support"))
    updated = _read_day(tree, "last_updated", problems)
    name, at, cycle = stem.partition("@")
    product = PRODUCTS.get(name)
    if product is None or not at or not cycle:
        hint = f"name the file PRODUCT@RELEASE.json, for example rhel@7.json; known products: {', '.join(PRODUCTS)}"
        problems.add(f"the file name `{stem}` does not identify a product and release", tree.place, typo_hint(name, PRODUCTS, hint))
        return None
    if end_of_life is None or security is None or updated is None:
        return None
    if not _check_order(tree, problems):
        return None
    # If no end of security fixes is announced, use the end of life. Take the minimum, because time zones can reverse the order of two
    # dates.
    end_of_support_day = end_of_life if security == NO_DATE else min(end_of_life, security)
    until = None if end_of_support_day == NO_DATE else end_of_support_day
    extended_until = end_of_life if until is not None and end_of_life > until else None

    life_cycle = LifeCycle(product, rows=(), left_out=(), published=updated, is_openeox=True)
    identifiers, reason = identify_release(product, cycle, cycle)
    if identifiers is None:
        return life_cycle._replace(left_out=(SkippedCycle(tree.place, cycle, reason),))
    return life_cycle._replace(rows=(ReleaseRow(cycle, *identifiers, until, extended_until),))


def _check_order(tree: YamlMapping, problems: Problems) -> bool:
    """Check that the end of life is a document's latest timestamp, and general availability its earliest. Return whether they are."""
    moments = {}
    for key in _KEYS:
        node = tree.get(key)
        timestamp = _MOMENT.fullmatch(node.text) if isinstance(node, YamlScalar) else None
        if timestamp and is_date(timestamp[1]) and key != "last_updated":
            # It is parsed so that different time zones can be compared.
            moments[key] = datetime.fromisoformat(timestamp[0])
    required_order = []
    if "end_of_life" in moments:
        required_order += [(key, "end_of_life") for key in moments]
    if "general_availability" in moments:
        required_order += [("general_availability", key) for key in moments if key != "end_of_life"]
    out_of_order = [(first, last) for first, last in required_order if moments[first] > moments[last]]
    for first, last in out_of_order:
        problems.add(f"`{first}` is later than `{last}`", tree.place, "the standard requires the reverse order; contact the publisher")
    return not out_of_order


def _read_day(tree: YamlMapping, key: str, problems: Problems) -> str | None:
    """Return a timestamp's date in its own time zone, or `NO_DATE` for `tba`."""
    node = required_scalar(tree, key, problems)
    if node is None:
        return None
    if node.text == "tba" and key != "last_updated":
        return NO_DATE
    timestamp = _MOMENT.fullmatch(node.text)
    if timestamp is None or not is_date(timestamp[1]):
        problems.add(f"`{key}` is not a timestamp: `{node.text}`", node.place, "write for example 2024-06-30T23:59:59Z, or `tba`")
        return None
    return timestamp[1]


def _write_moment(day: str | None) -> str:
    return "tba" if day in (None, NO_DATE) else f"{day}T23:59:59Z"


def rows_of(pack: Pack) -> dict[str, tuple[ReleaseRow, ...]]:
    """Return the rows of each imported life cycle in a pack, by product, for an export. Other tables are ignored."""
    by_product = {}
    for product in PRODUCTS:
        for document in (f"endoflife-{product}", f"openeox-{product}"):
            rows = tuple(row for row in _read_tables(pack, document) if _round_trips(product, row))
            if rows:
                by_product[product] = rows
    return by_product


def _read_tables(pack: Pack, document: str) -> list[ReleaseRow]:
    """Return the releases in the tables that an import wrote for the source with the id `document`."""
    tables = {matrix.id: matrix.rows for matrix in pack.matrices}
    # A row that is not `listed` rules out a whole release, and is derived from the others.
    listed = [row for row in tables.get(f"{document}.releases", ()) if row.listed]
    final_rows = tables.get(f"{document}.additions", ()) + tables.get(f"{document}.security-support-ended", ())
    final_days = {row.id: row.dates.until or NO_DATE for row in final_rows}
    tiers_after_end = {clause.caps for clause in pack.clauses if clause.id == f"{document}.within-life-cycle"}
    if not final_rows and "security-support-ended" in tiers_after_end:
        # The table of final end dates is absent if none is announced.
        final_days = {row.id: NO_DATE for row in listed}
    return [_to_release_row(row, final_days.get(row.id)) for row in listed]


def _to_release_row(row: Row, final_day: str | None) -> ReleaseRow:
    """Convert a row of a table, whose cells are the release and perhaps the service pack."""
    values = [cell.values[0] for cell in row.cells if isinstance(cell, Is)]
    service_pack = values[1] if len(values) > 1 and isinstance(values[1], int) else None
    until = row.dates.until
    return ReleaseRow(row.id, str(values[0]), service_pack, until, extended_until=find_extension(final_day, until))


def _round_trips(product: str, row: ReleaseRow) -> bool:
    """Whether a document's file name maps back to the row. If not, the row was not imported."""
    cycle = _name_release(product, row)
    identifiers, _ = identify_release(PRODUCTS[product], cycle, cycle)
    return identifiers in ((row.release, row.service_pack), (row.release, None))


def _name_release(product: str, row: ReleaseRow) -> str:
    """Return the name of a release for its file name: one from which `Product.translate` finds the release and service pack again."""
    if product == "mssqlserver":
        # It is identified by its label, `2016 SP3`, not by its cycle, `13.0-sp3`.
        label = row.release.removeprefix("sql-server-").replace("-r2", " R2")
        return f"{label} SP{row.service_pack}" if row.service_pack else label
    return row.cycle
