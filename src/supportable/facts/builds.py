"""The vocabulary table `builds`: which release and update of an application a build number stands for."""

import re
from bisect import bisect_right
from typing import NamedTuple

from supportable.facts.catalogue import per_catalogue
from supportable.facts.vocabulary import tables_of_all_revisions

BUILDS = "builds"
SERVICE_PACK, CUMULATIVE_UPDATE, ROLLUP = "workload.service_pack", "workload.cumulative_update", "workload.update_rollup"
LEVELS = {SERVICE_PACK: "SP", CUMULATIVE_UPDATE: "CU", ROLLUP: "RU"}
"""The fields that the name of an update gives, with their abbreviations."""
VERSION, DIRECTORY_BUILD, NODE_BUILD = "workload.version", "workload.build", "nodes.workload_build"
PREVIEW = "uses.preview-build"
ORIGINAL_BUILD = "RTM"

BuildNumbers = tuple[int, ...]
_NUMBERS = re.compile(r"[0-9]{1,6}(?:\.[0-9]{1,6}){2,3}")


def build_numbers(build: object) -> BuildNumbers:
    """Return the three or four numbers of a build, without a final 0; nothing if the text only names a release.

    >>> build_numbers("15.01.2375.007"), build_numbers("14.3.513.0"), build_numbers("15.0"), build_numbers("15.0.0.0")
    ((15, 1, 2375, 7), (14, 3, 513), (), ())
    """
    match = _NUMBERS.match(str(build))
    numbers = tuple(map(int, match[0].split("."))) if match else ()
    if not numbers or not numbers[2]:
        return ()
    return numbers if numbers[-1] else numbers[:3]


def dotted(numbers: BuildNumbers) -> str:
    """Return numbers as a version."""
    return ".".join(map(str, numbers))


class Build(NamedTuple):
    """A released build. The name of its `update` and its release date are empty if no source gives them."""

    numbers: BuildNumbers
    update: str = ""
    released_on: str = ""
    branch: str = ""
    """A line of builds that is updated separately; empty for the main one."""

    def named_level(self, field: str) -> int | None:
        """Return the number of a service pack, cumulative update or rollup in the update's name, such as 12 for `CU12`."""
        match = re.search(rf"\b{LEVELS[field]}([0-9]{{1,3}})", self.update)
        return int(match[1]) if match else None


class ReleaseBuilds(NamedTuple):
    """The builds of a release in ascending order, as they were known on the day `as_of`.

    Its version numbers run from `start` to just below `end`. `levels` are the fields for the kinds of update that it has.
    """

    product: str
    release: str
    as_of: str
    builds: tuple[Build, ...]
    levels: tuple[str, ...] = ()
    start: BuildNumbers = ()
    end: BuildNumbers = ()

    def has(self, numbers: BuildNumbers) -> bool:
        """Return whether a version belongs to this release."""
        return self.start <= numbers < self.end

    def is_preview(self, numbers: BuildNumbers) -> bool:
        """Return whether a build came before the first released one."""
        first = self.builds[0]
        return first.update == ORIGINAL_BUILD and self.start <= numbers < first.numbers[: len(numbers)]

    def find_listed(self, numbers: BuildNumbers) -> Build | None:
        """Return the entry of a build, or else the closest one that differs only in the fourth number."""
        same_three_numbers = [build for build in self.builds if build.numbers[:3] == numbers[:3]]
        if not same_three_numbers or self.is_preview(numbers):
            return None
        return next((build for build in reversed(same_three_numbers) if build.numbers <= numbers), same_three_numbers[0])

    def released_by(self, day: str) -> list[Build]:
        """Return the builds that were out on a day. One without a date counts from the date of the table."""
        return [build for build in self.builds if (build.released_on or self.as_of) <= day]

    def level(self, field: str, build: Build) -> int | None:
        """Return a listed build's number of one kind of update, such as its service pack."""
        if field not in self.levels or not build.update:
            return None
        number = build.named_level(field)
        # A directory keeps the build of the service pack when a rollup is installed, so that build does not mean "no rollup".
        return 0 if number is None and field != ROLLUP else number

    def value(self, field: str, numbers: BuildNumbers) -> int | None:
        """Return a build's number of one kind of update, or whether it is a preview; `None` if the table does not say."""
        if field == PREVIEW:
            return self.is_preview(numbers) or None
        if build := self.find_listed(numbers):
            return self.level(field, build)
        place = bisect_right(self.builds, numbers, key=lambda build: build.numbers)
        before = self.level(field, self.builds[place - 1]) if place else None
        if before is None or field == SERVICE_PACK:
            return before
        # An unlisted hotfix has the update before it, unless a whole update may be missing from the table there.
        after = self.level(field, self.builds[place]) if place < len(self.builds) else None
        return before if after is not None and after <= before + 1 else None

    def first_with_newest(self, field: str) -> Build:
        """Return the first build that has the highest number of one kind of update."""
        return max(self.builds, key=lambda build: build.named_level(field) or 0)


@per_catalogue
def builds_by_release() -> dict[str, ReleaseBuilds]:
    """Return the tables of all packs. An older copy of a pack, which has none, removes none."""
    return {entry.release: entry for entries in tables_of_all_revisions(BUILDS) for entry in entries}


def release_of_build(product: str, numbers: BuildNumbers) -> ReleaseBuilds | None:
    """Return the release of a product to which a version belongs."""
    return next((entry for entry in builds_by_release().values() if entry.product == product and entry.has(numbers)), None)


class BuildLookup(NamedTuple):
    """Where a derived fact takes its value from: the table of a `release`, for the oldest build in a `field`."""

    release: str
    field: str

    def gives_way(self, build: object, version: object) -> bool:
        """Return whether a node's build does not count, because the application's version is an older one of the same release."""
        numbers = build_numbers(version)
        is_same_release = self.field == NODE_BUILD and builds_by_release()[self.release].has(numbers)
        return is_same_release and numbers < build_numbers(build)[: len(numbers)]

    def value(self, target: str, build: object) -> int | None:
        """Return the value of the field `target` for a build."""
        return builds_by_release()[self.release].value(target, build_numbers(build))
