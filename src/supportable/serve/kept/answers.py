"""Writes the current answer of every system, and records what changed. `kept/selection.py` reads.

A *source* (a fleet, or a kept deployment) has *systems*, and says for which day and policies they were judged. Systems of one source with
the same summary share a row of *answers*, which says how many they are, as *answer_owners* does for each owner; *answer_terms* has what
filters look for. So a count costs as much as there are different answers, however many systems have them. The id of an answer sorts as
lists do: the worst status first, then by the next end. Beside each count, `kept` says how many of them are rows of a fleet that a
deployment stands for.
"""

from __future__ import annotations

import json
import re
import time
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from datetime import timedelta
from functools import cache
from hashlib import sha256
from typing import NamedTuple

from supportable.fleet.answers_compared import KINDS
from supportable.serve import clock
from supportable.serve.kept.database import Database
from supportable.serve.kept.sources import Basis, Notes, Source, basis_of
from supportable.serve.kept.summaries import STATUSES, Summary, change_of, summary_from, summary_text, term

CHANGES_KEPT = timedelta(days=400)
FOLDED_MAX = 150
"""Systems are searched and sorted by this many characters of their name: PostgreSQL limits an index entry to 2,704 bytes."""
NO_OWNER = "(none)"
"""The owner of systems that have none, so that a filter can ask for them."""


class Judged(NamedTuple):
    """A system of a source. `answer` is the place of its summary; `facts` is a row of a fleet as JSON, and empty for a deployment."""

    key: str
    name: str
    owner: str
    answer: int
    facts: str = ""


class _Row(NamedTuple):
    answer: str
    name: str
    owner: str
    facts: str


def system_id(source: Source, key: str) -> str:
    """Return the id of a system, which stays while its key does."""
    return sha256(ascii((source.id, key)).encode()).hexdigest()[:20]


def _answer_id(source: Source, summary: Summary) -> str:
    end = summary.endings[0].day.replace("-", "") if summary.endings else "99999999"
    name = (summary.product or summary.system).lower()
    product = "".join(re.sub(other, "", name)[:4].ljust(4, "0") for other in ("[^a-z]", "[^0-9]"))
    return f"{list(STATUSES).index(summary.status)}{end}{product}{sha256(ascii((source.id, summary)).encode()).hexdigest()[:16]}"


def store_answers(
    database: Database, source: Source, basis: Basis, summaries: Sequence[Summary], systems: Iterable[Judged], notes: Notes
) -> None:
    """Make these the systems of a source, in the caller's transaction. Only rows that differ are written."""
    tenant, ids = source.tenant, [_answer_id(source, one) for one in summaries]
    new = {system_id(source, one.key): _Row(ids[one.answer], one.name, term(one.owner) or NO_OWNER, one.facts) for one in systems}
    used = {one.answer for one in new.values()}
    answers = {name: one for name, one in zip(ids, summaries, strict=True) if name in used}
    database.begin()
    before = basis_of(database, source)
    database.write(
        """INSERT INTO sources VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT (tenant, id) DO UPDATE SET
        facts = excluded.facts, mapping = excluded.mapping, day = excluded.day, policy = excluded.policy, notes = excluded.notes""",
        *(tenant, source.id, source.fleet or None, source.deployment or None, *basis, json.dumps(notes)),
    )
    rows = database.rows("SELECT id, summary FROM answers WHERE tenant = ? AND source = ?", tenant, source.id)
    earlier = {name: summary_from(text) for name, text in rows}
    query = """
        SELECT s.id, s.answer, s.name, s.owner, s.facts FROM answers a CROSS JOIN systems s
        WHERE a.tenant = ? AND a.source = ? AND s.tenant = a.tenant AND s.answer = a.id"""
    old = {row[0]: _Row(*row[1:]) for row in database.each(query, tenant, source.id)}
    _add_answers(database, source, {name: one for name, one in answers.items() if name not in earlier})
    database.write_each(
        """INSERT INTO systems VALUES (?, ?, ?, ?, ?, ?, ?) ON CONFLICT (tenant, id) DO UPDATE SET
        answer = excluded.answer, name = excluded.name, folded = excluded.folded, owner = excluded.owner, facts = excluded.facts""",
        (
            (tenant, name, one.answer, one.name, one.name.casefold()[:FOLDED_MAX], one.owner, one.facts)
            for name, one in new.items()
            if old.get(name) != one
        ),
    )
    database.write_each("DELETE FROM systems WHERE tenant = ? AND id = ?", ((tenant, name) for name in old if name not in new))
    _count(database, tenant, old.values(), new.values())
    database.write_each("DELETE FROM answers WHERE tenant = ? AND id = ?", ((tenant, name) for name in earlier if name not in answers))
    if source.fleet:
        count_kept(database, tenant)
    if before is not None:
        _record_changes(database, source, _cause(before, basis), old=old, new=new, summaries=earlier | answers)


def count_kept(database: Database, tenant: str) -> None:
    """Write how many rows of each answer a deployment stands for; due whenever rows, or the origins of deployments, have changed."""
    query = (
        "SELECT s.owner, s.answer FROM deployments d CROSS JOIN systems s WHERE d.tenant = ? AND s.tenant = d.tenant AND s.id = d.origin"
    )
    kept = [(tenant, owner, answer) for owner, answer in database.rows(query, tenant)]
    database.write("UPDATE answers SET kept = 0 WHERE tenant = ? AND kept > 0", tenant)
    database.write("UPDATE answer_owners SET kept = 0 WHERE tenant = ? AND kept > 0", tenant)
    database.write_each("UPDATE answers SET kept = kept + 1 WHERE tenant = ? AND id = ?", ((tenant, answer) for *_, answer in kept))
    database.write_each("UPDATE answer_owners SET kept = kept + 1 WHERE tenant = ? AND owner = ? AND answer = ?", kept)


def store_plan(database: Database, source: Source, pairs: Iterable[tuple[str, str]]) -> None:
    """Keep which systems the lines of the newest plan of a fleet are about, as pairs of a line and a system."""
    database.write("DELETE FROM plan_lines WHERE tenant = ? AND fleet = ?", source.tenant, source.fleet)
    database.write_each("INSERT INTO plan_lines VALUES (?, ?, ?, ?)", ((source.tenant, source.fleet, *pair) for pair in sorted(pairs)))


def _add_answers(database: Database, source: Source, answers: Mapping[str, Summary]) -> None:
    rows = ((source.tenant, name, source.id, source.fleet, one.status, summary_text(one)) for name, one in answers.items())
    database.write_each("INSERT INTO answers VALUES (?, ?, ?, ?, ?, 0, 0, ?)", rows)
    terms = ((source.tenant, *each, name) for name, one in answers.items() for each in sorted(one.terms()))
    database.write_each("INSERT INTO answer_terms VALUES (?, ?, ?, ?, ?)", terms)


def _count(database: Database, tenant: str, old: Iterable[_Row], new: Iterable[_Row]) -> None:
    """Write how many systems have each answer, in all and by owner."""
    before, after = (Counter((one.owner, one.answer) for one in rows) for rows in (old, new))
    database.write_each(
        "INSERT INTO answer_owners VALUES (?, ?, ?, ?, 0) ON CONFLICT (tenant, owner, answer) DO UPDATE SET systems = excluded.systems",
        ((tenant, *pair, count) for pair, count in after.items() if before[pair] != count),
    )
    gone = ((tenant, *pair) for pair in before if pair not in after)
    database.write_each("DELETE FROM answer_owners WHERE tenant = ? AND owner = ? AND answer = ?", gone)
    totals = Counter[str]()
    for (_, answer), count in after.items():
        totals[answer] += count
    changed = ((count, tenant, answer, count) for answer, count in totals.items())
    database.write_each("UPDATE answers SET systems = ? WHERE tenant = ? AND id = ? AND systems != ?", changed)


def _cause(before: Basis, after: Basis) -> str:
    """Return the first of `facts`, `mapping`, `policy` and `day` that differs."""
    return next((name for name in ("facts", "mapping", "policy") if getattr(before, name) != getattr(after, name)), "day")


def _record_changes(
    database: Database, source: Source, cause: str, *, old: Mapping[str, _Row], new: Mapping[str, _Row], summaries: Mapping[str, Summary]
) -> None:
    """Record every answer that changed. This is the only place that does, and it runs in the transaction that changes them."""
    # Counted down, so that ids sort with the newest run first.
    run, at = f"{10**19 - time.time_ns():019}", clock.now()

    @cache
    def changed(before: str, after: str) -> tuple[str, str, str, str] | None:
        was, now = summaries.get(before), summaries.get(after)
        found = change_of(was, now) if before != after else None
        return found and (*found, was.status if was else "", now.status if now else "")

    rows = []
    for name, one in {**old, **new}.items():
        if found := changed(old[name].answer if name in old else "", new[name].answer if name in new else ""):
            kind, *told = found
            place = f"{run}{KINDS.index(kind)}{one.name.casefold()[:40]} {name}"
            rows.append((source.tenant, place, run, at, source.id, source.fleet, name, one.name, one.owner, kind, cause, *told))
    database.write_each("INSERT INTO changes VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)", rows)
    database.write("DELETE FROM changes WHERE tenant = ? AND source = ? AND at < ?", source.tenant, source.id, clock.now(-CHANGES_KEPT))
