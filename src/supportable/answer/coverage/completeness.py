"""Sorts the required questions into passed checks, points that no document covers, and points that lack facts.

That no rule fails is not enough for "supported": the packs list required questions, which some passing rule must answer. One that none
answers is a gap, such as "Is Pacemaker on RHEL 9 supported in guests on Proxmox VE?" Unusual facts, and differences between nodes,
are gaps too if no rule reads them. An undecided rule is "waiting" if a fact would decide it, and "silent" if none would.
"""

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from supportable.answer.assuming.consistent_defaults import WithDefaults, assumed_fields
from supportable.answer.assuming.unreleased import ask_about_unreleased, ask_about_versions
from supportable.answer.coverage.fence_agents import FENCE_AGENT, question_foreign_agent
from supportable.answer.coverage.passed_checks import word_passed_checks
from supportable.answer.coverage.products import OTHER, products_of, shipped_with_system
from supportable.answer.coverage.topics import topic_results
from supportable.answer.evaluation.context import RuleContext, runs_appliance
from supportable.answer.evaluation.identity_questions import known_fields
from supportable.answer.evaluation.outcomes import ClauseOutcome
from supportable.answer.evaluation.required_questions import (
    IDENTIFYING_FIELDS,
    PassingRules,
    fields_asked_about,
    fields_required,
    is_field_compared,
    questions_for,
    would_answer,
)
from supportable.answer.life_cycle.end_dates import EndDate
from supportable.answer.parts import Assumption, PassedCheck
from supportable.answer.problems.recommendations import leaves_full_support, list_unfollowed_advice
from supportable.answer.problems.sentences import Placeholders, support_question
from supportable.answer.stack_row import Layer
from supportable.facts.conditions import Condition, Is, is_for_later_releases, parts_of, walk
from supportable.facts.deployment import Deployment
from supportable.facts.fact import ABSENT, Absence, Value
from supportable.facts.field_names import BOTH_LAYERS, CLUSTER_FIELD_OF, CLUSTER_SOFTWARE, OS_RELEASE, ROLLING_UPGRADE, VIRTUAL
from supportable.facts.fields import FIELDS
from supportable.facts.rolling_upgrades import FIELDS_OF_LAYER, list_stated_layers
from supportable.facts.scopes import KnownValues, atoms_of, fits, is_family_test
from supportable.facts.short_term import short_term_releases
from supportable.names import issuer_name, name_of
from supportable.policy.engine.compile import CODE_FALSE
from supportable.policy.tables.defaults import defaults_of, is_part_of_the_design
from supportable.policy.tables.required_questions import RequiredQuestion, node_differences, required_questions
from supportable.upgrades.catching_up import has_rolling_procedure
from supportable.upgrades.unfinished import is_upgrade_shown

_NONE_IS_A_SETTING = ("cluster.scsi_bus_sharing",)
"""For any other field, `none` means that a feature is unused, which needs no document."""
_PARTS_OF_A_RELEASE = ("nodes.os.minor_release", "nodes.os.service_pack")
"""These are compared within one release only."""


class AnsweredQuestion(NamedTuple):
    """A required question and the passing clauses that answer it. With `is_awaited`, another clause on it still needs a fact."""

    question: RequiredQuestion
    clauses: Sequence[ClauseOutcome]
    is_awaited: bool


class CoverageGap(NamedTuple):
    """A question that no rule answers, and the fields that it is about."""

    text: str
    fields: frozenset[str] = frozenset()
    compares_nodes: bool = False
    """Whether it arises only for the whole cluster, and not for one kind of node alone."""


class Completeness(NamedTuple):
    """The result of checking the required questions."""

    passed_checks: tuple[PassedCheck, ...]
    """The passed checks of the topics, that is, of the named features that the system uses."""
    conditions: tuple[Assumption, ...]
    """The conditions under which they are allowed."""
    answered: tuple[AnsweredQuestion, ...]
    gaps: tuple[CoverageGap, ...]
    missing_fields: tuple[str, ...]
    """The fields that are needed before a question can be checked."""
    read_fields: set[str]
    """The fields that passing clauses read."""
    inconclusive_clauses: tuple[ClauseOutcome, ...]
    """The clauses that stay undecided whatever becomes known."""
    undated_fields: set[str]
    """The fields of the releases that need a life cycle, and have none here."""
    accepted: tuple[str, ...] = ()
    """The features without a rule that the user accepted, which leave no gap."""
    acceptable: tuple[str, ...] = ()
    """The other features without a rule."""

    @property
    def gap_fields(self) -> set[str]:
        return {field for gap in self.gaps for field in gap.fields}


class _QuestionClassifier:
    """Classifies the required questions of a deployment one by one, and collects the results."""

    def __init__(self, with_defaults: WithDefaults, context: RuleContext) -> None:
        self._deployment, self._known = with_defaults.deployment, context.known
        self._unselected_vendors = context.unselected_vendors
        self._products = products_of(context.known, context.known, context.involved, unknown=()) if context.unselected_vendors else []
        self.passing = PassingRules(with_defaults.outcomes)
        undecided = list(with_defaults.undecided())
        self.waiting = [rule for rule, missing in undecided if missing]
        self.silent = [rule for rule, missing in undecided if not missing]
        """The rules whose documents leave the point open, except where another rule of their vendor answers it."""
        self.unclaimed = list(self.silent)
        """The silent rules that belong to no question."""
        self.answered: list[AnsweredQuestion] = []
        self.uncovered: list[tuple[str, Iterable[str]]] = []
        self.lacking: list[str] = []
        self.undated: set[str] = set()
        self.fields_accounted_for: set[str] = set()

    def classify(self, question: RequiredQuestion) -> None:
        """Record a question as answered, as uncovered, or as waiting for facts."""
        answers = self.passing.find_answers(question)
        vendors = [rule.pack.issuer for rule in answers]
        is_awaited = any(would_answer(question, rule) for rule in self.waiting)
        silent = [rule for rule in self.unclaimed if would_answer(question, rule)]
        rules_of_question = [rule for rule in silent if not _reads_more_than_question(rule, question, known=self._known)]
        self.unclaimed = [rule for rule in self.unclaimed if rule not in rules_of_question]

        if any(rule.pack.issuer not in vendors for rule in silent):
            # One vendor's support does not answer for another vendor.
            self._add_uncovered(question, vendors[0] if vendors else "")
        elif any(predates_a_release(rule, self._deployment) for rule in rules_of_question):
            # The rule lists all accepted releases, and cannot know this one. A rule that merely has no objection does not answer for it.
            self._add_uncovered(question, issuer="")
        elif answers:
            self.answered.append(AnsweredQuestion(question, answers, is_awaited))
            self.silent = [rule for rule in self.silent if rule not in rules_of_question]
            self.fields_accounted_for |= _fields_covered_by_answer(question)
        elif is_awaited:
            # A rule that could answer needs a fact, so the question and the facts that raised it stay open.
            self.fields_accounted_for |= _triggering_fields(question)
        elif _is_confirmed(question, self._deployment):
            self.fields_accounted_for |= _fields_covered_by_answer(question)
        elif self._find_responsible_vendor(question) in self._unselected_vendors:
            # The vendor who would have to answer is not part of this check.
            self.fields_accounted_for |= fields_of(question)
        elif missing := _list_missing_fields(question, self._deployment):
            self.lacking += missing
            self.fields_accounted_for |= fields_of(question)
        else:
            self._add_uncovered(question, issuer="")
            if question.life_cycle:
                self.undated.update(question.reads)

    def list_fields_left_out(self) -> set[str]:
        """Return the known fields of the application, if its vendor was left out. No other vendor need have a rule on them."""
        if not any(product.layer is Layer.APPLICATION and product.issuer in self._unselected_vendors for product in self._products):
            return set()
        return {field for field in self._known.values if field.startswith("workload.")}

    def _find_responsible_vendor(self, question: RequiredQuestion) -> str:
        """Return the vendor that would have to answer a question: that of the topmost product that it is about."""
        question_fields = fields_of(question)
        if not question.life_cycle:
            question_fields.add(OS_RELEASE)  # Whether a guest is supported is for its own vendor to say, not for the platform's.
        return next((product.issuer for product in self._products if question_fields.intersection(product.fields)), "")

    def _add_uncovered(self, question: RequiredQuestion, issuer: str) -> None:
        text = Placeholders(issuer, self._deployment).fill(question.question) or question.question
        self.uncovered.append((text, fields_of(question)))
        self.fields_accounted_for |= fields_of(question)


def check_completeness(context: RuleContext, with_defaults: WithDefaults, *, strict_outcomes: Sequence[ClauseOutcome]) -> Completeness:
    """Check which required questions are answered, and whether a rule reads each topic and each unusual fact."""
    known = context.known
    failed, waived_fields = _decided_by_failure(context, strict_outcomes)
    questions = _QuestionClassifier(with_defaults, context)
    for question in questions_for(with_defaults.deployment):
        is_left_out = question.system and context.skips_os
        if not is_left_out and not any(would_answer(question, rule) for rule in failed):
            questions.classify(question)
    # No rule waits for an unknown minor release, but one of two stated ones may have ended.
    questions.lacking += filter(known.is_disputed, _PARTS_OF_A_RELEASE)

    read_fields = set(questions.passing.indexes_by_field)
    # A rule that waits for a fact may still cover an unusual one; the answer is then open instead.
    awaited_fields = {name for rule in questions.waiting for name in rule.required}
    topics = topic_results(with_defaults, known, read=read_fields | awaited_fields)
    accounted_for = read_fields | awaited_fields | waived_fields | questions.fields_accounted_for | topics.accounted_for
    # A vendor who advises against something is not silent about it.
    accounted_for |= {name for advice in list_unfollowed_advice(with_defaults.outcomes, known) for name in advice.fields}
    accounted_for |= shipped_with_system(known) | questions.list_fields_left_out()
    if is_upgrade_shown(known):
        accounted_for.add(ROLLING_UPGRADE)
    if runs_appliance(context):
        accounted_for.add(VIRTUAL)

    uncovered = [*topics.not_covered, *questions.uncovered]
    uncovered += [(text, ()) for text in (*ask_about_unreleased(strict_outcomes), *ask_about_versions(known))]
    uncovered += _ask_about_short_term_os(known)
    unusual_questions = list(_ask_about_unusual_facts(known, accounted_for))
    uncovered += unusual_questions
    for text, field in _list_differences(known, with_defaults.outcomes):
        if field in waived_fields:
            continue
        if not _may_differ_during_upgrade(field, known):
            uncovered.append((text, [field]))
        elif ROLLING_UPGRADE not in known.values:
            # The difference is fine during an upgrade, so ask whether one is in progress.
            questions.lacking.append(ROLLING_UPGRADE)
    uncovered += [_ask_about_silent_rule(rule, known) for rule in questions.unclaimed]
    accepted, acceptable = _split_features([*topics.not_covered, *unusual_questions], known)
    gaps = _distinct_gaps((text, fields) for text, fields in uncovered if text not in accepted)
    if about_agent := question_foreign_agent(known):
        gaps = (CoverageGap(about_agent, frozenset({FENCE_AGENT}), compares_nodes=True), *gaps)
    return Completeness(
        passed_checks=topics.passed_checks,
        conditions=topics.conditions,
        answered=tuple(questions.answered),
        gaps=gaps,
        missing_fields=tuple(dict.fromkeys((*topics.lacking, *questions.lacking))),
        read_fields=read_fields,
        inconclusive_clauses=tuple(questions.silent),
        undated_fields=questions.undated,
        accepted=tuple(accepted.values()),
        acceptable=tuple(acceptable),
    )


def _ask_about_short_term_os(known: Deployment) -> Iterator[tuple[str, Sequence[str]]]:
    """Yield a question for cluster software that ships with a short-term system. Vendors write its rules for their long-term releases."""
    for node in known.node_views():
        if node.get(OS_RELEASE) in short_term_releases(OS_RELEASE) and CLUSTER_SOFTWARE in shipped_with_system(known):
            software, system = name_of(CLUSTER_SOFTWARE, node[CLUSTER_SOFTWARE]), name_of(OS_RELEASE, node[OS_RELEASE])
            yield f"Is {software} supported on {system}, a short-term release?", (OS_RELEASE,)


def _split_features(uncovered: Sequence[tuple[str, Sequence[str]]], known: Deployment) -> tuple[dict[str, str], list[str]]:
    """Split the uncovered features: return the names of the accepted ones by their question, and those that could be accepted."""
    if not uncovered:
        return {}, []
    # Imported lazily for fast startup: rules cover most systems.
    from supportable.names.acceptance import is_among, name_feature

    accepted, acceptable = {}, []
    for question, (field, *_) in uncovered:
        value = next((values[field] for values in known.node_views() if field in values), True)
        name = name_feature(field, value)
        if name and is_among(name, known.accepted):
            accepted[question] = name
        elif name:
            acceptable.append(name)
    return accepted, acceptable


def predates_a_release(rule: ClauseOutcome, deployment: Deployment) -> bool:
    """Return whether a rule is undecided because its document could not know one of the system's releases."""
    for part in filter(is_for_later_releases, walk(rule.clause.requires or rule.clause.applies)):
        has_later_release = parts_of(part)[0]
        if any(fits(has_later_release, node) for node in deployment.node_views()):
            return True
    return False


def _fields_covered_by_answer(question: RequiredQuestion) -> set[str]:
    """Return the yes/no fields that raise a question: support for a hypervisor also covers the fact that the nodes are virtual."""
    return {atom.field for atom in atoms_of(question.when) if atom == Is(atom.field, (True,))}


def _is_confirmed(question: RequiredQuestion, deployment: Deployment) -> bool:
    """Return whether a stated or assumed fact answers a question for every node that raises it."""
    variants = [other for other in required_questions() if other.id == question.id]
    is_raised = False
    for values in deployment.node_views():
        if not any(fits(variant.when, values) for variant in variants):
            continue
        is_raised = True
        if values.get(question.confirmed_by) is not True or not fits(question.when, values):
            return False
    return is_raised


def _distinct_gaps(uncovered: Iterable[tuple[str, Iterable[str]]]) -> tuple[CoverageGap, ...]:
    fields_by_text: dict[str, set[str]] = {}
    for text, fields in uncovered:
        fields_by_text.setdefault(text, set()).update(fields)
    return tuple(CoverageGap(text, frozenset(fields)) for text, fields in fields_by_text.items())


def passed_checks_of(completeness: Completeness, with_defaults: WithDefaults, end_dates: Sequence[EndDate]) -> tuple[PassedCheck, ...]:
    """Return the allowed topics, and the required questions whose answer no missing or assumed fact could change."""
    checks = list(completeness.passed_checks)
    for question, clauses, is_awaited in completeness.answered:
        if not question.fine:
            continue
        if not question.life_cycle:
            # That two products go together stays true, whatever further rules have to assume.
            is_about_products = fields_asked_about(question).issubset(IDENTIFYING_FIELDS)
            deciding = clauses[:1] if is_about_products else clauses
            if is_awaited or any(_passes_by_asked_assumption(clause, with_defaults) for clause in deciding):
                continue
        checks += word_passed_checks(question, clauses, with_defaults.deployment, end_dates)
    return tuple(dict.fromkeys(checks))


def _decided_by_failure(context: RuleContext, strict_outcomes: Sequence[ClauseOutcome]) -> tuple[list[ClauseOutcome], set[str]]:
    """Return the failed clauses that settle their question, and the fields of those that are waived or ignored."""
    false_clauses = [outcome for outcome in strict_outcomes if outcome.code == CODE_FALSE]
    waived = [outcome for outcome in false_clauses if outcome.clause.id in context.waived]
    waived += context.ignored
    settling = [outcome for outcome in false_clauses if outcome.can_lower_status or leaves_full_support(outcome)]
    return settling + waived, {name for outcome in waived for name in outcome.required}


def _ask_about_silent_rule(silent: ClauseOutcome, known: Deployment) -> tuple[str, list[str]]:
    vendor, fields = issuer_name(silent.pack.issuer), fields_required(silent.clause, silent.pack)
    if choice := _name_stated_choice(silent, known):
        # The question names no release. Otherwise each upgrade would seem to open a new one.
        return f"Does {vendor} support {choice} on this system?", fields
    # The vendor may well say it in the part that was not read.
    source = vendor if silent.clause.confidence == "full" else f"The known part of {vendor}'s document"
    text = f"{source} does not say whether this system meets the rule: {silent.clause.says}"
    return text, fields


def _name_stated_choice(rule: ClauseOutcome, known: Deployment) -> str:
    """Return the stated value, such as "iSCSI in the guest", of the one setting that a rule's fix would change; else empty.

    Such a rule lists the other choices, which say nothing to the user.
    """
    to_set = {field for field, _ in rule.clause.effects.sets}.difference(IDENTIFYING_FIELDS)
    settings = [field for field in to_set if FIELDS[field].kind != "version"]
    stated: set[tuple[str, Value | Absence]] = set()
    for node in known.node_views():
        stated.update((field, node[field]) for field in settings if field in node)
    if len(stated) != 1:
        return ""
    field, value = stated.pop()
    return name_of(field, value) if isinstance(value, str) and value != OTHER else ""


def _reads_more_than_question(silent: ClauseOutcome, question: RequiredQuestion, *, known: Deployment) -> bool:
    """Return whether an undecided clause also reads a stated configuration fact that the question is not about."""
    question_fields = {*fields_of(question), *IDENTIFYING_FIELDS} - ({"workload.product"} if question.by_product else set())
    stated = known_fields(known)
    return not stated.isdisjoint(silent.required - question_fields)


def _passes_by_asked_assumption(answer: ClauseOutcome, with_defaults: WithDefaults) -> bool:
    """Return whether a clause passes by an assumption that the user is asked to confirm; it is then not listed as passed."""
    defaults_by_field = with_defaults.defaulted.defaults_by_field
    if not any(defaults_by_field[field].question for field in answer.required if field in defaults_by_field):
        return False
    _, requires = with_defaults.evaluator.evaluate_clause(answer)
    return any(defaults_by_field[field].question for field in assumed_fields(requires.reads) if field in defaults_by_field)


def _list_missing_fields(question: RequiredQuestion, deployment: Deployment) -> list[str]:
    missing = []
    for field in (*question.requires, *question.reads):
        fact_holders = deployment.nodes if FIELDS[field].listing else (deployment,)
        if any(field not in owner.values for owner in fact_holders):
            missing.append(field)
    return missing


def fields_of(question: RequiredQuestion) -> set[str]:
    """Return the fields that a question is about."""
    return _triggering_fields(question) | fields_asked_about(question)


def _triggering_fields(question: RequiredQuestion) -> set[str]:
    """Return the fields whose values trigger a question. A test for a whole release family does not count."""
    return {atom.field for atom in atoms_of(question.when) if not is_family_test(atom)}


def _ask_about_unusual_facts(known: Deployment, read_fields: set[str]) -> Iterator[tuple[str, list[str]]]:
    """Yield a question for each known fact that differs from its default and is not in `read_fields`."""
    # A cluster-wide default may also depend on the nodes.
    node_views = known.node_views()
    unread_fields = {field for values in node_views for field in values} - read_fields
    for default in defaults_of(unread_fields):
        for field in default.values:
            if field not in unread_fields:
                continue
            usual = default.usual(field)
            for values in node_views:
                if usual and _is_unusual(field, values, usual=usual, when=default.when) and not is_part_of_the_design(field, values):
                    yield support_question(field, values[field]), [field]


def _is_unusual(field: str, values: KnownValues, *, usual: Sequence[object], when: Condition) -> bool:
    if values.get(field) is ABSENT and field in _NONE_IS_A_SETTING:
        return fits(when, {**values, field: True})
    return values.get(field, ABSENT) not in (ABSENT, *usual) and fits(when, values)


def _may_differ_during_upgrade(field: str, known: Deployment) -> bool:
    """Return whether the vendor's own rolling procedure leads through a difference, and that upgrade may be in progress."""
    upgrade = known.values.get(ROLLING_UPGRADE, BOTH_LAYERS)
    is_upgraded = any(field in FIELDS_OF_LAYER[layer] for layer in list_stated_layers(upgrade))
    return is_upgraded and has_rolling_procedure(CLUSTER_FIELD_OF.get(field, field), known)


def _list_differences(known: Deployment, outcomes: Sequence[ClauseOutcome]) -> Iterator[tuple[str, str]]:
    """Yield the question and the field for each known difference between nodes that no requirement compares."""
    nodes = known.nodes
    for difference in node_differences():
        release_field = "nodes.os.release" if difference.field in _PARTS_OF_A_RELEASE else ""
        values = {(node.values.get(release_field), node.values[difference.field]) for node in nodes if difference.field in node.values}
        releases = {release for release, _ in values if release is not None}
        has_several_values = len({value for _, value in values}) > 1
        # With one value for each release, only the releases differ.
        if not has_several_values or len(values) <= len(releases):
            continue
        applies = all(fits(difference.when, node.values) for node in nodes)
        if applies and not is_field_compared(difference.field, outcomes):
            yield difference.text, difference.field
