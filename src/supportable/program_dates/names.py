"""Takes the name of a program apart, without knowing any product.

>>> parse_name("Apache Tomcat 8.5 Tomcat8 (remove only)")
Name(words=('apache', 'tomcat'), versions=('8.5',), origin=<Origin.UNSTATED: 1>)
>>> parse_name("PHP 8.1.33 (Remi)")
Name(words=('php',), versions=('8.1.33',), origin=<Origin.VENDOR: 2>)
"""

import re
from typing import NamedTuple

from supportable.program_dates.packages import LONGEST_NAME, VERSION, find_origin, remove_origin_words
from supportable.program_dates.records import Origin

_IGNORED = re.compile(
    r"""
      \((?:tm|r)\) | [®™]
    | (?<=[0-9])\ [^ ]+\ \(remove\ only\)     # Tomcat's installer adds the name of the service, which users choose.
    | \(remove\ only\)
    | (?<=[0-9])\ \([0-9.]+\)                 # a second number for the same release: "Erlang OTP 26.2 (14.2)"
    | \b(?:x64|x86(?:[_-]64)?|amd64|arm64|aarch64|win64|win32|(?:32|64)[ -]?bits?)\b
    | \b(?:sp|service\ pack|cu|build|patch|hotfix|fix\ pack|tr)\ ?[0-9]+[a-z]?\b(?!\.)
    | (?<=update)\ [0-9]+\b(?!\.)             # "Java 8 Update 381"
    | \b2008r2plus\b                          # the oldest Windows for MongoDB's installer
    | -release-p[0-9]+\b                      # FreeBSD's patch level
    | \b(?:lts|ltsr|version|release|edition)\b
    | \ -\ [a-z]{2}-[a-z]{2}$                 # the language of Office
    """,
    re.VERBOSE,
)
_VERSION_AND_RELEASE = re.compile(r"\bv([0-9]{1,2})r([0-9]{1,2})(?:m[0-9])?\b")
"""`V7R3M0` is IBM's way to write 7.3."""
# The first choice has the names with a digit. What follows the numbers of a version is an update or a build: `8u462-b08`, `9.14.1P3`.
# What precedes them is a package's epoch: `1:10.6.18`.
_TOKEN = re.compile(
    rf"(?P<word>\b(?:k8s|f5|3d|[mo]?365)\b)|(?:\bv|\b[0-9]:(?=[0-9]+\.))?(?P<version>{VERSION})[^\s(),;/]*|(?P<other>[^\W\d_]+|[&+#]|\d)"
)


class Name(NamedTuple):
    """The words of a name in lower case, and its versions, without what says nothing about the product."""

    words: tuple[str, ...]
    versions: tuple[str, ...] = ()
    origin: Origin = Origin.UNSTATED


def parse_name(text: str) -> Name:
    """Return the parts of a name as people write it, or as Windows lists it."""
    if len(text) > LONGEST_NAME:
        return Name(())
    text = " ".join(text.casefold().replace("\N{RIGHT SINGLE QUOTATION MARK}", "'").split())
    origin = find_origin(text)
    text = _VERSION_AND_RELEASE.sub(r"\1.\2", remove_origin_words(text))
    words, versions = [], []
    for token in _TOKEN.finditer(_IGNORED.sub(" ", text)):
        if token["version"]:
            versions.append(token["version"])
        else:
            words.append("and" if token[0] == "&" else token[0])
    return Name(tuple(words), tuple(versions), origin)
