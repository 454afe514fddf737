"""Takes a package of a Linux system apart, and says whose it is.

>>> parse_package("php8.1-cli:amd64", "2:8.1.2-1ubuntu2.14")
Package(name='php#-cli', version='8.1.2', origin=<Origin.DISTRIBUTION: 3>)
"""

import re
from typing import NamedTuple

from supportable.program_dates.records import Origin

LONGEST_NAME = 200
"""Longer text is no name. The limit also bounds the time of the patterns."""

VERSION = r"[0-9]{1,9}(?:\.[0-9]{1,9}){0,5}"
_CODE_NAMES = "bionic|focal|jammy|noble|resolute|buster|bullseye|bookworm|trixie"
# In a package's version. Vendors also write `.el8`, and Ubuntu itself `~22.04`, so only these prove anything.
_VENDORS_MARK = re.compile(
    rf"pgdg|\.remi\b|nodesource|sury|\.ngx\b|maria~|ppa[0-9]|\.gbp|[+~](?:{_CODE_NAMES}|ubuntu\.?[0-9]{{2}}\.[0-9]{{2}}|debian\.?[0-9])"
)
_DISTRIBUTIONS_MARK = re.compile(r"[0-9]ubuntu[0-9]|[+~]deb[0-9]+u[0-9]|[.+_]el[0-9]|\.amzn[0-9]")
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
    """Return the parts of a package. Without a vendor's mark, it is the distribution's."""
    is_vendors = _VENDORS_MARK.search(version[:LONGEST_NAME].casefold())
    pattern = _NUMBER.sub("#", _ARCHITECTURE.sub("", name[:LONGEST_NAME]))
    return Package(pattern, read_version(version), Origin.VENDOR if is_vendors else Origin.DISTRIBUTION)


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
    return Origin.DISTRIBUTION if _DISTRIBUTIONS_MARK.search(text) else Origin.UNSTATED


def remove_origin_words(text: str) -> str:
    """Return a name in lower case without the words that say whose package it is, such as `(remi)`."""
    return _SAYS_DISTRIBUTION.sub(" ", _SAYS_VENDOR.sub(" ", text))
