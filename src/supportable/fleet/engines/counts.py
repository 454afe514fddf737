"""Turn the counts of an `IssuerJudge`, which judges a fleet by one vendor's rules, into a table and back.

Each Spark partition sends such a table (`counts_to_table`). Rows that are equal in the `MERGE_KEY` columns can be merged in any order, by
summing `count` and keeping the example with the least key. `load_counts` loads the result into a judge as if it had evaluated the whole
fleet.
"""

import json
from collections import Counter
from collections.abc import Iterator, Mapping
from typing import Any

import pyarrow as pa
import pyarrow.compute as pc

from supportable.fleet.engines.issuers import IssuerCounts, IssuerJudge
from supportable.fleet.engines.patterns import Pattern
from supportable.fleet.rows.normal_form import KEY

COUNTS_SCHEMA = pa.schema(
    [
        ("issuer", pa.string()), ("what", pa.string()), ("name", pa.string()), ("value", pa.string()), ("state", pa.int32()),
        ("pattern", pa.binary()), ("open", pa.binary()), ("count", pa.int64()), ("example", pa.string()), ("key", pa.string()),
    ]
)  # fmt: skip
"""`what` says which deployments a row counts:

- `state`: those with the worst and best level that `state` stands for (`snapshots.STATES`);
- `failed`, `unknown`: those for which the clause `name` has this outcome;
- `group`: those in `state` whose column `name` has `value`;
- `pattern`: undecided ones that no clause tells apart (`patterns.py`). `example` is one of them as JSON, and `key` is its key.
"""

MERGE_KEY = ("issuer", "what", "name", "value", "state", "pattern", "open")


def counts_to_table(judge: IssuerJudge) -> Any:
    """Return a judge's current counts."""
    return pa.Table.from_pylist([{"issuer": judge.issuer, **row} for row in _rows(judge)], schema=COUNTS_SCHEMA)


def _rows(judge: IssuerJudge) -> Iterator[dict[str, Any]]:
    counts = judge.partial_counts()
    yield from ({"what": "state", "state": state, "count": count} for state, count in counts.states.items())
    for what, clauses in (("failed", counts.failed), ("unknown", counts.unknown)):
        yield from ({"what": what, "name": clause, "count": count} for clause, count in clauses.items())
    for name, values in counts.groups.items():
        for value, states in values.items():
            yield from ({"what": "group", "name": name, "value": value, "state": state, "count": states[state]} for state in states)
    for pattern in judge.undecided.list_patterns():
        example, key = json.dumps(_without_unknowns(pattern.example)), pattern.example[KEY]
        yield {"what": "pattern", "pattern": pattern.pattern, "open": pattern.open, "count": pattern.rows, "example": example, "key": key}


def _without_unknowns(row: Mapping[str, Any]) -> dict[str, Any]:
    """Drop the unknown values of a row, which are most of them."""
    known = {name: value for name, value in row.items() if value is not None}
    for name, value in known.items():
        if isinstance(value, list):
            known[name] = [None if item is None else _without_unknowns(item) for item in value]
    return known


def load_counts(judge: IssuerJudge, counts: Any, schema: Any, search: bool = True) -> IssuerCounts:
    """Return the counts for a judge's issuer, and load the undecided patterns into the judge, which must be unused.

    `schema` is the fleet's schema. `search` also counts the undecided rows that each single field would decide.
    """
    rows = counts.filter(pc.equal(counts.column("issuer"), judge.issuer)).to_pylist()
    counters: dict[str, Counter[Any]] = {"state": Counter(), "failed": Counter(), "unknown": Counter()}
    groups: dict[str, dict[str | None, Counter[int]]] = {name: {} for name in judge.groups}
    patterns: list[Pattern] = []
    for row in rows:
        match row["what"]:
            case "pattern":
                patterns.append(Pattern(pattern=row["pattern"], open=row["open"], rows=row["count"], example=json.loads(row["example"])))
            case "group":
                groups[row["name"]].setdefault(row["value"], Counter())[row["state"]] += row["count"]
            case "state":
                counters["state"][row["state"]] += row["count"]
            case outcome:
                counters[outcome][row["name"]] += row["count"]
    judge.undecided.add(sorted(patterns, key=lambda pattern: (-pattern.rows, pattern.pattern)), schema)
    single_fields = judge.undecided.count_deciding_fields() if search else None
    return IssuerCounts(
        states=counters["state"],
        failed=counters["failed"],
        unknown=counters["unknown"],
        deciding_alone=Counter() if single_fields is None else single_fields.fields,
        searched=0 if single_fields is None else single_fields.rows,
        groups=groups,
    )
