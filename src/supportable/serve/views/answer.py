"""Advice -> what `answer.html.jinja` shows of it, for a question and for a kept deployment alike."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from supportable.advisor import Advice
from supportable.answer.servers import servers_of
from supportable.serve.asking import SAID
from supportable.serve.policies import Policies
from supportable.serve.web.calls import Call, address


def answer_values(call: Call, advice: Advice) -> dict[str, Any]:
    """Return the values of the template; each choice of the next question carries all answers as they are after it."""
    question, *later = advice.questions or (None,)
    said = [(one.text, one.text) for one in question.choices] if question else []
    return {
        "advice": advice,
        "servers": servers_of(advice.judgement.deployment),
        "question": question,
        "later": list(dict.fromkeys(one.text for one in later if one)),
        "choices": [(text, {**advice.answers, **question.read(one)}) for text, one in (*said, ("Nobody knows", None))] if question else [],
        "said": SAID._replace(label="Or in your words" if said else SAID.label),
        "sources": list(_sources(call.console.policies, advice)),
    }


def _sources(policies: Policies, advice: Advice) -> Iterator[dict[str, Any]]:
    seen = set()
    answer = advice.answer
    names = [one.clause for part in (answer.findings, answer.silent, answer.fine) for one in part]
    for name in (*names, *(name for one in answer.contradictions for name in (one.prevailing, one.yielding))):
        if name in policies.pack_of:
            pack = policies.packs[policies.pack_of[name]]
            cited = policies.clause(name)["document"]
            if cited not in seen:
                seen.add(cited)
                yield {**next(one for one in pack["documents"] if one["id"] == cited), "rule": f"{address('policies', pack['id'])}#{name}"}
