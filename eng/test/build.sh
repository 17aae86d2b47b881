# shellcheck shell=bash
# Sourced by test.sh: builds the solution and the web UI.
: "${root:?}" "${results:?}" "${level:?}"

build_dotnet() {
  local options=()
  if [[ $level == quick || -n ${pattern:-} ]]; then
    options=(-p:RunAnalyzers=false "-p:CustomAfterMicrosoftCommonTargets=$root/eng/test/quick.targets")
  fi
  step "dotnet restore" dotnet restore Jarvis.slnx --locked-mode -v quiet || return 1
  # The compiler's server GC would allocate that size once per core.
  DOTNET_gcServer=0 DOTNET_gcConcurrent=0 with_gen0_size 256 \
    step "dotnet build" dotnet build Jarvis.slnx --no-restore -v quiet -clp:ErrorsOnly -warnaserror "${options[@]}"
}

is_web_build_current() (
  web=$root/web
  source eng/run-build.sh && ! needs_web_build
)

build_web() {
  step "npm packages" install_npm_packages || return 1
  if [[ -n ${pattern:-} ]] && is_web_build_current; then return 0; fi
  # Only the package journey needs the precompressed files, and it builds its own.
  if [[ $level != quick ]]; then step "web build" env PRECOMPRESS=no npm --prefix web run --silent build -- --logLevel warn; fi
}

# build_beside COMMAND...: builds both, and starts the command in a lane as soon as only the .NET build is left.
# That lane may still be running on success.
build_beside() {
  local built=yes
  start_lane build_dotnet
  if build_web; then start_lane "$@"; else built=; fi
  wait "${lanes[0]}" || built=
  lanes=("${lanes[@]:1}")
  if [[ -n $built ]]; then return 0; fi
  wait_for_lanes || true
  [[ -s $results/errors ]] || record_error "the build was interrupted"
  return 1
}
