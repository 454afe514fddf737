"""Everyday cases about current clusters: the duties, the next steps, and that no input is lost."""

import json
import re
import shutil
import zipfile
from datetime import UTC, date, datetime
from pathlib import Path

import pytest

from cases import FULL, at, duties, opened, recorded
from prerequisites import POSTGRESQL
from supportable.case.log.command_types import CloseCase, FulfilRequest, MakeRequest, RecordEntry, RecordTrials, ReopenCase
from supportable.case.log.commands import make_event
from supportable.case.log.date_input import parse_date, parse_time
from supportable.case.log.state import ledger_of

TESTS = Path(__file__).parents[1]
STORIES = TESTS / "scenarios" / "cases"


def cluster(workload: str, service: str, node: str) -> str:
    return f"deployment: site\nworkload: {workload}\ncluster: {service}\nnodes: [{{name: ALFA, {node}}}, {{name: BRAVO, {node}}}]\n"


WINDOWS = "os: Windows Server 2022, virtual: no"
CLUSTERS = {
    "rhel": cluster("{product: other}", "{service: Pacemaker, stonith: on, fencing devices: 2}", "os: RHEL 9.6, virtual: no"),
    "unfenced": cluster("{product: other}", "{service: Pacemaker, stonith: off}", "os: RHEL 9.6, virtual: no"),
    "exchange": cluster("Exchange SE", "DAG", WINDOWS),
    "exchange-2019": cluster("Exchange 2019 CU15", "DAG", WINDOWS),
    "sql": cluster("SQL Server 2022 Enterprise", "WSFC", WINDOWS),
    "sql-2016": cluster("SQL Server 2016 SP3 Enterprise", "WSFC", "os: Windows Server 2019, virtual: no"),
    "sql-on-veritas": cluster("SQL Server 2022 Enterprise", "Veritas Cluster Server", WINDOWS),
    "2009": (STORIES / "mail.yaml").read_text(),
}


@pytest.fixture
def case(typed):
    """Run a `case` command that must succeed, and return its JSON."""

    def run(line: str):
        done = typed(f"case {line} --format json")
        assert done.returncode == 0, done
        return json.loads(done.stdout) if done.stdout.startswith("{") else done.stdout

    return run


@pytest.fixture
def begin(case):
    """Open the case `c` about one of the clusters."""

    def run(name: str):
        for stem, text in CLUSTERS.items():
            Path(f"{stem}.yaml").write_text(text)
        day = "2009-03-02" if name == "2009" else "2026-12-01"
        return case(f"open {name}.yaml --name c --issue stops --related yes --as-of {day} --known 2026-12-01")["case"]

    return run


@pytest.mark.sampled(one_in=4)
@pytest.mark.parametrize(
    ("name", "result"),
    [
        ("sql-on-veritas", ["against the policy"]),
        *((name, ["no rule"]) for name in ("rhel", "exchange", "sql", "sql-2016")),
        ("unfenced", []),
        ("exchange-2019", []),
    ],
)
def test_the_duty_to_help_follows_the_answer(begin, case, name, result):
    """Refusing help is allowed if the system is not supported. Otherwise it breaches a quoted promise, or no rule is known."""
    issuer = begin(name)["opening"]["issuer"].replace("-", " ").title()
    found = case(f"act c '{issuer}' refuse-help")

    assert [objection["kind"] for objection in found["objections"]] + ["no rule" for _ in found["no_rule"]] == result


@pytest.mark.sampled(one_in=6)
@pytest.mark.parametrize(
    ("name", "entries", "end"),
    [
        ("2009", [], "referred"),
        ("2009", ['record c effort "Ann\'s $5 fix"', "record c attribution shown"], "referred"),
        ("2009", ["record c related no"], "unresolved"),
        ("unfenced", ["act c support-provider refuse-help"], "unresolved"),
        ("rhel", ["reply c storage-vendor information 'the logs'"], "resolved"),
        ("sql-on-veritas", [], "resolved"),
    ],
)
def test_following_each_next_step_closes_the_case(begin, case, name, entries, end):
    """No suggested command repeats, the last one closes the case, and following them causes no compliance problem."""
    found, seen = begin(name), set()
    for entry in entries:
        found = case(entry)["case"]
    while step := found["next_step"]:
        assert step["command"] not in seen
        seen.add(step["command"])
        found = case(step["command"].removeprefix("supportable case "))["case"]

    assert (found["state"]["end"], case("conduct c")["objections"]) == (end, [])


@pytest.mark.system("a long scenario of cases")
def test_another_issuer_fills_gaps_and_gives_no_right_to_refuse(case):
    """Red Hat must help with its cluster under a SQL Server that Microsoft supports; Microsoft's refusals do not transfer to Red Hat."""
    Path("both.yaml").write_text(CLUSTERS["rhel"].replace("{product: other}", "SQL Server 2022 Enterprise"))
    case("open both.yaml --name c --issue stops --related yes --issuer red-hat --as-of 2026-12-01 --known 2026-12-01")

    assert case("evidence c 'workload.topology=failover cluster instance'")["case"]["answer"]["status"] == "supported"
    assert [action["act"] for action in case("act c support-provider refuse-help")["no_rule"]] == ["refuse-help"]
    case("packet c --to customer -o p.zip")
    answer = case("evidence c workload.release=2017")["case"]["answer"]
    assert answer["status"] == "supported" != answer["overall"]["status"]


def test_an_undecided_answer_makes_its_question_the_next_step(begin, case, typed):
    """One command supplies the missing fact; the lists of cases follow the answer and its correction."""
    assert begin("sql-2016")["next_step"]["command"].startswith("supportable case evidence c workload.extended_support=")
    assert "to fix: " in typed("case next c").stdout

    for entry, status in (("evidence c workload.extended_support=no", "not-supported"), ("correct c 2 --why slip", "open")):
        found, row = case(entry)["case"], case("list")["cases"][0]["summary"]
        assert (found["answer"]["status"], row["answer"], row["next"]) == (status, status, found["next_step"])


@pytest.mark.system("a long scenario of cases")
def test_new_evidence_supersedes_older_facts(begin, case, typed):
    """A new release drops the old update, removed nodes are reported and redacted in packets, and backdated evidence applies."""
    begin("exchange-2019")
    case("record c note 'ALFA hangs'")
    case("evidence c nodes.domain_role=member-server")
    Path("new.yaml").write_text(CLUSTERS["exchange"].replace("ALFA", "DELTA"))
    found = case("evidence c new.yaml --at yesterday")
    case("packet c --to customer -o p.zip")
    packet = zipfile.Path("p.zip", "packet.json").read_text()

    assert found["case"]["answer"]["status"] == "supported"
    assert "nodes no longer listed: ALFA" in found["remarks"][-1]
    assert 15 not in [fact["value"] for fact in json.loads(packet)["deployment"]["facts"]]
    assert "ALFA" not in packet
    assert "correct event 4 first" in typed("case correct c 3 --why slip").stderr


def test_a_vendor_reply_persists_and_is_exported(begin, case):
    """The vendor's ticket number survives a later reply, its next update is the next step, and both reach tickets and packets."""
    begin("rhel")
    case("record c priority High")
    case("reply c storage-vendor information --number S-7")
    step = case("reply c storage-vendor accepted --next 2999-01-05")["case"]["next_step"]
    to_fill = case("packet c --to storage-vendor -o p.zip")["to_fill"]
    request = json.loads(zipfile.Path("p.zip", "tsanet.json").read_text())

    assert (step["party"], step["until"]) == ("storage-vendor", "2999-01-05")
    assert {"correlation_id": "S-7", "hold_reason": "Awaiting vendor"}.items() <= case("ticket c --for ServiceNow").items()
    assert case("ticket c --for zammad")["state"] == "pending reminder"
    assert (request["receiverInternalCaseNumber"], request["priority"], "priority" in to_fill) == ("S-7", "HIGH", False)
    assert request["problemSummary"] == "stops (red-hat: SUPPORTED)"


def test_a_packet_gives_no_false_reason(begin, case):
    """A premature referral is not attributed to a removal that was never requested."""
    begin("2009")
    case("refer c")
    case("packet c --to cluster-vendor -o p.zip")
    (referral,) = json.loads(zipfile.Path("p.zip", "packet.json").read_text())["referral"]["recorded"]

    assert [clause["clause"] for clause in referral["clauses"]] == ["kb810986.refer-when-not-reproduced"]


def test_an_option_that_is_ignored_causes_a_warning(begin, typed):
    """Scripts that pass the option continue to work, and get a warning that it was ignored."""
    begin("rhel")
    for line in ("record c note x --outcome resolved", "record c effort x --basis y", "forget c --why x --file rhel.yaml"):
        done = typed(f"case {line}")
        assert done.returncode == 0 and "was ignored" in done.stderr, line


def test_unused_input_is_rejected_or_stored(begin, case, typed):
    """No option or value is accepted and then silently lost."""
    begin("rhel")
    for line in (
        "ask c customer logs --by 2020-01-01",
        "forget c 9 --why x",
        "evidence c cluster.stonit=no",
        "evidence c nodes.virtual=maybe",
        "evidence c rhel.yaml nodes.virtual=no",
        "ticket c --for zammad --desk 1",
    ):
        assert typed(f"case {line}").returncode == 2, line
    assert "is in the past" in typed("case record c deadline customer 'send logs' 2020-01-01").stderr
    for line in ("note x", "owner Bob", "attribution unrelated --basis x", "deadline customer logs tomorrow"):
        assert "on the phone" in case(f"record c {line} --text 'on the phone'")["event"]["body"]["text"]


@pytest.mark.system("a long scenario of cases")
@pytest.mark.parametrize("kind", ["sqlite", POSTGRESQL])
def test_importing_a_later_export_applies_its_erasures(begin, case, typed, request, kind):
    """Erased text is erased in the other store too, a shared attachment stays, and both stores list the same next step."""
    other = "--store " + ("other.sqlite" if kind == "sqlite" else request.getfixturevalue("server").new_database())
    begin("2009")
    case("record c note 'Ann is ill' --file rhel.yaml --file sql.yaml")
    for entry in ("record c attribution shown --basis dump --file rhel.yaml", "forget c 2 --why private"):
        case(entry)
        case("export c -o c.jsonl")
        case(f"import c.jsonl {other}")

    assert typed(f"case export c {other}").stdout == Path("c.jsonl").read_text()
    assert "Ann" not in json.dumps(case(f"show c {other}"))
    assert typed(f"case files c -o out {other}").stdout == "3-rhel.yaml\n"
    assert re.sub(r' --store (\\".*?\\"|[^"]*)', "", json.dumps(case(f"list {other}"))) == json.dumps(case("list"))


def test_a_case_from_the_first_release_accepts_new_evidence(case):
    """The evidence is checked under the case's stored policy, and the result under today's policy is shown too."""
    shutil.copy(TESTS / "stored" / "37ef321" / "cases.sqlite", "cases.sqlite")
    found = case("evidence contoso-mail-1 nodes.domain_role=member-server")

    assert found["after"].startswith("Limited support")
    assert found["today"].startswith("Not supported")


def test_a_fast_clock_does_not_override_later_entries():
    """An entry that is written after one from a fast clock takes effect after it."""
    log = opened()
    for command in (
        RecordEntry("effort", "customer", at(50), {"effort": "restart", "outcome": "pending"}),
        RecordEntry("effort", "customer", at(1), {"effort": "restart", "outcome": "not-resolved"}),
        CloseCase("resolved", "customer", at(52)),
        ReopenCase("again", "customer", at(3)),
        CloseCase("withdrawn", "customer", at(4)),
    ):
        log = (*log, make_event(log, duties(), command, command.when))

    assert (ledger_of(log).state.efforts, ledger_of(log).state.end) == ("failed", "withdrawn")


def test_an_arrival_dated_before_its_request_fulfils_it():
    """An arrival settles its request whichever is dated first."""
    assert (
        ledger_of(recorded(opened(), MakeRequest("customer", "logs", "support-provider", at(9)), FulfilRequest("customer", at(1))))
        .requests[0]
        .met
        == 3
    )


def test_vouching_covers_every_trial_of_the_environment():
    """A trial in which the issue appeared counts whether it is dated before or after the environment was vouched for."""
    unknown = FULL._replace(level="")
    vouched = RecordTrials(unknown._replace(vouched=True), "not-appeared", "customer", at(2))

    for minute in (1, 3):
        assert (
            ledger_of(recorded(opened(), vouched, RecordTrials(unknown, "appeared", "customer", at(minute)))).state.reproduction
            == "reproduced"
        )


def test_due_dates_are_in_the_future_and_event_times_in_the_past():
    """A weekday or a date without a year is resolved forwards for a due date and backwards for an event time."""
    due = {"Friday": "2026-12-25", "mon": "2026-12-28", "5 Jan": "2027-01-05", "in 2 weeks": "2027-01-07", "1 Dec": "2026-12-01"}
    happened = {
        "2pm": "2027-01-04T14:00",
        "yesterday 12:30 AM": "2027-01-03T00:30",
        "Friday at 9:15": "2027-01-01T09:15",
        "28 Dec": "2026-12-28T00:00",
        "an hour ago": "2027-01-04T15:00",
    }

    assert {text: parse_date(text, date(2026, 12, 24)) for text in due} == due
    assert {text: parse_time(text, datetime(2027, 1, 4, 16, tzinfo=UTC))[:16] for text in happened} == happened
