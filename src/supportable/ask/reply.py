"""Replies to a question in words, such as "Is SQL Server 2019 supported on RHEL 9?".

The words are both judged as a system and searched for in the vendors' rules. `_choose_reply` then picks one of three kinds of reply:
a vendor's support procedure, a verdict, or the closest rules without a verdict. It may withhold a status, but never creates one.

A *pack* holds one vendor's (*issuer's*) rules, each a *clause* with an id. *Findings* are the rules that fail. The *frame* is what
a reply shows around its decision, such as the *passages*: the quoted rules. *Rows* are the table of the system's parts and end dates.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from itertools import chain

from supportable.answer.decision import Decision
from supportable.answer.notes.releases import with_unsigned
from supportable.answer.parts import Assumption, PassedCheck, Rule
from supportable.answer.problem import Problem
from supportable.answer.status import LIMITED, NOT_SUPPORTED, OPEN, PROCESS, RULES, SUPPORTED, VERDICT
from supportable.answer.steps.put_into_words import Frame
from supportable.ask.deployments.confirmed_assumptions import without
from supportable.ask.deployments.reading import Parsed, parse
from supportable.ask.deployments.system_building import System
from supportable.ask.deployments.upgrade_reading import read_upgrade
from supportable.ask.judging.systems import Engine
from supportable.ask.replying.certainty import (
    Asked,
    Doubt,
    doubt_about,
    has_valid_rows,
    is_about_system,
    is_end_of_support,
    trusted_findings,
    unused_rule_asked,
)
from supportable.ask.replying.one_rule import judge_rule, with_asked_rule
from supportable.ask.replying.pending_upgrade import add_present_system, is_general_question
from supportable.ask.replying.procedures import LEADING, describe_unknown_names, procedure_asked
from supportable.ask.replying.replies import Reply, explain_missing_verdict, head_closest_rules, withhold_verdict
from supportable.ask.replying.shorter_question import leave_out_unread
from supportable.ask.replying.upgrade import judge_upgrade
from supportable.ask.replying.verdicts import add_next_steps, judge_question, unreleased_systems
from supportable.ask.replying.yes_no import add_yes_or_no
from supportable.ask.text.posts import asks, sentences_of
from supportable.ask.text.text_form import Form, asks_if_supported, opens_a_question
from supportable.errors import UsageError
from supportable.evidence.names import issuer_name
from supportable.evidence.names.keys import label
from supportable.evidence.names.typed_secrets import redact_typed
from supportable.evidence.phrases.features import read_words
from supportable.evidence.plain_values import Answers, with_answers
from supportable.facts.deployment import Deployment
from supportable.language.moves import is_move_finished
from supportable.language.phrases import MOST_NODES, WHICH
from supportable.policy.engine.compile import Compiled
from supportable.policy.engine.topics import for_topics, is_about_topics
from supportable.policy.question import PolicyQuery
from supportable.redaction.text import redact
from supportable.search.index import Index, NoFullTextSearchError
from supportable.search.query import query_of
from supportable.search.ranking import Found, as_shown, rules_of_documents, search
from supportable.verdict.issuers import of_issuers

PASSAGES_MAX = 5
HITS_MAX = 30

Packs = Callable[[PolicyQuery, Deployment | None], list[Compiled]]
"""Returns the compiled packs for a date. If a deployment is given, packs that do not apply to it need not be loaded."""


def reply(
    words: str,
    question: PolicyQuery,
    *,
    packs: Packs,
    index: Index,
    issuers: Sequence[str] = (),
    given: Answers,
    rule: int | str | None = None,
) -> Reply:
    """Return the reply to a question. Facts that are `given` count in place of the words.

    `rule` asks for a verdict on one rule alone: its clause id, or its number in the reply to the same words.
    """
    today = question.as_of
    words = redact_typed(words)
    parsed = parse(words, today)
    question = parsed.dated_question(question)
    can_skip_packs = rule is None and not given and _is_about_one_fixed_system(parsed)
    compiled = packs(question, parsed.deployment if can_skip_packs else None)
    if unreleased := unreleased_systems(parsed, compiled, question):
        parsed = parse(words, today, unreleased=unreleased)
        compiled = packs(question, parsed.deployment if can_skip_packs else None)
    compiled = of_issuers(compiled, issuers) if issuers else compiled

    engine = Engine(compiled, question)
    verdict = judge_question(parsed, engine, given if rule is None else {})
    vendors = {pack.pack.issuer for pack in compiled} if issuers else ()
    try:
        searched = search(index, without(words, parsed.repeated), question, limit=HITS_MAX, issuers=vendors)
    except NoFullTextSearchError:
        searched = Found(query_of(words), (), ())
    compiled = list(for_topics(compiled, parsed.deployment))
    asked = Asked(parsed, verdict.judgement, verdict.decision, searched, compiled, index, question)

    chosen = _choose_reply(asked, verdict, today)
    may_be_upgrade = rule is None and not given and not parsed.has_asides
    upgrade = read_upgrade(words, today) if may_be_upgrade and not _is_settled(chosen, parsed) else None
    if rule is not None:
        clause = _find_clause_id(rule, chosen.frame.passages)
        chosen = judge_rule(clause, asked, chosen.frame.kind, passages=tuple(_look_up_rules((clause,), asked)), given=given)
    elif upgrade:
        # While the upgrade is still to come, today's system is judged too, and may need other packs.
        is_pending = not is_move_finished(words) and not is_general_question(words)
        compiled = packs(question, None if is_pending else upgrade.after.deployment)
        compiled = of_issuers(compiled, issuers) if issuers else compiled
        passages = chosen.frame.passages
        engine = Engine(compiled, question)
        chosen = judge_upgrade(upgrade, words, engine)
        chosen = chosen._replace(frame=chosen.frame._replace(passages=passages))
        if is_pending:
            chosen = add_present_system(chosen, words, _decide_present(upgrade.before.systems[0], engine, given))
    elif chosen.frame.kind == VERDICT:
        decision = add_next_steps(chosen, parsed, engine, given)
        chosen = with_asked_rule(chosen._replace(decision=_without_repeated_checks(decision)))
        chosen = add_yes_or_no(chosen, asked)
        if parsed.before_move is not None:
            chosen = add_present_system(chosen, words, _decide_present(parsed.before_move, engine, given))
    frame = _describe_wording(chosen.frame, parsed)
    return Reply(chosen.judgement._replace(asked=redact(words)), _name_unsigned(chosen, compiled), frame)


def _is_about_one_fixed_system(parsed: Parsed) -> bool:
    """Return whether no other system will be tried. Only then can its facts show that a pack need not be loaded."""
    is_one_system = len(parsed.systems) == 1 and parsed.before_move is None
    return is_one_system and parsed.cues.isdisjoint((WHICH, MOST_NODES))


def _describe_wording(frame: Frame, parsed: Parsed) -> Frame:
    """Note in the frame whether the text asks anything, and which harmless words of it were skipped."""
    sentences = sentences_of(parsed.text)
    is_question = any(map(asks, sentences))
    stray = [quotation for quotation in parsed.quotations if quotation.is_stray]
    skipped_words = tuple(quotation.words for quotation in stray if not quotation.is_filler)
    return frame._replace(
        is_question=is_question,
        is_only_described=not is_question and not any(map(opens_a_question, sentences)),
        skipped_words=skipped_words,
    )


def _decide_present(system: System, engine: Engine, given: Answers) -> Decision:
    return engine.decide_as_meant(with_answers(system.deployment, given), system.candidates)


def _is_settled(chosen: Reply, parsed: Parsed) -> bool:
    """Return whether rules decide the whole question. Some packs have rules on upgrades, which come before their procedures."""
    decision = chosen.decision
    if chosen.frame.kind != VERDICT or decision.words.not_understood or parsed.left_out:
        return False
    return decision.status == SUPPORTED or bool(decision.findings)


def _without_repeated_checks(decision: Decision) -> Decision:
    """Keep one passed check for each sentence, with its condition. The rules on a release and on its service pack share theirs."""
    by_text: dict[tuple[str, str], PassedCheck] = {}
    for check in decision.fine:
        key = (check.issuer, check.plain_text or check.text)
        if key not in by_text or check.plain_text:
            by_text[key] = check
    return decision._replace(fine=tuple(by_text.values()))


def _name_unsigned(chosen: Reply, compiled: Sequence[Compiled]) -> Decision:
    """Name the unsigned packs that a reply rests on. The engine does so itself, but not for lookups, single rules and lists of rules."""
    decision = chosen.decision
    if decision.knowledge.unsigned:
        return decision
    shown = {rule.clause for rule in chosen.frame.passages}
    used = []
    for compiled_pack in compiled:
        pack = compiled_pack.pack
        if not pack.unsigned or compiled_pack.skipped is not None:
            continue
        if pack.issuer in decision.involved or any(clause.id in shown for clause in pack.clauses):
            used.append(pack)
    return decision._replace(knowledge=with_unsigned(decision.knowledge, used))


def _choose_reply(asked: Asked, verdict: Reply, today: str) -> Reply:
    """Return the kind of reply that a question gets. A `doubt` is a reason not to trust the verdict, such as unread words."""
    doubt = doubt_about(asked)
    failures = asked.decision.findings if doubt is None else trusted_findings(asked)
    has_rows = has_valid_rows(asked, doubt, failures)
    system_leads = has_rows and doubt is Doubt.UNREAD_WORDS and is_about_system(asked)

    # 1. A support procedure.
    # Unread words alone do not make a description a question about a procedure.
    document = procedure_asked(asked, recognised=doubt is None or system_leads)
    if document is not None:
        procedure = _show_procedure(asked, document, failures, is_recognised=doubt is None)
        # Where nobody asks for a procedure, the words of a remark may have found it.
        is_unasked = asked.parsed.form is not Form.QUESTION or any(map(asks_if_supported, sentences_of(asked.parsed.text)))
        return _keep_rows(procedure, asked.decision) if has_rows and is_unasked else procedure

    # 2. The verdict, unless the question names a document.
    if not asked.found.documents and (doubt is None or _fails_on_what_is_asked(asked, failures)):
        return verdict._replace(frame=_add_closest_rules(verdict.frame, asked))

    # 3. The closest rules. For a description with unread words, they follow what is still known of its system.
    may_leave_out = has_rows and asked.decision.status == OPEN and not asked.decision.words.ambiguous
    ask_without = leave_out_unread(asked.parsed, today) if may_leave_out else ""
    withheld = _show_closest_rules(asked, doubt, failures, ask_without)
    if system_leads:
        frame = verdict.frame._replace(passages=withheld.frame.passages, ask_without=ask_without)
        # A check may have passed by the very words that were not read.
        return Reply(verdict.judgement, verdict.decision._replace(fine=(), assumed=_list_undisputed(verdict.decision, asked)), frame)
    return _keep_rows(withheld, asked.decision) if has_rows else withheld


def _list_undisputed(decision: Decision, asked: Asked) -> tuple[Assumption, ...]:
    """Return the assumptions that no unread clause speaks of, as "a colleague removed fencing" does of fencing."""
    known = asked.parsed.deployment.node_views()[0]
    assumed = {field for assumption in decision.assumed for field in assumption.fields}
    spoken_of: set[str] = set()
    for quotation in asked.parsed.quotations:
        if quotation.withholds:
            spoken_of.update(read_words(quotation.words, known).stated)
            spoken_of.update(field for field in assumed if f" {label(field)} ".lower() in f" {quotation.words} ".lower())
    return tuple(assumption for assumption in decision.assumed if spoken_of.isdisjoint(assumption.fields))


def _keep_rows(withheld: Reply, whole: Decision) -> Reply:
    return withheld._replace(decision=withheld.decision._replace(stack=whole.stack, ends=whole.ends))


def _fails_on_what_is_asked(asked: Asked, failures: Sequence[Problem]) -> bool:
    """Return whether a short question fails a rule that is also a top search result. Its unrecognised words do not undo that."""
    decision, searched = asked.decision, asked.found
    if searched.query.is_long_post or decision.status not in (NOT_SUPPORTED, LIMITED) or failures != decision.findings:
        return False
    return decision.findings[0].rule in {rule.clause for rule in searched.rules[:LEADING]}


def _add_closest_rules(frame: Frame, asked: Asked) -> Frame:
    """Add the rules to quote below a verdict, with the one that the question is about in front."""
    decision, closest = asked.decision, asked.found.rules
    if (unused := unused_rule_asked(asked)) is not None:
        return frame._replace(passages=_merge_passages([unused], closest), asked_about=unused.clause)
    allowing = _look_up_rules(_list_allowing_clauses(decision, asked.compiled)[:1], asked)
    if allowing and _fails_only_by_age(asked):
        # The question is about the feature, not about the end of support. A mere description gets the failure first.
        is_question = any(map(asks, sentences_of(asked.parsed.text)))
        return frame._replace(passages=_merge_passages(allowing, closest), asked_about=allowing[0].clause if is_question else None)
    deciding = _look_up_rules([finding.rule for finding in decision.findings], asked)
    return frame._replace(passages=_merge_passages(closest[:1], deciding, closest))


def _fails_only_by_age(asked: Asked) -> bool:
    findings = asked.decision.findings
    return bool(findings) and all(is_end_of_support(finding, asked.compiled) for finding in findings)


def _show_closest_rules(asked: Asked, doubt: Doubt | None, failures: tuple[Problem, ...], ask_without: str) -> Reply:
    """Return the rules that search found, in place of a verdict. `ask_without` is the question without its unread words, or ""."""
    searched = asked.found
    is_short = not searched.query.is_long_post and not searched.documents
    allowing = _look_up_rules(_list_allowing_clauses(asked.decision, asked.compiled)[:1], asked) if is_short else []
    passages = _merge_passages(searched.rules[: LEADING - 1], allowing, searched.rules)
    others = rules_of_documents(asked.rule_index, searched.documents, searched.query, asked.question)
    more_rules = tuple(rule for rule in others if rule not in passages)
    is_question = any(map(asks, sentences_of(asked.parsed.text)))
    shown = withhold_verdict(asked.decision, failures)
    certain = [failure.text for failure in failures if failure.unless is None]
    # Whoever names a document wants its rules, and needs no reason for the missing verdict.
    reasons = explain_missing_verdict(asked.decision, shown, None if searched.documents else doubt, asked.parsed)
    # Search has used the question itself, and the whole of a long post.
    searched_words = tuple(quotation.words for quotation in asked.parsed.quotations if quotation.is_asked or not is_short)
    # The rules may answer a question, and then come before the details of the failures.
    rules_lead = is_question and bool(failures) and bool(passages)
    frame = Frame(
        kind=RULES,
        headline=head_closest_rules(asked.decision, shown, has_rules=bool(passages)),
        notes=(*certain[:1], *reasons),
        passages=passages,
        more_rules=more_rules,
        ask_without=ask_without,
        searched_words=searched_words,
        asked_about=passages[0].clause if rules_lead else None,
    )
    return Reply(asked.judgement, shown, frame)


def _show_procedure(asked: Asked, document: str, failures: tuple[Problem, ...], *, is_recognised: bool) -> Reply:
    """Return the rules of the document that has a vendor's procedure. The status stays only if the system was recognised."""
    searched = asked.found
    of_document = [hit for hit in searched.hits if hit.entry.document == document]
    # The best matches of all are never lost, whichever policy they are from.
    best = searched.hits[: LEADING - 1]
    vendor = of_document[0].rule.issuer
    if issuer_name(vendor).casefold() in searched.query.text.casefold():
        # But a question about this vendor's support is not answered with another's procedure.
        best = tuple(hit for hit in best if not _is_procedure_of_another(hit.rule, vendor))
    passages = _merge_passages([hit.rule for hit in searched.hits if hit in (*of_document, *best)])
    further = rules_of_documents(asked.rule_index, (document,), searched.query, asked.question)
    if document not in searched.documents:
        # Only whoever names the document gets all its rules.
        further = [rule for rule in further if rule.stance == PROCESS]
    remaining = tuple(rule for rule in further if rule not in passages)
    shown = withhold_verdict(asked.decision, failures)
    if is_recognised:
        shown = shown._replace(status=asked.decision.status, assumed=asked.decision.assumed)
    frame = Frame(of_document[0].entry.procedure, kind=PROCESS, passages=passages, more_rules=remaining)
    return Reply(asked.judgement, shown, frame._replace(notes=describe_unknown_names(asked)))


def _is_procedure_of_another(rule: Rule, vendor: str) -> bool:
    return rule.stance == PROCESS and rule.issuer != vendor


def _merge_passages(*rules: Sequence[Rule]) -> tuple[Rule, ...]:
    """Return the first rules of several lists, each once."""
    return tuple(dict.fromkeys(chain(*rules)))[:PASSAGES_MAX]


def _list_allowing_clauses(decision: Decision, compiled: Sequence[Compiled]) -> list[str]:
    """Return the clauses that allow a topic of the question. Search may miss them among the words that it could not read."""
    parents = {}
    for compiled_pack in compiled:
        if is_about_topics(compiled_pack.pack):
            parents.update({clause.id: clause.part_of for clause in compiled_pack.pack.clauses})
    of_passed_checks = [parents.get(check.clause) for check in decision.fine]
    return [parent for parent in of_passed_checks if parent]


def _look_up_rules(clauses: Sequence[str], asked: Asked) -> list[Rule]:
    """Return the rules with these ids, in their order, as search would show them."""
    try:
        entries = {entry.rule.clause: entry for entry in asked.rule_index.entries(asked.rule_index.numbers(clauses)).values()}
    except NoFullTextSearchError:
        return []
    return [as_shown(entries[clause], asked.found.query, asked.question) for clause in clauses if clause in entries]


def _find_clause_id(rule: int | str, passages: Sequence[Rule]) -> str:
    """Return the id of the rule that the user chose, by its id or by its number among the passages."""
    text = str(rule).strip()
    if not text.isdecimal():
        return text
    if len(text) > 2 or not 1 <= int(text) <= len(passages):
        hint = f"choose 1 to {len(passages)}, or give a rule's id" if passages else "give a rule's id"
        raise UsageError(f"the reply to this question has no rule {text}", hint=hint)
    return passages[int(text) - 1].clause
