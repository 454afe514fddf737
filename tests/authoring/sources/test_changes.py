"""Which edits of a text need a person, and which do not."""

from contextlib import suppress

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from supportable.authoring.sources.baselines import Quotation, baseline_of
from supportable.authoring.sources.changes import items_to_review
from supportable.authoring.sources.downloads import Download, UnavailableError
from supportable.authoring.sources.pack_heads import next_revision, with_current_dates
from supportable.authoring.sources.page_text import read_text
from supportable.authoring.sources.paragraphs import paragraphs

TEXT = """\
# Clusters

This guide has three parts. We hope that you like it.

Each node has its own disk.

The maximum is 16. Larger clusters are not supported.

These are supported:

- XFS
- ext4

These are not supported:

- NFS

| System | Two nodes | More |
| --- | --- | --- |
| RHEL 8 | ✓ | |
| RHEL 9 | ✓ | ✓ |

## Limitations

One site.
"""


def shown(before, after, name=""):
    """Return all that a review of this edit shows."""
    quotations = [Quotation("its own disk", ("own-disk",))] if "its own disk" in before else []
    items = items_to_review(baseline_of(paragraphs(before, name), quotations), paragraphs(after, name), quotations)
    return " ".join(f"{item.kind}: {item.note} {' '.join(item.lines)}" for item in items)


@pytest.mark.parametrize(
    ("old", "new", "expected"),
    [
        ("like it.", "like it. Never use Wi-Fi.", "Never use Wi-Fi."),
        ("own disk.", "own disk. Two may share one.", "Two may share one."),
        ("its own disk", "a disk", "lost quotation:  its own disk"),
        ("- NFS", "- NFS\n- GFS2", "These are not supported: GFS2"),
        ("- ext4\n\nThese are not supported:\n\n", "\nThese are not supported:\n\n- ext4\n", "These are not supported:"),
        ("One site.", "One site.\n\nTwo rings.", "Two rings."),
        ("| RHEL 8 | ✓ | |", "| RHEL 8 | | ✓ |", "| System | Two nodes | More | | RHEL 8 | | ✓ |"),
        ("✓ | ✓", "✓ | ❌", "❌"),
        ("| RHEL 9 | ✓ | ✓ |\n", "", "1 row removed after this: | RHEL 8"),
        (" Larger clusters are not supported.", "", "1 sentence removed after this: The maximum is 16."),
        ("The maximum is 16. Larger clusters are not supported.", "Any size is fine.", "Any size is fine."),
    ],
)
def test_an_edit_that_may_change_a_rule_is_shown(old, new, expected):
    """That includes lines whose meaning comes from their list, heading or column."""
    assert expected in shown(TEXT, TEXT.replace(old, new))


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("is 16. Larger", "is\n16. Larger"),
        ("16. Larger", "16.\n\n> Larger"),
        ("are not supported.", "\n**aren’t** [supported](https://vendor.example/x)."),
        ("- XFS\n- ext4", "1. XFS\n\n2. ext4"),
        ("- NFS", "<ul><li><p>NFS</p></li></ul>"),
        ("| RHEL 9 | ✓ | ✓ |", "RHEL 9|✓|✓"),
        ("| RHEL 9 | ✓ | ✓ |", "<tr><td>RHEL&nbsp;9</td>\n<td><p>&#10003;</p></td><td>✓</td></tr>"),
        ("## Limitations", "[[limits]]\nLimitations\n-----------\n// must be reworded"),
        ("\n", "\r\n"),
        ("three parts", "four chapters"),
    ],
)
def test_layout_and_unrelated_prose_are_not_shown(old, new):
    """Neither is a change of spelling or of the markup language."""
    assert old in TEXT and shown(TEXT, TEXT.replace(old, new)) == ""


def test_data_and_rewritten_texts_are_shown_without_a_word_on_support():
    """Otherwise their dates would advance, whatever they say."""
    assert "nodes: 4" in shown("a: 1\nb: 2\nnodes: 2", "a: 1\nb: 2\nnodes: 4", "limits.yaml")
    assert "More than half" in shown("One. Two. Three.", "This domain is for sale.")


def test_a_listing_has_no_headings_and_a_short_underline_opens_none():
    """Both are written with four dashes in AsciiDoc."""
    text = paragraphs("NAME\n----\n\n|a|b\n\n---- \n# pvecm status\n----\n", "guide.adoc")

    assert [paragraph.form.name for paragraph in text] == ["HEADING", "ROW", "PROSE"]


PIECES = [
    "<html>",
    "<tr>",
    "</tr>",
    "<td>",
    "<img src=\x01>",
    "<p>",
    "<li>",
    "<!--",
    "-->",
    "|",
    "\n",
    "```\n",
    "---\n",
    "# ",
    "&#0;",
    "&#1;",
]


@settings(max_examples=60, deadline=None)
@given(st.lists(st.sampled_from([*PIECES, "is not supported. "]).map(str.encode) | st.binary(max_size=3), max_size=30), st.booleans())
def test_any_bytes_give_a_text_or_a_reason(pieces, is_html):
    """A text never differs from itself."""
    with suppress(UnavailableError):
        text = read_text([Download("page", b"".join(pieces), "text/html" * is_html, "nonsense")], ()).paragraphs
        assert items_to_review(baseline_of(text, ()), text, ()) == []


def test_dates_are_written_without_touching_the_rest():
    """Comments, line ends and the style of each mapping stay."""
    head = "documents:  # é\r\n  - retrieved: 2020\r\n    id: a\r\n  - {id: b, current_on: 2019, retrieved: 2020}\r\n"

    written = with_current_dates(head, {"a": "2021-01-01", "b": "2022-02-02"})
    assert written == head.replace("- retrieved", '- current_on: "2021-01-01"\r\n    retrieved').replace("2019", '"2022-02-02"')


@pytest.mark.parametrize("revision", ["1", "v2+draft", "2026", "2026-03", "2026-03-04", "2026-03-05"])
def test_each_revision_sorts_after_the_last(revision):
    """This holds for many changes on one day."""
    for _ in range(25):
        earlier, revision = revision, next_revision(revision, "2026-03-04")
        assert revision > earlier
