"""The catalogue of third-party products: every name finds its own product, and ordinary words find none."""

import pytest

from supportable.ask.system_description import read_description
from supportable.facts.component_tables import product_named, products, products_in
from supportable.facts.third_party import components_of
from supportable.policy.question import PolicyQuery

CATALOGUE = [product for product in products() if product.source and not product.fact]


def test_each_name_belongs_to_one_product_with_a_maker():
    """A name in a list or in a sentence gives the product that has it."""
    assert len(CATALOGUE) >= 80
    for product in CATALOGUE:
        assert product.maker
        for name in (product.name, *product.aliases):
            assert product_named(name) == product
            assert [found for _, _, found in products_in(f"two nodes with {name.lower()} installed")] == [product]


def test_packages_modules_and_drivers_have_a_source_and_one_owner():
    """A product with a module or driver is also of that kind, so that it is not listed a second time without a name."""
    for key in ("packages", "modules", "drivers"):
        names = [name for product in products() for name in getattr(product, key)]
        assert len(names) == len(set(names))
        assert all(product.source for product in products() if getattr(product, key))
    assert all("kernel-module" in product.kinds for product in products() if product.modules or product.drivers)


@pytest.mark.parametrize("name", ["Tanium", "Veritas Volume Manager", "VMware Carbon Black", "StarWind VSAN", "EMC PowerPath"])
def test_a_product_is_not_taken_for_a_similar_name(name):
    """It is no architecture, cluster service, hypervisor or storage system."""
    deployment = read_description(f"SQL Server 2022 FCI on Windows Server 2022 with {name}", PolicyQuery(as_of="2026-12-01")).deployment

    assert [component.product for component in components_of(deployment, "microsoft")] == [product_named(name).name]


def test_ordinary_words_are_no_product():
    """Separate lower-case words do not spell a one-word name."""
    assert products_in("one agent runs a virus scan and a net backup, over a redundant power path to the recover point") == []
