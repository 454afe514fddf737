"""`supportable mcp`, driven over standard input and output by the SDK's own client. One server serves all tests."""

import json
import re
import subprocess
import sys
from functools import partial
from pathlib import Path
from types import SimpleNamespace

import pytest
import yaml

import command_runs
from command_runs import json_answer
from supportable.files.installation import install_command

mcp = pytest.importorskip("mcp", reason="the extra `mcp` is not installed")

import anyio  # noqa: E402
from anyio.from_thread import start_blocking_portal  # noqa: E402
from mcp.client.stdio import stdio_client  # noqa: E402

EXAMPLES = Path(__file__).parents[1] / "examples"
DAY = "2026-12-18"
RHEL = {"cluster.service": "Pacemaker", "nodes": 2, "nodes.os": "RHEL 9"}
DAG = {"workload": "Exchange 2016 DAG", "nodes": 2, "nodes.os": "Windows Server 2016"}
PROPERTIES = "[root@a ~]# pcs property\nCluster Properties:\n cluster-name: a\n stonith-enabled: false\n"
CALLS = {
    "search_rules": {"query": "witness server operating system", "product": "Exchange SE"},
    "get_rule": {"ids": ["kb810986.own-cluster-service"]},
    "find_fields": {"words": "three corosync rings", "product": "RHEL"},
    "check": {"facts": RHEL, "as_of": DAY},
    "lookup_versions": {"product": "SQL Server", "release": "2017", "with": "Windows Server 2025", "as_of": DAY},
    "plan": {"facts": DAG, "as_of": DAY},
    "support_process": {"facts": {"workload": "Exchange 2007"}, "component": "Veritas Cluster Server", "as_of": DAY},
    "advise_on_demand": {"facts": {"workload": "Exchange SE"}, "component": "SIOS LifeKeeper", "demand": "remove", "as_of": DAY},
    "coverage": {"product": "RHEL"},
}
LISTS = ("find_fields", "coverage")
WINDOWS_2012 = {"cluster.service": "WSFC", "nodes.os": "Windows Server 2012"}
# Notes every file that the server opens and every use of a socket, besides the pair that wakes its event loop.
AUDITED = """
import os, sys
log = os.open(sys.argv[1], os.O_WRONLY | os.O_CREAT | os.O_APPEND)
def note(event, details):
    if event == "open" or (event.startswith(("socket.", "subprocess.")) and event != "socket.__new__"):
        os.write(log, f"{event} {details[0]!r}\\n".encode())
sys.addaudithook(note)
from supportable.cli import main
sys.exit(main(["mcp"]))
"""


@pytest.fixture(scope="module")
def served(tmp_path_factory):
    """The client of a running server. At teardown, stdout must have had only protocol messages, and stderr must be empty."""
    folder = tmp_path_factory.mktemp("mcp")
    (home := folder / "home").mkdir()
    line = mcp.StdioServerParameters(
        command=sys.executable, args=["-c", AUDITED, str(folder / "audit")], env=command_runs.environment(), cwd=home
    )
    stray = []

    async def heard(message):
        stray.append(message)

    with (folder / "errors").open("w") as errors, start_blocking_portal() as portal:
        client = mcp.Client(stdio_client(line, errlog=errors), message_handler=heard, read_timeout_seconds=300)
        with portal.wrap_async_context_manager(client):
            yield SimpleNamespace(client=client, run=portal.call, home=home, audit=folder / "audit")
    assert (stray, (folder / "errors").read_text()) == ([], "")


@pytest.fixture
def call(served):
    """Call a tool. Its text and structured replies must match, mention no command, and be small unless more was requested."""

    def reply(tool, /, refused=False, **arguments):
        result = served.run(served.client.call_tool, tool, arguments)
        assert result.is_error == refused, result.content[0].text
        assert json.loads(result.content[0].text) == result.structured_content
        assert not re.search(r"`supportable |`--", result.content[0].text)
        if refused or not arguments.keys() & {"full", "limit"}:
            assert len(result.model_dump_json(by_alias=True, exclude_none=True).encode()) < (8_192 if tool in LISTS else 4_096)
        return result.structured_content

    return reply


@pytest.mark.system("starts slow processes")
def test_concurrent_calls_get_the_same_replies_as_single_calls(served, call):
    """This test runs first, so that the server's caches are still empty."""
    asked = [list(CALLS.items())[number % len(CALLS)] for number in range(20)]
    replies = {}

    async def ask(number):
        replies[number] = (await served.client.call_tool(*asked[number])).structured_content

    async def together():
        async with anyio.create_task_group() as group:
            for number in range(len(asked)):
                group.start_soon(ask, number)

    served.run(together)
    alone = {tool: call(tool, **arguments) for tool, arguments in CALLS.items()}

    assert [replies[number] for number in range(20)] == [alone[tool] for tool, _ in asked]


def test_the_tools_are_read_only_and_the_instructions_ask_for_citations(served, call):
    """Also, `check` accepts the example in the description of `facts`, and the resource is the deployment file schema."""
    tools = served.run(served.client.list_tools).tools
    example = re.search(r"\{.*\}", tools[3].input_schema["properties"]["facts"]["description"])[0]
    schema = json.loads(served.run(served.client.read_resource, "supportable://schema/facts").contents[0].text)

    assert [tool.name for tool in tools] == list(CALLS)
    assert all(tool.annotations.read_only_hint and not tool.annotations.open_world_hint for tool in tools)
    assert all(words in served.client.instructions for words in ("Cite", "your own reading", "nothing here covers"))
    assert call("check", facts=example, as_of=DAY)["status"] == "supported"
    assert schema["$id"] == "urn:supportable:deployment:1"


def test_a_rule_that_is_found_can_be_cited(call):
    """Search gives up to thirty rules in brief; `get_rule` adds the source, the condition, and the rows of the product."""
    found = call("search_rules", **CALLS["search_rules"])["rules"]
    (rule,) = call("get_rule", ids="endoflife-rhel.within-life-cycle", product="RHEL 9")["rules"]
    (quoted,) = call("get_rule", **CALLS["get_rule"])["rules"]

    assert "exchange-manage-dags.witness-windows" in [hit["id"] for hit in found]
    assert len(call("search_rules", query="fencing", limit=30)["rules"]) == 30
    assert (rule["rows"], rule["address"]) == (["RHEL 9: until 31 May 2032"], "https://access.redhat.com/support/policy/updates/errata")
    assert rule["read"].startswith("known from a secondary source")
    assert quoted["requires"] == "cluster.service is mscs" and "failover clustering" in quoted["quotation"]


def test_check_accepts_the_field_examples(call):
    """The closest field comes first, with the value that the query states."""
    rings = call("find_fields", **CALLS["find_fields"])["fields"]
    others = [
        field for words in ("BitLocker", "support contract", "third party") for field in call("find_fields", words=words)["fields"][:2]
    ]

    assert rings[0]["example"] == {"cluster.links": 3}
    assert others[0]["example"] == {"uses": ["bitlocker"]}
    assert all(call("check", facts=field["example"], as_of=DAY)["status"] for field in (*rings[:4], *others))


def test_check_gives_the_answer_of_the_command(call):
    """This holds for a file passed as facts or as evidence, and for a folder of evidence."""
    for path in (
        EXAMPLES / "file-server/today.yaml",
        EXAMPLES / "file-server/fixed.yaml",
        EXAMPLES / "exchange/dag.yaml",
        EXAMPLES / "contoso-mail",
    ):
        answer = json_answer("check", path, "--as-of", DAY)
        files = [file for file in sorted(path.rglob("*")) if file.is_file()] or [path]
        texts = {str(file.relative_to(path.parent)): file.read_bytes() for file in files}
        given = [{"evidence": {name: data.decode("utf-16" if data.startswith(b"\xff\xfe") else "utf-8") for name, data in texts.items()}}]
        given += [{"facts": yaml.load(path.read_text(), yaml.BaseLoader)}] if path.is_file() else []
        for arguments in given:
            reply = call("check", as_of=DAY, **arguments)
            assert (reply["status"], reply["headline"]) == (answer["status"], answer["headline"]), path


def test_lines_in_words_are_offered(call):
    """As `check` offers them."""
    assert "Ubuntu 22.04 (line 1)" in call("check", as_of=DAY, evidence="We run Ubuntu 22.04.\nWe use SQL Server 2017.\n")["headline"]


def test_check_says_who_supports_each_product(call):
    """A product that no rule covers is shown as not checked."""
    facts = {"workload": "SQL Server 2022 Enterprise FCI", "nodes": 2, "nodes.os": "Windows Server 2022"}

    assert call("check", facts={**facts, "third_party": [{"kind": "antivirus", "product": "Acme"}]}, as_of=DAY)["stack"] == [
        "SQL Server 2022 (Microsoft): supported until 11 January 2033",
        "Failover Clustering (assumed) (Microsoft): supported until 14 October 2031",
        "Windows Server 2022 (Microsoft): supported until 14 October 2031",
        "Acme: not checked: no rule here",
    ]


def test_a_fact_that_no_rule_read_is_not_judged(call):
    """No rule limits the rings of SLES 11, while one does on RHEL 9; with a focus on rings, no unrelated question is asked."""

    def rings(system, links, day="2023-01-01", **more):
        return call("check", facts={**RHEL, "nodes.os": system, "cluster.links": links}, as_of=day, **more)

    allowed, too_many = rings("RHEL 9", 3, focus="cluster.links"), rings("RHEL 9", 9, focus="cluster.links")

    assert [rings("SLES 11 SP4", links, "2018-01-01")["not_judged"] for links in (3, 8)] == [["cluster.links"]] * 2
    assert rings("SLES 11 SP4", 8, "2018-01-01", focus=["cluster.links"])["focus_status"] == "not-covered"
    assert (allowed["focus_status"], [rule["outcome"] for rule in allowed["focus_rules"]]) == ("supported", ["passed"])
    assert allowed.keys().isdisjoint(("questions", "not_judged"))
    assert (too_many["status"], too_many["focus_status"]) == ("not-supported", "not-supported")


def test_a_focus_never_passes_by_assumption_and_never_changes_the_answer(call):
    """An unstated fact is asked for; a permitted topic passes even on a system that is past end of support."""
    unstated = call("check", facts=RHEL, focus="cluster.fencing_enabled", as_of=DAY)
    facts = {**DAG, "uses": ["bitlocker"]}
    whole, topic = call("check", facts=facts, as_of=DAY), call("check", facts=facts, focus=["bitlocker"], as_of=DAY)
    by_rule = call("check", facts={**RHEL, "cluster.fencing_enabled": False}, focus="article-2881341.fencing-enabled", as_of=DAY)

    assert unstated["focus_status"] == "open" and ["cluster.fencing_enabled" in asked["fields"] for asked in unstated["questions"]] == [
        True
    ]
    assert (topic["status"], topic["headline"], topic["focus_status"]) == ("not-supported", whole["headline"], "supported")
    assert [rule["outcome"] for rule in by_rule["focus_rules"]] == ["failed"]


def test_version_lookup_needs_no_cluster(call):
    """It returns life cycle and compatibility rows, or the nearest rows if none has the combination."""
    found = call("lookup_versions", **CALLS["lookup_versions"])
    (unlisted,) = call("lookup_versions", product="Patroni 1.6", **{"with": "PostgreSQL 14"})["compatibility"]
    ended = call("lookup_versions", product="vSphere", release=7, as_of=DAY)["life_cycle"][0]

    assert found["life_cycle"][0]["rows"] == ["SQL Server 2017: until 12 October 2027"]
    assert (found["compatibility"][0]["met"], found["compatibility"][0]["rows"]) == (
        False,
        ["SQL Server 2017, Windows Server 2025: ruled out"],
    )
    assert unlisted["no_row"] and any(row.startswith("PostgreSQL 14") for row in unlisted["rows"])
    assert (ended["met"], ended["rows"]) == (False, ["until 2 October 2025"])


def test_a_plan_can_stay_in_place(call):
    plan = call("plan", facts={"role": "Hyper-V", "os": "Windows Server 2019", "nodes": 2}, as_of=DAY, in_place=True)

    assert [step["do"] for step in plan["steps"]] == ["Upgrade both nodes to Windows Server 2022"]
    assert plan["target_met"] is True


def test_a_full_plan_has_the_way_back(call):
    plan = call("plan", facts={"role": "Hyper-V", "os": "Windows Server 2019", "nodes": 2}, as_of=DAY, in_place=True, full=True)

    assert plan["steps"][0]["way_back"].startswith("Until you run `Update-ClusterFunctionalLevel`")


def test_a_plan_begins_with_the_answer_and_ends_in_support(call):
    """With `full` each step says how it is done."""
    plan = call("plan", **CALLS["plan"], full=True)

    assert plan["now"] == call("check", **CALLS["plan"])["headline"]
    assert "Exchange Server SE" in plan["steps"][-1]["do"] and plan["steps"][-1]["then"].startswith("supported")
    assert all(step["how"] for step in plan["steps"])


def test_advice_on_a_demand_has_the_result_the_source_and_a_reply(call):
    """The support process beside it lists no duty of running the system."""
    advice = call("advise_on_demand", **CALLS["advise_on_demand"])
    process = call("support_process", facts=DAG, component="CrowdStrike", as_of=DAY, full=True)

    assert (advice["allowed"], advice["rules"][0]["address"]) == ("depends", "https://support.microsoft.com/kb/810986")
    assert advice["reply"].startswith("Dear Microsoft Support")
    assert "CrowdStrike" in process["duties"][0]["text"] and "mount points" not in str(process)


def test_advice_without_a_demand_has_all_rulings(call):
    """None is cut off, and no reply is drafted."""
    table = call("advise_on_demand", facts={"workload": "Exchange SE"}, component="SIOS LifeKeeper", as_of=DAY)

    assert [row["allowed"] for row in table["rulings"]] == ["no", "no", *["depends"] * 4, "unknown"] and "reply" not in table


def test_the_support_process_keeps_the_vendors_verbs(call):
    """Removal may be requested under conditions, and is not a precondition. An unknown product requires `kind`."""
    process = call("support_process", **{**CALLS["support_process"], "as_of": "2008-01-01"})
    duties = {duty["rule"]: duty for duty in process["duties"]}
    unknown = {"facts": {**DAG, "workload": "Exchange SE DAG", "nodes.os": "Windows Server 2022"}, "component": "Acme Shield", "as_of": DAY}
    named = call("support_process", **unknown, kind="virus scanner", maker="Acme", full=True)

    assert duties["kb810986.removal-is-no-precondition"]["text"].startswith("Microsoft must not")
    assert duties["kb810986.request-removal"]["text"] == "Microsoft may request removal of Veritas Cluster Server."
    assert "less drastic" in duties["kb810986.request-removal"]["when"] and "our_reading" not in duties["kb810986.request-removal"]
    assert "`kind`" in call("support_process", refused=True, **unknown)["problems"][0]["hint"]
    assert named["component"] == "Acme Shield" and any(duty.get("our_reading") for duty in named["duties"])


def test_coverage_has_subjects_and_gaps(call):
    """Omitted entries are counted, and `full` returns them."""
    brief, whole = call("coverage", product="Microsoft"), call("coverage", product="Microsoft", full=True)

    assert call("coverage", product="RHEL")["subjects"][0].startswith("Red Hat: Red Hat Enterprise Linux High Availability")
    assert len(brief["gaps"]) + brief["more"]["gaps"] == len(whole["gaps"]) and "more" not in whole
    assert call("coverage")["vendors"][0].startswith("Microsoft")


def test_coverage_gives_the_gaps_on_one_subject(call):
    """They are a part of all gaps, and a subject without gaps is not called covered. A product's lists are not cut."""
    every, on_witness = (call("coverage", product="Microsoft", **more) for more in ({"full": True}, {"about": "witness"}))

    assert set(on_witness["gaps"]) < set(every["gaps"]) and "more" not in on_witness
    assert {gap for gap in every["gaps"] if "witness" in gap} <= set(on_witness["gaps"])
    assert call("coverage", about="zebra").keys() == {"note"}
    assert "more" not in call("coverage", product="SQL Server") | call("find_fields", words="witness on a NAS")


@pytest.mark.parametrize("key", ["cluster.witness.kind", "cluster.witness"])
def test_a_focus_fails_where_the_system_fails_for_every_application(call, key):
    """No application is named. The focus lists the failed rule, and neither asks nor shows the rules of Exchange."""
    reply = call("check", facts={**WINDOWS_2012, key: "cloud"}, focus=["cluster.witness"], as_of="2019-11-05")
    outcomes = {rule["rule"]: rule["outcome"] for rule in reply["focus_rules"]}

    assert (reply["status"], reply["focus_status"]) == ("not-supported", "not-supported")
    assert outcomes["new-in-failover-clustering.cloud-witness"] == "failed"
    assert "undecided" not in outcomes.values() and "questions" not in reply


def test_an_unrecognised_word_need_not_be_left_out(call):
    """The error has the answer too, which is never `supported`, and its hint says what the field takes."""
    reply = call("check", refused=True, facts={**WINDOWS_2012, "cluster.witness": "zebra"}, as_of="2019-11-05")
    failing = call("check", refused=True, facts={**RHEL, "cluster.fencing_enabled": "none", "nodes.hypervisor": "Zebra"}, as_of=DAY)

    assert (reply["status"], reply["not_understood"]) == ("open", ["zebra"])
    assert "disk, file-share, cloud" in reply["problems"][0]["hint"] and "keep the word" in reply["problems"][0]["hint"]
    assert (failing["status"], failing["findings"][0]["rule"]) == ("not-supported", "article-2881341.fencing-enabled")
    assert "keep the word" in call("plan", refused=True, facts={**RHEL, "nodes.hypervisor": "Zebra"})["problems"][0]["hint"]


def test_releases_that_differ_by_node_are_judged(call):
    group = {"workload.topology": "AG", "cluster.service": "WSFC"}
    by_name = [{"name": "a", "workload": "SQL Server 2012"}, {"name": "b", "workload": "SQL Server 2016"}]

    reply = call("check", facts={**group, "nodes": by_name}, as_of=DAY)

    assert reply["status"] == "not-supported" and "SQL Server 2012 on a ended" in reply["headline"]


def test_mixed_releases_are_judged_without_an_operating_system(call):
    """The rule allows them during a rolling upgrade, so it fails only if there is none; a focus asks for that."""
    nodes = [{"name": "a", "workload_release": "sql-server-2012"}, {"name": "b", "workload_release": "sql-server-2016"}]
    facts = {"workload": "SQL Server", "workload.topology": "AG", "cluster.service": "WSFC", "nodes": nodes}

    settled = call("check", facts={**facts, "cluster.rolling_upgrade": "none"}, as_of="2020-10-03")
    focused = call("check", facts=facts, focus="availability-groups-upgrades.one-release", as_of="2020-10-03")

    assert (settled["status"], settled["findings"][0]["rule"]) == ("not-supported", "availability-groups-upgrades.one-release")
    assert [question["fields"] for question in focused["questions"]] == [["cluster.rolling_upgrade"]]


def test_two_releases_of_one_product_give_the_upgrade_rule_first(call):
    """The order of the two does not matter, and each has its own life cycle."""

    def lookup(product, other):
        return call("lookup_versions", product=product, as_of="2022-06-16", full=True, **{"with": other})

    found, too_old = lookup("SQL Server 2019", "SQL Server 2012"), lookup("SQL Server 2019", "SQL Server 2008")
    rules = [rule["id"] for rule in found["compatibility"]]

    assert rules[0] == "sql-server-2019-upgrades.in-place" and "availability-groups-upgrades.one-release" in rules
    assert "kb2681562.windows-releases" not in rules and too_old["compatibility"][0]["met"] is False
    assert lookup("SQL Server 2012", "SQL Server 2019")["compatibility"] == found["compatibility"]
    assert found["life_cycle"][0]["rows"] == ["SQL Server 2019: until 8 January 2030"]
    assert "compatibility" not in lookup("RHEL 8.4", "RHEL 8.6")


def test_an_answer_for_a_past_date_names_its_later_sources(call):
    """The rule of that day may have been another. An answer for today has no such source."""
    facts = {"nodes": 1, "nodes.os": "Azure Stack HCI"}
    then = call("check", facts=facts, as_of="2022-03-12", full=True)

    assert "System requirements for Azure Local (2025-10-15)" in then["later_sources"] and "later_sources" in then["note"]
    assert "later_sources" in call("check", facts=facts, as_of="2022-03-12")
    assert "later_sources" not in call("check", facts=facts, as_of=DAY)


def test_invalid_or_oversized_arguments_are_refused_with_a_hint(call):
    """Each error is short and suggests a valid value."""
    deep = json.loads('{"a":' * 50 + "1" + "}" * 50)
    for tool, arguments, expected in (
        ("check", {"facts": {"cluster": {"lnks": 3}}}, "cluster.links"),
        ("check", {"facts": {"cluster.service": "pacemakr"}}, "did you mean `pacemaker`"),
        ("check", {"facts": {"cluster.transport": "tcp"}}, "knet"),
        ("check", {"facts": {"uses": ["vm-snapshts"]}}, "vm-snapshots"),
        ("check", {"facts": {"cluster": {"witness": {"domain": "a"}}}}, "cluster.witness.in_domain"),
        ("check", {"facts": {"nodes.os": "RHEL 99"}}, "99` was not recognised"),
        ("check", {"facts": {"workload.version": 9.1}}, "write it as a string"),
        ("check", {"facts": RHEL, "focus": ["cluster.link"]}, "did you mean `cluster.links`"),
        ("check", {"facts": RHEL, "focus": ["bitlocker"]}, "add `bitlocker` to `uses`"),
        ("check", {"facts": RHEL, "as_of": "tomorrow"}, "year-month-day"),
        ("check", {"fact": RHEL}, "did you mean `facts`"),
        ("check", {"facts": "{no"}, "not valid JSON"),
        ("check", {"facts": '{"\\ud800": 1}'}, "unknown field"),
        ("check", {"facts": [1]}, "wrong type"),
        ("check", {"evidence": {"a": 1}}, "wrong type"),
        ("check", {}, "no facts or evidence given"),
        ("check", {"facts": deep}, "nested too deeply"),
        ("check", {"facts": {"deployment": "x" * 40_000}}, "too large"),
        ("check", {"facts": {f"key{number}": 1.5 for number in range(100)}}, "fix these first"),
        ("check", {"facts": {"nodes": 1_000}}, "up to 128"),
        ("check", {"evidence": "x" * 1_100_000}, "too large"),
        ("plan", {"facts": {**RHEL, "nodes": 100}}, "up to 64"),
        ("search_rules", {"query": "x" * 100_000}, "longer than 4000"),
        ("search_rules", {"query": "fencing", "limit": 31}, "above 30"),
        ("search_rules", {"query": None}, "`query` is missing"),
        ("get_rule", {"ids": ["kb810986.own-cluster-servic"]}, "did you mean `kb810986.own-cluster-service`"),
        ("lookup_versions", {"product": "Red Hat Cluster Foo"}, "`search_rules`"),
        ("support_process", {"facts": {"nodes": 2}}, "with `vendor`"),
        ("chek", {}, "did you mean `check`"),
    ):
        assert expected in json.dumps(call(tool, refused=True, **arguments)), (tool, expected)


def test_evidence_comes_back_as_facts_without_secrets(call):
    """Secrets are also absent from the messages about unread lines."""
    pasted = f"[root@a ~]# pcs stonith create f fence_ipmilan password=hunter2\nok\n[root@a ~]# PGPASSWORD=hunter2 psql\nok\n{PROPERTIES}"
    reply = call("check", evidence=pasted, facts={"nodes.os": "RHEL 9"}, as_of=DAY, full=True)
    mistaken = call("check", evidence="cluster:\n  transport: hunter2\n")
    refused = call("check", refused=True, evidence="contracts: [{name: hunter2}, {name: hunter2}]\n")

    assert reply["findings"][0]["where"] == ["pasted:8"] and "cluster.fencing_enabled: false" in reply["facts_read"]
    assert reply["unread"] and "hunter2" not in json.dumps([reply, mistaken, refused])


def test_programs_are_taken_and_shown(call):
    facts = {"workload": "SQL Server 2022", "nodes.os": "Windows Server 2022", "programs": ["PostgreSQL 12"]}
    reply = call("check", facts=facts, as_of=DAY)
    assert reply["status"] == "not-supported" and any(row.startswith("PostgreSQL 12") for row in reply["stack"])

    evidence = {"a.yaml": "application: SQL Server 2022\nnodes: [a, b]\nprograms: [{name: MySQL 5.7, presence: installed, node: b}]"}
    assert "program: MySQL 5.7 is installed on b" in call("check", evidence=evidence, as_of=DAY, full=True)["facts_read"]


def test_an_option_at_its_default_does_not_read_as_switched_off(call):
    """In `facts`, `none` means no."""
    cib = "<cib><configuration><crm_config/><nodes/><resources/></configuration></cib>"

    assert "cluster.fencing_enabled: not set" in call("check", evidence=cib, as_of=DAY, full=True)["facts_read"]


def test_no_argument_is_treated_as_a_path_and_no_address_is_opened(served, call):
    """The server opens nothing in its working folder, and uses no socket and no other program in all tests so far."""
    file = served.home / "mine.yaml"
    file.write_text("cluster: {service: pacemaker, fencing_enabled: false}\n")

    for evidence in (str(file), file.name, {str(file): ""}, {"../home/mine.yaml": "x", str(served.home / "new.tar"): "x"}):
        assert "facts_read" not in call("check", evidence=evidence, as_of=DAY)
    call("get_rule", refused=True, ids=[file.name])
    call("support_process", refused=True, facts=DAG, component=file.name)
    events = served.audit.read_text().splitlines()

    assert any("tools.yaml" in event for event in events)
    assert [event for event in events if not event.startswith("open ") or "mine.yaml" in event or str(served.home) in event] == []
    assert list(served.home.iterdir()) == [file]


def test_the_worked_example_shows_real_replies(call):
    """Every field that `docs/programs/assistants.md` shows of a reply matches what the server sends."""
    page = (EXAMPLES.parent / "docs" / "programs/assistants.md").read_text()
    shown = re.findall(r"(?ms)^```yaml\ntool: .*?^```$", page)

    assert len(shown) == 3
    for step in (yaml.safe_load(block.strip("`").removeprefix("yaml")) for block in shown):
        reply = call(step["tool"], **step["arguments"])
        for key, value in step["reply"].items():
            if isinstance(value, list):
                assert [{name: item[name] for name in part} for part, item in zip(value, reply[key], strict=False)] == value
            else:
                assert reply[key] == value


def test_the_api_describes_facts_by_the_same_schema(served):
    """The OpenAPI document contains the schema, and the routes that accept facts refer to it."""
    description = pytest.importorskip("supportable.serve.api.openapi", reason="the extra `serve` is not installed").description()
    schema = json.loads(served.run(served.client.read_resource, "supportable://schema/facts").contents[0].text)

    assert description["components"]["schemas"]["Facts"]["properties"] == schema["properties"]
    assert "#/components/schemas/Facts" in json.dumps(description["paths"])


@pytest.mark.system("starts slow processes")
def test_an_older_client_gets_only_protocol_and_the_rules_of_a_pack():
    """Every line on standard output is JSON-RPC, even after invalid input; the server exits when its input ends."""
    hello = {"protocolVersion": "2025-06-18", "capabilities": {}, "clientInfo": {"name": "test", "version": "1"}}
    check = {"name": "check", "arguments": {"facts": {"cluster.service": "PowerHA", "nodes": 40, "nodes.os": "AIX 7.3"}, "as_of": DAY}}
    line = [sys.executable, "-m", "supportable", "mcp", "--pack", str(EXAMPLES / "powerha")]
    with subprocess.Popen(
        line, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True, env=command_runs.environment()
    ) as server:
        send = partial(print, file=server.stdin, flush=True)
        send(json.dumps({"jsonrpc": "2.0", "id": 1, "method": "initialize", "params": hello}))
        messages = [json.loads(server.stdout.readline())]
        send(json.dumps({"jsonrpc": "2.0", "method": "notifications/initialized"}), "no protocol", sep="\n")
        send(json.dumps({"jsonrpc": "2.0", "id": 2, "method": "tools/call", "params": check}))
        while messages[-1].get("id") != 2:
            messages.append(json.loads(server.stdout.readline()))
        rest, _ = server.communicate(timeout=60)

    assert ({message["jsonrpc"] for message in messages}, rest, server.returncode) == ({"2.0"}, "", 0)
    assert "power-care.nodes" in [finding["rule"] for finding in messages[-1]["result"]["structuredContent"]["findings"]]


def test_only_this_command_needs_the_sdk(command, monkeypatch):
    """Without it the command says in one sentence what to install; one module imports it, and only the command imports that one."""
    sources = {
        path.relative_to(EXAMPLES.parent / "src/supportable").as_posix(): path.read_text()
        for path in (EXAMPLES.parent / "src").rglob("*.py")
    }
    monkeypatch.setattr("supportable.cli.mcp.find_spec", lambda _: None)
    done = command("mcp")

    assert (done.returncode, done.stdout, done.stderr.count("\n")) == (1, "", 1) and install_command("mcp") in done.stderr
    assert [name for name, text in sources.items() if re.search(r"(?m)^ *(from|import) mcp", text)] == ["mcp/server.py"]
    importing = {name: re.findall(r"(?m)^( *)from supportable.mcp.server", text) for name, text in sources.items()}
    assert {name: all(indents) for name, indents in importing.items() if indents} == {"cli/mcp.py": True, "serve/console.py": True}


def test_derived_facts_are_never_listed_as_not_judged(call):
    """A DAG implies several facts that the user did not state."""
    assert "not_judged" not in call("check", facts={"workload": "Exchange SE DAG", "nodes.os": "Windows Server 2022"}, as_of=DAY)


@pytest.mark.system("starts slow processes")
def test_a_change_gives_its_effect_and_the_status_afterwards(call):
    """A new problem is worse, and a change that is not recognised is an error."""
    facts = {"workload": "SQL Server 2017 FCI", "cluster": "WSFC", "nodes": 2, "nodes.os": "Windows Server 2019"}
    reply = call("check", facts=facts, change="Windows Server 2025", as_of=DAY)
    assert (reply["effect"], reply["status"], reply["in_place"]) == ("worse", "not-supported", "forbidden")
    assert "SQL Server 2017" in reply["newly_failing"][0]["text"]
    call("check", refused=True, facts=facts, change=["Frobnicator 3"])
