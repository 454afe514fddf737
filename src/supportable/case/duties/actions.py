"""The actions that the parties of a support case can take: the vendor's support (the "provider"), the customer, and other vendors.

Many actions concern a "component", the third-party product that the case is about. Policies and logs name an action by its id, which
`ACTS` describes. For the usual demands of support, users type a shorter word:

>>> ACT_BY_DEMAND["remove"], act_words(ACT_BY_DEMAND["remove"], CLUSTER_SERVICE._replace(product="Acme HA"))
('request-removal', 'request removal of Acme HA')

A rule of a policy (a "clause") may name other actions. These can be recorded too, and are checked against that clause only.
"""

from typing import NamedTuple

from supportable.facts.component import CLUSTER_SERVICE, Component
from supportable.policy.engine.clauses import VENDORS, Clause

PROVIDER, CUSTOMER = "support-provider", "customer"
HELP = "help-troubleshoot"
REPRODUCE = "reproduce-without-component"
WORK_TOGETHER = "work-with-vendor"
ASSIST = "assist-customer-with-vendor"
REFUSE_TO_ASSIST = "refuse-to-assist-with-vendor"
WITH_OTHER_VENDOR = (ASSIST, REFUSE_TO_ASSIST, "act-as-primary-liaison")
"""Actions which show by themselves that the customer deals with the other vendor."""
REQUEST_UPDATE = "request-update"
REMOVAL_REQUESTS = ("request-removal", "suggest-removal", "require-removal-for-help")
REPRODUCTION_REQUESTS = ("request-reproduction", "require-reproduction")
REFERRAL, REMOVAL, REPRODUCTION = KINDS_OF_DEMAND = ("referral", "removal", "reproduction")
_DEMAND_KIND_BY_ACT = dict.fromkeys(REMOVAL_REQUESTS, REMOVAL) | dict.fromkeys(REPRODUCTION_REQUESTS, REPRODUCTION)
ONGOING_ACTS = (HELP, ASSIST)
"""Actions that are not finished by doing them once."""

ACT_BY_DEMAND = {
    "remove": "request-removal",
    "remove-before-help": "require-removal-for-help",
    "reproduce": "request-reproduction",
    "refer": "refer-to-vendor",
    "refuse": "refuse-help",
    "update": REQUEST_UPDATE,
}
"""The word that users see and type for each kind of demand, with the provider's action that packs and logs have for it."""


class Act(NamedTuple):
    """What is known about an action."""

    words: str
    """Its description, in which `{component}` and `{maker}` stand for the third-party product and its vendor."""
    parties: tuple[str, ...]
    burdens: bool = False
    """Whether it burdens the customer, and so needs a clause that allows it."""
    refuses: str = ""
    """The action that it refuses, if any."""
    implied_by: tuple[str, ...] = ()
    """Stronger actions whose permission includes it: whoever may request a removal may also suggest it."""
    of_component: bool = False
    """Whether it concerns one component, and not the whole case."""


def _component_act(words: str, party: str, *, burdens: bool = False, refuses: str = "", implied_by: tuple[str, ...] = ()) -> Act:
    return Act(words, (party,), burdens, refuses, implied_by, of_component=True)


_SUPPORTING_PARTIES = (PROVIDER, *VENDORS)
_REFERRALS = {
    f"refer-to-{party}": Act(f"refer the customer to the {party.replace('-', ' ')}", _SUPPORTING_PARTIES, burdens=True, of_component=True)
    for party in VENDORS
}

ACTS: dict[str, Act] = {
    HELP: Act("help troubleshoot the issue", _SUPPORTING_PARTIES),
    "reproduce-issue": Act("try to reproduce the issue independently", _SUPPORTING_PARTIES),
    "give-troubleshooting-information": Act("provide troubleshooting information", _SUPPORTING_PARTIES),
    ASSIST: _component_act("assist the customer in working with {maker}", PROVIDER),
    "act-as-primary-liaison": _component_act("act as the primary liaison between the customer and {maker}", PROVIDER),
    WORK_TOGETHER: _component_act("investigate the issue together with {maker}", PROVIDER),
    "suggest-removal": _component_act("suggest removing {component}", PROVIDER, burdens=True, implied_by=("request-removal",)),
    "request-removal": Act("request removal of {component}", _SUPPORTING_PARTIES, burdens=True, of_component=True),
    "require-removal-for-help": _component_act("make removal of {component} a precondition for help", PROVIDER, burdens=True),
    "request-reproduction": _component_act(
        "request that the issue be reproduced without {component}", PROVIDER, burdens=True, implied_by=("require-reproduction",)
    ),
    "require-reproduction": _component_act("require that the issue be reproduced without {component}", PROVIDER, burdens=True),
    **_REFERRALS,
    "refer-to-support-provider": Act("refer the customer to the support provider of the application", VENDORS, burdens=True),
    "refuse-help": Act("refuse to help", _SUPPORTING_PARTIES, burdens=True, refuses=HELP),
    "end-help": Act("stop helping without a referral", _SUPPORTING_PARTIES, burdens=True, refuses=HELP, implied_by=("refuse-help",)),
    REFUSE_TO_ASSIST: _component_act("refuse to assist with {maker}", PROVIDER, burdens=True, refuses=ASSIST),
    REQUEST_UPDATE: Act("request an update of its own product", (PROVIDER,), burdens=True, implied_by=("refuse-help",)),
    "request-validation-run": Act("request a run of the validation tests", (PROVIDER,), burdens=True),
    "request-validation-report": Act("request the validation report", (PROVIDER,), burdens=True),
    "ask-for-information": Act("ask for troubleshooting information", (CUSTOMER,)),
    "remove-cluster-service": _component_act("remove {component}", CUSTOMER),
    "remove-component": _component_act("remove {component}", CUSTOMER),
    "restore-component": _component_act("restore {component}", CUSTOMER),
    "decline-removal": _component_act("decline to remove {component}", CUSTOMER),
    REPRODUCE: _component_act("try to reproduce the issue without {component}", CUSTOMER),
    "engage-vendor": _component_act("engage {maker}", CUSTOMER),
    "contact-hardware-vendor": Act("contact the hardware vendor", (CUSTOMER,)),
    "validate-cluster": Act("run the validation tests", (CUSTOMER,)),
    "change-deployment": Act("change the deployment to a supported configuration", (CUSTOMER,)),
}

_CLUSTER_SERVICE_ACTS = (
    "suggest-removal", "request-removal", "require-removal-for-help", "remove-cluster-service", CLUSTER_SERVICE.referral,
)  # fmt: skip
"""Actions that refer to the cluster service when their duty names no kind of component."""


def act_words(act: str, component: Component = CLUSTER_SERVICE) -> str:
    """Describe an action as an infinitive phrase.

    >>> act_words("request-removal"), act_words("license-each-node")
    ('request removal of the cluster service', 'license each node')
    """
    if act == component.referral:
        return f"refer the customer to {component.vendor}"
    named_component = component._replace(maker="the other vendor") if component == CLUSTER_SERVICE else component
    return named_component.fill(ACTS[act].words) if act in ACTS else act.replace("-", " ")


def refers_to_vendor(act: str) -> bool:
    """Whether an action refers the customer to another vendor."""
    return act.startswith("refer-to-") and act.endswith("-vendor")


def is_burden(act: str) -> bool:
    """Whether an action is known to burden the customer."""
    return act in ACTS and ACTS[act].burdens


def refused_by(act: str) -> str:
    """Return the action that this one refuses, as "refuse-help" refuses to help, or "" if it is no refusal."""
    return ACTS[act].refuses if act in ACTS else ""


def is_harmless(act: str) -> bool:
    """Whether an action is known to burden nobody. One that only a policy names, and `ACTS` does not, might be a burden."""
    return act in ACTS and not ACTS[act].burdens


def demand_kind_of(act: str) -> str:
    """Return what an act asks of the customer: a referral, removal or reproduction; else ""."""
    return REFERRAL if refers_to_vendor(act) else _DEMAND_KIND_BY_ACT.get(act, "")


def act_for(act: str, component: Component) -> str:
    """Resolve a generic action name to the name used for this component.

    >>> act_for("refer-to-vendor", CLUSTER_SERVICE), act_for("remove-component", CLUSTER_SERVICE)
    ('refer-to-cluster-vendor', 'remove-cluster-service')
    """
    if act == "refer-to-vendor":
        return component.referral
    return "remove-cluster-service" if act == "remove-component" and component.id == CLUSTER_SERVICE.id else act


def word_for(party: str, act: str, component: Component) -> str:
    """Return what a user types for an action.

    >>> word_for(PROVIDER, "refer-to-cluster-vendor", CLUSTER_SERVICE), word_for(CUSTOMER, "engage-vendor", CLUSTER_SERVICE)
    ('refer', 'engage-vendor')
    """
    if act == act_for("remove-component", component):
        return "remove-component"
    word_by_act = {act_for(name, component): word for word, name in ACT_BY_DEMAND.items()}
    return word_by_act.get(act, act) if party == PROVIDER else act


def list_demands(component: Component | None) -> dict[str, str]:
    """Return the usual demands of support by their generic names, each with its action for this component."""
    if component is None:
        return {name: name for name in ("refuse-help", REQUEST_UPDATE)}
    removals = ("require-removal-for-help", "request-removal", "suggest-removal")
    names = ("refuse-help", *removals, "refer-to-vendor", "request-reproduction", REQUEST_UPDATE)
    return {name: act_for(name, component) for name in names}


def applies_to(act: str, component: Component) -> bool:
    """Whether an action can apply to a component. Referrals and removals are specific to its kind."""
    if act in _REFERRALS:
        return act == component.referral
    if act in ("remove-cluster-service", "remove-component"):
        return act == act_for("remove-component", component)
    return True


def duty_for(clause: Clause, component: Component) -> Clause | None:
    """Adapt a duty to a component, or return `None` if it concerns another product or kind of component."""
    kinds = clause.components
    if not kinds:
        kinds = CLUSTER_SERVICE.kinds if clause.act in _CLUSTER_SERVICE_ACTS else component.kinds
    if set(kinds).isdisjoint((component.id, *component.kinds)):
        return None
    return clause._replace(act=act_for(clause.act, component))


def concerns_a_case(duty: Clause) -> bool:
    """Whether a duty is about dealings with support. Packs also state duties of running a system, which no case changes."""
    has_conditions = bool(duty.when or duty.until)
    return has_conditions or bool(duty.components) or duty.act in ACTS
