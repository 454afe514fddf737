"""What the look-ups in this package share: a catalogue of all rules by id, and the product or vendor that a user's words name.

A rule is also called a clause, a vendor an issuer, and a pack holds one vendor's clauses on one subject. The catalogue has the clauses
of all dates. `find_named_product` turns "Exchange 2019" into a product with the values `exchange-server` and `2019`, "Exchange" into
one with every release, and "Microsoft" into one that has only an issuer. "Tomcat 9" has no rules, and becomes one with a `program`.
"""

from collections.abc import Collection, Mapping, Sequence
from typing import NamedTuple

from supportable.ask.replying.replies import ADD_DATES
from supportable.errors import UsageError, nearest
from supportable.facts.conditions import Is, Order, Present, holds
from supportable.facts.fact import Absence, Value
from supportable.facts.field_names import WORKLOAD_PRODUCT, WORKLOAD_RELEASE
from supportable.facts.fields import FIELDS
from supportable.facts.truth import TRUE
from supportable.names import issuer_called, name_of, parse_names
from supportable.policy.engine.clauses import Clause, Pack, TopicRule, fields_read
from supportable.products.catalogue import Product, Release, find_generated_product, find_product, find_release
from supportable.products.find import find_releases
from supportable.search.entries import IndexedRule
from supportable.search.index import Index
from supportable.search.scope import SCOPE_FIELDS, compare_scope, values_of

_UNKNOWN_HINT = f"{ADD_DATES} `supportable search` finds rules that mention it"


class CatalogueEntry(NamedTuple):
    """A clause with its pack, what search shows of it, its rules about topics, and the fields and topics that all these read."""

    clause: Clause
    pack: Pack
    indexed: IndexedRule
    topic_rules: tuple[TopicRule, ...]
    fields: tuple[str, ...]


RuleCatalogue = Mapping[str, CatalogueEntry]


def build_catalogue(packs: Sequence[Pack], index: Index) -> RuleCatalogue:
    """Return the clauses of whole packs by id."""
    numbers = index.numbers(clause.id for pack in packs for clause in pack.clauses)
    entries = {entry.rule.clause: entry for entry in index.entries(numbers).values()}
    catalogue = {}
    for pack in packs:
        topic_rules_of: dict[str, list[TopicRule]] = {}
        for rule in pack.topic_rules:
            topic_rules_of.setdefault(rule.part_of, []).append(rule)
        for clause in pack.clauses:
            rules = tuple(topic_rules_of.get(clause.id, ()))
            fields = (*fields_read(clause, pack.matrices), *(topic for rule in rules for topic in rule.required_topics))
            catalogue[clause.id] = CatalogueEntry(clause, pack, entries[clause.id], rules, tuple(dict.fromkeys(fields)))
    return catalogue


class NamedProduct(NamedTuple):
    """A vendor, or the `values` by field that a product name may mean; a name without a release stands for every release."""

    values: Mapping[str, tuple[Value, ...]]
    issuer: str = ""
    program: Product | Release | None = None
    """What it is in the table of programs, if that has its dates."""

    @property
    def names(self) -> dict[str, list[str]]:
        """The values that are names, as search compares them with the scope of a rule."""
        return {field: list(map(str, values)) for field, values in self.values.items() if field in SCOPE_FIELDS}

    def meets(self, test: Is | Order | Present) -> bool | None:
        """Return whether a test holds for one of the values; `None` for a test of another field."""
        if test.field not in self.values:
            return None
        return any(holds(test, value) is TRUE for value in self.values[test.field])

    def is_subject_of(self, entry: CatalogueEntry) -> bool:
        """Return whether a rule is written for this product, or by this vendor."""
        if self.issuer:
            return entry.pack.issuer == self.issuer
        fit = compare_scope(entry.indexed.scope, self.names)
        return bool(fit.matched_fields) and fit.applies is not False


def find_named_product(text: str, catalogue: RuleCatalogue) -> NamedProduct:
    """Return the product, with its release if any, or the vendor that words name; raise `UsageError` with the nearest names."""
    issuers = {entry.pack.issuer for entry in catalogue.values()}
    parsed = parse_names(text)
    # A mention has one meaning. Of an ambiguous name, all meanings count.
    meanings: list[Mapping[str, Value | Absence]] = [mention.fields for mention in parsed.mentions]
    for ambiguity in parsed.ambiguities:
        meanings += ambiguity.meanings
    # Of the facts that a release implies, only the product counts. The others would match the rules of other products.
    meanings.append({field: value for field, value in parsed.fields.items() if field in (WORKLOAD_PRODUCT, "nodes.hypervisor")})
    values = _values_by_field(meanings)
    issuer = issuer_called(text)
    has_unknown_words = bool(parsed.unread_spans)
    is_product_name = bool(parsed.mentions) and not has_unknown_words
    if issuer in issuers and not is_product_name:
        return NamedProduct({}, issuer)
    release = find_release(text, is_software=True)
    product = release.product if release else find_product(text)
    if product and not product.has_rules:
        return NamedProduct({}, program=release or product)
    for mention in find_releases(text):
        if not mention.release.product.has_rules and values and mention.name in text:  # "Tomcat 9 on RHEL 9"
            return find_named_product(text.replace(mention.name, ""), catalogue)._replace(program=mention.release)
    if not values or has_unknown_words:
        if generated := find_generated_product(text):
            return NamedProduct({}, program=generated)
        raise _unknown_product_error(text, values, issuers)
    return NamedProduct(values)


def _values_by_field(meanings: Sequence[Mapping[str, Value | Absence]]) -> dict[str, tuple[Value, ...]]:
    """Collect the distinct values of each field. An application without a release gets all its releases."""
    values: dict[str, list[Value]] = {}
    for meaning in meanings:
        for field, value in meaning.items():
            if not isinstance(value, Absence | bool):
                values.setdefault(field, []).append(value)
    all_releases: list[Value] = []
    for product in values.get(WORKLOAD_PRODUCT, ()):
        all_releases += FIELDS[WORKLOAD_RELEASE].family(str(product))
    if all_releases:
        values.setdefault(WORKLOAD_RELEASE, all_releases)
    return {field: tuple(dict.fromkeys(field_values)) for field, field_values in values.items()}


def _unknown_product_error(text: str, recognised_values: Mapping[str, Collection[Value]], issuers: Collection[str]) -> UsageError:
    names = [name_of(field, value) for field in SCOPE_FIELDS for value in FIELDS[field].values]
    suggestion = nearest(text, (*names, *issuers))
    recognised_names = [name_of(field, value) for field, values in recognised_values.items() for value in values]
    hint = f"did you mean `{suggestion}`? " if suggestion else ""
    hint += f"Recognised: {', '.join(recognised_names[-8:])}. " if recognised_names else ""
    return UsageError(f"we have no dates for `{text}`", hint=f"{hint}{_UNKNOWN_HINT}")


def singles_out(test: Is | Order | Present, product: NamedProduct) -> bool:
    """Return whether a test singles out the product. One that more than half of a field's named values pass does not."""
    field = FIELDS[test.field]
    if not product.meets(test):
        return False
    return field.kind != "name" or len(values_of(test)) * 2 <= len(field.values)
