"""Searching the field catalogue, and keeping `docs/fields.md` up to date."""

from __future__ import annotations

from pathlib import Path

import pytest

from supportable.errors import UsageError
from supportable.evidence.fields_report import fields_with, render_fields, render_fields_page

PAGE = Path(__file__).parents[2] / "docs" / "fields.md"


def test_the_fields_page_is_up_to_date():
    """`supportable facts --fields --format markdown > docs/fields.md` changes nothing."""
    assert PAGE.read_text(encoding="utf-8") == render_fields_page()


def test_fields_are_found_by_words_that_people_use():
    """A field is found by a word in its name, description or values; a word without a match is a usage error."""
    found = {field.name for field in fields_with(["fencing"])}

    assert "cluster.fencing_enabled" in found and "workload.product" not in found
    assert "nodes.os.release" in {field.name for field in fields_with(["RHEL"])}
    assert "VMware vSphere" in render_fields(["hypervisor"], 100)
    with pytest.raises(UsageError, match="no field has"):
        fields_with(["xyzzy"])
