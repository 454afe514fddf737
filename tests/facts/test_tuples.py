"""The project's fast `NamedTuple` behaves like the standard library's."""

from __future__ import annotations

import inspect
import pickle
import subprocess
import sys
from collections import namedtuple
from importlib import import_module
from pathlib import Path

import pytest

import supportable
from supportable.facts.tuples import NamedTuple


def named_tuples() -> list[type]:
    """Return every named tuple in the modules that use the fast implementation."""
    root = Path(supportable.__file__).parent
    paths = [path for path in root.rglob("*.py") if "facts.tuples import" in path.read_text()]
    modules = [import_module(".".join(path.relative_to(root.parent).with_suffix("").parts)) for path in paths]
    return [
        member
        for module in modules
        for member in vars(module).values()
        if isinstance(member, type) and hasattr(member, "_fields") and member.__module__ == module.__name__
    ]


def behaviour(kind) -> list[object]:
    """Return the observable behaviour of a named tuple class."""
    fields = kind._fields
    instance = kind(**{name: name.upper() for name in reversed(fields)})
    seen = [repr(instance), instance._asdict(), [getattr(instance, name) for name in fields], kind.__match_args__, kind.__bases__]
    seen += [
        repr(instance._replace(**{fields[-1]: 1})),
        repr(kind._make(fields)),
        repr(kind(*fields[: len(fields) - len(kind._field_defaults)])),
    ]
    for mistake in (
        lambda: kind(*fields, 1),
        lambda: kind(nothing=1),
        lambda: instance._replace(nothing=1),
        lambda: setattr(instance, "more", 1),
    ):
        with pytest.raises((TypeError, ValueError, AttributeError)) as raised:
            mistake()
        seen.append(str(raised.value))
    return [*seen, [(parameter.name, parameter.default) for parameter in inspect.signature(kind).parameters.values()]]


def test_every_class_behaves_like_the_standard_namedtuple():
    """Construction, attribute access, copying, repr, pickling and error messages match `collections.namedtuple`."""
    kinds = named_tuples()

    assert len(kinds) > 50
    for kind in kinds:
        assert behaviour(kind) == behaviour(namedtuple(kind.__name__, kind.__annotations__, defaults=kind._field_defaults.values()))
        assert repr(pickle.loads(pickle.dumps(kind._make(kind._fields)))) == repr(kind._make(kind._fields))


def test_a_required_field_cannot_follow_a_default():
    """Otherwise the default would silently shift to another field."""
    with pytest.raises(TypeError, match="without a default"):

        class Wrong(NamedTuple):
            first: int = 1
            second: int


def test_class_creation_survives_garbage_collection():
    """With the most aggressive collection threshold, no class depends on an object that has been freed."""
    program = "import gc, supportable.facts.tuples; gc.freeze(); gc.set_threshold(1, 1, 1); import supportable.policy.clauses"

    subprocess.run([sys.executable, "-c", program], check=True)
