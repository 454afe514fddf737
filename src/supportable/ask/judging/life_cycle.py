"""Answers a question about the end of one release: "When does RHEL 9 end?" gets "RHEL 9 is in support until 31 May 2032".

The system is judged as by `check`, and that full decision is narrowed to the life-cycle rules of the release.
A life cycle has phases: regular support, and then others, which may be paid offers. A minor
release such as RHEL 9.4 has update streams of its own, which end before its major release does.
"""

import re
from collections.abc import Iterable, Sequence

from supportable.answer.assessment import RuleEvaluation
from supportable.answer.caveats import Caveats, EndKind, Phase
from supportable.answer.coverage.products import shipped_with_system
from supportable.answer.decision import Decision
from supportable.answer.details import add_details
from supportable.answer.evaluation.context import RuleContext
from supportable.answer.evaluation.outcomes import ClauseOutcome
from supportable.answer.headline_subjects import LifeCycle
from supportable.answer.life_cycle import dated_tables
from supportable.answer.life_cycle.end_dates import EndDate, find_first_rule_end
from supportable.answer.life_cycle.minor_fixes import choose_update
from supportable.answer.life_cycle.open_ends import list_doubted_releases
from supportable.answer.life_cycle.phases import find_dated_releases, list_phases, list_streams
from supportable.answer.life_cycle.stream_ends import make_stream_end
from supportable.answer.life_cycle.streams import UpdateStreams, find_streams
from supportable.answer.output.point_words import describe_end
from supportable.answer.parts import PassedCheck
from supportable.answer.problem import Problem
from supportable.answer.problems.release_pages import find_release_page
from supportable.answer.problems.sentences import point_release_name
from supportable.answer.problems.what_if import suppose_values
from supportable.answer.stack_row import RowStatus
from supportable.answer.status import OPEN, POINT, SUPPORTED
from supportable.answer.steps.decide import decide
from supportable.ask.deployments.reading import ParsedQuestion, is_only_programs, stated_facts
from supportable.ask.judging.systems import QuestionEngine
from supportable.ask.text.text_form import asks_if_supported
from supportable.facts.conditions import Is
from supportable.facts.deployment import Deployment, Values, derive
from supportable.facts.fact import ABSENT, ParsedPhrase
from supportable.facts.field_names import (
    CLUSTER_SOFTWARE,
    EXTENDED_RELEASES,
    HYPERVISOR,
    OS_MINOR_RELEASE,
    OS_RELEASE,
    WORKLOAD_PRODUCT,
    WORKLOAD_RELEASE,
)
from supportable.facts.fields import TOPIC_PREFIX
from supportable.language.phrases import END_OF_SUPPORT
from supportable.policy.engine.compile import CODE_TRUE
from supportable.policy.engine.topics import topics_of
from supportable.products.applications import find_product
from supportable.products.catalogue import find_hidden_release
from supportable.upgrades.releases import release_name
from supportable.upgrades.successors import SERVICE_PACK_OF, longest_lasting

_PRODUCTS = {WORKLOAD_PRODUCT, OS_RELEASE, HYPERVISOR, CLUSTER_SOFTWARE}
_UPDATES = ("workload.version", OS_MINOR_RELEASE)
# Endings of field names: those that hold a release, those that describe a plain release, and those that may change its dates.
_RELEASES = ("release", "version")
_RELEASE_FIELD_ENDINGS = (*_RELEASES, "service_pack", "virtual", *_PRODUCTS)
_VARIANTS = ("edition", "cumulative_update", "build", "server_core", "extended_support")
_WORD_FOR_FIXES = re.compile(r"(?i)\b(?:support|fix|patch|errata|until)")


def asks_for_end(parsed: ParsedQuestion, engine: QuestionEngine) -> bool:
    """Return whether words ask for an end of support. With paid update streams, only the dates say if a minor release is supported."""
    if END_OF_SUPPORT in parsed.cues:
        return True
    # "Is RHEL 9.4 supported?" gets "Standard updates for RHEL 9.4 ended on 12 November 2024".
    streams = find_streams(parsed.deployment.node_views()[0], engine.packs)
    return streams is not None and bool(streams.minors.offers) and _WORD_FOR_FIXES.search(parsed.text) is not None


def confirm_release(deployment: Deployment, engine: QuestionEngine) -> Decision | None:
    """Return the yes to "Is ESXi 8 supported?": a plain release that is named alone and is certainly in support."""
    if OS_MINOR_RELEASE in stated_facts(deployment) or not _find_lone_release(deployment, _RELEASE_FIELD_ENDINGS):
        return None
    decision = decide_life_cycle(deployment, "", engine)
    if decision is None or decision.status != SUPPORTED or not isinstance(decision.headline_subject, LifeCycle):
        return None
    cycle = decision.headline_subject
    has_firm_end = decision.expiry is not None and not decision.expiry.assumed
    is_undated_hypervisor = decision.expiry is None and HYPERVISOR in stated_facts(deployment)
    is_certain = has_firm_end or is_undated_hypervisor
    if not is_certain or cycle.part_of:
        return None
    return decision._replace(headline_subject=LifeCycle(cycle.release, cycle.phases[:1], is_asked=False))


def decide_life_cycle(deployment: Deployment, question: str, engine: QuestionEngine) -> Decision | None:
    """Return the dates of the one named release; `None` if the question names more, or something else is wrong."""
    release_phrase = _find_lone_release(deployment, (*_RELEASE_FIELD_ENDINGS, *_VARIANTS))
    if release_phrase is None:
        return None
    judgement = engine.judge(deployment)
    assessment = engine.assess(judgement)
    full_decision = add_details(decide(assessment, as_of=judgement.as_of), assessment, judgement)
    if any(list_doubted_releases(assessment.context.known, judgement.as_of)):
        return _without_system(full_decision)
    rules = _find_life_cycles(assessment)
    if not rules and (hidden := find_hidden_release(deployment.values.get(WORKLOAD_RELEASE))):
        # A user's pack has taken the name, and gives no end for the release alone.
        built_in = suppose_values(deployment, {WORKLOAD_PRODUCT: find_product(hidden), WORKLOAD_RELEASE: hidden})
        return decide_life_cycle(built_in, question, engine)
    unjudged_topics = set(topics_of(deployment)).difference(*(rule.fields for rule in rules))
    has_unclear_words = full_decision.doubts or full_decision.typed_words.not_understood
    if has_unclear_words or full_decision.newer or unjudged_topics:
        return None
    if full_decision.problems and full_decision.problems[0].clause not in {rule.clause.id for rule in rules}:
        return None

    release_rules = [rule for rule in rules if not rule.clause.part_of and not rule.is_about_minor_updates]
    if not release_rules:
        # Other rules may still say whether it is supported.
        if full_decision.problems or asks_if_supported(question):
            return None
        # "No end of support is known for Pacemaker 2.1".
        undated = LifeCycle(release_phrase.typed)
        return Decision(OPEN, full_decision.as_of, involved=full_decision.involved, about=POINT, headline_subject=undated)
    cycle = _describe_major_release(release_rules, assessment, full_decision)
    if len(_list_releases(dict(release_phrase.values))) > 1:
        # "VCF 5.2" stands for several releases, and gets the dates of the vSphere that it contains.
        cycle = cycle._replace(part_of=release_phrase.typed)
    decision = _narrow_to_life_cycles(full_decision, rules, assessment)
    streams = find_streams(assessment.context.known.node_views()[0], assessment.context.packs)
    if streams and streams.is_final:
        # "RHEL 8.10" is the last minor release, and ends with RHEL 8.
        cycle = cycle._replace(release=streams.release)
    elif streams:
        # "RHEL 9.4" ends before RHEL 9.
        decision, cycle = _narrow_to_minor(decision, cycle, streams, assessment.context)
    cycle = _put_asked_phase_first(cycle, " ".join((question, *topics_of(deployment))))
    if decision.status != SUPPORTED:
        return decision._replace(headline_subject=cycle)
    clause = decision.expiry.clause if decision.expiry else rules[0].clause.id
    passed = PassedCheck(decision.involved[0], clause, f"{describe_end(cycle, full_decision.as_of)}.", in_stack=True)
    return decision._replace(headline_subject=cycle, supporting=decision.involved, passed_checks=(passed,))


def decide_lone_program(deployment: Deployment, engine: QuestionEngine) -> Decision | None:
    """Return the dates of a program that is named alone, as in "When does Node.js 22 end?". Of several, each gets its date."""
    if not is_only_programs(deployment):
        return None
    judgement = engine.judge(deployment)
    assessment, condition = engine.assess(judgement), ""
    if assessment.sorted_programs.doubtful:
        # Without an operating system, the question is about the vendor's release.
        vendor_packages = [program._replace(name=f"{program.name} (vendor's package)") for program in deployment.programs]
        assessment = engine.assess(engine.judge(deployment.with_programs(vendor_packages)))
        condition = "; a Linux distribution may maintain its own package for longer"
    if any(dating.support.standing.is_doubted for dating in assessment.sorted_programs.doubtful):
        return _without_system(decide(assessment, as_of=judgement.as_of))
    if len(assessment.dated_programs) < len(deployment.programs):
        return None
    # The one that ends first leads.
    program = min(assessment.dated_programs, key=lambda dated: (not dated.has_ended, not dated.row.until, dated.row.until or ""))
    full_decision = decide(assessment, as_of=judgement.as_of)
    last_day = program.row.ended if program.has_ended else program.row.until
    phases = [Phase("support", last_day)]
    if active_end := program.support.active_end:
        phases.append(Phase("active support", active_end if isinstance(active_end, str) else ""))
    # The fix of an ended release names its paid support.
    if program.end.extended and not program.has_ended:
        phases.append(Phase("extended support", program.end.extended, is_paid=True))
    phases += [Phase(other.row.product, other.row.ended or other.row.until) for other in assessment.dated_programs if other != program]
    cycle = LifeCycle(program.support.release, tuple(phases), condition, source=program.end.source)
    decision = full_decision._replace(about=POINT, headline_subject=cycle, questions=(), assumed=(), gaps=())
    if program.has_ended:
        return decision
    return decision._replace(status=SUPPORTED, supporting=program.issuers, expiry=next(iter(full_decision.ends), None))


def _without_system(decision: Decision) -> Decision:
    """Return the decision on a release whose date is in doubt. No fact about the system would settle that."""
    return decision._replace(questions=(), assumed=(), gaps=())


def _find_lone_release(deployment: Deployment, allowed: tuple[str, ...]) -> ParsedPhrase | None:
    """Return the words that name a release, unless the question has another product, or a field without an `allowed` ending."""
    typed = deployment.typed_phrases
    facts = [fact for phrase in typed for fact in phrase.values]
    present = {field for field, value in facts if value is not ABSENT}
    fields = {field for field in present if not field.startswith(TOPIC_PREFIX)}
    releases = _list_releases(fields)
    if deployment.programs or not releases or not all(field.endswith(allowed) for field in fields):
        return None
    # One phrase must give all the releases, and all nodes must be alike.
    release_phrase = next((phrase for phrase in typed if releases <= dict(phrase.values).keys()), None)
    if release_phrase is None or any(node != deployment.node_views()[0] for node in deployment.node_views()):
        return None
    products = {field for field, value in stated_facts(deployment).items() if value is not ABSENT} & _PRODUCTS
    if OS_RELEASE in products:
        # An application that ships with the operating system ends with it, so it is no second product.
        products -= {WORKLOAD_PRODUCT}.intersection(shipped_with_system(derive(deployment, for_answer=True)))
    return release_phrase if len(products) <= 1 else None


def _list_releases(fields: Iterable[str]) -> set[str]:
    return {field for field in fields if field.endswith(_RELEASES)}.difference(_UPDATES)


def _find_life_cycles(assessment: RuleEvaluation) -> list[ClauseOutcome]:
    """Return the life-cycle rules that decide on a known release, the failed ones first."""
    failed = [failure.outcome for failure in assessment.failures]
    passed = [rule for rule in assessment.assumed.rules.outcomes if rule.code == CODE_TRUE]
    deciding = failed + [rule for rule in passed if rule.can_lower_status]
    life_cycles = [rule for rule in deciding if rule.clause.life_cycle]
    node = assessment.context.known.node_views()[0]
    return [rule for rule in life_cycles if dated_tables.release_field(rule) in node]


def _find_end(rules: Sequence[ClauseOutcome], assessment: RuleEvaluation) -> EndDate | None:
    """Return the coming end of regular support, or of the extension that was bought."""
    return find_first_rule_end([end for end in assessment.end_dates if end.ends_support], rules, None)


def _narrow_to_life_cycles(full_decision: Decision, rules: Sequence[ClauseOutcome], assessment: RuleEvaluation) -> Decision:
    """Keep what the life cycles decide, without the questions and assumptions about a system."""
    end = _find_end(rules, assessment)
    clauses = {rule.clause.id for rule in rules}
    # The stack is the answer's table, with a row for each product.
    rows = [row for row in full_decision.stack if clauses.intersection(row.clauses)]
    if not full_decision.problems:
        rows = [row for row in rows if row.status is RowStatus.SUPPORTED]
    # Prefer the product's own row to the rows of what ships with it.
    own_rows = [row for row in rows if row.product == end.product] if end else []
    # The worst end, and that of a phase which the question names.
    problems = (*full_decision.problems[:1], *(problem for problem in full_decision.problems[1:] if problem.part_of))
    expiry = end.as_end() if end and not full_decision.problems else full_decision.expiry
    # Only the dates were used, so the age of the other rules does not matter.
    policy_data = full_decision.policy_data._replace(read_on="") if full_decision.policy_data.dates_as_of else full_decision.policy_data
    status = full_decision.status if full_decision.problems else SUPPORTED
    return Decision(
        status=status,
        as_of=full_decision.as_of,
        involved=(rules[0].pack.issuer,),
        stack=tuple(own_rows or rows[-1:]),
        problems=problems,
        ends=(end.as_end(),) if end else (),
        expiry=expiry,
        caveats=Caveats(superseded_update=full_decision.caveats.superseded_update),
        policy_data=policy_data,
        about=POINT,
    )


def _describe_major_release(rules: Sequence[ClauseOutcome], assessment: RuleEvaluation, full_decision: Decision) -> LifeCycle:
    """Return the life cycle of a major release: its phases, the condition on them, and a successor that lasts longer."""
    deployment = assessment.context.known
    rules_by_id = {rule.clause.id: rule for rule in rules}
    past_ends = [problem for problem in full_decision.problems if problem.clause in rules_by_id]
    past_end = min(past_ends, key=lambda problem: problem.last_day, default=None)
    coming_end = _find_end(rules, assessment)
    if past_end:
        rule = rules_by_id[past_end.clause]
    elif coming_end:
        rule = coming_end.rule
    else:
        rule = rules[0]
    field = dated_tables.release_field(rule) or ""
    node = deployment.node_views()[0]
    table_rows = find_dated_releases(field, node)

    # The coming end may be that of a later phase, whose rule no offer lifts.
    rule_with_offers = rule if past_end or _is_bought(coming_end) else rules[0]
    listed_phases = list(list_phases(table_rows, rule_with_offers, deployment, as_of=full_decision.as_of))
    regular = _correct_regular_phase(listed_phases, past_end, coming_end)
    phases = [regular, *(phase for phase in listed_phases[1:] if phase.until != regular.until)]
    # The headline is about the first phase. For "RHEL 7 with ELS", that must be Extended Life Cycle Support.
    is_in_paid_phase = _is_bought(coming_end) or (not past_end and _ends_paid_phase(coming_end, listed_phases))
    if is_in_paid_phase or _has_outlived_named_offer(node, phases, full_decision.as_of):
        phases.sort(key=lambda phase: not phase.is_paid)

    service_pack_field = SERVICE_PACK_OF.get(field, "")
    condition = ""
    if past_end and past_end.unless:
        # "Support for SQL Server 2016 ended on 14 July 2026, unless you bought Extended Security Updates".
        condition = f", unless {past_end.unless}"
    elif table_rows and not past_end:
        condition = _describe_needed_update(table_rows[-1].cells.get(service_pack_field), node)

    name = dated_tables.name_dated_release(rule, deployment)
    if node.get(service_pack_field) == 0 and any(row.narrowed_by for row in table_rows):
        # "SQL Server 2016 RTM" ended years before SQL Server 2016 did, so the name must tell them apart.
        name = point_release_name(node) or f"{name} (no service pack)"
    source = find_release_page(rule, deployment, [None]) or rule.document.address
    later = longest_lasting(field, node, full_decision.as_of)
    successor = ""
    if later and regular.until and later.until > regular.until:
        successor = later.name
    return LifeCycle(release=name, phases=tuple(phases), condition=condition, successor=successor, source=source)


def _correct_regular_phase(phases: Sequence[Phase], past_end: Problem | None, coming_end: EndDate | None) -> Phase:
    """Return the first phase with the rules' own date in place of the table's, because an edition or a purchase may move it."""
    regular = phases[0]
    if past_end:
        return regular._replace(until=past_end.last_day or regular.until or "")
    if coming_end and not _is_bought(coming_end) and not _ends_paid_phase(coming_end, phases):
        return regular._replace(until=coming_end.day)
    return regular


def _is_bought(end: EndDate | None) -> bool:
    """Return whether an end is that of extended support which the user has bought."""
    return end is not None and end.kind is EndKind.OFFER


def _ends_paid_phase(end: EndDate | None, phases: Sequence[Phase]) -> bool:
    return end is not None and any(phase.is_paid and phase.until == end.day for phase in phases[1:])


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


def _narrow_to_minor(decision: Decision, major: LifeCycle, streams: UpdateStreams, context: RuleContext) -> tuple[Decision, LifeCycle]:
    """Put the update streams of a minor release before the life cycle of its major release."""
    updated = [phase._replace(name=f"{major.release}, kept up to date") for phase in major.phases[:1] if phase.until]
    target = choose_update(context, as_of=decision.as_of)
    cycle = LifeCycle(streams.release, (*list_streams(streams), *updated), successor=target.release if target else "", source=major.source)
    if decision.problems:
        # "When does EUS for RHEL 9.4 end?": a rule has already found that it is over.
        return decision, cycle
    end = make_stream_end(streams, streams.own or streams.minors.table, context)
    if end is None or end.day < decision.as_of:
        # A stream is on sale, and nobody said whether it was bought.
        return decision._replace(status=OPEN, stack=()), cycle
    return decision._replace(stack=(), ends=(end.as_end(),), expiry=end.as_end()), cycle


def _put_asked_phase_first(cycle: LifeCycle, text: str) -> LifeCycle:
    """Lead with a free phase that the question names, in full or by its initials. A paid one is read as a purchase.

    "When does Debian 12 LTS end?" gets "Debian 12 has long-term support until 30 June 2028".
    """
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
