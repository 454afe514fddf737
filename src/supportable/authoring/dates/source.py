"""Reads the source of `policy update --dates`: endoflife.date's API, a saved reply of it, or a clone of its repository.

The result has, for each product that we know, its "cycles" (that site's word for releases) with their dates. RHEL's
`{name: "7", eolFrom: "2024-06-30", ...}` becomes the cycle `7` with the end `support` on 2024-06-30. The formats are those of
`api_v1/openapi.yml` (version 1.2.1) and `products/*.md` in that repository.

A source may instead be a list of build numbers of SQL Server or Exchange (`build_sources.py`).
"""

import json
import re
from collections.abc import Mapping
from contextlib import AbstractContextManager, nullcontext, suppress
from datetime import UTC, datetime
from http.client import HTTPException
from pathlib import Path
from typing import Any, NamedTuple
from urllib.error import HTTPError, URLError
from urllib.parse import urlsplit
from urllib.request import Request, urlopen

import yaml

from supportable.authoring.dates.build_sources import FILES_IN_CLONES, SourceBuild, latest_builds, read_build_list
from supportable.authoring.importing.life_cycle_ends import InvalidEndError, choose_columns, find_key, is_short_term, read_ends
from supportable.authoring.importing.life_cycle_history import FRONT_MATTER
from supportable.authoring.importing.life_cycle_products import DATED_PRODUCTS, Product
from supportable.authoring.sources.checkouts import Checkout
from supportable.errors import SupportableError, reason_of
from supportable.facts.dates import is_date
from supportable.files.decoding import decode
from supportable.policy.folders.entry_files import LOADER
from supportable.program_dates import records
from supportable.program_dates.generated import whole_table
from supportable.program_dates.renewing import read_cycles

DEFAULT_SOURCE = "https://endoflife.date"

_API, _ALL_PRODUCTS = "/api/v1", "/products/full"
_SIZE_MAX, _WAIT_S = 64 * 2**20, 60
_HINT = "specify the address of endoflife.date's API, a saved reply of /api/v1/products/full, or a git clone; nothing was changed"
_PRINTABLE_NAME = re.compile(r"[ -~]{1,60}")


class Cycle(NamedTuple):
    """A release as the source has it. `ends` has the last day of each phase of support, or `None` if that is not announced."""

    name: str
    label: str
    out: str
    ends: Mapping[str, str | None]
    latest_version: str = ""
    builds: tuple[SourceBuild, ...] = ()
    short_term: bool = False


class SourceData(NamedTuple):
    """The releases by product, the time in UTC at which they were current, and how to cite them."""

    products: Mapping[str, list[Cycle]]
    as_of: str
    revision: str
    name: str = "endoflife.date"
    build_list: tuple[SourceBuild, ...] = ()
    programs: Mapping[str, tuple[records.Cycle, ...]] = {}
    """The cycles of the common programs, which have dates but no pack."""

    @property
    def builds(self) -> list[SourceBuild]:
        builds = list(self.build_list)
        for cycles in self.products.values():
            for cycle in cycles:
                builds += cycle.builds
        return builds


class _UnusableError(Exception):
    """Says why a source cannot be used."""


def read_source(source: str) -> SourceData:
    """Return the data of an address, a file or a clone. Anything empty, cut or malformed is refused as a whole."""
    try:
        if source.lower().startswith(("http://", "https://")):
            data = _from_reply(_download(source))
        elif Path(source).is_dir():
            data = _from_clone(Checkout(Path(source)))
        else:
            with Path(source).open("rb") as file:
                data = _from_reply(file.read(_SIZE_MAX + 1))
    except OSError as error:
        raise SupportableError(f"`{source}` cannot be read: {reason_of(error)}", hint=_HINT) from None
    except _UnusableError as error:
        raise SupportableError(f"`{source}` cannot be used: {error}", hint=_HINT) from None
    if not (data.products or data.programs or data.build_list):
        raise SupportableError(f"`{source}` has none of the products that have built-in dates", hint=_HINT)
    return data


def _download(address: str) -> bytes:
    try:
        parts = urlsplit(address)
        path = parts.path.rstrip("/") or _API
        # The site's address, or that of its API, stands for the list of all products.
        if path.endswith(_API):
            address = parts._replace(path=path + _ALL_PRODUCTS).geturl()
        request = Request(address, headers={"Accept": "application/json", "User-Agent": "supportable"})  # noqa: S310 - only HTTP
        with urlopen(request, timeout=_WAIT_S) as reply:  # noqa: S310 - only HTTP
            return bytes(reply.read(_SIZE_MAX + 1))
    except HTTPError as error:
        error.close()
        raise _UnusableError(f"the server answered with the status {error.code}") from None
    except URLError as error:
        raise _UnusableError(f"the connection failed ({error.reason})") from None
    except HTTPException, ValueError:
        raise _UnusableError("the address is not valid, or the reply broke off") from None


def _from_reply(data: bytes) -> SourceData:
    if len(data) > _SIZE_MAX:
        raise _UnusableError(f"it is larger than {_SIZE_MAX >> 20} MiB")
    text = decode(data)
    if builds := _from_build_list(text):
        return builds
    try:
        reply = json.loads(text)
    except ValueError, RecursionError:
        raise _UnusableError("it is cut off, or is not JSON" if text.strip() else "it is empty") from None
    if not isinstance(reply, dict) or not isinstance(reply.get("result"), dict | list):
        raise _UnusableError("it is not a reply of version 1 of the API")
    api_products = reply["result"] if isinstance(reply["result"], list) else [reply["result"]]
    if reply.get("total", len(api_products)) != len(api_products):
        raise _UnusableError(f"it announces {reply['total']!r} products, but has {len(api_products)}")
    products, programs = {}, {}
    known_programs, as_of = whole_table().map_addresses(), _in_utc(reply.get("generated_at"))
    for entry in filter(_is_mapping, api_products):
        name = str(entry.get("name"))
        if product := DATED_PRODUCTS.get(name):
            products[product.name] = _parse_cycles(product, [_as_in_file(release) for release in _list_releases(product.title, entry)])
        elif program := known_programs.get(name):
            with _skip_if_generated(program):
                releases = [_as_in_file(release) for release in _list_releases(program.title, entry)]
                programs[program.id] = _parse_program(program, releases, as_of)
    return SourceData(products, as_of, f"API response of {as_of[:10]}", programs=programs)


def _from_build_list(text: str) -> SourceData | None:
    try:
        build_list = read_build_list(text)
    except ValueError:
        raise _UnusableError("its list of builds is empty, cut off or malformed") from None
    if build_list is None:
        return None
    return SourceData({}, _in_utc(build_list.as_of), f"list of {build_list.as_of}", build_list.name, tuple(build_list.builds))


def _as_in_file(release: Mapping[str, Any]) -> dict[str, Any]:
    """Return a release of the API with its names and builds under the keys of a product file."""
    custom = release.get("custom")
    keys = {**custom, **release} if isinstance(custom, dict) else dict(release)
    keys |= {"releaseCycle": release.get("name"), "releaseLabel": release.get("label"), "releaseDate": release.get("releaseDate")}
    if isinstance(latest := release.get("latest"), dict):
        keys |= {"latest": latest.get("name"), "latestReleaseDate": latest.get("date")}
    return keys


def _from_clone(clone: Checkout) -> SourceData:
    """Read the last commit, since only that has a date."""
    clone.check()
    commit = clone.newest()
    for file in FILES_IN_CLONES:
        if builds := _from_build_list(clone.text(file, commit) or ""):
            return builds
    products, programs = {}, {}
    as_of = _in_utc(clone.time(commit))
    for product in DATED_PRODUCTS.values():
        if releases := _read_releases(clone, commit, product.file or product.name, product.title):
            products[product.name] = _parse_cycles(product, releases)
    for program in whole_table().map_addresses().values():
        with _skip_if_generated(program):
            if releases := _read_releases(clone, commit, program.id, program.title):
                programs[program.id] = _parse_program(program, releases, as_of)
    return SourceData(products, as_of, f"commit {commit[:12]} of {as_of[:10]}", programs=programs)


def _skip_if_generated(program: records.ProgramProduct) -> AbstractContextManager[None]:
    """One malformed product among hundreds must not stop the update. It keeps its dates, and is reported as not in the source."""
    return suppress(_UnusableError) if program.is_generated else nullcontext()


def _read_releases(clone: Checkout, commit: str, name: str, title: str) -> list[dict[str, Any]]:
    """Return the releases in the file of a product; none if the clone has no such file."""
    file = f"products/{name}.md"
    text = clone.text(file, commit)
    if text is None:
        return []
    front_matter = FRONT_MATTER.match(text.replace("\r\n", "\n"))
    if front_matter is None:
        raise _UnusableError(f"{file} is empty or cut off")
    try:
        entry = yaml.load(front_matter[1], LOADER)  # noqa: S506 - it makes only text, lists and mappings
    except yaml.YAMLError, RecursionError:
        raise _UnusableError(f"{file} is not valid YAML") from None
    # A file leaves out `eoes`, the end of extended support, where there is none.
    return [{"eoes": False, **release} for release in _list_releases(title, entry)]


def _in_utc(time_text: object) -> str:
    try:
        time = datetime.fromisoformat(str(time_text))
        return time.replace(tzinfo=time.tzinfo or UTC).astimezone(UTC).isoformat(timespec="seconds")
    except ValueError, OverflowError:
        raise _UnusableError("it does not say when it was made (`generated_at`)") from None


def _list_releases(title: str, entry: object) -> list[dict[str, Any]]:
    releases = entry.get("releases") if isinstance(entry, dict) else None
    if releases and isinstance(releases, list) and all(map(_is_mapping, releases)):
        return releases
    raise _UnusableError(f"it has no list of releases for {title}")


def _is_mapping(value: object) -> bool:
    return isinstance(value, dict)


def _check_releases(title: str, releases: list[dict[str, Any]], columns: Mapping[str, str]) -> None:
    """Raise `_UnusableError` unless each release has a name of its own, a release date, and valid ends."""
    names = set()
    for release in releases:
        name = release.get("releaseCycle")
        if not isinstance(name, str) or not _PRINTABLE_NAME.fullmatch(name):
            raise _UnusableError(f"a release of {title} has no valid name")
        if name in names:
            raise _UnusableError(f"it has {title} {name} twice")
        names.add(name)
        if not is_date(str(release.get("releaseDate"))) or not find_key(release, "eol"):
            raise _UnusableError(f"{title} {name} lacks a valid release date or its end of life")
        try:
            read_ends(release, columns, None)
        except InvalidEndError as error:
            raise _UnusableError(f"`{error.key}` of {title} {name} is not a date: {release[error.key]!r}") from None


def _parse_program(program: records.ProgramProduct, releases: list[dict[str, Any]], as_of: str) -> tuple[records.Cycle, ...]:
    _check_releases(program.title, releases, {"support": "eol", "extended": "eoes"})
    rows = []
    for release in releases:
        rows.append(release | {column: release.get(find_key(release, column)) for column in ("eol", "eoas", "eoes", "lts")})
    return read_cycles(program, rows, as_of[:10])


def _parse_cycles(product: Product, releases: list[dict[str, Any]]) -> list[Cycle]:
    columns = choose_columns(product, releases)
    _check_releases(product.title, releases, columns)
    cycles = []
    for release in releases:
        name, out = release["releaseCycle"], str(release["releaseDate"])
        ends = read_ends(release, columns, product)
        builds = tuple(latest_builds(product.name, release))
        label, latest = str(release.get("releaseLabel") or name), str(release.get("latest") or "")
        cycles.append(Cycle(name, label, out, ends, latest, builds, is_short_term(product, release, ends.get("support"))))
    return cycles
