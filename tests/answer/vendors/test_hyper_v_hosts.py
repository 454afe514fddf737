"""Hyper-V hosts end with their Windows Server release, whatever the guest, and a row shows only its own release's date."""

from pathlib import Path

import pytest

from shipped import shipped_packs
from supportable import Advisor
from supportable.lookup.life_cycles import life_cycles_in

INPUTS = Path(__file__).parents[2] / "inputs" / "stacks"
DAY = "2026-12-30"


def answer_for(name, day=DAY):
    return Advisor().check(INPUTS / f"{name}.yaml", as_of=day, known=DAY).answer


def rows_of(answer):
    return {row.product: row for row in answer.stack}


def test_hosts_under_linux_guests_have_ended():
    answer = answer_for("linux-on-hyper-v-2012")

    assert answer.status == "not-supported"
    assert rows_of(answer)["Hyper-V 2012 R2"].ended == "2023-10-10"
    assert rows_of(answer)["RHEL 8"].status == "supported"


@pytest.mark.parametrize("name", ["guests-on-hyper-v-2016", "old-guests"])
def test_the_end_of_the_hosts_is_a_next_step(name):
    answer = answer_for(name)
    (step,) = [step for step in answer.next_steps if step.on_hosts]

    assert step.day == rows_of(answer)["Hyper-V 2016"].until == "2027-01-12"
    assert [(target.release, target.method) for target in step.targets] == [
        ("Windows Server 2019 Hyper-V", "rolling"),
        ("Windows Server 2025 Hyper-V", "new-cluster"),
    ]
    assert answer.policy_data.dates_as_of == "2027-01-02"


def test_the_end_of_the_hosts_lowers_their_own_row():
    rows = rows_of(answer_for("guests-on-hyper-v-2016", "2027-02-01"))

    assert (rows["Hyper-V 2016"].status, rows["Windows Server 2019"].status) == ("limited", "supported")


def test_hosts_are_replaced_before_their_guests(command):
    text = command("plan", INPUTS / "old-guests.yaml", "--as-of", DAY, "--known", DAY).stdout

    assert "1. Move the virtual machines to new hosts with Windows Server 2025 Hyper-V" in text
    assert "2. Build a new cluster on Windows Server 2025" in text
    assert "Plan again" not in text


def test_a_row_does_not_show_the_end_of_another_product():
    row = rows_of(answer_for("hana-8.6"))["SAP HANA 2.0 SPS 07"]

    assert (row.status, row.ended) == ("not-supported", "")


def test_the_life_cycle_is_listed_once():
    products = [cycle.product for cycle in life_cycles_in(shipped_packs())]

    assert (products.count("Hyper-V"), products.count("SQL Server")) == (1, 1)
