"""Decides whether a release that the input only mentions rules out the status "supported".

The note `MySQL 8.0 for the shop` gives no fact. If MySQL 8.0 has ended or ends soon, the system is in doubt; if it is current, the
mention costs nothing. That depends on the day, so it is decided here and not while the input is read.
"""

from collections.abc import Iterable, Iterator, Sequence

from supportable.answer.assessment import RuleEvaluation, assess
from supportable.answer.evaluation.evaluator import Evaluator
from supportable.answer.groups import is_soon
from supportable.answer.locations import location_of
from supportable.answer.problems.order import problems_in_order
from supportable.answer.programs.dated import judge_dated_programs
from supportable.answer.programs.judged import DoubtfulProgram
from supportable.answer.programs.placing import place_release
from supportable.answer.programs.sorting import sort_programs
from supportable.answer.stack_row import Layer, RowStatus, StackRow
from supportable.answer.steps.ended_rows import add_day_of_end
from supportable.facts.fact import USER_INPUT, Source, UnclearInput, UnclearReason
from supportable.facts.field_names import HYPERVISOR_VERSION, OS_RELEASE, WORKLOAD_PRODUCT, WORKLOAD_RELEASE
from supportable.facts.programs import Presence, Program
from supportable.files.yaml_text import key_text
from supportable.formatting.words import day_in_words
from supportable.names.named_values import Facts
from supportable.names.secondary import is_desktop
from supportable.products.catalogue import Kind, find_listed_program, find_release, repeats_facts
from supportable.products.find import find_present
from supportable.products.standings import Standing
from supportable.upgrades.releases import releases_for

_LAYER_BY_FIELD = {WORKLOAD_RELEASE: Layer.APPLICATION, OS_RELEASE: Layer.OPERATING_SYSTEM}


def judge_mentions(mentions: Iterable[Program], system: RuleEvaluation, *, as_of: str) -> Iterator[DoubtfulProgram]:
    """Yield each mention that matters. One that only repeats a release of the system does not."""
    assessments = [system, *(program.assessment for program in system.ruled_programs)]
    stated_facts = [fact for assessment in assessments for view in assessment.stated.node_views() for fact in view.items()]
    present = (program for program in system.normalised.programs if program.presence is not Presence.MENTIONED)
    listed_releases = list(filter(None, map(find_listed_program, present)))
    by_name: dict[str, Program] = {}
    for mention in mentions:
        by_name.setdefault(mention.full_name.casefold(), mention)
    for mention in by_name.values():
        release = find_release(mention.full_name)
        if release is None:
            if mention.name[:1].isdigit():
                # `11.2.0.4` under `DB Version`, in a sheet that names no database.
                yield DoubtfulProgram(_make_doubt(mention, "is the version of an unnamed product"), _make_row(mention))
        elif release.product.has_rules:
            if not repeats_facts(mention.full_name, stated_facts):
                yield from _judge_by_rules(mention, release.readings, system, as_of)
        elif not any(map(release.overlaps, listed_releases)):
            yield from _judge_by_table(mention, system, as_of)


def find_mentions(texts: Iterable[tuple[str, Source]]) -> list[Program]:
    """Return the releases that unread words name. Each text comes with its source."""
    mentions = []
    for text, source in texts:
        # "The clients are Windows 8.1" is not about the servers.
        on_servers = [found for found in find_present(text) if not any(map(is_desktop, found.release.readings))]
        mentions += [Program(found.name, source, Presence.MENTIONED) for found in on_servers]
    return mentions


def _make_row(mention: Program) -> StackRow:
    where = (location_of(mention.source),)
    return StackRow(Layer.APPLICATION, mention.full_name, vendor=None, status=RowStatus.OPEN, where=where, program=mention)


def _judge_by_table(mention: Program, system: RuleEvaluation, as_of: str) -> Iterator[DoubtfulProgram]:
    """Judge a program of the table as if it ran. The operating system's own row shows the end of a package that lasts as long."""
    row = _make_row(mention)
    as_running = sort_programs([mention._replace(presence=Presence.RUNNING)], system.stated, as_of)
    dated = judge_dated_programs(as_running.dated, system.stated, find_system_end=lambda _: None)
    ended = next((program.row for program in dated if program.has_ended), None)
    ending = next((program.row for program in dated if program.row.until and is_soon(program.row.until, as_of)), None)
    if ended:
        yield DoubtfulProgram(_make_doubt(mention, "has ended"), row._replace(vendor=ended.vendor, ended=ended.ended))
    elif ending and ending.until:
        state = f"ends on {day_in_words(ending.until)}"
        yield DoubtfulProgram(_make_doubt(mention, state), row._replace(vendor=ending.vendor, until=ending.until))
    elif any(dating.support.standing.is_doubted or dating.support.standing is Standing.WHOSE_PACKAGE for dating in as_running.doubtful):
        yield DoubtfulProgram(_make_doubt(mention, "may have ended"), row)


def _judge_by_rules(mention: Program, releases: Sequence[Facts], system: RuleEvaluation, as_of: str) -> Iterator[DoubtfulProgram]:
    row = _make_row(mention)
    releases = list(map(_find_dated_release, releases))
    assessments = [assess(place_release(release, system.stated, mention.source), system.normalised.context_for) for release in releases]
    have_ended = [bool(assessment.evaluated.ended) for assessment in assessments]
    # Hosts are placed without a guest, so any failure is their own. The end of Azure Local is such a rule, and no life cycle.
    if _find_layer(releases[0]) is Layer.PLATFORM and assessments[0].evaluated.ends_all_support:
        have_ended[0] = True
    if all(have_ended):
        # Of several releases, the last is the one that ended last.
        yield DoubtfulProgram(_make_doubt(mention, "has ended"), _complete_row(row, releases[-1], assessments[-1]))
    elif any(have_ended):
        yield DoubtfulProgram(_make_doubt(mention, "may have ended"), row._replace(layer=_find_layer(releases[0])))
    else:
        ends = [end for assessment in assessments for end in assessment.end_dates if end.ends_support]
        if day := min((end.day for end in ends if is_soon(end.day, as_of, end.soon_days)), default=None):
            row = _complete_row(row, releases[0], assessments[0])._replace(until=day)
            yield DoubtfulProgram(_make_doubt(mention, f"ends on {day_in_words(day)}"), row)


def _find_dated_release(release: Facts) -> Facts:
    """Return the operating system that a hypervisor ships with, and whose dates it has; any other release as it is."""
    hosts = releases_for(HYPERVISOR_VERSION, release)
    systems = {listed.value: listed.ships_with for listed in hosts.releases} if hosts else {}
    system = systems.get(str(release.get(HYPERVISOR_VERSION)))
    return {OS_RELEASE: system} if system else release


def _find_layer(release: Facts) -> Layer:
    return next((layer for field, layer in _LAYER_BY_FIELD.items() if field in release), Layer.PLATFORM)


def _complete_row(row: StackRow, release: Facts, assessment: RuleEvaluation) -> StackRow:
    """Return the row of a mention with the layer, the vendor and the end that the release has alone."""
    layer = _find_layer(release)
    problems = problems_in_order(assessment.evaluated.ended, Evaluator(assessment.stated))
    for product_row in assessment.statuses.stack:
        if product_row.layer is layer:
            return row._replace(layer=layer, vendor=product_row.vendor, ended=add_day_of_end(product_row, problems, assessment).ended)
    return row._replace(layer=layer)


def _make_doubt(mention: Program, state: str) -> UnclearInput:
    """Return the doubt about a mention whose `state` is such as "has ended", with the remedy that fits its kind of input."""
    name, source = mention.full_name, mention.source
    if mention.column:
        state = f"in `{mention.column}` {state}"
        checking = f"To have `{name}` checked, give its product and version a cell of their own."
        ignoring = f"If that column lists no running software, add `{key_text(mention.column)}: ignored` to the mapping's columns."
        remedy = f"{checking} {ignoring}"
    elif source.file == USER_INPUT:
        remedy = f'If it runs here, write "It also runs {name}". Otherwise leave it out.'
    else:
        release = find_release(name)
        key = "software" if release and Kind.APPLICATION in release.product.kinds else "nodes"
        checking = f"If `{name}` runs here, give it an entry of its own under `{key}` in the deployment file."
        remedy = f"{checking} If it is gone, write `(removed)` after it."
    return UnclearInput((WORKLOAD_PRODUCT,), state, source, typed=name, remedy=remedy, obstacle=UnclearReason.MENTIONED)
