"""Converts what is known about a deployment (one cluster or machine) to the JSON that the database stores, and back.

A `Reading` is what was read from the user's files: the facts with their sources, the waivers (a vendor's written exceptions), and the
names of the files. The files themselves are not stored, because they may contain secrets.

>>> from supportable.evidence.plain_values import deployment_from as deployment_with
>>> reading = Reading(deployment_with({}, name="moss"), read=(("moss.yaml", "deployment-file"),), unread=())
>>> evidence_from_json(evidence_to_json(StoredEvidence(reading))).reading.read
(('moss.yaml', 'deployment-file'),)

JSON that earlier versions stored must still load, so all keys that are read with `get` may be missing.
"""

import json
from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple

from supportable.evidence.read import Reading
from supportable.evidence.waiver import waiver_from
from supportable.facts.assembly import merge_observations
from supportable.facts.deployment import Deployment
from supportable.facts.extras import EvidenceExtras
from supportable.facts.fact import (
    ABSENT,
    INFERRED,
    USER_INPUT,
    Fact,
    NodeReport,
    Observation,
    ParsedPhrase,
    Source,
    SourceKind,
    UnclearInput,
    UnclearReason,
    UnreadFile,
)
from supportable.facts.field_names import WORKLOAD_RELEASE
from supportable.facts.namesakes import mark_namesakes
from supportable.facts.programs import Presence, Program
from supportable.facts.snapshot import plain_program, program_from, restore_snapshot, snapshot_of
from supportable.facts.updating import without_foreign_release
from supportable.names import name_of
from supportable.products.applications import write_program
from supportable.serve.identifying.nodes import is_placeholder
from supportable.serve.refusals import Refusal
from supportable.serve.storage import collection_dates

BYTES_MAX = 2_000_000
ITEMS_MAX = 100
"""The limit for one list, such as nodes. Deployments are judged in the server's process, so their size bounds its response time."""
PROGRAMS_MAX = 10_000
FILES_LISTED = 300


class Dispute(NamedTuple):
    """Two values of one field that disagree: one from a source without a date, and one from a report. The fact is then unknown."""

    entered: Observation
    reported: Observation

    def is_behind(self, field: str, fact: Fact) -> bool:
        """Whether this dispute is the reason why a fact is unknown."""
        return field == self.entered.field and fact == merge_observations(self)


class OverruledProgram(NamedTuple):
    """A program of an export or a report that somebody removed, or changed to the `replacement`."""

    program: Program
    replacement: Program | None


class StoredEvidence(NamedTuple):
    """A reading, the fields answered with "nobody knows", and the number of unread files beyond those that the reading lists.

    `chosen_main` is the program that somebody made the main application. `printed_at` is the time of the newest uploaded status.
    """

    reading: Reading
    marked_unknown: tuple[str, ...] = ()
    more_unread: int = 0
    disputes: tuple[Dispute, ...] = ()
    overruled: tuple[OverruledProgram, ...] = ()
    chosen_main: Program | None = None
    printed_at: str | None = None


def has_facts(deployment: Deployment) -> bool:
    """Whether a deployment has any fact."""
    items = [item for listing in deployment.listings.values() for item in listing.items]
    if without_assumed(deployment).facts or deployment.unattributed or deployment.list_running_programs():
        return True
    return any(item.facts or not is_placeholder(item) for item in items)


def without_assumed(deployment: Deployment) -> Deployment:
    """Return a deployment without the facts that were assumed for a question that mentions no cluster, or inferred for a file."""
    assumed = ((Source(USER_INPUT, None, "no cluster"),), (INFERRED,))
    facts = {name: fact for name, fact in deployment.facts.items() if fact.sources not in assumed}
    return deployment.with_own_facts(facts).with_phrases(words for words in deployment.parsed_phrases if words.source != INFERRED)


def with_deployment_name(evidence: StoredEvidence, name: str) -> StoredEvidence:
    """Return the same facts under another deployment name."""
    return evidence._replace(reading=evidence.reading._replace(deployment=evidence.reading.deployment.with_name(name)))


def with_programs(evidence: StoredEvidence, programs: Iterable[Program]) -> StoredEvidence:
    """Return the same facts with exactly these programs."""
    return evidence._replace(reading=evidence.reading._replace(deployment=evidence.reading.deployment.with_programs(programs)))


def with_collected(evidence: StoredEvidence, collected: Iterable[NodeReport]) -> StoredEvidence:
    """Return the same facts with these records of when they were collected."""
    deployment = mark_namesakes(evidence.reading.deployment._replace(collected=tuple(collected)))
    return evidence._replace(reading=evidence.reading._replace(deployment=deployment))


def evidence_to_json(evidence: StoredEvidence) -> str:
    """Return the JSON to store; refuse a deployment that is too large."""
    reading = evidence.reading
    words = [_store_phrase(phrase) for phrase in reading.deployment.parsed_phrases]
    unrecognised = reading.unrecognised[:FILES_LISTED]
    plain: dict[str, object] = {
        "deployment": snapshot_of(reading.deployment),
        "words": words,
        "read": reading.read,
        "unread": reading.unread[:FILES_LISTED],
        "more_unread": evidence.more_unread + len(reading.unread[FILES_LISTED:]),
        "silent": reading.silent,
        "unrecognised": [(entry.field, entry.reason, entry.source, entry.item, entry.typed, entry.is_newer) for entry in unrecognised],
        "waivers": [waiver._asdict() for waiver in reading.waivers],
        "nobody_knows": evidence.marked_unknown,
    }
    optional = {
        "mentioned": _store_observations(reading.asides.mentioned),
        "outsiders": _store_observations(reading.asides.non_member_servers),
        "collected": collection_dates.dates_to_store(reading.deployment),
        "lost": collection_dates.losses_to_store(reading.deployment),
        "set_aside": collection_dates.set_aside_to_store(reading.deployment),
        "machines": collection_dates.machines_to_store(reading.deployment),
        "disputes": _disputes_to_store(evidence),
        "overruled": [[program and plain_program(program) for program in entry] for entry in evidence.overruled],
        "chosen_main": evidence.chosen_main and plain_program(evidence.chosen_main),
        "printed_at": evidence.printed_at,
    }
    plain.update({key: value for key, value in optional.items() if value})
    text = json.dumps(plain, separators=(",", ":"))
    check_size((len(listing.items) for listing in reading.deployment.listings.values()), len(text))
    return text


def has_deployment_file(read: Iterable[tuple[str, str]]) -> bool:
    """Whether a deployment file is among the files that were read. Only such a file has notes."""
    return any(reader == "deployment-file" for _, reader in read)


def _disputes_to_store(evidence: StoredEvidence) -> list[object]:
    """Return the field, value and source of both sides of each dispute that is not settled."""
    deployment = evidence.reading.deployment
    items = [item for listing in deployment.listings.values() for item in listing.items]
    stored: list[object] = []
    for dispute in dict.fromkeys(evidence.disputes):
        field = dispute.entered.field
        facts = (deployment.fact(field), *(item.fact(field) for item in items))
        if any(dispute.is_behind(field, fact) for fact in facts):
            stored.append([(field, None if side.value is ABSENT else side.value, side.source) for side in dispute])
    return stored


def _load_dispute(sides: Iterable[list[Any]]) -> Dispute:
    return Dispute(*(Observation(field, ABSENT if value is None else value, Source(*source)) for field, value, source in sides))


def check_size(lists: Iterable[int], size_bytes: int = 0) -> None:
    """Refuse a deployment that is too large. `lists` has the length of each of its lists, such as its nodes."""
    if size_bytes > BYTES_MAX or max(lists, default=0) > ITEMS_MAX:
        megabytes = BYTES_MAX // 10**6
        message = f"a deployment in the console can have up to {ITEMS_MAX} nodes, changes or contracts, and {megabytes} MB of facts"
        raise Refusal(413, message, "send one cluster at a time, or use `supportable check`; upload many clusters as a fleet")


def evidence_from_json(text: str) -> StoredEvidence:
    """Parse what `evidence_to_json` returned."""
    plain = json.loads(text)
    deployment = restore_snapshot(plain["deployment"])
    written_for = {unread.typed: unread.field for unread in deployment.parsed_phrases}
    words = tuple(_load_phrase(phrase, written_for) for phrase in plain["words"])
    # Up to 0.8.0, the name of a program was also stored among the words.
    as_programs = {(program.name, program.source) for program in deployment.programs}
    words = tuple(phrase for phrase in words if phrase.values or (phrase.typed, phrase.source) not in as_programs)
    # So was each of the instances that an inventory listed.
    instances = [phrase for phrase in words if phrase.source.kind is SourceKind.LISTED_INSTANCE]
    words = tuple(phrase for phrase in words if phrase not in instances)
    converted = (write_program(dict(phrase.values), phrase.source._replace(place=None)) for phrase in instances)
    deployment = deployment.with_programs((*deployment.programs, *converted))
    waivers = tuple(map(waiver_from, plain["waivers"]))
    dates = collection_dates.parse_stored_dates(plain.get("collected", ()))
    losses = collection_dates.parse_stored_losses(plain.get("lost", ()))
    collected = collection_dates.with_set_aside((*dates, *losses), plain.get("set_aside", ()))
    collected = collection_dates.with_machines(collected, plain.get("machines", {}))
    unsettled = (*deployment.unclear_inputs, *collection_dates.parse_configuration_losses(plain.get("lost", ())))
    outsiders, installed = _separate_installed(_load_observations(plain.get("outsiders", ())))
    deployment = deployment.with_programs((*deployment.programs, *installed, *_list_noted_releases(plain)))
    asides = EvidenceExtras(mentioned=_load_observations(plain.get("mentioned", ())), non_member_servers=outsiders)
    read = tuple((file, reader) for file, reader in plain["read"])
    unread = tuple(UnreadFile(*entry) for entry in plain["unread"])
    unrecognised = tuple(_load_unknown_value(*entry) for entry in plain.get("unrecognised", ()))
    deployment = mark_namesakes(deployment._replace(unclear_inputs=unsettled, parsed_phrases=words, collected=collected))
    reading = Reading(
        # Up to 0.8.0, a sentence could give a system the release of another product.
        deployment=without_foreign_release(deployment),
        read=read,
        unread=unread,
        waivers=waivers,
        silent=tuple(plain["silent"]),
        unrecognised=unrecognised,
        asides=asides,
    )
    disputes = tuple(map(_load_dispute, plain.get("disputes", ())))
    overruled = tuple(OverruledProgram(program_from(old), program_from(new) if new else None) for old, new in plain.get("overruled", ()))
    chosen_main = program_from(plain["chosen_main"]) if "chosen_main" in plain else None
    marked_unknown = tuple(plain["nobody_knows"])
    return StoredEvidence(reading, marked_unknown, plain["more_unread"], disputes, overruled, chosen_main, plain.get("printed_at"))


def _list_noted_releases(plain: Mapping[str, Any]) -> list[Program]:
    """Return the releases that the notes of a deployment file named. Up to 0.8.0, each was stored as `... NAME ...`."""
    files = [file for file, reader in plain["read"] if reader == "deployment-file"]
    source = Source(files[0] if files else plain["deployment"]["name"])
    return [Program(note.strip(". "), source, Presence.MENTIONED) for note in plain.get("notes", ())]


def _separate_installed(stored: Iterable[Observation]) -> tuple[tuple[Observation, ...], list[Program]]:
    """Return the servers outside the cluster, and the installed programs, which were stored among them up to 0.8.0."""
    outsiders, installed = [], []
    for entry in stored:
        if entry.source.kind is not SourceKind.INSTALLED_PROGRAM:
            outsiders.append(entry)
        elif entry.field == WORKLOAD_RELEASE:
            source = entry.source._replace(place=None)
            installed.append(Program(name_of(WORKLOAD_RELEASE, entry.value), source, Presence.INSTALLED, node=entry.item or ""))
    return tuple(outsiders), installed


def _store_phrase(phrase: ParsedPhrase) -> list[object]:
    """Return a phrase that the user typed, with what it was taken to mean. JSON's null stands for `ABSENT`."""
    fields = [[name, None if value is ABSENT else value] for name, value in phrase.values]
    stored: list[object] = [phrase.typed, phrase.meaning, fields, phrase.source]
    if phrase.warning:
        stored.append(phrase.warning)
    if phrase.disputed:
        stored.append(phrase.disputed)
    return stored


def _load_phrase(stored: list[Any], written_for: Mapping[str, str]) -> ParsedPhrase:
    """Parse what `_store_phrase` returned. `written_for` has the field for which each unrecognised value was written."""
    words, text, fields, source, *optional = stored
    return ParsedPhrase(
        typed=words,
        meaning=text,
        values=tuple((name, ABSENT if value is None else value) for name, value in fields),
        source=Source(*source),
        field=written_for.get(words, ""),
        warning="".join(optional[:1]),
        disputed="".join(optional[1:]),
    )


def _store_observations(observations: Iterable[Observation]) -> list[object]:
    """Return the values that lines of free text name, but not the text itself."""
    return [(entry.field, entry.value, entry.source, entry.item) for entry in observations if entry.value is not ABSENT]


def _load_observations(listed: Iterable[list[Any]]) -> tuple[Observation, ...]:
    return tuple(Observation(field, value, Source(*source), item) for field, value, source, item in listed)


def _load_unknown_value(field: str, reason: str, source: list[Any], item: str, words: str = "", is_newer: bool = False) -> UnclearInput:
    obstacle = UnclearReason.NEWER_RELEASE if is_newer else UnclearReason.UNKNOWN_VALUE
    return UnclearInput((field,), reason, Source(*source), typed=words, item=item, obstacle=obstacle)
