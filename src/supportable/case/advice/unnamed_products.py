"""Settles which product is meant where the description of a system names only its maker.

"SQL Server 2022 AG on Windows Server 2022 with SIOS" may mean DataKeeper, or the cluster software LifeKeeper. The system then has a
placeholder component, "SIOS software", and a record of unclear input with the facts that would hold with LifeKeeper.
Advice needs the very product, so the user has to name it.
"""

from supportable.ask.statements.neighbours import list_products_meant
from supportable.case.advice.choices import MailDoubts
from supportable.evidence.plain_values import with_answers
from supportable.evidence.read import Reading
from supportable.facts.component import Component
from supportable.facts.component_tables import name_key
from supportable.facts.field_names import CLUSTER_SOFTWARE
from supportable.facts.named_components import of_product
from supportable.facts.third_party import components_of, is_called, without_component
from supportable.facts.unclear_inputs import list_unclear_inputs


def settle_maker(reading: Reading, typed_product: Component | str, doubts: MailDoubts) -> tuple[Reading, Component | str, MailDoubts]:
    """Return the arguments with the product that the user has typed in the place of its maker's placeholder.

    If the user gave no product, or only the maker again, return "" for it, and doubts that offer the maker's products to choose from.
    """
    deployment = reading.deployment
    typed_name = typed_product if isinstance(typed_product, str) else typed_product.product
    for placeholder in components_of(deployment):
        makers_products = list_products_meant(placeholder)
        possible_facts = [product.fact for product in makers_products if product.fact]
        open_records = [record for record in list_unclear_inputs(deployment) if dict(record.possible_values) in possible_facts]
        if not open_records:
            continue  # This is no placeholder, or no fact of the system depends on which product it stands for.
        if not typed_product or name_key(typed_name) == name_key(placeholder.maker):
            # No `--component`, or `--component SIOS`.
            candidates = [of_product(product).component for product in makers_products]
            return reading, "", doubts._replace(product=True, named=(*doubts.named, *candidates))
        for product in makers_products:
            if is_called(of_product(product).component, typed_name):
                # `--component LifeKeeper`: the placeholder and its records go. `find_subject` adds the product if it is still missing.
                other_records = tuple(record for record in deployment.unclear_inputs if record not in open_records)
                settled = without_component(deployment, placeholder)._replace(unclear_inputs=other_records)
                if CLUSTER_SOFTWARE in product.fact:
                    settled = with_answers(settled, {CLUSTER_SOFTWARE: product.name})
                return reading._replace(deployment=settled), typed_product, doubts
    return reading, typed_product, doubts
