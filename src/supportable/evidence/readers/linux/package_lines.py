"""Finds the packages in the lines of a list. Here is a line of each form, with the name of its pattern:

    bash-5.1.8-9.el9.x86_64                                                  _RPM
    ii  bash  5.1-6ubuntu1  amd64  GNU Bourne Again SHell                    _DPKG
    bash<TAB>5.1-6ubuntu1                                                    _DPKG_QUERY
    bash/jammy,now 5.1-6ubuntu1 amd64 [installed]                            _APT
    bash.x86_64     5.1.8-9.el9     @baseos                                  _DNF
    i+ | bash | package | 4.4-150400.25.22 | x86_64 | Basesystem             _ZYPPER
    bash       SUSE Linux Enterprise 15       4.4-150400.25.22               _TABLE
    {"name":"bash","version":"5.1.8","release":"9.el9","arch":"x86_64"}      _INSIGHTS

`dpkg`, `apt`, `dnf` and `zypper` also list packages that are not installed, and each marks them in its own way.
"""

import re
from collections.abc import Sequence
from typing import NamedTuple

from supportable.evidence.readers.parsing.completeness import Line

_NAME = r"(?P<name>\w[\w.+-]{0,120})"
# A version may begin with a letter, as that of `lshw` does.
_VERSION = r"(?P<version>\w[\w.+~^:]{0,120}-[\w.+~^]{1,120})"
_ARCHITECTURE = r"(?P<architecture>x86_64(?:_v[2-4])?|noarch|aarch64|ppc(?:64(?:le)?)?|s390x?|i[3-6]86)"
_DEBIAN_NAME = r"(?P<name>[a-z0-9][a-z0-9.+-]{1,120})(?::[a-z0-9]{2,10})?"
_DEBIAN_VERSION = r"[0-9][\w.+~:-]{0,120}"

# An sos report and `rpm -qa --last` add a date, or further columns after a tab.
_RPM = re.compile(rf"{_NAME}-{_VERSION}\.{_ARCHITECTURE}(?:\t.*| .{{0,120}})?")
_DPKG = re.compile(rf"[uirphc](?P<state>[ncHUFWti])R?[ \t]+{_DEBIAN_NAME}[ \t]+(?P<version>\w[\w.+~:-]{{0,120}}|<none>)(?:[ \t].*)?")
_DPKG_QUERY = re.compile(rf"{_DEBIAN_NAME}\t(?P<version>{_DEBIAN_VERSION})")
# apt's `private-output.cc`. The state in brackets is translated, but the suite `now`, which is dpkg's own record, is not.
_APT = re.compile(rf"{_DEBIAN_NAME}/(?P<suites>\S{{0,400}}) (?P<version>{_DEBIAN_VERSION}) [a-z][\w-]{{2,20}}(?P<state> +[\[【].*)?")
# A part of each translation of `[residual-config]` in apt's `po/`.
_RESIDUAL = re.compile(r"(?i)[ck]onfig|yapılandırma|cumraíocht|inställning|настроек|ตกค้าง|残")
_DNF = re.compile(rf"{_NAME}\.{_ARCHITECTURE}\s+{_VERSION}\s+(?P<repository>\S+)")
_DNF_BEGINNING = re.compile(rf"{_NAME}\.{_ARCHITECTURE}(?:\s+\S+)?")
_DNF_HEADING = re.compile(r"(?i)(installed|available) (?:packages|upgrades)\b.*")
# zypper(8): the state begins with `i` for an installed item. The type is translated, so a pattern or product counts as a package.
_ZYPPER = re.compile(rf"(?P<state>[iv!]?[+lPR]{{0,2}}) *\| {_NAME} +\|[^|]+\| {_VERSION} +\| {_ARCHITECTURE} +\|.*")
# A supportconfig pads the name to 35 columns, so only one space follows a longer one.
_TABLE = re.compile(rf"{_NAME}(?:[ \t]{{2,}}|(?<=\S{{35}}) )\S.{{0,120}}?[ \t](?=[^\s0-9]{{0,20}}[0-9]){_VERSION}")
# Insights has `rpm` print this. It looks like JSON, but quotes in the later values are not escaped.
_INSIGHTS = re.compile(
    rf'\{{"name": ?"{_NAME}", ?(?:"epoch": ?"[^"]{{0,20}}", ?)?"version": ?"(?P<version>[^"\s]{{1,120}})", ?'
    r'(?:"epoch": ?"[^"]{0,20}", ?)?"release": ?"(?P<release>[^"\s]{1,120})", ?"arch": ?"(?P<architecture>[^"\s]{1,20})"'
    r'(?:[^{]*?"vendor": ?"(?P<vendor>[^"{]{1,120})")?[^{]*\}'
)
FORMS = (_RPM, _DPKG, _DPKG_QUERY, _APT, _DNF, _ZYPPER, _TABLE, _INSIGHTS)
FORMS_BELOW_MESSAGES = (_APT, _DNF, _ZYPPER)
"""These tools and their plugins first say what they are doing, in the user's language."""

_REMOVED = ("n", "c")
"""The states in which `dpkg` still lists a package whose programs are gone."""
_LINE_MAX = 4000


class Package(NamedTuple):
    """An entry of a list. `version` includes the packager's release. `architecture` is that of an RPM."""

    line: int
    name: str
    version: str
    architecture: str | None = None
    publisher: str | None = None
    is_installed: bool = True


class PackageLines(NamedTuple):
    """The packages of a text, the form of the first one, and all other lines that are not empty."""

    packages: list[Package]
    form: re.Pattern[str] | None
    others: list[Line]


def sort_lines(lines: Sequence[str]) -> PackageLines:
    """Tell the packages from the other lines.

    >>> sort_lines(["Installed Packages", "bash.x86_64", "    5.1.8-9.el9  @baseos"]).packages
    [Package(line=2, name='bash', version='5.1.8-9.el9', architecture='x86_64', publisher=None, is_installed=True)]
    """
    packages, others = [], []
    first_form = None
    section = None
    for number, line in _join_wrapped(lines):
        match = _match_form(line)
        if heading := _DNF_HEADING.fullmatch(line):
            section = heading[1].lower()
        elif match is None:
            others.append((number, line))
        elif match.re is _DNF and section is None and not _is_marked_installed(match):
            # dnf 5 prints installed and available packages alike, so only the heading tells.
            others.append((number, line))
        else:
            first_form = first_form or match.re
            packages.append(_read_package(number, match, section))
    return PackageLines(packages, first_form, others)


def _join_wrapped(lines: Sequence[str]) -> list[Line]:
    """Return the lines that are not empty. After a long name or version, `yum` goes on in the next line."""
    rows: list[Line] = []
    for number, line in enumerate(lines, 1):
        if line.startswith(" ") and rows and _DNF_BEGINNING.fullmatch(rows[-1][1]) and not _match_form(rows[-1][1]):
            rows[-1] = (rows[-1][0], f"{rows[-1][1]} {line.strip()}")
        elif line.strip():
            rows.append((number, line.strip()))
    return rows


def _match_form(line: str) -> re.Match[str] | None:
    if len(line) >= _LINE_MAX:
        return None
    return next(filter(None, (form.fullmatch(line) for form in FORMS)), None)


def _is_marked_installed(dnf_line: re.Match[str]) -> bool:
    return dnf_line["repository"].startswith("@") or dnf_line["repository"] == "installed"


def _read_package(number: int, match: re.Match[str], section: str | None) -> Package:
    parts = match.groupdict()
    version = f"{parts['version']}-{parts['release']}" if "release" in parts else parts["version"]
    package = Package(number, parts["name"], version, parts.get("architecture"), parts.get("vendor"))
    state = parts.get("state") or ""
    if match.re is _DNF:
        return package._replace(is_installed=section == "installed" or _is_marked_installed(match))
    if match.re is _ZYPPER:
        return package._replace(is_installed=state.startswith("i"))
    if match.re is not _APT:
        return package._replace(is_installed=state not in _REMOVED)
    if "now" in parts["suites"].split(","):
        return package._replace(is_installed=not _RESIDUAL.search(state))
    # `[upgradable from: 5.2.15-2]` names the installed version.
    installed = re.search(_DEBIAN_VERSION, state)
    return package._replace(version=installed[0]) if installed else package._replace(is_installed=False)
