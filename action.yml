name: supportable
description: Checks the servers and clusters that a repository describes against their vendors' support policies, and reports problems in code scanning.
inputs:
  paths:
    description: One deployment per line, as a file or a folder of evidence, or a pattern such as clusters/**/deployment.yaml.
    required: true
  fail-on:
    description: Fail if a deployment is in this group or a more urgent one, one of act-now, ends-soon and unknown. It replaces `require`.
    default: ""
  require:
    description: The lowest support level that passes, one of full, limited and unsupported.
    default: limited
  arguments:
    description: More arguments for `supportable check`, separated by spaces.
    default: --accept-assumptions
  sarif:
    description: The folder in which supportable.sarif is written.
    default: supportable-sarif
  upload:
    description: Whether to upload the results to code scanning. Set it to false if the repository does not have code scanning.
    default: "true"
  category:
    description: The category of the analysis in code scanning. Needed only if one job uses this action more than once.
    default: ""
runs:
  using: composite
  steps:
    - uses: actions/setup-python@v7
      id: python
      with:
        python-version: "3.15"
        update-environment: false
    - name: Install supportable
      shell: bash
      env:
        PYTHON: ${{ steps.python.outputs.python-path }}
      run: |
        # Later steps keep their own Python and its packages: only the command is added to PATH.
        home="$RUNNER_TEMP/supportable-action" scripts=bin
        [ "$RUNNER_OS" != Windows ] || scripts=Scripts
        "$PYTHON" -m venv --clear "$home"
        "$home/$scripts/python" -m pip install --quiet "$GITHUB_ACTION_PATH"
        mkdir "$home/command"
        cp "$home/$scripts"/supportable* "$home/command"
        echo "$home/command" >> "$GITHUB_PATH"
    - name: Check the deployments
      id: check
      shell: bash
      env:
        PATHS: ${{ inputs.paths }}
        FAIL_ON: ${{ inputs.fail-on }}
        REQUIRE: ${{ inputs.require }}
        ARGUMENTS: ${{ inputs.arguments }}
        SARIF: ${{ inputs.sarif }}
      run: |
        paths=() code=0 log="$SARIF/supportable.sarif"
        while IFS=$' \t\r' read -r path; do
          [ -z "$path" ] || paths+=("$path")
        done <<< "$PATHS"
        mkdir -p "$SARIF"
        rm -f "$log"
        set -f
        # shellcheck disable=SC2086 # ARGUMENTS holds several words
        supportable check --each --require "$REQUIRE" ${FAIL_ON:+--fail-on "$FAIL_ON"} $ARGUMENTS -o "sarif:$log" -- "${paths[@]}" || code=$?
        # After a usage error nothing was checked, and an upload could close the alerts of earlier runs.
        [ "$code" = 2 ] || [ ! -f "$log" ] || echo "log=$log" >> "$GITHUB_OUTPUT"
        exit "$code"
    - name: Upload the results to code scanning
      if: ${{ !cancelled() && inputs.upload == 'true' && steps.check.outputs.log != '' }}
      uses: github/codeql-action/upload-sarif@v4
      with:
        sarif_file: ${{ steps.check.outputs.log }}
        category: ${{ inputs.category }}
