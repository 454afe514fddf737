"""Exchange deployments just outside the scope or the exception of a rule."""

from supportable import Advisor

TODAY = "2026-12-26"
SE = "subscription-edition"
NO = "not-supported"
SHARE = "fixed-virtual-disk-on-smb-3"

Facts = dict[str, object]


def server(release: str, windows: str, workload: Facts, service: str = "none", **node: object) -> Facts:
    nodes = [{"os": {"release": f"windows-server-{windows}"}, **node}] * (1 if service == "none" else 2)
    return {"workload": {"product": "exchange-server", "release": release, **workload}, "cluster": {"service": service}, "nodes": nodes}


CASES = {
    "six databases under Veritas": (server(SE, "2022", {"edition": "standard"}, "veritas-cluster-server", mounted_databases=6), TODAY, NO),
    "SMB share under KVM": (server(SE, "2022", {}, hypervisor="kvm", hypervisor_validated=True, data_storage=SHARE), TODAY, NO),
    "SMB share under Hyper-V": (server(SE, "2022", {}, hypervisor="hyper-v", data_storage=SHARE), TODAY, "supported"),
    "SMB share of a physical server": (server(SE, "2022", {}, virtual=False, data_storage=SHARE), TODAY, NO),
    "single copy cluster": (server(SE, "2022", {"topology": "single-copy-cluster"}, "mscs"), TODAY, NO),
    "read-only domain controller": (server(SE, "2022", {}, domain_role="read-only-domain-controller"), TODAY, "not-covered"),
    "2013 in a workgroup": (server("2013", "2012", {}, domain_role="stand-alone-server", only_mailbox_role=True), "2022-01-01", NO),
    "CU14 on Windows Server 2025": (server("2019", "2025", {"cumulative_update": 14}, credential_guard=False), "2025-06-01", "supported"),
}  # fmt: skip


def test_deployments_get_the_status_documented_on_that_date():
    """Each deployment is just outside a scope, an exception or a date range."""
    advisor = Advisor()
    found = {name: advisor.check(facts, as_of=day, known=day).answer.status for name, (facts, day, _) in CASES.items()}

    assert found == {name: case[2] for name, case in CASES.items()}
