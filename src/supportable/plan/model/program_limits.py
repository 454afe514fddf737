"""Finds the program that a `--want`, `--allow` or `--keep` argument is about, if it is not the main application.

`--want "application=MariaDB 11.4"` is about the MariaDB beside a PostgreSQL cluster. Such a limit has the name of the product in place
of a field, and the names of releases as its values: `{"MariaDB": ("MariaDB 11.4",)}`.
"""

from supportable.answer.programs.main_program import with_named_programs
from supportable.facts.deployment import Deployment
from supportable.facts.field_names import EDITION, WORKLOAD_PRODUCT
from supportable.facts.instances import EXPRESS
from supportable.facts.programs import Presence, Program
from supportable.names import name_of
from supportable.names.written import OTHER
from supportable.products.applications import read_application
from supportable.products.catalogue import Kind, find_generated_product, find_listed_release, find_product, find_release


def name_product(name: str) -> str:
    """Return the product in the name of a program, with or without its release; empty if it is not known.

    >>> [name_product(name) for name in ("mariadb-11.4", "postgres", "Tomcat 9", "Acme 1")]
    ['MariaDB', 'PostgreSQL', 'Apache Tomcat', '']
    """
    product = find_product(spell_out_release(name)) or find_generated_product(name)
    return product.title if product and product.kinds & {Kind.APPLICATION, Kind.APPLIANCE} else ""


def spell_out_release(name: str) -> str:
    """Return `Node.js 24` for `Node 24`, and any other name as it is. Where software is expected, an ordinary word may name it."""
    release = None if find_release(name) else find_release(name, is_software=True)
    return release.name if release else name


def name_release(name: str) -> str:
    """Return the usual name of a release that has only end dates, and any other name as it is.

    >>> name_release("tomcat 10.1")
    'Apache Tomcat 10.1'
    """
    release = find_listed_release(name, is_software=True)
    return release.name if release else name


def find_named_programs(name: str, deployment: Deployment | None) -> list[Program]:
    """Return the deployment's programs of the product in `name`; none if that is the product of the main application."""
    programs = with_named_programs(deployment).programs if deployment else ()
    if deployment is None or not programs:
        return []
    product = name_product(name)
    if not product or product == name_of(WORKLOAD_PRODUCT, deployment.values.get(WORKLOAD_PRODUCT, OTHER)):
        return []
    present = [program for program in programs if program.presence is not Presence.MENTIONED]
    return [program for program in present if name_product(program.full_name) == product]


def is_other_instance(program: Program, system: Deployment) -> bool:
    """Return whether a program is upgraded like the main application. It has the same product, and is no tool's database."""
    facts = read_application(program.full_name)
    has_same_product = bool(facts) and facts[WORKLOAD_PRODUCT] == system.values.get(WORKLOAD_PRODUCT)
    return has_same_product and facts.get(EDITION) != EXPRESS and not program.node
