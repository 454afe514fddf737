"""Runs `fleet check` and `fleet explain` on an inventory, such as `examples/fleet/inventory.csv`.

A *mapping* translates the inventory's columns into normalised rows, which are read once, in batches (Arrow tables). They give two results:

- Each *issuer* (a vendor) gives each deployment a *level*, such as "full" or "undecided", by the rules (*clauses*) in its *packs*.
  This is strict: it assumes nothing. For undecided levels, the check can search for the missing facts that would decide them.
- The *answer* is what `check` tells a person about a deployment. It is computed once for all deployments with the same facts.

`check_fleet` returns a summary of both, and can write each as a table, atomically. `docs/fleets/reports.md` describes the columns.
"""

from __future__ import annotations

import tempfile
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any, NamedTuple

from supportable.answer.gate import group_with_accepted_risks
from supportable.answer.groups import Group
from supportable.answer.judgement import Judgement
from supportable.answer.make import answer_of
from supportable.checking.check import check_reading
from supportable.errors import UsageError, unknown_word
from supportable.evidence.read import Reading
from supportable.evidence.waiver import Waiver
from supportable.facts.deployment import derive
from supportable.facts.fact import Source
from supportable.files.arguments import as_day_or_period, as_path, as_paths, as_texts
from supportable.fleet.actions import fleet_actions
from supportable.fleet.answered import KEYS_MAX, NO_LIMIT, STRICT_VERDICTS, Actions
from supportable.fleet.engines.answer_processes import answer_on_all_cores
from supportable.fleet.engines.answers import AnswerCollector
from supportable.fleet.engines.end_of_support import EndOfSupportCounter
from supportable.fleet.inventory.doubts import rows_in_effect, schema_with_doubts, with_doubts
from supportable.fleet.inventory.formats.opening import open_mapped
from supportable.fleet.inventory.formats.workspace import require_libraries
from supportable.fleet.inventory.joined import JoinedFleet, adapt_to_joining
from supportable.fleet.inventory.mapping.model import InventoryMapping
from supportable.fleet.inventory.normalise import MappedFleet
from supportable.fleet.inventory.proposal.profiles import propose_mapping
from supportable.fleet.inventory.proposing import NO_MAPPING, load_or_propose_mapping, open_unmapped
from supportable.fleet.inventory.report import InventoryReport
from supportable.fleet.inventory.rows.normal_form import NormalFleet, is_normalised
from supportable.fleet.inventory.waivers import FleetWaivers
from supportable.fleet.left_out import write_left_out
from supportable.fleet.output.judged_rows import JudgedRows
from supportable.fleet.output.outputs import Output, open_output, refuse_shared_duckdb_file
from supportable.fleet.reports import html, json, text
from supportable.fleet.results import FleetCheck
from supportable.fleet.rows.answers import Distribute
from supportable.fleet.rows.normal_form import KEY, deployment_with_doubts, describe_conflicts
from supportable.fleet.rows.terms import TERMS, read_row_waivers
from supportable.fleet.statement import FindAccepted
from supportable.fleet.support_levels import LevelCounter, choose_engine, clause_texts, list_grouping_columns
from supportable.fleet.workbooks.answer_tables import answers_output
from supportable.fleet.workbooks.system_names import list_machines
from supportable.formatting.numbers import many, number
from supportable.formatting.words import joined, shortened
from supportable.policy.engine.compile import Compiled
from supportable.policy.load import compiled_packs
from supportable.policy.question import PolicyQuery
from supportable.policy.vocabularies import load_vocabularies
from supportable.redaction.text import redact
from supportable.report.system_rows import make_row

if TYPE_CHECKING:
    from supportable.fleet.engines.issuers import EngineMaker

SEARCHES = 50
NORMAL = NO_MAPPING
"""Used in place of a mapping file. Normalised Parquet needs none, and for any other inventory a mapping is proposed."""
ENGINES = ("tables", "duckdb", "spark")

Progress = Callable[[int | str], None]
"""Receives the number of deployments checked so far, and then a message for each further slow step."""


class FleetQuestion(NamedTuple):
    """The inventory, policies, dates and limits for a fleet check. Public as `supportable.fleets.Asked`."""

    inventory: str
    mapping: Path = NO_MAPPING
    documents: tuple[str, ...] = ()
    packs: tuple[Path | str, ...] = ()
    as_of: str = ""
    known: str = ""
    searches: int = SEARCHES
    """For how many undecided configurations per issuer, most common first, to search for a smallest set of deciding facts."""

    alone: bool = True
    """Whether to look for single facts that decide the most deployments, which costs several times as much as the check."""

    different_max: int = NO_LIMIT
    """With more distinct configurations than this, none is answered, unless the table of answers is requested."""

    plans_max: int = 0
    """The number of configurations to plan for the top actions. Without plans, the actions are the fixes of findings."""

    pseudonym_key: str = ""
    """For a mapping that reads secrets: the key of their pseudonyms. The default is kept in the user's cache."""

    names_releases: bool = True
    """Whether the fixes of a check name the releases to move to, which takes longer. Those in the table of answers always do."""

    shows_levels: bool = True
    """Whether the summary shows the issuers' levels. If not, a small fleet gets them only if its exit code depends on them."""

    overdue: str = ""
    """For the console: why the inventory may be out of date, so that no system is Fine."""

    find_accepted: FindAccepted | None = None
    """Gives the accepted risks of a system, which the report and the workbooks show."""

    further: tuple[tuple[str, Path], ...] = ()
    """Further inventories with their mappings, which are joined to the first by host name."""
    waivers: tuple[Waiver, ...] = ()

    @property
    def title(self) -> str:
        """What reports call the fleet."""
        return " + ".join(Path(redact(file.inventory)).name for file in self.list_files()) if self.further else self.inventory

    def list_files(self) -> list[FleetQuestion]:
        """Return the question for each inventory alone."""
        files = ((self.inventory, self.mapping), *self.further)
        return [self._replace(inventory=inventory, mapping=mapping, further=()) for inventory, mapping in files]

    def load_mapping(self) -> InventoryMapping:
        """Load or propose the mapping, after the vocabularies of the packs, whose fields and values it may use."""
        load_vocabularies(self.packs)
        return load_or_propose_mapping(self.inventory, self.mapping)._replace(pseudonym_key=self.pseudonym_key)

    @property
    def is_normalised(self) -> bool:
        """Whether the inventory is read without any mapping."""
        load_vocabularies(self.packs)
        return not self.further and self.mapping == NO_MAPPING and is_normalised(self.inventory)

    def question(self, cache: Path | None) -> PolicyQuery:
        """Return the policies and dates to check against."""
        return PolicyQuery(documents=self.documents, packs=self.packs, as_of=self.as_of, known=self.known, cache=cache)

    def convert_arguments(self) -> FleetQuestion:
        """Normalise the types that a calling program may pass, such as a single pack, a `Path` or a `date`."""
        return self._replace(
            inventory=as_path("inventory", self.inventory),
            mapping=Path(as_path("mapping", self.mapping)),
            documents=as_texts("documents", self.documents),
            packs=as_paths("packs", self.packs),
            as_of=as_day_or_period("as_of", self.as_of, ""),
            known=as_day_or_period("known", self.known, ""),
        )


def check_fleet(
    question: FleetQuestion,
    output: str | Path | None,
    on_progress: Progress,
    cache: Path | None,
    engine: str = "tables",
    answers: str | Path | None = None,
) -> FleetCheck:
    """Check every deployment of an inventory, and write the table to `output` if given (see `fleet/output/outputs.py`).

    `engine` is `tables` or `duckdb`; for Spark, see `fleet/on_spark.py`. `answers` is the destination for the table of answers.
    """
    refuse_shared_duckdb_file(output, answers)
    packs = compiled_packs(question.question(cache))
    # Commit the output last, after closing the inventory: both may be tables of the same database.
    with (
        _levels_output(output) as writer,
        answers_output(answers, question.as_of) as answer_writer,
        opened_fleet(question, cache) as (fleet, folder),
    ):
        refuse_to_overwrite_inventory(fleet.files, output)
        refuse_to_overwrite_inventory(fleet.files, answers)

        # One pass over the rows feeds three counters: the vendors' levels, the answers and the ends of support.
        batches = rows_in_effect(fleet, question.as_of)
        levels = _start_levels(question, packs, fleet, choose_engine(engine), writer, folder)
        collector = make_check_collector(question, packs, list_each=answers is not None)
        end_counter = EndOfSupportCounter(packs, question.as_of, question.known)
        _count_rows(fleet, answer_writer.record_names(batches), levels, collector, end_counter, on_progress)

        # The levels, with the missing facts that would decide the undecided ones.
        levels.write_buffered_rows(question.searches, on_progress)
        if question.alone:
            on_progress("looking for single facts that decide a result")
        issuers = levels.summarise(alone=question.alone) if levels.are_requested else ()

        # The answers. Unless one of them fails, the exit code depends on the levels, even if nobody asked to see those.
        fleet_answers = collector.summarise(on_progress) if collector is not None else None
        has_failure = fleet_answers is not None and fleet_answers.has_failure
        if not levels.are_requested and not has_failure:
            issuers = levels.summarise(alone=False)
        end_counter.count_paid_rows(collector)
        if collector is not None:
            answer_writer.add_environments(fleet)
            answer_writer.write(collector, bool(fleet.tally.left_out))

        return FleetCheck(
            where=question.title,
            issuers=issuers,
            report=collector.add_unapplied_terms(fleet.report()) if collector else fleet.report(),
            says=clause_texts(issuers, levels.packs) if issuers else {},
            as_of=question.as_of,
            known=question.known,
            answers=fleet_answers,
            losses=end_counter.list_coming_ends(collector.list_configurations() if collector is not None else ()),
            ended=end_counter.list_past_ends(),
            unanswered=why_unanswered(question, collector),
            actions=find_top_actions(question, collector, on_progress, cache),
        )


def _start_levels(
    question: FleetQuestion,
    packs: Sequence[Compiled],
    fleet: MappedFleet | NormalFleet,
    engine: EngineMaker,
    writer: Output | None,
    folder: Path,
) -> LevelCounter:
    from supportable.fleet.engines.derived import possible_topics

    # The table names the deciding facts, which are known only after the last row. Until then, its rows wait on disk.
    buffer = JudgedRows(folder / "judged") if writer is not None and question.searches else None
    return LevelCounter(
        packs,
        possible_topics(fleet.schema),
        list_grouping_columns(fleet.schema.names),
        engine,
        are_requested=question.shows_levels or question.alone or writer is not None,
        searching=question.alone or buffer is not None,
        writer=writer,
        buffer=buffer,
    )


def _count_rows(
    fleet: MappedFleet | NormalFleet,
    batches: Iterable[Any],
    levels: LevelCounter,
    collector: AnswerCollector | None,
    end_counter: EndOfSupportCounter,
    on_progress: Progress,
) -> None:
    from supportable.fleet.engines.derived import with_derived

    rows_read = 0
    for stated_batch in batches:
        batch = with_derived(stated_batch)
        end_counter.take(batch)
        if collector is not None:
            collector.take(stated_batch, retired=fleet.retired_keys)
        levels.take(batch)
        rows_read += batch.num_rows
        on_progress(rows_read)


@contextmanager
def opened_fleet(question: FleetQuestion, cache: Path | None = None) -> Iterator[tuple[MappedFleet | NormalFleet, Path]]:
    """Open the inventories as one fleet, together with a temporary folder. `cache` has the packs by which a conflict is judged."""
    with ExitStack() as stack:
        fleets = [_open_file(file, stack, is_one_of_several=bool(question.further)) for file in question.list_files()]
        # Unlike the user's argument, `where` has no password.
        places = [fleet.inventory.where if isinstance(fleet, MappedFleet) else fleet.where for fleet in fleets]
        names = [Path(place).name for place in places]
        by_name = dict(zip(names if len(set(names)) == len(names) else places, fleets, strict=True))
        fleet = JoinedFleet(by_name, partial(_rate_rows, question, cache)) if question.further else fleets[0]
        fleet.tally.waivers = FleetWaivers(question.waivers) if question.waivers else None
        if isinstance(fleet, MappedFleet):
            yield fleet, fleet.inventory.workspace.folder
        else:
            yield fleet, Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="supportable-")))


def _open_file(question: FleetQuestion, stack: ExitStack, *, is_one_of_several: bool) -> MappedFleet | NormalFleet:
    if question.is_normalised:
        require_libraries()
        from supportable.fleet.engines.arrow import check_columns

        fleet = NormalFleet(question.inventory)
        check_columns(fleet.schema, question.inventory)
        return fleet
    mapping = adapt_to_joining(question.load_mapping()) if is_one_of_several else question.load_mapping()
    return MappedFleet(stack.enter_context(open_mapped(question.inventory, mapping)), mapping)


def _rate_rows(question: FleetQuestion, cache: Path | None, batch: Any) -> list[Any]:
    """Return the urgency of each row, which is lowest for the most urgent. A problem that is not accepted goes before one that is."""
    collector = AnswerCollector(compiled_packs(question.question(cache)), question.as_of, needs_rows=False)
    indices = collector.take(batch)
    ranks = list(Group).index
    ratings = [(ranks(answer.group), ranks(group_with_accepted_risks(answer)), make_row(answer).urgency) for answer in collector.answers()]
    return [ratings[index] for index in indices]


def topics_of_fleet(question: FleetQuestion) -> list[str]:
    """Return the topics (things that a system uses, such as BitLocker) that an inventory may state, or that may follow from its fields."""
    topics: set[str] = set()
    for file in question.list_files():
        topics.update(list_topics(NormalFleet(file.inventory)) if file.is_normalised else file.load_mapping().possible_topics)
    return sorted(topics)


def list_topics(fleet: MappedFleet | NormalFleet) -> list[str]:
    """Return the possible topics of an inventory that is open already, without proposing its mapping again."""
    from supportable.fleet.engines.derived import possible_topics

    return fleet.mapping.possible_topics if isinstance(fleet, MappedFleet) else possible_topics(fleet.schema)


def normalise(question: FleetQuestion, output: Path, cache: Path | None = None) -> InventoryReport:
    """Write an inventory atomically as normalised Parquet, and return the report on its rows."""
    with opened_fleet(question, cache) as (fleet, _):
        from supportable.fleet.engines.arrow import save_parquet

        refuse_to_overwrite_inventory(fleet.files, output)
        save_parquet(with_doubts(fleet), schema_with_doubts(fleet), output, lambda: write_left_out(fleet.tally.left_out))
        return fleet.report()


def explain_key(question: FleetQuestion, key: str, cache: Path | None) -> Judgement:
    """Return the answer and verdicts of one deployment, as `check` would. `key` may also name one of its nodes, in any letter case.

    Raise `UsageError` unless it fits exactly one deployment.
    """
    with opened_fleet(question, cache) as (fleet, _):
        packs = compiled_packs(question.question(cache))
        row = _find_row(with_doubts(fleet), key)
    deployment = derive(deployment_with_doubts(row, Source(question.inventory, None, f"key {row[KEY]}")))
    reading = Reading(deployment, read=(), unread=(), waivers=read_row_waivers(row.get(TERMS)))
    judgement = check_reading(reading, question.question(cache), packs=packs, suggest_rule=False)
    if judgement.empty and not question.documents:
        # Unlike an empty file, an empty row is a system, and has an answer in the fleet's reports.
        return judgement._replace(answer=answer_of(judgement))
    return judgement._replace(answer=judgement.answer and judgement.answer.with_overdue(describe_conflicts(row)))


def _find_row(batches: Iterable[Any], name: str) -> Mapping[str, Any]:
    """Return the row with exactly this key, or else the only one that has the name as its key or as a node."""
    folded_name = name.casefold()
    matching_rows: list[Mapping[str, Any]] = []
    for batch in batches:
        keys = batch.column(KEY).to_pylist()
        if name in keys:
            return dict(batch.slice(keys.index(name), 1).to_pylist()[0])
        for row_index, (key, machines) in enumerate(zip(keys, list_machines(batch), strict=True)):
            if folded_name in map(str.casefold, (key, *machines)):
                matching_rows += batch.slice(row_index, 1).to_pylist()
    if not matching_rows:
        hint = "give a name that `fleet check` shows, or the name of a node"
        raise UsageError(f"no system has the key `{name}`, or a node of that name", hint=hint)
    if len(matching_rows) > 1:
        listed_keys = joined(shortened([f"`{row[KEY]}`" for row in matching_rows], KEYS_MAX))
        raise UsageError(f"`{name}` fits {many(len(matching_rows))}: {listed_keys}", hint="give one of these keys")
    return matching_rows[0]


def start_mapping(where: str) -> str:
    """Generate a starter mapping from the columns of an inventory."""
    with open_unmapped(where) as inventory:
        return propose_mapping(inventory)


def make_answer_collector(
    question: FleetQuestion,
    packs: Sequence[Compiled],
    list_each: bool,
    distribute: Distribute = answer_on_all_cores,
    *,
    names_releases: bool = False,
    needs_rows: bool = True,
) -> AnswerCollector | None:
    """Return the collector of answers, or `None` with `--document`. With `list_each`, it answers every deployment without a limit."""
    if question.documents:
        if list_each:
            raise UsageError("`--answers` cannot be used with `--document`", hint="use only one of them")
        if question.waivers:
            raise UsageError("a fleet's waivers count only in its answers, and `--document` gives none", hint="leave out one of them")
        return None
    make_collector = partial(
        AnswerCollector,
        packs,
        question.as_of,
        distribute=distribute,
        names_releases=names_releases,
        needs_rows=needs_rows,
        find_accepted=question.find_accepted,
        known=question.known,
    )
    collector = make_collector(keys_max=NO_LIMIT) if list_each else make_collector(different_max=question.different_max)
    collector.overdue = question.overdue
    return collector


def make_check_collector(
    question: FleetQuestion, packs: Sequence[Compiled], *, list_each: bool, distribute: Distribute = answer_on_all_cores
) -> AnswerCollector | None:
    """Return the collector for `fleet check`. If the summary shows no fixes, the answers also skip the table of products, to save time."""
    is_detailed = question.names_releases or list_each
    return make_answer_collector(question, packs, list_each, distribute, names_releases=is_detailed, needs_rows=is_detailed)


def find_top_actions(
    question: FleetQuestion, collector: AnswerCollector | None, on_progress: Progress, cache: Path | None
) -> Actions | None:
    """Return the top actions, or `None` without answers or a date."""
    if collector is None or collector.too_many or not question.as_of:
        return None
    topics = topics_of_fleet(question) if question.plans_max else []
    return fleet_actions(collector, question.question(cache), topics, question.plans_max, on_progress)


def why_unanswered(question: FleetQuestion, collector: AnswerCollector | None) -> str | None:
    """Explain why a fleet has no answers, and what its verdicts ignore."""
    if collector is None or not collector.too_many:
        return None
    why = f"More than {number(question.different_max)} systems differ. " if question.different_max else ""
    return f"{why}{STRICT_VERDICTS} Leave out `--different` to get an answer for each system."


@contextmanager
def _levels_output(output: str | Path | None) -> Iterator[Output | None]:
    """Open the output for the table of levels; it is committed if the block succeeds."""
    if output is None:
        yield None
        return
    require_libraries()
    from supportable.fleet.engines.issuers import LEVELS_SCHEMA

    with open_output(str(output), LEVELS_SCHEMA) as table_output:
        yield table_output


def refuse_to_overwrite_inventory(files: Iterable[str], output: str | Path | None) -> None:
    """Raise `UsageError` if the output would overwrite a file of the inventory."""
    if output is None or not Path(output).exists():
        return
    for file in files:
        if Path(file).exists() and Path(file).samefile(output):
            hint = "specify another file; nothing was written"
            raise UsageError(f"`{output}` is part of the inventory and would be overwritten", hint=hint)


def render(result: FleetCheck, form: str, width: int, full: bool = False, *, colour: bool = False, plan: str = "") -> str:
    """Render the summary as text, JSON or HTML. Only text uses `full`, `colour`, and the command that makes the `plan`."""
    if form == "text":
        return text.render_check(result, width, full, colour=colour, plan=plan)
    if form == "json":
        return json.render_check(result)
    if form == "html":
        return html.render_check(result)
    raise unknown_word(form, ("text", "json", "html"), "format")
