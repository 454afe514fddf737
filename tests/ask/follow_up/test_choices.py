"""The choices of questions use existing fields and values, and their names are parsed correctly."""

import pytest

from supportable.answer.answer import Answer
from supportable.answer.judgement import Judgement
from supportable.answer.parts import OpenQuestion
from supportable.answer.status import OPEN
from supportable.ask.follow_up.choices import choices_for
from supportable.ask.follow_up.next_question import questions_left
from supportable.facts.deployment import deployment_of
from supportable.facts.fields import FIELDS
from supportable.policy.tables.choices import choices_of, first_questions

BESIDE = (
    {},
    {"workload.product": "exchange-server", "workload.release": "2019", "nodes.hypervisor": "vmware",
     "nodes.os.release": "windows-server-2022"},
    {"workload.product": "sql-server", "nodes.cloud": "azure", "nodes.os.release": "rhel-9", "cluster.service": "pacemaker"},
)  # fmt: skip


def test_the_tables_name_fields_and_values_that_exist():
    """Every fact of a choice, and every context-dependent value, is valid for its field."""
    entries = [entry for field in FIELDS for entry in choices_of(field)]
    facts = [fact for entry in entries for option in entry.options for fact in option.facts.items()]
    facts += [(entry.field, value) for entry in entries for value in entry.values]

    for field, value in facts:
        FIELDS[field].parse(str(value).lower())
    assert facts


@pytest.mark.parametrize("field", sorted(FIELDS))
def test_each_choice_gives_distinct_facts(field):
    """For every field, each choice is parsed as its own facts, and no two choices have the same label."""
    answers = {entry.field: None for entry in first_questions() if entry.field != field}
    judgement = Judgement(deployment_of("a", {}), (), "2026-12-18", "2026-12-18")
    question = next(questions_left(Answer(OPEN, "", questions=(OpenQuestion("?", (field,), ""),)), judgement, answers))

    assert question.choices == choices_for(field, {})
    assert [question.read(choice.text) for choice in question.choices] == [{field: None, **choice.facts} for choice in question.choices]
    for known in BESIDE:
        texts = [choice.text.casefold() for choice in choices_for(field, known)]
        assert len(set(texts)) == len(texts)


def test_choices_about_an_unknown_application_fit_the_operating_system():
    """Exchange is not offered on Linux, nor SAP HANA on Windows."""

    def offered(system):
        fields = ("workload.product", "workload.release", "workload.topology")
        return {choice.facts.get(field) for field in fields for choice in choices_for(field, {"nodes.os.release": system})}

    assert offered("rhel-9").isdisjoint({"exchange-server", "subscription-edition", "database-availability-group"})
    assert offered("windows-server-2022").isdisjoint({"sap-hana", "sap-hana-2.0", "scale-up-system-replication"})
    assert {"sql-server-2022", "availability-group"} <= offered("rhel-9") & offered("windows-server-2022")
    assert "database-availability-group" in offered("windows-server-2022")
