"""Prints pip constraints that pin each library of the product to the lowest version that `pyproject.toml` allows."""

import re
import sys
import tomllib
from pathlib import Path

project = tomllib.loads(Path("pyproject.toml").read_text(encoding="utf-8"))["project"]
extras = [requirement for name in ("fleet", "spark", "server", "plan", "serve") for requirement in project["optional-dependencies"][name]]
floors = dict(re.findall(r"([\w-]+)(?:\[\w+\])?>=(\S+)", " ".join([*project["dependencies"], *extras])))
sys.stdout.write("".join(f"{name}=={version}\n" for name, version in floors.items()))
