"""Runs, in their order, the steps that turn what the readers found into plain observations ("this field has this value").

A *hint* is a value that counts only in combination with other evidence. An installed package is not the cluster's application if the
cluster runs another one, and the disks in the configuration of SBD (a way of fencing) matter only if SBD is in use. A reader cannot
know this from its own file, so hints are resolved after all files are read.
"""

from supportable.evidence.concluding.cluster_links import with_link_facts
from supportable.evidence.concluding.finished_upgrades import with_finished_upgrade
from supportable.evidence.concluding.fitting_hints import with_fitting_hints
from supportable.evidence.concluding.machine_conflicts import without_conflicts, without_only_installed, without_overruled
from supportable.evidence.concluding.member_names import with_member_names
from supportable.evidence.concluding.node_views import join_node_views
from supportable.evidence.concluding.non_member_servers import without_outsiders
from supportable.evidence.concluding.terminal_hosts import match_by_count, match_by_suffix, name_counted_nodes
from supportable.evidence.concluding.trento_agents import join_by_agent
from supportable.evidence.concluding.validations import with_last_validation
from supportable.evidence.readers.reader import FencingEvidence, OptionFile, UsableFenceDevices
from supportable.evidence.records import EvidenceRecords
from supportable.facts.fact import INFERRED


def resolve_hints(records: EvidenceRecords) -> EvidenceRecords:
    """Convert each hint to an observation or drop it, and drop records that a better source overrides."""
    # Beside other evidence, a deployment file need not describe the whole system, so nothing is inferred from its silence.
    records = records.where(lambda entry: entry.source is not INFERRED)

    # The readers' own records become facts: option files, what each node sees, addresses, and runs of a validation.
    if records.has(OptionFile):
        # Imported lazily for fast startup: only MariaDB's and MySQL's files need it.
        from supportable.evidence.concluding.server_options import with_option_facts

        records = with_option_facts(records)
    records = join_node_views(records)
    records = with_link_facts(records)
    records = with_last_validation(records)

    # Which machines belong to the cluster.
    records = join_by_agent(records)
    records, _ = without_outsiders(records)

    # Each machine gets one name, so that the next steps can compare its files.
    records = with_member_names(records)
    records = match_by_suffix(records)
    records = name_counted_nodes(records)

    # The better source of a machine wins.
    records = without_conflicts(records)
    records = without_only_installed(records)
    records = without_overruled(records)

    # The hints that fit all of that become observations.
    records = with_finished_upgrade(records)
    records = with_fitting_hints(records)

    # Fencing comes after the hints, because they show whether SBD is in use.
    if records.has(FencingEvidence, UsableFenceDevices):
        # Imported lazily for fast startup: only Pacemaker's outputs need it.
        from supportable.evidence.concluding.fencing_facts import with_fenced_members

        records = with_fenced_members(records)

    # Hosts are paired with members only if every pairing gives the same facts, so all facts must be there.
    return match_by_count(records)
