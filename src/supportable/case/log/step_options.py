"""Adds further commands to the next step of a support case.

A step in which the support provider requests a removal also offers `letter --kind removal`, which writes that request. A step that closes
the case while a third-party component is still removed also offers the command that records its restoration.
"""

from __future__ import annotations

from collections.abc import Sequence

from supportable.case.duties.actions import CUSTOMER, PROVIDER, REFERRAL, kind_of
from supportable.case.log.ledger import Ledger
from supportable.case.log.proposals import Proposal, ProposedOption, offer_letter
from supportable.facts.component import Component


def add_providers_letters(step: Proposal, component: Component) -> Proposal:
    """Offer the engineer's letter for each demand that the step suggests."""
    options = list(step.options)
    for command in (step.other_command, step.command):
        if command in (("refer",), ("act", PROVIDER, component.referral)):
            options += [offer_letter(REFERRAL), ProposedOption("", command)]
        elif command[:2] == ("act", PROVIDER) and kind_of(command[2]) not in ("", REFERRAL):
            options += [offer_letter(kind_of(command[2])), ProposedOption("", command)]
    return step._replace(options=tuple(options))


def recall_removals(step: Proposal, ledgers: Sequence[Ledger]) -> Proposal:
    """Name the components that are still removed, in a step that may close the case."""
    if ("close",) not in (step.command[:1], step.other_command[:1]):
        return step
    for ledger in ledgers:
        if ledger.state.removal == "done":
            selection = ("--component", ledger.component.id) if len(ledgers) > 1 else ()
            restore = ProposedOption("", ("act", CUSTOMER, "restore-component", *selection))
            step = step._replace(words=f"{step.words}. {warn_of_removal(ledger)}", options=(restore, *step.options))
    return step


def warn_of_removal(ledger: Ledger) -> str:
    """Return what to do about a component that is still removed."""
    is_innocent = ledger.state.attribution == "unrelated" or ledger.state.without == "appears"
    advice = "restore it" if is_innocent else "agree with {maker} how to restore it, or replace it"
    return ledger.component.fill(f"The system still lacks {{component}} (our advice: {advice})")
