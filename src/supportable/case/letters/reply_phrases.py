"""The sentences that the customer's letters and the replies of `advise` share: what support did, and the questions about it.

`{component}` is the third party's product that the case is about, and `{maker}` its vendor.

>>> from supportable.facts.component import CLUSTER_SERVICE
>>> what_support_did("request-removal", CLUSTER_SERVICE)
'asked us to remove the cluster service'
"""

from supportable.case.duties.actions import REFERRAL, REMOVAL, REPRODUCTION, REQUEST_UPDATE, act_words, demand_kind_of
from supportable.case.short_texts import first_words
from supportable.facts.component import Component

REMOVAL_AS_CONDITION = "require-removal-for-help"
COOPERATION = "We want to help find the cause. To plan the next step, we have these questions:"
ON_WHAT_TERMS = "We understand that our release is outside its regular support period. On what terms can you help?"

_ACTION_PHRASES = {
    REMOVAL_AS_CONDITION: "made the removal of {component} a condition for further help",
    "request-removal": "asked us to remove {component}",
    "suggest-removal": "suggested that we remove {component}",
    "request-reproduction": "asked us to reproduce the issue without {component}",
    "require-reproduction": "required us to reproduce the issue without {component}",
    "refuse-help": "declined to help",
    "end-help": "ended your help",
    "refuse-to-assist-with-vendor": "declined to assist us in working with {maker}",
    REQUEST_UPDATE: "asked us to install an update",
}
_ACTION_PHRASES_FOR_DISABLING = {
    **_ACTION_PHRASES,
    REMOVAL_AS_CONDITION: "made disabling {component} a condition for further help",
    "request-removal": "asked us to disable {component}",
}

_FINDINGS = "Which findings point to {component}?"
_SMALLER_STEP = "Would a smaller step be enough, such as a test on one node or a change to its settings?"
_SMALLER_STEP_FOR_SCANNERS = "Would a smaller step be enough, such as exclusions or a test on one node?"
_HOW_LONG = "For how long would it have to be removed?"
_HOW_LONG_DISABLED = "For how long would it have to be disabled?"
_WORK_WITH_MAKER = "Will you work with {maker} if we have a case open with them?"
_QUESTIONS: dict[str, tuple[str, ...]] = {
    REMOVAL: (_FINDINGS, _SMALLER_STEP, _HOW_LONG, _WORK_WITH_MAKER),
    REPRODUCTION: (_FINDINGS, _SMALLER_STEP, "For how long should the test run?", _WORK_WITH_MAKER),
    REFERRAL: ("Which findings should we pass on to {maker}?", "Can we come back to you with their results?", _WORK_WITH_MAKER),
    REQUEST_UPDATE: (
        "Which release or update do we need?",
        "Does it contain a fix that concerns this issue?",
        "Would a test on one node or on a test system be enough at first?",
        "Can the analysis continue until we have installed it?",
    ),
}
_GENERAL_QUESTIONS = ("What is the reason for this decision?", "What would we have to change or show for you to continue?")


def what_support_did(act: str, component: Component, *, only_disabling: bool = False) -> str:
    """Return an action of the provider as the rest of a sentence that begins with "you"."""
    phrases = _ACTION_PHRASES_FOR_DISABLING if only_disabling else _ACTION_PHRASES
    phrase = "referred us to {maker}" if demand_kind_of(act) == REFERRAL else phrases.get(act)
    return component.fill(phrase) if phrase else f"chose to {first_words(act_words(act, component), 15)}"


def questions_about(act: str, component: Component, *, has_offer: bool = False, only_disabling: bool = False) -> tuple[str, ...]:
    """Return the customer's cooperative questions about an action of the provider. They claim nothing about its policy."""
    questions = _QUESTIONS.get(demand_kind_of(act) or act, _GENERAL_QUESTIONS)
    if has_offer:
        questions = tuple(question for question in questions if question != _SMALLER_STEP)
    if only_disabling:
        questions = tuple(_HOW_LONG_DISABLED if question == _HOW_LONG else question for question in questions)
    if "antivirus" in component.kinds:
        questions = tuple(_SMALLER_STEP_FOR_SCANNERS if question == _SMALLER_STEP else question for question in questions)
    return tuple(map(component.fill, questions))
