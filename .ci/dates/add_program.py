"""`make program`: gives a product of endoflife.date a hand-written entry, in place of its generated one."""

import argparse
import re
import sys
from pathlib import Path

import yaml
from clones import ENDOFLIFE, ROOT, open_clone
from generate_programs import FILE, read_entries, write_entries

from supportable.authoring.importing.life_cycle_history import FRONT_MATTER
from supportable.authoring.importing.life_cycle_products import DATED_PRODUCTS
from supportable.authoring.sources.checkouts import Checkout
from supportable.errors import SupportableError
from supportable.program_dates.generated import generated_table
from supportable.program_dates.loading import DATA
from supportable.program_dates.records import ProductCycles, ProgramProduct
from supportable.program_dates.renewing import LOADER, read_cycles, read_life_cycles, write_life_cycles
from supportable.program_dates.table import shipped_table

PAGE = ROOT / "docs" / "reference" / "program-dates.md"
EXAMPLE = 'make program NAME=traefik VENDOR="Traefik Labs"'


def main() -> str | None:
    """Return the error, if there is one."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("name", help="the name of its file in `products/` at endoflife.date, without `.md`")
    parser.add_argument("vendor", help="who maintains it, as in the sentence `Supported by ...`")
    parser.add_argument("--clones", type=Path, help="a folder with a clone of endoflife.date, which is otherwise downloaded")
    options = parser.parse_args()
    if not (options.name and options.vendor):
        return f"Give the product's name at endoflife.date, and its vendor: {EXAMPLE}"
    try:
        product, life_cycle = read_program(options.name, options.vendor, open_clone(ENDOFLIFE, options.clones))
    except SupportableError as error:
        return str(error)
    write_program(product, life_cycle, DATA, PAGE)
    print(f"Added {product.title}, with {len(life_cycle.cycles)} releases as of {life_cycle.as_of}.")
    print(f"Its names and packages now count everywhere. Check them in {(DATA / 'products.yaml').relative_to(ROOT)}. Then run:")
    print(f'  supportable ask "When does {product.title} {life_cycle.cycles[0].name} end?"\n  pytest tests/program_dates')
    return None


def read_program(name: str, vendor: str, clone: Checkout) -> tuple[ProgramProduct, ProductCycles]:
    """Return a product that we lack, with its cycles at the clone's last commit."""
    commit = clone.newest()
    front_matter = FRONT_MATTER.match(clone.text(f"products/{name}.md", commit) or "")
    if front_matter is None:
        raise SupportableError(f"endoflife.date has no file `products/{name}.md`", hint=f"give the name of its file, as in `{EXAMPLE}`")
    entry = yaml.load(front_matter[1], LOADER)  # noqa: S506 - it makes only text, lists and mappings
    generated = generated_table().products.get(name)
    product = ProgramProduct(name, generated.title if generated else entry["title"], vendor)
    in_packs = {dated.file or dated.name for dated in DATED_PRODUCTS.values()}
    if name in in_packs or name in shipped_table().products or shipped_table().has_name(product.title):
        raise SupportableError(f"{product.title} already has dates", hint="`make dates` renews them")
    day = clone.day(commit)
    cycles = read_cycles(product, entry["releases"], day)
    if not cycles:
        raise SupportableError(f"no release of {product.title} is a plain number", hint='see "Add a life cycle" in CONTRIBUTING.md')
    # The API knows a product by the address of its page, which is not always the name of its file.
    return product, ProductCycles(cycles, f"https://endoflife.date{entry['permalink']}", day)


def write_program(product: ProgramProduct, life_cycle: ProductCycles, data: Path, page: Path) -> None:
    """Add a product to the files in the folder `data`, and to the row "others" of the page's table."""
    generated = read_entries(data / FILE)
    # Its names and packages stay, so that nothing that was found is lost.
    entry = {"title": product.title, **generated.pop(product.id, {}), "vendor": product.vendor}
    entry.pop("is_only_named", None)
    write_entries(generated, data)
    with (data / "products.yaml").open("a", encoding="utf-8") as file:
        yaml.safe_dump({product.id: entry}, file, allow_unicode=True, sort_keys=False)
    life_cycles = read_life_cycles((data / "cycles.yaml").read_text(encoding="utf-8"))
    (data / "cycles.yaml").write_text(write_life_cycles(life_cycles | {product.id: life_cycle}), encoding="utf-8")
    text = page.read_text(encoding="utf-8")
    if row := re.search(r"^\| others \|.*(?= \|$)", text, re.M):
        text = text.replace(row[0], f"{row[0]}, {product.title}")
    else:
        text = text.replace("| appliances,", f"| others | {product.title} |\n| appliances,", 1)
    page.write_text(text, encoding="utf-8")


if __name__ == "__main__":
    sys.exit(main())
