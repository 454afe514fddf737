"""A question that names two releases of one product gets the way between them."""

import re

import pytest

from headline_rule import headline_faults, summary_of
from supportable import Advisor
from supportable.ask.deployments.upgrade_reading import node_view_of, read_upgrade
from supportable.upgrades.upgrade_paths import find_upgrade_path

DAY = "2026-12-29"
ADVISOR = Advisor()
RELEASES = {
    "proxmox": ("7", "8", "9"),
    "esxi": ("6.5", "7", "8"),
    "rhel": ("7", "8", "9"),
    "sles": ("12 sp5", "15 sp5", "15 sp7"),
    "ubuntu": ("20.04", "22.04", "24.04"),
    "debian": ("11", "12", "13"),
    "oracle linux": ("7", "8", "9"),
    "rocky": ("8", "9", "10"),
    "alma": ("8", "9", "10"),
    "windows": ("2016", "2019", "2025"),
    "postgres": ("13", "16", "17"),
    "mariadb": ("10.6", "10.11", "11.4"),
    "galera mariadb": ("10.6", "10.11", "11.4"),
    "mysql": ("5.7", "8.0", "8.4"),
    "oracle": ("11.2", "19c", "26ai"),
    "db2": ("11.1", "11.5", "12.1"),
    "hana 2.0": ("sps05", "sps07", "sps08"),
    "sql": ("2012", "2019", "2025"),
    "exchange": ("2016", "2019", "se"),
}
PAIRS = [(product, releases[old], releases[new]) for product, releases in RELEASES.items() for old, new in ((0, 1), (1, 2), (0, 2))]


def ask(words):
    return ADVISOR.ask(words, as_of=DAY, known=DAY)


@pytest.mark.swept(sample=20)
@pytest.mark.sampled(one_in=12)
@pytest.mark.parametrize(("product", "old", "new"), PAIRS)
def test_the_reply_agrees_with_the_way(product, old, new):
    """All words are read, no yes passes over a stop or a ban, and no method is claimed without a procedure or a rule."""
    words = f"can i upgrade {product} {old} to {new}"
    advice = ask(words)
    answer, summary = advice.answer, summary_of(advice.answer)
    with ADVISOR.scope():
        upgrade = read_upgrade(words, DAY)
        way = find_upgrade_path([node_view_of(upgrade.before)], upgrade.change)

    assert (answer.kind, answer.not_understood, headline_faults(advice.plain())) == ("verdict", (), [])
    if way.through or (way.procedure and way.procedure.not_in_place):
        assert answer.status != "supported" and not answer.headline.startswith("Yes")
    if any("upgrade-from" in field for entry in answer.understood for field in entry.fields):
        # The vendor's rule on upgrades decides, as it does for `check --change`.
        assert answer.findings or answer.fine
    elif way.procedure:
        assert all(step.says in summary for step in way.procedure.steps) and all(hop.path.why in summary for hop in way.through)
        assert all(prerequisite.says in summary for prerequisite in way.prerequisites)
    else:
        assert answer.status != "supported" and "in place" not in answer.headline
        assert way.through or "no upgrade procedure" in answer.headline


@pytest.mark.sampled(one_in=4)
@pytest.mark.parametrize(
    ("words", "status", "start"),
    [
        ("can i upgrade proxmox 8 to 9", "supported", "Yes. Proxmox VE 8 to Proxmox VE 9: in place, node by node."),
        ("can i upgrade proxmox 8.2 to 9", "open", "No. Proxmox VE 8.2 to Proxmox VE 9: not yet"),
        ("can i upgrade proxmox 9 to 12", "not-covered", "Proxmox VE 12 is newer than the policy data"),
        ("is in-place upgrade from ubuntu 20.04 to 24.04 supported", "open", "No. Ubuntu 20.04 to Ubuntu 24.04: not directly"),
        ("can i upgrade to sles 15 sp7 from sles 15 sp5?", "supported", "Yes. SLES 15 SP5 to SLES 15 SP7: in place."),
        ("how do i upgrade mysql 8.0 to 8.4", "supported", "MySQL 8.0 to MySQL 8.4: in place."),
        ("can i upgrade postgres 12 to 13", "not-supported", "PostgreSQL 12 to PostgreSQL 13: in place. Afterwards: Not supported"),
        ("can i upgrade patroni 3 to 4", "open", "Patroni 3 to Patroni 4: not directly"),
        ("can i upgrade proxmox 9 to 8", "open", "Closest rules"),
    ],
)
def test_the_headline_has_the_way(words, status, start):
    answer = ask(words).answer

    assert (answer.status, answer.headline[: len(start)]) == (status, start)


def test_a_single_server_is_also_told_what_holds_for_a_cluster():
    summary = summary_of(ask("can i upgrade rhel 7 to 8 in place").answer)

    assert summary.startswith("Yes. RHEL 7 to RHEL 8: in place") and "cluster must be built anew" in summary
    assert "In a cluster: the only way known here is on a new cluster." in summary_of(ask("upgrade rhel 7 to 9").answer)


def test_a_rule_on_upgrades_is_printed_once():
    advice = ask("can i upgrade sql 2016 to 2022 in place")

    assert re.fullmatch(r"Yes. Supported by Microsoft until [^,]+, if SQL Server 2016 has at least SP3", advice.answer.headline)
    assert advice.render().count("supports in-place upgrades") == 1
