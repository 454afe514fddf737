"""Finds the clauses of a request that set a limit, and what each of them means as an option of `plan`.

"must last until 2030" is `--until 2030-12-31`. For SQL Server 2017, "nothing later than SQL Server 2022" allows 2019 and 2022.
A limit whose meaning is not certain is unread, and is quoted with the option that probably states it.
"""

import re
from enum import Enum
from typing import NamedTuple

from supportable.ask.deployments.reading import parse
from supportable.change.applying import node_views
from supportable.change.plan_request.finding_releases import list_releases
from supportable.change.plan_request.named_releases import LevelValues
from supportable.change.plan_request.targets import list_new_values
from supportable.facts.deployment import Deployment
from supportable.facts.field_names import HYPERVISOR, HYPERVISOR_VERSION, OS_RELEASE, WORKLOAD_RELEASE
from supportable.facts.fields import FIELDS
from supportable.facts.scopes import KnownValues
from supportable.names import name_of
from supportable.plan.model.option_values import parse_field_name
from supportable.plan.model.program_limits import find_named_programs, name_product
from supportable.plan.schedule.limits import ANY_FIELD, Limits, UnreadLimit
from supportable.products.main_application import make_main, read_program
from supportable.upgrades.releases import RELEASE_FIELD_OF, release_name, releases_between

_NOT = r"(?:cannot|can ?not|can't|must not|may not|won't|will not|do not|don't)(?: want to)?"
_MACHINES = r"(?:hardware|servers?|machines?|hosts|cluster|nodes)"
_BETWEEN_CLAUSES = re.compile(r"(?i)([,;:.?!] (?:but |and )?| but | because | and (?=we |our |the |it )| \(|\))")
_YEAR = re.compile(r"\b20\d\d\b")
_GENERAL_NAMES = {
    "os": OS_RELEASE,
    "system": OS_RELEASE,
    "database": WORKLOAD_RELEASE,
    "application": WORKLOAD_RELEASE,
    "hosts": HYPERVISOR_VERSION,
}
_AROUND_NAME = {"we", "our", "the", "on", "at", "as", "it", "is", "operating", "release", "version"}

_WORK = r"(?:it|this|that|everything|(?:the |all )?(?:upgrades?|work|migration))"
_MUST = r"(?:must|should|(?:has|have|needs?|wants?) to|can only)"
_DO = r"(?:be (?:done|made|performed|carried out|upgraded)|happen|(?:do|upgrade)(?: it| this| them)?)"
_HERE = rf"(?:(?:an? )?in[- ]place(?: upgrades?)?|on (?:the|our) (?:same|existing|current) {_MACHINES})"
_ACQUIRE = r"(?: (?:budget|money|funds|room|for|to|buy|buying|purchase|afford|get|order|add|adding|build|building|have|want|any|a))*"
_RETAIN = r"(?:stay on|keep|reuse|^(?:staying on|keeping|reusing))"
_DENIAL = re.compile(r"(?i)\b(?:not|cannot|no|never)\b|n't\b")


class LimitKind(Enum):
    """The kinds of limit, each with the words that begin it."""

    UP_TO = (
        r"(?:certifie[sd]|supports?|supported|works|licensed|licen[cs]es?) (?:only )?up to|only up to"
        r"|(?:only (?:certifie[sd]|supports?|works|licensed|have licen[cs]es)|(?:certifie[sd]|supports|works|licensed|licen[cs]es) only)"
        rf"(?: (?:for|with|on|up to))?|(?:no|not|nothing) (?:later|newer|higher) than|at most|{_NOT} go (?:beyond|past|above)"
    )
    BELOW = rf"{_NOT} (?:upgrade|go|move|migrate) to"
    # Only listed words may stand between "without" and "new": "without downtime to new servers" asks for the opposite.
    IN_PLACE = (
        rf"(?:(?:no|without|{_NOT}){_ACQUIRE} (?:new|more|spare|extra)|{_RETAIN} (?:the|our) (?:same|existing|current))"
        rf" {_MACHINES}(?! (?:names?|ips?|address))"
        rf"|^(?:(?:{_WORK} |we |i )?{_MUST} {_DO}|(?:{_WORK} )?{_MUST} be|(?:we|i) (?:need|want|require)|only|do it) {_HERE}$"
        rf"|^{_HERE} (?:only|(?:is )?required)$"
    )
    UNTIL = r"(?:must|to|should) (?:last|(?:be|stay|remain) supported) (?:until|through)"
    KEEP = (
        r"(?:must|has to|have to|needs? to|want to) (?:stay|remain|keep)|^keep|^(?:while )?(?:keeping|staying on)"
        r"|(?:stays|remains) as (?:it )?is"
        rf"|{_NOT} (?:be )?(?:change|touch|upgrade)(?:e?d)?"
    )


class StatedLimit(NamedTuple):
    """A limit as it was typed. `following` is the part after the words that begin it."""

    kind: LimitKind
    words: str
    following: str


def split_limits(text: str, today: str) -> tuple[str, list[StatedLimit]]:
    """Return a text without the limits that would be mistaken for a part of the system, and all its limits."""
    limits = []
    parts = ["", *_BETWEEN_CLAUSES.split(text.rstrip(".?!"))]
    for separator, clause in zip(parts[::2], parts[1::2], strict=True):
        for kind in LimitKind:
            match = re.search(rf"(?i)\b(?:{kind.value})\b", clause)
            if match is None or (kind is LimitKind.IN_PLACE and _DENIAL.search(clause[: match.start()])):
                continue
            begins_with_facts = kind is not LimitKind.KEEP and _list_fields(clause[: match.start()], today)
            words = clause[match.start() :] if begins_with_facts else clause
            limit = StatedLimit(kind, words, clause[match.end() :].strip())
            # The brackets around the words, or the separator before them, go with them.
            typed = next((form for form in (f" ({words})", separator + words) if form in text), words)
            rest = text.replace(typed, "", 1).strip(" ,;:.")
            if kind in (LimitKind.UP_TO, LimitKind.BELOW) and not _read_bound(limit, parse(rest, today).deployment, today):
                continue  # It limits something other than a release.
            limits.append(limit)
            # What must stay is a part of the system, and so is anything that only this clause states.
            if kind is not LimitKind.KEEP and _list_fields(limit.following, today) <= _list_fields(rest, today):
                text = rest
            break
    return text, limits


def _list_fields(words: str, today: str) -> set[str]:
    entries = parse(words, today).deployment.parsed_phrases if words.strip() else ()
    return {field for entry in entries if not entry.implied for field, _ in entry.values}


def _read_bound(limit: StatedLimit, system: Deployment, today: str) -> LevelValues:
    """Return the release with which the words of a limit go on. The system's own names say what a bare number belongs to."""
    names = [entry.typed for entry in system.parsed_phrases if entry.values and not entry.implied]
    names += [program.full_name for program in system.list_running_programs()]
    beginning = f"{', '.join(names)}, {limit.words.removesuffix(limit.following)} version "
    for release in list_releases(beginning + limit.following, today):
        if release.start <= len(beginning) < release.end and release.values:
            return {field: value for field, value in list_new_values(release, ()).items() if field != HYPERVISOR}
    return {}


class ReadLimit(NamedTuple):
    """A limit's words with the option that probably states it, and its meaning if that is certain."""

    quoted: UnreadLimit
    meaning: Limits | None = None


def read_limit(limit: StatedLimit, system: Deployment, today: str) -> ReadLimit:
    """Return what a limit asks of the plan for a system."""
    if limit.kind is LimitKind.UNTIL:
        year = _YEAR.search(limit.following)
        day = f"{year[0]}-12-31" if year else "DATE"
        is_certain = bool(_YEAR.fullmatch(limit.following)) and day > today
        return ReadLimit(UnreadLimit(limit.words, "--until", value=day), Limits(until=day) if is_certain else None)
    for program in system.list_running_programs():
        product = name_product(program.full_name)
        if product.casefold() in limit.words.casefold() and read_program(program) and find_named_programs(product, system):
            return _as_limit_on_program(product, read_limit(limit, make_main(system, program), today))
    node = node_views(system)[0]
    if limit.kind is not LimitKind.KEEP and (bound := _read_bound(limit, system, today)):
        return _read_highest_release(limit, bound, node) if bound.keys() <= FIELDS.keys() else _read_highest_program(limit, bound)
    product = name_product(" ".join(_list_own_words(limit.words)))
    if product and find_named_programs(product, system):
        return ReadLimit(UnreadLimit(limit.words, "--keep", field=product), Limits(keep=(product,)))
    field = _find_kept_field(limit.words, system)
    is_certain = field in node and _names_only_product(limit.words, field, node)
    return ReadLimit(UnreadLimit(limit.words, "--keep", field=field), Limits(keep=(field,)) if is_certain else None)


def _as_limit_on_program(product: str, limit: ReadLimit) -> ReadLimit:
    """Return a limit on the release of the main application as one on the program of a product."""
    quoted, meaning = limit
    if quoted.field != WORKLOAD_RELEASE or meaning is None or meaning.allow.keys() - {WORKLOAD_RELEASE}:
        return ReadLimit(quoted)
    names = tuple(name_of(WORKLOAD_RELEASE, release) for release in meaning.allow.get(WORKLOAD_RELEASE, ()))
    return ReadLimit(quoted._replace(field=product), Limits(allow={product: names}) if names else Limits(keep=(product,)))


def _read_highest_release(limit: StatedLimit, bound: LevelValues, node: KnownValues) -> ReadLimit:
    """Allow the releases between today's and a bound. If there are none, keep today's."""
    field = next((field for field, value in bound.items() if node.get(field) != value), next(iter(bound)))
    allowed = releases_between(field, node, bound[field])
    if limit.kind is LimitKind.UP_TO and node.get(field) != bound[field]:
        allowed.append(bound[field])
    if allowed:
        quoted = UnreadLimit(limit.words, "--allow", field=field, value=",".join(map(str, allowed)))
        meaning = Limits(allow={field: tuple(allowed)})
    else:
        quoted, meaning = UnreadLimit(limit.words, "--keep", field=field), Limits(keep=(field,))
    if RELEASE_FIELD_OF.keys().isdisjoint(bound):
        return ReadLimit(quoted, meaning)
    # An update belongs to its release, and the options cannot state "any before it".
    return ReadLimit(quoted, Limits(allow={name: (value,) for name, value in bound.items()}) if limit.kind is LimitKind.UP_TO else None)


def _read_highest_program(limit: StatedLimit, bound: LevelValues) -> ReadLimit:
    """Allow the bound of a program that has only dates. Nothing says which release is the best one below it."""
    ((product, name),) = bound.items()
    if limit.kind is LimitKind.BELOW:
        return ReadLimit(UnreadLimit(limit.words, "--keep", field=product))
    return ReadLimit(UnreadLimit(limit.words, "--allow", field=product, value=str(name)), Limits(allow={product: (name,)}))


def _list_own_words(words: str) -> list[str]:
    """Return the words of a limit that may name what must stay."""
    return [word for word in re.sub(LimitKind.KEEP.value, "", words.casefold()).split() if word not in _AROUND_NAME]


def _names_only_product(words: str, field: str, node: KnownValues) -> bool:
    """Return whether it is the release that must stay, unlike in "keep the database online"."""
    name = release_name(field, node) or name_of(field, node[field])
    return set(_list_own_words(words)) <= {*name.casefold().split(), *_GENERAL_NAMES}


def _find_kept_field(words: str, system: Deployment) -> str:
    """Return the field of the first product that some words name, or else a placeholder."""
    node = node_views(system)[0]
    fields = dict(_GENERAL_NAMES)
    for field in (HYPERVISOR_VERSION, OS_RELEASE, WORKLOAD_RELEASE):
        if field in node:
            name = release_name(field, node) or name_of(field, node[field])
            fields[name.split()[0].casefold()] = field
    return next((parse_field_name(fields[word], system) for word in words.casefold().split() if word in fields), ANY_FIELD)
