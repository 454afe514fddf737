"""Reports a fault once, where a vendor has both a rule on a topic and a rule on the field that says the same.

A topic is a named feature. Exchange has a rule on `uses.exchange-unified-messaging`, and one on the field of Unified Messaging. Both
fail together, and only the rule on the field is kept. A topic rule is told from others by being `part_of` another clause.
"""

from collections.abc import Sequence

from supportable.answer.problems.failures import Failure, matrices_of
from supportable.facts.deployment import Deployment
from supportable.facts.fields import topics_in
from supportable.facts.topic_spellings import fields_saying, fields_showing
from supportable.facts.truth import Truth
from supportable.policy.engine.evaluate import evaluate
from supportable.policy.engine.topics import topics_of


def without_repeats(failed: Sequence[Failure], known: Deployment) -> list[Failure]:
    """Leave out the failure of a topic rule if the same vendor objects, at least as strongly, to the field that says the same."""
    certain_failures = [failure for failure in failed if failure.is_certain]
    field_failures = [failure for failure in certain_failures if not failure.outcome.clause.part_of]
    kept = []
    for failure in failed:
        is_of_topic_rule = bool(failure.outcome.clause.part_of)
        if is_of_topic_rule and any(_repeats(failure, other, known) for other in field_failures):
            continue
        kept.append(failure)
    return kept


def _repeats(topic_failure: Failure, field_failure: Failure, known: Deployment) -> bool:
    topic_rule, field_rule = topic_failure.outcome, field_failure.outcome
    is_same_vendor = field_rule.pack.issuer == topic_rule.pack.issuer
    leaves_more_support = field_failure.level > topic_failure.level
    if not is_same_vendor or leaves_more_support:
        return False
    if field_rule.is_about_minor_updates:
        # That a minor release gets no updates at all includes that each of its update streams has ended.
        return topic_rule.pack.id == field_rule.pack.id
    if field_rule.counts_items and not topic_rule.counts_items:
        # "Pacemaker, RHEL 8, clvmd, 1 node" has two problems: a second node fixes the rule on single nodes, but not that on clvmd.
        return False

    topics = topics_of(known).intersection(topics_in(topic_rule.fields))
    fields_of_topics = {field for topic in topics for field in (*fields_saying(topic, known), *fields_showing(topic, known))}
    requires = field_rule.clause.requires
    if not fields_of_topics or requires is None:
        return False
    # The rule objects to the same fields if it no longer fails without them.
    return evaluate(requires, known.without(fields_of_topics), matrices_of(field_rule)).truth is not Truth.FALSE
