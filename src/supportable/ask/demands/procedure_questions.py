"""Reads which step of a support procedure a yes-or-no question asks about: "Will support help with it?" is `ProcedureQuestion.HELPS`.

The subject and its first verb decide. A question with a negation or a choice is not classified, because "yes" could then mean either.
Questions about a demand are read in `questions`. A word's *categories* are the lists of `language/demands.yaml` that contain it.
"""

from collections.abc import Sequence
from enum import Enum, auto
from itertools import dropwhile

from supportable.ask.demands.named_products import find_components
from supportable.ask.demands.questions import AUXILIARIES, skip_to_verb, split_question
from supportable.ask.demands.support_words import categories_in, categories_of, words_after_support


class ProcedureQuestion(Enum):
    """What a question asks."""

    HELPS = auto()
    HELP_ENDS = auto()
    """Whether support helps, or stops helping, at a later stage."""
    REPRODUCES = auto()
    SUGGESTS_REMOVAL = auto()
    ASSISTS_WITH_VENDOR = auto()
    IS_LIAISON = auto()
    SUPPORT_ENGAGES_VENDOR = auto()
    CUSTOMER_ENGAGES_VENDOR = auto()


def find_procedure_question(text: str) -> ProcedureQuestion | None:
    """Return what the question in a text asks about support.

    >>> find_procedure_question("Will support help with it?").name, find_procedure_question("Will an update help?")
    ('HELPS', None)
    """
    main, circumstances = split_question(text)
    if categories_in(main[:1]).isdisjoint(AUXILIARIES):
        return None
    if "or" in main or "negation" in categories_in(main):
        return None
    if (predicate := words_after_support(main[1:])) is not None:
        return _find_supports_point(skip_to_verb(predicate), circumstances)
    # Otherwise the subject has to be the customer: "Do we have to ...?", "Can we get help from ...?".
    after_verb = [word for word in main[1:] if word != "the"]
    if not after_verb:
        return None
    subject, *predicate = after_verb
    if "customer" not in categories_of(subject):
        return None
    is_obliged = "must" in categories_in((main[0], *predicate[:2]))
    action = skip_to_verb(predicate)
    if is_obliged:
        return ProcedureQuestion.CUSTOMER_ENGAGES_VENDOR if _engages_vendor(action) else None
    if "get" in categories_in(action[:1]) and action[1:3] == ["help", "from"]:
        topic = words_after_support(action[3:])
        return None if topic is None else _find_supports_point(["help", *topic], circumstances)
    return None


def _find_supports_point(predicate: Sequence[str], circumstances: Sequence[str]) -> ProcedureQuestion | None:
    """Classify a question whose subject is support. `circumstances` are the words outside its main clause."""
    verb, rest = categories_in(predicate[:1]), categories_in(predicate[1:])
    is_later_stage = not categories_in(circumstances).isdisjoint(("cause", "cleared", "reproduce"))
    ends_something = "stop" in verb or ("refuse" in verb and is_later_stage)
    if ends_something and "help" in rest:
        return ProcedureQuestion.HELP_ENDS
    if "suggest" in verb and "remove" in rest:
        return ProcedureQuestion.SUGGESTS_REMOVAL
    if "reproduce" in verb:
        return ProcedureQuestion.REPRODUCES
    if "liaison" in verb or list(predicate[:3]) == ["point", "of", "contact"]:
        return ProcedureQuestion.IS_LIAISON
    if _engages_vendor(predicate):
        return ProcedureQuestion.SUPPORT_ENGAGES_VENDOR
    if "cooperate" in verb and _names_vendor(predicate[1:]):
        return ProcedureQuestion.ASSISTS_WITH_VENDOR
    if "troubleshoot" not in verb:
        return None
    topic = skip_to_verb(predicate[1:])
    if "cooperate" in categories_in(topic[:1]):
        return ProcedureQuestion.ASSISTS_WITH_VENDOR if _names_vendor(topic[1:]) else None
    # "Help us migrate" and "help with Acme" are not about an issue with the vendor's own product.
    introduces_issue = not topic or topic[0] in ("with", "on", "before", "without") or "troubleshoot" in categories_of(topic[0])
    is_other_task = predicate[0] in ("help", "assist") and not introduces_issue
    if is_other_task or _names_vendor(topic):
        return None
    return ProcedureQuestion.HELP_ENDS if is_later_stage or "cause" in rest else ProcedureQuestion.HELPS


def _engages_vendor(predicate: Sequence[str]) -> bool:
    return "engage" in categories_in(predicate[:1]) and _names_vendor(predicate[1:])


def _names_vendor(words: Sequence[str]) -> bool:
    """Whether the object that begins here is a third party or its product."""
    named = list(dropwhile(lambda word: word == "with" or categories_of(word) & {"filler", "ticket"}, words))
    if "other-vendor" in categories_in(named[:4]):
        return True
    return any(find_components(" ".join(named[:length]).title()) for length in (1, 2) if named)
