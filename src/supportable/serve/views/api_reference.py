"""The API reference pages, made from the OpenAPI document: one for all operations, and one per schema.

A JSON schema is shown as a flat table, with a row for each nested property:

>>> node = {"properties": {"name": {"type": "string"}}}
>>> [(row.path, row.types) for row in properties_of({"properties": {"nodes": {"type": "array", "items": node}}})]
[('nodes', 'array'), ('nodes[].name', 'string')]
"""

import json
import shlex
from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from starlette.responses import Response

from supportable.serve.api.openapi import description
from supportable.serve.refusals import not_found
from supportable.serve.views.frame import show
from supportable.serve.web.calls import API, MEDIA, Call, Route
from supportable.serve.web.inputs import Input

Schema = Mapping[str, Any]
_VALUES_SHOWN = 12


class Property(NamedTuple):
    """A row of a schema's table: the dotted path, its types in words, and the schemas that it refers to."""

    path: str
    required: bool
    types: str
    refers: tuple[str, ...]
    about: str


def _subschemas(schema: Schema) -> Iterator[Schema]:
    """Yield a schema and all its alternatives and parts."""
    yield schema
    for part in (*schema.get("anyOf", ()), *schema.get("oneOf", ()), *schema.get("allOf", ())):
        yield from _subschemas(part)
    if "contentSchema" in schema:
        yield schema["contentSchema"]


def _types(schema: Schema) -> Iterator[str]:
    """Yield the values that a schema allows if it lists them, and else its formats or types."""
    for subschema in _subschemas(schema):
        constant = [subschema["const"]] if "const" in subschema else []
        values = [json.dumps(value) for value in subschema.get("enum", constant)]
        kinds = subschema.get("format") or subschema.get("type", ())
        if values:
            yield from values[:_VALUES_SHOWN]
            if len(values) > _VALUES_SHOWN:
                yield f"{len(values) - _VALUES_SHOWN} more"
        elif isinstance(kinds, str):
            yield kinds
        else:
            yield from kinds


def property_of(path: str, schema: Schema, required: bool = False) -> Property:
    """Return the row of one value."""
    subschemas = list(_subschemas(schema))
    members = [subschema.get(key) for subschema in subschemas for key in ("items", "additionalProperties")]
    subschemas += [member for member in members if isinstance(member, dict)]
    schema_names = [subschema["$ref"].rpartition("/")[2] for subschema in subschemas if "$ref" in subschema]
    title = schema.get("title", "")
    first_line = schema.get("description", "").partition("\n")[0]
    if first_line and " " not in title:
        title = ""  # A title of one word is shown only for lack of a description.
    description = ". ".join(part.rstrip(".") for part in (title, first_line) if part)
    types = ", ".join(dict.fromkeys(_types(schema)))
    return Property(path, required, types, tuple(dict.fromkeys(schema_names)), description)


def properties_of(schema: Schema, prefix: str = "") -> list[Property]:
    """Return a row for each property, and for those below it up to the next named schema."""
    rows: dict[str, Property] = {}
    for subschema in _subschemas(schema):
        below = []
        if isinstance(subschema.get("items"), dict):
            below += properties_of(subschema["items"], f"{prefix.rstrip('.')}[].")
        for name, part in subschema.get("properties", {}).items():
            if isinstance(part, dict):
                below.append(property_of(prefix + name, part, required=name in subschema.get("required", ())))
                below += properties_of(part, f"{prefix}{name}.")
        for row in below:
            rows.setdefault(row.path, row)
    return list(rows.values())


def _curl(method: str, path: str, operation: Schema) -> str:
    """Return a command that calls an operation with its example."""
    bodies = operation.get("requestBody", {}).get("content", {})
    address = path.replace(f"{API}/{{tenant}}", "$API") if path.startswith(API) else f"$CONSOLE{path}"
    parts = ['curl -H "Authorization: Bearer $TOKEN"']
    if method != "get":
        parts.append(f"-X {method.upper()}")
    parts.append(f'"{address}"')
    parts += ["-H 'If-Match: *'" for parameter in operation["parameters"] if parameter["name"] == "If-Match"]
    if "application/octet-stream" in bodies:
        parts.append("--data-binary @FILE")
    elif MEDIA["json"] in bodies:
        parts.append(f"--json {shlex.quote(json.dumps(bodies[MEDIA['json']]['example']))}")
    else:
        parts += [f"-F {name}=@FILE" for body in bodies.values() for name in body["schema"]["required"]]
    return " ".join(parts)


def _reference_page(call: Call) -> Response:
    document, name = description(), call["schema"]
    schemas = document["components"]["schemas"]
    if name and name not in schemas:
        raise not_found("schema")
    subjects: dict[str, list[tuple[str, str, Schema]]] = {}
    for path, operations in document["paths"].items():
        for method, operation in operations.items():
            subjects.setdefault(operation["tags"][0], []).append((method, path, operation))
    values = {"subjects": subjects, "schemas": schemas, "name": name, "base": f"{API}/local"}
    return show(call, "api_reference", **values, curl=_curl, property_of=property_of, properties_of=properties_of)


ROUTES = (Route("GET /api-reference", _reference_page, (Input("schema", "Schema"),)),)
