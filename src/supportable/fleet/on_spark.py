"""Runs `fleet check` on Spark, with the same results as `fleet.judging.check_fleet`, which explains them.

Spark reads a normalised inventory (Parquet, as `fleet normalise` writes it) directly. Any other, such as a CSV export, is first
normalised on this machine. Spark counts each vendor's support levels and writes their table, as a folder of files. For the answers, this
process finds the distinct sets of facts, and Spark's executors answer each of them.
"""

from __future__ import annotations

import tempfile
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any, NamedTuple

from supportable.errors import EngineError, Place
from supportable.files.arguments import as_path, require_type
from supportable.fleet import judging
from supportable.fleet.engines.answers import AnswerCollector
from supportable.fleet.engines.end_of_support import EndOfSupportCounter
from supportable.fleet.inventory.doubts import rows_in_effect
from supportable.fleet.inventory.formats.opening import is_within_reach
from supportable.fleet.inventory.lazy_libraries import parquet
from supportable.fleet.inventory.rows.normal_form import NormalFleet, report_of_normal
from supportable.fleet.results import FleetCheck
from supportable.fleet.rows.terms import TERMS
from supportable.fleet.support_levels import by_issuer_with_levels, clause_texts, list_grouping_columns, summarise_issuer
from supportable.fleet.workbooks.answer_tables import answers_output
from supportable.policy.engine.compile import Compiled
from supportable.policy.engine.topics import compiled_with_topics
from supportable.policy.load import compiled_packs

if TYPE_CHECKING:
    from pyspark.sql import DataFrame, SparkSession


class Cluster(NamedTuple):
    """Where to run Spark: a master URL, a Spark Connect address or the caller's `session`. The default is this machine."""

    master: str | None = None
    remote: str | None = None
    session: SparkSession | None = None
    settings: Mapping[str, str] | None = None

    @property
    def here(self) -> bool:
        """Whether the executors use this machine's file system."""
        from supportable.fleet.engines.spark_session import is_local

        if self.session is not None:
            return hasattr(self.session, "_jvm") and is_local(str(self.session.sparkContext.master))
        return is_local(self.remote or self.master or "local[*]")


def check_fleet(
    asked: judging.FleetQuestion,
    output: str | None,
    on_progress: judging.Progress,
    cache: Path | None,
    cluster: Cluster = Cluster(),  # noqa: B008 - immutable
    answers: str | None = None,
) -> FleetCheck:
    """Check every deployment on Spark, and write the table to the folder `output` if given; its extension selects the format.

    The executors compute the answers. This process finds the distinct configurations and counts ends of support, so a remote inventory is
    streamed through this machine, one partition at a time, unless only support levels are requested.
    """
    from supportable.fleet.engines.issuers import IssuerJudge
    from supportable.fleet.engines.spark_fleet import (
        count_frame,
        format_of,
        frame_in_effect,
        refuse_existing,
        rows_frame,
        topics_of_frame,
        write_rows,
    )

    asked = require_type("asked", asked, judging.FleetQuestion, "a `supportable.fleets.Asked`").convert_arguments()
    require_type("cluster", cluster, Cluster, "a `Cluster`, which may hold your session")
    output = None if output is None else as_path("output", output)
    answers = None if answers is None else as_path("answers", answers)
    cache = None if cache is None else Path(as_path("cache", cache))
    output_uri = None if output is None else _locate_output(output, cluster)
    if output_uri is not None:
        format_of(output_uri)
    compiled = compiled_packs(asked.question(cache))
    with (
        answers_output(answers, asked.as_of) as answer_writer,
        _open_session(cluster) as session,
        _open_frame(session, asked, cluster) as (whole_frame, report, local_file),
    ):
        if output_uri is not None:
            refuse_existing(session, output_uri)
        frame = frame_in_effect(whole_frame, asked.as_of, asked.inventory)
        groups = list_grouping_columns(frame.columns)
        packs_with_topics = compiled_with_topics(compiled, topics_of_frame(frame, asked.inventory))
        judges = [IssuerJudge(issuer, packs, groups) for issuer, packs in by_issuer_with_levels(packs_with_topics).items()]
        issuer_counts = count_frame(session, frame, judges, asked.inventory, asked.alone)
        issuers = tuple(summarise_issuer(judge.issuer, counts) for judge, counts in zip(judges, issuer_counts, strict=True))
        deployments = sum(issuers[0].levels.values()) if issuers else 0
        if issuers and report is not None and deployments != report.deployments:
            message = f"Spark checked only {deployments} of {report.deployments} deployments"
            raise EngineError(message, Place(asked.inventory), "nothing was written; use a newer Spark, or `--engine tables`")
        if output_uri is not None:
            decided_by = [judge.undecided.search(asked.searches) for judge in judges]
            write_rows(session, rows_frame(session, frame, judges, decided_by, asked.inventory), output_uri)
        on_progress(deployments)
        texts_by_clause = clause_texts(issuers, packs_with_topics)
        batches = _read_batches(asked, frame, local_file, each_answer=answers is not None)
        report = report or report_of_normal(deployments, asked.inventory)
        batches = answer_writer.record_names(batches)
        collector, end_counter = _compute_answers(asked, compiled, batches, session, list_each=answers is not None)
        if collector is not None:
            collector.answers(on_progress)
            report = collector.add_unapplied_terms(report)
            answer_writer.write(collector, bool(report.left_out))
        end_counter.count_paid_rows(collector)
        return FleetCheck(
            where=asked.title,
            issuers=issuers,
            report=report,
            says=texts_by_clause,
            as_of=asked.as_of,
            known=asked.known,
            answers=collector.summarise(on_progress) if collector is not None else None,
            losses=end_counter.list_coming_ends(collector.list_configurations() if collector is not None else ()),
            ended=end_counter.list_past_ends(),
            unanswered=judging.why_unanswered(asked, collector),
            actions=judging.find_top_actions(asked, collector, on_progress, cache),
        )


def _read_batches(question: judging.FleetQuestion, frame: DataFrame, local_file: Path | None, *, each_answer: bool) -> Iterable[Any]:
    """Return the rows on this machine: from their local file, or else from Spark if answers are wanted."""
    from supportable.fleet.engines.spark_fleet import stream_batches

    if local_file is not None:
        return rows_in_effect(NormalFleet(str(local_file)), question.as_of)
    if each_answer or ((question.different_max or TERMS in frame.columns) and not question.documents):
        return stream_batches(frame, question.inventory)
    return ()


def _compute_answers(
    question: judging.FleetQuestion, compiled: Sequence[Compiled], batches: Iterable[Any], session: SparkSession, *, list_each: bool
) -> tuple[AnswerCollector | None, EndOfSupportCounter]:
    """Collect the answers and end-of-support dates of the batches. With `list_each`, each system's answer is kept for a table."""
    from supportable.fleet.engines.derived import with_derived
    from supportable.fleet.engines.spark_answers import answer_in_executors

    distribute = partial(answer_in_executors, session, question.inventory)
    collector = judging.make_check_collector(question, compiled, list_each=list_each, distribute=distribute)
    end_counter = EndOfSupportCounter(compiled, question.as_of, question.known)
    for batch in batches:
        end_counter.take(with_derived(batch))
        if collector is not None:
            collector.take(batch)
    return collector, end_counter


def _locate_output(output: str, cluster: Cluster) -> str:
    """Return an output location as Spark expects it; raise `EngineError` if a local one already exists."""
    if "://" in output or not cluster.here:
        return output
    path = Path(output).absolute()
    if path.exists():
        raise EngineError("the output already exists", Place(output), "Spark writes a folder of files; specify one that does not exist yet")
    if not path.parent.is_dir():
        raise EngineError("the parent folder does not exist", Place(output), "nothing was written")
    return path.as_uri()


@contextmanager
def _open_session(cluster: Cluster) -> Iterator[SparkSession]:
    """Yield the caller's session, or a new one that is stopped afterwards."""
    if cluster.session is not None:
        yield cluster.session
        return
    from supportable.fleet.engines.spark_session import start_session, stop_session

    session = start_session(cluster.master, cluster.remote, cluster.settings, quiet=True)
    try:
        yield session
    finally:
        stop_session(session)


@contextmanager
def _open_frame(session: SparkSession, question: judging.FleetQuestion, cluster: Cluster) -> Iterator[tuple[DataFrame, Any, Path | None]]:
    """Yield the normalised inventory as a data frame, the report on its rows, and its local file if it has one."""
    from supportable.fleet.engines.spark_fleet import read_frame, send_table

    # Without a mapping, what this machine cannot find is normalised Parquet that only the cluster can reach.
    is_alone = question.mapping == judging.NORMAL and not question.further and not question.waivers
    if is_alone and (question.is_normalised or not is_within_reach(question.inventory)):
        local_file = Path(question.inventory)
        if cluster.here and local_file.exists():
            yield read_frame(session, local_file.absolute().as_uri()), None, local_file
        else:
            yield read_frame(session, question.inventory), None, None
        return
    with tempfile.TemporaryDirectory(prefix="supportable-") as folder:
        normalised_file = Path(folder) / "normal.parquet"
        report = judging.normalise(question, normalised_file)
        if cluster.here:
            yield read_frame(session, normalised_file.as_uri()), report, normalised_file
        else:
            yield send_table(session, parquet.read_table(normalised_file)), report, normalised_file
