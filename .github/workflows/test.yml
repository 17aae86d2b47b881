name: Test

on:
  push:
    # The release workflow tests a tag.
    branches: ["**"]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    # Debian, because the tests use its packages. Privileged for namespaces.
    container:
      image: debian:trixie
      options: --privileged
    steps:
      - name: Install the base tools
        run: |
          apt-get update
          apt-get install -y --no-install-recommends ca-certificates curl git libicu76 make xz-utils
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@v6
        with:
          global-json-file: global.json
      - uses: actions/setup-node@v7
        with:
          node-version: 22
      - run: ./test.sh
      - name: Save the logs
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-results
          path: |
            artifacts/test-results
            web/test-results
          retention-days: 14
