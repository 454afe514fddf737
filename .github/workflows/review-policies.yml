# Off until the repository variable POLICY_REVIEW is `on`. See docs/packs/upkeep.md.
name: Review policies

on:
  schedule:
    - cron: "17 5 3 * *"
  workflow_dispatch:

permissions: {}

concurrency: review-policies

defaults:
  run:
    shell: bash

jobs:
  review:
    if: vars.POLICY_REVIEW == 'on'
    runs-on: ubuntu-latest
    timeout-minutes: 120
    permissions:
      contents: write
      pull-requests: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-python@v7
        with:
          python-version: "3.15"
      - run: pip install --constraint constraints.txt --editable '.[fetch]'

      # Dates that need a person's `--yes` must not hold up the review. The last step reports the failure.
      - name: Update releases and dates
        id: dates
        continue-on-error: true
        run: supportable policy update --dates --full --into src/supportable/packs 2>&1 | tee "$RUNNER_TEMP/dates.txt"

      - name: Compare the documents
        run: |
          status=0
          supportable policy freshness --fetch -o "$RUNNER_TEMP/review.html" > "$RUNNER_TEMP/review.txt" || status=$?
          # 10: there is something to review. 11: a document was not compared.
          case "$status" in 0 | 10 | 11) ;; *) exit "$status" ;; esac

      - uses: actions/upload-artifact@v7
        id: page
        with:
          name: review
          path: ${{ runner.temp }}/review.html
          if-no-files-found: error
          retention-days: 40

      - name: Check the packs, and write the pages that are made from them
        id: lint
        continue-on-error: true
        run: |
          supportable facts --fields --format markdown > docs/generated/fields.md
          supportable policy table -o docs/generated/packs.md
          supportable policy lint 2>&1 | tee "$RUNNER_TEMP/lint.txt"

      - name: Open a pull request
        env:
          GH_TOKEN: ${{ github.token }}
          PAGE: ${{ steps.page.outputs.artifact-url }}
        run: |
          git add src/supportable/packs src/supportable/program_dates/data docs
          if git diff --cached --quiet; then
            cat "$RUNNER_TEMP/review.txt"
            echo "::error::No date advanced and no change was found. Could the documents be fetched?"
            exit 1
          fi
          {
            echo "Read the [review page]($PAGE), accept it on this branch, and merge."
            for report in review dates lint; do
              echo '```'
              head -c 15000 "$RUNNER_TEMP/$report.txt" || echo "The step for $report failed."
              printf '\n```\n'
            done
          } > "$RUNNER_TEMP/body.md"
          title="Review the policies of $(date +%F)"
          branch="policy-review/$GITHUB_RUN_ID-$GITHUB_RUN_ATTEMPT"
          git switch --create "$branch"
          git -c user.name='github-actions[bot]' -c user.email='github-actions[bot]@users.noreply.github.com' commit --message "$title"
          gh auth setup-git
          git push origin "$branch"
          gh pr create --head "$branch" --title "$title" --body-file "$RUNNER_TEMP/body.md"

      - name: Report a failed step
        if: steps.dates.outcome == 'failure' || steps.lint.outcome == 'failure'
        run: |
          echo "::error::Some dates were not updated, or lint failed. The pull request has the messages."
          exit 1
