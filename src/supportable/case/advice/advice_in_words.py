"""Finds the system and the product in a text that names them itself, such as a mail from a vendor's support.

A demand is about one third-party product, the "component". In "SQL Server 2022 on Windows Server 2022 with CrowdStrike. Microsoft told us
to uninstall CrowdStrike.", that is CrowdStrike. A text may also name just a kind ("your antivirus software"); such a `Component` has no
`product`. Where several products can be meant, the user has to choose. `issuer` is the vendor whose support it is, or "" if not known.
"""

from collections.abc import Sequence

from supportable.ask.demands.kinds import Demand
from supportable.ask.system_description import read_description
from supportable.case.advice.choices import HYPERVISOR, MailDoubts
from supportable.case.duties.case_policy import select_policy
from supportable.case.duties.new_facts import with_components
from supportable.case.mail.mail_facts import MailFacts
from supportable.errors import UsageError
from supportable.evidence.read import Reading
from supportable.facts.component import Component
from supportable.facts.third_party import components_of
from supportable.policy.engine.compile import Compiled
from supportable.policy.question import PolicyQuery


def reading_of_mail(mail: MailFacts, question: PolicyQuery) -> Reading:
    """Return the system that a mail names. Raise `UsageError` if it names none."""
    try:
        return read_description(mail.system, question)
    except UsageError:
        raise UsageError("the mail does not name the system", hint="also give the system, as evidence or in words") from None


def component_meant(
    components: Sequence[Component], reading: Reading, question: PolicyQuery, packs: Sequence[Compiled], issuer: str = ""
) -> str:
    """Return the name of the only product that is a third party's for the vendor of the case, or "" if there are none or several."""
    third_parties = _keep_third_parties(components, reading, question, packs, issuer)
    return third_parties[0].name if len(third_parties) == 1 else ""


def meant_in_mail(
    mail: MailFacts, reading: Reading, question: PolicyQuery, packs: Sequence[Compiled], issuer: str, *, has_system: bool = False
) -> tuple[Component | str, MailDoubts]:
    """Return the one product that a mail's demand names, or "", and what the user has to confirm.

    The product is a `Component` if the demand has its name, and otherwise the id of a product or of a kind.
    `has_system` is whether the user described the system. If not, its products come from the mail itself, perhaps from its footer.
    """
    demanded = _keep_third_parties(mail.demanded, reading, question, packs, issuer)
    target = _find_clear_target(mail, demanded)
    candidates = demanded or _keep_third_parties(mail.components, reading, question, packs, issuer)
    doubts = MailDoubts(product=target is None, vendor=mail.has_sender and not issuer, named=candidates, unknown=mail.unknown)

    in_system = _keep_third_parties(components_of(reading.deployment), reading, question, packs, issuer)
    names_no_product = not demanded[0].product if demanded else mail.leaves_product_open
    has_one_product = has_system and len(in_system) == 1
    names_nothing_else = has_one_product and not mail.unknown and all(_stands_for(name, in_system[0]) for name in candidates)
    # A hypervisor is never taken to be meant.
    if names_no_product and names_nothing_else and HYPERVISOR not in in_system[0].kinds:
        # "Please remove the software" or "... your antivirus software", and CrowdStrike is the system's only third-party product.
        return in_system[0].id, doubts._replace(product=False)
    if target is None:
        return "", doubts  # "Please uninstall CrowdStrike and Veeam."
    if target.product:
        return target, doubts  # "Please uninstall CrowdStrike."

    # The demand names only a kind: "Please uninstall your antivirus software."
    if any(other.product and target.id in other.kinds for other in components_of(reading.deployment)):
        return "", doubts._replace(product=True, named=())  # The system has CrowdStrike and Veeam, so the user chooses among these.
    return target.id, doubts  # The system names no antivirus product, so the advice is about the kind.


def _find_clear_target(mail: MailFacts, demanded: Sequence[Component]) -> Component | None:
    """Return the one product or kind that a mail's demand is about, or `None` if the demand leaves a doubt."""
    if len(demanded) != 1 or mail.unknown:
        return None
    is_removal = mail.proposed_demand in (Demand.REMOVE, Demand.REMOVE_BEFORE_HELP)
    if is_removal and HYPERVISOR in demanded[0].kinds:
        return None  # In a demand for removal, a hypervisor's name says where the product runs.
    return demanded[0]


def _stands_for(name: Component, component: Component) -> bool:
    """Whether what a text names is this very product, or its kind."""
    if name.product:
        return name.product == component.product
    return name.id in component.kinds


def _keep_third_parties(
    components: Sequence[Component], reading: Reading, question: PolicyQuery, packs: Sequence[Compiled], issuer: str
) -> tuple[Component, ...]:
    """Return those products that the vendor of the case does not make itself."""
    if not components:
        return ()
    policy, _ = select_policy(reading.deployment, question, issuer, packs)
    third_parties = []
    for component in components:
        # Add the product to the system, and see whether it is then among the components that are third-party for this vendor.
        present = components_of(with_components(reading, [component]).deployment, policy.issuer)
        if any(_stands_for(component, other) for other in present):
            third_parties.append(component)
    return tuple(third_parties)
