"""Leads from an entry of a list of installed software to its program. `check` and fleets both take this way.

A publisher is never kept, since it may be a person with an email address. If it says whose package an entry is, the program
gets a name that says so, which every store holds and a user could have written:

>>> from supportable.facts.fact import Source
>>> from supportable.facts.programs import Presence
>>> def read(name, version, publisher=None):
...     reading = read_installed(Program(name, Source("a.csv"), Presence.INSTALLED, version), publisher)
...     return reading and reading.program.full_name
>>> read("haproxy", "2.4.22-3.el9", "Red Hat, Inc."), read("nodejs", "16.20.2-1.el9", "Fedora Project")
('haproxy 2.4.22-3.el9', "Node.js 16.20.2 (vendor's package)")
>>> read("postgresql", "13.16-1.el9") is None  # It has only the client.
True
"""

from supportable.facts.field_names import DISTRIBUTION_PACKAGE
from supportable.facts.programs import Program
from supportable.products.applications import read_application
from supportable.products.catalogue import Release, find_listed_package, find_listed_product, find_listed_program
from supportable.products.installer_names import EntryReading, read_entry
from supportable.program_dates.packages import find_package, find_packagers_origin
from supportable.program_dates.records import Origin


def read_installed(entry: Program, publisher: str | None) -> EntryReading | None:
    """Return the release with end dates that an entry is, or may be. The version of a package includes its release."""
    if _is_undated_package(entry):
        # Defender calls the `12.22-1` of PostgreSQL's installer `postgresql`. The package of that client has its builder's mark.
        version, _, release = entry.version.partition("-")
        is_server = release.isdigit() and read_application(f"{entry.name} {version}")
        return read_entry(entry._replace(version=version)) if is_server else None
    reading = read_entry(entry)
    if reading is None or not reading.is_sure or not publisher:
        return reading
    return reading._replace(program=_name_packager(reading.program, publisher))


def _is_undated_package(entry: Program) -> bool:
    """Return whether an entry is a package that has no server or runtime with end dates."""
    is_package = entry.name.islower() and find_package(entry.name, entry.version) is not None
    if not is_package or find_listed_program(entry):
        return False
    # Only a pack knows `mssql-server`. It also reads `postgresql`, which the table would list if it had the server.
    return find_listed_product(entry.name) is not None or not read_application(entry.full_name)


def _name_packager(program: Program, publisher: str) -> Program:
    """Return the program under a name that says whose package it is, if only the publisher tells."""
    release = find_listed_program(program)
    # Without any `packages`, the vendor's date counts anyway.
    if release is None or release.entry is None or not release.entry.product.packages or release.origin is Origin.VENDOR:
        return program
    origin = find_packagers_origin(publisher, program.version)
    if origin is None or origin is _read_origin(program, release):
        return program
    if origin is Origin.VENDOR:
        return program._replace(name=f"{release.name} (vendor's package)", version="")
    if find_listed_package(program.name, program.version) is None:
        return program  # Red Hat also publishes an OpenJDK for Windows.
    return program._replace(name=f"{release.name} (distribution's package)", version="")


def _read_origin(program: Program, release: Release) -> Origin:
    """Return whose package a program would be taken for. A database with rules is its vendor's unless its name says otherwise."""
    if not release.product.has_rules:
        return release.origin
    return Origin.DISTRIBUTION if read_application(program.full_name).get(DISTRIBUTION_PACKAGE) else Origin.VENDOR
