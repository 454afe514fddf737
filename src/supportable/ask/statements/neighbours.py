"""Finds the names that may mean something beside the system, and not the system itself.

- "SQL Server 2019 FCI with a domain controller" need not say that the nodes are domain controllers.
- "SQL Server 2019 FCI on Veritas" may mean that maker's cluster software, or another of its products.

The *statement* (a run of tokens with its facts) of such a name has no facts, only those that it `might` mean.
The answer asks about them if they would fail a rule. A *place* is the index of a token.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from supportable.ask.statements.maker_names import find_end_of_name
from supportable.ask.statements.vendors import vendors_addressed
from supportable.evidence.phrases.choosing import Cues, Span, Statement, choose_phrases, is_clustered
from supportable.evidence.phrases.matching import Fields, Name, Text
from supportable.evidence.phrases.phrase_index import phrases_for
from supportable.facts.component import Component
from supportable.facts.component_tables import Product, product_named, products, products_in
from supportable.facts.field_names import PRODUCT, SERVICE
from supportable.facts.installed_names import InstalledName, unknown_component
from supportable.facts.named_components import Found
from supportable.facts.patterns import lazy_pattern
from supportable.language.phrases import OTHER_THING
from supportable.language.tokens import COMMA, STOP

_DOMAIN_ROLE = "nodes.domain_role"
_BEFORE_A_MACHINE = lazy_pattern(r"(?i)(?:\w|nodes,) $")
_CONTROLLERS = ("domain-controller", "read-only-domain-controller")


def doubt_bare_roles(
    found: Sequence[Statement], names: Sequence[Name], words: str, text: Text, *, cues: Cues, about: Fields
) -> list[Statement]:
    """Return the statements, without the role of a domain controller that is only named beside a cluster or an application."""
    bare = [statement for statement in found if _is_bare_controller(statement, names, words, text)]
    has_application = any(facts.get(PRODUCT, "other") != "other" for facts in (about, *(statement.all_facts for statement in found)))
    if not bare or not (has_application or is_clustered(found, cues, about)):
        return list(found)
    is_settled = any(_DOMAIN_ROLE in statement.fields for statement in found if statement not in bare)
    kept = []
    for statement in found:
        if statement in bare:
            statement = Statement(*statement.span, {}, might={} if is_settled else statement.fields)
        kept.append(statement)
    return kept


def _is_bare_controller(statement: Statement, names: Sequence[Name], words: str, text: Text) -> bool:
    if statement.phrase is not None or statement.fields.get(_DOMAIN_ROLE) not in _CONTROLLERS:
        return False
    is_labelled = all((name.first, name.last) != statement.span for name in names)
    before = words[: text.tokens[statement.first].start]
    # An item without an article is a property of the system, as in a reply. After the nodes, it may continue a list of machines.
    is_property = _is_whole_item(*statement.span, text) and not _BEFORE_A_MACHINE.search(before)
    return not is_labelled and not is_property


def find_bare_makers(words: str, text: Text, about: Fields) -> list[Statement]:
    """Return a statement for each maker's name that need not mean its cluster software here. The packs mark these as `other-thing`."""
    names = [name for name in text.names if _is_cluster_software(name)]
    names = [name for name in names if not _is_in_product(name, words, text)]
    marked = dict(_find_marked_names(names, words, text, about))
    in_use = {about.get(SERVICE), *(name.meanings[0][SERVICE] for name in names if name.first not in marked)}
    statements = []
    for place, (first, last) in marked.items():
        # The cluster software that the maker's name usually stands for.
        usual = product_named(text.tokens[place].text)
        if usual is None:
            continue
        is_in_use = usual.fact[SERVICE] in in_use
        if is_in_use and text.name_at[place].has_release:
            continue
        is_repetition = is_in_use and last == first + 1
        if is_repetition or _names_other_product(usual.maker, place, words, text):
            statements.append(Statement(first, last, {}))
        else:
            component = InstalledName(_unnamed_product(usual.maker))
            statements.append(Statement(first, last, {}, component=component, might=usual.fact))
    return statements


def list_products_meant(component: Component) -> list[Product]:
    """Return the products that a component may be if only its maker was named."""
    if not component.maker or component.product != _unnamed_product(component.maker).component.product:
        return []
    return [product for product in products() if product.maker == component.maker]


def _unnamed_product(maker: str) -> Found:
    return unknown_component(f"{maker} software", maker)


def _find_marked_names(names: Sequence[Name], words: str, text: Text, about: Fields) -> Iterator[tuple[int, Span]]:
    """Yield the place of each name that stands alone and that a pack marks as `other-thing`, with the span of the marked words."""
    places = {name.first for name in names if _stands_alone(name, words, text)}
    phrases = phrases_for("phrases", text.stems) if places else ()
    marking = [phrase for phrase in phrases if phrase.cue == OTHER_THING]
    templates = [template for phrase in marking for template in phrase.say]
    if all(places.isdisjoint(match.taken) for template in templates for match in text.matches(template)):
        # Most texts end here, before the costly choice of phrases.
        return
    _, cues, _ = choose_phrases(text, [phrase for phrase in phrases if not (phrase.reads_as or phrase.release_of)], about)
    for place in sorted(places):
        spans = [(first, last) for first, last in cues.get(OTHER_THING, ()) if first <= place < last]
        if not spans:
            continue
        first, last = max(spans, key=lambda span: span[1] - span[0])
        end = text.tokens[place].end
        begins_unknown_name = last == place + 1 and find_end_of_name(words, text, end, len(words)) > end
        if not begins_unknown_name:
            yield place, (first, max(last, text.name_at[place].last))


def _stands_alone(name: Name, words: str, text: Text) -> bool:
    """Return whether a name is one word, apart from a version, and not the vendor that the question addresses."""
    token = text.tokens[name.first]
    is_one_word = all(later.text[0].isdecimal() for later in text.tokens[name.first + 1 : name.last])
    return is_one_word and (token.start, token.end) not in vendors_addressed(words)


def _is_cluster_software(name: Name) -> bool:
    return name.meanings[0].keys() - {"cluster.version"} == {SERVICE}


def _is_in_product(name: Name, words: str, text: Text) -> bool:
    return any(start <= text.tokens[name.first].start < end for start, end, _ in products_in(words))


def _names_other_product(maker: str, place: int, words: str, text: Text) -> bool:
    """Return whether the text also names a product of the maker. If the maker follows `on`, that has to be an item of its own."""
    is_platform = place > 0 and text.tokens[place - 1].text == "on"
    for start, end, product in products_in(words):
        span = text.span(start, end)
        if not span or product.maker != maker:
            continue
        if not is_platform or _is_whole_item(*span, text):
            return True
    return False


def _is_whole_item(first: int, last: int, text: Text) -> bool:
    """Return whether some tokens stand by themselves, as a reply does."""
    around = (*text.tokens[first - 1 : first], *text.tokens[last : last + 1])
    return all(token.stem in (COMMA, STOP) for token in around)
