"""Turns the entries of a list of installed software into hints. `concluding/installed_programs.py` makes programs of them.

Of a Linux system's packages, only those of the programs that have end dates are kept: `nodejs 18.20.8-1nodesource1`, but not `bash`.
Windows lists far fewer programs, and all are kept, so that a user's own dates can apply to them.
"""

from collections.abc import Iterable, Iterator

from supportable.evidence.readers.naming.machines import short_printable_text
from supportable.evidence.readers.parsing.clixml_objects import PowerShellObject
from supportable.evidence.readers.reader import INSTALLED, INSTALLED_PROGRAM, ConditionalObservation
from supportable.facts.fact import THIS_MACHINE, Source
from supportable.facts.field_names import DISTRIBUTION_PACKAGE
from supportable.products.catalogue import find_listed_package
from supportable.program_dates.records import Origin


def hint_at_dated_package(name: str, version: str, source: Source, publisher: str | None = None) -> Iterator[ConditionalObservation]:
    """Yield the program of a package, if it has end dates. For a database that may be the main application, also whose it is."""
    release = find_listed_package(name, version)
    # Every Linux has its own Python.
    if release is None or release.is_system_tool:
        return
    yield ConditionalObservation(INSTALLED_PROGRAM, name, source, THIS_MACHINE, written=version, rank=INSTALLED, publisher=publisher)
    if release.product.has_rules:
        is_from_distribution = release.origin is Origin.DISTRIBUTION
        yield ConditionalObservation(DISTRIBUTION_PACKAGE, is_from_distribution, source, rank=INSTALLED, applications=(release.product.id,))


def list_windows_programs(entries: Iterable[PowerShellObject]) -> Iterator[ConditionalObservation]:
    """Yield the programs of the registry's `Uninstall` keys, of `Win32_Product` or of `Get-Package`."""
    for entry in entries:
        key = "DisplayName" if "DisplayVersion" in entry.names else "Name"
        name, cell = short_printable_text(entry.word(key)), entry.get(key)
        if name and cell:
            version = short_printable_text(entry.word("DisplayVersion") or entry.word("Version"))
            source = Source(entry.file, cell.line, "installed programs")
            yield ConditionalObservation(INSTALLED_PROGRAM, name, source, THIS_MACHINE, written=version or "", rank=INSTALLED)
