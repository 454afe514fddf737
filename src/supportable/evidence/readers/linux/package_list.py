"""Reads package lists for the versions of Pacemaker, corosync, cman and corosync-qdevice, and for applications and third-party products.

The line `pacemaker-2.1.7-5.el9.x86_64` gives the version of the cluster stack. What other packages mean is in the policy packs, as
signs: rules that map a name to facts. Here is a line of each form that `rpm`, `dpkg` and other tools write, with the name of its pattern:

    bash-5.1.8-9.el9.x86_64                                                  _RPM
    ii  bash  5.1-6ubuntu1  amd64  GNU Bourne Again SHell                    _DPKG
    bash<TAB>5.1-6ubuntu1                                                    _DPKG_QUERY
    bash       SUSE Linux Enterprise 15       4.4-150400.25.22               _TABLE
    {"name":"bash","version":"5.1.8","release":"9.el9","arch":"x86_64"}      _INSIGHTS

A filtered or cut list has the same format as a whole one. So nothing follows from a missing package unless the list has the packages of
every Linux, all its lines were understood, and it goes on beyond the place where that package would be sorted.
"""

import fnmatch
import re
from collections.abc import Iterator, Mapping
from typing import NamedTuple

from supportable.evidence.readers.naming.installed_programs import hint_at_dated_package
from supportable.evidence.readers.naming.kernel_releases import KERNEL_PACKAGES, only_installed_kernel
from supportable.evidence.readers.naming.signs import NamedResource, read_package_signs, read_signs
from supportable.evidence.readers.naming.third_party import hint_at_package
from supportable.evidence.readers.parsing.completeness import Line, LineChecker
from supportable.evidence.readers.parsing.texts import lines_of
from supportable.evidence.readers.reader import Evidence, Reader, ReaderOutput
from supportable.facts.fact import ABSENT, THIS_MACHINE, Observation, Source
from supportable.facts.signs import signs_named
from supportable.facts.versions import version_key
from supportable.facts.vocabulary import table

FIELD_BY_PACKAGE = {
    "pacemaker": "nodes.cluster_stack_version",
    "corosync": "nodes.corosync_version",
    "corosync-qdevice": "nodes.qdevice_version",
    "cman": "nodes.cman_version",
}
"""The field for the version of each package that policies mention."""

_CLUSTER_SOFTWARE = "nodes.cluster_software_installed"
# What `dpkg -l` and a supportconfig write above their lists.
_TITLES = ("Desired=", "| Status=", "|/ Err?=", "||/ Name", "+++-", "NAME ")
# `rpm` lists GPG keys among the packages, without an architecture. `dpkg` translates its titles.
_NON_PACKAGE_LINE = re.compile(r"gpg-pubkey[- \t].*|\w{1,30}=\S{1,40}/.*|\|.*|\+\+\+-.*|NAME .*")
_NOT_INSTALLED = re.compile(r"package (\S{1,100}) is not installed")
_ON_EVERY_LINUX = (("bash",), ("coreutils", "coreutils-single"), ("glibc", "libc6"))
"""Packages that no system lacks, each with its names."""
_WHOLE_SYSTEM_OVER = 100
_AGAIN = "list the packages again"
_NAME = r"(?P<name>\w[\w.+-]{0,120})"
# A version may begin with a letter, as that of `lshw` does.
_VERSION = r"(?P<version>\w[\w.+~^:]{0,120}-[\w.+~^]{1,120})"
_ARCHITECTURE = r"(?P<architecture>x86_64(?:_v[2-4])?|noarch|aarch64|ppc(?:64(?:le)?)?|s390x?|i[3-6]86)"
_DEBIAN_NAME = r"(?P<name>[a-z0-9][a-z0-9.+-]{1,120})(?::[a-z0-9]{2,10})?"

# An sos report and `rpm -qa --last` add a date, or further columns after a tab.
_RPM = re.compile(rf"{_NAME}-{_VERSION}\.{_ARCHITECTURE}(?:\t.*| .{{0,120}})?")
_DPKG = re.compile(rf"[uirphc](?P<state>[ncHUFWti])R?[ \t]+{_DEBIAN_NAME}[ \t]+(?P<version>\w[\w.+~:-]{{0,120}}|<none>)(?:[ \t].*)?")
_DPKG_QUERY = re.compile(rf"{_DEBIAN_NAME}\t(?P<version>[0-9][\w.+~:-]{{0,120}})")
# A supportconfig pads the name to 35 columns, so only one space follows a longer one.
_TABLE = re.compile(rf"{_NAME}(?:[ \t]{{2,}}|(?<=\S{{35}}) )\S.{{0,120}}?[ \t](?=[^\s0-9]{{0,20}}[0-9]){_VERSION}")
# Insights has `rpm` print this. It looks like JSON, but quotes in the later values are not escaped.
_INSIGHTS = re.compile(
    rf'\{{"name": ?"{_NAME}", ?(?:"epoch": ?"[^"]{{0,20}}", ?)?"version": ?"(?P<version>[^"\s]{{1,120}})", ?'
    r'(?:"epoch": ?"[^"]{0,20}", ?)?"release": ?"(?P<release>[^"\s]{1,120})", ?"arch": ?"(?P<architecture>[^"\s]{1,20})"[^{]*\}'
)
FORMS = (_RPM, _DPKG, _DPKG_QUERY, _TABLE, _INSIGHTS)

_REMOVED = ("n", "c")
"""The states in which `dpkg` still lists a package whose programs are gone."""
_LINE_MAX = 4000


def recognises(evidence: Evidence) -> bool:
    """Match text of which nearly every line is a package in one of the forms or is said to be missing, or with the head of `dpkg -l`."""
    text = evidence.head
    if text.startswith("Desired=Unknown/Install/") and "\nii  " in text:
        return True
    lines = [line.strip() for line in text.split("\n") if line.strip() and not line.startswith(_TITLES)]
    if len(evidence.text) > len(evidence.head):
        lines = lines[:-1]  # The last one may be cut off.
    package_lines = [line for line in lines if not _NOT_INSTALLED.fullmatch(line)]
    if not package_lines:
        return bool(lines)
    # One line may be a title that somebody wrote.
    if len(package_lines) > 1 and package_in(package_lines[0]) is None:
        del package_lines[0]
    # The first form that fits one of the first ten lines must fit 80 % of all.
    for form in FORMS:
        if any(form.fullmatch(line) for line in package_lines[:10]):
            match_count = sum(form.fullmatch(line) is not None for line in package_lines)
            return match_count * 10 >= len(package_lines) * 8
    return False


def read(evidence: Evidence) -> Iterator[ReaderOutput]:
    """Yield what each package shows, and what follows from the missing ones if the list is complete."""
    sources: dict[str, Source] = {}  # Of each installed package, by its name in lower case.
    other_lines: list[Line] = []
    kernels: list[tuple[str, str, str, Source]] = []
    for number, line in enumerate(lines_of(evidence, _AGAIN), 1):
        package = package_in(line)
        if missing := _NOT_INSTALLED.fullmatch(line.strip()):
            yield from missing_package_facts(missing[1], Source(evidence.name, number, f"no package {missing[1]}"))
        elif package is None:
            other_lines.append((number, line))
        elif package.is_installed:
            source = Source(evidence.name, number, f"package {package.name}")
            sources[package.name.casefold()] = source
            yield from package_facts(package.name, package.version, source)
            if KERNEL_PACKAGES.fullmatch(package.name):
                kernels.append((package.name, package.version, package.architecture, source))
    # The rest concludes from missing packages, which a filtered list does not allow.
    if any(sources.keys().isdisjoint(names) for names in _ON_EVERY_LINUX):
        return
    checker = LineChecker(evidence.name, _AGAIN)
    is_understood = checker.all_match(other_lines, _NON_PACKAGE_LINE)
    if is_understood:
        yield from _observe_combinations(sources, evidence.name)
    # A sorted list that was cut off before `pacemaker` says nothing about it, so some name must sort after all cluster packages.
    is_whole_system = len(sources) > _WHOLE_SYSTEM_OVER and max(sources) > max(FIELD_BY_PACKAGE)
    if is_whole_system:
        checker.raise_if_unrecognised()  # Raises `UnreadableEvidence` if a line was not understood.
        yield from only_installed_kernel(kernels)
        yield from _missing_versions(sources, evidence.name)
        yield from _cluster_software(sources, evidence.name)


def package_facts(name: str, version: str, source: Source, publisher: str | None = None) -> Iterator[ReaderOutput]:
    """Yield what one installed package shows. Whether there is cluster software is said once, of a whole list.

    `version` includes the packager's release. `publisher` is RPM's vendor or Debian's maintainer, as the list writes it.
    """
    for entry in read_package_signs(name, version, source):
        if entry.field != _CLUSTER_SOFTWARE:
            yield entry
    yield from hint_at_package(name, source)
    yield from hint_at_dated_package(name, version, source, publisher)
    if name in FIELD_BY_PACKAGE and version_key(version) is not None:
        yield Observation(FIELD_BY_PACKAGE[name], version.partition(":")[2] or version, source, THIS_MACHINE)


def missing_package_facts(name: str, source: Source) -> Iterator[ReaderOutput]:
    """Yield what follows from the package manager's reply that a package is not installed."""
    if name in FIELD_BY_PACKAGE:
        yield Observation(FIELD_BY_PACKAGE[name], ABSENT, source, THIS_MACHINE)
    # `rpm` says this of a name in the wrong letter case too. So the name is passed as a parameter's key, which signs compare exactly.
    yield from read_signs("settings", [NamedResource("package-query", source, {name: "missing"})])


def _observe_combinations(sources: Mapping[str, Source], file: str) -> Iterator[ReaderOutput]:
    """Yield what the signs for `settings: packages` show, each of which names packages that are installed or missing."""
    states: dict[str, str] = {}
    lines: dict[str, int] = {}
    for sign in signs_named("settings", "packages"):
        for name, _ in sign.parameters:
            if source := sources.get(name.casefold()):
                states[name], lines[name] = "installed", source.line or 1
            elif max(sources) > name.casefold():  # The list goes on beyond the place where it would be.
                states[name] = "missing"
    for entry in read_signs("settings", [NamedResource("packages", Source(file, 1), states, lines)]):
        yield entry._replace(from_absence=True)


def _missing_versions(sources: Mapping[str, Source], file: str) -> Iterator[Observation]:
    for name, field in FIELD_BY_PACKAGE.items():
        if name not in sources:
            yield Observation(field, ABSENT, Source(file, 1, f"no package {name} among {len(sources)}"), THIS_MACHINE)


def _cluster_software(sources: Mapping[str, Source], file: str) -> Iterator[Observation]:
    """Yield whether any of the packages is one that the packs mark as cluster software."""
    signs = [sign for sign in table("signs") if (_CLUSTER_SOFTWARE, True) in sign.shows]
    patterns = [name for sign in signs for name in sign.names]
    for pattern in patterns:
        if names := fnmatch.filter(sources, pattern):
            yield Observation(_CLUSTER_SOFTWARE, True, sources[names[0]], THIS_MACHINE)
            return
    if max(sources) > max(patterns):
        source = Source(file, 1, f"no cluster software among {len(sources)} packages")
        yield Observation(_CLUSTER_SOFTWARE, False, source, THIS_MACHINE, from_absence=True)


class Package(NamedTuple):
    """A line of a list. `version` includes the packager's release. `architecture` is empty unless `rpm` printed it."""

    name: str
    version: str
    architecture: str
    is_installed: bool


def package_in(line: str) -> Package | None:
    """Return the package that a line names.

    >>> package_in("bash-5.1.8-9.el9.x86_64")
    Package(name='bash', version='5.1.8-9.el9', architecture='x86_64', is_installed=True)
    """
    if len(line) >= _LINE_MAX:
        return None
    for form in FORMS:
        if match := form.fullmatch(line.strip()):
            parts = match.groupdict()
            version = f"{parts['version']}-{parts['release']}" if "release" in parts else parts["version"]
            return Package(parts["name"], version, parts.get("architecture", ""), is_installed=parts.get("state") not in _REMOVED)
    return None


READER = Reader(
    name="package-list",
    reads="lists of packages: `rpm -qa`, `rpm -q`, `dpkg -l`, `dpkg-query -W`, and those of sos, supportconfig and Insights",
    recognises=recognises,
    read=read,
)
