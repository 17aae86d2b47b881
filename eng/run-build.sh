# shellcheck shell=bash
# Sourced by run.sh: builds what is out of date, and reports the progress. test.sh uses needs_web_build.
: "${root:?}" "${web:?}"

# In seconds.
progress_interval=15

# Copies standard input to standard output when it ends. Until then, reports on descriptor 3 that the step is running.
report_until_done() {
  local label=$1 started=$SECONDS output='' piece code
  while true; do
    code=0
    IFS= read -r -d '' -t "$progress_interval" piece || code=$?
    output+=$piece
    if ((code == 1)); then break; fi
    if ((code > 128)); then echo "Still ${label,} ($((SECONDS - started)) s)…" >&3; fi
  done
  printf '%s' "$output"
}

# build_step RUNNING DONE COMMAND...: shows the command's output only if it fails.
build_step() {
  local running=$1 finished=$2 started=$SECONDS output
  shift 2
  echo "$running…"
  if ! { output=$("$@" </dev/null 2>&1 3>&- | report_until_done "$running"); } 3>&1; then
    printf '%s\n' "$output" >&2
    return 1
  fi
  echo "$finished ($((SECONDS - started)) s)."
}

needs_npm_install() {
  [[ ! -f $1/node_modules/.package-lock.json || $1/package-lock.json -nt $1/node_modules/.package-lock.json ]]
}

install_npm_folder() {
  npm ci --prefix "$1" --prefer-offline --no-audit --no-fund --loglevel=error
}

# The build also reads the version and the catalog of apps.
needs_web_build() {
  [[ ! -f $web/dist/index.html || -n $(find "$web" "$root/Directory.Build.props" "$root/src/Maintenance/Apps/Catalog/known-apps.tsv" \
    \( -path "$web/node_modules" -o -path "$web/dist" -o -path "$web/tests" -o -path "$web/test-results" \) -prune \
    -o -type f -newer "$web/dist/index.html" -print -quit) ]]
}

build_web() {
  if needs_npm_install "$web"; then
    build_step "Installing the web UI's packages" "Installed the web UI's packages" install_npm_folder "$web" || return 1
  fi
  if needs_web_build; then
    build_step "Building the web UI" "Built the web UI" env PRECOMPRESS=no npm --prefix "$web" run --silent build -- --logLevel warn
  fi
}

build_server() (
  # The compiler spends much of its time in the JIT compiler; see test.sh. The server does not inherit these settings.
  export DOTNET_TieredPGO=0 DOTNET_EnableWriteXorExecute=0 DOTNET_TC_CallCountThreshold=100 DOTNET_NOLOGO=1
  build_step "Building the server" "Built the server" dotnet build "$root/src/Server/Server.csproj" -c Release -v quiet \
    -p:RunAnalyzers=false -p:NuGetAudit=false -p:SatelliteResourceLanguages=en
)

build_checkout() {
  local web_build server_built=yes
  if [[ ! -x ${server:?} ]]; then echo "The first start downloads packages and builds Jarvis, which takes a few minutes."; fi
  # The two builds are independent. A background job ignores Ctrl-C unless it resets the signal.
  (
    trap - INT
    build_web
  ) &
  web_build=$!
  build_server || server_built=
  wait "$web_build" || fail "the web UI could not be built; see the output above"
  [[ -n $server_built ]] || fail "the server could not be built; see the output above"
}
