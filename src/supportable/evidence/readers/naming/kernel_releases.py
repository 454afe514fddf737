"""Reads the release of the running Linux kernel, in the form that `uname -r` prints: `5.14.0-427.13.1.el9_4.x86_64`.

A package list shows it too, if only one kernel is installed. That is only a hint, which any other source overrides.
"""

import re
from collections.abc import Iterator, Sequence

from supportable.evidence.readers.reader import INSTALLED, ConditionalObservation
from supportable.facts.fact import THIS_MACHINE, Observation, Source

_FIELD = "nodes.os.kernel"
_RELEASE = re.compile(r"[0-9]{1,2}\.[0-9]{1,3}\.[0-9]{1,4}-[0-9][\w.+~-]{0,100}")
KERNEL_PACKAGES = re.compile(r"kernel(?:-(?:default|azure|rt|uek|debug|64k|64kb|lt|ml))?")
"""The names of RPM packages that hold a kernel to boot."""


def observe_kernel(release: str, source: Source, machine: str = THIS_MACHINE) -> Iterator[Observation]:
    """Yield the kernel if `release` has a distribution's build number, and was not cut off after a separator."""
    if _RELEASE.fullmatch(release) and release[-1] not in ".-":
        yield Observation(field=_FIELD, value=release, source=source, item=machine)


def only_installed_kernel(packages: Sequence[tuple[str, str, str, Source]]) -> Iterator[ConditionalObservation]:
    """Yield the kernel from the name, version, architecture and source of all kernel packages of a machine.

    With several kernels installed, a package list does not show which one was booted.
    """
    if len(packages) != 1:
        return
    [(name, version, architecture, source)] = packages
    if name == "kernel" and architecture:
        release = f"{version}.{architecture}"
    elif name == "kernel-default":
        # SUSE's packages end with a rebuild number, where the running kernel has its flavour.
        # So `5.14.21-150500.55.65.1` runs as `5.14.21-150500.55.65-default`.
        release = version.rpartition(".")[0] + "-default"
    else:
        return
    if _RELEASE.fullmatch(release):
        yield ConditionalObservation(_FIELD, release, source, THIS_MACHINE, rank=INSTALLED)
