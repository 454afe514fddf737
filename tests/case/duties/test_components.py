"""Cases about any third party: each component is tracked separately, and the provider still supports its own product."""

import json
import zipfile

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from cases import SINCE, at
from supportable.case.log.command_types import PerformAct, RecordEntry
from supportable.case.log.commands import make_event, make_opening_event
from supportable.case.log.state import ledger_of
from supportable.facts.component_tables import component_kinds
from supportable.facts.third_party import component_named

DAY = "--as-of 2026-12-18 --known 2026-12-26 --issue x --related yes --name c"
SQL = "workload: {product: SQL Server 2022, edition: standard, topology: FCI}\ncluster: WSFC\nos: Windows Server 2022\n"
EXCHANGE = "workload: {product: Exchange SE, topology: DAG}\ncluster: WSFC\nos: Windows Server 2022\n"
ORACLE = "workload: {product: Oracle Database 19c, topology: Oracle RAC}\ncluster: Oracle Clusterware\nos: Oracle Linux 8\n"


def nodes(facts: str = "virtual: no") -> str:
    return f"nodes: [{{name: alpha, {facts}}}, {{name: beta, {facts}}}]\n"


@pytest.fixture
def case(typed, tmp_path):
    """Open the case `c` on a deployment file; return a function that runs a command and gives its JSON."""

    def run(line: str) -> dict:
        done = typed(f"case {line} --format json")
        assert done.stdout, done.stderr
        return json.loads(done.stdout)

    def opened(text: str, options: str = ""):
        (tmp_path / "d.yaml").write_text(f"deployment: site\n{text}")
        run(f"open d.yaml {DAY} {options}")
        return run

    return opened


def in_force(run, place: str = "now") -> set[tuple[str, str, str]]:
    return {(party["party"], duty["modality"], duty["act"]) for party in run("next c")["next"] for duty in party[place]}


ENTRIES = st.one_of(
    st.sampled_from(["unrelated", "suspected", "shown"]).map(lambda word: ("attribution", {"attribution": word, "basis": "a dump"})),
    st.sampled_from(["appeared", "not-appeared"]).map(lambda word: ("reproduction", {"outcome": word})),
    st.sampled_from(["resolved", "pending"]).map(lambda word: ("effort", {"effort": "restart", "outcome": word})),
    st.sampled_from(["request-removal", "require-reproduction", "refer-to-vendor", "work-with-vendor"]).map(
        lambda act: ("support-provider", act)
    ),
    st.sampled_from(["remove-component", "decline-removal", "engage-vendor"]).map(lambda act: ("customer", act)),
)


@settings(max_examples=60)
@given(st.lists(st.tuples(st.sampled_from(["cluster service", "antivirus", "backup agent"]), ENTRIES), max_size=10))
def test_entries_about_one_component_change_nothing_for_another(entries):
    """A component's state is what it would be without the entries about the others; efforts count for all."""

    def log_of(wanted):
        log = (make_opening_event("c", SINCE, {"title": "x", "when": SINCE, "third_party": []}),)
        for minute, (name, (what, details)) in enumerate(entries):
            if wanted in (None, name) or what == "effort":
                entry = (
                    PerformAct(what, details, at(minute))
                    if isinstance(details, str)
                    else RecordEntry(what, "customer", at(minute), details)
                )
                log = (*log, make_event(log, (), entry, at(100), component=component_named(name)))
        return log

    for name in {name for name, _ in entries}:
        assert ledger_of(log_of(None), component_named(name)).state == ledger_of(log_of(name), component_named(name)).state


@pytest.mark.sampled(one_in=4)
@pytest.mark.parametrize(
    ("text", "act"),
    [
        (SQL + nodes("virtual: no, third_party_storage_software: yes"), "refer-to-storage-vendor"),
        (SQL + nodes() + "third_party: [{kind: virus scanner, product: Acme Shield, maker: Acme}]", "refer-to-software-vendor"),
        (ORACLE + nodes("hypervisor: vSphere 8"), "refer-to-hypervisor-vendor"),
        (
            "cluster: {service: Pacemaker, stonith: on}\nos: SLES 15 SP7\n" + nodes("kernel_module_support: not-set"),
            "refer-to-kernel-module-vendor",
        ),
    ],
    ids=["storage", "antivirus", "hypervisor", "kernel module"],
)
def test_a_referral_goes_to_the_maker_of_the_component(case, text, act):
    """`refer` infers the action and the party, and is allowed once the component is suspected or shown to be the cause."""
    run = case(text)
    run(f"record c attribution {'shown' if text.startswith(SQL) else 'suspected'} --basis dump")
    referred = run("refer c")

    assert (referred["event"]["body"]["act"], referred["objections"]) == (act, [])


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(
    ("text", "kinds"),
    [
        (EXCHANGE + nodes("virtual: no, third_party_cluster_parts: yes"), set()),
        (EXCHANGE + nodes("hypervisor: Nutanix AHV"), {"against the policy"}),
        ("cluster: Veritas InfoScale\nos: RHEL 9.6\n" + nodes(), set()),
    ],
    ids=["driver or agent", "hypervisor", "cluster service"],
)
def test_a_third_party_component_does_not_remove_the_duty_to_help(case, text, kinds):
    """The vendor must still help with its own product. Refusing is against its policy only where it promised that in its own words."""
    run = case(text)

    assert ("support-provider", "must", "help-troubleshoot") in in_force(run)
    assert {held["kind"] for held in run("act c support-provider refuse-help")["objections"]} == kinds


def test_the_vendor_of_the_cause_is_engaged_also_after_a_removal(case):
    """A removal that shows the cause ends the troubleshooting, and the steps then lead to that vendor's reply."""
    run = case(EXCHANGE + nodes() + "antivirus: Sophos\n")
    for line in ("act c customer remove-component", "record c reproduction not-appeared", "record c attribution shown --basis test"):
        step = run(line)["case"]["next_step"]

    assert step["party"] == "customer" and "engage-vendor" in step["command"] and "restore Sophos" in step["words"]
    assert "case reply" in run("act c customer engage-vendor 4711")["case"]["next_step"]["command"]


def test_a_required_reproduction_is_the_customers_next_step(case):
    """The action's earlier name still works, and no duties are listed for products that the deployment does not have."""
    run = case(EXCHANGE + nodes("hypervisor: Nutanix AHV"))
    step = run("act c microsoft require-reproduction-without-hypervisor")["case"]["next_step"]

    assert (step["party"], step["words"]) == ("customer", "does the issue still appear without Nutanix AHV?")
    assert in_force(run, "unclear") == set()


def test_trials_without_the_hypervisor_resume_oracles_help(case, typed, tmp_path):
    """Trials in a lab without the component count as a reproduction without it; Oracle's duties are marked as superseded."""
    run = case(ORACLE + nodes("hypervisor: vSphere 8"))
    (tmp_path / "lab.yaml").write_text(ORACLE + nodes())
    assert "doc249212.1.resume" not in {duty["clause"] for party in run("next c")["next"] for duty in party["now"]}
    run("trial c lab.yaml --role reference --outcome appeared --count 2 --every-time --vouched-by Kim")

    own = [duty for party in run("next c")["next"] for duty in party["now"] if duty["clause"].startswith("doc249212")]
    assert "doc249212.1.resume" in {duty["clause"] for duty in own}
    assert {duty["replaced"] for duty in own} == {"2019-10-09"}


def test_commands_default_to_the_suspect_and_else_to_the_cluster_service(case):
    """An action or reply that can only concern another component goes to that one."""
    run = case("workload: {product: Exchange SE}\ncluster: Veritas InfoScale\nos: Windows Server 2022\n" + nodes("hypervisor: vSphere 8"))
    run("record c attribution suspected --basis pauses --component hypervisor")
    assert run("refer c")["event"]["body"]["act"] == "refer-to-hypervisor-vendor"
    run("record c attribution unrelated --basis measured")

    assert run("refer c")["event"]["body"]["act"] == "refer-to-cluster-vendor"
    assert run("reply c hypervisor-vendor accepted")["event"]["body"]["component"]["id"] == "vmware"
    assert run("act c microsoft require-reproduction-without-hypervisor")["event"]["body"]["component"]["id"] == "vmware"


@pytest.mark.system("a long scenario of cases")
def test_a_packet_omits_the_other_vendors(case, tmp_path):
    """A suspicion about one vendor is not disclosed to another."""
    run = case(SQL + nodes() + "third_party: [DataKeeper, {kind: antivirus, product: Acme Shield, maker: Acme}]")
    run("record c attribution suspected --basis unsigned --component acme")
    run("record c attribution shown --basis lock --component sios")
    run("refer c")

    assert run("packet c --to sios -o p.zip")["recipient"] == "storage-vendor"
    with zipfile.ZipFile(tmp_path / "p.zip") as packet:
        whole = b"".join(packet.read(name) for name in packet.namelist()).decode()
    assert "refer the customer to SIOS" in whole and "acme" not in whole.lower() and "unsigned" not in whole


def test_every_kind_of_component_can_be_rehearsed(typed, tmp_path, part):
    """A kind that the deployment does not list is added for the rehearsal, and is named in its outcomes."""
    (tmp_path / "d.yaml").write_text(SQL + nodes("hypervisor: vSphere 8"))
    for kind in part.of(component_kinds()[1:], one_in=10):
        found = json.loads(typed(f"case rehearse d.yaml --component {kind.id} --as-of 2026-12-18 --format json").stdout)

        assert kind.id in found["component"]["kinds"] and found["ends"][0]["end"] == f"resolved, the {kind.noun} kept"


@pytest.mark.sampled(one_in=5)
@pytest.mark.parametrize(
    ("line", "message"),
    [
        ("open d.yaml --issue y --component Acme", "`Acme` is not a known product or kind of component"),
        ("open d.yaml --issue y --component Acme --kind toaster", "`toaster` is not a kind of component"),
        ("open d.yaml --issue y --component WSFC", "is not a third-party component in a case with Microsoft"),
        ("open missing file.yaml --issue y", "missing"),
        ("open something else --issue y", "is neither a file nor a description of a system"),
        ("next c --component sophos", "has no component `sophos`"),
        ("act c microsoft refer-to-hypervisor-vendor", ""),
    ],
)
def test_an_invalid_component_is_refused_in_a_sentence(case, typed, line, message):
    """The error quotes the invalid input. A referral to any vendor is accepted, because it records what happened."""
    case(SQL + nodes() + "third_party: [DataKeeper]")
    done = typed(f"case {line}")

    assert (done.returncode != 0) == bool(message) and message in done.stderr


def test_a_component_keeps_its_history_when_evidence_names_it(case):
    """DataKeeper is the storage software that was suspected, not a second component and not another cluster service."""
    run = case(SQL + nodes("virtual: no, third_party_storage_software: yes"))
    run("record c attribution shown --basis dump")
    named = run("evidence c 'replication.mechanism=SIOS DataKeeper'")["case"]

    assert [(part["maker"], part["attribution"]) for part in named["components"]] == [("SIOS", "shown")]
    assert named["answer"]["status"] == "supported" and run("refer c")["objections"] == []


def test_an_entry_about_a_component_that_nobody_named_is_refused(case, typed):
    """It is never given to the cluster service, which is the provider's own. Once the component is named, the entry is about that."""
    run = case(SQL + nodes())
    entries = ("record c attribution shown --basis disks", "act c microsoft request-removal", "refer c --engaged 4711")
    refused = [typed(f"case {entry}") for entry in entries]

    assert all(done.returncode == 1 and "supportable case component c" in " ".join(done.stderr.split()) for done in refused)
    assert run("act c microsoft help-troubleshoot")["event"]["number"] == 2
    run("component c 'Acme Path' --kind storage-software")
    assert [run(entry)["event"]["body"]["component"]["id"] for entry in entries] == ["acme-path"] * 3


@pytest.mark.parametrize("name", ["redhat", "'Red Hat'"])
def test_the_provider_is_a_party_however_its_name_is_written(case, name):
    """Case, spaces and hyphens do not matter."""
    run = case("cluster: Veritas InfoScale\nos: RHEL 9.6\n" + nodes())

    assert run(f"act c {name} help-troubleshoot")["event"]["body"]["party"] == "support-provider"
