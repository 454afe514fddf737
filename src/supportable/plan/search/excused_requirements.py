"""Finds the requirements that a plan need not meet.

Some may stay unknown, though they must not fail. A "lifted" one may even fail: an ended life cycle, for example, while extended support
covers it. Requirements are identified by their numbers in `RequirementSet`.
"""

from supportable.answer.assuming.defaults import is_assumed
from supportable.answer.evaluation.outcomes import ClauseOutcome
from supportable.answer.life_cycle.dated_tables import release_field
from supportable.answer.problems.failures import make_failures
from supportable.facts.deployment import Deployment
from supportable.facts.field_names import OS_MINOR_RELEASE, WORKLOAD_RELEASE
from supportable.plan.model.future_rules import day_of
from supportable.plan.search.requirements import Requirement, RequirementSet
from supportable.policy.engine.compile import CODE_FALSE, CODE_UNKNOWN, NOT_APPLICABLE, UNKNOWN_BUT_HARMLESS, listings_of


def find_unknown_and_lifted(
    deployment: Deployment, requirement_set: RequirementSet, packaged_until: str = ""
) -> tuple[list[Requirement], list[int]]:
    """Return the requirements that are unknown, and the numbers of the failed ones that are lifted on their date.

    `packaged_until` is the last day on which a distribution maintains the application. Until then, the vendor's end does not count.
    """
    listings = listings_of(deployment)
    unknown: list[Requirement] = []
    failed: dict[int, ClauseOutcome] = {}
    offers_by_day: dict[str, list[ClauseOutcome]] = {}
    for compiled, numbered, offer_positions in zip(requirement_set.packs, requirement_set.by_pack, requirement_set.offers, strict=True):
        pack = compiled.pack
        codes = compiled.run(deployment.values, listings).outcomes
        for position, number in numbered:
            if codes[position] in (CODE_UNKNOWN, UNKNOWN_BUT_HARMLESS):
                unknown.append(requirement_set.requirements[number])
            elif codes[position] == CODE_FALSE:
                failed[number] = ClauseOutcome(pack.clauses[position], pack, CODE_FALSE)
        applicable = [position for position in offer_positions if codes[position] != NOT_APPLICABLE]
        offers = [ClauseOutcome(pack.clauses[position], pack, codes[position]) for position in applicable]
        offers_by_day.setdefault(day_of(pack), []).extend(offers)
    lifted = []
    for number, outcome in failed.items():
        failure = make_failures(deployment, [outcome], offers_by_day[day_of(outcome.pack)])[0]
        is_packaged = bool(packaged_until) and day_of(outcome.pack) <= packaged_until
        is_extended = failure.bought and not failure.contract  # A third party's contract only gives the move its deadline.
        if is_extended or (is_packaged and outcome.gives_end_date and release_field(outcome) == WORKLOAD_RELEASE):
            lifted.append(number)
    if all(is_assumed(node.fact(OS_MINOR_RELEASE)) for node in deployment.nodes):
        # The assumed minor release is the lowest that another rule accepts. It stands in for a current one, so it needs no update.
        lifted += [number for number, outcome in failed.items() if outcome.is_about_minor_updates]
    return unknown, lifted
