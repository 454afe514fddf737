#!/bin/sh
# Makes the console and the case in this folder from `inputs/`, with the commit that the folder is named for.
# usage: make.sh CHECKOUT PYTHON   (a checkout of that commit; a Python that has what its tests need)
set -eu
checkout=$(cd "$1" && pwd); python=$2
here=$(cd "$(dirname "$0")" && pwd)
work=$(mktemp -d)
export PYTHONPATH="$checkout/src:$checkout/tests/support" PYTHONDONTWRITEBYTECODE=1 SUPPORTABLE_PERSON=Eva TZ=UTC
export SUPPORTABLE_CACHE="$work/cache" SUPPORTABLE_CONFIG="$work/config" SUPPORTABLE_PACKS=
cd "$work"
cp "$here"/inputs/* .
"$python" - <<'PYTHON'
from pathlib import Path
from unittest.mock import patch

import time_machine

from console_in_process import console_in_process
from supportable.cli import main


def run(line):
    assert main(line.split()) == 0


# The console of the tests would store a stand-in for the digest of its policies.
with time_machine.travel("2026-12-28T12:00:00Z"), patch("console_in_process.renewal"):
    with console_in_process(Path("data").absolute()) as console:
        for name, file in (("shop", "shop.yaml"), ("noted", "noted.yaml"), ("installed", "terminal.txt")):
            console.send("POST", "/deployments", data={"name": name}, files={"files": (file, Path(file).read_bytes())})
        more = Path("shop.yaml").read_text().replace("PostgreSQL 12", "PostgreSQL 12, MariaDB 10.4")
        console.send("POST", "/deployments/shop/readings", files={"files": ("shop.yaml", more)})
        console.post("/deployments/shop/readings", field="nodes.hypervisor", value="Hyper-V")
        console.post("/deployments", name="foreign", words="SQL Server 2019 on Windows Server 2022, two-node failover cluster")
        console.post("/deployments/foreign/readings", pasted="It also runs PostgreSQL 12")
        for fleet in ("cmdb", "saved"):
            export = Path("cmdb.csv").read_text().replace("1,", "2," if fleet == "saved" else "1,")
            console.export(fleet, export, mapping=Path("mapping.yaml").read_text())
        for row in console.systems(fleet="saved"):
            console.post(f"/systems/{row['id']}/deployment")
    run("serve backup console.zip --data data")
    run("case open wiki.yaml --name wiki --issuer postgresql --issue Hangs --related yes --store cases.sqlite")
    for lab in ("lab.yaml", "noted.yaml", "terminal.txt"):
        run(f"case trial wiki {lab} --role subject --outcome appeared --store cases.sqlite")
    run("case export wiki -o wiki.jsonl --store cases.sqlite")
PYTHON
"$python" -m supportable case verify wiki --store cases.sqlite | tail -n 1 | tr -d ' ' > receipt.txt
gzip -9n wiki.jsonl
cp receipt.txt console.zip wiki.jsonl.gz "$here"
rm -r "$work"
