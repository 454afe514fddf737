"""Puts advice on a vendor's support at the top of the reply to a question in `supportable ask`.

`ask` first makes its ordinary `Reply`: a `decision` on the system, and a `frame` with the headline, notes and closest rules (`passages`).
Each public function here rewrites that reply for one kind of question:

- `with_advice`: about a demand, as in "Can Microsoft make us remove LifeKeeper from Exchange 2019?"
- `with_point_answer`: about one step of the vendor's procedure, as in "Will Microsoft try to reproduce an Exchange issue on
  LifeKeeper?"
- `with_table`: about a demand that was not wholly understood, as in "Microsoft wants LifeKeeper gone from our Exchange SE".
"""

from collections.abc import Sequence
from itertools import chain

from supportable.answer.output.headline import as_sentence
from supportable.answer.parts import AskedDemand, Rule
from supportable.answer.status import LIMITED, NOT_SUPPORTED, PROCESS, VERDICT
from supportable.answer.steps.put_into_words import ReplyFrame
from supportable.ask.demands.kinds import DEMAND_WORDS, SUGGESTION, Demand
from supportable.ask.demands.procedure_questions import ProcedureQuestion
from supportable.ask.demands.questions import find_asked_vendor, find_mood, find_reported_demand, find_stated_grounds, is_suggestion
from supportable.ask.demands.support_words import find_demanding_vendor
from supportable.ask.replying.procedures import LEADING_HITS
from supportable.ask.replying.replies import Reply, withhold_verdict
from supportable.ask.text.posts import is_asking, sentences_of
from supportable.case.advice.advice import DemandAdvice, advise
from supportable.case.advice.advice_forms import ground_notes
from supportable.case.advice.advice_in_words import component_meant
from supportable.case.advice.asked_system import read_system
from supportable.case.advice.point_answers import answer_point
from supportable.case.advice.reported import read_report
from supportable.case.advice.support_process import situation_of
from supportable.case.advice.table import DemandTable, make_table
from supportable.case.advice.table_forms import remarks
from supportable.case.duties.ruling import Allowed
from supportable.case.printed_commands import case_command
from supportable.case.short_texts import first_words
from supportable.errors import SupportableError
from supportable.evidence.read import Reading
from supportable.facts.field_names import CLUSTER_SOFTWARE
from supportable.facts.third_party import components_of
from supportable.policy.engine.compile import Compiled
from supportable.policy.question import PolicyQuery
from supportable.policy.tables.products import is_added_cluster_software


def with_advice(reply: Reply, typed_text: str, demand: Demand, question: PolicyQuery, packs: Sequence[Compiled]) -> Reply:
    """Put the advice first in the reply to a question. The reply stays as it is if the words do not name enough for advice."""
    issuer = find_demanding_vendor(typed_text)
    is_asked = any(map(is_asking, sentences_of(typed_text)))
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
            asked=find_mood(typed_text) if is_asked else None,
            grounds=find_stated_grounds(typed_text),
        )
    except SupportableError:
        return reply
    if advice.allowed is Allowed.UNKNOWN and not (is_asked or advice.component or advice.choices):
        return reply  # "Microsoft told us to update SQL Server 2016": no rule is about that, but there is a verdict on the system.
    kind = SUGGESTION if advice.act == SUGGESTION else demand
    # The printed command needs `--component` only to choose among several.
    component_option = component if advice.other_components else ""
    asked_demand = AskedDemand(kind, system.description, component_option, issuer, advice.grounds, advice.reply)
    advice = advice._replace(headline=system.qualify(advice.headline))
    notes = [f"The demand was read as: {DEMAND_WORDS[kind]}.", *ground_notes(advice), *_write_notes(advice, reply.frame.passages)]
    offer = "If support gave a reason, add `--ground` to" if advice.allowed is Allowed.DEPENDS else "For all rules and steps"
    return _lead_with(reply, system.reading, advice, notes, asked_demand, f"{offer}: `{_write_command(asked_demand)}`")


def with_table(reply: Reply, typed_text: str, question: PolicyQuery, packs: Sequence[Compiled]) -> Reply:
    """Put the rulings on all kinds of demand first in a reply, which stays as it is if no rule is about a product of its system."""
    grounds = find_stated_grounds(typed_text)
    try:
        report = read_report(typed_text, question, packs, for_table=True)
        table = make_table(report.reading, question, packs, component=report.component, issuer=report.issuer, grounds=grounds)
    except SupportableError:
        return reply
    likely_demand = SUGGESTION if is_suggestion(typed_text) else find_reported_demand(typed_text)
    # "Microsoft says that SQL Server 2022 on VMware needs more memory" may be no demand at all, and keeps its verdict.
    is_about_cluster = is_added_cluster_software(report.reading.deployment.values.get(CLUSTER_SOFTWARE))
    is_surely_about_support = bool(likely_demand) or reply.frame.kind == PROCESS or is_about_cluster
    # "They told us to remove it. What if we say no?": the rules that search found may answer what the table does not.
    has_question = reply.frame.kind != VERDICT and any(map(is_asking, sentences_of(typed_text)))
    asks_to_choose = bool(table.choices) and (bool(likely_demand) or not has_question)
    if not (is_surely_about_support and (table.known or asks_to_choose)):
        return reply
    component_option = report.component if table.other_components else ""
    asked_demand = AskedDemand("", report.description, component_option, report.issuer, grounds)
    on_support = [rule for rule in reply.frame.passages[:LEADING_HITS] if reply.frame.kind == PROCESS or rule.address in table.sources]
    notes = [f"Closest rule: {rule.text}" for rule in on_support if has_question]
    notes += [*(f"`{row.demand}`: {row.text}" for row in table.known), " ".join(table.notes), *remarks(table)]
    notes += [f"Source: {address}" for address in table.sources]
    example = asked_demand._replace(demand=table.choose_example(likely_demand))
    offer = f"For a reply to send, choose what support told you, as in: `{_write_command(example)}`"
    return _lead_with(reply, report.reading, table, notes, asked_demand, offer)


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
    given_options += [("--ground", ground) for ground in asked_demand.grounds]
    return case_command("advise", asked_demand.words or "SYSTEM", *chain.from_iterable(given_options))


def _write_notes(advice: DemandAdvice, passages: Sequence[Rule]) -> list[str]:
    """Return the first source, what was left out, and what is wrong with the system."""
    notes = []
    if first := next((rule for rule in (*advice.rules, *advice.related) if rule.document), None):
        label = "" if advice.rules else "Related: "
        quotation = f'"{first.quotation}" ' if first.quotation else ""
        # `--full` lists the closest rules, and should show the same sentence.
        sentence = next((passage.text for passage in passages if passage.clause == first.rule and not first.note), first.text)
        notes.append(f"Our reading: {first.text}" if first.our_reading else f"{label}{sentence}")
        notes.append(f"Source: {quotation}({first.document}, {first.address})")
    if advice.allowed is Allowed.DEPENDS:
        notes += [f"Or: {rule.text}" for rule in advice.rules[1:] if not rule.our_reading]
    if advice.not_understood:
        notes.append(f"Unchecked: {first_words(', '.join(advice.not_understood), 8)}.")
    if advice.status in (NOT_SUPPORTED, LIMITED):
        notes.append(f"The system: {as_sentence(advice.system)}")
    return notes


def _lead_with(
    reply: Reply, reading: Reading, advice: DemandAdvice | DemandTable, notes: Sequence[str], asked_demand: AskedDemand, offer: str
) -> Reply:
    """Return a reply that is headed by advice on the system in `reading`, with the same closest rules. `offer` has the next command."""
    commands = (*(f"For {choice.name}, add `{choice.flags}` to the command below." for choice in advice.choices), offer)
    frame = ReplyFrame(advice.headline, kind=PROCESS, demand=asked_demand, notes=(*filter(None, notes), *commands), command_notes=commands)
    frame = frame._replace(passages=reply.frame.passages, more_rules=reply.frame.more_rules)
    whole, shown = reply.decision, withhold_verdict(reply.decision, ())
    # The ordinary reply may have taken "remove Veeam" for a system without Veeam. Its findings are then about another system.
    if set(components_of(reading.deployment)) <= set(components_of(reply.judgement.deployment)):
        shown = shown._replace(status=whole.status, problems=whole.problems, assumed=whole.assumed, stack=whole.stack, ends=whole.ends)
    return Reply(reply.judgement, shown, frame)
