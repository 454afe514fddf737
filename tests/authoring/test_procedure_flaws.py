"""`policy lint` notes a procedure that lacks the parts of a move, or what to wait for."""

import pytest

from supportable.authoring.checks.flaws import NOTE
from supportable.authoring.checks.procedure_flaws import procedure_flaws
from supportable.files.strict_yaml import parse_yaml_tree
from supportable.files.yaml_checks import Problems
from supportable.policy.parsing.parse_procedures import parse_procedure_notes
from supportable.policy.parsing.parse_vocabulary import TABLES

FIELD = "field: nodes.os.release, source: Acme"
PACEMAKER = "before: {cluster.service: pacemaker}"


@pytest.mark.parametrize(
    ("keys", "note", "missing"),
    [
        ("beside: true, how: Move the data and the clients then retire the nodes.", "", "`data`, `clients` or `retire`"),
        ("beside: true, steps: [data: a, retire: b]", "", "`clients`"),
        ("beside: true, steps: [data: a, clients: b, retire: c]", "", ""),
        ("rolling: true, steps: [do: Wait before the next node.]", "", "`wait`"),
        ("impact: node-restart, how: a", "", "`wait`"),
        ("rolling: true, steps: [do: a, wait: b]", "", ""),
        ("rolling: false, impact: node-restart, how: a", "", ""),
        ("impact: node-restart, before: {cluster.service: none}, how: a", "", ""),
        (f"rolling: true, {PACEMAKER}, how: a", "before: {cluster.service: [pacemaker, patroni]}, steps: [wait: b]", ""),
        ("rolling: true, how: a", f"{PACEMAKER}, steps: [wait: b]", "`wait`"),
        ("rolling: true, how: a", "beside: true, steps: [wait: b]", "`wait`"),
    ],
)
def test_keys_decide_what_a_procedure_lacks(monkeypatch, keys, note, missing):
    text = f"procedures: [{{{FIELD}, {keys}}}]\n" + (f"procedure_notes: [{{{FIELD}, {note}}}]" if note else "")
    file, problems = parse_yaml_tree(text, "acme/vocabulary/procedures.yaml")[0], Problems()
    procedures, notes = TABLES["procedures"].parse(file, "procedures", problems), parse_procedure_notes(file, problems)
    monkeypatch.setattr("supportable.authoring.checks.procedure_flaws.procedures", lambda: procedures)
    monkeypatch.setattr("supportable.authoring.checks.procedure_flaws.procedure_notes", lambda: notes)

    found = [(flaw.severity, flaw.message.rpartition(" under ")[2]) for flaw in procedure_flaws("acme")]

    assert not problems
    assert found == ([(NOTE, missing)] if missing else [])
    assert list(procedure_flaws("another")) == []
