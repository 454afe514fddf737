"""Chooses which kind of reply a question gets, once its system has been judged and its words have been searched for.

`choose_reply` lists the kinds, each with an example. This module may withhold a status, but never creates one.

A *pack* holds one vendor's (*issuer's*) rules. A rule's id is in its field `clause`. *Problems* are the rules that fail, and
`failures` are the problems that hold even if some words were not read. The *frame* is what a reply shows around its decision,
such as the *passages*: the quoted rules. *Rows* are the table of the system's parts and end dates.
A *topic* is something that a system uses, such as BitLocker.
"""

from collections.abc import Sequence
from itertools import chain

from supportable.answer.decision import Decision
from supportable.answer.headline_subjects import LifeCycle
from supportable.answer.parts import Assumption, Rule
from supportable.answer.problem import Problem
from supportable.answer.status import LIMITED, NOT_SUPPORTED, OPEN, POINT, PROCESS, RULES
from supportable.answer.steps.put_into_words import ReplyFrame
from supportable.ask.context.added_programs import is_unknown_program
from supportable.ask.replying import certainty
from supportable.ask.replying.certainty import JudgedQuestion, WithholdReason
from supportable.ask.replying.procedures import LEADING_HITS, describe_unknown_names, find_asked_procedure
from supportable.ask.replying.replies import ADD_DATES, Reply, explain_missing_verdict, withhold_verdict, write_rules_headline
from supportable.ask.replying.shorter_question import leave_out_unread
from supportable.ask.text.posts import sentences_of
from supportable.ask.text.text_form import TextForm, asks_if_supported
from supportable.evidence.phrases.features import read_words
from supportable.names import issuer_name
from supportable.names.keys import label
from supportable.policy.engine.topics import is_topic_pack
from supportable.products.catalogue import find_generated_product, find_product
from supportable.products.sentences import find_asked_name
from supportable.search.index import NoFullTextSearchError
from supportable.search.query import words_of
from supportable.search.ranking import complete_for_query, rules_of_documents

PASSAGES_MAX = 5
_BEST_HITS = LEADING_HITS - 1
"""This many search results keep their place, whatever else is quoted. That leaves one of the leading places for another rule."""


def choose_reply(asked: JudgedQuestion, verdict: Reply, today: str) -> Reply:
    """Return the first kind of reply that fits a question. `verdict` is the engine's reply, which may not be what was asked."""
    name = find_asked_name(asked.parsed.typed)
    is_dated = name is not None and bool(find_product(name) or find_generated_product(name))
    if name and not is_dated and is_unknown_program(name) and not _has_rule_on(name, asked):
        # 0. No rules at all: "When does WebLogic 12.2.1.4 end?"
        undated = Decision(OPEN, asked.decision.as_of, about=POINT, headline_subject=LifeCycle(name))
        return Reply(asked.judgement, undated, ReplyFrame(notes=(ADD_DATES,)))
    doubt = certainty.find_reason_to_withhold(asked)
    failures = asked.decision.problems if doubt is None else certainty.list_trusted_problems(asked)
    has_rows = certainty.has_valid_rows(asked, doubt, failures)
    is_system_with_unread_words = has_rows and doubt is WithholdReason.UNREAD_WORDS and certainty.is_about_system(asked)

    # Unread words alone do not make a description a question about a procedure.
    document = find_asked_procedure(asked, recognised=doubt is None or is_system_with_unread_words)
    if document is not None:
        procedure = _show_procedure(asked, document, failures, is_recognised=doubt is None)
        wants_status = asked.parsed.form is not TextForm.QUESTION or any(map(asks_if_supported, sentences_of(asked.parsed.text)))
        if has_rows and wants_status:
            # 1. A procedure that only a remark found, with the system's rows:
            # "Exchange 2007 on Veritas Cluster Server, support told us to call the vendor".
            return _keep_rows(procedure, asked.decision)
        # 2. A procedure alone: "Will Microsoft help with a third-party driver?"
        return procedure

    names_a_document = bool(asked.search_result.documents)
    if not names_a_document and (doubt is None or _fails_on_what_is_asked(asked, failures)):
        # 3. The verdict: "SQL Server 2022 FCI on Windows Server 2022".
        return verdict._replace(frame=_add_closest_rules(verdict.frame, asked))

    # "Is RHEL 9 on floppies supported?" gets the suggestion to ask "Is RHEL 9 supported?".
    may_leave_out = has_rows and asked.decision.status == OPEN and not asked.decision.typed_words.ambiguous
    ask_without = leave_out_unread(asked.parsed, today) if may_leave_out else ""
    closest_rules = _show_closest_rules(asked, doubt, failures, ask_without)
    if is_system_with_unread_words:
        # 4. What is still known of the system, and then the closest rules: "RHEL 9 cluster, the SID is PRD".
        frame = verdict.frame._replace(passages=closest_rules.frame.passages, ask_without=ask_without)
        # No passed check is shown, because the unread words may undo it.
        decision = verdict.decision._replace(passed_checks=(), assumed=_list_undisputed(verdict.decision, asked))
        return Reply(verdict.judgement, decision, frame)
    if has_rows:
        # 5. The closest rules, with the system's rows: "Does RHEL 9 need the blorf buffer?"
        return _keep_rows(closest_rules, asked.decision)
    # 6. The closest rules alone: "How do I install a RHEL 9 cluster?"
    return closest_rules


def _has_rule_on(name: str, asked: JudgedQuestion) -> bool:
    """Return whether a closest rule has each word of a name. Its number may be that of anything."""
    words = {word for word in words_of(name) if word.isalpha()}
    return any(words.issubset(words_of(rule.text)) for rule in asked.search_result.rules)


def _list_undisputed(decision: Decision, asked: JudgedQuestion) -> tuple[Assumption, ...]:
    """Return the assumptions that no unread words speak of, as "a colleague removed fencing" does of fencing."""
    node_facts = asked.parsed.deployment.node_views()[0]
    assumed_fields = {field for assumption in decision.assumed for field in assumption.fields}
    disputed_fields: set[str] = set()
    for quotation in asked.parsed.quotations:
        if quotation.withholds:
            # The words may name a value of the field, or the field itself.
            disputed_fields.update(read_words(quotation.words, node_facts).stated)
            disputed_fields.update(field for field in assumed_fields if f" {label(field)} ".lower() in f" {quotation.words} ".lower())
    return tuple(assumption for assumption in decision.assumed if disputed_fields.isdisjoint(assumption.fields))


def _keep_rows(reply: Reply, full_decision: Decision) -> Reply:
    """Put the rows and end dates back into a reply whose verdict was withheld."""
    return reply._replace(decision=reply.decision._replace(stack=full_decision.stack, ends=full_decision.ends))


def _fails_on_what_is_asked(asked: JudgedQuestion, failures: Sequence[Problem]) -> bool:
    """Return whether a short question fails a rule that is also a top search result. Its unread words do not undo that.

    "Can Exchange SE use a cloud witness for its blorf?" is not supported, whatever a blorf is.
    """
    decision, search_result = asked.decision, asked.search_result
    if search_result.query.is_long_post or decision.status not in (NOT_SUPPORTED, LIMITED) or failures != decision.problems:
        return False
    return decision.problems[0].rule in {rule.clause for rule in search_result.rules[:LEADING_HITS]}


def _add_closest_rules(frame: ReplyFrame, asked: JudgedQuestion) -> ReplyFrame:
    """Add the rules to quote below a verdict, with the one that the question is about in front."""
    closest = asked.search_result.rules
    if (unused := certainty.find_unused_rule_asked(asked)) is not None:
        # The question is about a rule that the verdict neither passed nor failed.
        return frame._replace(passages=_merge_passages([unused], closest), asked_about=unused.clause)
    allowing_rules, problems = _find_allowing_rule(asked), asked.decision.problems
    fails_only_by_age = problems and all(certainty.is_end_of_support(problem, asked.compiled) for problem in problems)
    if allowing_rules and fails_only_by_age:
        # "Can Exchange 2016 use BitLocker?" is about BitLocker, not about the end of support. A description gets the failure first.
        asked_about = allowing_rules[0].clause if asked.parsed.asking_sentences else None
        return frame._replace(passages=_merge_passages(allowing_rules, closest), asked_about=asked_about)
    failed_rules = look_up_rules([problem.rule for problem in problems], asked)
    return frame._replace(passages=_merge_passages(closest[:1], failed_rules, closest))


def _show_closest_rules(asked: JudgedQuestion, doubt: WithholdReason | None, failures: tuple[Problem, ...], ask_without: str) -> Reply:
    """Return the rules that search found, in place of a verdict. `ask_without` is the question without its unread words, or ""."""
    search_result = asked.search_result
    is_short_question = not search_result.query.is_long_post and not search_result.documents
    allowing_rules = _find_allowing_rule(asked) if is_short_question else []
    passages = _merge_passages(search_result.rules[:_BEST_HITS], allowing_rules, search_result.rules)
    document_rules = rules_of_documents(asked.rule_index, search_result.documents, search_result.query, asked.question)
    without_verdict = withhold_verdict(asked.decision, failures)
    # "Does SQL Server 2014 need the blorf buffer?": a rule may answer that, so it comes before the details of the failure.
    rules_come_first = bool(failures and passages and asked.parsed.asking_sentences)
    frame = ReplyFrame(
        kind=RULES,
        headline=write_rules_headline(asked.decision, without_verdict, has_rules=bool(passages)),
        notes=_list_notes(asked, doubt, failures, without_verdict),
        passages=passages,
        more_rules=tuple(rule for rule in document_rules if rule not in passages),
        ask_without=ask_without,
        # Search has used the unread words of the question proper, and all of those in a long post.
        searched_words=tuple(quotation.words for quotation in asked.parsed.quotations if quotation.is_asked or not is_short_question),
        asked_about=passages[0].clause if rules_come_first else None,
    )
    return Reply(asked.judgement, without_verdict, frame)


def _list_notes(
    asked: JudgedQuestion, doubt: WithholdReason | None, failures: Sequence[Problem], without_verdict: Decision
) -> tuple[str, ...]:
    """Return the notes beside the closest rules: the first failure that no purchase would lift, and why there is no verdict."""
    # Whoever names a document wants its rules, and needs no reason for the missing verdict.
    doubt_to_explain = None if asked.search_result.documents else doubt
    reasons = explain_missing_verdict(asked.decision, without_verdict, doubt_to_explain, asked.parsed)
    for failure in failures:
        if failure.unless is None:
            return (failure.text, *reasons)
    return tuple(reasons)


def _show_procedure(asked: JudgedQuestion, document: str, failures: tuple[Problem, ...], *, is_recognised: bool) -> Reply:
    """Return the rules of the document that has a vendor's procedure. The status stays only if the system was recognised."""
    search_result = asked.search_result
    document_hits = [hit for hit in search_result.hits if hit.entry.document == document]
    # The best matches of all are never lost, whichever policy they are from.
    best = search_result.hits[:_BEST_HITS]
    vendor = document_hits[0].rule.issuer
    if issuer_name(vendor).casefold() in search_result.query.text.casefold():
        # But a question about this vendor's support is not answered with another's procedure.
        best = tuple(hit for hit in best if hit.rule.stance != PROCESS or hit.rule.issuer == vendor)
    passages = _merge_passages([hit.rule for hit in search_result.hits if hit in (*document_hits, *best)])
    further = rules_of_documents(asked.rule_index, (document,), search_result.query, asked.question)
    if document not in search_result.documents:
        # Only whoever names the document gets all its rules.
        further = [rule for rule in further if rule.stance == PROCESS]
    remaining = tuple(rule for rule in further if rule not in passages)
    shown = withhold_verdict(asked.decision, failures)
    if is_recognised:
        shown = shown._replace(status=asked.decision.status, assumed=asked.decision.assumed)
    notes = describe_unknown_names(asked)
    frame = ReplyFrame(document_hits[0].entry.procedure, kind=PROCESS, notes=notes, passages=passages, more_rules=remaining)
    return Reply(asked.judgement, shown, frame)


def _merge_passages(*rules: Sequence[Rule]) -> tuple[Rule, ...]:
    """Return the first rules of several lists, each once."""
    return tuple(dict.fromkeys(chain(*rules)))[:PASSAGES_MAX]


def _find_allowing_rule(asked: JudgedQuestion) -> list[Rule]:
    """Return at most one rule that allows a topic of the question. Search may miss it among the words that it could not read."""
    # The check of a topic is `part_of` the rule that can be quoted.
    rule_id_by_check = {}
    for compiled_pack in asked.compiled:
        if is_topic_pack(compiled_pack.pack):
            rule_id_by_check.update({check.id: check.part_of for check in compiled_pack.pack.clauses})
    passed_rule_ids = [rule_id_by_check.get(check.clause) for check in asked.decision.passed_checks]
    rule_ids = [rule_id for rule_id in passed_rule_ids if rule_id]
    return look_up_rules(rule_ids[:1], asked)


def look_up_rules(rule_ids: Sequence[str], asked: JudgedQuestion) -> list[Rule]:
    """Return the rules with these ids, in their order, as search would show them."""
    try:
        entries = {entry.rule.clause: entry for entry in asked.rule_index.entries(asked.rule_index.numbers(rule_ids)).values()}
    except NoFullTextSearchError:
        return []
    return [complete_for_query(entries[rule_id], asked.search_result.query, asked.question) for rule_id in rule_ids if rule_id in entries]
