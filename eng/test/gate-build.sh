# shellcheck shell=bash
# Sourced by tests/patches.sh: builds the gate's tests once, and compiles only the gate for each patch.
: "${root:?}" "${work:?}"

# Kept between runs, and apart from the normal build, which has other options.
gate_artifacts=$root/artifacts/patches
# The compiled gates of the current sources.
gate_cache=
compiler=

# Without the commit ID in the assembly, so that a commit elsewhere in the repository changes nothing.
msbuild_options=("-p:ArtifactsPath=$gate_artifacts" -p:RunAnalyzers=false -p:EnforceCodeStyleInBuild=false
  -p:TreatWarningsAsErrors=false -p:GenerateDocumentationFile=false -p:EnableSourceControlManagerQueries=false)

# Saves the compiler arguments that MSBuild uses for the gate, without its source files and its outputs.
read_compiler_arguments() {
  # NonExistentFile makes MSBuild treat the compiler's output as out of date.
  dotnet msbuild src/Gate/Safety -t:PrepareResources,Compile "${msbuild_options[@]}" -p:SkipCompilerExecution=true -p:ProvideCommandLineArgs=true \
    -p:NonExistentFile=none/none -getItem:CscCommandLineArgs -getProperty:RoslynTargetsPath >"$work/compile.json" ||
    { cat "$work/compile.json" && return 1; }
  compiler=$(node -p 'require(process.argv[1]).Properties.RoslynTargetsPath' "$work/compile.json")/bincore/csc.dll
  node -p 'require(process.argv[1]).Items.CscCommandLineArgs.map((item) => item.Identity).join("\n")' "$work/compile.json" |
    grep -vE '^/(noconfig|out:|refout:|debug|embed)|^"?[^/"].*\.cs"?$' >"$work/gate.rsp"
}

# Copies the test program to $work/tests, where each compiled gate replaces the original.
build_gate_tests() {
  local version
  dotnet build tests/Safety.Tests -v quiet --disable-build-servers -p:RestoreLockedMode=true "${msbuild_options[@]}" || return 1
  read_compiler_arguments || return 1
  cp -r "$gate_artifacts/bin/Safety.Tests/debug" "$work/tests" || return 1

  # The build is deterministic, so the assembly identifies the gate's sources, references and compiler.
  version=$(cat "$work/tests/Jarvis.Safety.dll" "${BASH_SOURCE[0]}" | sha256sum | cut -c 1-16)
  gate_cache=$gate_artifacts/gates/$version
  mkdir -p "$gate_cache"
  find "$gate_artifacts/gates" -mindepth 1 -maxdepth 1 ! -name "$version" -exec rm -rf {} +
}

# get_gate_file PATCH: the compiled gate. The patch /dev/null stands for the unpatched gate.
get_gate_file() {
  echo "$gate_cache/$(sha256sum <"$1" | cut -c 1-16).dll"
}

# compile_gate FOLDER PATCH: compiles the copy of the gate in the folder, unless an earlier run has.
compile_gate() (
  file=$(get_gate_file "$2")
  if [[ -e $file ]]; then exit 0; fi
  cd "$1/src/Gate/Safety" || exit 1
  # Warnings are off, because a patch may leave code unused. This run's compiler server exits when it is idle.
  dotnet "$compiler" /noconfig /nologo "/shared:jarvis-gate-$$" /keepalive:10 "@$work/gate.rsp" /warn:0 \
    /features:run-nullable-analysis=never "/out:$1/Jarvis.Safety.dll" '/recurse:*.cs' </dev/null >"$1/compile.log" 2>&1 &&
    mv "$1/Jarvis.Safety.dll" "$file.$$" && mv "$file.$$" "$file"
)
