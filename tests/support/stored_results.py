"""Describes what stored files give as plain values, and finds what today's result lacks of a recorded one."""

import json
from collections.abc import Iterator
from pathlib import Path

from supportable import Known, read_evidence

SENTENCES = {"reason", "record", "why", "why_not", "asks"}
"""Keys with text for people: it may be reworded, but must not become empty."""
EFFECT_FLAGS = ("--as-of", "2026-12-29", "--known", "2026-12-29", "--format", "json")


def keys(value: object, path: str = "") -> Iterator[str]:
    """Yield the path of every key in a JSON value; all items of a list share one path."""
    if isinstance(value, dict):
        for key, inner in value.items():
            yield f"{path}.{key}"
            yield from keys(inner, f"{path}.{key}")
    elif isinstance(value, list):
        for item in value:
            yield from keys(item, f"{path}[]")


def of_evidence(paths: list[Path]) -> list[str]:
    """Return each known fact about the cluster and its nodes that some files give."""
    deployment = read_evidence(paths).deployment
    owners = {"cluster": deployment} | {node.name: node for node in deployment.listing("nodes").items}
    found = []
    for name, owner in owners.items():
        found += [f"{name}: {field} = {fact.value}" for field, fact in owner.facts.items() if isinstance(fact, Known)]
    return sorted(found)


def missing(then: dict[str, list[str]], now: dict[str, list[str]]) -> list[str]:
    """Return what an earlier description has and today's lacks."""
    lost = [name for name in then if name not in now]
    return lost + [f"{name}: {entry}" for name in then if name in now for entry in sorted(set(then[name]) - set(now[name]))]


def lost(then: object, now: object, where: str = "") -> Iterator[str]:
    """Yield every value of an old answer that a new one lacks. Added keys and added list items are allowed."""
    if isinstance(then, dict) and isinstance(now, dict):
        for key, value in then.items():
            if key not in now:
                yield f"{where}.{key} is missing"
            elif key in SENTENCES and isinstance(value, str):
                if bool(value) != bool(now[key]):
                    yield f"{where}.{key}: {value!r} is {now[key]!r}"
            else:
                yield from lost(value, now[key], f"{where}.{key}")
    elif isinstance(then, list) and isinstance(now, list):
        left = list(now)
        for number, value in enumerate(then):
            found = next((item for item in left if not any(lost(value, item))), None)
            if found is None:
                near = next(lost(value, left[0]), "") if left else ""
                yield f"{where}[{number}] is missing: {value!r} {near}"
            else:
                del left[: left.index(found) + 1]
    elif then != now:
        yield f"{where}: {then!r} is {now!r}"


def of_effect(exit_code: int, output: str) -> dict[str, object]:
    """Return what a check or a plan decided, without its wording. It ran with `EFFECT_FLAGS`."""
    reply = json.loads(output)
    if "ways" in reply:
        way = reply["ways"][0]
        return {"exit_code": exit_code, "cost": way["cost"], "price": way["price"]}
    answer = reply["answer"]
    return {
        "exit_code": exit_code,
        "status": answer["status"],
        "problems": [problem["clause"] for problem in answer["findings"]],
        "warnings": [problem["clause"] for problem in answer.get("forbidden_elsewhere", [])],
        "waived": [check["clause"] for check in answer["fine"] if check["by_waiver"]],
        "waivers_count": [waiver["counts"] for waiver in reply["waivers"]],
        "application_until": [row["until"] for row in answer["stack"] if row["layer"] == "application"],
    }
