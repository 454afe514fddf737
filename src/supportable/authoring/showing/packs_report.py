"""Writes what packs (folders of vendors' rules) contain, as text for the terminal.

- `explain_clause`: one clause (a rule) in full, under headings such as "Source", "Applies when" and "Requires".
- `render_listing` and `render_pack`: all packs with their documents, and one pack with its clauses.
- `render_coverage`: which sentences of a vendor's document have become clauses.

`dates` are the day on which a clause must be in force, and the day by which it must have been published. A tier is the vendor's grade
of support. The two numbers after the width in `wrap_lines` indent the first line and the following ones.
"""

from collections import Counter
from collections.abc import Iterable
from textwrap import wrap

from supportable.answer.problems.listed_pairs import describe_pairs, pairs_of
from supportable.authoring.coverage.sentences import SentenceCoverage
from supportable.authoring.showing.clause_dates import clause_status, row_dates, row_status, rows_counting
from supportable.authoring.testing.examples import tables_read
from supportable.facts.conditions import Matrix
from supportable.facts.fields import collect_hint
from supportable.files.yaml_nodes import YamlList, YamlNode, YamlScalar
from supportable.formatting.words import source_age_in_words, wrap_lines
from supportable.policy.engine.clauses import Clause, Pack, fields_read
from supportable.policy.engine.condition_words import condition_lines
from supportable.policy.engine.topics import all_topic_clauses, describe_ruling
from supportable.search.entries import rule_sentence
from supportable.verdict.words import CONFIDENCE_WORDS, cite_clause


def explain_clause(clause: Clause, pack: Pack, width: int, dates: tuple[str, str]) -> str:
    """Describe one clause: its text, source, scope, requirement, fields and examples."""
    lines = [f"{clause.id} ({clause.kind})", *wrap_lines(rule_sentence(clause, pack), width, 2, 2)]
    for pair in describe_pairs(pairs_of(clause, pack)):
        lines += wrap_lines(f"- {pair}", width, 2, 4)
    lines += _source_lines(clause, pack, width)
    lines += _section("In force", [clause_status(clause, pack, *dates)], width)
    lines += ["", "Applies when", *condition_lines(clause.applies, "  ")]
    if clause.requires is not None:
        lines += ["", "Requires", *condition_lines(clause.requires, "  ")]
    lines += _failure_lines(clause, pack, width)
    lines += _topic_lines(clause, pack, width)
    if clause.why:
        lines += _section("Why", [clause.why], width)
    for other in clause.yields_to:
        precedence = f"{other.clause} takes precedence where both apply ({other.rule.replace('-', ' ')}): {other.why}"
        lines += _section("Contradiction", [precedence], width)
    if clause.kind == "duty":
        lines += _duty_lines(clause, width)
    for matrix in tables_read(clause, pack.matrices):
        citation = dict(pack.matrix_citations)[matrix.id]
        lines += ["", *wrap_lines(f"Table {matrix.id} ({citation.document}, {citation.section})", width)]
        lines += matrix_lines(matrix, width, dates)
    lines += _section("Reads", [f"{name}: {collect_hint(name)}" for name in fields_read(clause, pack.matrices)], width)
    if clause.examples:
        lines += ["", "Examples"]
        for example in clause.examples:
            lines += wrap_lines(f"{example.kind}: {_to_inline_yaml(example.deployment)}", width, 2, 6)
    return "\n".join(lines) + "\n"


def _section(heading: str, paragraphs: Iterable[str], width: int) -> list[str]:
    lines = ["", heading]
    for paragraph in paragraphs:
        lines += wrap_lines(paragraph, width, 2, 2)
    return lines


def _source_lines(clause: Clause, pack: Pack, width: int) -> list[str]:
    document = pack.document(clause.citation.document)
    quote, place = cite_clause(clause, pack)
    pinned_copy = f" at {document.pinned}" if document.pinned else ""
    age = source_age_in_words(document.last_current, document.final)
    paragraphs = [place, f"{document.title}; {document.address}", f"{age}; read on {document.retrieved}{pinned_copy}"]
    if quote:
        paragraphs.append(f'"{quote}"')
    if document.note:
        paragraphs.append(document.note)
    return _section("Source", paragraphs, width)


def _failure_lines(clause: Clause, pack: Pack, width: int) -> list[str]:
    """Describe the tier that remains if a clause fails, and the digest by which a vendor's written exception refers to it."""
    if clause.caps is None:
        return []
    tier = pack.tier(clause.caps)
    consequences = [f"the level drops to {tier.level.word} ({tier.label})"]
    if (passage := clause.cannot_work) is not None:
        consequences.append(f'The product cannot work like this: "{passage.words}" ({passage.document}, {passage.section})')
    digest = f"{clause.digest}: a waiver of this clause records the digest, and must be reviewed when it changes"
    return _section("If it does not hold", consequences, width) + _section("Digest", [digest], width)


def _duty_lines(clause: Clause, width: int) -> list[str]:
    """Describe a clause that says what the customer or the vendor must do in a support case."""
    duty = f"{clause.party}, {clause.modality}: {clause.act}".replace("-", " ")
    when = f"when: {', '.join(clause.when) or 'always'}" + (f"; until: {', '.join(clause.until)}" if clause.until else "")
    our_reading_note = "Our reading: the document implies this duty, and does not state it." if clause.our_reading else ""
    return _section("Duty", [duty, when, our_reading_note], width)


def _topic_lines(clause: Clause, pack: Pack, width: int) -> list[str]:
    """Describe a topic rule (the part of a clause about one thing, such as BitLocker), or list the topic rules of a clause."""
    if clause.part_of:
        if clause.caps:
            ruling = f"{clause.failed} Fix: {clause.general_fix.describe()}"
        else:
            ruling = f"allowed, provided {clause.provided}" if clause.provided else "allowed"
        return _section("Topic rule", [ruling, f"part of {clause.part_of}"], width)
    parts = [f"  {part.id} ({describe_ruling(part)})" for part in pack.clauses if part.part_of == clause.id]
    return ["", "Topics", *parts] if parts else []


def matrix_lines(matrix: Matrix, width: int, dates: tuple[str, str]) -> list[str]:
    """Describe each row of a table, and what holds outside it."""
    lines = wrap_lines(rows_counting(matrix, *dates), width, 2, 2) if matrix.dated else []
    for row in matrix.rows:
        cells = [cell for cell in row.cells if cell is not None]
        text = ", ".join(line.strip() for cell in cells for line in condition_lines(cell))
        if not row.listed:
            text = f"ruled out: {text}"
        if matrix.dated:
            notes = "; ".join(filter(None, (row_dates(row), row_status(row, *dates))))
            text += f" ({notes})"
        lines += wrap_lines(text, width, 2, 6)
    unlisted = {2: "holds", 1: "is unknown", 0: "does not hold"}[int(matrix.unlisted)]
    return [*lines, *wrap_lines(f"for combinations that are not listed, the condition {unlisted}", width, 2, 2)]


def _to_inline_yaml(node: object) -> str:
    if isinstance(node, YamlScalar):
        return node.text
    if isinstance(node, YamlList):
        return "[" + ", ".join(_to_inline_yaml(item) for item in node.items) + "]"
    pairs: list[tuple[YamlScalar, YamlNode]] = getattr(node, "pairs", [])
    return "{" + ", ".join(f"{key.text}: {_to_inline_yaml(value)}" for key, value in pairs) + "}"


def render_listing(packs: Iterable[Pack], width: int) -> str:
    """Return the packs and their documents, each with its number of clauses and how well it was read."""
    lines = []
    for pack in packs:
        lines += [f"{pack.id} (revision {pack.revision}, issuer {pack.issuer})", *wrap_lines(pack.subject, width, 2, 2)]
        count = Counter(clause.citation.document for clause in pack.clauses)
        for document in pack.documents:
            confidence = CONFIDENCE_WORDS[document.confidence] or "read in full"
            text = f"{document.id}: {document.title}; {document.revision}; {confidence}; {count[document.id]} clauses"
            lines += wrap_lines(text, width, 2, 6)
    return "\n".join(lines) + "\n"


def render_pack(pack: Pack, width: int) -> str:
    """Return one pack: its tiers, and its clauses by document."""
    lines = [f"{pack.id} (revision {pack.revision}, issuer {pack.issuer})", *wrap_lines(pack.subject, width, 2, 2), "", "Tiers, best first"]
    lines += [line for tier in pack.tiers for line in wrap_lines(f"{tier.label}: {tier.level.word}. {tier.why}", width, 2, 6)]
    parts = all_topic_clauses(pack)
    for document in pack.documents:
        lines += ["", *wrap_lines(f"{document.id}: {document.title} ({document.revision})", width, 0, 2)]
        for clause in (clause for clause in pack.clauses if clause.citation.document == document.id):
            lines += wrap_lines(f"{clause.id} ({clause.kind}): {rule_sentence(clause, pack)}", width, 2, 6)
            lines += [f"    {part.id} ({describe_ruling(part)})" for part in parts if part.part_of == clause.id]
    return "\n".join(lines) + "\n"


def render_coverage(document: str, rows: list[SentenceCoverage], width: int) -> str:
    """Return every sentence of a document with what encodes it, and the share that is covered."""
    lines = []
    for row in rows:
        if row.encoded_by:
            encoding = ", ".join(row.encoded_by)
        elif row.no_rule is not None:
            encoding = f"no rule: {row.no_rule}"
        else:
            encoding = "NOT ENCODED"
        excerpt = row.sentence.text if len(row.sentence.text) < 70 else row.sentence.text[:67] + "..."
        lines += wrap_lines(f"{row.sentence.line}: {excerpt}", width, 0, 4)
        lines += wrap(encoding, width, initial_indent="    -> ", subsequent_indent="       ")
    covered, encoded = sum(row.is_covered for row in rows), sum(bool(row.encoded_by) for row in rows)
    share = 100 * covered / len(rows) if rows else 0.0
    parts = f"{encoded} encoded, {covered - encoded} without a rule, {len(rows) - covered} not encoded"
    lines += ["", f"{document}: {share:.0f} % of {len(rows)} sentences ({parts})"]
    return "\n".join(lines) + "\n"
