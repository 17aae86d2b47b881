#!/usr/bin/env bash
# Mutation test of the safety gate: removes one check at a time from a copy of src/Safety and verifies that a test fails.
# The first line of each file in tests/Safety.Tests/Patches names the removed check, the safety cases that this breaks
# and the test classes that must catch it. The last line of the output is "N caught, N not caught".
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
cd "$root"

usage() {
  cat <<'USAGE'
Usage: tests/patches.sh [--check] [NAME...]

  --check      only check that each patch still applies
  NAME         select the patches whose file names start with NAME (default: all)
  -h, --help   show this help
USAGE
}

check=
names=()
while (($#)); do
  case $1 in
    -h | --help)
      usage
      exit 0
      ;;
    --check) check=1 ;;
    -*)
      echo "patches.sh: unknown option: $1" >&2
      usage >&2
      exit 2
      ;;
    *) names+=("$1") ;;
  esac
  shift
done

folder=tests/Safety.Tests/Patches
patches=()
for name in "${names[@]:-}"; do
  for file in "$folder/$name"*.patch; do
    [[ -e $file ]] || { echo "patches.sh: no patch in $folder starts with $name" >&2; exit 2; }
    patches+=("$root/$file")
  done
done

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
# Keep git from treating the temporary folder as part of an enclosing repository.
export GIT_CEILING_DIRECTORIES=$work

# copy FOLDER: copies the files needed to build the gate
copy() {
  mkdir -p "$1/src"
  cp -r Directory.Build.props Directory.Packages.props global.json .editorconfig eng "$1"
  cp -r src/Safety "$1/src"
}

copy "$work/baseline"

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

# The unpatched gate must pass its tests.
export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 MSBUILDDISABLENODEREUSE=1
# The sample sizes of the default test run are enough to catch every patch.
unset JARVIS_LONG
mkdir "$work/baseline/tests"
cp -r tests/Directory.Build.props tests/Testing tests/Safety.Tests "$work/baseline/tests"

# build LOG PROJECT…: ignores warnings, because a patch may leave code unused
build() {
  local log=$1
  shift
  dotnet build -v quiet -nologo "$@" -p:RunAnalyzers=false -p:EnforceCodeStyleInBuild=false -p:TreatWarningsAsErrors=false \
    -p:GenerateDocumentationFile=false </dev/null >"$log" 2>&1
}
# The timeout exceeds TestTimeout.Hang, because some tests catch a patch only by waiting that long.
run() {
  timeout --kill-after=5 300 "$work/baseline/artifacts/bin/Safety.Tests/debug/Jarvis.Safety.Tests" -noColor -noLogo "$@" </dev/null >"$work/run.log" 2>&1
}

build "$work/baseline.log" "$work/baseline/tests/Safety.Tests" || { tail -20 "$work/baseline.log"; echo "patches.sh: the unpatched gate does not build" >&2; exit 1; }
run || { tail -60 "$work/run.log"; echo "patches.sh: the unpatched gate does not pass its tests" >&2; exit 1; }

# Build all patched copies in one MSBuild run.
for patch in "${patches[@]}"; do
  to="$work/patched/$(basename "$patch" .patch)"
  copy "$to"
  # Reuse the package restore of the unpatched gate.
  mkdir -p "$to/artifacts/obj"
  cp -r "$work/baseline/artifacts/obj/Safety" "$to/artifacts/obj"
  (cd "$to" && git apply "$patch") 2>"$to/apply.log" || touch "$to/stale"
done
cat >"$work/patched/all.proj" <<'XML'
<Project>
  <ItemGroup>
    <Gate Include="*/src/Safety/Safety.csproj" />
  </ItemGroup>
  <Target Name="Build">
    <MSBuild Projects="@(Gate)" Targets="Build" BuildInParallel="true" ContinueOnError="true" />
  </Target>
</Project>
XML
build "$work/patched.log" "$work/patched/all.proj" --no-restore -m:2 || true

# Run the named test classes against each patched copy.
caught=0 missed=0

# report RESULT NAME DETAIL
report() {
  printf '%-10s %s: %s\n' "$@"
  if [[ $1 == caught ]]; then caught=$((caught + 1)); else missed=$((missed + 1)); fi
}

for patch in "${patches[@]}"; do
  name=$(basename "$patch" .patch)
  from="$work/patched/$name"
  built="$from/artifacts/bin/Safety/debug/Jarvis.Safety.dll"
  read -ra named < <(sed -n '1s/.*Caught by \(.*\)\.$/\1/p' "$patch") || true
  classes=()
  for class in "${named[@]}"; do classes+=(-class "*.$class"); done
  if [[ -e $from/stale ]]; then report stale "$name" "$(head -1 "$from/apply.log")"
  elif [[ ! -e $built ]]; then report unbuilt "$name" "$(sed -n "s|^$from/\(.*: error [^[]*\).*|\1|p" "$work/patched.log" | head -1)"
  elif ((${#classes[@]} == 0)); then report unclear "$name" "its first line names no test class"
  else
    cp "$built" "$work/baseline/artifacts/bin/Safety.Tests/debug"
    if run -stopOnFail "${classes[@]}"; then report "NOT CAUGHT" "$name" "$(head -1 "$patch")"
    else
      first=$(sed -n 's/^ *Jarvis\.Safety\.Tests\.\(.*\) \[FAIL\]$/\1/p' "$work/run.log" | head -1)
      if [[ -n $first ]]; then report caught "$name" "$first"; else report crashed "$name" "no test failed, but the test run exited with an error"; fi
    fi
  fi
done

echo "$caught caught, $missed not caught"
((missed == 0))
