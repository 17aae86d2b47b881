#!/usr/bin/env bash
# Builds, lints and tests the project. The last line of output is "N passed, N failed".
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
caller_folder=$PWD
cd "$root"

usage() {
  cat <<'USAGE'
Usage: ./test.sh [options] [PATTERN]
       ./test.sh --cluster URL --token-file FILE --vmids FIRST-LAST [options] [PATTERN]

Without options: build, lint, unit and integration tests, and the main browser journeys.

  --quick      while editing: only the unit tests, without servers, browser, analyzers or linting
  --full       also the other browser tests, accessibility, the first start from a clean clone,
               the journey from the built package, and the tests against real third-party programs
  --long       also soak, chaos, kill loops, gate patches, and full counts instead of samples
  PATTERN      only the tests that contain this text in their .NET namespace, class or method,
               Vitest file name, or Playwright file name or title; skips linting and
               searches the --full level, unless --quick or --long is given
  -h, --help   this text

With --cluster, only the contract suite runs. It creates, changes and removes guests, so use a disposable cluster.

  --cluster URL         a node of the cluster, such as https://192.0.2.10:8006
  --token-file FILE     file with an administrator's API token, USER@REALM!NAME=SECRET
  --jarvis-token-file FILE
                        file with the API token that Jarvis uses; the default is the administrator's
  --vmids FIRST-LAST    at least 20 unused VMIDs for the suite's guests, such as 9000-9019
  --fingerprint HEX     SHA-256 fingerprint of the node's certificate; without it, any certificate is trusted
  --vm-template VMID    a Linux VM template with the guest agent, which the suite clones
  --jarvis URL          test this running Jarvis instead of building one
  --password-file FILE  file with the password of its user "admin" (with --jarvis)
USAGE
}

misuse() {
  echo "test.sh: $1" >&2
  usage >&2
  exit 2
}

fail() {
  echo "test.sh: $1" >&2
  exit 1
}

level=default
quick=
pattern=
# The contract suite reads its options from the environment.
unset "${!CONTRACT_@}"
while (($#)); do
  case $1 in
    -h | --help)
      usage
      exit 0
      ;;
    --quick) quick=yes ;;
    --full) [[ $level == long ]] || level=full ;;
    --long) level=long ;;
    --cluster | --token-file | --jarvis-token-file | --vmids | --fingerprint | --vm-template | --jarvis | --password-file)
      [[ -n ${2:-} ]] || misuse "$1 needs a value"
      name=${1#--}
      name=${name//-/_}
      export "CONTRACT_${name^^}=$2"
      shift
      ;;
    -*) misuse "unknown option: $1" ;;
    *)
      [[ -z $pattern ]] || misuse "only one pattern is allowed, but got '$pattern' and '$1'"
      [[ $1 =~ ^[[:alnum:]\ ._/-]+$ ]] || misuse "a pattern is plain text (letters, digits, spaces and ._/-), not '$1'"
      pattern=$1
      ;;
  esac
  shift
done
if [[ -n $quick ]]; then
  [[ $level == default && -z ${!CONTRACT_*} ]] || misuse "--quick cannot be combined with --full, --long or --cluster"
  level=quick
  unset JARVIS_LONG
fi
if [[ -n ${!CONTRACT_*} ]]; then
  source eng/test/contract-options.sh
  check_contract_options
fi
if [[ ${JARVIS_LONG:-} == 1 ]]; then level=long; fi
if [[ -n $pattern && $level == default ]]; then level=full; fi

command -v dotnet >/dev/null || fail "the .NET SDK 10 is not installed: https://dotnet.microsoft.com/download/dotnet/10.0"
node_wanted="Node 20.19+ (20.x) or 22.12+"
command -v node >/dev/null || fail "$node_wanted is not installed: https://nodejs.org/"
command -v npm >/dev/null || fail "npm is not installed; it comes with Node: https://nodejs.org/"
node=$(node --version)
IFS=. read -r major minor _ <<<"${node#v}"
((major == 20 && minor >= 19 || major == 22 && minor >= 12 || major > 22)) || fail "$node_wanted is required, but found $node"

export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 MSBUILDDISABLENODEREUSE=1 CI=${CI:-true}
# Profile-guided JIT costs the compiler and other short-lived tools more time than it saves.
export DOTNET_TieredPGO=0
# They also spend much of their time in the JIT compiler: map its code only once, and optimize
# a method only after 256 calls (the value is hexadecimal).
export DOTNET_EnableWriteXorExecute=0 DOTNET_TC_CallCountThreshold=100
if [[ $level == long ]]; then export JARVIS_LONG=1; fi
if [[ $level == quick ]]; then export JARVIS_QUICK=1; else unset JARVIS_QUICK; fi

results="$root/artifacts/test-results"
rm -rf "$results"
mkdir -p "$results"

includes_full_level() {
  [[ $level == full || $level == long ]]
}

source eng/test/report.sh
source eng/test/install.sh
source eng/test/suites.sh
source eng/test/temp.sh

# Several lanes run side by side throughout, so that no core waits for a single-threaded step.
build_dotnet() {
  local options=()
  if [[ $level == quick ]]; then
    options=(-p:RunAnalyzers=false "-p:CustomAfterMicrosoftCommonTargets=$root/eng/test/quick.targets")
  fi
  step "dotnet restore" dotnet restore Jarvis.slnx --locked-mode -v quiet &&
    step "dotnet build" dotnet build Jarvis.slnx --no-restore -v quiet -clp:ErrorsOnly -warnaserror "${options[@]}"
}

build_web() {
  step "npm packages" install_npm_packages || return 1
  if [[ $level != quick ]]; then step "web build" npm --prefix web run --silent build -- --logLevel warn; fi
}

# Before the tests start, because its compiler would get too little CPU time beside them.
build_package() {
  step "package build" packaging/dist.sh "publish-$(dpkg --print-architecture)"
}

check_without_dotnet_build() {
  if [[ -z $pattern && $level != quick ]]; then
    step "lint" eng/lint.sh || true
  fi
  run_vitest
}

run_other_suites() {
  local project name
  for project in tests/*/*.csproj; do
    name=$(basename "$project" .csproj)
    if [[ $name != Server.Tests ]]; then run_dotnet_tests "$name"; fi
  done
}

trap 'stop_lanes; exit 130' INT TERM

if [[ -n ${CONTRACT_CLUSTER:-} ]]; then
  step "npm packages" npm_install web || finish
  if [[ -z ${CONTRACT_JARVIS:-} ]]; then build_dotnet || finish; fi
  run_contract_suite
  finish
fi

step "Debian packages" install_debian_packages || true
if includes_full_level; then step "third-party tools" install_test_tools || true; fi

build_dotnet &
lanes+=($!)
built=yes
if build_web; then
  check_without_dotnet_build &
  lanes+=($!)
  if includes_full_level && [[ -z $pattern ]]; then build_package || true; fi
else
  built=
fi
wait "${lanes[0]}" || built=
lanes=("${lanes[@]:1}")
if [[ -z $built ]]; then
  wait_for_lanes || true
  [[ -s $results/errors ]] || record_error "the build was interrupted"
  finish
fi

# The kill loops and the soak test of --long need a real disk.
if [[ $level != long ]]; then use_temp_folder; fi

run_dotnet_tests Server.Tests &
lanes+=($!)
run_other_suites &
lanes+=($!)
if [[ $level == default ]]; then run_playwright journeys; fi
wait_for_lanes || record_error "a test suite was interrupted"

# Alone, because it runs Jarvis in real time and with the product's own timeouts.
if includes_full_level && matches_pattern contract; then pattern='' run_contract_suite; fi

# From the full level on, the .NET tests keep dozens of threads busy, which would leave the browser too little CPU time.
if includes_full_level; then run_playwright package newcomer journeys e2e; fi

if [[ $level == long ]]; then
  # The soak test takes a fixed time and little CPU.
  if matches_pattern soak; then
    run_soak &
    lanes+=($!)
  fi
  if matches_pattern patches; then run_gate_patches; fi
  wait_for_lanes || record_error "the soak test was interrupted"
fi

if [[ -z $pattern ]]; then print_slowest_classes; fi
finish
