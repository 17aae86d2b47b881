#!/usr/bin/env bash
# Builds, lints and tests the project. The last line of output is "N passed, N failed".
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
caller_folder=$PWD
cd "$root"

usage() {
  cat <<'USAGE'
Usage: ./test.sh [options] [PATTERN]
       ./test.sh [--full | --long] [--part NAME]... [--fresh]
       ./test.sh --cluster URL --token-file FILE --vmids FIRST-LAST [options] [PATTERN]

Without options: build, lint, unit and integration tests, and the main browser journeys.

  --quick      while editing: only the unit tests, without servers, browser, analyzers or linting
  --full       also the other browser tests, accessibility, the first start from a clean clone,
               the journey from the built package, and the tests against real third-party programs
  --long       also soak, chaos, kill loops, gate patches, and full counts instead of samples
  PATTERN      only the tests that contain this text in their .NET namespace, class or method,
               Vitest file name, or Playwright file name or title; skips analyzers and linting, and
               searches the --full level, unless --quick or --long is given
  -h, --help   this text

Without a pattern, --full and --long run only the parts that have not passed for the current sources, and print the
total of all parts. A missing part counts as a failure. The exit code is 3 if nothing else failed.

  --part NAME   only this part, such as browser-2, or the parts of this suite, such as browser; repeatable
  --list-parts  print the names of the level's parts
  --status      print the total without running anything
  --fresh       first discard all results of the current sources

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
part_names=()
# list-parts or status
query=
fresh=
# The name of the running part, which marks its counts.
part=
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
    --part)
      [[ -n ${2:-} && $2 != -* ]] || misuse "--part needs a value"
      part_names+=("$2")
      shift
      ;;
    --list-parts | --status)
      [[ -z $query || $query == "${1#--}" ]] || misuse "--list-parts cannot be combined with --status"
      query=${1#--}
      ;;
    --fresh) fresh=yes ;;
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
part_options=${part_names[*]}$query$fresh
if [[ -n $part_options && -n $quick$pattern${!CONTRACT_*} ]]; then
  misuse "--part, --list-parts, --status and --fresh cannot be combined with --quick, --cluster or a pattern"
fi
[[ -z $query || -z ${part_names[*]}$fresh ]] || misuse "--$query cannot be combined with --part or --fresh"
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

includes_full_level() {
  [[ $level == full || $level == long ]]
}

# with_gen0_size MEGABYTES COMMAND...: each collection copies the compilations or servers that are in use, so fewer
# collections save time. The runtime reads the size only from the environment, and caps it at half a segment.
with_gen0_size() {
  local bytes=$(($1 << 20))
  DOTNET_GCgen0size=$(printf %x "$bytes") DOTNET_GCSegmentSize=$(printf %x "$((bytes * 2))") "${@:2}"
}

source eng/test/report.sh
source eng/test/parts.sh
source eng/test/records.sh
source eng/test/total.sh
source eng/test/install.sh
source eng/test/build.sh
source eng/test/suites.sh
source eng/test/temp.sh

for name in "${part_names[@]}"; do check_part_name "$name"; done
if [[ $query == list-parts ]]; then
  list_parts "${suites[@]}"
  exit 0
fi

if [[ -z $quick$pattern${CONTRACT_CLUSTER:-} ]]; then open_records; fi
if [[ -z $source_tree && (-n ${part_names[*]} || $query == status) ]]; then
  fail "--part and --status need a Git checkout with a commit, which identifies the tested sources"
fi
if [[ $query == status ]]; then finish_with_total; fi
if [[ -n $fresh ]]; then rm -rf "$records"; fi

trap 'stop_lanes; exit 130' INT TERM

if [[ -z $pattern${CONTRACT_CLUSTER:-} ]] && { includes_full_level || [[ -n ${part_names[*]} ]]; }; then
  source eng/test/part-commands.sh
  source eng/test/run-in-parts.sh
  run_in_parts "${part_names[@]}"
fi

rm -rf "$results"
create_results_folder

if [[ -n ${CONTRACT_CLUSTER:-} ]]; then
  step "npm packages" npm_install web || finish
  if [[ -z ${CONTRACT_JARVIS:-} ]]; then build_dotnet || finish; fi
  run_contract_suite
  finish
fi

source eng/test/run-at-once.sh
run_at_once
