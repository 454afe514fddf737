"""Finds the rule that comes closest to words of a file that were not recognised. It is something to read, and no verdict."""

from collections.abc import Collection

from supportable.answer.parts import Rule
from supportable.evidence.phrases.features import product_names
from supportable.facts.deployment import Deployment
from supportable.policy.question import PolicyQuery
from supportable.search.index import Index, NoFullTextSearchError
from supportable.search.ranking import search

_CANDIDATES = 20


def find_closest_rule(typed_text: str, system: Deployment, index: Index, question: PolicyQuery, issuers: Collection[str]) -> Rule | None:
    """Return the best rule of these vendors that has some of the words, and is not for another product."""
    products = product_names(system.node_views()[0])
    try:
        # The products make the ranking better, but a rule that matches only them is of no use.
        matching_ids = {rule.clause for rule in search(index, typed_text, question, limit=_CANDIDATES, issuers=issuers).rules}
        ranked_rules = search(index, f"{typed_text}, {products}", question, limit=_CANDIDATES, issuers=issuers).rules
    except NoFullTextSearchError:
        return None
    for rule in ranked_rules:
        if rule.clause in matching_ids and rule.applies is not False:
            return rule
    return None
