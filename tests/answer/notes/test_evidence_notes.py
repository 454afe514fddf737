"""What an answer says of its evidence: the date, the gaps, and "no cluster found"."""

import json

import pytest

from answer.systems import DAY, SYSTEMS, deployment
from schema_checks import validator
from supportable.advisor import Advisor
from supportable.evidence.read import Reading
from supportable.facts.fact import CollectedBy, FileGap, FileProblem, NodeReport, Source, UnreadFile
from supportable.fleet.answered import refined_status
from supportable.report.rendering import render

NO_PACKAGE = {"nodes.cluster_software_installed": False}


@pytest.fixture(scope="module")
def advise():
    advisor = Advisor()
    return lambda system: advisor.check(system, as_of=DAY, known=DAY)


@pytest.fixture(scope="module")
def of_archives(advise):
    gaps = (FileGap("a/rpm.txt", "rpm.txt", FileProblem.MISSING), FileGap("a/ha.txt", "ha.txt", FileProblem.TOO_LARGE))
    archives = (
        NodeReport("A", Source("a/x"), kind=CollectedBy.SUPPORTCONFIG, date="2026-12-01", gaps=gaps),
        NodeReport("B", Source("b/x"), kind=CollectedBy.SUPPORTCONFIG, date="2026-11-30"),
    )
    system = deployment(SYSTEMS["sles"])._replace(collected=archives)
    return advise(Reading(system, (), tuple(UnreadFile(gap.file, "not read") for gap in gaps))).judgement


@pytest.mark.parametrize(("form", "full"), [("text", False), ("text", True), ("markdown", False), ("html", False)])
def test_each_format_dates_the_evidence_and_names_its_gaps(of_archives, form, full):
    """Missing and oversized files are named, and the others are not counted."""
    report = render(of_archives, form, width=300, full=full)

    assert "Evidence collected between 30 November 2026 and 1 December 2026." in report
    assert "Not collected: rpm.txt." in report and "Too large to read: ha.txt." in report
    assert "files were not fully read" not in report


@pytest.mark.system("writes several full reports")
def test_json_has_the_same(of_archives):
    """The dates and gaps are under `answer.evidence`, as the schema says."""
    report = json.loads(render(of_archives, "json"))
    evidence = report["answer"]["evidence"]

    validator("verdict").validate(report)
    assert (evidence["collected_on"], evidence["missing"], evidence["too_large"]) == (["2026-11-30", "2026-12-01"], ["rpm.txt"], ["ha.txt"])


@pytest.mark.parametrize("system", ["rhel-9", "ubuntu-20.04", "debian-12", "centos-7"])
def test_no_cluster_found_replaces_the_question_and_keeps_the_status_of_a_machine(advise, system):
    """A whole package list without cluster software answers the question about the cluster."""
    facts = {"nodes.os.release": system, "nodes.hypervisor": "kvm"}
    found, plain = advise(deployment(facts | NO_PACKAGE, ("A",))).answer, advise(deployment(facts, ("A",))).answer

    assert found.headline.endswith("; no cluster found")
    assert (refined_status(found), found.until) == (refined_status(plain), plain.until)
    assert [question for question in found.questions if question.fields[0].startswith("cluster.")] == []
    assert found.questions or all(row.status != "open" for row in found.stack)


@pytest.mark.parametrize(("sign", "nodes"), [({"cluster.service": "patroni"}, "A"), ({"cluster.name": "shop"}, "A"), ({}, "AB")])
def test_any_sign_of_a_cluster_outweighs_the_package_list(advise, sign, nodes):
    """Cluster software may be installed without a package."""
    system = deployment({"nodes.os.release": "rhel-9"} | NO_PACKAGE | sign, tuple(nodes))

    assert not advise(system).answer.no_cluster_found
