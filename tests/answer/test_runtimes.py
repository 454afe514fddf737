"""A server whose machine has only a runtime that is too old is never Fine. Any runtime that is new enough, or none, raises no doubt."""

import pytest

from supportable import Advisor
from supportable.evidence.plain_values import deployment_from
from supportable.facts.programs import Presence
from supportable.products.catalogue import find_release, get_listed_product
from supportable.products.requirements import find_runtime_need
from supportable.program_dates.loading import load_requirements

DAY = "2027-01-08"


def make_system(*programs, **facts):
    return deployment_from({"os": "Windows Server 2025", "cluster": "none", "programs": list(programs), **facts})


def find_group(system):
    return Advisor().check(system, as_of=DAY).answer.group


@pytest.mark.parametrize(
    "server", ["Tomcat 11", "JBoss EAP 8", "Jenkins 2.580", "Kafka 4.4", "ActiveMQ 6.4", "Solr 10", "Keycloak 26.8", "Spring Boot 4.2"]
)
def test_only_a_java_that_is_too_old_costs_the_yes(server):
    assert find_group(make_system(server, "Temurin 8")) == "unknown"
    for others in ([], ["Temurin 25"], ["Temurin 8", "Corretto 25"], ["Temurin 8", "Liberica 25"]):
        assert find_group(make_system(server, *others)) == "fine", others


@pytest.mark.parametrize("java", ["Corretto 1.8", "Liberica 8"])
def test_an_installed_java_of_any_build_counts(java):
    system = make_system("Tomcat 10.1", java)

    assert find_group(system.with_programs(program._replace(presence=Presence.INSTALLED) for program in system.programs)) == "unknown"


def test_the_java_of_another_node_does_not_count():
    system = make_system("Tomcat 11", "Temurin 8", "Temurin 25", cluster="WSFC", application="file server", nodes=["a", "b"])
    tomcat, old, new = system.programs

    assert find_group(system.with_programs([tomcat, old, new._replace(node="b")])) == "unknown"
    assert find_group(system.with_programs([tomcat._replace(node="b"), old, new._replace(node="b")])) == "fine"


@pytest.mark.parametrize(
    ("server", "minimum"), [("Tomcat 10.0.27", "8"), ("Tomcat 10.1", "11"), ("Jenkins 2.541.3", "17"), ("Jenkins 2.555.1", "21")]
)
def test_a_minimum_holds_from_its_release_on(server, minimum):
    assert find_runtime_need(find_release(server)).minimum == minimum


def test_the_data_names_known_products_and_its_sources():
    data = load_requirements()
    for product in (*data["needs"], *data["warnings"], *(build for builds in data["runtimes"].values() for build in builds)):
        assert get_listed_product(product).id == product
    assert all(need["runtime"] in data["runtimes"] for need in data["needs"].values())
    entries = (*data["needs"].values(), *(warning for warnings in data["warnings"].values() for warning in warnings))
    assert all(entry["source"].startswith("https://") for entry in entries)
