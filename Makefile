# `make demo`, `make quick` and `make test` need only Python 3.14 or later. Each target sets up its libraries in .venv.
# The system tests need the one in .python-version: docs/reference/command.md#install says why.
PYTHON ?= $(shell command -v "python$$(cat .python-version)" || echo python3)
VENV := .venv
BIN := $(VENV)/bin

# Without bytecode, every process that a test starts compiles the product again.
unexport PYTHONDONTWRITEBYTECODE

.PHONY: demo quick test test-system test-cheap test-slow sweep test-lowest check style analysis prebuilt evidence dates program bench page release clean

KB_ROW = Exchange 2003 Enterprise SP2 on Windows Server 2003 Enterprise SP2
KB_DATES = --as-of 2008-06-30 --known 2026-12-26

demo: $(VENV)/.core
	@# The dates are fixed, because later publications change answers.
	@echo "Microsoft's KB 810986 lists Exchange 2003 on Windows Server 2003. Such a cluster in"
	@echo "2008, on Microsoft's cluster service and listed hardware (the first lines):"; echo
	@$(BIN)/supportable ask "$(KB_ROW) with MSCS, a Windows Catalog certified cluster system" $(KB_DATES) | sed '/^$$/,$$d'
	@echo; echo "The same on third-party cluster software:"; echo
	@$(BIN)/supportable ask "$(KB_ROW) with Veritas Cluster Server" $(KB_DATES) | sed '/^$$/,$$d'
	@echo; echo "A case under the article, for today's Exchange on SIOS (examples/support_case.py):"; echo
	@folder=$$(mktemp -d) && cd "$$folder" && "$(abspath $(BIN))/python" "$(CURDIR)/examples/support_case.py" && rm -r "$$folder"
	@echo "Other vendors' policies work the same way. A Red Hat cluster of today:"; echo
	@$(BIN)/supportable check examples/file-server/today.yaml --as-of 2026-12-26 --exit-zero
	@echo; echo 'Check your own: $(BIN)/supportable ask (interactive), or $(BIN)/supportable ask "2 nodes, RHEL 9, Pacemaker, on VMware"'

quick: style prebuilt
	@$(BIN)/python .ci/quick.py -n 2

test: style prebuilt
	@# mypy and import-linter run beside the tests, and report last.
	@# The tests are collected once before, or each worker would compile all of them. The real run reports any error.
	@$(MAKE) --no-print-directory analysis > $(VENV)/analysis.log 2>&1 & analysis=$$!; \
	  $(BIN)/python -m pytest --collect-only -m "not system" >/dev/null 2>&1; \
	  $(BIN)/python -m pytest -n 2 -m "not system" --durations=10 -rfEs; tests=$$?; \
	  wait $$analysis; analysed=$$?; cat $(VENV)/analysis.log; test $$tests = 0 && test $$analysed = 0

test-cheap: $(VENV)/.dev prebuilt
	@# The system tests that tests/slow-tests.txt does not list. `test-slow` runs the others, and `test-system` both in one run.
	@$(BIN)/python -m pytest -n 2 -m "system and not slow" --durations=10 -rfEs

test-slow: MARKERS = system and slow
test-system: MARKERS = system
test-slow test-system: $(VENV)/.dev prebuilt
	@# Three workers, because one mostly waits for real clusters and servers.
	@$(BIN)/python -m pytest -n 3 -m "$(MARKERS)" --durations=30 -rfEs
	@# Only now can mypy see the types of Spark and of the tokenizer.
	@$(BIN)/mypy

sweep: $(VENV)/.test prebuilt
	@# All cases of the tests that CI samples. `SWEEP=cases` selects a file of tests/sweeps, and `SWEEP=tests/plan` any path.
	@$(BIN)/python -m pytest -n logical --maxprocesses 8 --whole -m swept -rfEs \
	  $(foreach name,$(or $(SWEEP),tests),$(or $(wildcard tests/sweeps/test_$(name).py),$(name)))

test-lowest: $(VENV)/.python
	@# The tests that depend most on libraries, with the lowest declared versions.
	@$(PYTHON) -m venv $(VENV)/lowest
	@$(PYTHON) .ci/lowest.py > $(VENV)/lowest/constraints.txt
	@$(VENV)/lowest/bin/python -m pip install --quiet --disable-pip-version-check --constraint $(VENV)/lowest/constraints.txt --editable '.[dev]'
	@$(VENV)/lowest/bin/python -m supportable.cli.prebuild
	@$(VENV)/lowest/bin/python -m pytest -n 2 \
	  tests/fleet tests/plan tests/timeline tests/verdict tests/report tests/test_advisor.py tests/serve/test_api.py tests/serve/test_refusals.py

check: style prebuilt analysis
	@$(BIN)/supportable policy lint

style: $(VENV)/.test
	@$(BIN)/ruff check
	@$(BIN)/ruff format --check

analysis: $(VENV)/.test
	@$(BIN)/mypy
	@$(BIN)/lint-imports

prebuilt: $(VENV)/.core
	@$(BIN)/python -m supportable.cli.prebuild

evidence:
	@# Real evidence for the tests: from GitHub, or with `make evidence CLONES=FOLDER` from local clones.
	@$(PYTHON) tests/support/real_evidence.py $(if $(CLONES),--clones "$(CLONES)")

dates: $(VENV)/.core
	@# Renews all shipped dates: from GitHub, or with `CLONES=FOLDER` from local clones. `YES=1` accepts what was held back.
	@$(BIN)/python .ci/dates/renew.py $(if $(CLONES),--clones "$(CLONES)") $(if $(filter 1,$(YES)),--yes)

program: $(VENV)/.core
	@# Adds a product of endoflife.date: `make program NAME=traefik VENDOR="Traefik Labs"`. It takes `CLONES` too.
	@$(BIN)/python .ci/dates/add_program.py "$(NAME)" "$(VENDOR)" $(if $(CLONES),--clones "$(CLONES)")

bench: $(VENV)/.bench prebuilt
	@$(BIN)/python bench/waiting.py
	@$(BIN)/python bench/archives.py
	@$(BIN)/python bench/real_pack.py

page: $(VENV)/.serve prebuilt
	@$(BIN)/python .ci/page/build.py dist/page

release: $(VENV)/.release
	@# The commit's time and a fixed umask make the files reproducible.
	@rm -rf build dist
	@umask 022; export SOURCE_DATE_EPOCH=$$(git log -1 --format=%ct 2>/dev/null || echo 315532800) PIP_CONSTRAINT=constraints.txt; \
	  $(BIN)/python -m build --wheel >/dev/null && \
	  $(BIN)/python .ci/single_file.py
	@cd dist && ../$(BIN)/python ../.ci/checksums.py *.whl *.pyz > SHA256SUMS
	@rm -rf build; ls -l dist; cat dist/SHA256SUMS

$(VENV)/.python:
	@$(PYTHON) .ci/check_python.py
	@$(PYTHON) -m venv $(VENV)
	@touch $@

$(VENV)/.core: $(VENV)/.python pyproject.toml setup.py constraints.txt
	@echo "setting up $(VENV) ..."
	@$(BIN)/python -m pip install --quiet --disable-pip-version-check --constraint constraints.txt --editable .
	@touch $@

$(VENV)/.test: $(VENV)/.python pyproject.toml setup.py constraints.txt
	@echo "setting up $(VENV) for the tests ..."
	@# Tests import a small part of the libraries, which is compiled on first use. The variable also reaches pip's builds.
	@# Meanwhile the second core compiles the packs and the source, which needs only PyYAML. `prebuilt` reports a mistake in them.
	@$(BIN)/python -m pip install --quiet --disable-pip-version-check --constraint constraints.txt PyYAML
	@(PYTHONPATH=src $(BIN)/python -m supportable.cli.prebuild; $(BIN)/python -m compileall -q src tests/support) >/dev/null 2>&1 & \
	  PIP_COMPILE=0 $(BIN)/python -m pip install --quiet --disable-pip-version-check --constraint constraints.txt --editable '.[test]'; \
	  installed=$$?; wait; exit $$installed
	@# oidc-provider-mock 0.4.8 fails with the latest Authlib; tests/support/openid_provider.py puts this folder first on its path.
	@$(BIN)/python -m pip install --quiet --disable-pip-version-check --no-compile --no-deps --upgrade --target $(VENV)/oidc-provider Authlib==1.9.12
	@touch $(VENV)/.core $(VENV)/.serve $@

$(VENV)/.dev: $(VENV)/.test
	@echo "setting up $(VENV) for the system tests ..."
	@PIP_COMPILE=0 $(BIN)/python -m pip install --quiet --disable-pip-version-check --constraint constraints.txt --editable '.[dev]'
	@touch $@

$(VENV)/.bench: $(VENV)/.core
	@$(BIN)/python -m pip install --quiet --disable-pip-version-check --constraint constraints.txt --editable '.[bench]'
	@touch $@

$(VENV)/.serve: $(VENV)/.core
	@$(BIN)/python -m pip install --quiet --disable-pip-version-check --constraint constraints.txt --editable '.[serve]'
	@touch $@

$(VENV)/.release: $(VENV)/.core
	@$(BIN)/python -m pip install --quiet --disable-pip-version-check --constraint constraints.txt --editable '.[release]'
	@touch $@

clean:
	rm -rf $(VENV)
