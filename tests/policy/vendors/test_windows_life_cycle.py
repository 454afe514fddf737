"""The Windows life cycle with any application: every release has an end date, and expires with its last service pack."""

from datetime import date, timedelta

import pytest

from shipped import shipped_packs
from supportable import Advisor
from supportable.facts.fields import FIELDS
from written_clusters import requirements

PACK = next(pack for pack in shipped_packs() if pack.id == "microsoft-lifecycle")
WINDOWS = next(family for family in FIELDS["nodes.os.release"].families if "windows-server-2022" in family)
TABLES = [
    matrix
    for matrix in PACK.matrices
    if matrix.id in ("microsoft-lifecycle-data.windows", "endoflife-windows-server.releases", "vinfrastructure-windows-lifecycle.releases")
]


def last_day(release: str) -> str:
    """Return the day on which the last service pack of a release ends."""
    rows = [row for table in TABLES for row in table.rows if any(release in getattr(cell, "values", ()) for cell in row.cells)]
    return max((row.dates.until or "" for row in rows), default="")


def os_outcomes(product: str, release: str, day: str) -> set[str]:
    """Return the operating system's life-cycle result for two nodes with an unknown service pack."""
    written = (
        f"{{workload: {{product: {product}}}, nodes: [{{name: A, os: {{release: {release}}}}}, {{name: B, os: {{release: {release}}}}}]}}"
    )
    return {outcome for name, outcome in requirements(PACK, written, as_of=day).items() if name.endswith(".windows")}


@pytest.mark.sampled(one_in=5)
@pytest.mark.parametrize("release", WINDOWS)
@pytest.mark.parametrize("product", [*FIELDS["workload.product"].values, "none"])
def test_any_application_on_an_expired_windows_is_reported(product, release):
    """The day after a release's last service pack expires, a clause fails for every application, given only the release."""
    after = date.fromisoformat(last_day(release)) + timedelta(days=1)

    assert os_outcomes(product, release, after.isoformat()) == {"fails"}


@pytest.mark.parametrize("release", WINDOWS)
def test_a_release_has_not_expired_while_one_of_its_service_packs_is_supported(release):
    """On the last day of a release nothing fails; where the service pack decides, it is asked for."""
    assert os_outcomes("other", release, last_day(release)) <= {"holds", "unknown"}


def test_every_windows_release_has_an_end_of_support_date():
    """Every known release of Windows is in a life-cycle table."""
    assert [release for release in WINDOWS if not last_day(release)] == []


@pytest.mark.parametrize(
    ("node", "bought", "ended"),
    [
        ({}, "none", True),
        ({"hypervisor": "vmware"}, "none", True),
        ({"cloud": "azure"}, "none", False),
        ({"hypervisor": "azure-local"}, None, False),
    ],
)
def test_without_a_purchase_there_are_no_updates_unless_they_are_free(node, bought, ended):
    """A stated lack of a purchase is not asked again; guests in Azure and on Azure Local got those of 2012 R2 for free."""
    system = {"release": "windows-server-2012-r2", **({"extended_support": bought} if bought else {})}
    facts = {"workload": {"product": "file-server"}, "cluster": {"service": "mscs"}, "nodes": [{"name": "A", "os": system, **node}]}
    answer = Advisor().check(facts, as_of="2026-02-01", known="2026-12-25").answer

    assert [finding.unless for finding in answer.findings if "ended" in finding.text] == ([None] if ended else [])


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize("platform", ["cloud: azure", "hypervisor: azure-local", "virtual: false"])
def test_the_updates_for_2016_must_be_bought_everywhere(command, tmp_path, platform):
    """Neither the answer nor a plan promises them."""
    file = tmp_path / "files.yaml"
    file.write_text(f"workload: file server\ncluster: WSFC\nnodes: [{{name: A, os: Windows Server 2016, {platform}}}]\n")
    answer = " ".join(command("check", file, "--as-of", "2027-01-13").stdout.split())
    plan = " ".join(command("plan", file, "--as-of", "2026-12-28").stdout.split())

    assert "unless you bought Extended Security Updates" in answer
    assert "offers Extended Security Updates" in plan
    assert [words for words in ("no charge", "You have", "change is needed") if words in plan] == []
