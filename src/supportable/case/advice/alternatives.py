"""Finds the smaller steps that a customer can offer when a vendor's support asks to remove a third-party product.

They come from the vendor's own rules on what the customer may do ("duties"), and hold whether or not support may ask for the removal. For
SQL Server 2022 on Windows Server 2022 with CrowdStrike, the first is to "ask the vendor for updates, and apply them, ...".
"""

from typing import NamedTuple

from supportable.case.advice.advice_words import cited_rule
from supportable.case.advice.related import NEW_CASE
from supportable.case.advice.support_process import Situation
from supportable.case.duties.actions import CUSTOMER, REMOVAL, REPRODUCTION, demand_kind_of
from supportable.case.duties.rules import duty_statuses
from supportable.case.short_texts import without_remark
from supportable.facts.truth import TRUE

SMALLER_STEPS = ("update-component", "exclude-from-scanning", "configure-component", "disable-component")
"""The customer's actions that count as alternatives, mildest first."""


class Alternative(NamedTuple):
    """A smaller step with its source. `text` continues "You can"."""

    rule: str
    text: str
    document: str
    address: str
    revision: str

    @property
    def offer(self) -> str:
        """The step as support is told it. A remark in parentheses at its end is for the customer."""
        return without_remark(self.text)


def alternatives_to(act: str, situation: Situation, *, only_disabling: bool = False) -> tuple[Alternative, ...]:
    """Return the vendor's smaller steps for a demand to remove a component or to test without it: one of each kind, mildest first.

    If support asked only to disable it, that is no smaller step.
    """
    if demand_kind_of(act) not in (REMOVAL, REPRODUCTION):
        return ()
    statuses = duty_statuses(situation.duties, NEW_CASE)
    of_customer = [duty for duty in statuses if duty.clause.party == CUSTOMER]
    offered = [duty for duty in of_customer if duty.applies is TRUE and not duty.replaced]
    alternatives = []
    for step in SMALLER_STEPS:
        if only_disabling and step == "disable-component":
            continue
        duty = next((duty for duty in offered if step in (duty.clause.act, *duty.clause.act_aliases)), None)
        if duty is not None:
            source = cited_rule(duty, situation)
            text = duty.clause.says.removeprefix(f"{duty.clause.modality} ")
            alternatives.append(Alternative(source.rule, text, source.document, source.address, source.revision))
    return tuple(dict.fromkeys(alternatives))
