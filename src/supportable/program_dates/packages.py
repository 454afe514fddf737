"""Takes a package of a Linux system apart, and says whose it is.

>>> parse_package("php8.1-cli:amd64", "2:8.1.2-1ubuntu2.14")
Package(name='php#-cli', version='8.1.2', origin=<Origin.DISTRIBUTION: 3>)
"""

import re
from typing import NamedTuple

from supportable.program_dates.loading import load_packagers
from supportable.program_dates.records import Origin

LONGEST_NAME = 200
"""Longer text is no name. The limit also bounds the time of the patterns."""

VERSION = r"[0-9]{1,9}(?:\.[0-9]{1,9}){0,5}"
_CODE_NAMES = "bionic|focal|jammy|noble|resolute|buster|bullseye|bookworm|trixie"
# In a package's version. Ubuntu itself writes `~22.04`, so that proves nothing.
_VENDORS_MARK = re.compile(
    rf"pgdg|\.remi\b|nodesource|sury|\.ngx\b|maria~|ppa[0-9]|\.gbp|[+~](?:{_CODE_NAMES}|ubuntu\.?[0-9]{{2}}\.[0-9]{{2}}|debian\.?[0-9])"
)
_DEBS_MARK = re.compile(r"[0-9]ubuntu[0-9]|[+~]deb[0-9]+u[0-9]")
# EPEL and others who build for these distributions write the same. SUSE's is its release: `150400.` for 15 SP4.
_RPMS_MARK = re.compile(r"[.+_]el[0-9]|\.amzn[0-9]|-1[56]0[0-9]00\.")
_IN_BRACKETS = r"\((?:from )?(?:the )?(?:{})(?:'s)?(?: own)?(?: package| repository| repo| build)?\)"
_SAYS_VENDOR = re.compile(_IN_BRACKETS.format("vendor|upstream|pgdg|remi|nodesource|sury|epel|ppa") + r"|\b(?:from )?pgdg\b(?![0-9.])")
_SAYS_DISTRIBUTION = re.compile(
    _IN_BRACKETS.format("distribution|distro|os|appstream|red hat|rhel|rocky linux|almalinux|oracle linux|ubuntu|debian|suse")
)
_FIRST_VERSION = re.compile(rf"(?:[0-9]+:|v)?({VERSION})")
_PACKAGE_NAME = re.compile(r"[A-Za-z][A-Za-z0-9.+_-]*(?::[a-z0-9]+)?")
_PACKAGE_VERSION = re.compile(r"[0-9]+:[0-9][^ ]*|[0-9][^ -]*-[^ ]+")
# `java-1.5.0-gcj` is a package even beside a plain version. As an everyday name, it would be an update of Java 5.
_NUMBERED_PACKAGE = re.compile(rf"[a-z]+-{VERSION}(?:-[a-z]+)+")
_LINE = re.compile(r"(?P<name>[A-Za-z][^ ]*)[ -](?P<version>[0-9][^ -]*-[^ -]+|[0-9]+:[0-9][^ -]*)")
_ARCHITECTURE = re.compile(r":[a-z0-9]+$|\.(?:x86_64|noarch|aarch64|i686|ppc64le|s390x)$")
_NUMBER = re.compile(VERSION)


class Package(NamedTuple):
    """A package of a Linux system. Its name has `#` for each number."""

    name: str
    version: str | None
    origin: Origin


def parse_package(name: str, version: str) -> Package:
    """Return the parts of a package. If its release, which would have the mark, is not given, it is the distribution's."""
    origin = find_origin(version)
    if origin is Origin.UNSTATED:
        origin = Origin.UNMARKED if "-" in version else Origin.DISTRIBUTION
    pattern = _NUMBER.sub("#", _ARCHITECTURE.sub("", name[:LONGEST_NAME]))
    return Package(pattern, read_version(version), origin)


def find_package(name: str, version: str) -> Package | None:
    """Return the package, if a name and a version have the form of one: `nginx` with `1.24.0-2`, or both in one line."""
    if len(name) > LONGEST_NAME or len(version) > LONGEST_NAME:
        return None
    is_numbered = bool(version) and _NUMBERED_PACKAGE.fullmatch(name)
    if is_numbered or (_PACKAGE_NAME.fullmatch(name) and _PACKAGE_VERSION.fullmatch(version)):
        return parse_package(name, version)
    line = None if version else _LINE.fullmatch(name)
    return parse_package(line["name"], line["version"]) if line else None


def read_version(text: str) -> str | None:
    """Return the numbers at the start of a version, without a package's epoch.

    >>> read_version("5:7.0.15-1~deb12u7"), read_version("v1.28"), read_version("n/a")
    ('7.0.15', '1.28', None)
    """
    match = _FIRST_VERSION.match(text.strip().casefold())
    return match[1] if match else None


def find_origin(text: str) -> Origin:
    """Return whose package a name or a version says it is. A user's words outrank the marks in a version."""
    text = text[:LONGEST_NAME].casefold()
    if _SAYS_DISTRIBUTION.search(text):
        return Origin.DISTRIBUTION
    if _SAYS_VENDOR.search(text) or _VENDORS_MARK.search(text):
        return Origin.VENDOR
    return Origin.DISTRIBUTION if _DEBS_MARK.search(text) or _RPMS_MARK.search(text) else Origin.UNSTATED


def find_packagers_origin(publisher: str, version: str) -> Origin | None:
    """Return whose package it is, if its publisher is a known one, and the version has no mark that is surer.

    >>> find_packagers_origin("Fedora Project", "6.0.41-1.el9"), find_packagers_origin("Chris Lamb", "5:7.0.15-1")
    (<Origin.VENDOR: 2>, None)
    """
    if _DEBS_MARK.search(version):
        return None
    words = _space_words(publisher[:LONGEST_NAME])
    for origin in (Origin.DISTRIBUTION, Origin.VENDOR):
        if any(_space_words(packager) in words for packager in load_packagers()[origin.name.lower()]):
            return origin
    return None


def _space_words(text: str) -> str:
    """Return the words with a space on each side, so that `SUSE` is not in `openSUSE`."""
    return f" {' '.join(re.findall('[a-z]+', text.casefold()))} "


def remove_origin_words(text: str) -> str:
    """Return a name in lower case without the words that say whose package it is, such as `(remi)`."""
    return _SAYS_DISTRIBUTION.sub(" ", _SAYS_VENDOR.sub(" ", text))
