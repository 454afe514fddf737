"""Treat a topic that a row does not state as not used, identically for every engine."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

import pyarrow as pa
import pyarrow.compute as pc

from supportable.facts.fields import TOPICS
from supportable.fleet.rows import DOUBTS, absent_column, topics_among


def with_unused_topics(batch: Any, more: Iterable[str] = ()) -> Any:
    """Mark the batch's topics, and those in `more`, as not used in rows that neither state them nor list them in `|doubts`."""
    topics = topics_among((*batch.schema.names, *more))
    if not topics:
        return batch
    columns = dict(zip(batch.schema.names, batch.columns, strict=True))
    empty = pa.nulls(batch.num_rows, pa.bool_())
    doubts = columns.get(DOUBTS, empty).cast(pa.string())
    for topic in topics:
        values = columns.get(topic, empty)
        doubted = pc.match_substring_regex(doubts, f"(^| ){topic}( |$)").fill_null(False)
        unstated = pc.and_not(values.is_null(), doubted)
        if TOPICS[topic].kind == "boolean":
            columns[topic] = pc.if_else(unstated, False, values.cast(pa.bool_()))
            columns.pop(absent_column(topic), None)
        else:
            columns[absent_column(topic)] = unstated
    return pa.RecordBatch.from_arrays(list(columns.values()), names=list(columns))
