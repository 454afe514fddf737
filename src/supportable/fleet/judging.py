"""The use cases of fleets: judge an inventory, and say what was found, why, and what to fetch next.

In: an inventory, a mapping, packs and dates. Out: a table with a row a deployment and issuer, written whole or not at all, and a summary.
Columns of the table: `key`, `issuer`, `applies` (yes, perhaps, no), `level`, `worst`, `best`, `failed` and `unknown` (clause ids),
`deciding` (a smallest set of facts that decides it; empty when it is decided, NULL where it was not searched for).
"""

from __future__ import annotations

import sys
import tempfile
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from importlib import import_module
from pathlib import Path
from typing import TYPE_CHECKING, Any, NamedTuple

from supportable.answer.make import answer_of
from supportable.errors import UsageError
from supportable.facts.deployment import derive
from supportable.facts.fact import Source
from supportable.fleet.actions import fleet_actions
from supportable.fleet.answered import DIFFERENT_MAX, Actions
from supportable.fleet.engines.answers import Answering, answer_schema
from supportable.fleet.engines.endings import Endings
from supportable.fleet.inventory.columns import propose_mapping
from supportable.fleet.inventory.doubts import schema_with_doubts, with_doubts
from supportable.fleet.inventory.inventories import open_inventory, open_mapped
from supportable.fleet.inventory.mapping import InventoryMapping
from supportable.fleet.inventory.mapping_files import load_mapping
from supportable.fleet.inventory.normal_form import NormalFleet
from supportable.fleet.inventory.normalise import Fleet
from supportable.fleet.inventory.report import InventoryReport
from supportable.fleet.inventory.workspace import require_libraries
from supportable.fleet.output.judged_rows import JudgedRows
from supportable.fleet.output.outputs import Output, open_output
from supportable.fleet.results import FleetCheck, IssuerSummary
from supportable.fleet.rows import KEY, doubted_deployment, topics_among
from supportable.pages.levels import LEVELS, Group
from supportable.pages.numbers import number
from supportable.policy.clauses import Pack
from supportable.policy.compile import Compiled
from supportable.policy.load import compiled_packs
from supportable.policy.question import Question
from supportable.policy.required_questions import involved_issuers
from supportable.policy.topics import compiled_with_topics
from supportable.policy.vocabularies import load_vocabularies
from supportable.verdict.judge import Judgement
from supportable.verdict.judge import judge as judge_deployment

if TYPE_CHECKING:
    from supportable.fleet.engines.issuers import Counted, EngineMaker, IssuerJudge

GROUPS = ("workload.product", "workload.release")
LABEL = "|label"
SEARCHES = 50
NORMAL = Path()
"""No mapping: the inventory is Parquet in the normal form."""
ENGINES = ("tables", "duckdb", "spark")

Progress = Callable[[int | str], None]
"""Is told how many deployments were judged so far; then, in words, what else takes a while."""


class Asked(NamedTuple):
    """How a fleet is to be judged."""

    inventory: str
    mapping: Path
    documents: tuple[str, ...] = ()
    packs: tuple[Path | str, ...] = ()
    as_of: str = ""
    known: str = ""
    searches: int = SEARCHES
    """For how many different undecided deployments of an issuer a smallest set of deciding facts is searched; most frequent first."""

    alone: bool = True
    """Whether to look for the facts that decide most undecided deployments alone, which costs several times the check."""

    different_max: int = DIFFERENT_MAX
    """Where more deployments differ, none is answered, unless the rows of answers are asked for."""

    plans_max: int = 0
    """So many different deployments get a plan for the actions that help most; without plans these are the fixes of findings."""

    def load_mapping(self) -> InventoryMapping:
        """Return the mapping, which may name the fields and values of the packs."""
        load_vocabularies(self.packs)
        return load_mapping(self.mapping)

    def question(self, cache: Path | None) -> Question:
        """Return by which policies and for which day the inventory is judged."""
        return Question(documents=self.documents, packs=self.packs, as_of=self.as_of, known=self.known, cache=cache)


def check_fleet(
    asked: Asked,
    output: str | Path | None,
    on_progress: Progress,
    cache: Path | None,
    engine: str = "tables",
    answers: str | Path | None = None,
) -> FleetCheck:
    """Judge every deployment of an inventory; write the table to `output` (see `fleet/output/outputs.py`) if it is given.

    `engine` is `tables` or `duckdb`; `fleets_on_spark` has the third. `answers` is where a row with the answer for each deployment goes.
    """
    compiled = compiled_packs(asked.question(cache))
    # The output ends last, when the inventory is closed: both may be tables of one database.
    with _written(output) as writer, answers_written(answers) as answer_writer, opened_fleet(asked) as (fleet, folder):
        from supportable.fleet.engines.derived import with_derived
        from supportable.fleet.engines.issuers import IssuerJudge

        refuse_itself(fleet, output)
        groups = (*GROUPS, *(name for name in fleet.schema.names if name.endswith(LABEL)))
        maker, batches = _engine(engine, with_doubts(fleet))
        searching = asked.alone or bool(asked.searches and writer)
        strict = compiled_with_topics(compiled, topics_among(fleet.schema.names))
        judges = [IssuerJudge(issuer, packs, groups, maker, searching=searching) for issuer, packs in with_levels(strict).items()]
        passing = JudgedRows(folder / "judged") if writer is not None and asked.searches else None
        refuse_itself(fleet, answers)
        answering = answering_for(asked, compiled, answers is not None)
        endings = Endings(compiled, asked.as_of, asked.known)
        done = 0
        for read in batches:
            batch = with_derived(read)
            endings.take(batch)
            if answering is not None:
                answering.take(read)
            _judge_batch(batch, judges, passing, writer)
            done += batch.num_rows
            on_progress(done)
        if passing is not None and writer is not None:
            _write_rows(passing, writer, judges, asked.searches, on_progress)
        if asked.alone:
            on_progress("looking for single facts that decide a result")
        issuers = tuple(summary_of(one.issuer, one.counted() if asked.alone else one.added_up()) for one in judges)
        found = answering.found(on_progress) if answering is not None else None
        if answering is not None and answer_writer is not None:
            for rows in answering.rows():
                answer_writer.write(rows)
        return FleetCheck(
            where=asked.inventory,
            issuers=issuers,
            report=fleet.report(),
            says=says_of(issuers, strict),
            as_of=asked.as_of,
            known=asked.known,
            answers=found,
            losses=endings.losses(),
            ended=endings.ended(),
            unanswered=why_unanswered(asked, answering),
            actions=actions_for(asked, answering, on_progress, cache),
        )


def _judge_batch(batch: Any, judges: Sequence[IssuerJudge], passing: JudgedRows | None, writer: Output | None) -> None:
    """Judge a batch for each issuer; its rows wait in `passing` only where what decides them is still to be searched."""
    for place, judge in enumerate(judges):
        rows = judge.take(batch, writer is not None)
        if passing is not None:
            passing.write(place, rows)
        elif writer is not None:
            writer.write(judge.finished(rows, {}))


def _write_rows(passing: JudgedRows, writer: Output, judges: Sequence[IssuerJudge], searches: int, on_progress: Progress) -> None:
    """Write the rows that were kept, each with what decides it as far as that is searched for."""
    on_progress("looking for the facts that decide the most common undecided results")
    decided_by = [judge.undecided.search(searches) for judge in judges]
    on_progress("writing the rows")
    for place, rows in passing.read():
        writer.write(judges[place].finished(rows, decided_by[place]))


@contextmanager
def opened_fleet(asked: Asked) -> Iterator[tuple[Fleet | NormalFleet, Path]]:
    """Open the inventory of `asked` through its mapping, or as it stands in the normal form; and a folder that is gone afterwards."""
    if asked.mapping == NORMAL:
        require_libraries()
        from supportable.fleet.engines.arrow import columns_of

        fleet = NormalFleet(asked.inventory)
        columns_of(fleet.schema, asked.inventory)
        with tempfile.TemporaryDirectory(prefix="supportable-") as folder:
            yield fleet, Path(folder)
        return
    mapping = asked.load_mapping()
    with open_mapped(asked.inventory, mapping) as inventory:
        yield Fleet(inventory, mapping), inventory.workspace.folder


def topics_of_fleet(asked: Asked) -> list[str]:
    """Return the topics that the deployments of an inventory may state."""
    if asked.mapping != NORMAL:
        return asked.load_mapping().topics
    require_libraries()
    load_vocabularies(asked.packs)
    return topics_among(NormalFleet(asked.inventory).schema.names)


def _engine(name: str, batches: Iterable[Any]) -> tuple[EngineMaker, Iterable[Any]]:
    """Return an engine, and the batches in the size that suits it."""
    if name == "duckdb":
        from supportable.fleet.engines.duckdb_masks import by_duckdb, regrouped

        return by_duckdb, regrouped(batches)
    from supportable.fleet.engines.issuers import by_tables

    return by_tables, batches


def normalise(asked: Asked, output: Path) -> InventoryReport:
    """Write an inventory in the normal form as a Parquet file, whole or not at all; return what became of its rows."""
    with opened_fleet(asked) as (fleet, _):
        from supportable.fleet.engines.arrow import save_parquet

        refuse_itself(fleet, output)
        save_parquet(with_doubts(fleet), schema_with_doubts(fleet), output)
        return fleet.report()


def summary_of(issuer: str, found: Counted) -> IssuerSummary:
    """Return what was counted for an issuer, as a value of the core."""
    groups = {name.removesuffix(LABEL): _groups(values) for name, values in found.groups.items()}
    return IssuerSummary(
        issuer=issuer,
        levels=_by_level(found.states),
        failed=_ranked(found.failed),
        unknown=_ranked(found.unknown),
        deciding=_ranked(found.alone),
        searched=found.searched,
        groups=groups,
    )


def _by_level(states: Mapping[int, int]) -> dict[str, int]:
    from supportable.fleet.engines.issuers import level_word

    levels = dict.fromkeys(LEVELS, 0)
    for state, count in states.items():
        levels[level_word(state)] += count
    return levels


def _groups(values: Mapping[str | None, Mapping[int, int]]) -> tuple[Group, ...]:
    groups = (Group(value, _by_level(states)) for value, states in values.items())
    return tuple(sorted(groups, key=lambda one: (-one.deployments, one.value is None, one.value or "")))


def says_of(issuers: Sequence[IssuerSummary], compiled: Iterable[Compiled]) -> dict[str, str]:
    """Return what each clause that fails or is unknown says."""
    named = {clause for one in issuers for clause, _ in (*one.failed, *one.unknown)}
    return {clause.id: clause.says for one in compiled for clause in one.pack.clauses if clause.id in named}


def explain_key(asked: Asked, key: str, cache: Path | None) -> Judgement:
    """Return the answer and the verdicts of one deployment, as `check` gives them; raise `UsageError` for a key that is not there."""
    mapping = asked.load_mapping()
    compiled = compiled_packs(asked.question(cache))
    with open_mapped(asked.inventory, mapping) as inventory:
        for batch in with_doubts(Fleet(inventory, mapping)):
            keys = batch.column(KEY).to_pylist()
            if key in keys:
                row = batch.slice(keys.index(key), 1).to_pylist()[0]
                deployment = derive(doubted_deployment(row, Source(asked.inventory, None, f"key {key}")))
                made = Judgement(
                    deployment=deployment, verdicts=judge_deployment(deployment, compiled), as_of=asked.as_of, known=asked.known
                )
                return made if asked.documents else made._replace(answer=answer_of(made))
    raise UsageError(f"no deployment has the key `{key}`", None, "keys come from the column that the mapping specifies as `key`")


def start_mapping(where: str) -> str:
    """Return a mapping to start from, by looking at the columns of an inventory."""
    with open_inventory(where) as inventory:
        return propose_mapping(inventory)


def by_issuer(compiled: Iterable[Compiled]) -> dict[str, list[Compiled]]:
    """Return packs by their issuers."""
    found: dict[str, list[Compiled]] = {}
    for one in compiled:
        found.setdefault(one.pack.issuer, []).append(one)
    return found


def with_levels(compiled: Sequence[Compiled]) -> dict[str, list[Compiled]]:
    """Return packs by their issuers, for those that fleets are judged by."""
    wanted = issuers_of_fleets([one.pack for one in compiled])
    return by_issuer(one for one in compiled if one.pack.issuer in wanted)


def issuers_of_fleets(packs: Sequence[Pack]) -> set[str]:
    """Return the issuers, without those that ship for questions alone and require nothing: they give no cluster a level."""
    involved = involved_issuers()
    found = {one.issuer for one in packs if involved.get(one.issuer) != () or any(each.kind == "requirement" for each in one.clauses)}
    return found or {one.issuer for one in packs}


def _ranked(counted: Counter[str]) -> tuple[tuple[str, int], ...]:
    return tuple(sorted(counted.items(), key=lambda entry: (-entry[1], entry[0])))


def answering_for(asked: Asked, compiled: Sequence[Compiled], each: bool) -> Answering | None:
    """Return what answers for a fleet: for `each` deployment, however many differ, where the rows are asked for."""
    if asked.documents:
        if each:
            raise UsageError("`--answers` cannot be used with `--document`", None, "use only one of them")
        return None
    if each:
        return Answering(compiled, asked.as_of, keys_max=sys.maxsize, different_max=sys.maxsize)
    return Answering(compiled, asked.as_of, different_max=asked.different_max)


def actions_for(asked: Asked, answering: Answering | None, on_progress: Progress, cache: Path | None) -> Actions | None:
    """Return what helps most, where there are answers."""
    if answering is None or answering.too_many:
        return None
    topics = topics_of_fleet(asked) if asked.plans_max else []
    return fleet_actions(answering, asked.question(cache), topics, asked.plans_max, on_progress)


def why_unanswered(asked: Asked, answering: Answering | None) -> str | None:
    """Return why a fleet has no answers, where that is not what was asked for."""
    if answering is None or not answering.too_many or not asked.different_max:
        return None
    limit = number(asked.different_max)
    return f"More than {limit} clusters differ, so only definite results are counted. Use `--different all` to get an answer for each."


@contextmanager
def answers_written(output: str | Path | None) -> Iterator[Output | None]:
    """Give where the answers go."""
    if output is None:
        yield None
        return
    require_libraries()
    with open_output(str(output), answer_schema()) as opened:
        yield opened


@contextmanager
def _written(output: str | Path | None) -> Iterator[Output | None]:
    """Give where the rows go; they are written when the block ends well."""
    if output is None:
        yield None
        return
    require_libraries()
    from supportable.fleet.engines.issuers import ROWS

    with open_output(str(output), ROWS) as opened:
        yield opened


def refuse_itself(fleet: Fleet | NormalFleet, output: str | Path | None) -> None:
    """Refuse to write over a file that is read."""
    if output is None or not Path(output).exists():
        return
    files = fleet.files if isinstance(fleet, NormalFleet) else [source.place.file for source in fleet.inventory.sources]
    for file in files:
        if Path(file).exists() and Path(file).samefile(output):
            raise UsageError(
                f"`{output}` is part of the inventory and would be overwritten", None, "specify another file; nothing was written"
            )


def render(found: FleetCheck, form: str, width: int, full: bool = False) -> str:
    """Return the summary as text (`full` with what each issuer's documents say), JSON or HTML."""
    if form == "text":
        from supportable.fleet.reports import text as fleet_text

        return fleet_text.render_check(found, width, full)
    return str(import_module(f"supportable.fleet.reports.{form}").render_check(found))
