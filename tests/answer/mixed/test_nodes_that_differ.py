"""A cluster in the middle of a change gets the verdict of its worst part, with a row for each release, and no false alarm."""

from functools import cache

import pytest
import yaml

from command_runs import this_process
from mixed_variants import answer_inventory
from prerequisites import INPUTS
from supportable import Advisor, read_evidence, read_files
from supportable.answer.output.support_bars import support_bar
from supportable.facts.fact import Unknown
from supportable.facts.snapshot import restore_snapshot, snapshot_of
from supportable.facts.updating import update_deployment

DAY = "2027-01-02"
MIXED = INPUTS / "mixed"
GROUP = {"app": "SQL Server", "type": "availability group"}
ROLLING = {"cluster": {"rolling_upgrade": "workload"}}
RHEL = 'NAME="Red Hat Enterprise Linux"\nID="rhel"\nVERSION_ID="{}"\n'
GALERA = "app: MariaDB\ncluster: Galera\nnodes: [n1, n2, n3]\n"

advisor = cache(Advisor)


def check(facts):
    return advisor().check(facts, as_of=DAY, known=DAY).answer


def check_nodes(*nodes, **cluster):
    named = [{"name": f"n{number}", **node} for number, node in enumerate(nodes, 1)]
    return check(read_files({"cluster.yaml": yaml.safe_dump({**cluster, "nodes": named})}))


def list_rows(answer, layer="application"):
    return {row.product: (" ".join(row.nodes or ()), row.ended or row.until) for row in answer.stack if row.layer == layer}


def terminal(node, version, system="8.10"):
    prompt = f"[root@{node} ~]# "
    server = f"mysqld  Ver {version}-MariaDB for Linux on x86_64 (MariaDB Server)"
    return {f"{node}-{version}.txt": f"{prompt}cat /etc/os-release\n{RHEL.format(system)}{prompt}mysqld --version\n{server}\n"}


@pytest.mark.parametrize(
    ("names", "group", "words"),
    [
        ("hana", "act-now", "SAP HANA 2.0 SPS 06 on node2 ended on 31 December 2023"),
        ("hana-on-nodes.yaml", "act-now", "Finish the upgrade: move n1 to SAP HANA 2.0 SPS 08"),
        ("postgresql", "act-now", "PostgreSQL 13 on node2 and node3 ended on 13 November 2025"),
        ("half-sql.yaml", "unknown", "Supported only during a rolling upgrade: node1 runs"),
        ("rolling.yaml", "fine", "Finish the upgrade: move node1 to SQL Server 2022"),
        ("sql1-2022.txt sql2-2016.txt", "act-now", "SQL Server 2016 (SP3) on sql2 ended"),
        ("stale", "act-now", "sources disagree whether it is RHEL 8.4 or RHEL 8.7, and each has ended"),
        ("both-ended", "act-now", "PostgreSQL 12 or PostgreSQL 11, and each has ended"),
        ("two-instances", "act-now", "Instance OLD: Support for SQL Server 2014"),
        ("esu.yaml", "act-now", "SQL Server 2016 on node2 ended"),
        ("half-moved.yaml", "unknown", "supported in guests on Proxmox VE 9?"),
        ("physical-virtual.yaml", "fine", "VMware vSphere 8 on node2"),
        ("etcd", "unknown", "RHEL 8 on node1 and node2 Red Hat supported until 31 May 2029"),
        ("witness", "fine", "The machine node3 is not a member of this cluster"),
        ("client", "fine", "MariaDB 10.11 MariaDB supported"),
        ("leftover", "unknown", "Which release of the application is installed?"),
        ("organisation.txt", "act-now", "Exchange Server SE, servers EXSE-01 and EXSE-02"),
        ("half-upgraded.txt os.yaml", "act-now", "Finish the upgrade: move EX19-01 and EX19-02 to Exchange Server SE"),
    ],
)
def test_the_screen(names, group, words):
    advice = advisor().check(read_evidence([MIXED / name for name in names.split()]), as_of=DAY, known=DAY)

    assert advice.answer.group == group
    assert words in " ".join(advice.render(width=100).split())


def test_each_release_has_its_row_date_and_nodes():
    answer = check_nodes({"app": "SQL Server 2016 SP3"}, *[{"app": "SQL Server 2022"}] * 2, os="Windows Server 2019", **GROUP)

    assert list_rows(answer) == {"SQL Server 2016 SP3": ("n1", "2026-07-14"), "SQL Server 2022": ("n2 n3", "2033-01-11")}
    assert answer.findings[0].fix.startswith("Finish the upgrade: move n1 to SQL Server 2022")


def test_the_newer_release_may_end_first():
    answer = check_nodes({"app": "MariaDB 10.11"}, *[{"app": "MariaDB 11.2"}] * 2, os="RHEL 9", cluster="Galera")

    assert [problem.text for problem in answer.findings] == ["Support for MariaDB 11.2 on n2 and n3 ended on 21 November 2024."]


def test_no_version_is_judged_against_another_nodes_system():
    old, new = {"app": "SQL Server 2016 SP3", "os": "Windows Server 2019"}, {"app": "SQL Server 2022", "os": "Windows Server 2022"}
    crossed = check_nodes(old | {"os": new["os"]}, new | {"os": old["os"]}, **GROUP, **ROLLING)

    def rejects_the_pair(answer):
        return any("SQL Server 2016" in problem.text and "Windows Server 2022" in problem.text for problem in answer.findings)

    assert rejects_the_pair(crossed)
    assert not rejects_the_pair(check_nodes(old, new, **GROUP, **ROLLING))


def test_current_updates_raise_no_alarm():
    assert check_nodes({"app": "SQL Server 2022 CU15"}, {"app": "SQL Server 2022 CU16"}, os="Windows Server 2022", **GROUP).group == "fine"
    files = {"c.yaml": GALERA} | terminal("n1", "10.11.10") | terminal("n2", "10.11.14") | terminal("n3", "10.11.14")
    assert check(read_files(files)).group == "fine"


@pytest.mark.parametrize(
    ("other", "group"),
    [
        ({"app": "SQL Server 2022", "esu": "no"}, "fine"),
        ({"app": "SQL Server 2022"}, "fine"),
        ({"app": "SQL Server 2016 SP3", "esu": "yes"}, "fine"),
        ({"app": "SQL Server 2016 SP3"}, "act-now"),
        ({"app": "SQL Server 2014 SP3", "esu": "no"}, "act-now"),
    ],
)
def test_a_purchase_is_missed_only_on_a_node_that_needs_it(other, group):
    assert check_nodes({"app": "SQL Server 2016 SP3", "esu": "yes"}, other, os="Windows Server 2019", **GROUP, **ROLLING).group == group


def test_the_clusters_release_stands_for_the_nodes_that_have_not_reported():
    files = {"c.yaml": GALERA.replace("MariaDB", "MariaDB 10.6")} | terminal("n1", "10.11.14")
    finished = check(read_files(files | terminal("n2", "10.11.14") | terminal("n3", "10.11.14")))

    assert list_rows(check(read_files(files))) == {"MariaDB 10.11": ("n1", "2028-02-16"), "MariaDB 10.6": ("n2 n3", "2026-07-06")}
    assert finished.group == "unknown" and finished.questions[0].is_disputed


def test_so_it_does_within_one_file():
    cluster, ahead = {"app": "SQL Server 2019 AG", "os": "Windows Server 2019"}, {"app": "SQL Server 2022"}

    assert check_nodes(ahead, {}, **cluster).questions[0].fields == ("cluster.rolling_upgrade",)
    assert check_nodes(ahead, ahead, **cluster).questions[0].is_disputed


def test_a_replaced_node_is_named_apart_once_every_member_has_reported():
    files = {"c.yaml": GALERA} | terminal("n0", "10.3.39", "7.9") | terminal("n1", "10.11.14") | terminal("n2", "10.11.14")
    answer = check(read_files(files | terminal("n3", "10.11.14")))

    assert check(read_files(files)).group != "fine"
    assert answer.group == "fine"
    assert all(f"n0 runs {release}." in " ".join(answer.notes) for release in ("MariaDB 10.3", "RHEL 7"))


def test_a_dispute_is_not_fine_if_one_of_its_values_is_not():
    minor = {"c.yaml": "cluster: Pacemaker\nos: RHEL 8.7\nnodes: [n1, n2]\n"} | {
        f"{node}/os-release": RHEL.format("8.10") for node in ("n1", "n2")
    }
    builds = {f"{at}.txt": f"HDB version info:\n  version: 2.00.{revision}.00.1636444000\n" for at, revision in enumerate(("048", "085"))}

    assert check(read_files(minor)).group == "unknown"
    assert check(read_files({"c.yaml": (MIXED / "hana/cluster.yaml").read_text(), **builds})).group == "unknown"


def test_a_stored_dispute_ends_with_the_nodes_next_reports():
    files = {"c.yaml": GALERA} | terminal("n1", "10.6.22") | terminal("n2", "10.6.22") | terminal("n3", "10.6.22")
    stored = read_files(files).deployment
    dispute = Unknown("sources disagree: `mariadb-10.6` in a:1; `mariadb-10.11` in b:1", stored.fact("workload.release").sources)
    stored = stored.with_facts({"workload.release": dispute})
    groups = []
    for node in ("n1", "n2", "n3"):
        stored = restore_snapshot(snapshot_of(update_deployment(stored, read_files(terminal(node, "10.11.14")).deployment)))
        groups.append(check(stored).group)

    # The nodes that have not reported again still have their ended build.
    assert groups == ["act-now", "act-now", "fine"]


@pytest.mark.parametrize(
    ("words", "releases"),
    [
        (
            "HANA on SLES for SAP 15 SP6 with Pacemaker, one node on HANA 2.0 SPS05 and one on HANA 2.0 SPS08",
            ["SAP HANA 2.0 SPS 05", "SAP HANA 2.0 SPS 08"],
        ),
        ("Proxmox cluster, one node Proxmox VE 7, two nodes Proxmox VE 9", ["Proxmox VE 7", "Proxmox VE 9"]),
    ],
)
def test_a_sentence_keeps_both_releases(words, releases):
    answer = advisor().ask(words, as_of=DAY, known=DAY).answer

    assert answer.group == "act-now"
    assert [row.product for row in answer.stack if row.nodes] == releases


def test_service_packs_of_an_unnamed_product_get_no_yes():
    words = "Pacemaker, SLES 15, 2 nodes, one node with Service Pack 6, one node with Service Pack 7"

    assert advisor().ask(words, as_of=DAY, known=DAY).answer.group == "unknown"


@pytest.mark.parametrize(
    ("name", "others"),
    [("rows.csv", {}), ("mixed.csv", {}), ("express.csv", {"witness-express": "unknown"}), ("disputes.csv", {"ok": "fine"})],
)
def test_an_inventory_is_act_now_where_a_node_has_an_ended_release(name, others):
    groups = {key: answer.group for key, answer in answer_inventory(MIXED / name, DAY).items()}

    assert groups
    assert {key: group for key, group in groups.items() if group != "act-now"} == others


def test_the_count_of_one_kind_of_node_is_not_that_of_the_cluster():
    words = "Galera cluster on RHEL 8.10, one node MariaDB 10.6, two nodes MariaDB 10.11"

    assert [problem.last_day for problem in advisor().ask(words, as_of=DAY, known=DAY).answer.findings] == ["2026-07-06"]


def test_the_timeline_and_the_forecast_have_each_release():
    days = ("--as-of", DAY, "--known", DAY)
    timeline = this_process("timeline", MIXED / "rolling.yaml", *days, COLUMNS="200").stdout
    forecast = this_process("fleet", "forecast", MIXED / "disputes.csv", *days, COLUMNS="200").stdout

    assert "SQL Server 2017 on node1 will end on 12 October 2027" in timeline
    assert "SQL Server 2022 on node2 and node3 will end on 11 January 2033" in timeline
    assert timeline.count("Support for Windows Server 2019") == 1
    assert all(f"{release} reaches end of support" in forecast for release in ("PostgreSQL 16", "PostgreSQL 17", "SAP HANA 2.0 SPS 08"))
    assert "SAP HANA 2.0 reaches" not in forecast


OWN_RULE = """document: terms
applies: {workload.release: sql-server-2022}
clauses:
  - {id: terms.release, kind: requirement, says: Not this release., section: Scope, words: not this release, caps: not-supported,
     why: The terms say so., requires: {workload.release: {below: sql-server-2022}}}
"""


@pytest.mark.parametrize(("releases", "fails"), [((2019, 2019), False), ((2019, 2022), True), ((2022, 2022), True)])
def test_a_users_rule_on_the_release_is_held_against_each_node(tmp_path, releases, fails):
    (tmp_path / "clauses").mkdir()
    (tmp_path / "clauses/terms.yaml").write_text(OWN_RULE)
    (tmp_path / "pack.yaml").write_text((INPUTS / "acme/pack/pack.yaml").read_text())
    nodes = [{"name": f"n{at}", "app": f"SQL Server {release}"} for at, release in enumerate(releases)]

    answer = Advisor(packs=[tmp_path]).check({**GROUP, "os": "Windows Server 2022", "nodes": nodes}, as_of=DAY, known=DAY).answer

    assert [problem.clause for problem in answer.findings] == (["terms.release"] if fails else [])


def test_a_waiver_of_the_ended_release_holds_during_the_upgrade():
    def read(second, **files):
        nodes = [{"name": "n1", "app": "SQL Server 2016 SP3"}, {"name": "n2", "app": second}]
        return read_files({"c.yaml": yaml.safe_dump({**GROUP, **ROLLING, "os": "Windows Server 2019", "nodes": nodes}), **files})

    before = advisor().check(read("SQL Server 2016 SP3"), as_of=DAY, known=DAY).judgement
    letter = {
        "issuer": "microsoft",
        "reference": "1",
        "approver": "support",
        "reason": "upgrade",
        "granted": DAY,
        "until": "2027-12-31+00:00",
    }
    failed = [finding.clause for verdict in before.verdicts for finding in verdict.failed]
    waivers = [letter | {"clause": clause.id, "clause_digest": clause.digest} for clause in failed]

    answer = check(read("SQL Server 2022", **{"waivers.yaml": yaml.safe_dump({"waivers": waivers})}))

    assert (answer.status, answer.until) == ("supported", "2027-12-31")


def test_the_row_of_the_upgraded_nodes_is_not_red():
    answer = check_nodes({"app": "MariaDB 10.6"}, *[{"app": "MariaDB 10.11"}] * 2, os="RHEL 9", cluster="Galera")

    assert [support_bar(row, answer).group for row in answer.stack if row.nodes] == ["act-now", "fine"]


@pytest.mark.parametrize(("other", "group"), [("10.11", "unknown"), ("10.5", "act-now")])
def test_the_clusters_release_does_not_settle_a_nodes_dispute(other, group):
    cluster = read_files({"c.yaml": GALERA.replace("MariaDB", "MariaDB 10.11") + "os: RHEL 8.10"}).deployment
    dispute = Unknown(f"sources disagree: `mariadb-10.6` in a:1; `mariadb-{other}` in b:1", cluster.fact("workload.release").sources)

    assert check(cluster.with_facts({"nodes.workload_release": dispute}, on=["n2"])).group == group


def test_a_file_for_each_node_gives_that_node_its_release(tmp_path):
    for node, release in (("n1", "10.6"), ("n2", "10.11"), ("n3", "10.11")):
        values = {"cluster": {"name": "gal", "service": "Galera"}, "app": f"MariaDB {release}", "os": "RHEL 8.10", "nodes": [node]}
        (tmp_path / f"{node}.yaml").write_text(yaml.safe_dump(values))

    done = this_process("check", tmp_path, "--fail-on", "act-now", "--as-of", DAY, "--known", DAY, COLUMNS="200")

    assert done.returncode == 10 and "MariaDB 10.6 on n1 ended" in done.stdout


HANA = {"cluster": "Pacemaker", "os": "SLES for SAP 15 SP6"}


@pytest.mark.parametrize(
    ("cluster", "one", "other"),
    [
        ({**HANA, "app": "SAP HANA 2.00.085"}, {"app": "SAP HANA 2.00.048"}, {}),
        ({**HANA, "app": "SAP HANA 2.0 SPS 08"}, {"app": "SAP HANA 2.00.048"}, {}),
        (HANA, {"app": "SAP HANA 2.00.048"}, {"app": "SAP HANA 2.0 SPS 08"}),
        ({"app": "SQL Server 2022 AG", "os": "Windows Server 2019"}, {"workload_build": "13.0.6300.2"}, {}),
        ({"app": "MariaDB 10.11", "cluster": "Galera", "os": "RHEL 8.10"}, {"workload_build": "10.3.39"}, {}),
    ],
)
def test_a_stated_release_hides_no_ended_build(cluster, one, other):
    rows = check_nodes(one, other, other, **cluster).stack

    assert [row.nodes for row in rows if row.ended] == [("n1",)]


def test_nor_does_it_in_an_output():
    stated = yaml.safe_dump({**HANA, "app": "SAP HANA 2.0 SPS 08", "nodes": ["n1", "n2"]})
    shown = "hdbadm@n1:/usr/sap> HDB version\nHDB version info:\n  version: 2.00.048.00.1636444000\n"

    assert check(read_files({"c.yaml": stated, "a.txt": shown})).group == "act-now"


@pytest.mark.parametrize(
    ("system", "one", "other", "group"),
    [
        ("SLES for SAP 15 SP6", "SAP HANA 2.0 SPS 08,", "SAP HANA 2.00.048,", "act-now"),
        ("SLES for SAP 15 SP6", "SAP HANA 2.0 SPS 08,", "SAP HANA 2.00.085,", "fine"),
        ("Windows Server 2019", "SQL Server 2016 SP3 AG,yes", "SQL Server 2016 SP3 AG,", "act-now"),
        ("Windows Server 2019", "SQL Server 2016 SP3 AG,yes", ",", "fine"),
    ],
)
def test_a_row_with_its_own_application_borrows_no_service_pack_or_purchase(tmp_path, system, one, other, group):
    software = "WSFC" if "Windows" in system else "Pacemaker"
    rows = ["Cluster,Node,OS,Cluster software,Application,ESU", f"c,n1,{system},{software},{one}", f"c,n2,{system},{software},{other}"]
    (tmp_path / "rows.csv").write_text("\n".join(rows))

    assert answer_inventory(tmp_path / "rows.csv", DAY)["c"].group == group


@pytest.mark.parametrize(("nodes", "version", "group"), [("3", "10.5.1", "act-now"), ("[n1, n2, n3]", "15.4.1", "unknown")])
def test_one_server_that_only_its_prompt_names_withholds_the_yes(nodes, version, group):
    files = terminal("n1", version) | terminal("n2", "10.11.14") | terminal("n3", "10.11.14")
    files = {name: text[text.rindex("[root") :] for name, text in files.items()}
    cluster = f"app: MariaDB\ncluster: Galera\nos: RHEL 8.10\nnodes: {nodes}\n"

    assert check(read_files({"c.yaml": cluster, **files})).group == group


@pytest.mark.parametrize(("version", "group"), [("16.9", "fine"), ("12.20", "act-now")])
def test_the_only_server_counts_wherever_it_was_queried(version, group):
    files = {f"{node}.txt": f"[root@{node} ~]# cat /etc/os-release\n{RHEL.format('8.10')}" for node in ("n1", "n2")}
    files["c.yaml"] = "app: PostgreSQL\ncluster: Patroni\nnodes: [n1, n2]\n"
    reply = f" PostgreSQL {version} on x86_64-pc-linux-gnu, compiled by gcc (GCC) 11.4.1, 64-bit\n"
    files["query.txt"] = f'[root@jump ~]# psql -h n1 -c "select version()"\n{reply}'

    assert check(read_files(files)).group == group


@pytest.mark.parametrize(("server", "client", "group"), [("10.5.1", "10.11.14", "act-now"), ("10.11.14", "10.3.39", "fine")])
def test_a_later_report_of_a_client_does_not_replace_the_server(server, client, group):
    stored = read_files({"c.yaml": GALERA} | terminal("n1", server) | terminal("n2", "10.11.14") | terminal("n3", "10.11.14"))
    shown = f"[root@n1 ~]# mysql --version\nmysql  Ver 15.1 Distrib {client}-MariaDB, for Linux (x86_64) using readline 5.1\n"

    assert check(update_deployment(stored.deployment, read_files({"a.txt": shown}).deployment)).group == group


def test_the_log_of_a_local_express_instance_is_a_question():
    files = {"c.yaml": yaml.safe_dump({**GROUP, "cluster": "WSFC", "os": "Windows Server 2019", "nodes": ["n1", "n2"]})}
    for number, (name, edition) in enumerate([("n1", "Enterprise"), ("n2", "Enterprise"), ("n1\\SQLEXPRESS", "Express")]):
        files[f"{number}.txt"] = (
            "2026-12-20 10:00:00.12 Server      Microsoft SQL Server 2022 (RTM-CU20) - 16.0.4205.1 (X64)\n"
            "\tSep  7 2022 01:37:51\n\tCopyright (c) Microsoft Corporation\n"
            f"\t{edition} Edition (64-bit) on Windows Server 2019 Standard 10.0 <X64> (Build 17763: )\n\n"
            "2026-12-20 10:00:00.12 Server      Server process ID is 4100.\n"
            f"2026-12-20 10:00:01.12 spid8s      Server name is '{name}'. This is an informational message only.\n"
        )
    answer = check(read_files(files))

    assert (answer.group, answer.questions[0].fields) == ("unknown", ("workload.edition",))


@pytest.mark.parametrize(("further", "group"), [("PostgreSQL 18", "fine"), ("PostgreSQL 11", "act-now"), ("Acme DB 3", "unknown")])
def test_a_yes_for_one_product_of_a_cluster_is_none_for_another(tmp_path, further, group):
    rows = [f"c,{node},Windows Server 2022,{application}" for node in "ab" for application in ("SQL Server 2019", further)]
    (tmp_path / "rows.csv").write_text("\n".join(["Cluster,Host,OS,Application", *rows]))

    assert answer_inventory(tmp_path / "rows.csv", DAY)["c"].group == group


def test_an_unlisted_server_is_set_aside_only_once_each_member_has_shown_its_own():
    files = {"cluster.yaml": GALERA, **terminal("n1", "11.4.5"), **terminal("n2", "11.4.5"), **terminal("other", "10.3.39")}
    only_system = {"n3.txt": f"[root@n3 ~]# cat /etc/os-release\n{RHEL.format('8.10')}"}
    complete = check(read_files(files | terminal("n3", "11.4.5")))

    assert check(read_files(files | only_system)).group == "unknown"
    assert complete.group == "fine" and "support has ended for MariaDB 10.3 on other" in complete.list_remarks.warnings
