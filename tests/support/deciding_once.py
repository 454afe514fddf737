"""Caches the search for deciding facts across verdicts with the same undecided clauses and values."""

from supportable.policy.engine.clauses import fields_read
from supportable.policy.engine.compile import CODE_UNKNOWN, UNKNOWN_BUT_HARMLESS
from supportable.verdict.judge import Verdict


class Searches:
    """Caches `verdict.deciding.slots` for verdicts from the same packs and date."""

    def __init__(self) -> None:
        self._found: dict[object, list[tuple[str, object]]] = {}

    def slots(self, verdict: Verdict) -> list[tuple[str, str | None]]:
        deployment, findings = verdict.deployment, verdict.opened_findings
        undecided = [finding for finding in findings if finding.code in (CODE_UNKNOWN, UNKNOWN_BUT_HARMLESS)]
        fields = {field for finding in undecided for field in fields_read(finding.clause, finding.pack.matrices)}

        def read(values):
            return frozenset((field, value) for field, value in values.items() if field in fields)

        listings = {name: listing for name, listing in sorted(deployment.listings.items()) if name in fields}
        key = (
            tuple((finding.clause.id, finding.code) for finding in findings),
            read(deployment.values),
            *((name, listing.complete, *(read(item.values) for item in listing.items)) for name, listing in listings.items()),
        )
        # Deployments that are alike differ in the names of their items, so an item is remembered by its place.
        names = [item.name for listing in listings.values() for item in listing.items]
        if key not in self._found:
            self._found[key] = [(field, names.index(item) if item in names else item) for field, item in verdict.deciding.fact_refs]
        return [(field, names[item] if isinstance(item, int) else item) for field, item in self._found[key]]
