"""A proposal: the next step of a support case, before `next_step` adds the case's id to its commands. Also the most common proposals.

>>> propose_closing("resolved", "the issue is resolved").command
('close', '--end', 'resolved')

The provider is the vendor whose support handles the case, and a component is a third party's product that may cause the issue.
"""

from __future__ import annotations

from typing import NamedTuple

from supportable.case.duties.actions import PROVIDER, act_words
from supportable.facts.component import Component

TRIAL = ("trial", "LAB", "--outcome", "not-appeared")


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
