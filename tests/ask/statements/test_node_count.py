"""A count of further nodes never passes for the size of the cluster, even if it is the same number."""

import pytest

from supportable.ask.deployments.reading import parse

SYSTEM = "SQL Server 2022 Standard FCI on Windows Server 2022"


def read(words):
    deployment = parse(f"{SYSTEM}{words}").deployment
    return len(deployment.nodes), [phrase.typed for phrase in deployment.parsed_phrases if phrase.is_unread]


@pytest.mark.parametrize("size", ["", " with 2 nodes", ", 2 nodes in total"])
@pytest.mark.parametrize("added", ["we add {} nodes", "can we add {} servers?", "we add {} VMs", "plus {} nodes", "{} nodes are added"])
def test_added_nodes_stay_unread(size, added):
    for number in ("2", "two", "3"):
        _, unread = read(f"{size}, {added.format(number)}")
        assert any(number in words for words in unread)


@pytest.mark.parametrize("other", ["and 2 nodes in the DR site", "the DR site has 2 nodes", "2 nodes will follow", "we get 2 nodes"])
def test_the_same_number_may_count_other_nodes(other):
    _, unread = read(f" with 2 nodes, {other}")
    assert any("2 nodes" in words for words in unread)


@pytest.mark.parametrize(
    ("words", "count"),
    [("the 2 nodes are physical", 2), ("is it supported with 2 nodes?", 2), ("is a 2-node cluster supported?", 2), ("we add 2 more", 4)],
)
def test_a_clear_second_count_is_read(words, count):
    assert read(f" with 2 nodes, {words}") == (count, [])


@pytest.mark.parametrize("added", ["we add 1 more node", "we are adding another node"])
def test_one_more_node_stays_unread_if_the_size_is_unknown(added):
    _, unread = read(f", {added}")
    assert any("node" in words for words in unread)
