"""Generated cases: the duties of KB 810986, and random sequences of commands."""

from functools import lru_cache

from hypothesis import strategies as st

from shipped import shipped_packs
from supportable import judge
from supportable.case.duties.case_policy import CasePolicy, duties_of
from supportable.case.duties.rules import ATTRIBUTIONS, EFFORT_OUTCOMES, Duty
from supportable.case.duties.ruling import ruling_on
from supportable.case.log.act_names import acts_of
from supportable.case.log.command_types import CloseCase, PerformAct, RecordEntry, RecordTrials
from supportable.case.log.commands import make_event, make_opening_event
from supportable.case.log.events import Event
from supportable.case.log.ledger import Environment
from supportable.facts.component import CLUSTER_SERVICE
from supportable.facts.deployment import deployment_of
from supportable.facts.fact import Known
from supportable.policy.load import prepare

SINCE = "2009-03-02T09:00:00Z"
FULL = Environment("lab", "reference", "lab", "a" * 64, "full")
PARTS = Environment("parts", "reference", "parts", "b" * 64, "limited")
SUBJECT = Environment("mail", "subject", "mail", "c" * 64, "limited")


@lru_cache
def duties(release: str = "2007", service: str = "veritas-cluster-server") -> tuple[Duty, ...]:
    """The duties of KB 810986 for an Exchange cluster."""
    facts = {"workload.product": "exchange-server", "workload.release": release, "cluster.service": service}
    deployment = deployment_of("mail", {name: Known(value) for name, value in facts.items()})
    packs = shipped_packs()
    verdict = judge(deployment, packs, documents=["KB810986"])[0]
    return duties_of(verdict, deployment, CasePolicy("microsoft", tuple(prepare(packs, ["KB810986"]))))


def objections(duties, state, party, act, component=CLUSTER_SERVICE):
    """The objections of the ruling on an action."""
    return ruling_on(duties, state, act, component, party).objections


def opened(related: str = "yes") -> tuple[Event, ...]:
    """The log of a new case."""
    return (make_opening_event("c", SINCE, {"title": "x", "related": related, "when": SINCE}),)


def at(minute: int) -> str:
    """A time some minutes after the opening."""
    return f"2009-03-02T{10 + minute // 60:02}:{minute % 60:02}:00Z"


def recorded(log, *commands, duties_of_case=None):
    """The log after these commands, each recorded at its own time."""
    for command in commands:
        log = (*log, make_event(log, duties_of_case if duties_of_case is not None else duties(), command, "2009-04-01T00:00:00Z"))
    return log


PARTIES = ("support-provider", "customer", "cluster-vendor")


@lru_cache
def commands(minute: int):
    """One command of any kind."""
    when = st.just(at(minute))
    acts = st.sampled_from([(party, act) for party in PARTIES for act in acts_of(party, duties())])
    return st.one_of(
        st.builds(lambda act, text: PerformAct(*act, at(minute), text), acts, st.text()),
        st.builds(
            lambda name, outcome: RecordEntry("effort", "support-provider", at(minute), {"effort": name, "outcome": outcome}),
            st.sampled_from(["restart", "update"]),
            st.sampled_from(EFFORT_OUTCOMES),
        ),
        st.builds(
            lambda attribution, basis: RecordEntry(
                "attribution", "support-provider", at(minute), {"attribution": attribution, "basis": basis}
            ),
            st.sampled_from(ATTRIBUTIONS),
            st.sampled_from(["", "a dump"]),
        ),
        st.sampled_from(["yes", "no", "unknown"]).map(lambda answer: RecordEntry("related", "customer", at(minute), {"related": answer})),
        st.sampled_from(["vendor", "change", "note"]).map(lambda what: RecordEntry(what, "customer", at(minute), {"text": "y"})),
        st.builds(
            RecordTrials,
            st.sampled_from([FULL, PARTS, SUBJECT]),
            st.sampled_from(["appeared", "not-appeared", "no-outcome"]),
            st.just("support-provider"),
            when,
            st.sampled_from([1, 3, 29]),
        ),
    )


@st.composite
def logs(draw, least: int = 0):
    """A log of a few commands, perhaps closed."""
    log = opened(draw(st.sampled_from(["yes", "no", "unknown"])))
    for minute in range(draw(st.integers(least, 12))):
        log = recorded(log, draw(commands(minute)))
    if draw(st.booleans()):
        end = draw(st.sampled_from(["resolved", "referred", "unresolved"]))
        log = recorded(log, CloseCase(end, "support-provider", at(100)))
    return log
