"""SAP supports HANA on single updates of the operating system, each with its revisions and kernels, until their last stream ends."""

import pytest

from supportable import Advisor

KNOWN = "2026-12-27"
RULE = "hana-sps-and-systems.maintained-minor-release"


def answer(system, day=KNOWN, **stated):
    facts = {"workload": "SAP HANA 2.0 SPS08", "cluster": "Pacemaker", "os": system, "nodes": ["a", "b"], **stated}
    return Advisor().check(facts, as_of=day, known=KNOWN).answer


@pytest.mark.parametrize(("system", "ended"), [("RHEL 8.0", "5 November 2019"), ("RHEL 8.4", "31 May 2025"), ("RHEL 9.0", "31 May 2026")])
def test_hana_is_not_supported_once_no_update_stream_is_left(system, ended):
    """The finding is SAP's, and gives the end of the last stream."""
    found = answer(system)
    [finding] = [finding for finding in found.findings if finding.clause == RULE]

    assert (found.status, finding.issuer) == ("not-supported", "sap")
    assert ended in finding.text


@pytest.mark.parametrize("system", ["RHEL 9.4", "RHEL 9", "SLES for SAP 15 SP7", "SLES for SAP 15"])
def test_hana_stays_supported_on_a_maintained_release(system):
    """A minor release that was not stated is no objection."""
    assert answer(system).status == "supported"


def test_the_answer_is_valid_until_the_last_stream_ends():
    """Update Services for SAP on RHEL 9.4 end before SPS 08 does."""
    assert answer("RHEL 9.4").until == "2028-04-30"
    assert answer("RHEL 9.4", "2028-05-01").status == "not-supported"


@pytest.mark.parametrize(("system", "status"), [("RHEL 9.7", "not-supported"), ("RHEL 9.8", "not-covered")])
def test_the_headline_names_the_minor_release_in_question(system, status):
    """SAP skipped 9.7, and 9.8 was too new for its checks."""
    found = answer(system)

    assert found.status == status
    assert f"RHEL 9, minor release {system[-1]}" in found.headline


def test_sap_judges_the_minor_release_also_if_the_release_of_hana_is_not_stated():
    """A cluster's configuration does not show the release."""
    assert answer("RHEL 8.9", "2024-03-15", workload="SAP HANA").status == "not-supported"


@pytest.mark.parametrize(
    ("workload", "system", "rules"),
    [
        ("SAP HANA 2.0 SPS08", "RHEL 8.10", ["hana-checks.stack"]),
        ("SAP HANA 2.0 SPS07", "RHEL 8.10", []),
        ({"product": "SAP HANA", "version": "2.00.084.00.1740000000"}, "RHEL 9.6", ["hana-checks.revision"]),
        ({"product": "SAP HANA", "version": "2.00.084.00.1740000000"}, "RHEL 9.4", []),
        ({"product": "SAP HANA", "version": "2.00.085.00.1750000000"}, "RHEL 9.6", []),
    ],
)
def test_each_update_of_the_system_has_its_stacks_and_revisions(workload, system, rules):
    """A version number gives both."""
    found = answer(system, workload=workload)

    assert [finding.clause for finding in found.findings] == rules
    assert found.status == ("not-supported" if rules else "supported")


@pytest.mark.parametrize(
    ("system", "kernel", "rules"),
    [
        ("RHEL 9.6", "5.14.0-570.55.1.el9_6.x86_64", []),
        ("RHEL 9.6", "5.14.0-570.12.1.el9_6.x86_64", ["hana-checks.oldest-kernel"]),
        ("RHEL 9.6", "5.14.0-611.5.1.el9_7.x86_64", ["hana-checks.kernel-of-the-release"]),
        ("SLES for SAP 16.0", "6.12.0-160000.33-default", []),
        ("SLES for SAP 15 SP7", "6.4.0-150600.23.50-default", ["hana-checks.kernel-of-the-release"]),
    ],
)
def test_the_kernel_is_judged_as_uname_prints_it(system, kernel, rules):
    """It must belong to the update of the operating system, and be recent enough."""
    found = answer(system, kernel=kernel)

    assert [finding.clause for finding in found.findings] == rules
    assert found.status == ("limited" if rules else "supported")


def test_a_kernel_that_is_only_old_is_a_note():
    """For this service pack SAP's checks choose the minimum by age."""
    found = answer("SLES for SAP 15 SP7", kernel="6.4.0-150700.51-default")

    assert found.status == "supported"
    assert "hana-checks.recent-kernel" in [note.clause for note in found.advice]


def test_a_stated_kernel_is_not_compared_with_an_assumed_minor_release():
    """The answer asks for it."""
    assert answer("RHEL 9", kernel="5.14.0-611.5.1.el9_7.x86_64").status == "open"


def test_a_kernel_without_its_build_number_is_not_refused():
    """Every kernel of RHEL 9 begins like this."""
    assert answer("RHEL 9.6", kernel="5.14.0").findings == ()


def test_a_plan_updates_the_kernel_of_every_node_to_the_first_that_sap_accepts(command, tmp_path):
    """A number without a build would escape the rules, but is no kernel to install."""
    stated = "workload: SAP HANA 2.0 SPS08\ncluster: Pacemaker\nos: RHEL 9.6\nkernel: 5.14.0-570.12.1.el9_6.x86_64\nnodes: [a, b]\n"
    (tmp_path / "hana.yaml").write_text(stated)
    plan = " ".join(command("plan", "hana.yaml", "--as-of", KNOWN, "--known", KNOWN, cwd=tmp_path).stdout.split())

    assert "On a and b: update the kernel to 5.14.0-570.55.1 or later" in plan
