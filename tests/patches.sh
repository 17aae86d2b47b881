#!/usr/bin/env bash
# Mutation test of the safety gate: removes one check at a time from a copy of src/Gate/Safety and verifies that a test fails.
# The first line of each file in tests/Safety.Tests/Patches names the removed check, the safety cases that this breaks
# and the test classes that must catch it. The last line of the output is "N caught, N not caught".
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
cd "$root"

usage() {
  cat <<'USAGE'
Usage: tests/patches.sh [--check] [--shard N/COUNT] [NAME...]

  --check          only check that each patch still applies
  --shard N/COUNT  split the selected patches into COUNT groups, and use group N
  NAME             select the patches whose file names start with NAME (default: all)
  -h, --help       show this help
USAGE
}

misuse() {
  echo "patches.sh: $1" >&2
  usage >&2
  exit 2
}

fail() {
  echo "patches.sh: $1" >&2
  exit 1
}

check=
shard=1
shard_count=1
names=()
while (($#)); do
  case $1 in
    -h | --help)
      usage
      exit 0
      ;;
    --check) check=1 ;;
    --shard)
      if [[ ! ${2:-} =~ ^([1-9][0-9]{0,3})/([1-9][0-9]{0,3})$ ]] || ((BASH_REMATCH[1] > BASH_REMATCH[2])); then
        misuse "--shard must be N/COUNT with N from 1 to COUNT, such as 2/3, not '${2:-}'"
      fi
      shard=${BASH_REMATCH[1]} shard_count=${BASH_REMATCH[2]}
      shift
      ;;
    -*) misuse "unknown option: $1" ;;
    *) names+=("$1") ;;
  esac
  shift
done

folder=tests/Safety.Tests/Patches
files=()
for name in "${names[@]:-}"; do
  for file in "$folder/$name"*.patch; do
    [[ -e $file ]] || { echo "patches.sh: no patch in $folder starts with $name" >&2; exit 2; }
    files+=("$root/$file")
  done
done
# Sorted independently of the locale, so that the shards of separate runs fit together.
mapfile -t patches < <(printf '%s\n' "${files[@]}" | LC_ALL=C sort -u | sed -n "$shard~${shard_count}p")
((${#patches[@]})) || misuse "shard $shard/$shard_count contains none of the selected patches"

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
# Keep git from treating the temporary folder as part of an enclosing repository.
export GIT_CEILING_DIRECTORIES=$work

# copy_gate FOLDER
copy_gate() {
  mkdir -p "$1/src/Gate"
  cp -r "$root/src/Gate/Safety" "$1/src/Gate"
}

copy_gate "$work/baseline"

if [[ -n $check ]]; then
  stale=0
  cd "$work/baseline"
  for patch in "${patches[@]}"; do
    git apply --check "$patch" 2>/dev/null || {
      echo "$(basename "$patch" .patch) no longer applies; update it, or delete it if its check was removed"
      stale=$((stale + 1))
    }
  done
  echo "$((${#patches[@]} - stale)) apply, $stale do not"
  ((stale == 0))
  exit
fi

export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 MSBUILDDISABLENODEREUSE=1 DOTNET_TieredPGO=0
# The sample sizes of the default test run are enough to catch every patch.
unset JARVIS_LONG
source eng/test/gate-build.sh

# run_tests PATCH OPTION...: against the gate with this patch. The timeout exceeds TestTimeout.Hang, because some tests
# catch a patch only by waiting that long.
run_tests() {
  cp "$(get_gate_file "$1")" "$work/tests/Jarvis.Safety.dll" || fail "cannot copy the compiled gate"
  shift
  timeout --kill-after=5 300 "$work/tests/Jarvis.Safety.Tests" -noColor -noLogo "$@" </dev/null >"$work/run.log" 2>&1
}

# prepare_patch PATCH: leaves the file "stale" if the patch does not apply, and compile.log if it does not build.
prepare_patch() {
  local to
  to=$work/patched/$(basename "$1" .patch)
  copy_gate "$to"
  if ! (cd "$to" && git apply "$1") 2>"$to/apply.log"; then
    touch "$to/stale"
  elif git -C "$to" apply --numstat "$1" | grep -qv '\.cs$'; then
    echo "error: a patch may change only C# files" >"$to/compile.log"
  else
    compile_gate "$to" "$1" || true
  fi
  rm -rf "$to/src"
}

build_gate_tests </dev/null >"$work/build.log" 2>&1 || { tail -20 "$work/build.log"; fail "the unpatched gate does not build"; }
# Compiled like the patched gates, so that a test cannot fail only because of how they are compiled.
compile_gate "$work/baseline" /dev/null || { tail -20 "$work/baseline/compile.log"; fail "the unpatched gate does not build"; }

running=0
for patch in "${patches[@]}"; do
  if ((running == $(nproc))); then wait -n || true; else running=$((running + 1)); fi
  prepare_patch "$patch" &
done
wait

run_tests /dev/null || { tail -60 "$work/run.log"; fail "the unpatched gate does not pass its tests"; }

# Run the named test classes against each patched gate.
caught=0 missed=0

# report RESULT NAME DETAIL
report() {
  printf '%-10s %s: %s\n' "$@"
  if [[ $1 == caught ]]; then caught=$((caught + 1)); else missed=$((missed + 1)); fi
}

for patch in "${patches[@]}"; do
  name=$(basename "$patch" .patch)
  from="$work/patched/$name"
  read -ra named < <(sed -n '1s/.*Caught by \(.*\)\.$/\1/p' "$patch") || true
  classes=()
  for class in "${named[@]}"; do classes+=(-class "*.$class"); done
  if [[ -e $from/stale ]]; then report stale "$name" "$(head -1 "$from/apply.log")"
  elif [[ ! -e $(get_gate_file "$patch") ]]; then report unbuilt "$name" "$(grep -m 1 error "$from/compile.log" | sed "s|^$from/||")"
  elif ((${#classes[@]} == 0)); then report unclear "$name" "its first line names no test class"
  else
    if run_tests "$patch" -stopOnFail "${classes[@]}"; then report "NOT CAUGHT" "$name" "$(head -1 "$patch")"
    else
      first=$(sed -n 's/^ *Jarvis\.Safety\.Tests\.\(.*\) \[FAIL\]$/\1/p' "$work/run.log" | head -1)
      if [[ -n $first ]]; then report caught "$name" "$first"; else report crashed "$name" "no test failed, but the test run exited with an error"; fi
    fi
  fi
done

echo "$caught caught, $missed not caught"
((missed == 0))
