"""The reference page of each YAML format names every key that its parser accepts."""

import re
from pathlib import Path

import pytest

from supportable.evidence.readers.written import waiver_file
from supportable.fleet.inventory.mapping import parse as parse_mapping
from supportable.fleet.inventory.mapping.parse_columns import COLUMN_KEYS
from supportable.plan.model import parse_cost_model
from supportable.policy.parsing.parse import CLAUSE, CLAUSE_FILE, PACK_FILE
from supportable.policy.parsing.parse_asked import ASKED_FILE
from supportable.policy.parsing.parse_exports import EXPORT
from supportable.policy.parsing.parse_fields import FIELD
from supportable.policy.parsing.parse_matrices import MATRIX
from supportable.policy.parsing.parse_moves import CHANGE
from supportable.policy.parsing.parse_phrases import TOPIC
from supportable.policy.parsing.parse_release_dates import ROWS_FROM
from supportable.policy.parsing.parse_rewritten import REWRITTEN_FILE
from supportable.policy.parsing.parse_topic_rules import TOPIC_FILE
from supportable.policy.parsing.parse_vocabulary import BASE_KEYS, WORD_TABLES
from supportable.policy.parsing.shapes import ANYTHING, mapping
from supportable.trials import lab_file

pytestmark = pytest.mark.quick

DOCS = Path(__file__).parents[1] / "docs"


def keys_in(schema):
    """Yield the keys of every mapping in a schema."""
    if isinstance(schema, dict):
        yield from schema.get("properties", ())
        inner = [*schema.get("properties", {}).values(), *schema.get("anyOf", ()), schema.get("items"), schema.get("additionalProperties")]
        for part in inner:
            yield from keys_in(part)


def all_keys(*descriptions):
    """The keys of these descriptions, and of the mappings inside them."""
    return {key for keys in descriptions for key in keys_in(mapping(keys).schema)}


def names_on(*pages):
    """The words that pages have in backticks, or as keys in a YAML example."""
    text = "".join((DOCS / page).read_text() for page in pages)
    examples = " ".join(re.findall(r"(?s)```yaml\n(.*?)```", text))
    prose = re.sub(r"(?s)```.*?```", "", text)
    spans = " ".join(span for _, span in re.findall(r"(?s)(`+)(.+?)\1", prose))
    return {*re.findall(r"([\w-]+):", examples), *re.findall(r"[\w-]+", spans)}


OF_MATRIX = {**MATRIX, "rows_from": ANYTHING}
OF_WORDS = {key: BASE_KEYS[key] for key in (*WORD_TABLES, "topics")}
OF_VOCABULARY = {key: shape for key, shape in BASE_KEYS.items() if key not in OF_WORDS}
# The page links to the cost model for `change`, and refers to the base pack for the roles of `headers`.
OF_VOCABULARY["fields"] = mapping({**FIELD, "change": ANYTHING})
OF_WORDS["topics"] = mapping({**TOPIC, "change": ANYTHING})
OF_VOCABULARY["exports"] = mapping({**EXPORT, "headers": ANYTHING})
FORMATS = {
    "pack": (["packs/language.md"], all_keys(PACK_FILE, CLAUSE_FILE, CLAUSE, OF_MATRIX, TOPIC_FILE, REWRITTEN_FILE, ASKED_FILE)),
    "vocabulary": (["packs/vocabulary.md"], all_keys(OF_VOCABULARY, ROWS_FROM)),
    "topics and phrases": (["packs/phrases.md", "packs/vocabulary.md"], all_keys(OF_WORDS)),
    "cost model": (
        ["reference/cost-model.md"],
        {*parse_cost_model._TOP_KEYS, *parse_cost_model._RULE_KEYS, *parse_cost_model._WORK_KEYS, *CHANGE},
    ),
    "inventory mapping": (["fleets/mappings.md"], {*parse_mapping._TOP_KEYS, *COLUMN_KEYS}),
    "lab file": (["cases/reproduction.md"], {*lab_file._TOP_LEVEL_KEYS, *lab_file.GOAL_KEYS, *lab_file._ENVIRONMENT_KEYS}),
    "waivers": (["reference/waivers.md"], set(waiver_file._KEYS)),
}


@pytest.mark.parametrize("name", FORMATS)
def test_the_reference_names_every_key(name):
    """A key that is added to a parser must be described on the page of its format."""
    pages, keys = FORMATS[name]

    assert sorted(keys - names_on(*pages)) == []
