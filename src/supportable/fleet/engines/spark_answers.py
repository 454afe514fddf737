"""Compute the answers (status, problems and fixes) of a fleet in Spark's executors, as `answer_processes.py` does on local cores.

Chunks of rows go in, and a list of answers comes out for each, in order. Both travel as compressed pickles, one chunk to a cell.

The chunks are sent in rounds, each of which occupies all executors once. Progress is reported between rounds, and only one round is in this
process's memory at a time.
"""

from __future__ import annotations

import io
import math
import pickle
import zlib
from collections.abc import Generator, Iterable, Iterator
from enum import Enum
from functools import lru_cache
from importlib.metadata import version
from itertools import islice
from typing import TYPE_CHECKING, Any

import pyarrow

from supportable.answer.answer import Answer
from supportable.errors import EngineError
from supportable.facts import vocabulary
from supportable.fleet.engines.spark_fleet import require_version, send_table
from supportable.fleet.engines.spark_session import explain_errors
from supportable.fleet.rows.answers import PortableAnswerer, RowAnswerer, Rows

if TYPE_CHECKING:
    from pyspark.sql import SparkSession

CHUNKS_PER_TASK_MIN, CHUNKS_PER_TASK_MAX = 5, 50


def answer_in_executors(
    session: SparkSession, place: str, answerer: RowAnswerer, chunks: Iterable[Rows], _rows: int
) -> Generator[list[Answer]]:
    """Yield the answers of each chunk in order. `place` names the inventory in errors."""
    setup, driver_version = _pack(answerer.portable()), version("supportable")

    def answer(batches: Iterable[Any]) -> Iterator[Any]:
        require_version(driver_version)
        return _answer_batches(setup, batches)

    with explain_errors(place):
        cores = _count_cores(session)
    packed_chunks = map(_pack, chunks)
    while this_round := list(islice(packed_chunks, cores * CHUNKS_PER_TASK_MAX)):
        tasks = min(cores, math.ceil(len(this_round) / CHUNKS_PER_TASK_MIN))
        frame = send_table(session, pyarrow.table({"number": range(len(this_round)), "rows": this_round}))
        with explain_errors(place):
            answered = frame.repartition(tasks).mapInArrow(answer, "number long, answers binary").toArrow()
        if answered.num_rows != len(this_round):
            raise EngineError("Spark returned only some of the answers", hint="use a newer Spark, or `--engine tables`")
        for answers in answered.sort_by("number").column("answers"):
            yield read_answers(answers.as_py())


def _count_cores(session: SparkSession) -> int:
    """Return how many tasks can run at once. Spark Connect does not tell, so there its number of shuffle partitions is used."""
    if hasattr(session, "_jvm"):
        return int(session.sparkContext.defaultParallelism)
    partitions = session.conf.get("spark.sql.shuffle.partitions") or ""
    return int(partitions) if partitions.isdecimal() else 200


def _answer_batches(setup: bytes, batches: Iterable[Any]) -> Iterator[Any]:
    """Replace the packed rows of each chunk with their packed answers; this runs in an executor."""
    portable, answerer = _open_answerer(setup)
    # Another job may have used this Python process since.
    vocabulary.add_vocabularies(portable.vocabularies)
    for batch in batches:
        answers = [_pack(answerer.answers(_unpack(rows))) for rows in batch.column("rows").to_pylist()]
        yield pyarrow.record_batch({"number": batch.column("number"), "answers": pyarrow.array(answers, pyarrow.binary())})


@lru_cache(maxsize=1)
def _open_answerer(setup: bytes) -> tuple[PortableAnswerer, RowAnswerer]:
    """Compile the packs once for all tasks that Spark runs in this Python process."""
    portable: PortableAnswerer = _unpack(setup)
    return portable, portable.opened()


def _pack(value: object) -> bytes:
    return zlib.compress(pickle.dumps(value), level=1)


def _unpack(data: bytes) -> Any:
    return pickle.loads(zlib.decompress(data))  # noqa: S301 - sent by the driver over Spark's own channel, like the function


def read_answers(data: bytes) -> list[Answer]:
    """Return the answers that an executor packed."""
    answers: list[Answer] = _RecordReader(io.BytesIO(zlib.decompress(data))).load()
    return answers


class _RecordReader(pickle.Unpickler):
    """Reads only plain values and this program's named tuples and enums, so that a cluster cannot run code on this machine."""

    def find_class(self, module: str, name: str) -> Any:
        if module.startswith("supportable.") and "." not in name:
            named_class = super().find_class(module, name)
            if isinstance(named_class, type) and issubclass(named_class, (tuple, Enum)):
                return named_class
        raise EngineError(f"an executor sent `{module}.{name}`, which is not part of an answer", hint="nothing was saved")
