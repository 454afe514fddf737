"""Whose package an installed program is, in `check` and in `fleet check` alike."""

import csv
import json

import pytest
import yaml

from supportable import Advisor, read_files
from supportable.evidence.exported_values import write_program
from supportable.facts.fact import Source
from supportable.facts.programs import Presence, Program
from supportable.products.catalogue import find_listed_program
from supportable.products.installed import read_installed
from supportable.program_dates.loading import DATA
from supportable.program_dates.records import Origin
from supportable.program_dates.table import shipped_table

DAY = "2027-01-05"
ADVISOR = Advisor()
PACKAGED = [product for product in shipped_table().products.values() if product.packages]
RED_HAT, UBUNTU, SUSE = "Red Hat, Inc.", "Ubuntu Developers <ubuntu-devel-discuss@lists.ubuntu.com>", "SUSE LLC <https://www.suse.com/>"
# Of RHEL's streams, these are the ones that last more than a year.
EL_8 = """httpd 2.4.37-65.module+el8.10.0+22196+d82931da  haproxy 1.8.27-5.el8  postfix 2:3.5.8-7.el8  grafana 9.2.10-17.el8_10
        tomcat 1:9.0.87-1.el8_10.2  php-fpm 7.4.33-2.module+el8.10.0+22485+a3539972
        mariadb-server 3:10.3.39-1.module+el8.8.0+19673+72b0d35f  postgresql-server 12.22-1.module+el8.10.0+22556+dd7b8c33
        redis 6.2.7-1.module+el8.7.0+15197+cc495aeb  python36 3.6.8-39.el8"""
EL_9 = """httpd 2.4.62-4.el9  nginx 2:1.20.1-22.el9_6.3  haproxy 2.4.22-4.el9  postfix 2:3.5.25-1.el9  squid 7:5.5-18.el9
        grafana 10.2.6-14.el9_6  php-fpm 8.0.30-3.el9_6  mariadb-server 3:10.5.27-1.el9_5  postgresql-server 13.22-1.el9_6
        redis 6.2.18-1.el9_6  python3 3.9.21-2.el9  ruby 3.0.7-165.el9_5  java-21-openjdk-headless 1:21.0.8.0.9-1.el9
        mysql 8.0.41-2.el9_5"""
EL_10 = """httpd 2.4.63-1.el10  nginx 2:1.26.3-1.el10  haproxy 3.0.5-4.el10  postfix 2:3.8.5-8.el10  squid 7:6.10-5.el10
        tomcat 1:10.1.36-1.el10_0  php-fpm 8.3.19-1.el10_0  mariadb-server 3:10.11.11-1.el10  postgresql-server 16.8-1.el10"""
OWN_PACKAGES = {
    "RHEL 8.10": (RED_HAT, EL_8),
    "RHEL 9": (RED_HAT, EL_9),
    "RHEL 10": (RED_HAT, EL_10),
    "Rocky Linux 9": ("Rocky Enterprise Software Foundation", EL_9),
    "AlmaLinux 9": ("AlmaLinux", EL_9),
    "Oracle Linux 9": ("Oracle America", EL_9),
    "CentOS Stream 10": ("CentOS", EL_10),
    "Amazon Linux 2023": ("Amazon Linux", "nodejs 1:18.20.8-1.amzn2023.0.1  nginx 1:1.24.0-1.amzn2023.0.2  docker 25.0.8-1.amzn2023.0.1"),
    "SLES 15 SP7": (
        SUSE,
        """nginx 1.21.5-150600.10.27.1  apache2 2.4.51-150400.6.17.1  ruby 2.5-1.21  postfix 3.8.4-150600.3.3.1
        docker 24.0.7_ce-150000.198.2  postgresql14-server 14.13-150600.16.6.1  php8 8.2.20-150600.3.3.1
        redis7 7.0.8-150600.8.3.1  rabbitmq-server 3.8.11-150300.3.14.1""",
    ),
    "Ubuntu 22.04": (
        UBUNTU,
        """activemq 5.16.1-1  apache2 2.4.52-1ubuntu4.9  consul 1.8.7+dfsg1-3  docker.io 24.0.7-0ubuntu2~22.04.1
        erlang-base 1:24.2.1+dfsg-1  haproxy 2.4.24-0ubuntu0.22.04.1  influxdb 1.6.7~rc0-1ubuntu0.22.04.3
        mariadb-server 1:10.6.18-0ubuntu0.22.04.1  nginx 1.18.0-6ubuntu14.4  mysql-server-8.0 8.0.39-0ubuntu0.22.04.1
        nodejs 12.22.9~dfsg-1ubuntu3.6  openjdk-8-jre-headless 8u422-b05-1~22.04  python2.7 2.7.18-13
        openjdk-18-jre-headless 18.0.2+9-2~22.04  php8.1-fpm 8.1.2-1ubuntu2.9  postfix 3.6.4-1ubuntu1.2
        postgresql-14 14.9-0ubuntu0.22.04.1  rabbitmq-server 3.9.13-1ubuntu0.22.04.2  redis-server 5:6.0.16-1ubuntu1
        ruby3.0 3.0.2-7ubuntu2.8  squid 5.9-0ubuntu0.22.04.2  tomcat9 9.0.58-1ubuntu0.1  zabbix-agent 1:5.0.17+dfsg-1
        python3.10 3.10.12-1~22.04.2""",
    ),
    "Ubuntu 24.04": (
        UBUNTU,
        """activemq 5.17.6+dfsg-1  apache2 2.4.58-1ubuntu8.3  docker.io 26.1.3-0ubuntu1~24.04.1
        erlang-base 1:25.3.2.8+dfsg-1ubuntu4.6  haproxy 2.8.5-1ubuntu3.1  influxdb 1.6.7~rc0-2ubuntu0.24.04.2
        mariadb-server 1:10.11.8-0ubuntu0.24.04.1  nginx 1.24.0-2ubuntu7  mysql-server-8.0 8.0.39-0ubuntu0.24.04.2
        nodejs 18.19.1+dfsg-6ubuntu5  openjdk-8-jre-headless 8u422-b05-1~24.04  php8.3-fpm 8.3.6-0ubuntu0.24.04.2
        postgresql-16 16.4-0ubuntu0.24.04.2  rabbitmq-server 3.12.1-1  redis-server 5:7.0.15-1build2  ruby3.2 3.2.3-1build2
        squid 6.6-1ubuntu5.1  tomcat10 10.1.16-1""",
    ),
    "Ubuntu 26.04": (UBUNTU, "docker.io 29.1.3-0ubuntu4.1  openjdk-25-jre-headless 25.0.4.1+1-1~26.04.4  mariadb-server 1:11.8.6-1"),
    "Debian 12": (
        "Debian Java Maintainers <pkg-java-maintainers@lists.alioth.debian.org>",
        """activemq 5.17.2+dfsg-2+deb12u1  apache2 2.4.68-1~deb12u1  docker 1.5-2  docker.io 20.10.24+dfsg1-1+deb12u2  php 2:8.2+93
        erlang 1:25.2.3+dfsg-1+deb12u4  haproxy 2.6.12-1+deb12u4  influxdb 1.6.7~rc0-1+b13  mariadb-server 1:10.11.19-0+deb12u1
        nginx 1.22.1-9+deb12u12  nodejs 18.20.4+dfsg-1~deb12u3  openjdk-17-jdk 17.0.19+10-1~deb12u2  postfix 3.7.11-0+deb12u1
        postgresql-15 15.20-0+deb12u1  python3 3.11.2-1+b1  rabbitmq-server 3.10.8-1.1+deb12u1  redis 5:7.0.15-1~deb12u7
        ruby 1:3.1  squid 5.7-2+deb12u6  tomcat10 10.1.60-1~deb12u1  zabbix-agent 1:6.0.14+dfsg-1+b1""",
    ),
    "Debian 13": (
        "Debian PHP Maintainers <team+pkg-php@tracker.debian.org>",
        """activemq 5.17.6+dfsg-2  apache2 2.4.72-1~deb13u1  docker.io 26.1.5+dfsg1-9+deb13u1  erlang 1:27.3.4.1+dfsg-1+deb13u4
        haproxy 3.0.11-1+deb13u6  influxdb 1.6.7~rc0-2+b12  mariadb-server 1:11.8.9+ds-0+deb13u1  nginx 1.26.3-3+deb13u12
        php 2:8.4+96  nodejs 20.19.2+dfsg-1+deb13u3  openjdk-21-jdk 21.0.13+9-1~deb13u2  postfix 3.10.13-0+deb13u1
        postgresql-17 17.12-0+deb13u1  python3 3.13.5-1  rabbitmq-server 4.0.5-6+deb13u2  redis 5:8.0.2-3+deb13u3  ruby 1:3.3+b1
        squid 6.13-2+deb13u4  tomcat11 11.0.22-1~deb13u1  zabbix-agent 1:7.0.22+dfsg-1~deb13u1""",
    ),
}
ENDED, LASTING = "act-now", "fine"
SINGLE_PACKAGES = [
    ("RHEL 8.10", "grafana", "9.5.2-1", "", ENDED),
    ("RHEL 9", "grafana", "9.2.10-7.el9", "", LASTING),
    ("RHEL 9", "haproxy", "2.4.22-1", RED_HAT, LASTING),
    ("RHEL 9", "haproxy", "2.4.22-1.el9", "Fedora Project", ENDED),
    ("RHEL 9", "postgresql-server", "13.22-1.el9_6", "PostgreSQL Global Development Group", ENDED),
    ("RHEL 9", "postgresql", "12.22-1.el9", "", LASTING),
    ("Oracle Linux 9", "mysql-community-server", "5.7.44-1.el9", "Oracle America", ENDED),
    ("SLES 15 SP7", "grafana", "9.5.2-1", "", LASTING),
    ("SLES 15 SP7", "grafana", "9.5.2-1", "Grafana", ENDED),
    ("SLES 15 SP7", "nginx", "1.21.5-150600.1.1", "obs://build.opensuse.org/server:http", ENDED),
    ("Ubuntu 22.04", "rabbitmq-server", "3.11.28-1", "", ENDED),
    ("Ubuntu 22.04", "consul", "1.15.4-1", "", ENDED),
    ("Ubuntu 22.04", "mariadb-server", "1:10.6.18+maria~ubu2204", "", ENDED),
    ("Ubuntu 22.04", "postgresql-14", "14.13-1.pgdg22.04+1", "Debian PostgreSQL Maintainers", ENDED),
    ("Ubuntu 24.04", "rabbitmq-server", "3.12.14-1", "RabbitMQ Team <info@rabbitmq.com>", ENDED),
    ("Ubuntu 24.04", "rabbitmq-server", "3.12.1-1", "A person <someone@example.org>", LASTING),
    ("Ubuntu 24.04", "nginx", "1.24.0-2ubuntu7", "NGINX Packaging", LASTING),
    (None, "php-fpm", "5.6.40-1", "", ENDED),
    (None, "postgresql-server", "9.2.24-9.el7", "", ENDED),
    (None, "nginx", "1.21.5-150600.10.27.1", "", "unknown"),
    ("Linux", "tomcat8", "8.5.39-1", "", ENDED),
    ("Linux", "nodejs", "18.20.4-1", "", "unknown"),
    ("Windows", "nodejs", "18.20.4-1", "", ENDED),
]


def check_machine(system, packages):
    entries = []
    for name, version, publisher in packages:
        url = f"pkg:rpm/any/{name}@{version}".replace("+", "%2B")
        entries.append({"type": "library", "name": name, "purl": url, "publisher": publisher})
    files = {"a.yaml": "deployment: a\ncluster: none\n" + (f"os: {system}\n" if system else "")}
    files["bom.json"] = json.dumps({"bomFormat": "CycloneDX", "specVersion": "1.6", "components": entries})
    return ADVISOR.check(read_files(files), as_of=DAY).answer.group.value


def check_both_ways(machines, command, folder):
    """Return the two groups of each machine, given as its system and packages. Nothing that was written may have an address."""
    machines = [(system, [("bash", "5.1-6", "A distribution"), ("acme", "1.0-1", "Acme"), *packages]) for system, packages in machines]
    with (folder / "list.csv").open("w", newline="") as file:
        rows = [(f"host{number}", system, *package) for number, (system, packages) in enumerate(machines) for package in packages]
        csv.writer(file).writerows([("Host", "OS", "Software", "Version", "Publisher"), *rows])
    run = command("fleet", "check", "list.csv", "--as-of", DAY, "--answers", "answers.csv", cwd=folder)
    answers = (folder / "answers.csv").read_text(encoding="utf-8-sig")
    assert "@" not in answers + run.stdout + run.stderr
    groups = {row["key"]: row["group"] for row in csv.DictReader(answers.splitlines())}
    return [(check_machine(*machine), groups[f"host{number}"]) for number, machine in enumerate(machines)]


@pytest.mark.system("reads inventories")
def test_a_distribution_keeps_its_group_with_all_its_own_server_packages(command, tmp_path):
    machines = []
    for system, (packager, text) in OWN_PACKAGES.items():
        packages = list(zip(text.split()[::2], text.split()[1::2], strict=True))
        machines += [(system, []), *((system, [(*package, publisher) for package in packages]) for publisher in ("", packager))]
    groups = check_both_ways(machines, command, tmp_path)

    bare, unsigned, signed = (dict(zip(OWN_PACKAGES, groups[start::3], strict=True)) for start in range(3))
    assert unsigned == bare
    assert signed == bare
    assert all(ENDED not in pair for pair in bare.values())


@pytest.mark.system("reads inventories")
def test_whose_package_it_is_follows_from_packager_mark_or_table(command, tmp_path):
    groups = check_both_ways([(system, [package]) for system, *package, _ in SINGLE_PACKAGES], command, tmp_path)

    assert [(case, pair) for case, pair in zip(SINGLE_PACKAGES, groups, strict=True) if set(pair) != {case[-1]}] == []


@pytest.mark.system("reads inventories")
def test_whose_package_it_is_outlasts_storing_and_the_publisher_does_not(command, tmp_path):
    package = ("rabbitmq-server", "3.12.14-1", "RabbitMQ Team <info@rabbitmq.com>")
    check_both_ways([("Ubuntu 24.04", [package])], command, tmp_path)
    command("fleet", "normalise", "list.csv", "-o", "fleet.parquet", cwd=tmp_path)
    run = command("fleet", "explain", "fleet.parquet", "host0", "--as-of", DAY, "--format", "json", cwd=tmp_path)
    program = read_installed(Program(package[0], Source("a.csv"), Presence.INSTALLED, package[1]), package[2]).program
    written = json.dumps({"deployment": "a", "os": "Ubuntu 24.04", "programs": [write_program(program)]})

    assert json.loads(run.stdout)["answer"]["group"] == ENDED
    assert "RabbitMQ Team" not in run.stdout + written
    assert ADVISOR.check(read_files({"a.yaml": written}), as_of=DAY).answer.group.value == ENDED


@pytest.mark.parametrize(("publisher", "origin"), [("Fedora Project", Origin.VENDOR), (SUSE, Origin.DISTRIBUTION)])
def test_the_name_alone_keeps_the_release_and_whose_package_it_is(publisher, origin):
    for product in PACKAGED:
        shipped = [cycle.name for entry in shipped_table().distributions.values() for cycle in entry.ships.get(product.id, ())]
        version = shipped[0] if shipped else shipped_table().list_cycles(product)[0].name
        for name in product.packages:
            entry = Program(name.replace("#", "1"), Source("a.csv"), Presence.INSTALLED, f"{version}.1-1")
            kept = find_listed_program(read_installed(entry, publisher).program)

            assert (kept.name, kept.origin) == (find_listed_program(entry).name, origin)


def test_a_whole_table_names_every_product_that_has_packages():
    tables = [entry for entry in yaml.safe_load((DATA / "distributions.yaml").read_bytes()) if entry.get("whole")]

    assert len(tables) >= 6
    for table in tables:
        assert sorted([*table["ships"], *table["lacks"], *table.get("follows", ())]) == sorted(product.id for product in PACKAGED)


def test_a_release_that_says_nothing_costs_a_question_no_date(command):
    assert "ended" in command("ask", "nginx 1.21.6-r1", "--as-of", DAY).stdout
