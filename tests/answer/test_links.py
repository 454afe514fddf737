"""Answers link to the vendor. `links.yaml` lists the links that do not, each with its reason."""

import json
import re
from pathlib import Path
from urllib.parse import urlsplit

import pytest
import yaml

from shipped import shipped_packs
from supportable import Advisor
from supportable.answer.output.text import render
from supportable.facts.field_names import OS_RELEASE, WORKLOAD_RELEASE
from supportable.facts.fields import FIELDS
from supportable.policy.folders.pack_files import SHIPPED

DAY = "2026-12-29"
LINKS = yaml.safe_load(Path(__file__).with_name("links.yaml").read_text())
EXCUSED = {document for entry in LINKS["elsewhere"] if entry["why"] for document in entry["documents"]}
MICROSOFT = "https://learn.microsoft.com/lifecycle/products/"
ADVISOR = Advisor()


def leads_to_vendor(address, issuer):
    """Return whether an address is on the vendor's own site, and is no translation."""
    parts = urlsplit(address)
    is_own = any(f".{parts.hostname}".endswith(f".{site}") for site in LINKS["sites"].get(issuer, ()))
    return is_own and not re.search(r"/(de|fr|it|ja|kr|ko-kr|pt-br|zh-cn)/", parts.path)


def documents_elsewhere(answer):
    """Return the documents of the problems that do not link to their vendor."""
    addresses = {problem.address for problem in answer.findings if not leads_to_vendor(problem.address, problem.issuer)}
    addresses |= {
        page.address for page in answer.outlook.end_pages if not any(leads_to_vendor(page.address, issuer) for issuer in answer.involved)
    }
    return {document.id for pack in shipped_packs() for document in pack.documents if document.address in addresses}


def check(facts, day=DAY):
    return ADVISOR.check(facts, as_of=day, known=DAY).answer


def test_every_life_cycle_links_to_its_vendor_or_has_a_reason():
    """A reason goes once its document links to the vendor."""
    elsewhere, life_cycles = set(), set()
    for pack in shipped_packs():
        elsewhere |= {document.id for document in pack.documents if not leads_to_vendor(document.address, pack.issuer)}
        life_cycles |= {clause.citation.document for clause in pack.clauses if clause.life_cycle and clause.caps}
        for release, address in pack.release_pages:
            assert release in (*FIELDS[WORKLOAD_RELEASE].values, *FIELDS[OS_RELEASE].values)
            assert leads_to_vendor(address, pack.issuer)

    assert sorted((elsewhere & life_cycles) - EXCUSED) == []
    assert sorted(EXCUSED - elsewhere) == []


def test_typical_systems_link_to_their_vendors_or_have_a_reason(part):
    """That covers their problems and their coming ends."""
    systems = yaml.load((SHIPPED / "systems.yaml").read_text(), yaml.BaseLoader)["systems"]
    elsewhere = set()
    for system in part.of(systems, one_in=10):
        elsewhere |= documents_elsewhere(check(system["facts"], system.get("day", DAY)))

    assert sorted(elsewhere - EXCUSED) == []


@pytest.mark.system("answers twenty questions")
def test_eighteen_of_twenty_common_answers_link_only_to_the_vendor():
    """An answer without a link counts as a miss."""
    missed = {}
    for question, issuer in LINKS["common"].items():
        answer = ADVISOR.ask(question, as_of=DAY, known=DAY).answer
        links = re.findall(r"https?://\S+", render(answer, "", DAY))
        if not links or not all(leads_to_vendor(link, issuer) for link in links):
            missed[question] = links

    assert len(LINKS["common"]) == 20 and len(missed) <= 2, missed


def test_each_node_gets_the_page_of_its_own_release():
    """One rule dates all releases of Windows, past and coming."""
    nodes = [{"name": f"n{year}", "os": f"Windows Server {year}"} for year in (2022, 2008, 2012, 2016)]
    answer = check({"nodes": nodes})
    ended = {problem.address: problem.text for problem in answer.findings}

    for year in ("2008", "2012"):
        assert year in ended[f"{MICROSOFT}windows-server-{year}"]
    for year in ("2016", "2022"):
        assert (f"Windows Server {year}", f"{MICROSOFT}windows-server-{year}") in [
            (page.product, page.address) for page in answer.outlook.end_pages
        ]


@pytest.mark.sampled(one_in=4)
@pytest.mark.parametrize("form", [[], ["--full"], ["--format", "html"], ["--format", "json"]], ids=" ".join)
@pytest.mark.parametrize("release", ["2012-r2", "2016"])
def test_a_past_and_a_near_end_have_their_link_in_each_form(command, tmp_path, form, release):
    """The general policy, which the rule cites, has no dates."""
    (tmp_path / "a.yaml").write_text(f"os: windows-server-{release}\nnodes: 1\n")

    assert f"{MICROSOFT}windows-server-{release}" in command("check", tmp_path / "a.yaml", "--as-of", DAY, *form).stdout


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize("form", ["text", "html", "markdown"])
def test_a_quotation_is_credited_to_its_author(command, tmp_path, form):
    """A consultancy wrote these words on Oracle's rule."""
    workload = {"release": "Oracle Database 19c", "edition": "Standard", "topology": "RAC"}
    (tmp_path / "a.yaml").write_text(json.dumps({"workload": workload, "os": "Oracle Linux 8", "nodes": 2}))
    text = command("check", tmp_path / "a.yaml", "--as-of", DAY, "--format", form).stdout

    assert re.search(r"DBA\.nl(:| \(\w+\):)", text) and not re.search(r'Oracle( \(\w+\))?: "the use', text)
