"""Puts a fact into words, for the tables of facts in reports and in the console."""

from supportable.facts.derived import reasons_for
from supportable.facts.fact import Absent, Fact, Known
from supportable.facts.fields import FIELDS
from supportable.names import name_of
from supportable.names.keys import label

NOT_KNOWN = "not known"


def value_in_words(field: str, fact: Fact | None) -> str:
    """Return the value of a fact for display."""
    if isinstance(fact, Known):
        return name_of(field, fact.value)
    if isinstance(fact, Absent):
        return "not set" if FIELDS[field].defaulted else "none"
    return "sources disagree" if fact is not None and fact.disputed else NOT_KNOWN


def fact_label(field: str, *, in_group: bool = False) -> str:
    """Return the label of a fact, prefixed with its group unless that is the cluster, the nodes or the current heading.

    >>> fact_label("workload.edition"), fact_label("workload.edition", in_group=True), fact_label("cluster.fencing_enabled")
    ('application, edition', 'edition', 'fencing')
    """
    field_label, group = label(field), field.rpartition(".")[0]
    if field not in FIELDS or group in ("cluster", "nodes", "uses"):
        return field_label
    is_under_heading = in_group and "." not in group
    if is_under_heading or label(group).casefold() in field_label.casefold():
        return field_label
    return f"{label(group)}, {field_label}"


def is_derived(fact: Fact) -> bool:
    """Whether a fact was inferred from other facts."""
    reasons = reasons_for()
    # The source of an inferred fact has the reason at the end of its `place`.
    return any((source.place or "").endswith(reasons) for source in fact.sources)
