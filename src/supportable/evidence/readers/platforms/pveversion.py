"""Reads the packages of Proxmox VE that `pveversion` lists. The policy packs say what each package shows.

    pve-manager/8.2.2/9355359cd7afbae4 (running kernel: 6.8.4-2-pve)       without `-v`
    proxmox-ve: 8.2.0 (running kernel: 6.8.4-2-pve)                        with `-v`, one line for each package

No sample can be redistributed; the formats follow bin/pveversion in proxmox/pve-manager.
"""

import re
from collections.abc import Iterator

from supportable.evidence.readers.naming.signs import read_package_signs
from supportable.evidence.readers.parsing.texts import lines_of
from supportable.evidence.readers.reader import Evidence, Reader, ReaderOutput, head_has
from supportable.facts.fact import Source

# Recognises text with the version of one of the two main packages.
_TYPICAL_LINE = re.compile(r"(?m)^[ \t]{0,12}(?:proxmox-ve: |pve-manager(?:/|: ))[0-9]")
_PACKAGE = re.compile(r"([a-z][a-z0-9.+-]{1,80})(?:/|: )([0-9][\w.+~:-]{0,80})(?:/\w{1,40})?(?: (?:\(running|#).{0,200})?")


def read(evidence: Evidence) -> Iterator[ReaderOutput]:
    """Yield the facts that each package indicates."""
    for number, line in enumerate(lines_of(evidence, "run `pveversion` again and save its output"), 1):
        if package := _PACKAGE.fullmatch(line.strip()):
            yield from read_package_signs(package[1], package[2], Source(evidence.name, number))


READER = Reader(name="pveversion", reads="the output of `pveversion`, with or without `-v`", recognises=head_has(_TYPICAL_LINE), read=read)
