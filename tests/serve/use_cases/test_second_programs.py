"""A saved system keeps its application when a sentence names another, and never has the release of another product."""

import html
import re
from pathlib import Path

import pytest

from console_in_process import console_in_process
from supportable.advisor import Advisor
from supportable.serve.storage.knowledge import knowledge_from_json

SYSTEM = "SQL Server 2016 SP3 on Windows Server 2016, two-node failover cluster"
FOREIGN_RELEASE = Path(__file__).parent / "stored-with-foreign-release.json"
"""What 0.8.0 stored for a SQL Server 2016 cluster after "It also runs PostgreSQL 16"."""


@pytest.fixture
def site(tmp_path):
    with console_in_process(tmp_path) as running:
        running.post("/deployments", name="shop", words=SYSTEM)
        yield running


def application(deployment):
    return {name: value for name, value in deployment["facts"]["workload"].items() if name != "possible_owners"}


def test_a_sentence_that_adds_a_program_is_refused(site):
    before = site.get("/deployments/shop")
    for words in ("It also runs PostgreSQL 16", "There is MySQL 5.7 on it", "It has a second instance of SQL Server 2014", "It is RAC"):
        refusal = site.send("POST", "/deployments/shop/readings", json={"pasted": words}, status=422)
        assert "second program" in refusal["detail"] and "software: [" in str(refusal)
    assert site.get("/deployments/shop") == before


def test_the_line_in_the_hint_has_both_programs_checked(site):
    page = site.page("/deployments/shop/edit")
    file = html.unescape(re.search(r"<textarea[^>]*>(.*?)</textarea>", page, re.DOTALL)[1])
    site.press(page, "Save and check", written=f"{file}\nsoftware: [PostgreSQL 12]\n")
    rows = [row["product"] for row in site.get("/deployments/shop")["answer"]["stack"]]
    assert {"SQL Server 2016 SP3", "PostgreSQL 12"} <= set(rows)


def test_a_correction_replaces_the_product_with_its_details(site):
    def correct(value):
        return application(site.post("/deployments/shop/readings", field="workload.release", value=value))

    assert correct("Exchange Server 2019").items() >= {"product": "exchange-server", "release": "2019"}.items()
    assert correct("PostgreSQL 16") == {"product": "postgresql", "release": "postgresql-16"}


def test_a_bare_year_and_a_hypervisor_keep_the_application(site):
    site.post("/deployments/shop/readings", answers={"workload.release": "2019"})
    saved = site.post("/deployments/shop/readings", pasted="It runs on Hyper-V")
    assert application(saved) == {"product": "sql-server", "release": "sql-server-2019", "service_pack": 0}
    assert saved["facts"]["nodes"][0]["hypervisor"] == "hyper-v"
    site.send("POST", "/deployments/shop/readings", json={"answers": {"workload.release": "2013"}}, status=422)


def test_a_stored_release_of_another_product_is_asked_for_again():
    reading = knowledge_from_json(FOREIGN_RELEASE.read_text()).reading
    advice = Advisor().check(reading, as_of="2026-12-26")
    assert advice.question.field == "workload.release"
    assert [program.describe() for program in reading.deployment.programs] == ["PostgreSQL 16 is only mentioned"]
    assert reading.deployment.values["workload.product"] == "sql-server" and "workload.version" not in reading.deployment.values
