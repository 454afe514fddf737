"""Cached validators for the published schemas. `tests/report/test_schemas.py` checks that the schemas themselves are valid."""

import json

from jsonschema import Draft202012Validator, validators

from supportable.authoring.showing.schemas import schema
from supportable.facts.catalogue import per_catalogue

_LIBRARY = Draft202012Validator.VALIDATORS


def _properties(validator, properties, value, _within):
    """Like the library's `properties` check, but iterates over the value's few keys instead of the schema's hundreds of fields."""
    for key in value.keys() & properties.keys() if isinstance(value, dict) else ():
        yield from validator.descend(value[key], properties[key], path=key, schema_path=key)


def validator_of(made: dict) -> Draft202012Validator:
    """Return a validator that checks equal values of a definition only once, such as the findings that most reports share."""
    valid = set()

    def reference(validator, target, value, within):
        key = (target, repr(value))
        if key not in valid:
            errors = list(_LIBRARY["$ref"](validator, target, value, within))
            yield from errors
            if not errors:
                valid.add(key)

    # With its own `$schema`, a schema would get the library's validator back.
    plain = {key: value for key, value in made.items() if key != "$schema"}
    return validators.extend(Draft202012Validator, {"properties": _properties, "$ref": reference})(plain)


@per_catalogue
def validator(name: str) -> Draft202012Validator:
    """Return the validator of a schema that `policy schema` prints."""
    return validator_of(json.loads(schema(name)))
