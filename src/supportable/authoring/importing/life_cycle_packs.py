"""Generates the files of a pack (a folder with one vendor's rules) from the life cycles of that vendor's products.

RHEL gives `pack.yaml`, its dates in `vocabulary/rhel-releases.yaml`, its rules in `clauses/rhel.yaml`, and the tables that the rules
read, such as `matrices/rhel.yaml`. This module writes `pack.yaml`, with the tiers (the vendor's grades of support) and the cited
documents, and collects the other files.

The built-in imported packs come from these texts, and a rule's quotation is part of the digest by which waivers refer to it. The
examples are generated from the rows, so they show that the pack matches the input, not that the input is right.
"""

import re
from collections.abc import Sequence
from textwrap import indent

from supportable.authoring.importing import life_cycle_phases
from supportable.authoring.importing.life_cycle_clauses import write_clauses
from supportable.authoring.importing.life_cycle_earlier import earlier_releases
from supportable.authoring.importing.life_cycle_products import TIERS
from supportable.authoring.importing.life_cycle_tables import end_table, extended_support_table, quoted, release_entries, unreleased_table
from supportable.authoring.importing.life_cycles import OPENEOX, LifeCycle

MADE_BY = "# Made by `supportable policy import-dates`; import again instead of editing."
LICENCE = "# Data of endoflife.date, Copyright 2020 endoflife.date contributors, under the MIT licence."
_DAY = re.compile(r"[0-9]{4}-[0-9]{2}-[0-9]{2}")
_TIERS = {
    **TIERS,
    life_cycle_phases.SECURITY_ENDED: """\
label: partly supported, with no commitment to security fixes
level: limited
why: >-
  In OpenEoX, the first date ends the commitment to security remediations, and the second ends all support.
""",
}
_ENDED = """\
  - id: ended
    label: past the end of its life cycle
    level: unsupported
    why: >-
      {why}
"""
_ENDED_WHY = "The data gives this date as the end of all support except paid extensions."
_ENDED_AFTER_WHY = "This is the last date that the data gives for the release; it mentions no later support."


def pack_files(
    name: str, life_cycles: Sequence[LifeCycle], retrieved: str, published: str | None = None, revision: str | None = None
) -> dict[str, str]:
    """Return the files of the pack `name`. All life cycles must belong to one issuer.

    `retrieved` is the day of the import. `published` and `revision` are what the user says about files without a date of their own.
    """
    files = {"pack.yaml": _write_head(name, life_cycles, retrieved, published, revision)}
    for life_cycle in life_cycles:
        as_of = find_day_of_data(life_cycle, published, revision)
        files |= {file: f"{MADE_BY}\n{text}" for file, text in _write_product_files(life_cycle, retrieved, as_of).items()}
    return files


def find_day_of_data(life_cycle: LifeCycle, published: str | None, revision: str | None) -> str | None:
    """Return the day on which the dates were current, if anything says so."""
    if day := life_cycle.published or published:
        return day
    # As in "commit a70eca337600 of 2026-08-22".
    cited_day = _DAY.search(revision or life_cycle.revision or "")
    return cited_day[0] if cited_day else None


def _write_product_files(life_cycle: LifeCycle, retrieved: str, as_of: str | None) -> dict[str, str]:
    product, day_of_data = life_cycle.product.name, as_of or retrieved
    files = {
        f"vocabulary/{product}-releases.yaml": release_entries(life_cycle, as_of),
        f"clauses/{product}.yaml": write_clauses(life_cycle, retrieved, day_of_data),
    }
    endings = life_cycle_phases.list_endings(life_cycle)
    for ending in endings:
        suffix = "" if ending.is_end_of_support else f"-{ending.table}"
        files[f"matrices/{product}{suffix}.yaml"] = end_table(life_cycle, ending.table, ending.rows, retrieved, day_of_data)
    if life_cycle_phases.has_extended_support(life_cycle):
        files[f"matrices/{product}-additions.yaml"] = extended_support_table(life_cycle)
    if life_cycle_phases.has_release_dates(life_cycle):
        files[f"matrices/{product}-not-out.yaml"] = unreleased_table(life_cycle)
    final_tier = endings[-1].tier
    if (earlier := earlier_releases(life_cycle, final_tier)) is not None:
        files[f"clauses/{product}-earlier.yaml"] = earlier
    return files


def _write_head(name: str, life_cycles: Sequence[LifeCycle], retrieved: str, published: str | None, revision: str | None) -> str:
    """Return `pack.yaml`."""
    licence = f"{LICENCE}\n" if any(life_cycle.origin != OPENEOX for life_cycle in life_cycles) else ""
    titles = ", ".join(life_cycle.product.title for life_cycle in life_cycles)
    source = "OpenEoX Core 1.0 documents" if life_cycles[0].origin == OPENEOX else "endoflife.date community data"
    subject = f"Life cycle of {titles}, based on {source}"
    documents = "".join(_write_document(life_cycle, retrieved, published, revision) for life_cycle in life_cycles)
    return f"""\
{MADE_BY}
{licence}\
pack: {quoted(name)}
issuer: {life_cycles[0].product.issuer}
subject: {quoted(subject)}
life_cycle: true
revision: "{retrieved}"

{_write_tiers(life_cycles)}
{_write_release_pages(life_cycles)}documents:
{documents}"""


def _write_tiers(life_cycles: Sequence[LifeCycle]) -> str:
    """Return the tiers that the rules use, best first."""
    text = """\
tiers:
  - id: within-life-cycle
    label: within its life cycle
    level: full
    why: The release's end-of-support date has not passed, or the data gives none.
"""
    if any(life_cycle.product.product_alone for life_cycle in life_cycles):
        text += _write_tier(life_cycle_phases.PRODUCT_ALONE)
    tiers_after_end = {tier for tier in map(life_cycle_phases.tier_after_end, life_cycles) if tier is not None}
    text += "".join(map(_write_tier, sorted(tiers_after_end)))
    endings = [ending for life_cycle in life_cycles for ending in life_cycle_phases.list_endings(life_cycle)]
    if any(ending.tier == "ended" for ending in endings):
        follows_other_tier = bool(tiers_after_end - {life_cycle_phases.ENDLESS_TIER})
        text += _ENDED.format(why=_ENDED_AFTER_WHY if follows_other_tier else _ENDED_WHY)
    return text


def _write_document(life_cycle: LifeCycle, retrieved: str, published: str | None, revision: str | None) -> str:
    """Return the entry for the source that the rules of one product cite."""
    lines = [
        f"  - id: {life_cycle.document}",
        indent(_write_origin(life_cycle), "    "),
        f"    revision: {quoted(revision or _name_revision(life_cycle))}",
    ]
    if day := life_cycle.published or published:
        lines.append(f'    published: "{day}"')
    if first_known := min(row.known or "" for row in life_cycle.rows):
        lines.append(f'    not_before: "{first_known}"')
    lines += [f'    retrieved: "{retrieved}"', "    confidence: secondary", f"    note: {quoted(_write_note(life_cycle))}"]
    return "\n".join(lines) + "\n"


def _name_revision(life_cycle: LifeCycle) -> str:
    if life_cycle.revision:
        return life_cycle.revision
    if not life_cycle.published:
        return "a file without a date"
    kind = "Core 1.0 documents" if life_cycle.origin == OPENEOX else "API response"
    return f"{kind}, {life_cycle.published}"


def _write_origin(life_cycle: LifeCycle) -> str:
    """Return the keys of a document that link to the vendor, and credit where the dates were read."""
    product = life_cycle.product
    if life_cycle.origin == OPENEOX:
        return f"title: {quoted(f'{OPENEOX}, {product.title}')}\naddress: imported files"
    read_at = f"https://endoflife.date/{product.name}"
    lines = [f"title: {quoted(f'{product.title}, via endoflife.date')}", "author: endoflife.date"]
    if life_cycle.vendor_page:
        lines += [f"address: {quoted(life_cycle.vendor_page)}", f"pinned: {read_at}"]
    else:
        lines.append(f"address: {read_at}")
    return "\n".join(lines)


def _write_release_pages(life_cycles: Sequence[LifeCycle]) -> str:
    lines = []
    for life_cycle in life_cycles:
        for release, address in life_cycle.product.release_pages.items():
            lines.append(f"  {quoted(release)}: {address}\n")
    return f"release_pages:\n{''.join(lines)}\n" if lines else ""


def _write_note(life_cycle: LifeCycle) -> str:
    if life_cycle.origin == OPENEOX:
        return "The documents name no product or vendor. The product and release come from the file names; the author was not verified."
    note = "Community-maintained from the vendor's pages; dates can be wrong and can change. Paid extensions do not count."
    if life_cycle.product.note:
        note += f" {life_cycle.product.note}"
    if any(row.known for row in life_cycle.rows):
        note += " Each end date counts as known from the oldest commit that has it."
    if life_cycle.left_out:
        note += f" Left out: {', '.join(skipped.cycle for skipped in life_cycle.left_out)}."
    return note


def _write_tier(name: str) -> str:
    return f"  - id: {name}\n{indent(_TIERS[name], '    ')}"
