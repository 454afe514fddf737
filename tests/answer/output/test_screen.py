"""The parts of an answer besides its status: unattributed evidence, hints, end-of-support dates and the footer."""

import pytest

from supportable.advisor import Advice, Advisor
from supportable.answer.notes.hints import how_to_find
from supportable.ask.deployments.reading import deployment_of_words
from supportable.evidence.read import read_files
from supportable.facts.deployment import Deployment

pytestmark = pytest.mark.quick

DAY = {"as_of": "2026-12-18", "known": "2026-12-18"}
STATUS = b"Stack: corosync\nCurrent DC: a (version 2.1.5) - partition with quorum\n2 nodes configured\nOnline: [ a b ]\n"


@pytest.fixture(scope="module")
def advisor() -> Advisor:
    return Advisor()


def on_rhel(advisor: Advisor, *releases: str, **more: bytes) -> Advice:
    """Return the advice for two nodes, given release files that do not name their machine."""
    files = {f"release-{release}": f"Red Hat Enterprise Linux release {release}\n".encode() for release in releases}
    return advisor.check(read_files({"status": STATUS, **files, **more}), **DAY)


def test_one_unnamed_machine_applies_to_all_nodes_but_two_that_differ_do_not(advisor):
    """The answer uses a fact from an unnamed machine and says so; the strict verdicts do not use it."""
    single, two = on_rhel(advisor, "9.6"), on_rhel(advisor, "9.6", "8.10")

    assert single.answer.involved == ("red-hat",)
    assert "nodes.os.release" in single.answer.assumed[0].fields
    assert all(not node.values for node in single.judgement.deployment.listing("nodes").items)
    assert (two.answer.status, two.answer.questions[0].fields) == ("open", ("nodes.os.release",))


def test_an_unread_file_is_in_the_heading_and_further_commands_in_the_footer(advisor):
    """A file that gave no facts is always mentioned, and the age of the documents is always shown."""
    *above, foot = on_rhel(advisor, "9.6", notes=b"some words\n").render(width=200).splitlines()

    assert "  Not read: no fact was found in notes." in above[: above.index("")]
    assert foot.startswith("  End dates last updated ")
    assert foot.endswith("`--full`.")


def test_a_hint_names_no_command_whose_output_was_given():
    """Users are not asked to collect output that they already provided."""
    assert "cibadmin" in how_to_find("cluster.watchdog_fencing", Deployment("a"))
    assert "cibadmin" not in how_to_find("cluster.watchdog_fencing", Deployment("a"), read_by={"pacemaker-cib"})


def windows(release: str, **node: object) -> dict[str, object]:
    """Return the facts of a failover cluster with two identical nodes."""
    nodes = [{"name": name, "os": f"Windows Server {release}", **node} for name in "ab"]
    return {"workload": {"product": "other"}, "cluster": {"service": "mscs"}, "nodes": nodes}


def test_a_missing_fact_gives_a_question_instead_of_not_covered(advisor):
    """Virtual machines on an unknown hypervisor are asked about, not said to be covered by no document."""
    answer = advisor.check(windows("2016", virtual=True), **DAY).answer

    assert (answer.status, answer.questions[0].fields) == ("open", ("nodes.hypervisor",))


def test_an_end_of_support_names_only_a_stated_release(advisor):
    """A placeholder for an unknown version is never shown as if the user had stated it."""
    assert advisor.check(windows("2022", hypervisor="vSphere 8"), **DAY).answer.ends == "VMware vSphere 8 reaches end of support"
    assert "vSphere" not in advisor.check(windows("2022", hypervisor="vmware"), **DAY).answer.ends


def test_a_value_that_is_unusual_for_the_nodes_system_needs_a_document(advisor):
    """A fact of the whole cluster is compared with the defaults for its nodes."""
    nodes = [{"name": name, "os": "SLES 15 SP7"} for name in "ab"]
    cluster = {"service": "pacemaker", "geographically_dispersed": True, "round_trip_ms": 40}

    assert advisor.check({"cluster": cluster, "nodes": nodes}, **DAY).answer.status == "not-covered"


def test_unrecognised_words_count_in_every_kind_of_check(advisor):
    """A deployment made from a question is not supported if any word was not recognised."""
    words = "RHEL 9 Pacemaker with frobnicated disks"

    assert advisor.check(deployment_of_words(words), **DAY).answer.status == advisor.ask(words, **DAY).answer.status == "open"


def test_the_phases_of_one_ended_release_are_one_problem(advisor):
    advice = advisor.ask("3 nodes, ESXi 6.7, vSphere HA", **DAY)
    text = advice.render("text")

    assert len(advice.answer.findings) == 2 and text.count("  Fix ") == 1
    assert "ended on 15 November 2023" in " ".join(text.split()) and "ended 15 November 2023" in text
    assert "15 October 2022" in " ".join(advice.render("markdown").split())


@pytest.mark.parametrize("form", ["text", "markdown", "html"])
def test_products_that_support_treats_alike_share_a_sentence(advisor, form):
    advice = advisor.ask("SQL Server 2022 Always On, two Windows Server 2022 nodes, CrowdStrike and Commvault", **DAY)

    assert " ".join(advice.render(form).split()).count("remove CrowdStrike or Commvault") == 1
