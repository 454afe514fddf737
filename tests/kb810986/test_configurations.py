"""The configurations described in KB 810986 get the levels that it gives them, with all other documents applied too."""

import pytest

from supportable.checking.check import check

LISTED = "hardware: {catalog_listing: cluster-system}"
WINDOWS_2003 = "os: {release: windows-server-2003, edition: enterprise}"
CASES = {
    "own cluster service, listed hardware": ("mscs", LISTED, f"virtual: false, {WINDOWS_2003}", "supported"),
    "own cluster service, parts listed one by one": ("mscs", "hardware: {catalog_listing: components-only}", WINDOWS_2003, "not-supported"),
    "another maker's cluster service": ("veritas-cluster-server", LISTED, f"virtual: false, {WINDOWS_2003}", "limited"),
    "a domain controller among the nodes": ("mscs", LISTED, f"domain_role: domain-controller, {WINDOWS_2003}", "not-supported"),
    "a Windows that the table does not list": ("mscs", LISTED, "virtual: false, os: {release: windows-server-2008}", "not-supported"),
}


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(("service", "hardware", "node", "status"), CASES.values(), ids=CASES)
def test_exchange_2003_in_2009(tmp_path, service, hardware, node, status):
    """On 30 June 2009, each Exchange 2003 configuration has the status that the document gives it."""
    path = tmp_path / "deployment.yaml"
    path.write_text(
        f'workload: {{product: exchange-server, release: "2003", edition: enterprise, service_pack: 2}}\n'
        f"cluster: {{service: {service}}}\n{hardware}\nnodes: [{{name: A, {node}}}, {{name: B, {node}}}]\n"
    )

    judgement = check([path], as_of="2009-06-30", known="2026-12-18")

    assert judgement.answer is not None
    assert judgement.answer.status == status, judgement.answer.headline
