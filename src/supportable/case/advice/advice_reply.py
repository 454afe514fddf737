"""Writes the mail with which a customer can answer a demand of a vendor's support.

It is built from a `Ruling`, which says whether the vendor's rules allow the demand. If Microsoft makes the removal of Veritas Cluster
Server a condition for help, the mail quotes "removal of the third-party clustering solution is not a precondition", and goes on: "Please
continue troubleshooting with Veritas Cluster Server in place for now." For a release past its end of support, it only asks questions.

The mail cites only the vendor's own current words, and otherwise asks. The customer does not know what support has found, so even a "no"
asks for the findings and accuses nobody.
"""

from collections.abc import Iterator, Sequence
from itertools import product

from supportable.case.advice.advice_words import cited_rule, condition_words, is_request_for_removal
from supportable.case.advice.alternatives import Alternative
from supportable.case.advice.related import list_related
from supportable.case.advice.support_process import Situation
from supportable.case.duties.actions import ASSIST, HELP, PROVIDER, REFERRAL, demand_kind_of, is_harmless, refused_by
from supportable.case.duties.grounds import describe_grounds
from supportable.case.duties.objections import is_permission
from supportable.case.duties.ruling import Allowed, Ruling
from supportable.case.letters.reply_phrases import COOPERATION, ON_WHAT_TERMS, REMOVAL_AS_CONDITION, questions_about, what_support_did
from supportable.case.short_texts import ELLIPSIS, first_words
from supportable.facts.component import Component

MAX_WORDS = 200
_NAME_WORDS = (5, 3, 1)
"""The words that a product's or a maker's name may have, in each attempt at a reply that is short enough."""


def reply_to(
    ruling: Ruling,
    act: str,
    situation: Situation,
    vendor: str,
    ticket: str = "",
    offers: Sequence[Alternative] = (),
    *,
    only_disabling: bool = False,
) -> str:
    """Return the reply as plain text, with a line for each paragraph or item, in fewer than `MAX_WORDS` words, or "" if it needs none."""
    if is_harmless(act):
        return ""
    full_component = situation.component_or_default
    # Nobody asks why help has ended after being told. What is left is the way to the product's maker.
    has_help_ended = bool(situation.grounds) and ruling.allowed is Allowed.YES and refused_by(act) == HELP
    asked_about = full_component.referral if has_help_ended else act
    # Until the reply is short enough, drop offers from the end; then cut the names further, and try again with all offers.
    for name_words, offer_count in product(_NAME_WORDS, range(len(offers), -1, -1)):
        component = full_component._replace(
            product=first_words(full_component.product, name_words), maker=first_words(full_component.maker, name_words)
        )
        reference = f"In ticket {first_words(ticket, 2)}, you" if ticket else "You"
        questions = questions_about(asked_about, component, has_offer=offer_count > 0, only_disabling=only_disabling)
        understood = [f"We understand from you that {describe_grounds(situation.grounds, component)}."] if situation.grounds else []
        paragraphs = [
            f"Dear {first_words(vendor, 4)} Support,",
            f"{reference} {what_support_did(act, component, only_disabling=only_disabling)}.",
            *understood,
            *_write_body(ruling, act, situation, component, questions),
            *_write_offers(offers[:offer_count]),
            "Kind regards",
        ]
        reply = "\n\n".join(paragraphs)
        if len(reply.split()) < MAX_WORDS:
            break
    return reply


def _write_offers(offers: Sequence[Alternative]) -> Iterator[str]:
    if offers:
        yield "Would a smaller, documented step be enough at first? We can:"
        yield _bullets(*(f"{step.offer}: {step.address}" for step in offers))


def _write_body(ruling: Ruling, act: str, situation: Situation, component: Component, questions: Sequence[str]) -> Iterator[str]:
    if situation.end_of_support:
        yield ON_WHAT_TERMS
    if situation.end_of_support or not ruling.objections:
        # No rule can be held against support, so the mail only asks.
        yield COOPERATION
        yield _bullets(*questions)
        return
    duty = ruling.deciding[0]._replace(component=component)
    rule = cited_rule(duty, situation)
    quotation = f"Your document below says: “{ELLIPSIS} {rule.quotation.rstrip('.')} {ELLIPSIS}”"
    if ruling.not_provided_for:
        yield "We did not find this step in your document below. Please tell us what it rests on."
        yield COOPERATION
        yield _bullets(*questions)
    elif ruling.allowed is Allowed.DEPENDS:
        yield from _ask_about_conditions(ruling, act, quotation, component, questions)
    elif refused_by(act) == HELP:
        yield f"{quotation} We read it as follows: {first_words(rule.text, 40)}"
        yield _ask_to_keep_helping(situation, component)
    else:
        yield quotation
        yield from _ask_to_reconsider(ruling, act, situation, component)
    yield "If that document does not cover our release, please tell us which one does."
    yield f"Source: {first_words(rule.document, 20)}\n{rule.address}"


def _ask_about_conditions(ruling: Ruling, act: str, quotation: str, component: Component, questions: Sequence[str]) -> Iterator[str]:
    conditional = [duty for duty in ruling.deciding if is_permission(duty, act) and duty.unmet]
    permits = [duty._replace(component=component) for duty in conditional]
    cases = list(dict.fromkeys(map(condition_words, permits)))[:3]
    if not cases:
        yield f"{quotation} Please tell us whether that applies to our system."
    elif len(cases) == 1:
        yield f"{quotation} As we read it, that is for a case in which {cases[0]}. Is that so here?"
    else:
        yield "As we read your document below, it provides for that in these cases. Which of them applies here?"
        yield _bullets(*(f"{case[0].upper()}{case[1:]}." for case in cases))
        questions = questions[:1]
    yield "We would also like to know:"
    yield _bullets(*questions)


def _ask_to_keep_helping(situation: Situation, component: Component) -> str:
    request = "If that applies to our system, please continue to help with this issue; if not, please tell us why."
    if situation.component is None:
        return request
    return component.fill(f"{request} If you believe that {{component}} is the cause, please send us the findings for {{maker}}.")


def _ask_to_reconsider(ruling: Ruling, act: str, situation: Situation, component: Component) -> Iterator[str]:
    if refused_by(act) == ASSIST:
        yield component.fill("Please assist us in working with {maker}, or tell us why that does not apply here.")
        return
    if act != REMOVAL_AS_CONDITION:
        noun = "referral" if demand_kind_of(act) == REFERRAL else "request"
        yield f"Please reconsider your {noun}, or tell us why that does not apply here."
        return
    # Support made the removal a condition for help. The mail admits that it may still request the removal later.
    yield component.fill("Please continue troubleshooting with {component} in place for now.")
    requests = filter(is_request_for_removal, list_related(situation, ruling))
    conditional_requests = (duty for duty in requests if duty.is_quoted and duty.unmet)
    later_request = next(conditional_requests, None)
    if later_request is not None:
        conditions = condition_words(later_request._replace(component=component))
        may_refer = any((duty.clause.party, duty.clause.act) == (PROVIDER, component.referral) for duty in situation.duties)
        otherwise = f" Otherwise you may refer us to {component.vendor}." if may_refer else ""
        yield f"We understand that you may request its removal in order to continue troubleshooting, if {conditions}.{otherwise}"
        yield "If that stage is reached, please send us your findings."


def _bullets(*lines: str) -> str:
    return "\n".join(f"- {line}" for line in lines)
