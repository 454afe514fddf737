"""Verifies the files of a bundle against its manifest, and reports the items that were not collected.

A bundle is what `supportable collect` saves of one machine. Its `MANIFEST.json`, which a reader turns into a `NodeReport` record, has
the hash of each file. If `commands/cib.xml` was edited afterwards, its records (what the readers reported) are discarded, and it is
listed as "modified after collection".

A bundle starts with its manifest, so only files in bundles are hashed. If a repacked bundle has its manifest later, the earlier files are
read a second time.
"""

from collections.abc import Callable, Iterable, Sequence

from supportable.evidence.archives.members import LoadedFile
from supportable.evidence.layouts.expected_items import with_lost_item
from supportable.evidence.readers.reader import ReaderOutput, UnopenedFile
from supportable.facts.fact import NodeReport, Observation, UnreadFile
from supportable.facts.field_names import CLUSTER_SOFTWARE

FOLDERS = ("commands/", "files/")
"""The bundle folders that may contain only files written by `collect`."""
_SERVICES_ITEM, _NODES_ITEM, _CLUSTER_ITEM = "commands/Get-Service.xml", "commands/Get-ClusterNode.xml", "commands/Failover Clustering"
_REASON = "its nodes, quorum and resources need the cluster cmdlets"
_REMEDY = "Add the cluster cmdlets with `Install-WindowsFeature RSAT-Clustering-PowerShell`, and collect again."


class ManifestVerifier:
    """Tracks the manifests in one path and the hashes of their files. Call `see` for each file, then `drop_unverified`."""

    def __init__(self, reopen: Callable[[], Iterable[LoadedFile | UnopenedFile]]) -> None:
        self._reopen = reopen
        self._manifests: list[NodeReport] = []
        self._unhashed_names: set[str] = set()
        self._digests: dict[str, str] = {}

    def see(self, member: LoadedFile, records: Iterable[ReaderOutput]) -> None:
        """Record a file, and hash it if it is in the folder of a manifest seen so far."""
        self._manifests += [entry for entry in records if isinstance(entry, NodeReport)]
        if self._is_in_bundle(member.name):
            self._digests[member.name] = _sha256(member.data)
        else:
            self._unhashed_names.add(member.name)

    def _is_in_bundle(self, name: str) -> bool:
        return any(name.startswith(_folder_prefix(manifest)) for manifest in self._manifests)

    def drop_unverified(
        self, records: Sequence[ReaderOutput], read: Sequence[tuple[str, str]], unread: Sequence[UnreadFile]
    ) -> tuple[list[ReaderOutput], list[tuple[str, str]], list[UnreadFile]]:
        """Return the records, read files and unread files, with files that fail verification moved to the unread ones."""
        if not self._manifests:
            return list(records), list(read), list(unread)
        # Add the gaps that the collector did not record to each manifest.
        completed = {manifest.source: _with_unrecorded_gaps(manifest, records) for manifest in self._manifests}
        self._manifests = list(completed.values())
        records = [completed.get(entry.source, entry) if isinstance(entry, NodeReport) else entry for entry in records]
        self._hash_early_files()
        broken_files = {file: reason for manifest in self._manifests for file, reason in mismatches(manifest, self._digests).items()}
        records = [_add_losses(entry, broken_files) if isinstance(entry, NodeReport) else entry for entry in records]
        still_read = [(file, readers) for file, readers in read if file not in broken_files]
        return self._keep_verified(records, broken_files), still_read, self._list_unread(unread, broken_files)

    def _hash_early_files(self) -> None:
        """Reopen the path to hash the files that came before their manifest, if there are any."""
        unhashed = {name for name in self._unhashed_names if self._is_in_bundle(name)}
        if not unhashed:
            return
        for member in self._reopen():
            if isinstance(member, LoadedFile) and member.name in unhashed:
                self._digests[member.name] = _sha256(member.data)

    def _keep_verified(self, records: Sequence[ReaderOutput], broken_files: dict[str, str]) -> list[ReaderOutput]:
        """Drop the records of broken files. Of an incomplete file, keep only what a part of a text can show."""
        # Imported lazily: most runs read no bundle with a manifest.
        from supportable.evidence.readers.parsing.completeness import valid_for_partial_text

        # Failed items have no file, so an item that is both reported as lacking and present is incomplete.
        incomplete = {file for manifest in self._manifests for file, _ in manifest.missing_items if file in self._digests}
        kept_records: list[ReaderOutput] = []
        for entry in records:
            if entry.source.file in broken_files:
                continue
            if entry.source.file in incomplete:
                kept_records += valid_for_partial_text([entry])
            else:
                kept_records.append(entry)
        return kept_records

    def _list_unread(self, unread: Sequence[UnreadFile], broken_files: dict[str, str]) -> list[UnreadFile]:
        """Add the items that were not collected and the broken files to the unread ones.

        That a file was modified or added replaces any earlier reason. A file that could not be opened keeps its earlier reason.
        """
        altered = broken_files.keys() & self._digests.keys()
        earlier = [entry for entry in unread if entry.file not in altered]
        with_reason = {entry.file for entry in earlier}
        not_collected = [UnreadFile(file, reason) for manifest in self._manifests for file, reason in manifest.missing_items]
        mismatched = [UnreadFile(file, reason) for file, reason in broken_files.items() if file not in with_reason]
        return earlier + not_collected + mismatched


def _add_losses(manifest: NodeReport, broken_files: dict[str, str]) -> NodeReport:
    """Return a manifest that also records the fields which its broken files should have shown."""
    for name, _ in manifest.file_hashes:
        if _folder_prefix(manifest) + name in broken_files:
            manifest = with_lost_item(manifest, name, f"{name} is missing from the bundle, or was changed")
    return manifest


def mismatches(manifest: NodeReport, digests: dict[str, str]) -> dict[str, str]:
    """Return the files that do not match a manifest, with reasons. `digests` holds the actual hashes by file name.

    Unlisted files are allowed next to the manifest, but not in `FOLDERS`.
    """
    prefix, file = _folder_prefix(manifest), manifest.source.file
    expected = {f"{prefix}{name}": digest for name, digest in manifest.file_hashes}
    reasons: dict[str, str] = {}
    for name, digest in expected.items():
        if name not in digests:
            reasons[name] = f"listed in `{file}`, but missing from the bundle or could not be opened"
        elif digests[name] != digest:
            reasons[name] = f"modified after collection: its hash does not match `{file}`, so it was not read"
    for name in digests:
        if name not in expected and name.startswith(tuple(f"{prefix}{folder}" for folder in FOLDERS)):
            reasons[name] = f"added after collection: it is not listed in `{file}`, so it was not read"
    return reasons


def _folder_prefix(manifest: NodeReport) -> str:
    return f"{manifest.folder}/" if manifest.folder else ""


def _sha256(data: bytes) -> str:
    # Imported lazily: most runs read no bundle with a manifest, and importing it takes 4 ms of every start.
    from hashlib import sha256

    return sha256(data).hexdigest()


def _with_unrecorded_gaps(bundle: NodeReport, records: Sequence[ReaderOutput]) -> NodeReport:
    """Return a bundle's entry with the missing cmdlets as a failure, if its list of services shows a running Windows cluster.

    Earlier Windows collectors took missing cluster cmdlets for a machine without a cluster. Such a bundle has `Get-Service.xml` with a
    running cluster service, but neither `Get-ClusterNode.xml` nor a failure to collect it.
    """
    prefix = _folder_prefix(bundle)
    recorded = {name for name, _ in bundle.file_hashes} | {file.removeprefix(prefix) for file, _ in bundle.missing_items}
    if _SERVICES_ITEM not in recorded or recorded & {_NODES_ITEM, _CLUSTER_ITEM}:
        return bundle
    observations = [entry for entry in records if type(entry) is Observation]
    service_facts = {(entry.field, entry.value) for entry in observations if entry.source.file == prefix + _SERVICES_ITEM}
    if (CLUSTER_SOFTWARE, "mscs") not in service_facts:
        return bundle
    return with_lost_item(bundle, _CLUSTER_ITEM, _REASON, _REMEDY)._replace(
        missing_items=(*bundle.missing_items, (prefix + _CLUSTER_ITEM, f"not collected: {_REASON}")),
        remedies=(*bundle.remedies, _REMEDY),
    )
