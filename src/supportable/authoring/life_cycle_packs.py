"""Generates the files of a pack from the life cycles of one issuer's products.

The examples are generated from the rows, so they show that the pack matches the input, not that the input is right. The built-in
imported packs come from these texts, and the quotations are part of each clause's digest.
"""

from __future__ import annotations

import json
from collections.abc import Sequence
from textwrap import indent
from typing import NamedTuple

from supportable.authoring.life_cycle_examples import examples_of, over_releases
from supportable.authoring.life_cycle_products import TIERS
from supportable.authoring.life_cycles import OPENEOX, LifeCycle, ReleaseRow
from supportable.facts.dates import NO_DATE, add_days, next_date
from supportable.policy.required_questions import UNRELEASED

MADE_BY = "# Made by `supportable policy import-dates`; import again instead of editing."
LICENCE = "# Data of endoflife.date, Copyright 2020 endoflife.date contributors, under the MIT licence."
_ASKED_OF_THE_END = ("{} end of life date", "Is our old {} version still supported, or EOL?", "Until when does {} get security patches?")
_ASKED_OF_ADDITIONS = (
    "Can we buy extended support for {} after its end of life?",
    "{} is EOL and we cannot upgrade yet, any paid patches?",
)
_WORDS = "[the day its support ends, as the data says]"
_ADDED_WORDS = "[the day on which what is sold in addition ends]"
_OUT_WORDS = "[the day on which each release came out]"
_PRODUCT_ALONE = "product-alone"
_SECURITY_ENDED = "security-support-ended"
_WITHOUT_END = "sustaining-support"
_TIERS = {
    **TIERS,
    _SECURITY_ENDED: """\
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
_SOLD = "can be bought for this release during this period, and applies only if it was bought."
_ENDED_WHY = "The data gives this date as the end of all support except paid extensions."
_ENDED_AFTER_WHY = "This is the last date that the data gives for the release; it mentions no later support."


class _Ending(NamedTuple):
    """One generated requirement: its table, clause, text, the tier at which it caps, and its rows."""

    table: str
    clause: str
    says: str
    tier: str
    rows: tuple[ReleaseRow, ...]


def pack_files(
    name: str, lives: Sequence[LifeCycle], retrieved: str, published: str | None = None, revision: str | None = None
) -> dict[str, str]:
    """Return the files of the pack `name`. All life cycles must belong to one issuer.

    `published` and `revision` apply to undated files; an API response has its own date.
    """
    files = {"pack.yaml": _head(name, lives, retrieved, published, revision)}
    for life in lives:
        for ending in _endings(life):
            files[f"matrices/{life.product.name}{'' if ending.table == 'releases' else '-' + ending.table}.yaml"] = _matrix(
                life, ending, retrieved
            )
        if _sells(life):
            files[f"matrices/{life.product.name}-additions.yaml"] = _additions(life)
        if _not_out(life):
            files[f"matrices/{life.product.name}-not-out.yaml"] = _beginnings(life)
        files[f"clauses/{life.product.name}.yaml"] = _clauses(life, retrieved)
    return files


def _endings(life: LifeCycle) -> list[_Ending]:
    after = _after(life)
    first = _PRODUCT_ALONE if life.product.product_alone else after or "ended"
    endings = [_Ending(table="releases", clause="within-life-cycle", says="within its life cycle", tier=first, rows=life.rows)]
    if after is not None and after != _WITHOUT_END:
        rows = tuple(part for row in life.rows for part in _to_last_day(row))
        # Without an announced end date there is nothing to evaluate.
        if any(row.until is not None for row in rows):
            endings.append(_Ending(table=after, clause=f"within-{after}", says="not past its final date", tier="ended", rows=rows))
    return endings


def _after(life: LifeCycle) -> str | None:
    """Return the tier between a row's two end dates, if the issuer still helps everyone then."""
    if life.origin == OPENEOX:
        return _SECURITY_ENDED if any(row.added_until for row in life.rows) else None
    return life.product.after


def _to_last_day(row: ReleaseRow) -> list[ReleaseRow]:
    """Return a row with its final end date, preceded by an open-ended row for the time when only the earlier date was known."""
    until = None if row.added_until == NO_DATE else row.added_until or row.until
    last = row._replace(until=until, known=row.added_known or row.known)
    if row.known is None or last.known is None or not row.known < last.known <= (until or NO_DATE):
        return [last]
    return [row._replace(cycle=f"{row.cycle}-without-end", until=None, withdrawn=last.known), last]


def _sells(life: LifeCycle) -> bool:
    return life.origin != OPENEOX and bool(life.product.addition) and any(row.added_until for row in life.rows)


def _head(name: str, lives: Sequence[LifeCycle], retrieved: str, published: str | None, revision: str | None) -> str:
    titles = ", ".join(life.product.title for life in lives)
    after = {tier for tier in map(_after, lives) if tier is not None}
    ended = _ENDED.format(why=_ENDED_AFTER_WHY if after - {_WITHOUT_END} else _ENDED_WHY)
    text = f"""\
{MADE_BY}
{LICENCE + chr(10) if any(life.origin != OPENEOX for life in lives) else ""}\
pack: {_written(name)}
issuer: {lives[0].product.issuer}
subject: {_written(f"Life cycle of {titles}, based on {_publisher(lives[0])}")}
life_cycle: true
revision: "{retrieved}"

tiers:
  - id: within-life-cycle
    label: within its life cycle
    level: full
    why: The release's end-of-support date has not passed, or the data gives none.
{_tier(_PRODUCT_ALONE) if any(life.product.product_alone for life in lives) else ""}\
{"".join(_tier(tier) for tier in sorted(after))}\
{ended if any(ending.tier == "ended" for life in lives for ending in _endings(life)) else ""}
documents:
"""
    for life in lives:
        day = life.published or published
        made = "Core 1.0 documents" if life.origin == OPENEOX else "API response"
        called = revision or life.revision or (f"{made}, {life.published}" if life.published else "a file without a date")
        first = min(row.known or "" for row in life.rows)
        text += f"""\
  - id: {_document(life)}
    title: {_written(f"{life.origin}, {life.product.title}")}
    address: {_address(life)}
    revision: {_written(called)}
{f'    published: "{day}"' + chr(10) if day else ""}\
{f'    not_before: "{first}"' + chr(10) if first else ""}\
    retrieved: "{retrieved}"
    confidence: secondary
    note: {_written(_note(life))}
"""
    return text


def _publisher(life: LifeCycle) -> str:
    return "OpenEoX Core 1.0 documents" if life.origin == OPENEOX else "endoflife.date community data"


def _address(life: LifeCycle) -> str:
    return "imported files" if life.origin == OPENEOX else f"https://endoflife.date/{life.product.name}"


def _note(life: LifeCycle) -> str:
    if life.origin == OPENEOX:
        return "The documents name no product or vendor. The product and release come from the file names; the author was not verified."
    note = "Community-maintained from the vendor's pages; dates can be wrong and can change. Paid extensions do not count."
    note += _and(life.product.note)
    if any(row.known for row in life.rows):
        note += " Each end date counts as known from the oldest commit that has it."
    if life.left_out:
        note += f" Left out: {', '.join(skipped.cycle for skipped in life.left_out)}."
    return note


def _tier(name: str) -> str:
    return f"  - id: {name}\n{indent(_TIERS[name], '    ')}"


def _and(sentence: str) -> str:
    return f" {sentence}" if sentence else ""


def _document(life: LifeCycle) -> str:
    return f"{'openeox' if life.origin == OPENEOX else 'endoflife'}-{life.product.name}"


def _matrix(life: LifeCycle, ending: _Ending, retrieved: str) -> str:
    lines = [
        MADE_BY,
        f"matrix: {_document(life)}.{ending.table}",
        f"document: {_document(life)}",
        "section: releases",
        f"words: {_written(_WORDS)}",
        "unlisted: unknown",
        "unlisted_why: The data may be incomplete, so an unlisted release may still be supported.",
        *_rows(life, [(row, None, row.until) for row in ending.rows]),
        *(
            _row(life, row, next_date(row.until or NO_DATE), None, "listed: false")
            for row in over_releases(life._replace(rows=ending.rows), retrieved)
        ),
    ]
    return "\n".join(lines) + "\n"


def _additions(life: LifeCycle) -> str:
    sold = [(row, next_date(row.until)) for row in life.rows if row.until is not None and row.added_until is not None]
    rows = [(part, since, part.until) for row, since in sold for part in _to_last_day(row)]
    lines = [
        MADE_BY,
        f"matrix: {_document(life)}.additions",
        f"document: {_document(life)}",
        "section: releases, eoes",
        f"words: {_written(_ADDED_WORDS)}",
        "unlisted: fails",
        "unlisted_why: The data gives these dates only for releases that have a paid extension.",
        *_rows(life, rows),
    ]
    return "\n".join(lines) + "\n"


def _not_out(life: LifeCycle) -> list[tuple[ReleaseRow, None, str]]:
    """Return each release and service pack with the day before its release. A row without a service pack covers all."""
    # That a release did not exist yet needs no publication date, and gives neither a yes nor a no.
    dated = [(row._replace(known=None), row.since) for row in life.rows if row.since is not None]
    first = {row.release: (row._replace(service_pack=None), day) for row, day in dated if not row.service_pack}
    later = [(row, day) for row, day in dated if row.service_pack]
    return [(row, None, add_days(day, -1)) for row, day in (*first.values(), *later)]


def _beginnings(life: LifeCycle) -> str:
    lines = [
        MADE_BY,
        f"matrix: {_document(life)}.not-out",
        f"document: {_document(life)}",
        "section: releases, releaseDate",
        f"words: {_written(_OUT_WORDS)}",
        "unlisted: fails",
        "unlisted_why: An unlisted release is already available, or belongs to another product.",
        "after_until: lapses",
        *_rows(life, _not_out(life)),
    ]
    return "\n".join(lines) + "\n"


def _rows(life: LifeCycle, rows: Sequence[tuple[ReleaseRow, str | None, str | None]]) -> list[str]:
    release, pack = _fields(life)
    columns = [release, *([pack] if any(row.service_pack is not None for row, _, _ in rows) else [])]
    return [f"columns: [{', '.join(columns)}]", "rows:", *(_row(life, *row) for row in rows)]


def _row(life: LifeCycle, row: ReleaseRow, since: str | None, until: str | None, *more: str) -> str:
    release, pack = _fields(life)
    parts = [f"id: {_written(row.cycle)}", f"{release}: {_written(row.release)}"]
    parts += [f"{pack}: {row.service_pack}"] if row.service_pack is not None else []
    days = {"from": since, "until": until, "published": row.known, "withdrawn": row.withdrawn}
    parts += [f'{key}: "{day}"' for key, day in days.items() if day is not None]
    return f"  - {{{', '.join([*parts, *more])}}}"


def _fields(life: LifeCycle) -> tuple[str, str]:
    before = "workload" if life.product.workload else "nodes.os"
    return f"{before}.release", f"{before}.service_pack"


def _clauses(life: LifeCycle, retrieved: str) -> str:
    named = [row.release for row in life.rows] + [skipped.release for skipped in life.left_out if skipped.release is not None]
    releases = ", ".join(dict.fromkeys(named))
    workload = life.product.workload
    applies = f"{{workload.product: {workload}}}" if workload else f"{{some: {{nodes: {{nodes.os.release: [{releases}]}}}}}}"
    lines = [MADE_BY, f"document: {_document(life)}", f"applies: {applies}", "clauses:"]
    for ending in _endings(life):
        whole = f"in_matrix: {_document(life)}.{ending.table}"
        title = life.product.title
        more = _and(life.product.way_out) if ending.table == "releases" and life.origin != OPENEOX else ""
        says = f"The release of {title} is {ending.says}." if workload else f"Every node runs a release of {title} that is {ending.says}."
        lines += [
            f"  - id: {_document(life)}.{ending.clause}",
            "    kind: requirement",
            f"    says: {_written(says)}",
            "    section: releases",
            f"    words: {_written(_WORDS)}",
            "    why: The data gives the end-of-support date; the tier gives the level after that date.",
            f"    requires: {f'{{{whole}}}' if workload else f'{{every: {{nodes: {{{whole}}}}}}}'}",
            f"    caps: {ending.tier}",
            f"    failed: {_written(_failed(life, ending))}",
            f"    fix: {_written(_fix(life, ending) + more)}",
            *_asked(_ASKED_OF_THE_END, title),
            "    examples:",
        ]
        for kind, examples in examples_of(life._replace(rows=ending.rows), retrieved).items():
            lines += [f"      {kind}:", *(f"        - {example}" for example in examples)]
    if _sells(life):
        limits = _and(life.product.limits)
        lines += [
            f"  - id: {_document(life)}.additions",
            "    kind: statement",
            f"    says: {_written(f'{life.product.addition} {_SOLD}{limits}')}",
            "    section: releases, eoes",
            f"    words: {_written(_ADDED_WORDS)}",
            f"    applies: {_sold_for(life)}",
            f"    offer: {_offer(life)}",
            "    stance: limited",
            *_asked(_ASKED_OF_ADDITIONS, life.product.title),
        ]
    if _not_out(life):
        early = f"{{in_matrix: {_document(life)}.not-out}}"
        what = "release or service pack" if any(row.service_pack for row in life.rows) else "release"
        lines += [
            f"  - id: {_document(life)}.not-out",
            "    kind: statement",
            f"    says: {_written(f'The life cycle of this {what} of {life.product.title} had not begun yet.')}",
            "    section: releases, releaseDate",
            f"    words: {_written(_OUT_WORDS)}",
            f"    applies: {early if workload else f'{{some: {{nodes: {early}}}}}'}",
            f"    answers: [{UNRELEASED}]",
        ]
    return "\n".join(lines) + "\n"


def _asked(questions: Sequence[str], title: str) -> list[str]:
    return ["    asked:", *(f"      - {_written(question.format(title))}" for question in questions)]


def _sold_for(life: LifeCycle) -> str:
    sold = f"{{in_matrix: {_document(life)}.additions}}"
    if life.product.workload:
        return sold
    some, but = f"{{some: {{nodes: {sold}}}}}", ", ".join(life.product.not_sold)
    return f"{{all: [{some}, {{not: {{some: {{nodes: {{any: [{but}]}}}}}}}}]}}" if but else some


def _offer(life: LifeCycle) -> str:
    lifted, bought = f"{_document(life)}.within-life-cycle", life.product.bought
    if not life.product.workload:
        # A node within its life cycle needs no extended support, and one past its end cannot use it.
        within_days = f"{{in_matrix: {_document(life)}.releases}}, {{all: [{{in_matrix: {_document(life)}.additions}}, {bought}]}}"
        bought = f"{{every: {{nodes: {{any: [{within_days}]}}}}}}"
    included = f" included: {life.product.included}," if life.product.included else ""
    covers = _written(life.product.limits) if life.product.limits else "unknown"
    return f"{{name: {life.product.addition},{included} covers: {covers}, lifts: [{lifted}], bought: {bought}}}"


def _failed(life: LifeCycle, ending: _Ending) -> str:
    release, pack = _fields(life)
    what = "All support" if ending.table != "releases" else "Support"
    # Newer application releases have no service packs, so it goes in brackets.
    served = f"({{{pack}}})" if life.product.workload else f"{{{pack}}}"
    return f"{what} for {{{release}}}[ {served}] ended[ on {{end}}]."


def _fix(life: LifeCycle, ending: _Ending) -> str:
    bought = f", or buy {life.product.addition} while it is sold for this release" if ending.table == "releases" and _sells(life) else ""
    return f"Move to a release that is still supported{bought}."


def _written(text: str) -> str:
    """Format a string as quoted YAML."""
    return json.dumps(text, ensure_ascii=False)
