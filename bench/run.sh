#!/usr/bin/env bash
# Publishes release builds of the server and the simulator, and measures them as separate processes.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)

usage() {
  cat <<'USAGE'
Usage: bench/run.sh [options]

Runs every scenario, and fails if a figure exceeds its bound in bench/bounds.tsv. Allow half an hour after the build.

  --check         also write docs/development/performance.md
  --only NAMES    measure these scenarios or figures instead, separated by commas; see --list
                  --only browser runs the timed Playwright specs in web/bench, which define their own bounds
  --quick         observe each configuration for 40 s instead of 2 min, with three repetitions instead of five
  --soak          run the soak test instead: one simulated day with faults, in ten minutes
  --lighthouse    measure the web UI instead: Lighthouse on every page, and main-thread load with 5,000 guests;
                  writes artifacts/web-performance.md
  --phone         with --lighthouse: measure only the first load on a slow phone; writes no file
  --minutes N     duration of the soak test (default 10)
  --seed N        simulate other clusters of the same shape (default 1)
  --baseline FILE also measure this server program of an earlier release, and print both; an absolute path
  --no-build      measure the last published build
  --list          list all scenarios and figures
  -h, --help      show this help
USAGE
}

build=yes
lighthouse=
only=
mode=figures
phone=()
arguments=()
while (($#)); do
  case $1 in
    -h | --help)
      usage
      exit 0
      ;;
    --no-build) build=no ;;
    --lighthouse) lighthouse=yes ;;
    --phone) phone=(--phone) ;;
    --check | --quick) arguments+=("$1") ;;
    --soak | --list)
      mode=${1#--}
      arguments+=("$1")
      ;;
    --only | --minutes | --seed | --baseline)
      (($# >= 2)) || { echo "bench/run.sh: $1 needs a value" >&2; exit 2; }
      [[ $1 != --only ]] || only=$2
      arguments+=("$1" "$2")
      shift
      ;;
    *)
      echo "bench/run.sh: unknown option: $1" >&2
      usage >&2
      exit 2
      ;;
  esac
  shift
done

if [[ $only == browser ]] && ((${#arguments[@]} > 2)); then
  echo "bench/run.sh: --only browser can be combined only with --no-build" >&2
  exit 2
fi

export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 MSBUILDDISABLENODEREUSE=1
cd "$root"
bench="$root/artifacts/bin/Bench/release/Jarvis.Bench"
if [[ $build == yes && $mode != list ]]; then
  mkdir -p artifacts/locks artifacts/bench
  # Build the web UI first, because publishing the server includes it.
  (
    cd web
    [[ -d node_modules ]] || npm ci --no-audit --no-fund --loglevel=error
    npm run --silent build >/dev/null
  )
  for program in Server Simulator; do
    dotnet publish "src/$program/$program.csproj" -c Release -r linux-x64 --self-contained false -p:PublishReadyToRun=true -p:RunAnalyzers=false \
      -o "artifacts/bench/${program,,}" -v quiet -clp:ErrorsOnly
  done
fi
if [[ $build == yes && $lighthouse != yes && $only != browser ]]; then
  dotnet build bench/Bench.csproj -c Release -p:RunAnalyzers=false -v quiet -clp:ErrorsOnly
fi

if [[ $lighthouse == yes ]]; then
  ((${#arguments[@]} == 0)) || { echo "bench/run.sh: --lighthouse can be combined only with --phone and --no-build" >&2; exit 2; }
  # Lighthouse has its own package.json, which keeps web/node_modules small.
  [[ -d bench/lighthouse/node_modules ]] || (cd bench/lighthouse && npm ci --no-audit --no-fund --ignore-scripts --loglevel=error)
  exec node bench/lighthouse/run.mjs "${phone[@]+"${phone[@]}"}"
fi
((${#phone[@]} == 0)) || { echo "bench/run.sh: --phone requires --lighthouse" >&2; exit 2; }

if [[ $only == browser ]]; then
  cd web
  JARVIS_CONFIGURATION=published exec npx --no-install playwright test --config=bench
fi
if [[ $mode == list ]]; then
  "$bench" "${arguments[@]}"
  printf '%-16s %-11s %s\n' browser 'on request' 'the Playwright specs in web/bench'
  exit
fi
exec "$bench" "${arguments[@]+"${arguments[@]}"}"
