"""For every command suggested for finding a fact, its output is read or the message names the field to fill in."""

import re

import pytest

from evidence_samples import (
    CFGTOOL,
    CIB,
    CRM_CONFIGURE,
    MONITOR,
    PCS_QUORUM_CONFIG,
    SQL_SERVER,
    SYSTEMINFO,
)
from supportable.evidence.command_hints import field_hint
from supportable.evidence.dispatch import read_file
from supportable.evidence.file_text import text_of
from supportable.evidence.readers.reader import Evidence
from supportable.facts.fact import NameList
from supportable.facts.fields import FIELDS, LISTINGS

WINDOWS, LINUX = "[PS] C:\\>", "[root@n1 ~]# "
SYSTEM = "\nName : EX1\nCaption : Microsoft Windows Server 2019 Standard\nBuildNumber : 17763\nVersion : 10.0.17763\n"
SERVER = "\nName : EX1\nEdition : Enterprise\nServerRole : Mailbox\nAdminDisplayVersion : Version 15.1 (Build 2507.6)\n"
COMPUTER = "\nName : EX1\nDomain : contoso.com\nManufacturer : VMware, Inc.\nModel : VMware Virtual Platform\nPartOfDomain : True\n"
GROUP = "\nName : DAG1\nServers : {EX1, EX2}\nWitnessServer : fs1\nDatacenterActivationMode : DagOnly\n"
SETUP = "\nProductVersion : 15.02.1748.039\nFileVersion : 15.02.1748.039\nFileName : C:\\b\\ExSetup.exe\n"
RESOURCES = (
    "\nName    State  OwnerGroup  ResourceType\n----    -----  ----------  ------------\nMSDTC   Online Own Group   Distributed Transaction"
    " Coordinator\n"
)
# Command as the catalogue names it -> the prompt and what was typed, what it printed, and one fact that this gives.
READ: dict[str, tuple[str, str | bytes, str]] = {
    "(Get-Cluster).AdministrativeAccessPoint": (WINDOWS, "Dns\n", "cluster.workgroup"),
    "(Get-Cluster).ClusterFunctionalLevel": (WINDOWS, "10\n", "cluster.functional_level"),
    "ExSetup.exe": (WINDOWS + "(Get-Command ", SETUP, "workload.cumulative_update"),
    "Get-ADForest": (WINDOWS, "\nForestMode : Windows2016Forest\nRootDomain : a.example\n", "directory.forest_functional_level"),
    "Get-CimInstance -Namespace root\\Microsoft\\Windows\\DeviceGuard Win32_DeviceGuard": (
        WINDOWS,
        "\nSecurityServicesConfigured : {1}\nSecurityServicesRunning : {1, 2}\n",
        "nodes.credential_guard",
    ),
    "Get-CimInstance Win32_ComputerSystem": (WINDOWS, COMPUTER, "nodes.hypervisor"),
    "Get-CimInstance Win32_OperatingSystem": (WINDOWS, SYSTEM, "nodes.os.release"),
    "systeminfo": (WINDOWS, SYSTEMINFO, "nodes.os.edition"),
    "Get-ClusterNode": (WINDOWS, "\nName State Type\n---- ----- ----\nhv01 Up    Node\nhv02 Down  Node\n", "nodes"),
    "Get-ClusterQuorum": (WINDOWS, "\nCluster QuorumResource\n------- --------------\nc1      Cloud Witness\n", "cluster.witness.kind"),
    "Get-ClusterResource": (WINDOWS, RESOURCES, "cluster.msdtc"),
    "Get-DatabaseAvailabilityGroup": (WINDOWS, GROUP, "cluster.dac_mode"),
    "Get-ExchangeServer": (WINDOWS, SERVER, "workload.cumulative_update"),
    "Get-MailboxServer": (WINDOWS, "\nName DatabaseAvailabilityGroup\n---- -------------------------\nEX1  DAG1\n", "workload.topology"),
    "Get-Service": (
        WINDOWS,
        "\nStatus  Name    DisplayName\n------  ----    -----------\nRunning ClusSvc Cluster Service\n",
        "cluster.service",
    ),
    "Get-WindowsFeature": (
        WINDOWS,
        "\nDisplay Name            Name                Install State\n------------            ----                -------------\n"
        "[X] Failover Clustering Failover-Clustering Installed\n",
        "nodes.failover_clustering_installed",
    ),
    "SELECT @@VERSION": ("1> ", SQL_SERVER, "workload.release"),
    "cat /etc/os-release": (LINUX, 'NAME="RHEL"\nID="rhel"\nVERSION_ID="9.4"\n', "nodes.os.release"),
    "cat /etc/redhat-release": (LINUX, "Red Hat Enterprise Linux release 8.6 (Ootpa)\n", "nodes.os.minor_release"),
    "cibadmin --query": (LINUX, CIB, "cluster.fencing_enabled"),
    "corosync-cfgtool -s": (LINUX, CFGTOOL, "cluster.links"),
    "corosync-cmapctl runtime.config.totem.token": (LINUX, "runtime.config.totem.token (u32) = 3000\n", "cluster.token_timeout_ms"),
    "crm configure show": (LINUX, CRM_CONFIGURE, "cluster.fencing_devices"),
    "crm_mon --output-as=xml": (LINUX, MONITOR, "cluster.have_quorum"),
    "dmidecode -s system-manufacturer": (LINUX, "Amazon EC2\n", "nodes.cloud"),
    "dpkg -s pacemaker": (
        LINUX,
        "Package: pacemaker\nStatus: install ok installed\nPriority: optional\nVersion: 2.1.2-1ubuntu3\n",
        "nodes.cluster_stack_version",
    ),
    "pcs quorum config": (LINUX, PCS_QUORUM_CONFIG, "cluster.quorum_device_heuristics"),
    "rpm -q cman": (LINUX, "package cman is not installed\n", "nodes.cman_version"),
    "rpm -q corosync": (LINUX, "corosync-3.1.8-1.el9.x86_64\n", "nodes.corosync_version"),
    "rpm -q corosync-qdevice": (LINUX, "package corosync-qdevice is not installed\n", "nodes.qdevice_version"),
    "rpm -q pacemaker": (LINUX, "pacemaker-2.1.7-5.el9.x86_64\n", "nodes.cluster_stack_version"),
    "systemctl is-enabled sbd": (LINUX, "enabled\n", "cluster.sbd"),
    "systemd-detect-virt": (LINUX, "kvm\n", "nodes.hypervisor"),
    "uname -m": (LINUX, "x86_64\n", "nodes.os.architecture"),
    "virt-what": (LINUX, "kvm\naws\n", "nodes.cloud"),
}
COMMAND = re.compile(r"(?:\(?Get-\w+|SELECT |[a-z_-]+ (?:-|/|\w)|virt-what|systemd-detect-virt|ExSetup).*|[a-z]{4,}")
# Words in the catalogue that are values, keys of a deployment file or options, and no commands.
NO_COMMANDS = {"none", "yes", "supported", "broadcast", "changes: none"}


def suggested_commands() -> set[str]:
    """Return the commands that the field catalogue suggests, without a trailing `Export-Clixml`."""
    texts = [entry.collect for entry in (*FIELDS.values(), *LISTINGS.values())]
    found = {re.sub(r" \| Export-Clixml \w+\.xml$", "", words) for text in texts for words in re.findall("`([^`]+)`", text)}
    return {words for words in found if COMMAND.fullmatch(words) and words not in NO_COMMANDS}


@pytest.mark.parametrize("command", READ)
def test_the_output_of_a_suggested_command_is_read(command: str):
    """Running a suggested command and pasting the terminal output answers the question."""
    prompt, output, fact = READ[command]
    end = ").FileVersionInfo" if prompt.endswith("(Get-Command ") else ""
    text = f"{prompt}{command}{end}\n".encode() + (output if isinstance(output, bytes) else output.encode())
    seen = read_file(Evidence("terminal.txt", text_of(text)))

    assert fact in {entry.listing if isinstance(entry, NameList) else getattr(entry, "field", "") for entry in seen.records}, seen.reason


def test_a_suggested_command_that_is_not_read_is_reported_with_its_field():
    """If no reader recognises the output, the answer names the field to fill in."""
    assert set(READ) <= suggested_commands()
    for command in suggested_commands() - set(READ):
        assert "add the value to a deployment file" in field_hint([command]), command

    seen = read_file(Evidence("terminal.txt", (LINUX + "lsmod\nsoftdog 20480 1\n")))

    assert seen.reason == "1 line not read, after `lsmod`; `lsmod` shows `nodes.watchdog`: add the value to a deployment file"
