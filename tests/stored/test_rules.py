"""The rules of released commits keep their ids, and a stored waiver keeps applying unless its rule's meaning has changed."""

from pathlib import Path

import pytest

from keep_waivers import CHANGED_AFTER, COMMITS, add_digests, list_released_digests, read_digests
from shipped import shipped_packs
from supportable.policy.engine.topics import with_all_topics
from supportable.verdict.waivers import accepted_digests

HERE = Path(__file__).parent
WHAT_TO_DO = """These rules have a new digest, so their stored waivers lapse.
If the meaning of one has changed, add `RULE: what changed` below the last commit in tests/stored/changed_rules.yaml,
and name it in CHANGELOG.md. For those that only gained a release or became no stricter, run:

python tests/support/keep_waivers.py """


@pytest.fixture(scope="module", params=COMMITS)
def commit(request) -> str:
    return request.param


@pytest.fixture(scope="module")
def digests(commit) -> dict:
    """The digest of each rule of that commit."""
    return read_digests(commit)


@pytest.fixture(scope="module")
def rules():
    """Today's rules by id, topic rules included, each with its pack."""
    return {clause.id: (pack, clause) for pack in shipped_packs() for clause in with_all_topics(pack).clauses}


def test_no_rule_is_gone(rules, digests):
    """Waivers and cases name rules by id."""
    gone = sorted(digests.keys() - rules.keys())

    assert not gone, f"Released ids must keep working. Restore these (a topic rule keeps its id with `id:`): {', '.join(gone)}"


def test_a_stored_waiver_applies_unless_its_rule_is_listed_as_changed(rules):
    """No waiver lapses by accident."""
    lapsing = [name for name, (pack, clause) in rules.items() if set(list_released_digests(name)) - set(accepted_digests(clause, pack))]

    if lapsing:
        pytest.fail(WHAT_TO_DO + " ".join(lapsing), pytrace=False)


def test_keeping_a_waiver_merges_its_digests_into_one_line(tmp_path):
    file = tmp_path / "rewritten.yaml"

    add_digests(file, "terms.a", ["1", "2"])
    add_digests(file, "terms.a.b", ["7", "8"])
    add_digests(file, "terms.a", ["1", "3"])

    assert file.read_text() == 'rewritten:\n  terms.a: ["1", "2", "3"]\n  terms.a.b: ["7", "8"]\n'


def test_a_rule_that_is_listed_as_changed_has_a_reason_and_its_waiver_lapses(rules, commit, digests):
    """The list has only released rules whose old digest no longer counts."""
    wrong = []
    for name, reason in (CHANGED_AFTER[commit] or {}).items():
        if name not in digests or not reason:
            wrong.append(f"{name}: list only released rules, each with a reason")
        elif name in rules and digests[name] in accepted_digests(rules[name][1], rules[name][0]):
            wrong.append(f"{name}: its old digest still counts; remove it from changed_rules.yaml or from its pack's rewritten.yaml")

    assert wrong == []


@pytest.mark.parametrize("since", COMMITS[1:])
def test_the_changelog_names_each_rule_whose_waiver_lapses(since):
    """Its holder has to ask the vendor again."""
    changelog = (HERE.parents[1] / "CHANGELOG.md").read_text("utf-8")

    assert [name for name in CHANGED_AFTER[since] or {} if f"`{name}`" not in changelog] == []
