"""A case objects only on the vendor's own current words. Where no rule is known, that is no problem, and the letter only asks."""

import json
import lzma
import re
import zipfile
from collections.abc import Iterator
from functools import cache
from itertools import product
from pathlib import Path

import pytest
import yaml

from cases import objections
from shipped import CACHE, shipped_packs
from supportable.ask.demands.kinds import Demand
from supportable.case.advice.related import NEW_CASE
from supportable.case.duties.actions import ACT_BY_DEMAND, ACTS, PROVIDER, act_for, applies_to
from supportable.case.duties.answers import vendor_answer
from supportable.case.duties.case_policy import CasePolicy, duties_of
from supportable.case.duties.new_facts import component_given, with_components
from supportable.case.duties.objections import NOT_PROVIDED, NOT_SHOWN, Objection
from supportable.case.duties.rules import CaseState, Duty
from supportable.case.duties.ruling import Allowed, ruling_on
from supportable.case.log.command_types import PerformAct
from supportable.case.log.commands import make_event, make_opening_event
from supportable.case.log.compliance import actions_in_doubt, find_compliance_problems
from supportable.evidence.read import read_files
from supportable.facts.component import Component
from supportable.facts.component_tables import component_kinds
from supportable.facts.third_party import components_of
from supportable.facts.truth import FALSE, TRUE
from supportable.policy.load import compiled_packs
from supportable.policy.question import PolicyQuery
from supportable.verdict.judge import judge

pytestmark = pytest.mark.system("long scenarios of cases")

RELEASED = Path(__file__).parent / "released"
MAIL = Path(__file__).parents[1] / "scenarios" / "cases" / "mail.yaml"
COMMANDS = [line for line in (RELEASED / "commands.txt").read_text().splitlines() if not line.startswith("#")]
QUESTION = PolicyQuery(as_of="2026-12-26", known="2026-12-26", cache=CACHE)
STATES = (
    CaseState(),
    CaseState(related="yes"),
    CaseState(related="yes", attribution="suspected", basis=True, efforts="failed", has_other_vendor=True),
    CaseState(related="yes", attribution="shown", basis=True, test_without="gone"),
    CaseState(related="yes", attribution="unrelated", efforts="resolved", test_without="appears", known_issue=True),
    CaseState(related="yes", removal_stage="done"),
)


SYSTEMS = (
    "{workload: Exchange SE DAG, os: Windows Server 2022, nodes: [A, B]}",
    "{workload: SQL Server 2022 FCI, os: Windows Server 2022, nodes: [A, B]}",
    "{workload: Oracle Database 19c RAC, os: Oracle Linux 8, nodes: [A, B]}",
    "{cluster: Pacemaker, os: RHEL 9.6, nodes: [A, B]}",
    "{cluster: Pacemaker, os: SLES 15 SP7, nodes: [A, B]}",
)


@cache
def every_situation() -> list[tuple[str, Component, tuple[Duty, ...]]]:
    """Return the duties for each vendor and kind of component."""
    every = compiled_packs(QUESTION)
    with_duties = {compiled.pack.issuer for compiled in every if any(clause.act in ACTS for clause in compiled.pack.clauses)}
    packs = [compiled for compiled in every if compiled.pack.issuer in with_duties]
    suspects = [*(component_given(f"Acme {kind.noun}", kind.id) for kind in component_kinds()), component_given("VMware vSphere")]
    found = []
    for system, suspect in product(SYSTEMS, suspects):
        reading = read_files({"system.yaml": f"deployment: system\n{yaml.safe_dump(yaml.safe_load(system))}".encode()})
        deployment = with_components(reading, [suspect]).deployment
        for verdict in (verdict for verdict in judge(deployment, packs) if verdict.applies):
            policy = CasePolicy(verdict.issuer, tuple(compiled for compiled in packs if compiled.pack.issuer == verdict.issuer))
            component = next((own for own in components_of(deployment) if own.id == suspect.id), suspect)
            duties = duties_of(verdict, deployment, policy, vendor_answer(verdict, QUESTION), component)
            found.append(
                (verdict.issuer, component, tuple(duty for duty in duties if duty.applies is not FALSE and duty.clause.act in ACTS))
            )
    return found


def every_objection() -> Iterator[tuple[str, Component, Objection | None]]:
    """Yield the objections for each vendor, kind of component, action and state, after one `None` for each pair of the first two."""
    for issuer, component, duties in every_situation():
        yield issuer, component, None
        for act, state in product(ACTS, STATES):
            for party in {PROVIDER, "customer", component.party}.intersection(ACTS[act].parties if applies_to(act, component) else ()):
                yield from ((issuer, component, held) for held in objections(duties, state, party, act, component))


def test_advice_and_a_case_with_the_same_facts_agree():
    """For each vendor, kind of component and demand: the rules of "no" and "depends" are those on which the case's log objects.

    Where the case knows no rule the advice is "unknown", or depends on a fact or stage. "No" needs more than an unrecorded condition.
    """
    when, results = "2026-12-26T10:00:00Z", set()
    opened = make_opening_event("c", when, {"title": "an issue", "related": "yes", "when": when})
    for (issuer, component, duties), demand in product(every_situation(), Demand):
        act = act_for(ACT_BY_DEMAND[demand], component)
        log = (opened, make_event((opened,), duties, PerformAct(PROVIDER, act, when), when, component=component))
        objected = [problem.objection for problem in find_compliance_problems(log, duties, "", component=component)]
        has_no_rule = any(action.ruling.has_no_rule for action in actions_in_doubt(log, duties, (), component))
        ruling, where = ruling_on(duties, NEW_CASE, act, component), (issuer, component.id, demand)
        results.add(ruling.allowed)

        is_undecided = ruling.allowed == "depends" and all(duty.truth is not TRUE for duty in ruling.deciding) and not objected
        is_second_hand = ruling.allowed == "depends" and all(duty.is_doubtful for duty in ruling.deciding)
        assert (ruling.allowed in ("no", "depends") and not (is_undecided or is_second_hand)) == bool(objected), where
        assert (ruling.allowed == "unknown" or is_undecided) == has_no_rule, where
        quoted = {duty.clause.id for duty in ruling.deciding if duty.is_quoted}
        assert not objected or quoted == {held.clause.id for held in objected}, where
        assert ruling.allowed != "no" or any(held.kind != NOT_SHOWN for held in objected), where

    assert results == set(Allowed)


def test_each_objection_cites_a_current_document_of_that_vendor_on_this_subject():
    """The clause is one that a pack states and quotes, about this kind of component and this very action, or a complete procedure."""
    written = {clause.id: (pack, clause) for pack in shipped_packs() for clause in pack.clauses}
    pairs, documents = set(), set()
    for issuer, component, objection in every_objection():
        pairs.add((issuer, component.kinds[0]))
        if objection is None:
            continue
        pack, clause = written[objection.clause.id]
        document = pack.document(clause.citation.document)
        is_complete = not set(document.complete_for).isdisjoint(component.kinds)
        is_about_act = act_for(clause.act, component) == objection.act and clause.modality in ("may", "must-not", "should-not")
        is_broken_promise = clause.act == ACTS[objection.act].refuses and clause.modality in ("must", "should", "will-try")
        documents.add(document.id)

        assert pack.issuer == issuer, objection
        assert (clause.kind, clause.party, clause.says) == ("duty", objection.party, objection.clause.says), objection
        assert not (pack.life_cycle or document.replaced or document.set_aside(QUESTION.as_of, QUESTION.known)), objection
        assert not (clause.our_reading or clause.citation.words.startswith("[")), objection
        assert not clause.components or not set(clause.components).isdisjoint(component.kinds), objection
        assert is_complete or (objection.kind != NOT_PROVIDED and (is_about_act or is_broken_promise)), objection

    with_duties = {pack.issuer for pack, clause in written.values() if clause.kind == "duty" and clause.act in ACTS}
    assert {(issuer, kind.id) for issuer in with_duties for kind in component_kinds()} - pairs == set()
    assert documents >= {"KB810986", "KB841696", "KB897615", "KB327518"}


@pytest.fixture(params=["new", "stored"])
def opened(request, typed, tmp_path):
    """Return a function that provides a case of `commands.txt`: by running its commands, or in the store that the release wrote."""
    (tmp_path / "mail.yaml").write_bytes(MAIL.read_bytes())
    if request.param == "stored":
        (tmp_path / "cases.sqlite").write_bytes(lzma.decompress((RELEASED / "cases.sqlite.xz").read_bytes()))

    def provide(name: str) -> str:
        own = [line for line in COMMANDS if f"--name {name} " in line or line.split()[2] == name]
        for line in own if request.param == "new" else ():
            assert typed(line).returncode == 0, line
        return request.param

    return provide


def report(typed, line: str) -> dict:
    return json.loads(typed(f"case {line} --format json").stdout)


WITHOUT_RULE = {
    "scanner": (["request-removal"], "such as exclusions or a test on one node?"),
    "oracle": (["require-reproduction"], "Will you work with Broadcom"),
    "rhel": (["request-reproduction", "refer-to-software-vendor"], "Which findings should we pass on to CrowdStrike?"),
    "mirror": (["refer-to-storage-vendor"], "Which findings should we pass on to SIOS?"),
    "inferred": (["refer-to-software-vendor"], "Which findings should we pass on to Sophos?"),
    "refused": (["refuse-help"], "What is the reason for this decision?"),
}
ALLOWED_BY_CORRECTED_RULES = ("scanner", "mirror")
"""The packs of the stored cases lack the duties of KB 250355 and of the introduction of KB 841696."""


@pytest.mark.parametrize("name", WITHOUT_RULE)
def test_an_action_without_a_rule_is_no_problem_and_its_letter_only_asks(name, opened, typed):
    """A gap, a replaced text, a paraphrase, a "will", our own reading and a life-cycle source are never held against the vendor."""
    acts, question = WITHOUT_RULE[name]
    opened(name)
    has_rule_now = name in ALLOWED_BY_CORRECTED_RULES
    checked = typed(f"case conduct {name} --format json")
    found, letter = json.loads(checked.stdout), report(typed, f"letter {name}")["letter"]

    assert (checked.returncode, found["objections"]) == (0, [])
    assert [action["act"] for action in found["no_rule"]] == ([] if has_rule_now else acts)
    if name == "mirror":
        assert letter["kind"] == "referral" and "may instruct you to contact the storage vendor" in letter["body"]
        return
    assert (letter["kind"], letter["finding"], letter["source"]) == ("questions", None, None)
    assert question in letter["body"] and not re.search("policy|withdraw|provided for|allowed|http", letter["body"])


def test_a_replaced_text_gives_no_step_and_no_letter(opened, typed):
    """Oracle's note once sent every unknown issue to VMware. Only `--all` still lists its rules."""
    opened("replaced")
    shown, letter = typed("case next replaced").stdout, typed("case letter replaced")

    assert "refer" not in shown and "Oracle replaced" in shown and "next step for Oracle: troubleshoot the issue" in shown
    assert (letter.returncode, letter.stdout) == (10, "") and "no letter is due" in letter.stderr


def test_a_case_of_kb_810986_has_the_results_that_the_release_gave(opened, typed):
    """A stored copy of the packs does not mark the procedure as complete, but the installed one does.

    One result is corrected: the release called event 5 a breach of one rule, although two others may allow it.
    One of those is our reading, on which no objection rests.
    """
    opened("kb810986")
    found = report(typed, "conduct kb810986")

    assert [(held["event"], held["kind"], held["clause"]["clause"].removeprefix("kb810986.")) for held in found["objections"]] == [
        (2, "against the policy", "removal-is-no-precondition"),
        (3, "not provided for", "help-with-exchange-issues"),
        (4, "not shown to be allowed", "request-removal"),
        (5, "not shown to be allowed", "refer-when-not-reproduced"),
        (5, "not shown to be allowed", "refer-otherwise"),
        (6, "against the policy", "help-with-exchange-issues"),
        (None, "not met", "customer-engages-vendor"),
        (None, "not met", "assist-with-vendor"),
    ]
    assert found["no_rule"] == [] and typed("case verify kb810986").returncode == 0


def test_every_report_says_that_no_rule_is_known(opened, typed):
    """Neither a report nor the packet presents our reading of Red Hat's page as the reason for a referral."""
    opened("rhel")
    typed("case packet rhel --to software-vendor -o packet.zip")
    with zipfile.ZipFile("packet.zip") as packet:
        referrals = json.loads(packet.read("packet.json"))["referral"]["recorded"]

    assert [referral["clauses"] for referral in referrals] == [[]]
    assert typed("case conduct rhel").stdout.count("no rule is known") == 2
    assert "No rule is known" in typed("case conduct rhel --format html").stdout
    assert "our reading of the source" in typed("case next rhel").stdout


def test_a_quoted_promise_holds_until_the_third_party_is_the_cause(typed):
    """KB 841696 still supports the configuration, but not the storage software. Without a complete procedure, no more follows."""
    typed('case open "SQL Server 2022 FCI on Windows Server 2022 with SIOS DataKeeper" --name c --issue "Backups hang" --related yes')
    early = report(typed, "act c microsoft refuse-help")
    typed("case record c attribution shown --basis 'only mirrored disks hang'")
    late = report(typed, "act c microsoft end-help")

    assert [(held["kind"], held["clause"]["citation"]["document"]) for held in early["objections"]] == [("against the policy", "KB841696")]
    assert late["objections"] == [] and [action["act"] for action in late["no_rule"]] == ["end-help"]


def test_the_list_shows_the_present_step_of_a_stored_case(typed, tmp_path):
    """An earlier version stored the step of its own day."""
    (tmp_path / "cases.sqlite").write_bytes(lzma.decompress((RELEASED / "cases.sqlite.xz").read_bytes()))
    listed = json.loads(typed("case list --open --format json").stdout)["cases"]
    for row in listed:
        shown = " ".join(typed(f"case next {row['id']}").stdout.lower().split())

        assert row["summary"]["next"]["words"].lower() in shown
    assert listed
