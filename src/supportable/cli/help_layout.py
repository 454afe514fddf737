"""What `--help` shows first, in the order of the work, what it lists under "Advanced", and its examples."""

from collections.abc import Mapping
from pathlib import Path

ADVANCED = "Advanced"

SECTIONS: Mapping[str, Mapping[str, tuple[str, ...]]] = {
    "supportable": {
        "Check one server or cluster": ("collect", "init", "check", "plan", "timeline"),
        "Ask, without files": ("ask", "search"),
        "When support makes a demand": ("case",),
        "Inventories and teams": ("fleet", "serve"),
    },
    "supportable case": {
        "Answer a demand": ("advise",),
        "Track a case": ("open", "next", "record", "act", "letter", "refer", "packet", "close"),
        "Look at cases": ("list", "show", "conduct"),
    },
    "supportable fleet": {"Commands": ("check", "init", "explain", "diff", "forecast", "plan")},
    "supportable policy": {
        "The installed policies": ("list", "show", "update"),
        "Write your own pack": ("new", "lint", "mutate", "diff"),
    },
    "supportable serve": {
        "For yourself": ("start", "link"),
        "For a team": ("notify-test", "unit", "token", "backup", "restore"),
    },
}
"""The commands that most people need, by program and heading. The other commands of these programs are advanced."""

_ALWAYS_ADVANCED = ("--color", "--document", "--known")
ADVANCED_OPTIONS: Mapping[str, tuple[str, ...]] = {
    "supportable ask": ("--issuer", "--rule", "--answer", "--accept-assumptions", "--exit-zero"),
    "supportable check": ("--require", "--issuer", "--report-wrong", "--each", "--skip-unrelated", "--accept-assumptions", "--exit-zero"),
    "supportable explain": ("--why-not", "--format"),
    "supportable plan": ("--issuer", "--allow", "--want", "--cost", "--certain", "--path", "--out-at-once", "--apply-to", "--yes"),
    "supportable fleet check": ("--engine", "--master", "--remote", "-o", "--different", "--deciding", "--exit-zero"),
}
"""The advanced options of each command, by their first spelling."""


def is_advanced_option(program: str, option: str) -> bool:
    """Return whether a command's help lists an option under "Advanced"."""
    return option in _ALWAYS_ADVANCED or option in ADVANCED_OPTIONS.get(program, ())


def read_examples() -> dict[str, dict[str, str]]:
    """Return the examples of each command that has some: command lines by their purpose."""
    # Imported here for the same reason as in `overview`.
    import yaml

    file = Path(__file__).parents[1] / "packs" / "help-examples.yaml"  # They name products.
    examples: dict[str, dict[str, str]] = yaml.safe_load(file.read_text(encoding="utf-8"))
    return examples


def overview(program: str, about: str, descriptions: Mapping[str, str], width: int) -> str:
    """Return what a program does, and its commands with their descriptions under their headings."""
    # Imported here because every run imports this module, and few print help.
    from textwrap import fill

    sections = dict(SECTIONS.get(program, {"Commands": tuple(descriptions)}))
    common = {name for names in sections.values() for name in names}
    advanced = tuple(name for name in descriptions if name not in common)
    if advanced:
        sections[ADVANCED] = advanced

    name_width = max(len(name) for name in descriptions)
    indent = " " * (name_width + 4)
    paragraphs = [fill(about, width)]
    for heading, names in sections.items():
        rows = [fill(f"  {name:<{name_width}}  {descriptions[name]}", width, subsequent_indent=indent) for name in names]
        paragraphs.append("\n".join([f"{heading}:", *rows]))
    return "\n\n".join(paragraphs)
