"""The note that an answer gives for each third-party component."""

import json
from pathlib import Path

import pytest

from schema_checks import validator
from supportable import Advisor, read_files

ROOT = Path(__file__).parents[3]
ADVISOR = Advisor()
DAY = "2026-12-26"
FCI = """\
workload: {product: SQL Server %s, edition: standard, topology: FCI}
cluster: {service: WSFC}
nodes: [{name: a, os: Windows Server 2019, %s}, {name: b, os: Windows Server 2019, %s}]
"""


def answer_of(listed, machine="virtual: no", release="2022"):
    text = FCI % (release, machine, machine) + f"third_party: {listed}"
    return ADVISOR.check(read_files({"d.yaml": text.encode()}), as_of=DAY).answer


def test_each_component_has_one_line_that_names_it_and_its_vendor():
    """The lines are ordered by kind, with their placeholders filled in."""
    answer = answer_of("[{kind: antivirus, product: Acme Shield, maker: Acme Inc}, DataKeeper]", "hypervisor: VMware")

    assert [note.component.id for note in answer.third_party] == ["datakeeper", "acme-shield", "vmware"]
    assert all(note.component.product in note.text and "{" not in note.text for note in answer.third_party)
    assert "SIOS." in answer.third_party[0].text


def test_first_party_products_and_otherwise_unsupported_systems_get_no_note():
    """An unsupported system keeps only the line about the component that is the cause."""
    ended = answer_of("[DataKeeper]", release="2012")

    assert answer_of("none", "hypervisor: Hyper-V").third_party == ()
    assert (ended.status, ended.third_party) == ("not-supported", ())
    module = b"cluster: Pacemaker\nnodes: [{name: a, os: SLES 15 SP7, kernel_module_support: not-set}]"
    answer = ADVISOR.check(read_files({"d.yaml": module}), as_of=DAY).answer
    assert (answer.status, [note.component.id for note in answer.third_party]) == ("not-supported", ["kernel-module"])


@pytest.mark.system("needs many answers")
def test_storage_software_and_virus_scanners_leave_the_system_supported():
    """They are supported both in a deployment file and in a question; the note on DataKeeper cites KB 841696."""
    typed_questions = (
        "SQL Server 2022 FCI with SIOS DataKeeper",
        "SQL Server 2022 FCI with a virus scanner",
        "Exchange SE DAG with Sophos",
    )
    answers = [answer_of("[DataKeeper]"), answer_of("[antivirus]"), answer_of("none", "virtual: no, third_party_cluster_parts: yes")]
    answers += [ADVISOR.ask(words, as_of=DAY).answer for words in typed_questions]

    assert {answer.status for answer in answers} == {"supported"}
    assert [note.clause.partition(".")[0] for answer in (answers[0], answers[3]) for note in answer.third_party] == ["kb841696"] * 2


@pytest.mark.system("writes several full reports")
def test_every_format_says_that_removal_is_not_a_precondition(command):
    """Text, Markdown, HTML and JSON include the note from KB 810986, and the JSON conforms to its schema."""
    shown = {
        form: command("check", ROOT / "examples" / "contoso-mail", "--as-of", "2009-06-30", "--format", form).stdout
        for form in ("text", "markdown", "html", "json")
    }

    assert all("without requiring you to remove Veritas Cluster Server first" in " ".join(text.split()) for text in shown.values())
    validator("verdict").validate(json.loads(shown["json"]))


def test_a_release_listed_only_for_some_editions_is_shown_with_them():
    """The answer names the editions, and omits releases that were not yet available on the date."""
    answer = ADVISOR.ask("Which Windows versions can run an Exchange 2003 cluster?", as_of="2009-06-30").answer

    assert answer.headline.endswith("Windows 2000 and Windows Server 2003")
    assert answer.details[0].endswith("2003 Enterprise or Datacenter, or Windows 2000 Advanced Server or Datacenter.")
    assert not any("2012" in fine.text for fine in answer.fine)


def test_an_os_specific_fact_is_not_asked_for_before_the_os_is_known():
    """Regression test: an Exchange cluster from 2009 was asked for its Azure Local release."""
    answer = ADVISOR.ask("Exchange 2007 on Veritas Cluster Server", as_of="2009-06-30").answer

    assert answer.questions[0].fields == ("nodes.os.release",)
    assert not any("Azure Local" in question.text for question in answer.questions)
