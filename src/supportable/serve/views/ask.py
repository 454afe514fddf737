"""The home page: a question such as "RHEL 9.6 Pacemaker cluster, 2 nodes, fencing off", and its answer.

Nothing is stored until the user saves the system as a deployment. All input is in the URL, so it can be bookmarked, shared and revisited:
`words` is the question, and `answers` has the user's replies to follow-up questions, as JSON. Without `words`, the page shows an
overview of the saved systems.
"""

import json
from contextlib import suppress
from dataclasses import replace
from functools import partial
from typing import Any

from starlette.responses import Response

from supportable.advisor import Advice
from supportable.answer.status import VERDICT
from supportable.ask.demands.questions import find_asked_demand
from supportable.case.advice import advice_forms, table_forms
from supportable.errors import SupportableError
from supportable.evidence.plain_values import Answers
from supportable.serve.storage.knowledge import has_facts
from supportable.serve.use_cases import deployments, questions
from supportable.serve.use_cases.ground_boxes import tick
from supportable.serve.use_cases.intake import read_sent_output
from supportable.serve.views.answer import FormTarget, answer_values
from supportable.serve.views.frame import go_to, show
from supportable.serve.views.overview import overview
from supportable.serve.web.calls import Call, Route, address
from supportable.serve.web.inputs import check_inputs

EXAMPLES = (
    "Exchange SE on Windows Server 2025, 4-node DAG on VMware",
    "SQL Server 2019 availability group on Windows Server 2016",
    "RHEL 9.6 Pacemaker cluster, 2 nodes, fencing off",
    "Which SQL Server runs on Windows Server 2025?",
    "Microsoft says we must remove Veritas before they help with Exchange. Can they?",
)
_QUESTION_INPUTS = (questions.WORDS, questions.ANSWERS, questions.AS_OF, questions.RULE)


def _home_page(call: Call) -> Response:
    has_question = bool(call.given.get("words"))
    has_new_reply = any(call.given.get(reply.name) for reply in (questions.FIELD, *questions.TICK_BOXES))
    if has_question and has_new_reply:
        # Move the reply into `answers`, so that the URL has one form for all of them.
        return _go_to_question(call, _make_advice(call).answers)
    values = _values_of_answer(call) if has_question else {"advice": None, "overview": overview(call)}
    save_fields = (deployments.NAME, deployments.owner_field(call))
    return show(call, "ask", examples=EXAMPLES, as_of=questions.AS_OF, save_fields=save_fields, given=call.given, **values)


def _go_to_question(call: Call, answers: Answers) -> Response:
    return go_to(words=call["words"], answers=json.dumps(answers), as_of=call["as_of"], rule=call["rule"])


def _make_advice(call: Call) -> Advice:
    """Answer the question. A typed reply can be read only once the follow-up question is known, so it takes a second round."""
    ask = partial(call.console.advisor.ask, call["words"], as_of=call["as_of"] or None, rule=call["rule"] or None)
    advice = ask(answers=questions.answers_of(call.given))
    typed = questions.typed_answer(call.given, advice)
    return ask(answers=questions.with_later_answers(advice.answers, typed)) if typed else advice


def _values_of_answer(call: Call) -> dict[str, Any]:
    advice = _make_advice(call)
    query = {name: call[name] for name in ("words", "as_of", "rule")}
    undo_links = []
    for text, other_answers in questions.answers_to_undo(advice.answers):
        encoded = json.dumps(other_answers) if other_answers else ""
        undo_links.append((text, address(**query, answers=encoded)))
    target = FormTarget("/", {**query, "answers": json.dumps(advice.answers)}, is_saved=False, output_action="/output")
    # A text that got no verdict may have been misread. It can be saved only if the answer lists the products it found (the `stack`).
    is_system = advice.answer.kind == VERDICT or bool(advice.answer.stack)
    can_save = is_system and not call["rule"] and has_facts(advice.judgement.deployment)
    return {
        **answer_values(call.console.advisor, advice, target),
        "undo_links": undo_links,
        "can_save": can_save,
        "asks_about_demand": find_asked_demand(call["words"]) is not None,
        **_advise_on_demand(call, advice),
    }


def _advise_on_demand(call: Call, advice: Advice) -> dict[str, Any]:
    """If the question is about a demand of a vendor's support ("remove Veritas"), return the values that show the full advice on it.

    If the kind of demand is not certain, they show the table of all kinds. Advice that has no reply to send to support is not shown.
    """
    asked = advice.answer.demand
    if not asked or not asked.words:
        return {}
    link = partial(address, "advice", words=asked.words, component=asked.component, issuer=asked.issuer, **tick(asked.grounds))
    about: dict[str, Any] = {"component": asked.component, "issuer": asked.issuer, "grounds": asked.grounds, "as_of": advice.answer.as_of}
    with suppress(SupportableError):
        if not asked.demand:
            return {"link": link, "table": call.console.advisor.list_rulings(asked.words, **about), "table_forms": table_forms}
        if asked.reply:
            # The answer's headline also names what was assumed.
            demand = call.console.advisor.advise(asked.words, asked.demand, **about)._replace(headline=advice.answer.headline)
            return {"link": link, "demand": demand, "forms": advice_forms}
    return {"link": link}


def _show_again(call: Call) -> Response:
    """After an invalid input, show the previous answer, if there was one."""
    try:
        return _home_page(replace(call, given=check_inputs(call.sent, _QUESTION_INPUTS, strict=False)))
    except SupportableError:
        return _home_page(call)


def _read_output(call: Call) -> Response:
    """Read pasted command output as the reply to a follow-up question."""
    earlier = questions.answers_of(call.given)
    advice = call.console.advisor.ask(call["words"], answers=earlier, as_of=call["as_of"] or None, rule=call["rule"] or None)
    answers = questions.with_later_answers(advice.answers, read_sent_output(call, advice).require_answers())
    return _go_to_question(call, answers)


def _save(call: Call) -> Response:
    return go_to("deployments", deployments.create(call).id)


ROUTES = (
    Route(
        "GET /",
        _home_page,
        (*_QUESTION_INPUTS, *questions.TICK_BOXES, questions.FREE_TEXT_ANSWER, questions.FIELD, questions.VALUE),
        show_again=_show_again,
    ),
    Route("POST /output", _read_output, (*_QUESTION_INPUTS, questions.FIELD, questions.OUTPUT), needs="read", show_again=_show_again),
    Route("POST /", _save, (questions.WORDS, questions.ANSWERS, deployments.NAME, deployments.OWNER), show_again=_show_again),
)
