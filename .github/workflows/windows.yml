name: Windows

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

defaults:
  run:
    # Windows PowerShell 5.1; `pwsh` would be PowerShell 7.
    shell: powershell

jobs:
  windows:
    runs-on: windows-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-python@v7
        with:
          python-version: "3.15"
      - run: python -m pip install --constraint constraints.txt .

      - name: Check an example
        run: |
          $Answer = supportable check examples/web --as-of 2026-12-26 --known 2026-12-26
          $Answer
          if ($LASTEXITCODE -ne 10) { throw "The exit code is $LASTEXITCODE instead of 10, for an unsupported cluster." }
          if ("$Answer" -notmatch 'Not supported by Red Hat: Fencing') { throw 'The answer does not name the fault.' }
          exit 0

      - name: Run the collector
        working-directory: ${{ runner.temp }}
        run: |
          supportable collect --windows > collect.ps1
          if ($LASTEXITCODE -ne 0) { exit $LASTEXITCODE }
          $Bundles = New-Item -ItemType Directory -Path bundles
          powershell.exe -NoProfile -File collect.ps1 -Destination $Bundles.FullName

      - name: Read the collector's bundle
        working-directory: ${{ runner.temp }}
        run: |
          $Bundle = Get-Item -Path bundles/*.zip
          supportable facts $Bundle.FullName
          $Report = supportable facts $Bundle.FullName --format json | Out-String | ConvertFrom-Json
          $Release = $Report.facts | Where-Object { $_.field -eq 'nodes.os.release' -and $_.value -like 'windows-server-*' }
          if (-not $Release) { throw 'The bundle does not show the release of Windows.' }
