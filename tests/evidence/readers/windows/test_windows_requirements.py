"""Registry keys, domain controllers and lists of resources, where the mock clusters do not reach."""

import pytest

from command_runs import json_answer
from supportable.evidence.read import read_files

CONTROLLER = "Microsoft.ActiveDirectory.Management.ADDomainController"
RESOURCE = "Microsoft.FailoverClusters.PowerShell.ClusterResource"


def export(type_name: str, name: str, *values: str) -> bytes:
    objects = "".join(f'<Obj><TN><T>{type_name}</T></TN><MS><S N="{name}">{value}</S></MS></Obj>' for value in values)
    return f"<Objs>{objects}</Objs>".encode()


@pytest.mark.parametrize(
    ("system", "key", "clause"),
    [
        ("2012 R2", "PowerShellVersion : 5.0.10586.117\nPSChildName : PowerShellEngine", "Management Framework"),
        ("2016", "Release : 461814\nPSChildName : Full", ".NET Framework 4.7.2"),
    ],
)
def test_a_pasted_registry_key_makes_its_rule_fail(system, key, clause, tmp_path, command):
    """Windows Server 2012 R2 came with version 4.0 (MicrosoftDocs/PowerShell-Docs, wmf/overview.md).

    The added version is from PSVersionMappingTable.json in janegilring/PSVersion.
    """
    workload = "workload: {product: Exchange Server, release: 2016, cumulative_update: 23}"
    (tmp_path / "mail.yaml").write_text(f"{workload}\nnodes: [{{name: N1, os: Windows Server {system}}}]\n")
    (tmp_path / "N1.txt").write_text(f"{key}\n")
    answer = command("check", tmp_path, "--as-of", "2023-06-01").stdout

    assert "Not supported" in answer and clause in " ".join(answer.split())


def test_only_a_complete_and_understood_list_of_controllers_gives_the_oldest():
    """A user's own list may cover one domain, and an unknown system may be the oldest."""

    def oldest(file: str, *systems: str) -> object:
        return read_files({file: export(CONTROLLER, "OperatingSystem", *systems)}).deployment.values.get("directory.oldest_server_release")

    collected = "commands/Get-ADDomainController.xml"
    assert oldest(collected, "Windows Server 2022 Standard", "Windows Server 2012 R2 Datacenter") == "windows-server-2012-r2"
    assert oldest(collected, "Windows Server 2022 Standard", "") is None
    assert oldest("mine.xml", "Windows Server 2022 Standard") is None


def test_a_node_with_forefront_brings_in_its_rules(tmp_path):
    """The name of its service is from Microsoft TechNet, bb795139. A user's own list may be filtered, so it shows no absence."""
    mail = b"workload: {product: Exchange Server, release: 2007}\ncluster: {service: veritas-cluster-server}\n"
    running = b"Status : Running\nName : FSCController\nDisplayName : FSCController\n"
    others = export("System.ServiceProcess.ServiceController", "Name", "EventLog")

    def has_forefront(files: dict[str, bytes]) -> object:
        return read_files({"mail.yaml": mail, **files}).deployment.values.get("workload.forefront_security")

    def findings() -> str:
        return str(json_answer("check", tmp_path, "--as-of", "2010-06-01")["findings"])

    assert has_forefront({"mine.xml": others}) is None
    assert has_forefront({"commands/Get-Service.xml": others}) is False
    assert has_forefront({"commands/Get-Service.xml": others, "N2.txt": running}) is True
    (tmp_path / "mail.yaml").write_bytes(mail)
    assert "kb958383" not in findings()
    (tmp_path / "N2.txt").write_bytes(running)
    assert "kb958383" in findings()


def test_nothing_follows_from_a_filtered_list_or_an_unknown_resource():
    """Another maker's resource may be a role, or a shared disk."""

    def is_dedicated(file: str, *types: str) -> object:
        files = {file: export(RESOURCE, "ResourceType", *types), "mail.yaml": b"workload: {topology: DAG}\n"}
        return read_files(files).deployment.values.get("cluster.used_only_by_dag")

    assert is_dedicated("commands/Get-ClusterResource.xml", "File Share Witness") is True
    assert is_dedicated("commands/Get-ClusterResource.xml", "File Share Witness", "Acme Volume") is None
    assert is_dedicated("mine.xml", "File Share Witness") is None
