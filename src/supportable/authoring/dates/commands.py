"""`policy update --dates`: takes newer release dates and builds from a source such as endoflife.date, and reports what changed.

A pack (a folder of rules) has its dates in vocabulary files. `merge_source` computes each such file anew, as a `DateUpdate`.
`install_dates` saves these in one file of the user's, which is laid over the packs when they load; `undo_dates` removes that file.
`write_dates` edits the packs themselves. Nothing is written unless all packs load with the new dates. Updates take turns.

The cycles of the common programs, which have no pack, are renewed with them.
"""

import os
import re
import subprocess
import sys
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

import yaml

from supportable.authoring.dates import trial
from supportable.authoring.dates.build_files import BUILDS_KEY, merge_builds
from supportable.authoring.dates.build_sources import SourceBuild
from supportable.authoring.dates.merging import Difference, DifferenceKind, ProductMerge
from supportable.authoring.dates.programs import list_differences, list_missing
from supportable.authoring.dates.report import WHY_HELD_BACK, describe_difference, held_back_lines, list_sections, name_some
from supportable.authoring.dates.source import SourceData
from supportable.authoring.importing.life_cycle_products import DATED_PRODUCTS
from supportable.authoring.sources.pack_heads import with_next_revision
from supportable.errors import SupportableError, UsageError, reason_of
from supportable.facts.dates import next_date
from supportable.files.cache import PACKAGE, fingerprint
from supportable.files.decoding import decode
from supportable.files.locking import lock_for_update
from supportable.files.save import save_files
from supportable.formatting.words import counted, day_in_words, joined
from supportable.policy.folders.date_overrides import Override, read_overrides
from supportable.policy.folders.entry_files import ReleaseFile
from supportable.policy.folders.installed_dates import (
    DATES_VARIABLE,
    PROGRAMS,
    DateUpdate,
    apply_corrections,
    find_program_dates,
    read_replacements,
    serialise_updates,
)
from supportable.policy.folders.pack_files import VOCABULARY_PARTS, pack_folders, pack_folders_in, read_files
from supportable.policy.tables.release_dates import next_number
from supportable.program_dates.generated import whole_table
from supportable.program_dates.installed import read_renewed_programs
from supportable.program_dates.loading import DATA
from supportable.program_dates.records import ProductCycles, ProgramProduct
from supportable.program_dates.renewing import read_life_cycles, renew, write_life_cycles

_TO_CONFIRM = (DifferenceKind.REVIVED, DifferenceKind.END_REMOVED)
_CHANGES = (DifferenceKind.NEW, DifferenceKind.MOVED, DifferenceKind.NOW_SHORT_TERM, DifferenceKind.NOW_LONG_TERM, *_TO_CONFIRM)
_HAS_IMPORTED_DATES = re.compile(rb"^(?:dates_from|builds):", re.M)


class DatesUpdate(NamedTuple):
    """The result of a merge, whose lists are filled file by file."""

    replacements: list[DateUpdate]
    differences: list[Difference]
    updated: list[str]
    """The titles of the products whose dates were merged."""
    newer_here: list[str]
    """Those whose dates in use are newer than the source."""
    not_in_source: list[str]
    with_builds: list[str]
    """The products whose builds were compared."""
    new_builds: list[SourceBuild]
    doubts: list[Difference]
    """What the user must confirm. Until then, the product keeps all its dates."""
    programs: dict[str, ProductCycles]
    """The life cycles of the common programs that have changed, if only in their date."""


class UpdateOutcome(NamedTuple):
    """What changed, and the error that names the products which were held back."""

    report: str
    error: SupportableError | None = None


def install_dates(
    data: SourceData, file: Path, updates: Sequence[Path], *, today: str, confirmed: bool, full: bool = False
) -> UpdateOutcome:
    """Install dates in `file` for the built-in packs and their `updates`, and return what changed: with `full`, each change."""
    with lock_for_update(file):
        installed = read_replacements(file)
        text = find_program_dates(installed)
        renewed = read_renewed_programs(text) | read_renewed_programs(text, is_generated=True)
        programs = {**whole_table().life_cycles, **renewed}
        update = merge_source(data, pack_folders(tuple(updates)), apply_corrections(installed), programs, today=today, confirmed=confirmed)
        if renewed := renewed | update.programs:
            update.replacements.append(DateUpdate(PROGRAMS, "", {PROGRAMS: write_life_cycles(renewed)}))
        if tuple(update.replacements) != installed:
            _check_loading(update.replacements, updates, today)
            _save({file: serialise_updates(update.replacements)})
    lines = _report(update, data, full=full)
    if update.replacements:
        lines.append("These dates are not signed. Answers that rely on them say so in their footer.")
        lines.append("`supportable policy update --dates --undo` restores the dates of the packs.")
    return UpdateOutcome("\n".join(lines) + "\n", _explain_doubts(update))


def write_dates(data: SourceData, target: Path, *, today: str, confirmed: bool, full: bool = False) -> UpdateOutcome:
    """Write dates into a pack or a folder of packs, advance the revisions of those that changed, and return what changed."""
    folders = {folder.name: folder for folder in pack_folders_in([target.resolve()])}
    # Beside the built-in packs of a checkout are the cycles of the programs.
    cycles_file = target.resolve().parent / DATA.relative_to(PACKAGE) / "cycles.yaml"
    # The lock is inside the target, because the folder above it may be somebody else's.
    with lock_for_update(target / "dates"):
        programs = read_life_cycles(cycles_file.read_text(encoding="utf-8")) if cycles_file.is_file() else {}
        update = merge_source(data, list(folders.values()), (), programs, today=today, confirmed=confirmed)
        _check_loading(update.replacements, list(folders.values()), today)
        changed = set()
        texts: dict[Path, str] = {}
        for replacement in update.replacements:
            folder = folders[replacement.file.partition("/")[0]]
            changed.add(folder)
            texts |= {folder.parent / name: text for name, text in replacement.texts.items()}
        for folder in changed:
            head = folder / "pack.yaml"
            texts[head] = with_next_revision(decode(head.read_bytes()), today)
        if update.programs:
            texts[cycles_file] = write_life_cycles(programs | update.programs)
        _save(texts)
    lines = [*_report(update, data, full=full), f"Wrote {counted(len(changed), 'pack')} in {target}."]
    if update.programs:
        lines.append(f"Wrote the dates of {counted(len(update.programs), 'program')} to {cycles_file}.")
    return UpdateOutcome("\n".join(lines) + "\n", _explain_doubts(update))


def undo_dates(file: Path) -> str:
    """Remove the installed dates."""
    if not os.path.lexists(file):
        return "no dates are installed; those of the packs are in use\n"
    try:
        with lock_for_update(file):
            file.unlink(missing_ok=True)
    except OSError as error:
        raise SupportableError(f"`{file}` cannot be removed: {reason_of(error)}", hint="remove it by hand") from None
    return "removed the installed dates; those of the packs are in use\n"


def unused_dates(file: Path | None, updates: Sequence[Path]) -> str:
    """Return a line that says which installed dates are not used, and why; nothing if all are."""
    if file is None or not file.exists():
        return ""
    installed = apply_corrections(read_replacements(file))
    advice = "Run `supportable policy update --dates` again.\n"
    if not installed:
        return f"The installed dates are not used, because {file} is damaged or cannot be read. {advice}"
    files = dict(_dated_files(pack_folders(tuple(updates))))
    unused = [replacement.file for replacement in installed if replacement.file != PROGRAMS and not replacement.fits(files)]
    packs = dict.fromkeys(name.partition("/")[0] for name in unused)
    return f"These packs have changed since dates were installed, and use their own: {', '.join(packs)}. {advice}" if packs else ""


def merge_source(
    data: SourceData,
    folders: Sequence[Path],
    installed: Sequence[DateUpdate],
    programs: Mapping[str, ProductCycles] = {},
    *,
    today: str,
    confirmed: bool,
) -> DatesUpdate:
    """Merge the source into the dates of `programs`, and of these packs or the `installed` ones that replace them. Nothing is saved."""
    day = data.as_of[:10]
    if day > next_date(today):
        raise SupportableError(f"the source is dated {day}, after today ({today})", hint="check this machine's date; nothing was changed")
    overrides = read_overrides()
    update = DatesUpdate([], [], [], [], [], [], [], [], {})
    for name, original in _dated_files(folders):
        unchanged = {name: decode(original)}
        # Continue from the dates that were installed before, unless the pack's file has changed since.
        texts = next((dict(earlier.texts) for earlier in installed if earlier.fits({name: original})), dict(unchanged))
        if BUILDS_KEY.search(texts[name]):
            texts[name], products, added = merge_builds(name, texts[name], data.builds, min(day, today))
            update.with_builds.extend(products)
            update.new_builds.extend(added)
        elif data.products:
            texts |= _merge_dates(name, texts[name], data, overrides, update, today=today, confirmed=confirmed)
        if texts != unchanged:
            update.replacements.append(DateUpdate(name, fingerprint(original), texts))
    for product, life_cycle in programs.items():
        _merge_program(product, life_cycle, data, update, today=today, confirmed=confirmed)
    _check_acceptable(update, day)
    return update


def _merge_dates(
    name: str, text: str, data: SourceData, overrides: Sequence[Override], update: DatesUpdate, *, today: str, confirmed: bool
) -> dict[str, str]:
    """Return the new texts, by name, of a product's file and of the rules for its new releases; none if the product is skipped.

    Either way, what became of the product is added to `update`.
    """
    file = _entry_file(name, text)
    product = DATED_PRODUCTS.get(file.source["product"])
    if product is None or product.name not in data.products:
        update.not_in_source.append(product.title if product else file.source["product"])
        return {}
    if data.as_of < file.source["as_of"]:
        update.newer_here.append(product.title)
        return {}

    day = data.as_of[:10]
    differences = ProductMerge(file, product, overrides, published=min(day, today), today=today).run(data.products[product.name])
    if not _accept_differences(product.title, differences, update, confirmed=confirmed):
        return {}

    # A source of the same day that changes no entry leaves the file as it is.
    if day > file.source["as_of"][:10] or file.text != text:
        file.source.update(as_of=data.as_of, revision=data.revision)
    pack = name.partition("/")[0]
    return {name: file.text} | dict(_new_rules(pack, product.rules, differences))


def _merge_program(name: str, old: ProductCycles, data: SourceData, update: DatesUpdate, *, today: str, confirmed: bool) -> None:
    """Add to `update` what becomes of the cycles of a common program."""
    product, source_cycles, day = whole_table().products[name], data.programs.get(name), data.as_of[:10]
    if source_cycles is None:
        # A list of builds, or a reply about one product, is not expected to have it.
        if len(data.programs) > 1:
            update.not_in_source.append(product.title)
        return
    if day < old.as_of:
        update.newer_here.append(product.title)
        return
    new = renew(old, ProductCycles(source_cycles, old.source, day))
    differences = [*list_differences(product, old, new, today), *list_missing(product, old, source_cycles, today)]
    if _accept_differences(product.title, differences, update, confirmed=confirmed) and new != old:
        update.programs[name] = new


def _accept_differences(title: str, differences: Sequence[Difference], update: DatesUpdate, *, confirmed: bool) -> bool:
    """Add the differences of a product to `update`, or only its doubts if it is held back. Return whether it is updated."""
    doubts = [difference for difference in differences if difference.kind in _TO_CONFIRM]
    if doubts and not confirmed:
        update.doubts.extend(doubts)
        return False
    update.differences.extend(differences)
    update.updated.append(title)
    return True


def _dated_files(folders: Sequence[Path]) -> list[tuple[str, bytes]]:
    """Return the name (`PACK/vocabulary/...`) and contents of each file whose dates or builds come from a source."""
    files = [file for folder in folders for file in read_files(folder, VOCABULARY_PARTS)]
    return [(name, data) for name, data in files if _HAS_IMPORTED_DATES.search(data)]


def _entry_file(name: str, text: str) -> ReleaseFile:
    try:
        file = ReleaseFile(text)
        if file.entries and {"product", "as_of"} <= file.source.keys():
            return file
    except yaml.YAMLError, LookupError, AttributeError, TypeError, ValueError:
        pass
    raise SupportableError(f"`{name}` lacks a valid `dates_from` or releases", hint="run `supportable policy lint` on its pack")


def _new_rules(pack: str, rules: Mapping[str, str], differences: Sequence[Difference]) -> Iterator[tuple[str, str]]:
    """Yield the files for the new releases of a product in which each release has rules of its own."""
    for new in (difference for difference in differences if difference.kind is DifferenceKind.NEW):
        for name, template in rules.items():
            text = template.replace("<release>", new.release).replace("<next>", next_number([new.release]))
            yield f"{pack}/{name.replace('<release>', new.release)}", text


def _check_acceptable(update: DatesUpdate, day: str) -> None:
    if not update.updated and (error := _explain_doubts(update)):
        raise error
    if update.newer_here and not update.updated:
        raise SupportableError(f"the source, of {day_in_words(day)}, is older than the dates in use", hint="nothing was changed")
    if not update.updated and not update.with_builds:
        raise UsageError("no pack takes its dates from a product in the source", hint="its vocabulary needs `dates_from`")


def _explain_doubts(update: DatesUpdate) -> SupportableError | None:
    # Nearly every month, one of the generated products is held back. That is reported, but must not fail a scheduled update.
    are_all_generated = all(isinstance(doubt.product, ProgramProduct) and doubt.product.is_generated for doubt in update.doubts)
    if not update.doubts or (update.updated and are_all_generated):
        return None
    products = joined(list(dict.fromkeys(doubt.product.title for doubt in update.doubts)))
    message = f"the dates of {products} were held back"
    advice = "compare the dates with the vendor's pages, and add `--yes` to accept them"
    if update.updated:
        return SupportableError(message, hint=f"{advice}; the other products were updated")
    # There is no report that would list them.
    doubts = "; ".join(map(describe_difference, update.doubts))
    return SupportableError(f"{message}, because {WHY_HELD_BACK}: {doubts}", hint=f"{advice}; nothing was changed")


def _check_loading(replacements: Sequence[DateUpdate], packs: Sequence[Path], today: str) -> None:
    """Load all packs with the new dates, in another process because this one cannot unload the names and dates that it has."""
    with TemporaryDirectory() as scratch:
        file = Path(scratch) / "dates.json"
        _save({file: serialise_updates(replacements)})
        command = [sys.executable, "-P", "-m", trial.__name__, today, *map(str, packs)]
        environment = {**os.environ, DATES_VARIABLE: str(file)}
        process = subprocess.run(command, env=environment, stdin=subprocess.DEVNULL, capture_output=True, check=False)
    if process.returncode:
        reason = process.stderr.decode(errors="replace").strip().rpartition("\n")[2]
        hint = "install a newer version of supportable, which includes newer packs; nothing was changed"
        raise SupportableError(f"the packs do not load with these dates: {reason}", hint=hint)


def _report(update: DatesUpdate, data: SourceData, *, full: bool) -> list[str]:
    lines = held_back_lines(update.doubts)
    if lines and _explain_doubts(update) is None:
        lines.append("To accept these dates, add `--yes`.")
    sections = list_sections(update.differences, update.new_builds)
    if full:
        lines += [line for section in sections for line in section.lines]
    changes = len(update.new_builds) + sum(difference.kind in _CHANGES for difference in update.differences)
    products = counted(len(update.updated or update.with_builds), "product")
    lines.append(f"Compared {products} with {data.name} ({data.revision}): {counted(changes, 'change') if changes else 'no changes'}.")
    if not full:
        lines += [f"  {section.summary}" for section in sections]
    for reason, titles in (("Skipped, because the dates in use are newer", update.newer_here), ("Not in the source", update.not_in_source)):
        if titles:
            lines.append(f"{reason}: {joined(titles) if full else name_some(titles)}.")
    if sections and not full:
        lines.append("With `--full`, an update lists each release and date.")
    return lines


def _save(texts: dict[Path, str]) -> None:
    for file in texts:
        with suppress(OSError):  # Writing reports it.
            file.parent.mkdir(parents=True, exist_ok=True)
    save_files([(file, text.encode()) for file, text in texts.items()], replace=True, private=False)
