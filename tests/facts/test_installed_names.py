"""Products are known by the names that their installers use, and no name under `third_party` is an error."""

import pytest

from supportable.evidence.plain_values import deployment_from
from supportable.facts.component_tables import products
from supportable.facts.named_components import of_product
from supportable.facts.third_party import components_of


def listing(*names):
    """Return a deployment with these items under `third_party`."""
    return deployment_from({"nodes": ["a"], "third_party": list(names)})


def test_a_longer_name_states_the_same_as_its_product():
    """For every product, more words and a version change no fact, and the version is reported."""
    for product in (product for product in products() if product.name and product.when is None):
        ending = "for Linux 8.10" if of_product(product).kind.single else "Host Service 8.10 (64-bit)"
        short, longer = listing(product.name), listing(f"{product.name} {ending}")
        assert (longer.values, components_of(longer)) == (short.values, components_of(short)), product.name
        assert [f"{product.name} 8.10" in words.meaning for words in longer.parsed_phrases] == [True], product.name


@pytest.mark.parametrize(
    "name",
    [
        "VMware Tools",
        "Proxmox Backup Server",
        "Acme Enterprise Manager",
        "ZooKeeper",
        "Tanum",
        "Pacemaker exporter",
        "Trend Micro Vision One",
        "7-Zip",
    ],
)
def test_any_other_name_is_listed_as_it_is(name):
    """It is neither taken for another product nor left unrecognised."""
    deployment = listing(name)

    assert [component.product for component in components_of(deployment)] == [name]
    assert all(words.values for words in deployment.parsed_phrases)


def test_a_near_miss_of_a_product_with_rules_is_a_question_that_a_kind_answers():
    """A typo must not let a system pass the product's rules."""
    assert [(words.meaning, words.values) for words in listing("DataKeper").parsed_phrases] == [("SIOS DataKeeper", ())]
    assert listing({"product": "DataKeper", "kind": "software"}).parsed_phrases == ()


def test_parts_of_one_product_are_one_component():
    """An installer often adds several entries."""
    assert [component.product for component in components_of(listing("Rubrik Backup Service", "Rubrik CDM 9"))] == ["Rubrik"]
