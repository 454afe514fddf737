"""KB 810986 in the first lines of an answer, long after its releases have ended. Expected results are model-labelled."""

import re
from itertools import product

import pytest

from supportable import Advisor
from supportable.ask.deployments.reading import deployment_of_words
from supportable.facts.fact import ABSENT

ADVISOR = Advisor()
DAY = "2026-12-26"
W2003 = ["Windows Server 2003 Enterprise", "Windows Server 2003 Datacenter"]
W2000 = ["Windows 2000 Advanced Server", "Windows 2000 Datacenter Server"]
SYSTEMS = [*W2003, *W2000, "Windows Server 2008", "Windows NT 4.0"]
TABLE = {
    "Exchange Server 2007 Enterprise RTM": W2003,
    "Exchange Server 2007 Enterprise SP1": [*W2003, "Windows Server 2008"],
    "Exchange 2003 Enterprise": [*W2003, *W2000],
    "Exchange 2000 Enterprise Edition": W2000,
    "Exchange Server 5.5 SP3": [*W2000, "Windows NT 4.0"],
}
LISTED = [(exchange, system) for exchange, systems in TABLE.items() for system in systems]
ROW = "Exchange 2003 Enterprise on Windows Server 2003 Enterprise with MSCS"


def first_lines(command, *words):
    printed = command(*words, "--as-of", DAY, COLUMNS="100").stdout
    return " ".join(" ".join(printed.splitlines()[:6]).split())


def both_ways(command, folder, exchange, system, service):
    file = folder / "mail.yaml"
    file.write_text(f"application: {exchange}\nos: {system}\ncluster: {service}\n")
    yield first_lines(command, "check", file)
    yield first_lines(command, "ask", f"{exchange} on {system} with {service}")


@pytest.mark.sampled(one_in=10)
@pytest.mark.parametrize(("exchange", "system"), list(product(TABLE, SYSTEMS)))
def test_every_combination_is_called_listed_or_not(command, tmp_path, exchange, system):
    """As a file and as a sentence, below the end of support."""
    verb = "lists" if (exchange, system) in LISTED else "does not list"
    for shown in both_ways(command, tmp_path, exchange, system, "MSCS"):
        assert "[Act now]" in shown and "Not supported by Microsoft" in shown
        assert f"KB 810986 {verb} this combination" in shown


@pytest.mark.sampled(one_in=7)
@pytest.mark.parametrize(("exchange", "system"), LISTED)
def test_support_on_other_cluster_software_is_limited(command, tmp_path, exchange, system):
    """Every cell gets the article's own words, and stays ended."""
    for shown in both_ways(command, tmp_path, exchange, system, "Veritas Cluster Server"):
        assert "[Act now]" in shown and "Not supported by Microsoft" in shown
        assert "limited support" in shown and "will try to help" in shown


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(
    ("system", "nearest"),
    [
        ("Exchange 5.5 SP2 on Windows 2000 Advanced Server", "Exchange Server 5.5 SP3 or later"),
        ("Exchange 2007 RTM on Windows Server 2008", "Exchange Server 2007 Enterprise SP1"),
        ("Exchange 2003 Standard on Windows Server 2003", "Exchange Server 2003 Enterprise"),
        ("Exchange 2003 on Windows Server 2003 Standard", "Windows Server 2003 Enterprise or Datacenter"),
        ("Exchange 2000 on Windows Server 2003", "Windows 2000 Advanced Server or Datacenter"),
    ],
)
def test_an_unlisted_combination_names_what_would_pass(system, nearest):
    """Only the half that is wrong, in the fix and below the headline."""
    answer = ADVISOR.ask(f"{system} cluster", as_of=DAY).answer

    assert f"Use {nearest}." in [problem.fix for problem in answer.findings]
    assert f"(nearest listed: {nearest})" in answer.apart_from_end.headline


def test_an_unstated_service_pack_is_a_named_condition(command):
    """On Windows Server 2008 only SP1 is listed."""
    shown = first_lines(command, "ask", "Exchange 2007 Enterprise on Windows Server 2008 with MSCS")

    assert "if it runs Exchange Server 2007 Enterprise SP1" in shown


def test_what_no_service_pack_can_cure_is_not_listed(command):
    """A wrong edition decides without the service pack, and so does a denied service pack."""
    for system in ("Windows Server 2003 Standard", "Windows Server 2008, no Exchange SP", "Windows Server 2008 without SP1"):
        assert "does not list" in first_lines(command, "ask", f"Exchange 2007 cluster on {system}")


def test_limited_support_is_explained_below_the_headline(command):
    """Also for a release that is still in support."""
    for service in ("LifeKeeper", "third-party clustering"):
        assert "will try to help" in first_lines(command, "ask", f"Exchange SE on Windows Server 2022 with {service}")


HARDWARE = {
    "cluster-system": [
        "Windows Catalog certified cluster system",
        "on hardware that has passed Windows Catalog testing as a cluster system",
        "the hardware is listed as a cluster",
        "on the HCL as a complete cluster",
        "in the Windows Catalog as a cluster",
        "on a certified cluster system",
    ],
    None: ["on the HCL", "on certified hardware", "HCL-listed hardware", "the hardware is listed in the Windows Server Catalog"],
    ABSENT: [
        "uncertified hardware",
        "non-certified hardware",
        "non-HCL hardware",
        "without certified hardware",
        "not on the HCL",
        "the hardware isn't listed",
        "our servers were never certified",
        "the hardware has not passed Windows Catalog testing",
        "no longer on the Hardware Compatibility List",
        "not a Windows Catalog certified cluster system",
    ],
    "components-only": [
        "only the components are listed",
        "individually certified parts",
        "on the HCL but not certified in combination",
        "on the HCL but not as a cluster",
        "the hardware is not listed as a cluster",
        "the hardware has not passed Windows Catalog testing as a cluster system",
    ],
}


def test_the_hardware_is_read_in_ordinary_words():
    """Nothing is left unread, and a bare listing is not taken for that of a cluster."""
    wrong = []
    for expected, wordings in HARDWARE.items():
        for words in wordings:
            deployment = deployment_of_words(f"{ROW}, {words}")
            value = deployment.values.get("hardware.catalog_listing")
            unread = [part.typed for part in deployment.parsed_phrases if not part.values]
            if unread or value != expected:
                wrong.append((words, value, unread))
    assert wrong == []


def test_a_bare_listing_keeps_the_condition():
    """In the release's own time, the article's words get a verdict without it."""
    for words, remains in (("on the HCL", True), ("Windows Catalog certified cluster system", False)):
        answer = ADVISOR.ask(f"{ROW}, {words}", as_of="2006-06-30").answer
        assert answer.status == "supported"
        assert any("hardware.catalog_listing" in entry.fields for entry in answer.assumed) == remains


@pytest.mark.system("explains a rule from its source files")
def test_the_table_is_shown_on_request(command):
    """For a release, for a system, and whole."""
    row = "Exchange Server 2003 Enterprise on Windows"
    assert row in first_lines(command, "ask", "Which Windows versions can Exchange 2003 be clustered on?")
    on_2000 = first_lines(command, "ask", "Which Exchange versions can be clustered on Windows 2000?")
    assert row in on_2000 and "2010" not in on_2000.partition("Not listed")[0]
    opening = command("explain", "kb810986.versions-in-table").stdout.partition("Source")[0]
    assert len(re.findall("- Exchange", opening)) == len(TABLE)


def test_fixes_fit_the_old_release():
    """No command of a DAG, and R2 is excluded only by our reading."""
    on_controller = ADVISOR.ask("Can an Exchange 2003 cluster node also be a domain controller?", as_of=DAY)
    on_r2 = ADVISOR.ask("Exchange 2007 SP1 on Windows Server 2003 R2 with MSCS", as_of=DAY).answer

    assert "domain controller" in on_controller.answer.apart_from_end.headline
    assert "DatabaseAvailabilityGroup" not in on_controller.render()
    assert any("our reading" in problem.fix for problem in on_r2.findings)


def test_a_product_as_a_key_is_the_application(command, tmp_path):
    (tmp_path / "mail.yaml").write_text("exchange: Exchange 2003\nos: Windows Server 2003\ncluster: MSCS\n")

    assert "Exchange Server 2003 ended" in command("check", tmp_path / "mail.yaml").stdout


def test_an_ended_release_gets_no_question_about_a_table(command):
    assert "Apart from that" not in first_lines(command, "ask", "Exchange 2016 DAG")
