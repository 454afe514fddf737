"""Finds what a mail from support asks of the customer, such as removing a product or turning to another vendor.

`guess_demand` goes by key words, so the clauses that only sound like a demand are dropped first. `_may_demand` drops:

1. a promise of help: "we will help you in the meantime";
2. a report of support's own test: "we tried to reproduce it";
3. an aside: "refer to this article";
4. a waiver: "you need not uninstall it".

Words are looked up in the named lists of `support_words`: `categories_of(word)` gives the names of the lists that have a word, such as
"remove" or "negation", and `categories_in(words)` those of several words.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from itertools import dropwhile, pairwise, takewhile

from supportable.ask.demands.kinds import Demand, guess_demand, takes_product
from supportable.ask.demands.named_products import find_components
from supportable.ask.demands.support_words import categories_in, categories_of
from supportable.ask.text.posts import sentences_of
from supportable.evidence.phrases.idioms import text_of
from supportable.search.query import words_of

_CLAUSE_START = re.compile(r"(?i)(?<=[,;:])(?=\s)|(?=\s(?:and|but|so)\s)")
_CONTRACTED_NOT = re.compile(r"(?i)n['\u2019]t\b")
_DEMAND_LISTS = frozenset(("remove", "reproduce", "refer", "refuse", "update", "turn-to"))
# What may stand between a negation and its verb: "we are not asking you to remove it".
_LINKING_LISTS = frozenset(("filler", "must", "tell", "required"))
_LINKING_WORDS = frozenset(("you", "able", "yet", "been", "going", "asking", "longer", "reason", "recommend", "hesitate"))
# What may stand between "we" and "reproduce".
_BEFORE_OWN_TEST = frozenset(("tried", "failed", "was", "were", "have", "did", "able", "been"))
_AT_THE_SAME_TIME = frozenset(("meantime", "meanwhile", "regardless", "parallel"))
_DOCUMENTS = frozenset(("article", "articles", "link", "links", "document", "documentation"))
# These end the name of a product: "remove the agent from both nodes".
_AFTER_OBJECT = frozenset(("and", "so", "from", "on", "in", "for", "before", "about"))
_PLATFORMS = frozenset(("cluster.service", "nodes.hypervisor", "nodes.cloud"))


def demand_made(text: str) -> Demand | None:
    """Return the kind of demand that the words of a mail suggest.

    >>> str(demand_made("You need not uninstall it, and we will continue to help. Please disable it."))
    'remove'
    """
    demand_text = demanding_clauses(text)
    demand = guess_demand(demand_text)
    if demand in (None, Demand.REFUSE, Demand.UPDATE) and any(map(_sends_to_maker, sentences_of(demand_text))):
        return Demand.REFER
    return demand


def demanding_clauses(text: str) -> str:
    """Return a text without the clauses that waive a demand, report a test of support, promise help in any case, or are asides."""
    sentences = ("".join(filter(_may_demand, _CLAUSE_START.split(sentence))).strip(" ,;:") for sentence in sentences_of(text))
    return join_as_sentences(sentences)


def join_as_sentences(texts: Iterable[str]) -> str:
    """Join the texts that are not empty, with a full stop after each that lacks a final mark."""
    return " ".join(text if text[-1] in ".?!" else f"{text}." for text in filter(None, texts))


def leaves_product_open(demands: str) -> bool:
    """Whether demands speak of their product only in general words, if at all.

    >>> [leaves_product_open(text) for text in ("Uninstall and reboot.", "Remove the software.", "Remove the backup agent.")]
    [True, True, False]
    """
    for sentence in sentences_of(demands):
        words = words_of(sentence)
        for position in (position for position, word in enumerate(words) if takes_product(word)):
            product_words = list(takewhile(lambda word: word not in _AFTER_OBJECT, words[position + 1 :]))
            if words[position].endswith("ed"):
                product_words += words[:position]  # "The agent must be removed."
            # A word that is in no list is taken to describe a particular product.
            if not all(map(categories_of, product_words)):
                return False
    return True


def without_lab_platform(text: str) -> str:
    """Return a text without the cluster service and the hypervisor on which support ran its own test."""
    clauses = (clause for sentence in sentences_of(text) for clause in _CLAUSE_START.split(f" {sentence}"))
    return "".join(_without_platform(clause) if _reports_test(_words_of_clause(clause)) else clause for clause in clauses).strip()


def _without_platform(clause: str) -> str:
    """Replace each name of a platform with ";", unless a word such as "your" shows that it is the customer's."""
    text = text_of(clause)
    # From the end, so that the offsets of the other names stay valid.
    for name in sorted(text.names, key=lambda name: -name.first):
        start, end = text.tokens[name.first].start, text.tokens[name.last - 1].end
        is_customers = not {"without", "you", "your"}.isdisjoint(words_of(clause[:start])[-4:])
        if not is_customers and not _PLATFORMS.isdisjoint(name.meanings[0]):
            clause = f"{clause[:start]};{clause[end:]}"
    return clause


def _words_of_clause(clause: str) -> list[str]:
    return words_of(_CONTRACTED_NOT.sub(" not", clause))


def _may_demand(clause: str) -> bool:
    words = _words_of_clause(clause)
    lists = categories_in(words)
    promises_help = "help" in lists and lists.isdisjoint({"negation", *_DEMAND_LISTS}) and not _AT_THE_SAME_TIME.isdisjoint(words)
    if promises_help or _reports_test(words) or _is_aside(words):
        return False
    first_verb = next(_split_at_listed_words(words, _DEMAND_LISTS), None)
    return first_verb is None or not _is_waived(*first_verb)


def _is_aside(words: Sequence[str]) -> bool:
    """Whether a clause only sounds like a demand: "if it reproduces", "if that does not help", "refer to this article"."""
    lists = categories_in(words)
    demands = lists & _DEMAND_LISTS
    if demands == {"refer"}:
        return ("refer", "to") in pairwise(words) and not _DOCUMENTS.isdisjoint(words)
    is_condition = not {"if", "when"}.isdisjoint(words[:1])
    # "If you cannot reproduce it" and "if it reproduces without the agent" do ask for a test.
    sets_task = "without" in words or ("you" in words and "negation" in lists)
    # Without a comma, the clause includes what support will do.
    if not is_condition or sets_task or "we" in words[2:]:
        return False
    return demands == {"reproduce"} or (not demands and "negation" in lists)


def _split_at_listed_words(words: Sequence[str], lists: frozenset[str]) -> Iterator[tuple[Sequence[str], Sequence[str]]]:
    """Yield the words before and after each word that is in one of the `lists`.

    Stop at a condition, in which a negation waives nothing: "if you do not remove it" demands the removal.
    """
    for position, word in enumerate(words):
        if word in ("if", "unless", "until", "why"):
            return
        if categories_of(word) & lists:
            yield words[:position], words[position + 1 :]


def _is_waived(before: Sequence[str], after: Sequence[str]) -> bool:
    """Whether a verb is negated, as in "no need to remove it" and "removing it is not required"."""
    nearest_first = list(dropwhile(lambda word: word in _LINKING_WORDS or categories_of(word) & _LINKING_LISTS, reversed(before)))
    if nearest_first and _negates(nearest_first[0]):
        # "You have not removed it" is a reminder.
        return {"have", "has", "did"}.isdisjoint(nearest_first[1:2])
    # Otherwise the verb must be the subject of a later "not required".
    from_negation = list(dropwhile(lambda word: not _negates(word), after))
    is_subject = all("filler" in categories_of(word) for word in before if word not in ("and", "but", "so"))
    is_not_required = "required" in categories_in(from_negation[1:3])
    return is_subject and is_not_required and {"if", "that", "which"}.isdisjoint(after[: -len(from_negation)])


def _negates(word: str) -> bool:
    return word in ("never", "nothing", "nichts") or "negation" in categories_of(word)


def _reports_test(words: Sequence[str]) -> bool:
    """Whether support speaks of its own reproduction, as in "we tried to reproduce it" and "it could not be reproduced"."""
    for before, _ in _split_at_listed_words(words, frozenset(("reproduce",))):
        unlisted = (word for word in reversed(before) if not categories_of(word) & {"filler", "negation", "may", "will"})
        subject = next((word for word in unlisted if word not in _BEFORE_OWN_TEST), "")
        is_passive = "be" in before[-1:] and any(map(_negates, before[-2:]))
        return subject in ("we", "i", "team") or is_passive
    return False


def _sends_to_maker(sentence: str) -> bool:
    """Whether a sentence sends the customer to the maker of a cluster service or a hypervisor, which `guess_demand` does not know."""
    words = sentence.split()
    if "turn-to" not in categories_in(words_of(sentence)):
        return False
    for position, word in enumerate(words[:-1]):
        if word.lower() in ("to", "with") or {"turn-to", "engage"} <= categories_of(word):
            name = words[position + 1].rstrip(".,;?!")
            makers = [component.maker for component in find_components(name)] if name[:1].isupper() else []
            if any(makers):
                return True
    return False
