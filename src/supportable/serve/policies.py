"""Packs -> what the pages about policies show, and the rows of their tables that fit some words.

A row is found by phrases: the name of each value that it holds for (`RHEL 8 or later` has `RHEL 9`), and what its table is about. A number
belongs to the word before it, so `Exchange 2019` does not find Windows Server 2019. `views/static/search.js` does the same for the site.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from typing import Any, NamedTuple

from supportable.answer.coverage import is_life_cycle
from supportable.authoring.pack_values import pack_values
from supportable.evidence.names import full_name_of, issuer_name, name_of
from supportable.evidence.names.keys import label
from supportable.facts.conditions import Is, Matrix, Order, Row, holds
from supportable.facts.fields import FIELDS
from supportable.facts.truth import TRUE
from supportable.policy.clauses import Pack, matrices_read
from supportable.policy.topics import with_all_topics

_WHAT_RUNS = ("workload.", "nodes.os.")
FILLERS = frozenset(
    "a an and are can do does for how i in is it long of on or run runs server support supported supports the to under until use version "  # noqa: SIM905
    "end ends versions what when which with work works".split()
)


class Policies(NamedTuple):
    """Packs as plain values by their ids, all their tables, and the pack of each clause."""

    packs: dict[str, dict[str, Any]]
    tables: list[dict[str, Any]]
    pack_of: dict[str, str]

    def clause(self, name: str) -> dict[str, Any]:
        """Return a clause that `pack_of` has, which may be one about a topic."""
        pack = self.packs[self.pack_of[name]]
        return next(clause for clause in (*pack["clauses"], *pack["topic_clauses"]) if clause["id"] == name)


def policies_of(packs: Sequence[Pack]) -> Policies:
    """Return packs ready to be shown and searched."""
    plain = {one.id: pack_values(one) for one in packs}
    tables = [_table(pack, matrix, table) for pack in packs for matrix, table in zip(pack.matrices, plain[pack.id]["tables"], strict=True)]
    # Which product on which system is asked most; of one kind the newest document first.
    tables.sort(key=lambda one: one["published"] or "", reverse=True)
    tables.sort(key=lambda one: sum(not column.startswith(_WHAT_RUNS) for column in one["columns"]))
    return Policies(plain, tables, {clause.id: pack.id for pack in packs for clause in with_all_topics(pack).clauses})


def _table(pack: Pack, matrix: Matrix, table: dict[str, Any]) -> dict[str, Any]:
    document = pack.document(table["document"])
    # A life cycle is of the product in its rows, whatever else its pack and its document are about.
    titles = ["life cycle lifecycle eol"] if is_life_cycle(pack) else [pack.subject, document.title]
    about = [issuer_name(pack.issuer), *titles, table["section"], *map(label, matrix.columns)]
    # A release in a title says nothing of one row.
    general = [re.sub(r"\d+", "", one) for one in about]
    rows = [
        {**plain, "phrases": sorted({" ".join(_words(one)) for one in (*general, *_named(row, plain, pack.subject))})}
        for row, plain in zip(matrix.rows, table["rows"], strict=True)
    ]
    says = next((one.says for one in pack.clauses if matrix.id in matrices_read(one)), "")
    return {
        **table,
        "rows": rows,
        "pack": pack.id,
        "issuer": pack.issuer,
        "title": document.title,
        "published": document.published,
        "says": says,
    }


def _named(row: Row, plain: dict[str, Any], subject: str) -> Iterator[str]:
    if not any(row.cells):
        yield f"{subject} {row.id}"
    for cell, text in zip(row.cells, plain["cells"], strict=True):
        # Elsewhere a range is two columns, such as the oldest and the newest domain controller, and neither holds alone.
        whole = isinstance(cell, Is) or (isinstance(cell, Order) and cell.field.startswith(_WHAT_RUNS))
        if cell is not None and whole and FIELDS[cell.field].kind == "name" and text != "none":
            fitting = (one for one in FIELDS[cell.field].values if holds(cell, one) is TRUE)
            yield from (f"{name_of(cell.field, one)} {full_name_of(cell.field, one)}" for one in fitting)
        elif cell is not None:
            yield f"{label(cell.field)} {text}"


def _words(text: str) -> list[str]:
    """Return the words that count; of a version its first number, for rows name minor releases in ranges."""
    return [one for one in re.findall(r"[^\W_]+", re.sub(r"(?<=\d)(?:\.\d+)+", "", text.lower())) if one not in FILLERS]


def _sought(words: str) -> list[set[str]]:
    groups: list[set[str]] = []
    for word in _words(words):
        if groups and word[0].isdigit():
            groups[-1].add(word)
        else:
            groups.append({word})
    return groups


def rows_found(policies: Policies, words: str) -> list[dict[str, Any]]:
    """Return the tables that have rows for these words, with these rows alone; all of them for no words."""
    groups = _sought(words)

    def fits(row: dict[str, Any]) -> bool:
        return all(any(group.issubset(one.split()) for one in row["phrases"]) for group in groups)

    return [{**table, "rows": rows} for table in policies.tables if (rows := list(filter(fits, table["rows"])))]
