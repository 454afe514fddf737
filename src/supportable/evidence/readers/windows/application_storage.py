"""Extracts how an application's program and databases are stored, from the objects that our collector makes for each file or folder.

One database file with `Compressed: True` shows that data is compressed. The opposite needs `False` on every file.

A file that the node could not see, such as one on another node's disk, has no properties. Nothing is then concluded about all files.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from supportable.evidence.readers.parsing.clixml_objects import PowerShellObject, observed
from supportable.evidence.readers.reader import INSTALLED, Hint
from supportable.facts.fact import THIS_MACHINE, Observation, Source

_FILE_SYSTEMS = {"ntfs", "refs"}
_FAT_FILE_SYSTEMS = {"fat", "fat32", "exfat"}
_FLAGS = {"Compressed": "nodes.data_compressed", "Encrypted": "nodes.data_encrypted_by_efs", "Deduplicated": "nodes.data_deduplicated"}


def application_storage(objects: Mapping[str, Sequence[PowerShellObject]]) -> Iterator[Observation | Hint]:
    """Yield the facts from the objects of one output."""
    programs, files = objects["program-storage"], objects["database-storage"]
    if file_system := _common_file_system(programs):
        yield observed("nodes.program_file_system", file_system, programs[0], "volume of the program", THIS_MACHINE)
    on_fat = [file for file in files if file.word("FileSystem").casefold() in _FAT_FILE_SYSTEMS]
    if on_fat:
        yield observed("workload.file_system", "other", on_fat[0], "volumes of the databases")
    elif file_system := _common_file_system(files):
        # The field is the whole cluster's, so this is only a hint, which FAT on another node overrules.
        source = Source(files[0].file, files[0].line, "volumes of the databases")
        yield Hint("workload.file_system", file_system, source, rank=INSTALLED, from_absence=True)
    for flag, field in _FLAGS.items():
        values = [file.word(flag) for file in files]
        place = f"database files, {flag}"
        if "true" in values:
            yield observed(field, True, files[values.index("true")], place, THIS_MACHINE)
        elif set(values) == {"false"}:
            yield observed(field, False, files[0], place, THIS_MACHINE)._replace(from_absence=True)


def _common_file_system(files: Sequence[PowerShellObject]) -> str | None:
    names = {file.word("FileSystem").casefold() for file in files}
    return names.pop() if len(names) == 1 and names <= _FILE_SYSTEMS else None
