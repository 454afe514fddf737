"""Searching the field catalogue."""

import pytest

from supportable.errors import UsageError
from supportable.evidence.output.fields_report import fields_with, render_fields, render_fields_page


def test_fields_are_found_by_words_that_people_use():
    """A field is found by a word in its name, description or values; a word without a match is a usage error."""
    found = {field.name for field in fields_with(["fencing"])}

    assert "cluster.fencing_enabled" in found and "workload.product" not in found
    assert "nodes.os.release" in {field.name for field in fields_with(["RHEL"])}
    assert "VMware vSphere" in render_fields(["hypervisor"], 100)
    with pytest.raises(UsageError, match="no field has"):
        fields_with(["xyzzy"])


def test_all_fields_are_listed_by_name():
    """The fields of a group stand together, in the text and on the page."""
    names = [field.name for field in fields_with([])]
    headings = [line for line in render_fields_page().splitlines() if line.startswith("## ")]

    assert names == sorted(names) and headings == sorted(set(headings))


def test_the_best_matches_come_first():
    """A word of the name comes before a word of the meaning, and both before a part of a word."""
    names = [field.name for field in fields_with(["os"])]
    quorum = [field.name for field in fields_with(["quorum"])]

    assert names.index("nodes.os.release") < names.index("cluster.nodes_share_host")
    assert quorum.index("cluster.quorum_devices") < quorum.index("changes.change")


def test_each_family_of_releases_has_its_own_paragraph():
    """Releases of different products have no order."""
    text = render_fields(["workload.release"], 100)

    assert "    values:\n    - 5.5 (" in text and "\n    - sql-server-2005 (" in text


def test_a_word_without_a_field_points_to_the_topics():
    """Features are not fields."""
    with pytest.raises(UsageError) as refused:
        fields_with(["xyzzy"])

    assert "`--topics`" in str(refused.value)
