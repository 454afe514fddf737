"""Converts the names of resource agents, resource types, properties, packages and kernels to facts, using the packs' signs.

A sign is a rule in a policy pack: a name of some kind shows an application, or the values of some fields. The resource agent `SAPHana`,
for example, shows that the cluster runs SAP HANA. A sign may also require parameters of the resource, or facts from other evidence.

A fact that depends on the cluster's application or on other evidence is yielded as a `ConditionalObservation`, which is resolved after all
files are read. The rest are plain observations.
"""

from collections.abc import Iterable, Iterator, Mapping
from typing import NamedTuple

from supportable.evidence.readers.reader import INSTALLED, NO_RULES, RUNS, SECONDARY, ConditionalObservation
from supportable.facts.fact import THIS_MACHINE, Absence, Observation, Source, Value
from supportable.facts.field_names import WORKLOAD_PRODUCT
from supportable.facts.fields import FIELDS
from supportable.facts.patterns import matches_wildcard
from supportable.facts.signs import Sign, signs_named
from supportable.facts.versions import version_key

_Facts = Iterable[tuple[str, Value | Absence]]
_DIGITS_MAX = 9


class NamedResource(NamedTuple):
    """A name in the evidence. A resource or a group of settings also has parameters, each perhaps on a line of its own."""

    name: str
    source: Source
    parameters: Mapping[str, str] = {}
    lines: Mapping[str, int] = {}

    def source_for(self, sign: Sign) -> Source:
        """Return the place of the first parameter that a sign reads, or else that of the name."""
        parameter_names = sign.list_parameters()
        return next((Source(self.source.file, self.lines[name], name) for name in parameter_names if name in self.lines), self.source)

    def numbers_for(self, sign: Sign) -> list[tuple[str, int]]:
        """Return the fields that a sign fills from parameters, as far as those are whole numbers."""
        numbers = []
        for field, name in sign.numbers:
            text = self.parameters.get(name, "")
            if text.isascii() and text.isdigit() and len(text) <= _DIGITS_MAX:
                numbers.append((field, int(text)))
        return numbers


def read_signs(
    kind: str, resources: Iterable[NamedResource | tuple[str, Source]], *, whole: bool = False, machine: str = THIS_MACHINE
) -> Iterator[Observation | ConditionalObservation]:
    """Yield the facts that these names indicate. `whole` means that they cover all resources of the cluster.

    "No application with its own rules" is inferred only from a complete list in which every name is known.
    """
    by_name: dict[str, list[NamedResource]] = {}
    for resource in resources:
        by_name.setdefault(resource[0], []).append(NamedResource(*resource))
    all_are_ordinary = True  # Every name has a sign, and none shows an application with support rules of its own.
    runs_other_application = False  # Some name shows an application without such rules.
    for name, entries in by_name.items():
        signs = signs_named(kind, name)
        all_are_ordinary &= bool(signs)
        for sign in signs:
            entry = next((entry for entry in entries if _fits(sign, entry, signs)), None)
            if entry is None:
                continue
            if sign.applications == (NO_RULES,):
                runs_other_application = True
            else:
                all_are_ordinary &= not sign.applications
                yield from _records_of_sign(sign, (*sign.shows, *entry.numbers_for(sign)), name, entry.source_for(sign), machine)
    if whole and by_name:
        first = next(iter(by_name.values()))[0]
        yield no_application(first.source, runs_others=all_are_ordinary and runs_other_application)


def no_application(source: Source, *, runs_others: bool = False) -> ConditionalObservation:
    """Return the hint that a list of resources is complete, so that an application which is only installed is not the cluster's."""
    source = source._replace(place="no resource of an application with rules of its own")
    applications = (NO_RULES,) if runs_others else ()
    return ConditionalObservation(WORKLOAD_PRODUCT, NO_RULES, source, rank=SECONDARY, applications=applications, from_absence=True)


def _fits(sign: Sign, entry: NamedResource, signs: Iterable[Sign]) -> bool:
    """Whether a sign applies to an entry. `signs` are all those for the entry's name.

    A sign that shows an application by the name alone gives way to one that shows another application by the entry's parameters.
    """
    if sign.parameters or not sign.applications:
        return sign.accepts(entry.parameters)
    for other_sign in signs:
        is_rival = other_sign.parameters and other_sign.applications not in ((), sign.applications)
        if is_rival and other_sign.accepts(entry.parameters):
            return False
    return True


def read_setting_signs(name: str, settings: Mapping[str, tuple[str, int]], file: str) -> Iterator[Observation | ConditionalObservation]:
    """Yield the facts that the settings of a configuration file indicate, given the value and the line of each."""
    values = {key: text for key, (text, _) in settings.items()}
    lines = {key: line for key, (_, line) in settings.items()}
    return read_signs("settings", [NamedResource(name, Source(file, min(lines.values(), default=1)), values, lines)])


def read_package_signs(name: str, version: str, source: Source) -> Iterator[Observation | ConditionalObservation]:
    """Yield the facts that an installed package indicates; its version may have an epoch and the number of the packager's release."""
    for sign in signs_named("package", name):
        # `1:2.1.7-5.el9` is version 2.1.7.
        upstream = version.rpartition(":")[2].partition("-")[0]
        if sign.version and not matches_wildcard(upstream, sign.version):
            continue
        facts = list(sign.shows)
        if sign.version_in and version_key(upstream) is not None:
            facts.append((sign.version_in, upstream))
        if sign.release and (release := release_for_version(sign.release, upstream)):
            facts.append(("workload.release", release))
        yield from _records_of_sign(sign, facts, name, source, THIS_MACHINE)


def release_for_version(series: str, version: str) -> str | None:
    """Return the release that the first two numbers of a version stand for, or the first alone.

    >>> [release_for_version("postgresql-*", version) for version in ("9.6.24", "13.4", "8.4")]
    ['postgresql-9.6', 'postgresql-13', None]
    """
    releases = (series.replace("*", ".".join(version.split(".")[:count])) for count in (2, 1))
    return next((release for release in releases if release in FIELDS["workload.release"].values), None)


def _records_of_sign(sign: Sign, facts: _Facts, name: str, source: Source, machine: str) -> Iterator[Observation | ConditionalObservation]:
    source = source._replace(place=source.place or f"{sign.kind.replace('_', ' ')} {name}")
    # Like a package, a service may belong to a tool, and not to the cluster.
    if sign.kind == "package" or (sign.kind == "service" and sign.applications):
        rank = INSTALLED
    elif sign.secondary:
        rank = SECONDARY
    else:
        rank = RUNS
    if sign.applications:
        product = Observation(WORKLOAD_PRODUCT, sign.applications[0], source, written=name, named_by=sign.source)
        yield ConditionalObservation(*product[:6], rank=rank, applications=sign.applications, needs=sign.when)
    for field, value in facts:
        item = machine if FIELDS[field].listing else None
        observation = Observation(field, value, source, item, written=name, named_by=sign.source)
        if sign.applications or sign.when:
            yield ConditionalObservation(*observation[:6], rank=rank, applications=sign.applications, needs=sign.when)
        else:
            yield observation
