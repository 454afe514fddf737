"""Handles a row of an inventory that names more than one application, such as SQL Server in one column and MySQL in another.

A normalised row has columns for only one application. Any other arrives among `deployment.words`, the cells that gave no fact.
This module marks such cells as *further applications*, which run beside the main one. If the cluster is more likely about one of them
(`order_application` decides), that one becomes the main application instead.
"""

from __future__ import annotations

from supportable.evidence.names.applications import (
    DESIGN,
    OF_A_RELEASE,
    can_run_beside,
    name_application,
    order_application,
    read_application,
    read_undated_product,
)
from supportable.evidence.names.written import Facts
from supportable.facts.deployment import Deployment
from supportable.facts.fact import Interpretation, Source, fact_for
from supportable.facts.field_names import PRODUCT, RELEASE, SERVICE
from supportable.facts.programs import Program


def names_release(words: Interpretation) -> bool:
    """Return whether a cell that gave no fact is nothing but the release of an application."""
    return words.is_unread and words.field in (PRODUCT, RELEASE) and can_run_beside(read_application(words.words))


def with_further_applications(deployment: Deployment, source: Source) -> Deployment:
    """Return the deployment of a row with those cells as further applications. `source` is the row."""
    if not any(words.field in (PRODUCT, RELEASE) for words in deployment.words):
        return deployment
    deployment = _with_main_application(deployment, source)
    programs = [Program(words.words, source) for words in deployment.words if names_release(words)]
    deployment = deployment.with_programs((*programs, *deployment.programs))
    return deployment.with_words(words for words in deployment.words if not names_release(words))


def _with_main_application(deployment: Deployment, source: Source) -> Deployment:
    """Exchange the application of the columns for that of another cell, if the cluster is more likely about that one."""
    current_main = {field: deployment.values[field] for field in OF_A_RELEASE if field in deployment.values}
    # Where the nodes differ in their release, the cluster is evidently about that application.
    if PRODUCT not in current_main or RELEASE not in current_main or deployment.nodes_by_release():
        return deployment
    design = _read_design(deployment)
    cells = _read_other_cells(deployment)
    likelier = [cell for cell, facts in cells.items() if order_application(facts, design) < order_application(current_main, design)]
    if not likelier:
        return deployment

    new_main = min(likelier, key=lambda cell: order_application(cells[cell], design))
    facts = {field: fact_for(value, source) for field, value in cells[new_main].items() if field not in design}
    cell_of_old_main = new_main._replace(words=name_application(current_main))
    exchanged = deployment.without(OF_A_RELEASE).with_facts(facts)
    return exchanged.with_words(cell_of_old_main if cell == new_main else cell for cell in deployment.words)


def _read_other_cells(deployment: Deployment) -> dict[Interpretation, Facts]:
    """Return the cells that name a release, or a product that has none, such as SAP."""
    cells = {}
    for cell in deployment.words:
        if names_release(cell):
            cells[cell] = read_application(cell.words)
        elif cell.field == PRODUCT and (product := read_undated_product(cell.words)):
            cells[cell] = product
    return cells


def _read_design(deployment: Deployment) -> dict[str, str]:
    """Return the topology and the cluster software, unless that was only inferred from the application."""
    is_inferred = any(cell.implied and SERVICE in dict(cell.fields) for cell in deployment.words)
    design = {field: str(deployment.values[field]) for field in DESIGN if isinstance(deployment.values.get(field), str)}
    if is_inferred:
        design.pop(SERVICE, None)
    return design
