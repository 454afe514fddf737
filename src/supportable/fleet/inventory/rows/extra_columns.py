"""Read a second column of operating systems or applications (`extra: true` in a mapping), such as `Other software`.

A row has fields for only one system and one application, so each cell is compared with what the other columns gave:

- If they gave no release and no other product, the cell's release is used: `SQL Server 2016` becomes the row's application.
- If they gave the same, the cell is dropped.
- Otherwise the cell is kept by its name in the tally, where the report and the answers find it. An application is then
  judged as a further one. A second operating system is reported as not checked, and so is an application without its release.
- A name that no vendor policy here knows changes no status. The report lists it only if it has a digit, and the header is a known one
  for applications: `Software` is, but `Other software` is not.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from supportable.evidence.names.applications import can_run_beside, read_application, read_undated_product
from supportable.facts.builds import SERVICE_PACK
from supportable.facts.field_names import EDITION, PRODUCT, RELEASE, SYSTEM
from supportable.facts.instances import EXPRESS
from supportable.fleet.inventory.cells import UNKNOWN, Cells, FieldCoder, text_column
from supportable.fleet.inventory.columns.header_roles import roles_of
from supportable.fleet.inventory.mapping.cell_values import Meaning, has_releases, is_numbered_name, with_subject
from supportable.fleet.inventory.mapping.model import Column
from supportable.fleet.inventory.report import SHOWN_AT_MOST, Tally
from supportable.fleet.rows import unread_mark
from supportable.redaction.text import redact_with_accounts

_COMPARED = (SYSTEM, PRODUCT, RELEASE, SERVICE_PACK)


def select_extra_cells(
    column: Column, array: Any, earlier: Mapping[str, Sequence[Cells]], codes: Mapping[str, FieldCoder], tally: Tally, keys: Any
) -> Any:
    """Return the column with only the cells to use, and record the others in the tally under the `keys` of their rows.

    `earlier` has the other columns' cells by field, as numbers that `codes` assigns to the values. To record a name,
    `tally.dispute` attaches it as an `unread_mark` to the row's key: the name of its cluster or machine.
    """
    import numpy
    import pyarrow.compute as pc

    texts = text_column(array)
    encoded = texts.fill_null("").dictionary_encode()
    positions = encoded.indices.to_numpy(zero_copy_only=False)
    is_used = numpy.zeros(len(texts), bool)
    # Under a header such as `Software`, even a name that we do not know is taken for an application.
    lists_applications = not column.is_mixed and column.name in roles_of([column.name]).get("product", ())
    row_counts = numpy.bincount(positions)
    # Each distinct text is read once. Its rows are those in which `positions` has its number.
    for number, text in enumerate(encoded.dictionary.to_pylist()):
        cell = column.read(text)
        facts = cell.facts or {}
        product = (cell.whole or {}).get(PRODUCT)
        if lists_applications:
            for name in column.split(redact_with_accounts(text)):
                if is_numbered_name(name) and column.meaning(name) is None:
                    tally.undated(column.name, name, int(row_counts[number]))  # `Acme 3` is listed as having no end dates.

        names_release = SYSTEM in facts or RELEASE in facts
        # With `of: SQL Server`, even `2099` is meant as a release.
        is_bare_version = column.of is not None and text.startswith(tuple("123456789"))
        is_unknown_release = is_bare_version and not names_release
        may_have_end_date = names_release or is_unknown_release or has_releases(product)
        if not may_have_end_date:
            is_recognised_application = lists_applications and cell.facts is not None
            if is_recognised_application and is_numbered_name(text) and column.split(text) == [text]:
                tally.undated(column.name, text, int(row_counts[number]))  # `IIS 10` is listed too, if it is alone in its cell.
            if EDITION in earlier and product is not None and read_undated_product(text):
                # `file server` is recorded only beside SQL Server Express, which often just comes with a tool and so ranks below it.
                has_express = earlier[EDITION][0].codes == codes[EDITION].code(EXPRESS)
                tally.dispute(unread_mark(PRODUCT, text), keys.filter(has_express & (positions == number)).to_pylist())
            continue

        rows = numpy.flatnonzero(positions == number)
        differs, repeats = _compare_with_earlier(facts, rows, earlier, codes)
        # Words around a release, as in "moved from X", may deny that it is running.
        is_unclear = cell.has_unread or is_unknown_release
        # Each row has one of three outcomes. For the cell `SQL Server 2016`, the other columns gave:
        is_only_recorded = differs | (~repeats & is_unclear)  # SQL Server 2019
        is_duplicate = repeats & ~is_only_recorded  # SQL Server 2016
        fills_gap = ~repeats & ~is_only_recorded  # no application

        is_used[rows[fills_gap]] = names_release
        further_releases = [name for name in column.list_further(text) if read_application(name)]
        if is_only_recorded.any():
            main_name = with_subject(column.of, column.split(text)[0])
            _record_names([main_name, *further_releases], column, tally, keys.take(rows[is_only_recorded]))
        # In `SQL Server 2016; MySQL 8.0`, only the main program was compared, so the other is no duplicate.
        _record_names(further_releases, column, tally, keys.take(rows[is_duplicate]))
    return pc.if_else(is_used, texts, None)


def _compare_with_earlier(
    facts: Meaning, rows: Any, earlier: Mapping[str, Sequence[Cells]], codes: Mapping[str, FieldCoder]
) -> tuple[Any, Any]:
    """Return two masks over `rows`: where another column contradicts the facts, and where one repeats more than the product."""
    import numpy

    differs, repeats = numpy.zeros(len(rows), bool), numpy.zeros(len(rows), bool)
    for field in facts.keys() & _COMPARED:
        for cells in earlier.get(field, ()):
            is_same = cells.codes[rows] == codes[field].code(facts[field])
            differs |= ~is_same & (cells.codes[rows] != UNKNOWN)
            repeats |= is_same & (field != PRODUCT)
    return differs, repeats


def _record_names(names: Sequence[str], column: Column, tally: Tally, keys: Any) -> None:
    """Record the names for the systems with these keys, and report as not checked those that cannot be judged."""
    if not len(keys):
        return
    for name in names:
        shown = redact_with_accounts(" ".join(name.split()))[:SHOWN_AT_MOST]
        tally.dispute(unread_mark(column.main_field, shown), keys.to_pylist())
        if column.main_field == SYSTEM or not can_run_beside(read_application(shown)):
            tally.unchecked(column.name, shown, len(keys))
