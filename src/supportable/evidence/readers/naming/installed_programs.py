"""Turns the entries of a list of installed software into hints. `concluding/installed_programs.py` makes programs of them.

Of a Linux system's packages, only those of the programs that have end dates are kept: `nodejs 18.20.8-1nodesource1`, but not `bash`.
Windows lists far fewer programs, and all are kept, so that a user's own dates can apply to them.
"""

from collections.abc import Iterable, Iterator

from supportable.evidence.readers.naming.machines import machine_name, short_printable_text
from supportable.evidence.readers.parsing.clixml_objects import PowerShellObject
from supportable.evidence.readers.reader import INSTALLED, INSTALLED_PROGRAM, ConditionalObservation
from supportable.evidence.readers.unread_lists import describe_unread_list
from supportable.facts.fact import THIS_MACHINE, Source, UnclearInput
from supportable.facts.field_names import DISTRIBUTION_PACKAGE
from supportable.facts.programs import Presence, Program
from supportable.products.catalogue import find_listed_package, find_listed_program
from supportable.products.cut_names import may_begin_dated_name
from supportable.program_dates.records import Origin

_DOTS = ("...", "…")
_CUT_REASON = "a list of software cuts names short, and one may be a program that has ended"
_CUT_REMEDY = "Replace it with the output of `Get-Package | Format-List Name, Version, ProviderName` in Windows PowerShell."
_PROVIDERS_OF_NO_PROGRAMS = ("msu", "PowerShellGet", "NuGet")
"""`Get-Package` also lists Windows updates, PowerShell modules and libraries."""
_NO_VERSIONS = ("Unknown", "< ", "> ")
"""What winget prints for a version that it does not know, or only knows to be below or above another."""


def hint_at_dated_package(name: str, version: str, source: Source, publisher: str | None = None) -> Iterator[ConditionalObservation]:
    """Yield the program of a package, if it has end dates. For a database that may be the main application, also whose it is."""
    if find_listed_package(name, version) is None:
        return
    program = _name_program(Program(name, source, Presence.INSTALLED, version), publisher)
    release = find_listed_package(program.name, program.version) or find_listed_program(program)
    # Every Linux has its own Python.
    if release is None or release.is_system_tool:
        return
    yield ConditionalObservation(INSTALLED_PROGRAM, program.name, source, THIS_MACHINE, written=program.version, rank=INSTALLED)
    if release.product.has_rules:
        is_from_distribution = release.origin is Origin.DISTRIBUTION
        yield ConditionalObservation(DISTRIBUTION_PACKAGE, is_from_distribution, source, rank=INSTALLED, applications=(release.product.id,))


def list_windows_programs(entries: Iterable[PowerShellObject]) -> Iterator[ConditionalObservation | UnclearInput]:
    """Yield the programs of the registry's `Uninstall` keys, of `Win32_Product`, `Get-Package` or winget.

    `Microsoft SQL Server 2012 Nat...` may be the server or a client. With such an entry, the list counts as not read in full.
    """
    cut_short: list[Source] = []
    for entry in entries:
        key = "DisplayName" if "DisplayName" in entry.names else "Name"
        name, cell, version = entry.word(key), entry.get(key), entry.word("DisplayVersion") or entry.word("Version")
        if cell is None or entry.word("ProviderName") in _PROVIDERS_OF_NO_PROGRAMS:
            continue
        is_cut = name.endswith(_DOTS) or version.endswith(_DOTS)
        if is_cut and may_begin_dated_name(name):
            cut_short.append(Source(entry.file, cell.line))
        elif shown_name := short_printable_text(name):
            written = None if version.startswith(_NO_VERSIONS) else short_printable_text(version)
            source, publisher = Source(entry.file, cell.line, "installed programs"), entry.word("Publisher") or entry.word("Vendor")
            machine = machine_name(entry.word("PSComputerName"), entry.word("Node"))
            program = _name_program(Program(shown_name, source, Presence.INSTALLED, written or ""), publisher)
            yield ConditionalObservation(INSTALLED_PROGRAM, program.name, source, machine, written=program.version, rank=INSTALLED)
    if cut_short:
        yield describe_unread_list(cut_short[0])._replace(reason=_CUT_REASON, remedy=_CUT_REMEDY)


def _name_program(entry: Program, publisher: str | None) -> Program:
    """Return the program that an entry surely is. Any other entry stays as it is, to be counted or doubted."""
    # Imported lazily for fast startup: most input has no program with end dates.
    from supportable.products.installed import read_installed

    reading = read_installed(entry, publisher)
    return reading.program if reading and reading.is_sure else entry
