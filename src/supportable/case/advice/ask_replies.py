"""Puts advice on a vendor's support at the top of the reply to a question in `supportable ask`.

`ask` first makes its ordinary `Reply`: a `decision` on the system, and a `frame` with the headline, notes and closest rules (`passages`).
Each public function here rewrites that reply for one kind of question:

- `with_advice`: about a demand, as in "Can Microsoft make us remove LifeKeeper from Exchange 2019?"
- `with_point_answer`: about one step of the vendor's procedure, as in "Will Microsoft try to reproduce an Exchange issue on
  LifeKeeper?"
- `with_table_hint`: about a demand that was not wholly understood.
"""

from collections.abc import Sequence
from itertools import chain

from supportable.answer.output.headline import as_sentence
from supportable.answer.parts import AskedDemand, Rule
from supportable.answer.status import LIMITED, NOT_SUPPORTED, PROCESS, VERDICT
from supportable.answer.steps.put_into_words import ReplyFrame
from supportable.ask.demands.kinds import DEMAND_WORDS, SUGGESTION, Demand
from supportable.ask.demands.named_products import find_components, list_system_names
from supportable.ask.demands.procedure_questions import ProcedureQuestion
from supportable.ask.demands.questions import find_asked_vendor, find_mood, is_suggestion
from supportable.ask.demands.support_words import find_demanding_vendor
from supportable.ask.demands.whole_text import split_report
from supportable.ask.replying.replies import Reply, withhold_verdict
from supportable.case.advice.advice import DemandAdvice, advise
from supportable.case.advice.advice_in_words import component_meant
from supportable.case.advice.asked_system import read_system
from supportable.case.advice.point_answers import answer_point
from supportable.case.advice.support_process import situation_of
from supportable.case.duties.ruling import Allowed
from supportable.case.letters.reply_phrases import questions_about
from supportable.case.printed_commands import case_command
from supportable.case.short_texts import first_words
from supportable.errors import SupportableError
from supportable.facts.component import CLUSTER_SERVICE
from supportable.policy.engine.compile import Compiled
from supportable.policy.question import PolicyQuery


def with_advice(reply: Reply, typed_text: str, demand: Demand, question: PolicyQuery, packs: Sequence[Compiled]) -> Reply:
    """Put the advice first in the reply to a question. The reply stays as it is if the words do not name enough for advice."""
    issuer = find_demanding_vendor(typed_text)
    try:
        system = read_system(reply, typed_text, question, packs)
        component = component_meant(system.named, system.reading, question, packs, issuer)
        advice = advise(
            system.reading,
            demand,
            question,
            packs,
            component=component,
            issuer=issuer,
            only_suggested=is_suggestion(typed_text),
            asked=find_mood(typed_text),
        )
    except SupportableError:
        return reply
    # A status is shown only if the whole question was read as a system. Its names alone may describe another one.
    decision = withhold_verdict(reply.decision, ())
    if system.is_read_whole:
        decision = decision._replace(status=reply.decision.status, problems=reply.decision.problems, assumed=reply.decision.assumed)

    kind = SUGGESTION if advice.act == SUGGESTION else demand
    # The printed command needs `--component` only to choose among several.
    component_option = component if advice.other_components else ""
    asked_demand = AskedDemand(kind, system.description, component_option, issuer)
    advice = advice._replace(headline=system.qualify(advice.headline))
    return Reply(reply.judgement, decision, _lead_with(advice, reply.frame, asked_demand))


def with_table_hint(reply: Reply, typed_text: str, question: PolicyQuery, packs: Sequence[Compiled]) -> Reply:
    """Add to the ordinary reply that a demand was only half read, and the command that shows all rulings."""
    description, _ = split_report(typed_text)
    try:
        names = read_system(reply, typed_text, question, packs).description
    except SupportableError:
        names = ""
    has_all_products = set(find_components(typed_text)) <= set(find_components(description))
    is_all_described = has_all_products and bool(list_system_names(description))
    system = description.rstrip(".") if is_all_described else list_system_names(names)
    note = f"Find support's demand among what it may and may not do: `{case_command('advise', system or 'SYSTEM')}`"
    # A "Yes" or "No" about the system would pass for a ruling.
    frame = reply.frame._replace(opening="", continues_opening=False, notes=(note, *reply.frame.notes), command_notes=(note,))
    return reply._replace(frame=frame)


def with_point_answer(reply: Reply, typed_text: str, point: ProcedureQuestion, question: PolicyQuery, packs: Sequence[Compiled]) -> Reply:
    """Head a vendor's procedure with the answer on one of its steps, and put that step first."""
    frame = reply.frame
    if frame.kind == VERDICT:
        return reply
    issuer = find_asked_vendor(typed_text)
    try:
        system = read_system(reply, typed_text, question, packs)
        component = component_meant(system.named, system.reading, question, packs, issuer)
        situation = situation_of(system.reading, question, packs, component=component, issuer=issuer)
    except SupportableError:
        return reply
    answer = answer_point(point, find_mood(typed_text), situation)
    is_ambiguous = bool(situation.other_components) and point is not ProcedureQuestion.HELPS
    if answer is None or is_ambiguous:
        return reply
    # The rule behind the answer moves to the top. If the search did not find it, the reply stays as it is.
    rules = sorted((*frame.passages, *frame.more_rules), key=lambda rule: rule.clause != answer.rule)
    if not rules or rules[0].clause != answer.rule:
        return reply
    count = len(frame.passages)
    frame = frame._replace(passages=tuple(rules[:count]), more_rules=tuple(rules[count:]))
    return reply._replace(frame=frame._replace(headline=system.qualify(answer.headline), kind=PROCESS))


def _write_command(asked_demand: AskedDemand) -> str:
    options = {"--demand": asked_demand.demand, "--component": asked_demand.component, "--issuer": asked_demand.issuer}
    given_options = [(option, value) for option, value in options.items() if value]
    return case_command("advise", asked_demand.words or "SYSTEM", *chain.from_iterable(given_options))


def _write_notes(advice: DemandAdvice, passages: Sequence[Rule]) -> list[str]:
    """Return the first source, what to reply, and what was left out."""
    notes = _cite_first_source(advice, passages)
    if advice.allowed is Allowed.DEPENDS:
        notes += [f"Or: {rule.text}" for rule in advice.rules[1:] if not rule.our_reading]
    questions = " ".join(questions_about(advice.act, advice.component or CLUSTER_SERVICE)[:2])
    opening = "Quote the source, and ask" if advice.allowed is Allowed.NO else "Offer to cooperate, and ask"
    notes.append(f"What to reply: {opening}: {questions}")
    if advice.not_understood:
        notes.append(f"Unchecked: {first_words(', '.join(advice.not_understood), 8)}.")
    return notes


def _cite_first_source(advice: DemandAdvice, passages: Sequence[Rule]) -> list[str]:
    """Return the sentence and the source of the first rule that has a document."""
    rule = next((rule for rule in (*advice.rules, *advice.related) if rule.document), None)
    if rule is None:
        return []
    if rule.our_reading:
        label = "Our reading: "
    elif advice.rules:
        label = ""
    else:
        label = "Related: "
    sentence = rule.text
    if not rule.our_reading and not rule.note:
        # `--full` lists the closest rules, and should show the same sentence.
        sentence = next((passage.text for passage in passages if passage.clause == rule.rule), rule.text)
    quotation = f'"{rule.quotation}" ' if rule.quotation else ""
    return [f"{label}{sentence}", f"Source: {quotation}({rule.document}, {rule.address})"]


def _lead_with(advice: DemandAdvice, frame: ReplyFrame, asked_demand: AskedDemand) -> ReplyFrame:
    """Return the advice as the frame of a reply, with the same closest rules."""
    failures = [f"The system: {as_sentence(advice.system)}"] if advice.status in (NOT_SUPPORTED, LIMITED) else []
    demand_note = f"The demand was read as: {DEMAND_WORDS[asked_demand.demand]}."
    findings = [] if advice.choices else _write_notes(advice, frame.passages)
    commands = [f"For {choice.name}, add `{choice.flags}` to the command below." for choice in advice.choices]
    commands.append(f"For the whole reply: `{_write_command(asked_demand)}`")
    return ReplyFrame(
        headline=advice.headline,
        kind=PROCESS,
        demand=asked_demand,
        notes=(demand_note, *findings, *failures, *commands),
        command_notes=tuple(commands),
        passages=frame.passages,
        more_rules=frame.more_rules,
    )
