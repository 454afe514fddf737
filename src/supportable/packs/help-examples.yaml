# The examples of `--help` and of the manual page: for each command, a purpose and the line that serves it.
# A line is never wrapped, so keep it short. tests/cli/test_help_examples.py runs them.

supportable ask:
  Check a system that you describe: supportable ask "Exchange SE on Windows Server 2025, 4-node DAG on VMware"
  Look up an end date: supportable ask "When does Node.js 22 end?"
  Answer questions about a system, and save the answers in a file: supportable ask

supportable search:
  Find the rules on a subject: supportable search "DAG witness on a NAS"

supportable collect:
  See what would be run and read: supportable collect --list
  Write this machine's bundle to the current folder: supportable collect
  Write a script for a node without Python: supportable collect --shell > collect.sh

supportable init:
  Start a file from a description: supportable init "SQL Server 2019 on Windows Server 2022" -o new.yaml
  Start a file from a folder of collected evidence: supportable init evidence/ -o new.yaml

supportable check:
  Check a deployment file, and also write a report: supportable check system.yaml -o report.html
  Check the bundles that `supportable collect` wrote on each node: supportable check *.tar.gz
  See what an upgrade would change: supportable check system.yaml --change "Windows Server 2025"
  Fail if a system needs action now, or loses support within 90 days: supportable check --each *.yaml --fail-on ends-soon

supportable plan:
  Find the cheapest changes that make a system supported: supportable plan system.yaml
  Plan from a description: supportable plan "SQL Server 2016 on Windows Server 2016, no cluster"
  Plan without new machines, and also write a page: supportable plan system.yaml --in-place -o plan.html

supportable timeline:
  Show when a system's support changes: supportable timeline system.yaml
  Also write the dates to a calendar: supportable timeline system.yaml -o support.ics

supportable case advise:
  List what support may demand and must do: supportable case advise "Exchange SE with SIOS LifeKeeper"
  Draft the reply to one demand: supportable case advise "Exchange SE with SIOS LifeKeeper" --demand remove
  Draft the reply to a saved mail: supportable case advise --mail support.eml

supportable fleet check:
  Check every system in a sheet: supportable fleet check servers.csv
  Join two inventories by host name, and write a workbook: supportable fleet check servers.csv scan.csv -o fleet.xlsx
  Write a report for a browser: supportable fleet check servers.csv --report fleet.html
  Fail only if a system needs action now: supportable fleet check servers.csv --fail-on act-now

supportable fleet plan:
  List the changes that are due in the next three years: supportable fleet plan servers.csv
  Write the steps and the budget to a workbook: supportable fleet plan servers.csv -o plan.xlsx

supportable serve:
  Start the console for yourself: supportable serve
  Choose its port and its data folder: supportable serve --port 8080 --data ./console
