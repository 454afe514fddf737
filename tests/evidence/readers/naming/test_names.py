"""The readers' name tables are complete, cite their sources, and contain only valid values."""

import yaml

from supportable.evidence.readers.naming.names import _FOLDER, observe_by_name
from supportable.facts.fact import Source
from supportable.facts.fields import FIELDS
from supportable.fleet.inventory.mapping.load import load_name_tables


def test_each_name_in_the_table_cites_a_source():
    """Each entry has a known source, a place in it, and values of its fields. No name stands twice."""
    table = yaml.safe_load((_FOLDER / "evidence/virtualisation.yaml").read_text("utf-8"))

    assert all(source["title"] and source["confidence"] for source in table["sources"].values())
    assert len({entry["name"].casefold() for entry in table["entries"]}) == len(table["entries"])
    for entry in table["entries"]:
        told = list(observe_by_name("evidence/virtualisation", entry["name"], Source("a", 1), "n"))
        assert {fact.field for fact in told} == entry.keys() - {"name", "source", "place"}
        assert all(FIELDS[fact.field].parse(str(entry[fact.field]).lower()) == fact.value for fact in told)
        citation = f"names/evidence/virtualisation.yaml: {table['sources'][entry['source']]['title']}, {entry['place']}"
        assert all(fact.named_by == citation for fact in told)


def test_words_of_commands_are_not_offered_to_inventories():
    """`oracle` in a column is a vendor; only where `systemd-detect-virt` prints it, it is VirtualBox."""
    assert "linux-releases" in load_name_tables()
    assert not [name for name, entry in load_name_tables().items() if "nodes.hypervisor" in (entry.meaning("oracle") or {})]


def test_an_unlisted_word_gives_no_value():
    """A word is never guessed."""
    assert list(observe_by_name("evidence/virtualisation", "docker", Source("a", 1), "n")) == []
