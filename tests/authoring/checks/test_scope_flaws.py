"""Lint finds rules that end one release too early, and lists that refuse what their document never considered."""

import json
import re

import pytest

from supportable.authoring.commands.lint import policy_lint
from supportable.errors import PackError
from two_packs import write_pack

CLAUSE = """\
document: CONTOSO1
applies: {{cluster.service: pacemaker}}
clauses:
  - id: contoso.rule
    kind: requirement
    says: A rule.
    section: "1"
    words: a rule
    why: w
    applies: {applies}
    requires: {requires}
    caps: some
    examples:
      holds: [{{cluster: {{service: pacemaker, {holds}}}, nodes: [{{os: {{release: rhel-9}}}}, {{os: {{release: rhel-9}}}}]}}]
      fails: [{{cluster: {{service: pacemaker, {fails}}}, nodes: [{{os: {{release: rhel-9}}}}, {{os: {{release: rhel-9}}}}]}}]
      unknown: [{{cluster: {{service: pacemaker}}, nodes: [{{os: {{release: rhel-9}}}}]}}]
"""
ON_RHEL_9 = {
    "applies": "{some: {nodes: {nodes.os.release: rhel-9}}}",
    "requires": "{cluster.round_trip_ms: {at_most: 1}}",
    "holds": "round_trip_ms: 1",
    "fails": "round_trip_ms: 2",
}
ONLY_STOP = {
    "applies": "{cluster.no_quorum_policy: {present: true}}",
    "requires": "{cluster.no_quorum_policy: stop}",
    "holds": "no_quorum_policy: stop",
    "fails": "no_quorum_policy: ignore",
}


def messages(tmp_path, clause, reviewed=""):
    folder = write_pack(tmp_path, "contoso")
    (folder / "clauses" / "one.yaml").write_text(CLAUSE.format(**clause))
    (folder / "upkeep.yaml").write_text(f"reviewed: [{reviewed}]\n")
    flaws = json.loads(policy_lint([str(folder)], (), "2026-12-27", form="json").report)["packs"][0]["flaws"]
    return [flaw["message"] for flaw in flaws if flaw["kind"] in ("lifted on the next release", "closed list")]


def test_a_failure_that_is_supported_on_the_next_release_is_found(tmp_path):
    """It goes away if the rule is widened, or for the releases that were reviewed."""
    wider = ON_RHEL_9 | {"applies": "{some: {nodes: {nodes.os.release: {at_least: rhel-8}}}}"}
    reviewed = "{clauses: contoso.rule, values: rhel-8, why: The limit came with RHEL 9.}"

    assert messages(tmp_path / "a", ON_RHEL_9) == ["what `contoso.rule` refuses is supported on rhel-8, rhel-10"]
    assert messages(tmp_path / "b", ON_RHEL_9, reviewed) == ["what `contoso.rule` refuses is supported on rhel-10"]
    assert messages(tmp_path / "c", wider) == []


def test_a_list_that_refuses_values_which_it_never_names_is_found(tmp_path):
    """It goes away if the rule names what its document considers, or if the document excludes everything else."""
    narrowed = ONLY_STOP | {"applies": "{cluster.no_quorum_policy: [stop, ignore]}"}
    some = "{clauses: contoso.rule, values: [freeze, suicide], why: It names them.}"

    assert messages(tmp_path / "a", ONLY_STOP) == ["`contoso.rule` also refuses values that it never names: freeze, suicide, demote, fence"]
    assert messages(tmp_path / "b", ONLY_STOP, some) == ["`contoso.rule` also refuses values that it never names: demote, fence"]
    assert messages(tmp_path / "c", ONLY_STOP, "{clauses: contoso.rule, why: It says only.}") == []
    assert messages(tmp_path / "d", narrowed) == []


def test_a_review_needs_its_clauses_and_a_reason(tmp_path):
    """A bare entry would switch the check off without a word."""
    with pytest.raises(PackError) as raised:
        messages(tmp_path, ONLY_STOP, "{values: freeze}")

    assert "needs `clauses`" in str(raised.value) and "`why` is missing" in str(raised.value)


@pytest.mark.parametrize("clause", [ON_RHEL_9, ONLY_STOP])
def test_the_hint_shows_the_review_that_ends_the_note(tmp_path, clause):
    """The entry can be copied as it is."""
    messages(tmp_path / "a", clause)
    report = policy_lint([str(next((tmp_path / "a").iterdir()))], (), "2026-12-27", form="json").report
    [entry] = re.findall(r"write `reviewed: \[(.*?)\]` in `upkeep.yaml`", report)

    assert messages(tmp_path / "b", clause, entry) == []
