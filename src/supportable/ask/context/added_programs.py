"""Takes the further programs out of a text, so that the rest can be read as a text about one application.

>>> rest, programs = separate_programs("PostgreSQL 12 and SQL Server 2019 on RHEL 9, which also runs Tomcat 9", known_facts={})
>>> rest, [program.name for program in programs]
('SQL Server 2019 on RHEL 9', ['PostgreSQL 12', 'Tomcat 9'])

The text *describes* one application, here PostgreSQL 12. Other names *run* if a *wording* says so: "and ...", "which also runs ...".
Those are taken out, and the *main* application, which a file with the same names would have, takes the place of the described one.
A release in any other words stays in the text. `known_facts` is what is already known of the system, for example from files.
"""

import re
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from supportable.ask.statements.extracting import TextReading, read_statements
from supportable.ask.statements.feature_names import is_known_name
from supportable.ask.text.posts import is_asking, sentences_of
from supportable.ask.text.text_form import opens_a_question
from supportable.evidence.phrases.choosing import RELEASES, Statement, is_clustered
from supportable.evidence.phrases.idioms import blank_spans
from supportable.evidence.phrases.matching import Fields
from supportable.facts.fact import USER_INPUT, Source
from supportable.facts.field_names import ORDINARY_PARTS, OS_RELEASE, TOPOLOGY, WORKLOAD_PRODUCT, WORKLOAD_RELEASE
from supportable.facts.programs import Presence, Program
from supportable.language.phrases import CLUSTER, END_OF_SUPPORT, MOST_NODES, WHICH
from supportable.language.words import is_filler_word
from supportable.names.written import OTHER
from supportable.products import applications, sentences
from supportable.products.catalogue import Kind, Product, find_release
from supportable.products.find import find_generated_releases, find_present, find_releases
from supportable.products.moves import names_move
from supportable.products.presence import Span

NAMES_MAX = 30
"""Further names stay in the text, because each takes some milliseconds."""
_REST_OF_NAME = re.compile(r"(?i)(?: (?:edition|release \d|service pack \d|u\d[a-z]?\b))+")
_ALTERNATIVE = re.compile(r"(?i) or |(?: and |/)\d")


class _Name(NamedTuple):
    """The name of a program in a text."""

    words: str
    span: Span
    product: Product | None
    """`None` if we do not know it."""

    @property
    def has_rules(self) -> bool:
        """Whether it can be the main application."""
        return self.product is not None and self.product.has_rules and Kind.ROLE not in self.product.kinds


def separate_programs(text: str, known_facts: Fields) -> tuple[str, list[Program]]:
    """Return a text that names only the main application, and the programs beside that."""
    asked = sentences.find_asked_name(text)
    release = find_release(asked, is_software=True) if asked else None
    if release and not release.product.has_rules and not find_releases(text):
        # Only in a question about its end is an ordinary word a program: "When does Node 16 end?"
        return "", [_make_program(release.name)]
    names = sorted(_find_names(text), key=lambda name: name.span)[:NAMES_MAX]
    has_only_main = len(names) == 1 and names[0].has_rules and not known_facts and not sentences.is_adding(text)
    if not names or has_only_main:
        return text, []
    reading = read_statements(text, known_facts)
    if WHICH in reading.cues or MOST_NODES in reading.cues:
        return text, []  # Such a look-up is about one application.

    described, running = _sort_names(text, names, reading)
    to_remove, mentioned = dict(running), []
    for name in names:
        if not _is_setting_or_part(name, reading):
            continue
        # Rules apply to Veeam and to the .NET of Exchange, so these stay in the text. None applies to an ordinary part.
        if ORDINARY_PARTS not in _list_statements(reading, name)[0].fields:
            to_remove.pop(name, None)
        # The packs have read "backed up by Veeam 11", so no unread word would bring up its end.
        if name not in running and not sentences.is_denied(text, name.span[0]):
            mentioned.append(_make_program(name.words, Presence.MENTIONED))
    rest, main = _remove_programs(text, described, to_remove, known_facts)
    programs = [_make_program(name.words) for name in names if name in (described, *running) and name.words != main]
    return rest, [*programs, *mentioned]


def speaks_of_cluster(text: str, programs: Sequence[Program]) -> bool:
    """Return whether the text from which programs were taken says that the system is a cluster, as in "The nodes also run ..."."""
    for program in programs:
        text = text.replace(program.name, "")
    return CLUSTER in read_statements(sentences.close_gaps(text)).cues


def is_unknown_program(name: str) -> bool:
    """Return whether a name means nothing to us, unlike `Hyper-V`, `Veeam`, `IIS` and `AIX 7.3`."""
    # The version may look like another product's: `WebLogic 12c`.
    words = [word for word in name.split() if not word[0].isdigit()]
    if all(map(is_filler_word, words)) or find_releases(name) or is_known_name(name):
        return False
    return not read_statements(" ".join(["with", *words]), {WORKLOAD_PRODUCT: OTHER}).statements


def _find_names(text: str) -> Iterator[_Name]:
    """Yield the releases of applications that may be there, and the unknown names that are said to be programs."""
    text = text.rstrip(".")
    for mention in find_present(text):
        if mention.release.product.kinds.isdisjoint((Kind.OPERATING_SYSTEM, Kind.HYPERVISOR)):
            start, end = mention.span
            rest = _REST_OF_NAME.match(text, end)
            more = rest[0] if rest else ""
            yield _Name(mention.name + more, (start, end + len(more)), mention.release.product)
    without_releases = blank_spans(text, [mention.span for mention in find_releases(text)])
    generated = [_Name(mention.name, mention.span, mention.release.product) for mention in find_generated_releases(without_releases)]
    if generated:
        # What the packs read keeps its meaning, such as the store in "Patroni with etcd v3".
        reading = read_statements(text)
        generated = [name for name in generated if not reading.explained.issuperset(_find_tokens(reading, name))]
    yield from generated
    for start, end in sentences.locate_other_programs(blank_spans(without_releases, [name.span for name in generated])):
        if is_unknown_program(text[start:end]):
            yield _Name(text[start:end], (start, end), None)


def _sort_names(text: str, names: Sequence[_Name], reading: TextReading) -> tuple[_Name | None, dict[_Name, Span]]:
    """Return the application that the text describes, and the other names that run, each with its wording."""
    known_product = reading.known_facts.get(WORKLOAD_PRODUCT, OTHER)
    described, running = None, {}
    for name in names:
        wording = _find_wording(text, name, reading)
        is_added = wording is not None and sentences.is_adding(text[slice(*wording)])
        may_be_described = name.has_rules and not is_added
        if may_be_described and described is None:
            # Of a SQL Server, "It runs PostgreSQL 16" names a second program, whereas "It runs SQL Server 2019" corrects the release.
            if wording is None or known_product in (OTHER, _read_product(name.words)):
                described = name
                continue
        elif may_be_described and described:
            sentence = _find_sentence(text, name)
            if is_asking(sentence) and sentence != _find_sentence(text, described):
                return described, {}  # "We have A and B. Is C supported?" asks about another system.
            if described.product == name.product and not _is_further_instance(text, name, reading):
                continue
        if wording:
            running[name] = wording
    return described, running


def _find_wording(text: str, name: _Name, reading: TextReading) -> Span | None:
    """Return where a name stands together with the words which say that it runs on the system, if any do."""
    if not name.has_rules and (upgrade := sentences.find_asked_upgrade(text, name.span)):
        return upgrade
    start, end = sentences.find_lead(text, name.span), sentences.find_trail(text, name.span[1])
    if end is None:
        end = _find_end_before_system(text, name, reading)
    if start is None or end is None:
        return None
    is_added = sentences.is_adding(text[start:end])
    if not is_added and _is_hypothetical(_find_sentence(text, name), reading):
        return None
    return None if _is_fact_of_system(text, name, reading) else (start, end)


def _find_end_before_system(text: str, name: _Name, reading: TextReading) -> int | None:
    """Return the end of a name if the same system follows it: "A and B on RHEL 9", but not "A on RHEL 9 and B on RHEL 8"."""
    end = name.span[1]
    # The words that were read may be longer than the text, so the place is counted from the end.
    position = len(reading.words) - len(text) + sentences.find_next_part(text, end)
    offsets = [(statement, *reading.text.offsets(*statement.span)) for statement in reading.statements]
    following = next((statement for statement, start, _ in offsets if start == position), None)
    if following is None or WORKLOAD_RELEASE in following.fields:
        return None
    has_earlier_os = any(OS_RELEASE in statement.fields for statement, _, stop in offsets if stop < position)
    return None if has_earlier_os and OS_RELEASE in following.fields else end


def _is_hypothetical(sentence: str, reading: TextReading) -> bool:
    """Return whether a sentence tells of a move, or asks for a rule: "Can I run A and B on one server?"."""
    asks_for_support = "support" in sentence.lower() or END_OF_SUPPORT in reading.cues
    return names_move(sentence) or (_is_question(sentence) and not asks_for_support)


def _is_fact_of_system(text: str, name: _Name, reading: TextReading) -> bool:
    """Return whether a pack reads a name with its wording: "also runs SQL Server 2022 FCI" of a DAG, or "alongside Exchange 2013"."""
    is_second_release = name.has_rules and sum(mention.release.product == name.product for mention in find_releases(text)) > 1
    if not is_second_release and TOPOLOGY not in applications.read_application(name.words):
        return False
    phrases = [found for found in _list_statements(reading, name) if found.phrase or WORKLOAD_RELEASE not in found.fields]
    return any(f" {name.words}" in reading.written(*phrase.span) for phrase in phrases)


def _is_further_instance(text: str, name: _Name, reading: TextReading) -> bool:
    """Return whether a second release of the application runs beside the first. A question asks about each, and nodes may differ."""
    # The packs read "SQL Server 2019 and 2022" and "side by side with SQL Server 2019" themselves.
    is_left_to_packs = text[slice(*name.span)] != name.words or text.endswith(" with ", 0, name.span[0])
    return not (is_left_to_packs or _is_question(_find_sentence(text, name)) or is_clustered(reading.statements, reading.cues))


def _is_setting_or_part(name: _Name, reading: TextReading) -> bool:
    """Return whether the packs read all of a dated program's name as something else than a release of theirs."""
    if name.product is None or name.has_rules:
        return False
    statements = _list_statements(reading, name)
    if Kind.APPLIANCE in name.product.kinds and all(other in statements for other in reading.statements if other.fields):
        return False  # In "Is vCenter 8 supported?", there is no other system whose platform it could be.
    has_other_meaning = any(statement.fields.keys().isdisjoint(RELEASES) for statement in statements)
    return has_other_meaning and reading.explained.issuperset(_find_tokens(reading, name))


def _remove_programs(text: str, described: _Name | None, running: dict[_Name, Span], known_facts: Fields) -> tuple[str, str | None]:
    """Return the text without the programs, and the main application. That takes the place of the `described` one."""
    spans = {described: described.span, **running} if described else running
    with_rules = [name for name in spans if name.has_rules]
    remainder = read_statements(sentences.close_gaps(blank_spans(text, list(spans.values()))), known_facts)
    facts = {field: value for statement in remainder.statements for field, value in statement.all_facts.items()}
    has_application = known_facts.get(WORKLOAD_PRODUCT, OTHER) != OTHER or WORKLOAD_PRODUCT in facts or TOPOLOGY in facts
    if with_rules and not described and not has_application:
        described = with_rules[0]  # "RHEL 9 cluster that also runs PostgreSQL 12"
    rest = blank_spans(text, [span for name, span in running.items() if name != described])
    if described is None:
        return sentences.close_gaps(rest), None

    start, end = described.span
    # An edition, a target or "or 13" belongs to the application that the text describes, which then stays.
    has_more_words = not facts.keys().isdisjoint(applications.PROGRAM_FIELDS) or names_move(text) or _ALTERNATIVE.match(text, end)
    main = described.words
    if len(with_rules) > 1 and not has_more_words:
        main = _choose_main([name.words for name in with_rules], facts, known_facts)
    return sentences.close_gaps(rest[:start] + main + rest[end:]), main


def _choose_main(names: list[str], facts: Fields, known_facts: Fields) -> str:
    """Return the release of the known system's own product, or else that of the application which a file would make the main one."""
    for name in names:
        if _read_product(name) == known_facts.get(WORKLOAD_PRODUCT):
            return name
    chosen = applications.choose_main(names, {field: facts[field] for field in applications.DESIGN_FIELDS if field in facts})
    return next(name for name in names if applications.read_application(name) == chosen)


def _read_product(name: str) -> object:
    return applications.read_application(name).get(WORKLOAD_PRODUCT)


def _is_question(sentence: str) -> bool:
    return is_asking(sentence) or opens_a_question(sentence)


def _find_sentence(text: str, name: _Name) -> str:
    return sentences_of(text[: name.span[0]])[-1] + sentences_of(text[name.span[0] :])[0]


def _find_tokens(reading: TextReading, name: _Name) -> range:
    start = reading.words.find(name.words)
    return reading.text.places(start, start + len(name.words)) if start >= 0 else range(0)


def _list_statements(reading: TextReading, name: _Name) -> list[Statement]:
    tokens = _find_tokens(reading, name)
    return [statement for statement in reading.statements if statement.first < tokens.stop and tokens.start < statement.last]


def _make_program(name: str, presence: Presence = Presence.RUNNING) -> Program:
    return Program(name, Source(USER_INPUT, None, name), presence)
