"""`check`, `plan` and `--change` agree with each other, also on incomplete input (`variants.py`)."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import cache, lru_cache
from pathlib import Path
from typing import NamedTuple

import pytest

import plan_laws
from answer_laws import list_contradictions
from mixed_variants import has_valid_parts, list_mixes
from supportable import Advisor, Answer, CheckedChange, Deployment, Known, Reading, SupportableError, read_evidence
from supportable.change.checker import StateChecker
from supportable.change.make import compare_states
from supportable.change.sequence import make_changes
from supportable.evidence.plain_values import with_answers
from supportable.facts.deployment import derive
from supportable.facts.derived import is_derived
from supportable.facts.fact import ABSENT, NodeReport, Observation, Source
from supportable.facts.field_names import HYPERVISOR, HYPERVISOR_VERSION, OS_MINOR_RELEASE, OS_RELEASE
from supportable.facts.updating import derive_again
from supportable.names.written import absent_text
from supportable.plan import apply, make
from supportable.plan.output.formats import render
from supportable.plan.schedule.planned import Planned
from supportable.plan.schedule.scheduled_step import ScheduledStep
from supportable.plan.search.steps import StepKind
from supportable.plan.stages.request import Request
from supportable.policy.engine.topics import topics_of
from variants import DAY, EDITS, Variant, list_saved_variants, variants

pytestmark = pytest.mark.system("a sweep")

advisor = cache(Advisor)


class Case(NamedTuple):
    """A variant with its file, its facts, the answer of `check`, and its plan."""

    variant: Variant
    path: Path
    deployment: Deployment
    answer: Answer
    planned: Planned
    checker: StateChecker
    """One for all laws, so that each state is checked once."""


@lru_cache(maxsize=64)
def planning(topics: frozenset[str]) -> make.Planning:
    return make.Planning(Request(reasons=False), advisor().question(DAY, DAY), topics=topics)


def checked(path: Path) -> Answer:
    return advisor().check(read_evidence([path]), as_of=DAY, known=DAY).answer


def changed(case: Case, deployment: Deployment, changes: Sequence[str]) -> CheckedChange:
    return compare_states(deployment, changes, case.checker, with_plan=False)


def case_of(variant: Variant, folder: Path) -> Case:
    path = variant.write(folder)
    deployment = read_evidence([path]).deployment
    checker = StateChecker(Reading(deployment, (), ()), advisor().question(DAY, DAY), lambda query, _: advisor().packs(query))
    return Case(variant, path, deployment, checked(path), planning(topics_of(deployment)).plan(deployment), checker)


def broken_promises(case: Case) -> Iterator[str]:
    advice = case.planned.advice
    if (advice.before.status, advice.before.headline) != (case.answer.status, case.answer.headline):
        yield f"the plan begins with `{advice.before.headline}`, but check says `{case.answer.headline}`"
    if not advice.phases:
        return
    rewritten = case.path.with_name("rewritten.yaml")
    rewritten.write_text(apply.apply_to_file(case.planned, case.path).new, encoding="utf-8")
    answer = checked(rewritten)
    for part in ("status", "conditions", "until"):
        promised, found = getattr(advice.last, part), getattr(answer, part)
        if promised != found:
            yield f"{part}: the plan promises {promised}, but check says {found} ({answer.headline})"


def ignored_problems(case: Case) -> Iterator[str]:
    text = " ".join(render(case.planned, "text").split())
    if case.answer.findings and "change is needed" in text:
        yield f"no change is needed, but: {case.answer.findings[0].text}"


def changes_of(scheduled: ScheduledStep) -> list[str]:
    """Return a step as arguments of `--change`."""
    if scheduled.only_cuts_over:
        return []  # It changes no fact.
    values = {step.field: step.values[0] for step in (scheduled.step, *scheduled.along) if step.kind is not StepKind.CHECK}
    values |= {setting.field: setting.value for setting in scheduled.settings}
    return [f"{field}={absent_text(field) if value is ABSENT else value}" for field, value in values.items()]


def objections_to(scheduled: ScheduledStep, result: CheckedChange) -> Iterator[str]:
    """Yield what `--change` holds against making a step in the way that the plan prescribes."""
    comparison = result.comparison
    is_rolling = scheduled.procedure is not None and scheduled.procedure.rolling
    rulings = {"in place": comparison.in_place, "rolling": comparison.mixed if is_rolling else None} if scheduled.in_place else {}
    for way, ruling in rulings.items():
        # A way that only waits for a fact which the file lacks does not contradict the plan.
        if ruling is not None and ruling.objects and not ruling.missing:
            yield f"{way} is {ruling.permission}: {ruling.reasons[0].text}"
    if scheduled.after is not None and not scheduled.after.answer.findings:
        yield from (f"a new problem: {problem.text}" for problem in comparison.new_problems)


def with_nodes_of(scheduled: ScheduledStep, deployment: Deployment) -> Deployment:
    """`--change` is for all nodes, so leave out those that the step leaves on another value, or that have another product."""
    step = scheduled.step
    others = [node for node in deployment.nodes if step.items and node.name not in step.items]
    left_alone = {node.name for node in others if node.values.get(step.field) not in (None, *step.values)}
    if product := {OS_MINOR_RELEASE: OS_RELEASE, HYPERVISOR_VERSION: HYPERVISOR}.get(step.field):
        changing = [node.values.get(product) for node in deployment.nodes if node.name in step.items]
        left_alone |= {node.name for node in others if node.values.get(product) not in (None, *changing)}
    return deployment.with_nodes(node for node in deployment.nodes if node.name not in left_alone) if left_alone else deployment


def with_other_nodes(after: Deployment, before: Deployment) -> Deployment:
    by_name = {node.name: node for node in (*before.nodes, *after.nodes)}
    return after.with_nodes(by_name.values()) if len(by_name) > len(after.nodes) else after


def forbidden_steps(case: Case) -> Iterator[str]:
    objections: list[str] = []

    def after(deployment: Deployment, steps: Iterable[ScheduledStep]) -> Deployment:
        for scheduled in steps:
            if changes := changes_of(scheduled):
                result = changed(case, with_nodes_of(scheduled, deployment), changes)
                objections.extend(f"{' '.join(changes)}: {objection}" for objection in objections_to(scheduled, result))
                deployment = with_other_nodes(result.judgement.deployment, deployment)
        return deployment

    advice = case.planned.advice
    if advice.stopgap is not None:
        after(case.deployment, advice.stopgap.steps)
    deployment = case.deployment
    for phase in advice.phases or advice.meanwhile:
        after(deployment, phase.instead)
        deployment = after(deployment, phase.steps)
    yield from objections


def worse_targets(case: Case) -> Iterator[str]:
    """Yield the targets of `check` that `--change` calls worse, other than for a problem whose fix `check` prints."""
    reported = {problem.cause for problem in case.answer.findings if problem.cause}
    targets = {frozenset(target.facts): target for step in case.answer.next_steps for target in step.targets}
    # An unfinished upgrade comes before any other.
    finished = {field: value for step in case.answer.next_steps if step.behind is not None for field, value in step.targets[0].facts}
    for target in targets.values():
        facts = finished | dict(target.facts)
        comparison = changed(case, case.deployment, [f"{field}={value}" for field, value in facts.items()]).comparison
        further_changes = {problem.fix or problem.text for problem in comparison.new_problems if problem.cause not in reported}
        is_announced = comparison.new_problems and further_changes <= set(target.further_work)
        if comparison.effect == "worse" and not is_announced:
            yield f"{target.release} is worse"


def unsound_plans(case: Case) -> Iterator[str]:
    for law in plan_laws.LAWS:
        yield from law(case.answer, case.planned)


def contradicting_lines(case: Case) -> Iterator[str]:
    return list_contradictions(case.answer)


def parts_of(deployment: Deployment) -> set[tuple[object, ...]]:
    """Return everything that was stated of a deployment, each part beginning with its field or kind."""
    parts: set[tuple[object, ...]] = {("name", deployment.name)}
    owners = [deployment, *(item for listing in deployment.listings.values() for item in listing.items)]
    for owner in owners:
        parts |= {(field, owner.name, fact) for field, fact in owner.facts.items() if not is_derived(field, fact)}
    for name, listing in deployment.listings.items():
        parts |= {(name, listing.complete), *((name, item.name) for item in listing.items)}
    for kind in ("parsed_phrases", "collected", "unattributed"):
        parts |= {(kind, entry) for entry in getattr(deployment, kind)}
    return parts


def lost_facts(case: Case) -> Iterator[str]:
    """Change a fact of the cluster and one of the nodes, on which no other depends, in each way that the product has."""
    source = Source("bundle/MANIFEST.json")
    before = case.deployment._replace(collected=(NodeReport("", source),))
    with_loose_fact = before._replace(unattributed=(Observation("nodes.os.kernel", "5.14", source, ""),))
    for field in ("cluster.name", "nodes.domain"):
        with_fact = with_loose_fact.with_facts({field: Known("example")})
        ways = {
            "with_facts": (with_loose_fact, with_fact),
            "without": (with_loose_fact, with_loose_fact.without([field])),
            "derive": (with_loose_fact, derive(with_fact, for_answer=True)),
            "derive_again": (with_loose_fact, derive_again(with_fact, newer=[field], before=before)),
            "with_answers": (with_loose_fact, with_answers(with_loose_fact, {field: "example"})),
            # A change first gives a loose fact to the nodes.
            "--change": (before, make_changes(before, [f"{field}=example"], case.checker).deployment),
        }
        for way, (old, new) in ways.items():
            yield from (f"{way} of {field} loses {part}" for part in parts_of(old) - parts_of(new) if part[0] != field)


Law = Callable[[Case], Iterator[str]]
LAWS: dict[str, Law] = {
    "a plan's promised result is check of the changed file": broken_promises,
    "no change is needed never stands under a problem": ignored_problems,
    "a change allows each step in the way that the plan prescribes": forbidden_steps,
    "a change calls no printed target worse": worse_targets,
    "a plan cures by the route of check, through allowed combinations": unsound_plans,
    "a change to one fact loses no other": lost_facts,
    "no line of an answer contradicts another": contradicting_lines,
}


def violations(law: Law, case: Case) -> list[str]:
    try:
        return list(law(case))
    except SupportableError as error:
        return [f"error: {error}"]


KINDS = [edit.__name__.replace("_", "-") for edit in EDITS]


@pytest.fixture(scope="module")
def chosen_variants(sweep) -> list[Variant]:
    """Those that once broke a law are always among them."""
    chosen = sweep.of(variants(), sample=3 * len(KINDS), key=lambda variant: variant.name, kind=lambda variant: variant.kind)
    return list(dict.fromkeys([*chosen, *list_saved_variants()]))


@pytest.fixture(scope="module", params=KINDS)
def cases(request, chosen_variants, tmp_path_factory, sweep) -> list[Case]:
    """Return the variants of one kind, each planned once for all laws."""
    of_kind = [variant for variant in chosen_variants if variant.kind == request.param]
    if sweep.matching and not of_kind:
        pytest.skip("no variant of this kind matches")
    return [case_of(variant, tmp_path_factory.mktemp("variant")) for variant in of_kind]


@pytest.mark.parametrize("law", LAWS)
def test_a_law_holds_on_every_variant(cases, law):
    """A failure lists every variant of this kind that breaks the law, with its file."""
    found = [f"{case.variant.name} ({case.path}): {text}" for case in cases for text in violations(LAWS[law], case)]

    assert cases
    assert not found, "\n".join(found)


KNOWN_WHERE_NODES_DIFFER = {
    # A fault: after a node has caught up with SQL Server 2016, the alternative in place omits SP3.
    "typical-c4a84855.application-behind": "This service pack of SQL Server 2016 cannot be upgraded in place",
    # The service pack of the node with SLES 16 is unknown, so `--change` cannot rule out that it goes back.
    "typical-552de86c.system-ahead": "It goes back to an earlier release",
    # The other node has Exchange 2019 CU16, which does not exist.
    "typical-32e15863.application-update-ahead": "Only Exchange 2019 CU14 and CU15",
    "typical-fdb5ddb2.application-update-ahead": "Only Exchange 2019 CU14 and CU15",
    # A new cluster replaces the ended RHEL 6, which alone needs cman.
    "typical-6cf0c741.system-behind": "it only escapes: Pacemaker runs without cman",
    "typical-03cb1670.system-behind": "it only escapes: Pacemaker runs without cman",
    "typical-3320eaf0.system-behind": "it only escapes: Pacemaker runs without cman",
}


def test_the_laws_hold_where_nodes_differ(tmp_path, sweep):
    chosen = sweep.of(list_mixes(), sample=8, key=lambda mix: mix.name, kind=lambda mix: mix.difference, prefer=has_valid_parts)
    mixes, found = list(filter(has_valid_parts, chosen)), []
    for mix in mixes:
        case = case_of(mix.variant(), tmp_path)
        broken = [f"{mix.name}: {text}" for law in LAWS.values() for text in violations(law, case)]
        if mix.name not in KNOWN_WHERE_NODES_DIFFER:
            found += broken
        elif len(broken) != 1 or KNOWN_WHERE_NODES_DIFFER[mix.name] not in broken[0]:
            found.append(f"{mix.name} is known to break one law, but has {broken}")

    assert not found, "\n".join(found)
    assert sweep.matching or {mix.difference for mix in mixes} == {mix.difference for mix in chosen}
