"""A program is matched by its whole name: as people write it, as Windows lists it, and as a package."""

import time
from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st

from supportable.facts.dates import is_date
from supportable.facts.fields import FIELDS
from supportable.products.ends import judge_match
from supportable.program_dates.loading import DATA
from supportable.program_dates.records import Cycle, NoDay, Origin, ProductCycles
from supportable.program_dates.renewing import read_cycles, read_life_cycles, renew, write_life_cycles
from supportable.program_dates.table import shipped_table

pytestmark = pytest.mark.quick

TABLE = shipped_table()

NAMED = {
    # As people write them.
    ("tomcat9", ""): "Apache Tomcat 9",
    ("apache-tomcat-9.0.50", ""): "Apache Tomcat 9.0.50",
    ("Apache/2.4.41 (Ubuntu)", ""): "Apache HTTP Server 2.4.41",
    ("Veeam B&R 11a", ""): "Veeam Backup & Replication 11",
    ("Veeam Backup and Replication v12", ""): "Veeam Backup & Replication 12",
    ("Veeam Backup for Microsoft 365 7", ""): "Veeam Backup for Microsoft 365 7",
    (".NET Core 3.1", ""): ".NET 3.1",
    (".NET 4.8", ""): ".NET Framework 4.8",
    (".NET Framework 3.5 SP1", ""): ".NET Framework 3.5",
    ("k8s v1.28.3", ""): "Kubernetes 1.28.3",
    ("Oracle JDK 1.7.0_80", ""): "Oracle Java 1.7.0",
    ("HashiCorp Vault 1", ""): "HashiCorp Vault 1",
    ("F5 BIG-IP 17.1.2", ""): "BIG-IP 17.1.2",
    ("NetApp Release 9.14.1P3", ""): "ONTAP 9.14.1",
    ("FortiOS v7.2.8 build1639 (GA.M)", ""): "FortiOS 7.2.8",
    ("NetApp ONTAP 9.14.1P3", ""): "ONTAP 9.14.1",
    ("Tomcat", ""): "Apache Tomcat",
    # As Windows lists them. The column counts only if the name has no version, or if it continues the name.
    ("Apache Tomcat 9.0 Billing (remove only)", "9.0.65"): "Apache Tomcat 9.0.65",
    ("Microsoft .NET Runtime - 6.0.31 (x64)", "48.124.15198"): ".NET 6.0.31",
    ("Microsoft ASP.NET Core 6.0.36 - Shared Framework (x64)", "6.0.36.24516"): ".NET 6.0.36.24516",
    ("Microsoft .NET Framework 4.5.2", "4.5.51209"): ".NET Framework 4.5.2",
    ("Jenkins 2.440.3", "2.255.4403"): "Jenkins 2.440.3",
    ("PowerShell 7-x64", "7.3.7.0"): "PowerShell 7.3.7.0",
    ("Python 3.9.5 Core Interpreter (64-bit)", "3.9.5150.0"): "Python 3.9.5",
    ("Java 8 Update 381 (64-bit)", "8.0.3810.9"): "Oracle Java 8.0.3810.9",
    ("Java(TM) SE Development Kit 17.0.2 (64-bit)", "17.0.2.0"): "Oracle Java 17.0.2.0",
    ("Eclipse Temurin JDK with Hotspot 8u462-b08 (x64)", "8.0.462.8"): "Eclipse Temurin 8.0.462.8",
    ("Erlang OTP 26.2.5 (14.2.5)", "26.2.5"): "Erlang 26.2.5",
    ("Zabbix Agent 2 (64-bit)", "7.0.19.2400"): "Zabbix 7.0.19.2400",
    ("Microsoft Office Professional Plus 2019 - en-us", "16.0.10827"): "Microsoft Office 2019",
    ("Citrix Virtual Apps and Desktops 7 1912 LTSR CU5", ""): "Citrix Virtual Apps and Desktops 1912",
    ("Node.js", "22.19.0"): "Node.js 22.19.0",
    # As packages.
    ("redis-server", "5:7.0.15-1~deb12u7"): "Redis 7.0.15",
    ("php8.1-fpm:amd64", "8.1.2-1ubuntu2.14"): "PHP 8.1.2",
    ("java-1.8.0-openjdk-headless-1.8.0.402.b06-2.el8.x86_64", ""): "OpenJDK 1.8.0.402",
    ("mongodb-org-server", "4.4.29"): "MongoDB 4.4.29",
    # Another program's name, a part, or ordinary words.
    ("Veeam Explorer for PostgreSQL", "12.3.2.3617"): None,
    ("Python Launcher", "3.9.8032.0"): None,
    ("Microsoft .NET Framework 4.5.1 Multi-Targeting Pack", "4.5.50932"): None,
    ("Microsoft .NET Framework 2.0 Service Pack 2", "2.2.30729"): None,
    ("Microsoft .NET Framework 4.8 SDK", "4.8.03928"): None,
    ("Update for Microsoft Office 2013", ""): None,
    ("Microsoft Office 365", "16.0.17328"): None,
    ("Enterprise Vault 14.2", ""): None,
    ("Autodesk Vault 2024", ""): None,
    ("Vault 1", ""): None,
    ("Node 2", ""): None,
    ("Nexus 3", ""): None,
    ("Office 16", ""): None,
    ("Docker 4.30", ""): None,
    ("PowerShell 5.1", ""): None,
    ("Tomcat 10.1 / 8.5", ""): None,
    ("php-common", "2:93"): None,
    ("mariadb", "3:10.5.27-1.el9_5"): None,
    ("postgresql", "13.20-1.el9_5"): None,
    ("python3-requests", "2.25.1-8.el9"): None,
}


def test_names_are_matched_whole():
    matches = {written: TABLE.match(*written) for written in NAMED}

    assert {written: match and match.name for written, match in matches.items()} == NAMED


@pytest.mark.parametrize(
    ("name", "version", "origin"),
    [
        ("PHP 8.1.33", "", Origin.UNSTATED),
        ("PHP 8.1.33 (Remi)", "", Origin.VENDOR),
        ("PHP 8.1 (vendor's package)", "", Origin.VENDOR),
        ("PHP 7.4 (Red Hat\N{RIGHT SINGLE QUOTATION MARK}s package)", "", Origin.DISTRIBUTION),
        ("PHP 7.4 (distribution)", "", Origin.DISTRIBUTION),
        ("nginx 1.24.0-2ubuntu7.5", "", Origin.DISTRIBUTION),
        ("nginx", "1.18.0-6ubuntu14.10", Origin.DISTRIBUTION),
        ("nginx", "1.24.0-1~jammy", Origin.VENDOR),
        ("nginx", "1:1.24.0-1.el8.ngx", Origin.VENDOR),
        ("python3", "3.10.6-1~22.04", Origin.UNMARKED),
        ("php8.3-cli", "8.3.6-1+ubuntu22.04.1+deb.sury.org+1", Origin.VENDOR),
        ("nodejs", "18.20.8-1nodesource1", Origin.VENDOR),
        ("postgresql13-server-13.22-1PGDG.rhel8.x86_64", "", Origin.VENDOR),
        ("mariadb-server", "3:10.5.27-1.el9_5", Origin.DISTRIBUTION),
        ("MariaDB-server", "10.5.27-1.el9", Origin.VENDOR),
        ("docker-ce", "3:24.0.7-1.el9", Origin.VENDOR),
    ],
)
def test_a_name_says_whose_package_it_is(name, version, origin):
    assert TABLE.match(name, version).origin is origin


def test_every_name_finds_its_product_with_every_cycle_and_no_other_word():
    wrong = []
    for product_id, life_cycle in TABLE.life_cycles.items():
        product = TABLE.products[product_id]
        for cycle in life_cycle.cycles:
            match = TABLE.match(f"{product.title} {cycle.name}")
            support = match and judge_match(TABLE, match, "windows-server-2008", "2027-01-05")
            if not support or (support.release, support.end.day) != (f"{product.title} {cycle.name}", cycle.end):
                wrong.append(f"{product.title} {cycle.name}")
        version = life_cycle.cycles[0].name
        for name in (product.title, *product.names):
            if TABLE.match(f"{name.upper()}  {version} (x64)").product is not product:
                wrong.append(name)
            for text in (f"Acme {name} {version}", f"{name} {version} Connector", f"Plug-in for {name} {version}"):
                if TABLE.match(text):
                    wrong.append(text)

    assert wrong == []


def test_the_three_files_fit_each_other_and_the_packs():
    undated = {product.id for product in TABLE.products.values() if product.builds or product.has_rules}
    assert set(TABLE.products) - set(TABLE.life_cycles) == undated - {"eclipse-temurin"}
    for life_cycle in TABLE.life_cycles.values():
        assert life_cycle.source.startswith("https://")
        assert is_date(life_cycle.as_of)
        assert all(cycle.end in (NoDay.NOT_ANNOUNCED, NoDay.OVER) or is_date(cycle.end) for cycle in life_cycle.cycles)
    for system, distribution in TABLE.distributions.items():
        assert system in FIELDS["nodes.os.release"].values
        for product, cycles in distribution.ships.items():
            assert TABLE.products[product].packages
            assert all(cycle.end in (NoDay.WITH_OS, NoDay.NOT_ANNOUNCED) or is_date(cycle.end) for cycle in cycles)
    assert {product.id for product in TABLE.products.values() if product.has_rules} <= set(FIELDS["workload.product"].values)


def test_the_docs_name_every_product():
    page = (Path(__file__).parents[2] / "docs/reference/program-dates.md").read_text()

    assert [product.title for product in TABLE.products.values() if product.title not in page] == []


PIECES = st.sampled_from(
    [
        "Tomcat",
        "java",
        "php",
        ".NET",
        " ",
        "-",
        ".",
        "(",
        ")",
        ":",
        "1",
        "8",
        "1.",
        "9" * 12,
        "el8",
        "\N{SUPERSCRIPT TWO}",
        "\u0663",
        "\n",
        "v",
    ]
)


@given(st.lists(PIECES | st.text(max_size=3), max_size=8).map("".join), st.lists(PIECES, max_size=4).map("".join))
def test_any_text_is_matched_or_not_and_a_match_can_be_judged(name, version):
    for match in (TABLE.match(name, version), TABLE.match_package(name, version)):
        for system in ("rhel-9", "windows-server-2022", ""):
            assert match is None or judge_match(TABLE, match, system, "2027-01-05").release.startswith(match.product.title)


@pytest.mark.parametrize("piece", ["1", "1.", "a-1", "( ", "tomcat ", "1 (1"])
def test_a_long_text_takes_no_time(piece):
    start = time.process_time()
    for length in (199 // len(piece), 200_000):
        TABLE.match(piece * length, piece * length)
        TABLE.match(piece * length)
        TABLE.match_package(piece * length, piece * length)

    assert time.process_time() - start < 0.3


def test_the_file_of_cycles_is_written_as_it_is_read():
    text = (DATA / "cycles.yaml").read_text()

    assert write_life_cycles(read_life_cycles(text)) == text


def test_a_catch_all_row_and_a_variant_are_no_cycles():
    releases = [
        {"releaseCycle": "2", "eol": False},
        {"releaseCycle": "2.346", "eol": "2022-09-07", "lts": "2022-06-22"},
        {"releaseCycle": "2.346-mac", "eol": False},
        {"releaseCycle": "1.651", "eol": True, "eoes": True},
    ]

    assert read_cycles(TABLE.products["jenkins"], releases, "2027-01-02") == (
        Cycle("2.346", "2022-09-07", None, True),
        Cycle("1.651", NoDay.OVER),
    )


def test_renewing_never_removes_a_cycle():
    old = ProductCycles((Cycle("2"), Cycle("1", "2020-01-01")), "old", "2026-01-01")
    new = ProductCycles((Cycle("3"), Cycle("2", "2027-01-01")), "new", "2027-01-01")

    assert renew(old, new) == ProductCycles((*new.cycles, Cycle("1", "2020-01-01")), "new", "2027-01-01")


@pytest.mark.parametrize(("name", "version"), [("java-1.4.2-gcj-compat", "1.4.2.0"), ("java-1.6.0-openjdk", "1.6.0.41")])
def test_a_package_with_a_number_in_its_name_is_the_same_without_the_release_in_its_version(name, version):
    assert TABLE.match(name, version) == TABLE.match(name, f"{version}-1.el6")
