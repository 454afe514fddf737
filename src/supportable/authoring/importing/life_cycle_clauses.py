"""Writes the YAML file with the clauses (rules) of one imported life cycle. For RHEL, these are:

- `within-life-cycle` and `within-extended-life-phase`, which require that a release is before its end of support, and its final date;
- `additions`, which states that extended support can be bought;
- `not-out`, which states that a release had not come out yet.

The dates are in tables, which a clause reads with `in_matrix`. The clauses for a "workload" (an application) test its one release;
those for an operating system test each node.
"""

from collections.abc import Sequence

from supportable.authoring.importing.life_cycle_examples import examples_of, list_undated_examples
from supportable.authoring.importing.life_cycle_phases import EndRule, has_extended_support, has_release_dates, list_endings
from supportable.authoring.importing.life_cycle_products import Product
from supportable.authoring.importing.life_cycle_tables import ADDED_WORDS, END_WORDS, OUT_WORDS, quoted
from supportable.authoring.importing.life_cycles import OPENEOX, LifeCycle
from supportable.facts.fields import FIELDS
from supportable.policy.tables.required_questions import UNRELEASED

# Sample questions, by which the search finds a clause.
_END_OF_SUPPORT_QUESTIONS = (
    "{} end of life date",
    "Is our old {} version still supported, or EOL?",
    "Until when does {} get security patches?",
)
_EXTENDED_SUPPORT_QUESTIONS = (
    "Can we buy extended support for {} after its end of life?",
    "{} is EOL and we cannot upgrade yet, any paid patches?",
)


def write_clauses(life_cycle: LifeCycle, retrieved: str, day_of_data: str) -> str:
    """Return the file. `retrieved` is the day of the import, and `day_of_data` that on which the dates were current."""
    if life_cycle.product.workload:
        applies = f"{{workload.product: {life_cycle.product.workload}}}"
    else:
        applies = _for_some_node(f"{{nodes.os.release: {_write_release_test(life_cycle)}}}")
    lines = [f"document: {life_cycle.document}", f"applies: {applies}", "clauses:"]
    for ending in list_endings(life_cycle):
        lines += _requirement_lines(life_cycle, ending)
        lines += _example_lines(life_cycle, ending, retrieved, day_of_data)
    if has_extended_support(life_cycle):
        lines += _extended_support_lines(life_cycle)
    if has_release_dates(life_cycle):
        lines += _unreleased_lines(life_cycle)
    return "\n".join(lines) + "\n"


def _write_release_test(life_cycle: LifeCycle) -> str:
    """Return the test for the systems that the clauses apply to. If the data has every release from some on, it includes future ones."""
    listed_releases = [row.release for row in (*life_cycle.rows, *life_cycle.undated)]
    release_field, _ = life_cycle.fields
    family = FIELDS[release_field].family(life_cycle.product.family)
    oldest = next((release for release in family if release in listed_releases), None)
    if life_cycle.origin != OPENEOX and oldest is not None:
        from_oldest_on = family[family.index(oldest) :]
        # `at_least` would leave out a listed release of another family.
        if set(from_oldest_on) == set(listed_releases):
            return f"{{at_least: {oldest}}}"
    return f"[{', '.join(dict.fromkeys(listed_releases))}]"


def _requirement_lines(life_cycle: LifeCycle, ending: EndRule) -> list[str]:
    product = life_cycle.product
    if product.workload:
        says = f"The release of {product.title} is {ending.says}."
        requires = _in_table(life_cycle, ending.table)
    else:
        says = f"Every node runs a release of {product.title} that is {ending.says}."
        requires = _for_every_node(_in_table(life_cycle, ending.table))
    lines = [
        f"  - id: {life_cycle.document}.{ending.clause}",
        "    kind: requirement",
        f"    says: {quoted(says)}",
        "    section: releases",
        f"    words: {quoted(END_WORDS)}",
        "    why: The data gives the end-of-support date; the tier gives the level after that date.",
        f"    requires: {requires}",
        f"    caps: {ending.tier}",
        f"    failed: {quoted(_write_failure_template(life_cycle, ending))}",
        '    move: "Move to a release that is still supported."',
    ]
    if ending.is_end_of_support and life_cycle.origin != OPENEOX:
        lines += _fix_lines(product)
    return lines + _question_lines(_END_OF_SUPPORT_QUESTIONS, product.title)


def _write_failure_template(life_cycle: LifeCycle, ending: EndRule) -> str:
    """Return a template such as `Support for {nodes.os.release}[ {nodes.os.service_pack}] ended[ on {end}].`"""
    release_field, service_pack_field = life_cycle.fields
    subject = "Support" if ending.is_end_of_support else "All support"
    # Newer application releases have no service packs, so it goes in brackets.
    service_pack = f"({{{service_pack_field}}})" if life_cycle.product.workload else f"{{{service_pack_field}}}"
    return f"{subject} for {{{release_field}}}[ {service_pack}] ended[ on {{end}}]."


def _fix_lines(product: Product) -> list[str]:
    """Return the remarks that follow the advice to move to another release."""
    lines = [f"    fix: {quoted(product.fix_remark)}"] if product.fix_remark else []
    if product.fix_remarks_by_condition:
        lines.append("    fix_for:")
        lines += [f"      - {{when: {when}, fix: {quoted(remark)}}}" for when, remark in product.fix_remarks_by_condition.items()]
    return lines


def _example_lines(life_cycle: LifeCycle, ending: EndRule, retrieved: str, day_of_data: str) -> list[str]:
    by_outcome = examples_of(life_cycle._replace(rows=ending.rows), retrieved)
    if ending.is_end_of_support:
        for outcome, example in list_undated_examples(life_cycle, day_of_data):
            by_outcome[outcome].append(example)
    lines = ["    examples:"]
    for outcome, examples in by_outcome.items():
        lines.append(f"      {outcome}:")
        lines += [f"        - {example}" for example in examples]
    return lines


def _extended_support_lines(life_cycle: LifeCycle) -> list[str]:
    product = life_cycle.product
    says = f"{product.extended_support} can be bought for this release during this period, and applies only if it was bought."
    if product.limits:
        says += f" {product.limits}"
    return [
        f"  - id: {life_cycle.document}.additions",
        "    kind: statement",
        f"    says: {quoted(says)}",
        "    section: releases, eoes",
        f"    words: {quoted(ADDED_WORDS)}",
        f"    applies: {_write_sale_condition(life_cycle)}",
        f"    offer: {_write_offer(life_cycle)}",
        "    stance: limited",
        *_question_lines(_EXTENDED_SUPPORT_QUESTIONS, product.title),
    ]


def _write_sale_condition(life_cycle: LifeCycle) -> str:
    """Return the condition under which extended support can be bought."""
    in_period = _in_table(life_cycle, "additions")
    excluded = f"{{any: [{', '.join(life_cycle.product.not_sold)}]}}"
    if not life_cycle.product.workload:
        in_period, excluded = _for_some_node(in_period), _for_some_node(excluded)
    return f"{{all: [{in_period}, {{not: {excluded}}}]}}" if life_cycle.product.not_sold else in_period


def _write_offer(life_cycle: LifeCycle) -> str:
    """Return the offer: extended support `lifts` the failure of `within-life-cycle` if the condition `bought` holds."""
    product = life_cycle.product
    bought = product.bought
    if not product.workload:
        # A node within its life cycle needs no extended support, and one past its end cannot use it.
        is_supported = _in_table(life_cycle, "releases")
        is_extended = f"{{all: [{_in_table(life_cycle, 'additions')}, {product.bought}]}}"
        bought = _for_every_node(f"{{any: [{is_supported}, {is_extended}]}}")
    included = f" included: {product.included}," if product.included else ""
    covers = quoted(product.limits) if product.limits else "unknown"
    lifted = f"{life_cycle.document}.within-life-cycle"
    return f"{{name: {product.extended_support},{included} covers: {covers}, lifts: [{lifted}], bought: {bought}}}"


def _unreleased_lines(life_cycle: LifeCycle) -> list[str]:
    is_unreleased = _in_table(life_cycle, "not-out")
    applies = is_unreleased if life_cycle.product.workload else _for_some_node(is_unreleased)
    noun = "release or service pack" if any(row.service_pack for row in life_cycle.rows) else "release"
    says = f"The life cycle of this {noun} of {life_cycle.product.title} had not begun yet."
    return [
        f"  - id: {life_cycle.document}.not-out",
        "    kind: statement",
        f"    says: {quoted(says)}",
        "    section: releases, releaseDate",
        f"    words: {quoted(OUT_WORDS)}",
        f"    applies: {applies}",
        f"    answers: [{UNRELEASED}]",
    ]


def _question_lines(questions: Sequence[str], title: str) -> list[str]:
    return ["    asked:", *(f"      - {quoted(question.format(title))}" for question in questions)]


def _in_table(life_cycle: LifeCycle, table: str) -> str:
    return f"{{in_matrix: {life_cycle.document}.{table}}}"


def _for_some_node(condition: str) -> str:
    return f"{{some: {{nodes: {condition}}}}}"


def _for_every_node(condition: str) -> str:
    return f"{{every: {{nodes: {condition}}}}}"
