"""Generated names count by place, and give way to a user's dates. `tests/sweeps/test_generated_releases.py` tries each product."""

import pytest

from supportable import Advisor, read_files
from supportable.facts.fact import Source
from supportable.facts.programs import Presence, Program
from supportable.products.catalogue import find_listed_program, find_release
from supportable.products.ends import Machine, find_support
from supportable.program_dates.generated import find_generated, generated_table, has_generated_name
from supportable.program_dates.table import shipped_table

DAY = "2027-01-08"
WINDOWS = "name: a\nos: Windows Server 2022\ncluster: none\n"


def check(text, advisor=None):
    return (advisor or Advisor()).check(read_files({"a.yaml": text}), as_of=DAY)


@pytest.mark.parametrize(
    ("written", "name"),
    [
        ("IBM i V7R3M0", "IBM i 7.3"),
        ("OS/400 7.1 TR11", "IBM i 7.1"),
        ("TrueNAS-SCALE-24.04.2", "TrueNAS 24.04.2"),
        ("FREEBSD 12.4-RELEASE", "FreeBSD 12.4"),
        ("BIND 9.16", "BIND 9.16"),
        ("HashiCorp Nomad 1.5", "HashiCorp Nomad 1.5"),
        *((written, None) for written in ("IOS 12.4", "Go 1.20", "Nomad 1.5", "Chef 14", "Linux 5.14", "Istio 99", "Drupal 9 theme")),
    ],
)
def test_only_whole_and_unambiguous_names_of_listed_releases_match(written, name):
    match = find_generated(written)
    assert (match and match.name) == name


def test_each_release_is_found_under_the_name_that_a_fix_gives_it_and_by_no_other_product():
    table = generated_table()
    names = {f"{product.title} {table.life_cycles[product.id].cycles[0].name}": product for product in table.products.values()}

    assert {name: (match := find_generated(name)) and match.product for name in names} == names
    assert [name for name in names if shipped_table().match(name)] == []
    assert table.products.keys().isdisjoint(shipped_table().products)


def test_the_usual_products_do_not_load_the_table():
    assert not any(map(has_generated_name, ("Microsoft SQL Server 2019", "PostgreSQL 16", "Red Hat Enterprise Linux 9", "Acme CRM 7")))


@pytest.mark.parametrize(
    ("name", "version", "system", "standing"),
    [
        ("Apache CouchDB", "2.3.1", "windows-server-2022", "ended"),
        ("Apache CouchDB", "2.3.1", "rhel-9", "undated"),
        ("samba", "4.17.5", "rhel-9", "undated"),
        ("samba", "4.17.5-103.el9", "rhel-9", None),
        ("Google Chrome", "120.0.6099.71", "windows-server-2022", None),
        ("Mattermost", "5.7.0", "windows-server-2022", None),
    ],
)
def test_of_installed_programs_only_servers_on_windows_decide(name, version, system, standing):
    release = find_listed_program(Program(name, Source("a.csv"), Presence.INSTALLED, version))
    assert (release and find_support(release, Machine(system), DAY, is_installed=True).standing) == standing


def test_a_distribution_may_maintain_what_runs():
    assert find_support(find_release("Samba 4.17", is_software=True), Machine("debian-12"), DAY).standing == "whose-package"


@pytest.mark.parametrize(
    ("text", "group"),
    [
        ("name: a\nos: FreeBSD 12.4\n", "act-now"),
        (f"{WINDOWS}software: [Wireshark 3.6]\n", "act-now"),
        (f"{WINDOWS}application: Oracle APEX 20.1\n", "act-now"),
        (f"{WINDOWS}owner: Drupal 9\nnotes: still runs Drupal 9\n", "fine"),
        (f"{WINDOWS}application: Prometheus 2.40 (in-house)\n", "fine"),
    ],
)
def test_the_place_in_a_file_decides(text, group):
    assert check(text).plain()["group"] == group


@pytest.mark.parametrize(
    ("question", "group"),
    [
        ("When does IBM i V7R3 end?", "act-now"),
        ("Is FreeBSD 12.4 supported?", "act-now"),
        ("RHEL 9 with Linux kernel 5.14", "fine"),
        ("Patroni on RHEL 9 with PostgreSQL 17 and etcd v3", "fine"),
    ],
)
def test_a_question_has_them_unless_the_packs_read_the_words(question, group):
    assert Advisor().ask(question, as_of=DAY).plain()["group"] == group


def test_the_end_of_active_support_is_said_once_it_has_passed():
    file = read_files({"a.yaml": f"{WINDOWS}application: WordPress 5.9\n"})
    checked, asked = Advisor().check(file, as_of=DAY), Advisor().ask("When does WordPress 5.9 end?", as_of=DAY)

    assert checked.plain()["group"] == "fine"
    assert all("24 May 2022" in result.render(width=1000) for result in (checked, asked))
    release = find_release("WordPress 5.9", is_software=True)
    assert [find_support(release, Machine(), day).active_end for day in ("2022-05-24", "2022-05-25")] == [None, "2022-05-24"]


def test_own_dates_outrank_them_under_each_name_and_hide_no_other_release(command, tmp_path):
    (tmp_path / "own.csv").write_text("product,release,end of support\nIBM i,7.3,2061-01-31\nDrupal,9,2061-01-31\n")
    (tmp_path / "wordpress.md").write_text(
        "---\ntitle: WordPress\npermalink: /wordpress\nreleases:\n  - {releaseCycle: '5.9', eoas: 2021-02-03, eol: false}\n---\n"
    )
    command("policy", "import-dates", "own.csv", "wordpress.md", "-o", "pack", cwd=tmp_path)
    advisor = Advisor(packs=[tmp_path / "pack"])
    systems = ["name: a\nos: OS/400 V7R3\n", "name: a\nos: IBM i 7.3\n", "name: a\nos: IBM i 7.2\n"]
    files = [*systems, f"{WINDOWS}application: Drupal 9.5\n", f"{WINDOWS}application: Drupal 8\n"]

    answers = [check(file, advisor).plain() for file in files]
    has_own_day = [any(row["until"] == "2061-01-31" for row in answer["stack"]) for answer in answers]
    assert has_own_day == [answer["group"] != "act-now" for answer in answers] == [True, True, False, True, False]
    assert "3 February 2021" in advisor.ask("When does WordPress 5.9 end?", as_of=DAY).render(width=1000)
