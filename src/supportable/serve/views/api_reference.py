"""The API reference pages: one for all operations, and one per schema."""

from __future__ import annotations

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


def _forms(schema: Schema) -> Iterator[Schema]:
    """Yield a schema and all its alternatives and parts."""
    yield schema
    for part in (*schema.get("anyOf", ()), *schema.get("oneOf", ()), *schema.get("allOf", ())):
        yield from _forms(part)
    if "contentSchema" in schema:
        yield schema["contentSchema"]


def _types(schema: Schema) -> Iterator[str]:
    for form in _forms(schema):
        values = [json.dumps(value) for value in form.get("enum", [form["const"]] if "const" in form else ())]
        kinds = form.get("format") or form.get("type", ())
        yield from values[:_VALUES_SHOWN] or ([kinds] if isinstance(kinds, str) else kinds)
        if values[_VALUES_SHOWN:]:
            yield f"{len(values) - _VALUES_SHOWN} more"


def property_of(path: str, schema: Schema, required: bool = False) -> Property:
    """Return the row of one value."""
    inner = (form.get(key) for form in _forms(schema) for key in ("items", "additionalProperties"))
    forms = [*_forms(schema), *(form for form in inner if isinstance(form, dict))]
    refers = tuple(dict.fromkeys(form["$ref"].rpartition("/")[2] for form in forms if "$ref" in form))
    title, text = schema.get("title", ""), schema.get("description", "").partition("\n")[0]
    about = ". ".join(part.rstrip(".") for part in (title if " " in title or not text else "", text) if part)
    return Property(path, required, ", ".join(dict.fromkeys(_types(schema))), refers, about)


def properties_of(schema: Schema, prefix: str = "") -> list[Property]:
    """Return a row for each property, and for those below it up to the next named schema."""
    rows: dict[str, Property] = {}
    for form in _forms(schema):
        below = properties_of(form["items"], f"{prefix.rstrip('.')}[].") if isinstance(form.get("items"), dict) else []
        for name, part in form.get("properties", {}).items():
            if isinstance(part, dict):
                below += [property_of(prefix + name, part, name in form.get("required", ())), *properties_of(part, f"{prefix}{name}.")]
        for row in below:
            rows.setdefault(row.path, row)
    return list(rows.values())


def _curl(method: str, path: str, operation: Schema) -> str:
    """Return a command that calls an operation with its example."""
    bodies = operation.get("requestBody", {}).get("content", {})
    address = path.replace(f"{API}/{{tenant}}", "$API") if path.startswith(API) else f"$CONSOLE{path}"
    parts = ['curl -H "Authorization: Bearer $TOKEN"', *([f"-X {method.upper()}"] if method != "get" else []), f'"{address}"']
    parts += ["-H 'If-Match: *'" for parameter in operation["parameters"] if parameter["name"] == "If-Match"]
    if "application/octet-stream" in bodies:
        parts.append("--data-binary @FILE")
    elif MEDIA["json"] in bodies:
        parts.append(f"--json {shlex.quote(json.dumps(bodies[MEDIA['json']]['example']))}")
    else:
        parts += [f"-F {name}=@FILE" for body in bodies.values() for name in body["schema"]["required"]]
    return " ".join(parts)


def _reference(call: Call) -> Response:
    document, name = description(), call["schema"]
    schemas = document["components"]["schemas"]
    if name and name not in schemas:
        raise not_found("schema")
    subjects: dict[str, list[tuple[str, str, Schema]]] = {}
    for path, operations in document["paths"].items():
        for method, operation in operations.items():
            subjects.setdefault(operation["tags"][0], []).append((method, path, operation))
    values = {"subjects": subjects, "schemas": schemas, "name": name, "base": f"{API}/{{tenant}}"}
    return show(call, "api_reference", **values, curl=_curl, property_of=property_of, properties_of=properties_of)


ROUTES = (Route("GET /api-reference", _reference, (Input("schema", "Schema"),)),)
