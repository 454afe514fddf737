"""Finds the programs that only a list of installed software shows, beside the application that is judged.

For example, `sqlplus` connects to Oracle Database, and `rpm -qa` lists `postgresql12-server` and `nodejs`. That does not show that
they run, so they are no facts. They become installed programs.
"""

from collections.abc import Collection

from supportable.evidence.concluding.machines import MachineLookup
from supportable.evidence.readers.reader import INSTALLED, INSTALLED_PROGRAM, ConditionalObservation
from supportable.evidence.records import EvidenceRecords
from supportable.facts.fact import Observation
from supportable.facts.field_names import DISTRIBUTION_PACKAGE, WORKLOAD_PRODUCT, WORKLOAD_RELEASE
from supportable.facts.programs import Presence, Program
from supportable.names import name_of
from supportable.products.applications import read_application


def list_installed_programs(records: EvidenceRecords, resolved: EvidenceRecords, written_files: Collection[str]) -> list[Program]:
    """Return them with their machine, if that is known.

    In `records`, each package is still a `ConditionalObservation`: a value that may not count. `resolved` has what did count.
    `written_files` are the deployment files.
    """
    products, judged_releases = resolved.values_of(WORKLOAD_PRODUCT), resolved.values_of(WORKLOAD_RELEASE)
    database_hints = records.about(WORKLOAD_RELEASE, ConditionalObservation) + records.about(DISTRIBUTION_PACKAGE, ConditionalObservation)
    packages = [hint for hint in database_hints if hint.rank == INSTALLED and hint.applications]
    # An upgrade often leaves the application's own old packages behind.
    application_sources = {hint.source for hint in packages if products == set(hint.applications) or hint.value in judged_releases}

    program_hints = records.about(INSTALLED_PROGRAM, ConditionalObservation)
    program_sources = {hint.source for hint in program_hints}
    # Only a pack knows some packages, such as `mssql-server`. They get the name of their release.
    for hint in packages:
        if hint.field == WORKLOAD_RELEASE and hint.source not in program_sources:
            program_hints.append(hint._replace(value=name_of(WORKLOAD_RELEASE, hint.value), written=""))
    installed = [hint for hint in program_hints if hint.source not in application_sources]
    if not installed:
        return []
    machines = MachineLookup(records, written_files)
    programs = [Program(str(hint.value), hint.source, Presence.INSTALLED, hint.written or "", machines.name(hint)) for hint in installed]
    # The entry of an instance's installer has an older build than the instance itself reports.
    reported = {entry.value for entry in resolved.about(WORKLOAD_RELEASE, Observation) if entry.source.file not in written_files}
    return [program for program in programs if not reported or read_application(program.full_name).get(WORKLOAD_RELEASE) not in reported]
