#!/usr/bin/env bash
# Checks the GitHub workflows with actionlint. Exits with 77 if actionlint is not installed.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

PATH=$PATH:${XDG_CACHE_HOME:-$HOME/.cache}/jarvis-test-tools/actionlint/bin
if ! command -v actionlint >/dev/null; then
  echo "Skipped the GitHub workflows: actionlint is not on PATH. ./test.sh --full installs it if micromamba is available."
  exit 77
fi
shopt -s nullglob
actionlint .github/workflows/*.{yml,yaml}
