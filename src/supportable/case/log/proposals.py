"""A proposal: the next step of a support case, before `next_step` adds the case's id to its commands. Also the most common proposals, and
the options that a step gains: one that requests a removal, for example, also offers the letter that writes the request.

>>> propose_closing("resolved", "the issue is resolved").command
('close', '--end', 'resolved')

The provider is the vendor whose support handles the case, and a component is a third party's product that may cause the issue.
"""

from collections.abc import Sequence
from typing import NamedTuple

from supportable.case.duties.actions import CUSTOMER, PROVIDER, REFERRAL, act_words, demand_kind_of
from supportable.case.log.ledger import Ledger
from supportable.facts.component import Component

TRIAL_COMMAND = ("trial", "LAB", "--outcome", "not-appeared")


class ProposedOption(NamedTuple):
    """One of the commands that a step offers. `words` say when to use it."""

    words: str
    command: tuple[str, ...]


class Proposal(NamedTuple):
    """Who should do what next, and the command that records it: a verb and the words that follow the case's id.

    `since` is when the wait began, and `until` the due date. `other_command` records the other choice, where there are two.
    """

    party: str
    words: str
    command: tuple[str, ...]
    since: str = ""
    until: str = ""
    other_command: tuple[str, ...] = ()
    is_objection: bool = False
    options: tuple[ProposedOption, ...] = ()


def offer_letter(kind: str, words: str = "") -> ProposedOption:
    """Offer the command that writes a letter."""
    return ProposedOption(words, ("letter", "--kind", kind))


def propose_act(party: str, act: str, component: Component, words: str = "") -> Proposal:
    """Propose an action, by default in its usual words."""
    placeholders = ("ticket number",) if act == "engage-vendor" else ()
    return Proposal(party, words or act_words(act, component), ("act", party, act, *placeholders))


def propose_attribution(words: str, attribution: str, basis: str) -> Proposal:
    """Ask the provider for a finding about the cause."""
    return Proposal(PROVIDER, words, ("record", "attribution", attribution, "--basis", basis))


def propose_effort(words: str, name: str = "what was tried") -> Proposal:
    """Ask the provider for a troubleshooting step and its result."""
    return Proposal(PROVIDER, words, ("record", "effort", name, "--outcome", "not-resolved"))


def propose_closing(end: str, why: str) -> Proposal:
    """Propose that the provider closes the case."""
    return Proposal(PROVIDER, f"close the case: {why}", ("close", "--end", end))


def add_providers_letters(step: Proposal, component: Component) -> Proposal:
    """Offer the engineer's letter for each demand that the step suggests."""
    options = list(step.options)
    for command in (step.other_command, step.command):
        if command in (("refer",), ("act", PROVIDER, component.referral)):
            options += [offer_letter(REFERRAL), ProposedOption("", command)]
        elif command[:2] == ("act", PROVIDER) and demand_kind_of(command[2]) not in ("", REFERRAL):
            options += [offer_letter(demand_kind_of(command[2])), ProposedOption("", command)]
    return step._replace(options=tuple(options))


def recall_removals(step: Proposal, ledgers: Sequence[Ledger]) -> Proposal:
    """Name the components that are still removed, in a step that may close the case."""
    if ("close",) not in (step.command[:1], step.other_command[:1]):
        return step
    for ledger in ledgers:
        if ledger.state.removal_stage == "done":
            selection = ("--component", ledger.component.id) if len(ledgers) > 1 else ()
            restore = ProposedOption("", ("act", CUSTOMER, "restore-component", *selection))
            step = step._replace(words=f"{step.words}. {warn_of_removal(ledger)}", options=(restore, *step.options))
    return step


def warn_of_removal(ledger: Ledger) -> str:
    """Return what to do about a component that is still removed."""
    is_innocent = ledger.state.attribution == "unrelated" or ledger.state.test_without == "appears"
    advice = "restore it" if is_innocent else "agree with {maker} how to restore it, or replace it"
    return ledger.component.fill(f"The system still lacks {{component}} (our advice: {advice})")
