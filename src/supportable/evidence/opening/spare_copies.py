"""Finds the backups, examples and earlier versions that lie beside a live file in a copied folder."""

import re
from collections.abc import Container, Iterable

_WORDS = "bak|bkp|backup|old|orig|save|example|sample|dist|rpmsave|rpmnew|rpmorig|dpkg-[a-z]{3,4}|ucf-[a-z]{3,4}"
# A date alone marks no spare copy: that file may be the newer one.
# The group is the live file's name: `cib.xml` in `cib.xml~`, `cib.xml.bak` or `cib.xml.old-2024`.
_COPY = re.compile(rf"(.{{1,255}}?)(?:~|[._-](?:{_WORDS})(?:[0-9._-][\w.:-]{{0,40}})?)", re.IGNORECASE)
# Pacemaker keeps earlier versions, their digests and the drafts of `crm_shadow` beside its CIB.
_BESIDE_CIB = re.compile(r"cib-[0-9]{1,6}\.raw(?:\.sig)?|cib\.last|cib\.xml\.sig|shadow\.[\w.-]{1,100}")


def find_spare_copies(files: Iterable[str], with_facts: Container[str]) -> list[str]:
    """Return the files that are copies of a live file in the same folder, if that is among the files that gave facts.

    >>> find_spare_copies(["a/cib-6.raw", "b/cib-6.raw", "a/cib.xml.bak", "a/cib.xml.node2"], {"a/cib.xml"})
    ['a/cib-6.raw', 'a/cib.xml.bak']
    """
    copies = []
    for file in files:
        folder, slash, name = file.rpartition("/")
        live_name = _find_live_name(name)
        if live_name and folder + slash + live_name in with_facts:
            copies.append(file)
    return copies


def _find_live_name(name: str) -> str:
    if _BESIDE_CIB.fullmatch(name):
        return "cib.xml"
    copy = _COPY.fullmatch(name)
    return copy[1] if copy else ""
