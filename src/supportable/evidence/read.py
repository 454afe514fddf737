"""Evidence at some places -> what the readers found there, and a deployment.

In: paths of files, directories and archives. Out: every observation in the order in which it was found, which reader knew which
file, and why each other file gave no facts.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import partial
from pathlib import Path

from supportable.evidence.bundles import Member, Unopened, open_bundle, open_files
from supportable.evidence.integrity import Seals
from supportable.evidence.looking import NEVER_QUOTED, look_at_beginning, look_into
from supportable.evidence.readers import open_reader
from supportable.evidence.readers.reader import Evidence, Found
from supportable.evidence.unwrapping import unwrapped
from supportable.evidence.waiver import Waiver
from supportable.facts.deployment import Deployment, assemble
from supportable.facts.fact import Collected, Listed, Observation, Unread, Unrecognised, Words
from supportable.facts.tuples import NamedTuple

_OBSERVED = (Observation, Listed, Collected, Words)


class Gathered(NamedTuple):
    """What the readers found: a name for the deployment, all observations, waivers, and the files that were read and not read.

    `silent` are the files of `read` in which their reader found nothing.
    """

    name: str
    observations: tuple[Observation | Listed | Collected | Words, ...]
    read: tuple[tuple[str, str], ...]
    unread: tuple[Unread, ...]
    waivers: tuple[Waiver, ...] = ()
    silent: tuple[str, ...] = ()
    unrecognised: tuple[Unrecognised, ...] = ()


class Reading(NamedTuple):
    """What was read: the deployment, each file with the reader that knew it, each file that was not read, waivers, and silent files."""

    deployment: Deployment
    read: tuple[tuple[str, str], ...]
    unread: tuple[Unread, ...]
    waivers: tuple[Waiver, ...] = ()
    silent: tuple[str, ...] = ()
    unrecognised: tuple[Unrecognised, ...] = ()
    """What files say that no value stands for, also where it is not known of which node."""


def read_evidence(paths: Iterable[Path | str]) -> Reading:
    """Read files, directories and archives into one deployment.

    A file no reader knows, or that cannot be read, is listed in `unread` and never stops the rest; a deployment file
    with mistakes raises `DeploymentFileError`, one of waivers `WaiverFileError`, because a person wrote it and can mend it.
    """
    return _assembled(gather(paths))


def read_files(files: Mapping[str, bytes] | Iterable[tuple[str, bytes]], *, name: str = "", bytes_max: int | None = None) -> Reading:
    """Read evidence that is given as names and bytes, as `read_evidence` reads a directory; no file system is asked.

    `name` is that of the deployment, where no deployment file among them names it. Archives are opened; no more than `bytes_max` (1 GiB)
    is read in all, and what is beyond is listed in `unread`. Names of files stand in the facts as they were given.
    """
    listed = list(files.items() if isinstance(files, Mapping) else files)
    return _assembled(_gather([partial(open_files, listed, bytes_max)], name or (listed[0][0] if listed else "deployment")))


def _assembled(found: Gathered) -> Reading:
    return Reading(
        deployment=assemble(found.name, found.observations + found.unrecognised),
        read=found.read,
        unread=found.unread,
        waivers=found.waivers,
        silent=found.silent,
        unrecognised=found.unrecognised,
    )


def gather(paths: Iterable[Path | str]) -> Gathered:
    """Read files, directories and archives; see `read_evidence`."""
    listed = [Path(path) for path in paths]
    return _gather([partial(open_bundle, path) for path in listed], _name_of(listed))


def _gather(bundles: Iterable[Callable[[], Iterable[Member | Unopened]]], otherwise: str) -> Gathered:
    """Read bundles, each of which can be opened again; `otherwise` is the name where no deployment file has one."""
    everything: list[Found] = []
    read: list[tuple[str, str]] = []
    unread: list[Unread] = []
    name: str | None = None
    for opened in bundles:
        seals, before = Seals(opened), (len(everything), len(read), len(unread))
        for member in opened():
            if not isinstance(member, Member):
                found, reason = look_at_beginning(member)
                everything.extend(found)
                unread.append(Unread(member.name, reason))
                continue
            evidence = unwrapped(Evidence(member.name, member.data))
            known, found, fault = look_into(evidence)
            seals.see(member, found)
            everything.extend(found)
            if fault is not None:
                unread.append(Unread(member.name, fault))
            else:
                read.append((member.name, ", ".join(known)))
            if known == ("deployment-file",) and name is None:
                name = open_reader("deployment_file").deployment_name(evidence)
        settled = seals.settle(everything[before[0] :], read[before[1] :], unread[before[2] :])
        everything[before[0] :], read[before[1] :], unread[before[2] :] = settled
    if any(readers not in NEVER_QUOTED for _, readers in read) or unread:
        # Imported here because a deployment file needs none of it, and the command must start fast.
        from supportable.evidence.hints import settled as decided

        doubted = {entry.source.file for entry in everything if type(entry) is Unrecognised}
        everything = decided(everything)
        # The system under a hypervisor's host is none that policies name, and that is no fault of its file.
        explained = doubted.difference(entry.source.file for entry in everything)
        read += [(entry.file, "os-release") for entry in unread if entry.file in explained]
        unread = [entry for entry in unread if entry.file not in explained]
    # By type, since it takes long to find that something is no instance.
    waivers = tuple([entry for entry in everything if type(entry) is Waiver])
    unrecognised = tuple([entry for entry in everything if type(entry) is Unrecognised])
    observations = tuple([entry for entry in everything if isinstance(entry, _OBSERVED)])
    telling = {entry.source.file for entry in observations + waivers}
    silent = tuple(file for file, _ in read if file not in telling)
    return Gathered(
        name=name or otherwise,
        observations=observations,
        read=tuple(read),
        unread=tuple(unread),
        waivers=waivers,
        silent=silent,
        unrecognised=unrecognised,
    )


def _name_of(paths: Sequence[Path]) -> str:
    name = paths[0].resolve().name if paths else ""
    return name or "deployment"
