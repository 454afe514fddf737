"""Answers a question about the end of one release: "When does RHEL 9 end?" gets "RHEL 9 is in support until 31 May 2032".

The system is judged as by `check`, and that decision (called `whole` here) is narrowed to the life-cycle rules of the release. Its
`findings` are the rules that fail. A life cycle has phases: regular support, and then others, which may be paid offers. A minor
release such as RHEL 9.4 has update streams of its own, which end before its major release does.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence

from supportable.answer.assessment import Assessment
from supportable.answer.caveats import Caveats, EndKind
from supportable.answer.coverage.products import shipped_with_system
from supportable.answer.decision import Decision
from supportable.answer.details import add_details
from supportable.answer.evaluation.judged import ClauseOutcome
from supportable.answer.life_cycle import dated_tables
from supportable.answer.life_cycle.end_dates import EndDate, first_end
from supportable.answer.life_cycle.minor_fixes import choose_update
from supportable.answer.life_cycle.phases import find_entries, list_phases, list_streams
from supportable.answer.life_cycle.stream_ends import make_stream_end
from supportable.answer.life_cycle.streams import Streams, find_streams
from supportable.answer.output.point_words import describe_end
from supportable.answer.parts import PassedCheck
from supportable.answer.points import LifeCycle, Phase
from supportable.answer.problems.release_pages import find_release_page
from supportable.answer.problems.sentences import point_release_name
from supportable.answer.stack_row import RowStatus
from supportable.answer.status import OPEN, POINT, SUPPORTED
from supportable.answer.steps.decide import decide
from supportable.ask.deployments.reading import Parsed, stated_facts
from supportable.ask.judging.systems import Engine
from supportable.ask.text.text_form import asks_if_supported
from supportable.facts.conditions import Is
from supportable.facts.deployment import Deployment, Values, derive
from supportable.facts.fact import ABSENT, Interpretation
from supportable.facts.field_names import EXTENDED_RELEASES, HYPERVISOR, MINOR, PRODUCT, SERVICE, SYSTEM
from supportable.facts.fields import USES
from supportable.facts.patterns import lazy_pattern
from supportable.language.phrases import END_OF_SUPPORT
from supportable.policy.engine.compile import CODE_TRUE
from supportable.policy.engine.topics import topics_of
from supportable.upgrades.releases import release_name
from supportable.upgrades.successors import SERVICE_PACK_OF, longest_lasting

_PRODUCTS = {PRODUCT, SYSTEM, HYPERVISOR, SERVICE}
_UPDATES = ("workload.version", MINOR)
# Endings of field names: those that hold a release, those that describe a plain release, and those that may change its dates.
_RELEASES = ("release", "version")
_OF_A_RELEASE = (*_RELEASES, "service_pack", "virtual", *_PRODUCTS)
_VARIANTS = ("edition", "cumulative_update", "build", "server_core", "extended_support")
_OF_FIXES = lazy_pattern(r"(?i)\b(?:support|fix|patch|errata|until)")


def asks_for_end(parsed: Parsed, engine: Engine) -> bool:
    """Return whether words ask for an end of support. With paid update streams, only the dates say if a minor release is supported."""
    if END_OF_SUPPORT in parsed.cues:
        return True
    streams = find_streams(parsed.deployment.node_views()[0], engine.packs)
    return streams is not None and bool(streams.minors.offers) and _OF_FIXES.search(parsed.text) is not None


def confirm_release(deployment: Deployment, engine: Engine) -> Decision | None:
    """Return the yes to "Is ESXi 8 supported?": a plain release that is named alone and is certainly in support."""
    if MINOR in stated_facts(deployment) or not _find_lone_release(deployment, _OF_A_RELEASE):
        return None
    decision = decide_life_cycle(deployment, "", engine)
    if decision is None or decision.status != SUPPORTED or not isinstance(decision.point, LifeCycle):
        return None
    is_certain = not decision.expiry.assumed if decision.expiry else HYPERVISOR in stated_facts(deployment)
    if not is_certain or decision.point.part_of:
        return None
    return decision._replace(point=LifeCycle(decision.point.release, decision.point.phases[:1], is_asked=False))


def decide_life_cycle(deployment: Deployment, question: str, engine: Engine) -> Decision | None:
    """Return the dates of the one named release; `None` if the question names more, or something else is wrong."""
    named = _find_lone_release(deployment, (*_OF_A_RELEASE, *_VARIANTS))
    if named is None:
        return None
    judgement = engine.judged(deployment)
    assessment = engine.assess(judgement)
    whole = add_details(decide(assessment, as_of=judgement.as_of), assessment, judgement)
    rules = _find_life_cycles(assessment)
    unjudged_topics = set(topics_of(deployment)).difference(*(rule.fields for rule in rules))
    has_unclear_words = whole.doubts or whole.words.not_understood
    if has_unclear_words or whole.newer or unjudged_topics:
        return None
    if whole.findings and whole.findings[0].clause not in {rule.clause.id for rule in rules}:
        return None

    of_release = [rule for rule in rules if _is_about_whole_release(rule)]
    if not of_release:
        # Other rules may still say whether it is supported.
        if whole.findings or asks_if_supported(question):
            return None
        return Decision(OPEN, whole.as_of, involved=whole.involved, about=POINT, point=LifeCycle(named.words))
    cycle = _find_dates(of_release, assessment, whole)
    if len(_list_releases(dict(named.fields))) > 1:
        cycle = cycle._replace(part_of=named.words)
    decision = _narrow(whole, rules, assessment)
    streams = find_streams(assessment.context.known.node_views()[0], assessment.context.packs)
    if streams and streams.is_final:
        cycle = cycle._replace(release=streams.release)
    elif streams:
        decision, cycle = _narrow_to_minor(decision, cycle, streams, assessment)
    cycle = _put_asked_phase_first(cycle, " ".join((question, *topics_of(deployment))))
    if decision.status != SUPPORTED:
        return decision._replace(point=cycle)
    clause = decision.expiry.clause if decision.expiry else rules[0].clause.id
    passed = PassedCheck(decision.involved[0], clause, f"{describe_end(cycle, whole.as_of)}.", in_stack=True)
    return decision._replace(point=cycle, supporting=decision.involved, fine=(passed,))


def _is_about_whole_release(rule: ClauseOutcome) -> bool:
    return not rule.clause.part_of and not rule.is_about_minor_updates


def _find_lone_release(deployment: Deployment, allowed: tuple[str, ...]) -> Interpretation | None:
    """Return the words that name a release, unless the question has another product, or a field without an `allowed` ending."""
    typed = [words for words in deployment.words if not words.implied]
    facts = [fact for words in typed for fact in words.fields]
    present = {field for field, value in facts if value is not ABSENT}
    fields = {field for field in present if not field.startswith(USES)}
    releases = _list_releases(fields)
    if not releases or not all(field.endswith(allowed) for field in fields):
        return None
    named = next((words for words in typed if releases <= dict(words.fields).keys()), None)
    if named is None or any(node != deployment.node_views()[0] for node in deployment.node_views()):
        return None
    products = {field for field, value in stated_facts(deployment).items() if value is not ABSENT} & _PRODUCTS
    if SYSTEM in products:
        # An application that ships with the operating system ends with it, so it is no second product.
        products -= {PRODUCT}.intersection(shipped_with_system(derive(deployment, for_answer=True)))
    return named if len(products) <= 1 else None


def _list_releases(fields: Iterable[str]) -> set[str]:
    return {field for field in fields if field.endswith(_RELEASES)}.difference(_UPDATES)


def _find_life_cycles(assessment: Assessment) -> list[ClauseOutcome]:
    """Return the life-cycle rules that decide on a known release, the failed ones first."""
    failed = [failure.judged for failure in assessment.failures]
    passed = [rule for rule in assessment.assumed.rules.judged if rule.code == CODE_TRUE]
    deciding = failed + [rule for rule in passed if rule.can_lower_status]
    life_cycles = [rule for rule in deciding if rule.clause.life_cycle]
    node = assessment.context.known.node_views()[0]
    return [rule for rule in life_cycles if dated_tables.release_field(rule) in node]


def _find_end(rules: Sequence[ClauseOutcome], assessment: Assessment) -> EndDate | None:
    """Return the coming end of regular support, or of the extension that was bought."""
    return first_end([end for end in assessment.end_dates if end.ends_support], rules, None)


def _narrow(whole: Decision, rules: Sequence[ClauseOutcome], assessment: Assessment) -> Decision:
    """Keep what the life cycles decide, without the questions and assumptions about a system."""
    end = _find_end(rules, assessment)
    clauses = {rule.clause.id for rule in rules}
    # The stack is the answer's table, with a row for each product.
    rows = [row for row in whole.stack if clauses.intersection(row.clauses)]
    if not whole.findings:
        rows = [row for row in rows if row.status is RowStatus.SUPPORTED]
    # The other rows are those of what ships with the product.
    own_rows = [row for row in rows if row.product == end.product] if end else []
    # The worst end, and that of a phase which the question names.
    findings = (*whole.findings[:1], *(problem for problem in whole.findings[1:] if problem.part_of))
    expiry = end.as_end() if end and not whole.findings else whole.expiry
    # Only the dates were used, so the age of the other rules does not matter.
    knowledge = whole.knowledge._replace(read_on="") if whole.knowledge.dates_as_of else whole.knowledge
    status = whole.status if whole.findings else SUPPORTED
    return Decision(
        status=status,
        as_of=whole.as_of,
        involved=(rules[0].pack.issuer,),
        stack=tuple(own_rows or rows[-1:]),
        findings=findings,
        ends=(end.as_end(),) if end else (),
        expiry=expiry,
        caveats=Caveats(superseded_update=whole.caveats.superseded_update),
        knowledge=knowledge,
        about=POINT,
    )


def _find_dates(rules: Sequence[ClauseOutcome], assessment: Assessment, whole: Decision) -> LifeCycle:
    """Return the life cycle of a major release: its phases, the condition on them, and a successor that lasts longer."""
    known, by_id = assessment.context.known, {rule.clause.id: rule for rule in rules}
    past_ends = [problem for problem in whole.findings if problem.clause in by_id]
    past_end = min(past_ends, key=lambda problem: problem.last_day, default=None)
    coming_end = _find_end(rules, assessment)
    if past_end:
        rule = by_id[past_end.clause]
    else:
        rule = coming_end.rule if coming_end else rules[0]
    field, node = dated_tables.release_field(rule) or "", known.node_views()[0]
    entries = find_entries(field, node)
    is_bought = coming_end is not None and coming_end.kind is EndKind.OFFER
    # The coming end may be that of a later phase, whose rule no offer lifts.
    rule_with_offers = rule if past_end or is_bought else rules[0]
    regular, *others = list_phases(entries, rule_with_offers, known, as_of=whole.as_of)
    paid_ends = [phase.until for phase in others if phase.is_paid]
    is_extended = is_bought or (coming_end is not None and coming_end.day in paid_ends)

    # The rules' own date replaces that of the table, because an edition or a purchase may move it.
    if past_end:
        regular = regular._replace(until=past_end.last_day or regular.until or "")
    elif coming_end and not is_extended:
        regular = regular._replace(until=coming_end.day)
    phases = [regular, *(phase for phase in others if phase.until != regular.until)]
    is_in_paid_phase = is_bought or (is_extended and not past_end)
    if is_in_paid_phase or _has_outlived_named_offer(node, phases, whole.as_of):
        phases.sort(key=lambda phase: not phase.is_paid)

    service_pack = SERVICE_PACK_OF.get(field, "")
    condition = ""
    if past_end and past_end.unless:
        condition = f", unless {past_end.unless}"
    elif entries and not past_end:
        condition = _describe_needed_update(entries[-1].cells.get(service_pack), node)
    name = dated_tables.release_name(rule, known)
    if node.get(service_pack) == 0 and any(entry.narrowed_by for entry in entries):
        name = point_release_name(node) or f"{name} (no service pack)"
    source = find_release_page(rule, known, [None]) or rule.pack.document(rule.clause.citation.document).address
    cycle = LifeCycle(release=name, phases=tuple(phases), condition=condition, successor="", source=source)

    successor = longest_lasting(field, node, whole.as_of)
    if successor and regular.until and successor.until > regular.until:
        return cycle._replace(successor=successor.name)
    return cycle


def _has_outlived_named_offer(node: Values, phases: Sequence[Phase], as_of: str) -> bool:
    """Return whether the question names an offer of extended support, and all phases are over."""
    names_offer = any(isinstance(node.get(purchase), str) for purchase in EXTENDED_RELEASES)
    are_all_over = all((phase.until or "") < as_of for phase in phases)
    return names_offer and are_all_over


def _describe_needed_update(cell: object, node: Values) -> str:
    """Return ", with ..." if the dates are those of the service pack in a table's cell, and the question names none."""
    if isinstance(cell, Is) and cell.field not in node and cell.values[0]:
        return f", with {release_name(cell.field, {**node, cell.field: cell.values[0]})}"
    return ""


def _narrow_to_minor(decision: Decision, major: LifeCycle, streams: Streams, assessment: Assessment) -> tuple[Decision, LifeCycle]:
    """Put the update streams of a minor release before the life cycle of its major release."""
    updated = [phase._replace(name=f"{major.release}, kept up to date") for phase in major.phases[:1] if phase.until]
    target = choose_update(assessment.context, as_of=decision.as_of)
    cycle = LifeCycle(streams.release, (*list_streams(streams), *updated), successor=target.release if target else "", source=major.source)
    if decision.findings:
        return decision, cycle
    end = make_stream_end(streams, streams.own or streams.minors.table, assessment.context)
    if end is None or end.day < decision.as_of:
        # A stream is on sale, and nobody said whether it was bought.
        return decision._replace(status=OPEN, stack=()), cycle
    return decision._replace(stack=(), ends=(end.as_end(),), expiry=end.as_end()), cycle


def _put_asked_phase_first(cycle: LifeCycle, text: str) -> LifeCycle:
    """Lead with a free phase that the question names, in full or by its initials. A paid one is read as a purchase."""
    for phase in cycle.phases[1:]:
        if phase.is_paid or phase.name == "support":
            continue
        names = [phase.name.removesuffix(" support")]
        initials = "".join(word[0] for word in phase.name.replace("-", " ").split())
        if len(initials) > 2:
            names.append(initials)
        if any(re.search(rf"\b{re.escape(name)}\b", text.lower()) for name in names):
            dated = [other for other in cycle.phases if other.until]
            return cycle._replace(phases=(phase, *(other for other in dated if other != phase)), condition="")
    return cycle
