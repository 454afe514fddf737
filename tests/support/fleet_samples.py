"""Generated packs and deployments, shared by all fleet tests because generating them costs more than most tests."""

from collections.abc import Callable, Sequence
from functools import cache
from random import Random

from fleets import drawn, numbered, random_fleet
from shipped import once_per_run
from strategies import dated_packs, deployments, packs
from supportable.facts.deployment import Deployment
from supportable.policy.engine.clauses import Pack

Maker = Callable[[int], object]
"""Gives the sample of a number, the same in every run."""


@once_per_run
def sample_packs() -> list[Pack]:
    return drawn(packs(), 80)


@once_per_run
def sample_dated_packs() -> list[Pack]:
    return drawn(dated_packs(), 120)


@once_per_run
def sample_deployments(*, unlisted: bool = False) -> list[Deployment]:
    return drawn(deployments(unlisted=unlisted), 60 if unlisted else 150)


@cache
def sample_of_all_fields() -> list[Deployment]:
    return numbered(random_fleet(4, 400))


def a_pack(number: int) -> Pack:
    """Return a sample pack, counting from the end, because the first generated examples are the simplest."""
    return sample_packs()[-1 - number % len(sample_packs())]


def a_dated_pack(number: int) -> Pack:
    return sample_dated_packs()[-1 - number % len(sample_dated_packs())]


def a_fleet(at_most: int) -> Maker:
    def make(number: int) -> list[Deployment]:
        chance = Random(number)
        return numbered(chance.choices(sample_deployments(), k=chance.randint(1, at_most)))

    return make


def in_turn(values: Sequence[object]) -> Maker:
    return lambda number: values[number % len(values)]


def for_samples(count: int, *makers: Maker):
    """Decorate a test to run for `count` samples, with one argument from each factory."""

    def decorate(check):
        def test(part):
            for number in part.of(range(count), one_in=10):
                try:
                    check(*(make(number) for make in makers))
                except Exception as error:
                    error.add_note(f"with sample {number}")
                    raise

        test.__doc__ = check.__doc__
        return test

    return decorate
