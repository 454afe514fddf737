"""The part of `policy import-dates` that makes a pack from a user's lists of end dates, such as a CSV table of in-house applications.

Rows about built-in products are skipped. Nothing is written unless the pack loads, its examples pass, and each release is recognised
by its name.
"""

from __future__ import annotations

import shlex
from collections.abc import Sequence
from pathlib import Path

from supportable.authoring.importing.life_cycle_files import refuse_to_replace, save_pack
from supportable.authoring.importing.own_packs import own_pack_files
from supportable.authoring.importing.own_products import (
    DateList,
    OwnProduct,
    find_unrecognised,
    gather_products,
    identifier_of,
    skip_built_in,
)
from supportable.authoring.packs import run_examples
from supportable.errors import LifeCycleError, PackError, Place, UsageError
from supportable.files.yaml_checks import Problems
from supportable.pages.words import day_in_words
from supportable.policy.folders.pack_files import BASE, pack_folders
from supportable.policy.packs import parse_files


def import_lists(lists: Sequence[DateList], folder: Path, retrieved: str, published: str | None, revision: str | None) -> str:
    """Write the pack and return the report, or raise `LifeCycleError` with the problems of all lists."""
    name = folder.resolve().name
    if name in (shipped.name for shipped in (BASE, *pack_folders())):
        raise UsageError(f"a pack called `{name}` would replace the built-in one", hint="specify another folder, such as `-o own-dates`")
    if len({identifier_of(date_list.file) for date_list in lists}) < len(lists):
        raise UsageError("two files have the same name", hint="rename one of them, because answers cite a file by its name")
    lists = [skip_built_in(date_list) for date_list in lists]
    problems = Problems()
    products = gather_products(lists, problems)
    for date_list in lists:
        _check_has_date(date_list, problems)
    if problems:
        raise LifeCycleError(problems)

    files = own_pack_files(name, lists, products, retrieved, published, revision)
    run = run_examples(parse_files([(f"{name}/{file}", text.encode()) for file, text in files.items()], name))
    if run.problems:
        raise PackError(run.problems)
    for release in find_unrecognised(products):
        hint = "write one release in a row, with letters and numbers, such as `7.5` or `R2024`"
        problems.add(f"`{release.name}` cannot be recognised as one release", release.place, hint)
    if problems:
        raise LifeCycleError(problems)

    refuse_to_replace(folder, files)
    notes = save_pack(folder, files)
    return notes + _write_report(lists, products, folder)


def _check_has_date(date_list: DateList, problems: Problems) -> None:
    """Add a problem if a list has no usable end date. If all its rows were skipped, say why the first one was."""
    if any(row.until for row in date_list.rows):
        return
    if date_list.rows or not date_list.left_out:
        problems.add("no release in this file has an end-of-support date", Place(date_list.file), "import it when one is announced")
        return
    first = date_list.left_out[0]
    hint = "list applications that `supportable policy list` does not have, each with a date"
    problems.add(f"no release in this file can be used; `{first.cycle}`: {first.reason}", first.place, hint)


def _write_report(lists: Sequence[DateList], products: Sequence[OwnProduct], folder: Path) -> str:
    """Return each date in words, so that the user sees how it was read."""
    lines = []
    for product in products:
        lines.append(f"{product.name} (also: {', '.join(product.aliases)})" if product.aliases else product.name)
        for release in product.releases:
            without_day = "ended, without a date" if release.has_ended_without_day else "no end announced"
            end = day_in_words(release.until) if release.until else without_day
            lines.append(f"  {release.name.removeprefix(product.name).strip()}: {end}")
    lines += [f"skipped: {skipped.place}: `{skipped.cycle}`: {skipped.reason}" for date_list in lists for skipped in date_list.left_out]
    lines.append(f"wrote the pack `{folder}`; use it with `--pack {shlex.quote(str(folder))}`")
    return "\n".join(lines) + "\n"
