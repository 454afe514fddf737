"""Fill in the fields that a topic stands for, in a whole batch, as `facts/topic_fields.py` does for one deployment.

A *topic* is a column for something that a system uses, such as `uses.vm-snapshots`. Some topics say the same as a field's value, and rules
may test either, so a row that states the topic gets the field's value too. If the row's own fields contradict the topic, both become
*disputed*: unknown, and never filled in again. A topic that is not stated, derived or disputed counts as not used.
"""

from collections.abc import Iterable
from functools import reduce

import numpy as np
import pyarrow as pa
import pyarrow.compute as pc

from supportable.facts.scopes import topic_test
from supportable.facts.topic_fields import Setting, TopicDefinition, TopicValue, topic_definitions
from supportable.fleet.engines.columns import FactBatch, FactColumns, Flags, as_flags
from supportable.fleet.rows.normal_form import DOUBTS, topics_among
from supportable.policy.engine.topics import unused_value


def add_fields_of_topics(rows: FactBatch) -> None:
    """Give fields the values that each row's topics stand for. A topic that is listed in `|doubts` stays unknown."""
    whole = rows.deployments
    for topic in topics_among(whole.columns):
        if DOUBTS in whole.columns:
            is_doubted = pc.match_substring_regex(whole.columns[DOUBTS].cast(pa.string()), f"(^| ){topic}( |$)")
            whole.dispute((topic,), as_flags(is_doubted) & ~whole.known(topic))
        if topic in topic_definitions():
            _add_fields(topic_definitions()[topic], rows)


def mark_unused(whole: FactColumns, further_topics: Iterable[str]) -> None:
    """Mark the topics of a batch, and those in `further_topics`, as not used in the rows where they have no value and are not disputed."""
    for topic in topics_among((*whole.columns, *further_topics)):
        if unused_value(topic) is False:
            # The engines read a yes/no topic from one column.
            whole.replace_absent(topic, False)
        whole.add(topic, unused_value(topic), np.ones(whole.rows, np.bool_))


def _add_fields(definition: TopicDefinition, rows: FactBatch) -> None:
    """Apply one topic: first dispute what contradicts it, then fill the fields of the other rows.

    `uses.jbod` means that `workload.databases_without_raid` is true. A row with only the topic gets the field, true or false alike. If the
    topic is true and the field false, or the reverse, both become unknown. A *case* is a set of values from which the topic follows.
    """
    topic, whole = definition.topic, rows.deployments
    is_used = whole.test(topic, topic_test(topic))
    is_denied = (whole.known(topic) | whole.absent(topic)) & ~is_used
    rows_by_case = []
    for case in definition.cases:
        rows_by_case.append(reduce(np.logical_and, [rows.some(setting.field, setting.test) for setting in case]))
    used_without_case = is_used & ~rows.any_of(rows_by_case)

    # Each entry is a test for the cells to dispute, and the rows in which to do so.
    contradictions = []
    for case, has_case in zip(definition.cases, rows_by_case, strict=True):
        # The row denies the topic, but its fields show it. The last setting is the subject; those before it only limit the scope.
        contradictions.append((case[-1].test, is_denied & has_case))
    for setting in definition.values_if_used:
        # The row states the topic, but a field says the opposite, on every node if it is a field of nodes.
        contradictions.append((setting.contradiction, used_without_case & rows.every(setting.field, setting.contradiction)))
    for test, mask in contradictions:
        columns = rows.of(test.field)
        if columns is not None:
            columns.dispute((test.field,), rows.spread(test.field, mask) & columns.test(test.field, test))
    is_contradicted = rows.any_of(mask for _, mask in contradictions)
    whole.dispute((topic,), is_contradicted)

    for setting in definition.values_if_unused:
        _fill_setting(setting, is_denied & ~is_contradicted, rows)
    for setting in definition.values_if_used:
        _fill_setting(setting, used_without_case & ~is_contradicted & ~rows.some(setting.field, setting.test), rows)


def _fill_setting(setting: Setting, mask: Flags, rows: FactBatch) -> None:
    columns = rows.of(setting.field)
    # `TopicValue` stands for the topic's own value, such as a number of instances. A rule in `derived.py` copies that.
    if columns is not None and not isinstance(setting.value, TopicValue):
        columns.add(setting.field, setting.value, rows.spread(setting.field, mask))
