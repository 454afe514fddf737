"""Handles updates and service packs that do not exist, or did not exist on the date of the check.

For SQL Server 2022 CU49, the answer asks "Is there such an update?".

Packs express this as statements that apply to the non-existent numbers. A requirement would leave the strict verdict undecided for every
deployment that states no update.
"""

from collections.abc import Collection, Iterable, Iterator, Sequence
from functools import partial

from supportable.answer.assuming.defaults import Defaulted, with_values
from supportable.answer.evaluation.context import RuleContext
from supportable.answer.evaluation.evaluator import Evaluator
from supportable.answer.evaluation.outcomes import ClauseOutcome
from supportable.answer.parts import Assumption
from supportable.facts.conditions import InMatrix, walk
from supportable.facts.deployment import Deployment
from supportable.policy.engine.compile import CODE_TRUE, CODE_UNKNOWN
from supportable.policy.tables.defaults import AS_REQUIRED
from supportable.policy.tables.required_questions import UNRELEASED
from supportable.policy.tables.versions import unknown_releases

UPDATES_MAX = 50
"""The highest number tried when looking for the first unreleased update."""

_UPDATE_FIELDS = (".service_pack", ".cumulative_update")
_NOT_UPDATES = {"workload.edition": "an edition", "nodes.hypervisor_version": "a release", "workload.version": "a release"}
_UPDATE_PREFIXES = {"workload.service_pack": "SP", "workload.cumulative_update": "CU"}


def ask_about_unreleased(outcomes: Iterable[ClauseOutcome]) -> list[str]:
    """Return a question for each statement of a pack that says that the named update does not exist."""
    questions = []
    for outcome in _select_statements(outcomes, CODE_TRUE):
        if _is_dated(outcome):
            questions.append(outcome.clause.says)
        else:
            subject = next((noun for field, noun in _NOT_UPDATES.items() if field in outcome.fields), "an update")
            questions.append(f"Is there such {subject}? {outcome.clause.says}")
    return questions


def _select_statements(outcomes: Iterable[ClauseOutcome], code: int) -> Iterator[ClauseOutcome]:
    """Yield the statements on unreleased updates that apply (`CODE_TRUE`), or that wait for a fact (`CODE_UNKNOWN`)."""
    for outcome in outcomes:
        if outcome.code == code and UNRELEASED in outcome.clause.answers:
            yield outcome


def ask_about_versions(known: Deployment) -> Iterator[str]:
    """Yield a question for each version that `known_releases` does not know, of products that have no life cycle in the packs."""
    for values in known.node_views():
        for product, version in unknown_releases(values):
            yield f"Is there such a release as {product.name} {version}? The newest known release is {product.newest}."


def find_early_fields(outcomes: Iterable[ClauseOutcome]) -> set[str]:
    """Return the fields whose release, by a dated table, had not been released yet."""
    announced = filter(_is_dated, _select_statements(outcomes, CODE_TRUE))
    return {field for outcome in announced for field in outcome.fields}


def assume_released(outcomes: Iterable[ClauseOutcome], unlisted_fields: Collection[str]) -> Iterator[Assumption]:
    """Yield the assumption that only released updates are installed, for assumed fields that no other assumption lists."""
    read_fields = {name for outcome in _select_statements(outcomes, CODE_UNKNOWN) for name in outcome.fields}
    update_fields = {name for name in read_fields if name.endswith(_UPDATE_FIELDS)}
    fields = update_fields.intersection(unlisted_fields)
    if fields:
        yield Assumption(
            text="only released updates are installed",
            fields=tuple(sorted(fields)),
            value=None,
            ask=False,
            why="No others can be installed.",
        )


def is_only_announced(outcomes: Iterable[ClauseOutcome]) -> bool:
    """Return whether the documents only announce the stated update."""
    return any(outcome.code == CODE_TRUE and "announced-update" in outcome.clause.answers for outcome in outcomes)


def with_updates_of_the_day(defaulted: Defaulted, context: RuleContext, *, strict_outcomes: Iterable[ClauseOutcome]) -> Defaulted:
    """For a past date, assume the latest update that was available then."""
    waiting = [outcome for outcome in _select_statements(strict_outcomes, CODE_UNKNOWN) if _is_dated(outcome)]
    if not waiting:
        return defaulted
    deployment, defaults_by_field = defaulted.deployment, dict(defaulted.defaults_by_field)
    evaluator = Evaluator(context.known, context.cache)
    for field, prefix in _UPDATE_PREFIXES.items():
        if field not in defaults_by_field:
            continue
        find_latest = partial(_find_latest_released, field, context, waiting)
        latest = evaluator.get_or_compute((_find_latest_released, field), waiting, work=find_latest)
        if latest is None:
            continue
        deployment = with_values(deployment, {field: latest})
        if defaults_by_field[field].values[field] is not AS_REQUIRED:
            name = f"{prefix}{latest}" if latest else "no update"
            defaults_by_field[field] = defaults_by_field[field]._replace(
                says=f"{name} is installed, as of that date", values={field: (latest,)}, if_so=f"{name} is installed"
            )
    return defaulted._replace(deployment=deployment, defaults_by_field=defaults_by_field)


def _find_latest_released(field: str, context: RuleContext, waiting: Sequence[ClauseOutcome]) -> int | None:
    """Return the number before the first one that these statements mark as unreleased."""
    run_codes = context.make_runner(waiting)
    for number in range(UPDATES_MAX):
        with_next = with_values(context.known, {field: number + 1})
        if CODE_TRUE in run_codes(with_next):
            return number
    return None


def _is_dated(outcome: ClauseOutcome) -> bool:
    """Return whether a statement reads a dated table."""
    return any(isinstance(condition, InMatrix) for condition in walk(outcome.clause.applies))
