"""Chooses the reply to a question: a verdict, the closest rules, or a vendor's support procedure.

Search finds rules and the engine checks facts. This module only chooses what is shown: it may withhold a status, but never creates one.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Sequence

from supportable.answer.headline import UNSIGNED
from supportable.answer.parts import LIMITED, NOT_SUPPORTED, OPEN, PROCESS, RULES, Answer, Problem, Rule
from supportable.answer.required_questions import is_life_cycle
from supportable.ask.certainty import asks_about_unused_rule, ignores_part_of_question, is_recognised, trusted_findings
from supportable.ask.one_rule import judge_rule, with_asked_rule
from supportable.ask.reading import Parsed, parse
from supportable.ask.verdicts import judge_question
from supportable.errors import UsageError
from supportable.evidence.plain_values import Answers
from supportable.facts.deployment import Deployment
from supportable.policy.compile import Compiled
from supportable.policy.phrases import MOST_NODES, WHICH
from supportable.policy.question import Question
from supportable.policy.topics import for_topics, is_about_topics
from supportable.search.index import Index, NoFullTextSearchError
from supportable.search.query import query_of, word_list, words_of
from supportable.search.ranking import Found, as_shown, rules_of_documents, search
from supportable.verdict.issuers import of_issuers
from supportable.verdict.judge import Judgement

PASSAGES_MAX = 5
LEADING = 3
"""This many top matches determine what a question is about."""
HITS_MAX = 30
CLEAR_LEAD = 1.25
"""A match is clearly the best if its score exceeds the next by this factor."""

_HEADLINES = {
    NOT_SUPPORTED: "Closest rules (not a verdict); the system you named is not supported",
    LIMITED: "Closest rules (not a verdict); the system you named has limited support",
}

Packs = Callable[[Question, Deployment | None], list[Compiled]]
"""Returns the compiled packs for a date. If a deployment is given, packs that do not apply to it need not be loaded."""


def reply(
    words: str,
    question: Question,
    *,
    packs: Packs,
    index: Index,
    issuers: Sequence[str] = (),
    given: Answers,
    rule: int | str | None = None,
) -> Judgement:
    """Return the judgement, with its answer, for a question. Facts that are `given` count in place of the words.

    `rule` asks for a verdict on one rule alone: its clause id, or its number in the reply to the same words.
    """
    parsed = parse(words, question.as_of)
    question = parsed.dated_question(question)
    # A pack can be skipped only by facts that hold for every system that is tried.
    closed = len(parsed.systems) == 1 and not given and rule is None and parsed.cues.isdisjoint((WHICH, MOST_NODES))
    compiled = packs(question, parsed.deployment if closed else None)
    compiled = of_issuers(compiled, issuers) if issuers else compiled
    judgement = judge_question(parsed, compiled, question=question, given=given if rule is None else {})
    engine = judgement.answer or Answer(OPEN, "")
    vendors = {pack.pack.issuer for pack in compiled} if issuers else ()
    try:
        found = search(index, words, question, limit=HITS_MAX, issuers=vendors)
    except NoFullTextSearchError:
        found = Found(query_of(words), (), ())
    compiled = list(for_topics(compiled, parsed.deployment))
    answer = _chosen(engine, parsed, found, compiled=compiled, judgement=judgement, index=index, question=question)
    if rule is not None:
        clause = _clause_id(rule, answer)
        answer = answer._replace(passages=tuple(_rules((clause,), found, index=index, question=question)))
        judgement = judge_rule(clause, parsed, answer, query=found.query, compiled=compiled, question=question, given=given)
        return _with_unsigned(judgement, compiled)
    judgement = judgement._replace(answer=answer)
    return _with_unsigned(judgement if answer.kind in (RULES, PROCESS) else with_asked_rule(judgement), compiled)


def _with_unsigned(judgement: Judgement, compiled: Sequence[Compiled]) -> Judgement:
    """Name unsigned updates also in the answers that the engine did not make: lookups, single rules and lists of rules."""
    answer = judgement.answer
    if answer is None or answer.unsigned:
        return judgement
    shown = {rule.clause for rule in answer.passages}
    packs = [compiled_pack.pack for compiled_pack in compiled if compiled_pack.pack.unsigned and compiled_pack.skipped is None]
    used = [pack.id for pack in packs if pack.issuer in answer.involved or any(clause.id in shown for clause in pack.clauses)]
    if not used:
        return judgement
    return judgement._replace(answer=answer._replace(unsigned=tuple(dict.fromkeys(used)), headline=f"{answer.headline} ({UNSIGNED})"))


def _chosen(
    engine: Answer, parsed: Parsed, found: Found, *, compiled: Sequence[Compiled], judgement: Judgement, index: Index, question: Question
) -> Answer:
    passages = found.rules[:PASSAGES_MAX]
    recognised = is_recognised(engine, parsed, found, index) and not ignores_part_of_question(engine, judgement)
    findings = engine.findings if recognised else trusted_findings(engine, parsed, found, compiled=compiled, index=index)
    document = _procedure(found, recognised=recognised)
    is_asked = not found.query.is_long_post and findings == engine.findings and _failure_is_top_result(engine, found)
    allowed = _rules(_allowing_topics(engine, compiled)[:1], found, index=index, question=question)
    if (recognised or is_asked) and document is None and not found.documents:
        if asks_about_unused_rule(engine, parsed, found, index):
            return engine._replace(passages=passages, asked_about=passages[0].clause)
        if allowed and engine.findings and all(_is_end_of_support(finding, compiled) for finding in engine.findings):
            # Support has ended, which is not what the question is about.
            return engine._replace(passages=tuple(dict.fromkeys((*allowed, *passages)))[:PASSAGES_MAX], asked_about=allowed[0].clause)
        return engine._replace(passages=_deciding_first(engine, found, index=index, question=question))
    if not found.query.is_long_post and not found.documents:
        passages = tuple(dict.fromkeys((*passages[: LEADING - 1], *allowed, *passages)))[:PASSAGES_MAX]
    status = engine.status if recognised and document else _status(findings)
    kept = Answer(
        status,
        "",
        involved=engine.involved,
        findings=findings,
        understood=engine.understood,
        not_understood=engine.not_understood,
        read_on=engine.read_on,
        passages=passages,
        kind=RULES,
    )
    if document is not None:
        return _process(kept._replace(assumed=engine.assumed if recognised else ()), document, found, index=index, question=question)
    others = rules_of_documents(index, found.documents, found.query, question)
    headline = _HEADLINES.get(status, "Closest rules for your question (not a verdict)") if passages else "No rule matches your question"
    return kept._replace(headline=headline, more_rules=tuple(rule for rule in others if rule not in passages))


def _allowing_topics(engine: Answer, compiled: Sequence[Compiled]) -> list[str]:
    """Return the clauses that allow a topic of the question. Search may miss them among the words that it could not read."""
    parents = {
        clause.id: clause.part_of
        for compiled_pack in compiled
        if is_about_topics(compiled_pack.pack)
        for clause in compiled_pack.pack.clauses
    }
    return [parent for check in engine.fine if (parent := parents.get(check.clause))]


def _is_end_of_support(finding: Problem, compiled: Sequence[Compiled]) -> bool:
    return any(
        clause.id == finding.clause
        for compiled_pack in compiled
        if is_life_cycle(compiled_pack.pack)
        for clause in compiled_pack.pack.clauses
    )


def _deciding_first(engine: Answer, found: Found, *, index: Index, question: Question) -> tuple[Rule, ...]:
    """Return the closest rules of a verdict: the best match, then the rules that the system fails, then other matches."""
    deciding = _rules([finding.rule for finding in engine.findings], found, index=index, question=question)
    return tuple(dict.fromkeys((*found.rules[:1], *deciding, *found.rules)))[:PASSAGES_MAX]


def _rules(clauses: Sequence[str], found: Found, *, index: Index, question: Question) -> list[Rule]:
    """Return the rules with these ids, in their order, as search would show them."""
    try:
        entries = {entry.rule.clause: entry for entry in index.entries(index.numbers(clauses)).values()}
    except NoFullTextSearchError:
        return []
    return [as_shown(entries[clause], found.query, question) for clause in clauses if clause in entries]


def _failure_is_top_result(engine: Answer, found: Found) -> bool:
    """Return whether the engine's first failure is also a top search result. Unrecognised words cannot undo such a failure."""
    closest = {rule.clause for rule in found.rules[:LEADING]}
    return engine.status in (NOT_SUPPORTED, LIMITED) and engine.findings[0].rule in closest


def _status(findings: Sequence[Problem]) -> str:
    certain = {finding.status for finding in findings if finding.unless is None}
    return next((status for status in (NOT_SUPPORTED, LIMITED) if status in certain), OPEN)


def _procedure(found: Found, *, recognised: bool) -> str | None:
    """Return the document whose support procedure a question is about, `None` where it is about something else."""
    hits = found.hits
    named = [hit.entry.document for hit in hits if hit.entry.document in found.documents and hit.rule.stance == PROCESS]
    if len(named) > 1 and hits[0].entry.document == named[0] and not found.query.is_long_post:
        return named[0]
    leading = [hit for hit in hits[:LEADING] if hit.rule.stance == PROCESS]
    cues = word_list("support") if recognised else word_list("support") | word_list("parties")
    if not leading or cues.isdisjoint(words_of(found.query.text)):
        return None
    # Where the engine has an answer, or the text is a story, one good match is too little.
    is_clear = hits[0] in leading and (
        len(hits) < 2 or hits[0].score > CLEAR_LEAD * hits[1].score or not (recognised or found.query.is_long_post)
    )
    if len(leading) < 2 and not is_clear:
        return None
    # A document with several good matches beats one with a single slightly better match.
    seen: Counter[str] = Counter()
    scores = dict.fromkeys((hit.entry.document for hit in leading), 0.0)
    for hit in (hit for hit in hits if hit.entry.document in scores):
        scores[hit.entry.document] += hit.score / 4 ** seen[hit.entry.document]
        seen[hit.entry.document] += 1
    document = max(scores, key=scores.__getitem__)
    return document if hits[0] in leading or hits[0].entry.document == document else None


def _process(answer: Answer, document: str, found: Found, *, index: Index, question: Question) -> Answer:
    own = [hit for hit in found.hits if hit.entry.document == document]
    # The best matches of all are never lost, whichever policy they are from.
    passages = tuple(hit.rule for hit in found.hits if hit in own or hit in found.hits[: LEADING - 1])[:PASSAGES_MAX]
    whole = rules_of_documents(index, (document,), found.query, question)
    rest = [rule for rule in whole if (rule.stance == PROCESS or document in found.documents) and rule not in passages]
    return answer._replace(kind=PROCESS, headline=own[0].entry.procedure, passages=passages, more_rules=tuple(rest))


def _clause_id(rule: int | str, answer: Answer) -> str:
    text = str(rule).strip()
    if not text.isdecimal():
        return text
    if len(text) > 2 or not 1 <= int(text) <= len(answer.passages):
        hint = f"choose 1 to {len(answer.passages)}, or give a rule's id" if answer.passages else "give a rule's id"
        raise UsageError(f"the reply to this question has no rule {text}", None, hint)
    return answer.passages[int(text) - 1].clause
