# Off until the repository variable POLICY_PUBLISH is `on`. See docs/packs/upkeep.md.
name: Publish policies

on:
  push:
    branches: [main]
    paths: ["src/supportable/packs/**"]
  # A feed expires, so it is also renewed in months without a merge.
  schedule:
    - cron: "17 5 20 * *"
  workflow_dispatch:

permissions: {}

concurrency: publish-policies

defaults:
  run:
    shell: bash

jobs:
  test:
    if: vars.POLICY_PUBLISH == 'on' && github.ref == 'refs/heads/main'
    permissions:
      contents: read
    uses: ./.github/workflows/test.yml

  publish:
    needs: test
    runs-on: ubuntu-latest
    timeout-minutes: 60
    permissions:
      contents: read
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          # Repeating an old run must not publish old packs under a new revision.
          ref: main
          fetch-depth: 0
      - name: Check that these packs were tested
        run: |
          if ! git diff --quiet "$GITHUB_SHA" HEAD -- src/supportable/packs; then
            echo "::error::The packs have changed since the tested commit. The run for the newer commit publishes them."
            exit 1
          fi
      - uses: actions/setup-python@v7
        with:
          python-version: "3.15"
      - run: pip install --constraint constraints.txt --editable '.[feed]'
      - run: supportable policy lint

      - name: Sign the feed
        env:
          KEY: ${{ secrets.POLICY_FEED_KEY }}
          SUPPORTABLE_KEY_PASSWORD: ${{ secrets.POLICY_FEED_KEY_PASSWORD }}
        run: |
          trap 'rm -f "$RUNNER_TEMP/key.pem"' EXIT
          (umask 077; printf '%s\n' "${KEY:?set the secret POLICY_FEED_KEY}" > "$RUNNER_TEMP/key.pem")
          supportable policy publish -o "$RUNNER_TEMP/feed" --key "$RUNNER_TEMP/key.pem"

      - name: Build the page
        run: |
          make page
          mv "$RUNNER_TEMP/feed" dist/page/feed

      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist/page
      - uses: actions/deploy-pages@v5
        id: deployment
