"""Parses the `tiers` of `pack.yaml`: a vendor's own grades of support, and what each means for the parties of a support case.

Each tier has a `level` on the scale that all vendors share: `full`, `limited` or `unsupported`.
"""

from supportable.files.yaml_checks import Problems, check_keys, place_of, typo_hint
from supportable.files.yaml_nodes import YamlMapping
from supportable.policy.engine.case_conditions import CASE_CONDITIONS
from supportable.policy.engine.clauses import MODALITIES, PARTIES, Basis, Level, Tier, TierDuty
from supportable.policy.parsing.parse_entries import table_entries
from supportable.policy.parsing.parse_values import choice_of, optional_choice, text_of, text_or_empty, texts_of
from supportable.policy.parsing.shapes import TEXT, Keys, choice, described, entries, one_or_several, required

_LEVELS = tuple(level.word for level in Level)
_BASES = tuple(basis.value for basis in Basis)

CASE_CONDITION_NAMES = one_or_several(choice(CASE_CONDITIONS))
_MEANING: Keys = {
    "party": required(choice(PARTIES)),
    "modality": required(choice(MODALITIES)),
    "act": required(TEXT),
    "when": CASE_CONDITION_NAMES,
}
TIER: Keys = {
    "id": required(TEXT),
    "label": required(TEXT),
    "level": required(choice(_LEVELS)),
    "basis": described(choice(_BASES), "`requirement` if the issuer describes no such grade"),
    "why": required(TEXT),
    "means": described(entries(_MEANING), "what the grade means for the parties of a case"),
    "provided": TEXT,
}


def parse_tier(entry: YamlMapping, problems: Problems) -> Tier:
    """Return one entry of `tiers`."""
    check_keys(entry, TIER, problems)
    level = choice_of(entry, "level", _LEVELS, problems)
    return Tier(
        id=text_of(entry, "id", problems),
        label=text_of(entry, "label", problems),
        level=Level[level.upper()] if level else Level.UNSUPPORTED,
        why=text_of(entry, "why", problems),
        means=tuple(_parse_meaning(table, problems) for table in table_entries(entry, "means", _MEANING, problems)),
        provided=text_or_empty(entry, "provided"),
        basis=_parse_basis(entry, level, problems),
    )


def _parse_basis(tier: YamlMapping, level: str, problems: Problems) -> Basis:
    basis = Basis(optional_choice(tier, "basis", _BASES, problems) or Basis.GRADE)
    if basis is Basis.REQUIREMENT and level != Level.LIMITED.word:
        problems.add("`basis: requirement` needs `level: limited`", place_of(tier, "basis"), "change the level, or remove `basis`")
    return basis


def _parse_meaning(entry: YamlMapping, problems: Problems) -> TierDuty:
    """Parse what a tier means for one party: `means: [{party: customer, modality: may, act: ask-for-information}]`."""
    return TierDuty(
        party=choice_of(entry, "party", PARTIES, problems),
        modality=choice_of(entry, "modality", MODALITIES, problems),
        act=text_of(entry, "act", problems),
        when=parse_case_conditions(entry, "when", problems) or ("case-open",),
    )


def parse_case_conditions(entry: YamlMapping, key: str, problems: Problems) -> tuple[str, ...]:
    """Return the states of a support case that a key lists, such as `case-open`."""
    names = texts_of(entry, key, problems)
    for name in names:
        if name not in CASE_CONDITIONS:
            hint = typo_hint(name, CASE_CONDITIONS, f"known conditions: {', '.join(CASE_CONDITIONS)}")
            problems.add(f"unknown case condition `{name}`", place_of(entry, key), hint)
    return tuple(names)
