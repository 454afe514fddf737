"""Runs, in their order, the steps that turn what the readers found into plain observations ("this field has this value").

A *hint* is a value that counts only in combination with other evidence. An installed package is not the cluster's application if the
cluster runs another one, and the disks in the configuration of SBD (a way of fencing) matter only if SBD is in use. A reader cannot
know this from its own file, so hints are resolved after all files are read.
"""

from __future__ import annotations

from supportable.evidence.concluding.cluster_links import with_link_facts
from supportable.evidence.concluding.finished_upgrades import with_finished_upgrade
from supportable.evidence.concluding.fitting_hints import with_fitting_hints
from supportable.evidence.concluding.machine_conflicts import without_conflicts, without_only_installed, without_overruled
from supportable.evidence.concluding.member_names import with_member_names
from supportable.evidence.concluding.node_views import with_joined_parts
from supportable.evidence.concluding.outsiders import without_outsiders
from supportable.evidence.concluding.terminal_hosts import match_by_count, match_by_suffix, name_counted_nodes
from supportable.evidence.concluding.trento_agents import join_by_agent
from supportable.evidence.concluding.validations import with_last_validation
from supportable.evidence.findings import Findings
from supportable.evidence.readers.reader import DevicesFound, FencingShown, OptionFile
from supportable.facts.fact import INFERRED


def resolve_hints(found: Findings) -> Findings:
    """Convert each hint to an observation or drop it, and drop findings that a better source overrides."""
    # Beside other evidence, a deployment file need not describe the whole system, so nothing is inferred from its silence.
    found = found.where(lambda entry: entry.source is not INFERRED)

    # The readers' own records become facts: option files, what each node sees, addresses, and runs of a validation.
    if found.has(OptionFile):
        # Imported lazily for fast startup: only MariaDB's and MySQL's files need it.
        from supportable.evidence.concluding.server_options import with_option_facts

        found = with_option_facts(found)
    found = with_joined_parts(found)
    found = with_link_facts(found)
    found = with_last_validation(found)

    # Which machines belong to the cluster.
    found = join_by_agent(found)
    found, _ = without_outsiders(found)

    # Each machine gets one name, so that the next steps can compare its files.
    found = with_member_names(found)
    found = match_by_suffix(found)
    found = name_counted_nodes(found)

    # The better source of a machine wins.
    found = without_conflicts(found)
    found = without_only_installed(found)
    found = without_overruled(found)

    # The hints that fit all of that become observations.
    found = with_finished_upgrade(found)
    found = with_fitting_hints(found)

    # Fencing comes after the hints, because they show whether SBD is in use.
    if found.has(FencingShown, DevicesFound):
        # Imported lazily for fast startup: only Pacemaker's outputs need it.
        from supportable.evidence.concluding.fencing_facts import with_fenced_members

        found = with_fenced_members(found)

    # Hosts are paired with members only if every pairing gives the same facts, so all facts must be there.
    return match_by_count(found)
