"""Chooses which kind of reply a question gets, once its system has been judged and its words have been searched for.

The first that fits counts: a vendor's support procedure, the verdict, or the closest rules without a verdict.
This module may withhold a status, but never creates one.

A *pack* holds one vendor's (*issuer's*) rules, each a *clause* with an id. *Findings* are the rules that fail. The *frame* is what
a reply shows around its decision, such as the *passages*: the quoted rules. *Rows* are the table of the system's parts and end dates.
A *topic* is something that a system uses, such as BitLocker.
"""

from __future__ import annotations

from collections.abc import Sequence
from itertools import chain

from supportable.answer.decision import Decision
from supportable.answer.parts import Assumption, Rule
from supportable.answer.problem import Problem
from supportable.answer.status import LIMITED, NOT_SUPPORTED, OPEN, PROCESS, RULES
from supportable.answer.steps.put_into_words import Frame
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
from supportable.ask.replying.procedures import LEADING, describe_unknown_names, procedure_asked
from supportable.ask.replying.replies import Reply, explain_missing_verdict, head_closest_rules, withhold_verdict
from supportable.ask.replying.shorter_question import leave_out_unread
from supportable.ask.text.posts import asks, sentences_of
from supportable.ask.text.text_form import Form, asks_if_supported
from supportable.evidence.names import issuer_name
from supportable.evidence.names.keys import label
from supportable.evidence.phrases.features import read_words
from supportable.policy.engine.compile import Compiled
from supportable.policy.engine.topics import is_about_topics
from supportable.search.index import NoFullTextSearchError
from supportable.search.ranking import as_shown, rules_of_documents

PASSAGES_MAX = 5


def choose_reply(asked: Asked, verdict: Reply, today: str) -> Reply:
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
    allowing = look_up_rules(_list_allowing_clauses(decision, asked.compiled)[:1], asked)
    if allowing and _fails_only_by_age(asked):
        # The question is about the feature, not about the end of support. A mere description gets the failure first.
        is_question = any(map(asks, sentences_of(asked.parsed.text)))
        return frame._replace(passages=_merge_passages(allowing, closest), asked_about=allowing[0].clause if is_question else None)
    deciding = look_up_rules([finding.rule for finding in decision.findings], asked)
    return frame._replace(passages=_merge_passages(closest[:1], deciding, closest))


def _fails_only_by_age(asked: Asked) -> bool:
    findings = asked.decision.findings
    return bool(findings) and all(is_end_of_support(finding, asked.compiled) for finding in findings)


def _show_closest_rules(asked: Asked, doubt: Doubt | None, failures: tuple[Problem, ...], ask_without: str) -> Reply:
    """Return the rules that search found, in place of a verdict. `ask_without` is the question without its unread words, or ""."""
    searched = asked.found
    is_short = not searched.query.is_long_post and not searched.documents
    allowing = look_up_rules(_list_allowing_clauses(asked.decision, asked.compiled)[:1], asked) if is_short else []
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


def look_up_rules(clauses: Sequence[str], asked: Asked) -> list[Rule]:
    """Return the rules with these ids, in their order, as search would show them."""
    try:
        entries = {entry.rule.clause: entry for entry in asked.rule_index.entries(asked.rule_index.numbers(clauses)).values()}
    except NoFullTextSearchError:
        return []
    return [as_shown(entries[clause], asked.found.query, asked.question) for clause in clauses if clause in entries]
