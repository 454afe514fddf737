"""Generates the files of a pack (a folder of rules) from a user's lists of end dates, and from files of endoflife.date.

The list `apps.csv` becomes a cited document in `pack.yaml`; its products and dates in `vocabulary/apps-csv.yaml`; a table of its
releases in `matrices/apps-csv.yaml`; and in `clauses/apps-csv.yaml` the rule that a release must be in that table.

The products of endoflife.date may be hundreds, so they get no rules. They are entries for the table of programs, in one vocabulary file.

A pack has one issuer (the vendor whose rules it holds), but a list does not say who makes its products. So the issuer is "the
application's vendor". Users' text is written only as quoted names, never into a template.
"""

from collections.abc import Sequence
from typing import NamedTuple

from supportable.authoring.importing.life_cycle_packs import LICENCE, MADE_BY
from supportable.authoring.importing.life_cycle_tables import quoted
from supportable.authoring.importing.own_products import DateList, OwnProduct, OwnRelease, identifier_of, spell_plainly
from supportable.policy.parsing.date_references import reference_to
from supportable.program_dates.records import OWN_VENDOR, Cycle, NoDay, OwnDates, write_end

_ISSUER = "application-vendor"
_ISSUER_NAME = f"issuer: {{name: {OWN_VENDOR}}}\n"
_SITE = "endoflife.date"
_WORDS = "[the day its support ends, as the file says]"
_EXAMPLES_MAX = 20
"""The releases that get examples. Each example is tried on the whole table, so one for every row would take minutes."""
_ASKED_MAX = 20
"""Example questions help the search to find the rule. Many would drown the rules of other packs."""


class ImportDates(NamedTuple):
    """The day of an import, and what the user says about the age of its files."""

    retrieved: str
    published: str | None
    revision: str | None


def own_pack_files(
    name: str, lists: Sequence[DateList], products: Sequence[OwnProduct], programs: Sequence[OwnDates], dating: ImportDates
) -> dict[str, str]:
    """Return the files of the pack `name`, with the `products` of the user's `lists`, and the `programs` of endoflife.date."""
    files = {}
    documents = []
    for date_list in lists:
        stem = identifier_of(date_list.file)
        document = f"{identifier_of(name)}-{stem}".replace(".", "-")
        products_of_list = [product for product in products if product.file == date_list.file]
        issuer = _ISSUER_NAME if date_list is lists[0] else ""
        files[f"vocabulary/{stem}.yaml"] = issuer + _write_vocabulary(document, products_of_list)
        files[f"matrices/{stem}.yaml"] = _write_table(document)
        files[f"clauses/{stem}.yaml"] = _write_clause(document, products_of_list, dating.retrieved)
        documents.append(_write_document(document, date_list.file, dating))
    sources = [date_list.file for date_list in lists]
    if programs:
        entries = "".join(_write_program(program, dating) for program in programs)
        files[f"vocabulary/{_SITE}.yaml"] = f"{LICENCE}\n{'' if lists else _ISSUER_NAME}programs:\n{entries}"
        documents.append(_write_document(f"{identifier_of(name)}-programs".replace(".", "-"), _SITE, dating))
        sources.append(_SITE)
    files["pack.yaml"] = _write_head(name, sources, dating.retrieved) + "".join(documents)
    return {file: f"{MADE_BY}\n{text}" for file, text in files.items()}


def _write_head(name: str, sources: Sequence[str], retrieved: str) -> str:
    subject = f"End dates from {', '.join(sources)}"
    return f"""\
pack: {quoted(name)}
issuer: {_ISSUER}
subject: {quoted(subject)}
life_cycle: true
revision: "{retrieved}"
tiers:
  - {{id: within-life-cycle, label: within its life cycle, level: full, why: The last day of support has not passed.}}
  - {{id: ended, label: past the end of its life cycle, level: unsupported, why: The file gives this date as the end of support.}}
documents:
"""


def _write_document(document: str, file: str, dating: ImportDates) -> str:
    retrieved, published, revision = dating
    publication = f'    published: "{published}"\n' if published else ""
    return f"""\
  - id: {document}
    title: {quoted(f"End dates in {file}")}
    author: Your own list
    address: {quoted(file)}
    revision: {quoted(revision or "a file without a date")}
{publication}\
    retrieved: "{retrieved}"
    confidence: secondary
"""


def _write_program(program: OwnDates, dating: ImportDates) -> str:
    product, source = program.product, program.cycles[0].own_file
    assert source is not None
    lines = [f"  - id: {quoted(product.id)}", f"    title: {quoted(product.title)}"]
    lists = {
        "names": product.names,
        "ordinary_names": product.ordinary_names,
        "vendor_words": product.vendor_words,
        "packages": product.packages,
    }
    lines += [f"    {key}: {_write_list(texts)}" for key, texts in lists.items() if texts]
    if product.is_appliance:
        lines.append("    appliance: true")
    lines.append(f"    file: {quoted(source.name)}")
    if as_of := source.as_of or dating.published:
        lines.append(f'    as_of: "{as_of}"')
    lines += ["    cycles:", *(f"      {quoted(cycle.label or cycle.name)}: {_write_cycle(cycle)}" for cycle in program.cycles)]
    return "\n".join(lines) + "\n"


def _write_cycle(cycle: Cycle) -> str:
    end = cycle.end.value if isinstance(cycle.end, NoDay) else quoted(cycle.end)
    extra_keys = []
    if cycle.extended:
        extra_keys.append(f"extended: {quoted(cycle.extended)}")
    if cycle.is_long_term:
        extra_keys.append("lts: true")
    if cycle.doubted_from:
        extra_keys.append(f"doubted_from: {quoted(cycle.doubted_from)}")
    if cycle.late_build:
        extra_keys.append(f"late_build: {quoted(cycle.late_build)}")
    if cycle.active_end is not NoDay.NOT_ANNOUNCED:
        extra_keys.append(f"active_end: {quoted(write_end(cycle.active_end))}")
    if cycle.code_names:
        extra_keys.append(f"code_names: {_write_list(cycle.code_names)}")
    return f"{{end: {end}, {', '.join(extra_keys)}}}" if extra_keys else end


def _write_vocabulary(document: str, products: Sequence[OwnProduct]) -> str:
    lines = ["values:", "  workload.product:"]
    for product in products:
        aliases = _write_list(product.aliases)
        lines.append(f"    - {{id: {quoted(product.id)}, name: {quoted(product.name)}, aliases: {aliases}, secondary: true}}")
    lines.append("  workload.release:")
    for product in products:
        lines += [
            f"    - family: {quoted(product.id)}",
            f"      name: {quoted(product.name + ' {release}')}",
            f"      listed_in: {quoted(product.file)}",
            f"      document: {document}",
            "      releases:",
            *(f"        - {_write_release(release)}" for release in product.releases),
        ]
    lines.append("derived:")
    for product in products:
        lines += [
            f"  - when: {{workload.release: {{family: {quoted(product.id)}}}}}",
            f"    then: {{workload.product: {quoted(product.id)}}}",
            "    why: the release belongs to this product",
            "    usual: true",
            "    rank: 80",
        ]
    is_listed = _write_condition(products)
    return f"""\
{chr(10).join(lines)}
involved: {is_listed}
makers:
  - {{field: workload.product, when: {is_listed}, issuer: {_ISSUER}}}
endings:
  - {{says: "support for {{workload.release}} ends", clauses: [{document}.within-life-cycle]}}
# No rule answers this, so a date alone makes no cluster supported.
questions:
  - id: product-on-system
    when: {is_listed}
    text: Is {{workload.release|the application}} supported on {{nodes.os.release|this system}}[ with {{cluster.service}}]?
    why: A life cycle says nothing about operating systems and cluster software.
    requires: [workload.release, nodes.os.release]
    life_cycle: false
    rank: 30
"""


def _write_release(release: OwnRelease) -> str:
    until = quoted(release.until) if release.until else "none"
    return f"{{id: {quoted(release.id)}, name: {quoted(release.name)}, ends: {{support: {until}}}}}"


def _write_table(document: str) -> str:
    return f"""\
matrix: {document}.releases
document: {document}
section: releases
words: "{_WORDS}"
unlisted: unknown
unlisted_why: The file may be incomplete, so an unlisted release may still be supported.
columns: [workload.release]
rows_from: {{until: support}}
"""


def _write_clause(document: str, products: Sequence[OwnProduct], retrieved: str) -> str:
    questions = [f"{spell_plainly(product.name)} end of life date" for product in products[:_ASKED_MAX]]
    return f"""\
document: {document}
applies: {_write_condition(products)}
clauses:
  - id: {document}.within-life-cycle
    kind: requirement
    says: The release of the application is within its life cycle.
    section: releases
    words: "{_WORDS}"
    requires: {{in_matrix: {document}.releases}}
    caps: ended
    failed: "Support for {{workload.release}} ended[ on {{end}}]."
    move: Move to a release that is still supported.
    asked: {_write_list(questions)}
    examples:
{_write_examples(document, products, retrieved)}
"""


def _write_examples(document: str, products: Sequence[OwnProduct], retrieved: str) -> str:
    """Return the systems that test the rule, by outcome: on both sides of each end date, and without a stated release."""
    examples: dict[str, list[str]] = {"holds": [], "fails": [], "unknown": [], "not-applicable": [_write_example(retrieved, "other")]}
    releases = [(product, release) for product in products for release in product.releases]
    # Those with an end come first: only they can fail.
    releases.sort(key=lambda pair: pair[1].until is None)
    for product, release in releases[:_EXAMPLES_MAX]:
        if release.until is None:
            examples["holds"].append(_write_example(retrieved, product.id, release.id))
            examples["unknown"].append(_write_example(retrieved, product.id))
            continue
        last_day = reference_to(document, release.id, "support")
        day_after = reference_to(document, release.id, "support", day_after=True)
        examples["holds"].append(_write_example(last_day, product.id, release.id))
        examples["fails"].append(_write_example(day_after, product.id, release.id))
        examples["unknown"] += [_write_example(last_day, product.id), _write_example(day_after, product.id)]
    lines = []
    for outcome, outcome_examples in examples.items():
        if outcome_examples:
            lines += [f"      {outcome}:", *(f"        - {example}" for example in outcome_examples)]
    return "\n".join(lines)


def _write_example(day: str, product: str, release: str = "") -> str:
    release_key = f", release: {quoted(release)}" if release else ""
    return f'{{as_of: "{day}", workload: {{product: {quoted(product)}{release_key}}}}}'


def _write_condition(products: Sequence[OwnProduct]) -> str:
    return f"{{workload.product: {_write_list([product.id for product in products])}}}"


def _write_list(texts: Sequence[str]) -> str:
    return f"[{', '.join(map(quoted, texts))}]"
