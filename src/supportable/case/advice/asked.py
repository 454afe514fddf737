"""Lets the reply of `supportable ask` begin with advice, if the question is about what a vendor's support may do.

That is a demand ("Can Microsoft make us remove LifeKeeper from Exchange 2019?"), or one step of the vendor's procedure ("Will Microsoft
try to reproduce an Exchange issue on LifeKeeper?"). The reply to any other question stays as it is.
"""

from collections.abc import Callable, Sequence

from supportable.ask.demands.procedure_questions import ProcedureQuestion, find_procedure_question
from supportable.ask.demands.questions import find_asked_demand, find_required_demand
from supportable.ask.replying.replies import Reply
from supportable.evidence.names.typed_secrets import redact_typed
from supportable.policy.engine.compile import Compiled
from supportable.policy.question import PolicyQuery
from supportable.search.query import TEXT_MAX


def with_demand_advice(reply: Reply, typed_text: str, question: PolicyQuery, packs: Callable[[PolicyQuery], Sequence[Compiled]]) -> Reply:
    """Return the reply of `ask` to the words, led by the advice where there is any. `packs` returns all packs for a date."""
    text = " ".join(redact_typed(typed_text)[:TEXT_MAX].split())
    asked = find_procedure_question(text) or find_required_demand(text) or find_asked_demand(text)
    if asked is None:
        return reply
    # The rules of a case take long to load, and other questions do not need them.
    from supportable.ask.demands.whole_text import read_asked_demand
    from supportable.case.advice.ask_replies import with_advice, with_point_answer, with_table_hint

    dated_question = question._replace(as_of=reply.decision.as_of)
    if isinstance(asked, ProcedureQuestion):
        return with_point_answer(reply, text, asked, dated_question, packs(dated_question))
    if demand := find_required_demand(text) or read_asked_demand(text):
        return with_advice(reply, text, demand, dated_question, packs(dated_question))
    return with_table_hint(reply, text, dated_question, packs(dated_question))
