# shellcheck shell=bash
# Sourced by test.sh: one function per kind of test suite. Each logs to $results and records its counts.
: "${results:?}" "${level:?}" "${pattern?}"

# Only there to end a suite that hangs.
case $level in
  quick | default) suite_timeout=4800 ;;
  full) suite_timeout=10800 ;;
  *) suite_timeout=21600 ;;
esac

matches_pattern() {
  [[ ${1,,} == *"${pattern,,}"* ]]
}

# run_logged NAME COMMAND...
run_logged() {
  local name=$1
  shift
  timeout --foreground --kill-after=10 "$suite_timeout" "$@" </dev/null >"$results/$name.log" 2>&1
}

# read_counts FILE EXPRESSION...: prints sums of fields of a JSON report, such as "stats.unexpected+stats.flaky".
read_counts() {
  node -e '
    const [file, ...sums] = process.argv.slice(1);
    const report = JSON.parse(require("fs").readFileSync(file, "utf8"));
    const field = (path) => path.split(".").reduce((value, key) => value[key], report) ?? 0;
    console.log(sums.map((sum) => sum.split("+").reduce((total, path) => total + field(path), 0)).join(" "));
  ' "$@" 2>/dev/null || echo "0 0 0"
}

run_lint() {
  with_gen0_size 256 step lint eng/lint.sh || true
}

# The lint step does this too, but may have passed before actionlint was installed.
run_workflow_lint() {
  local started=$SECONDS code=0
  run_logged workflows eng/lint-workflows.sh || code=$?
  if ((code != 0)); then tail -60 "$results/workflows.log"; fi
  if ((code == 77)); then
    record_counts 0 0 1
  else
    record_suite workflows "$started" "$code" "$((code == 0))" "$((code != 0))" 0
  fi
}

# The test projects other than Server.Tests.
list_other_dotnet_projects() {
  basename --suffix=.csproj tests/*/*.csproj | grep -vx Server.Tests || true
}

# run_dotnet_tests PROJECT: its tests up to this run's level that match the pattern.
run_dotnet_tests() {
  local filters=()
  if ! includes_full_level; then filters+=(-trait- Level=Full); fi
  if [[ $level != long ]]; then filters+=(-trait- Level=Long); fi
  if [[ -n $pattern ]]; then filters+=(-method "*${pattern// /_}*"); fi
  run_dotnet_program "$1" "$1" "${filters[@]}"
}

# run_dotnet_program PROJECT NAME FILTER...
run_dotnet_program() {
  local project=$1 name=$2 log="$results/$2.log" started=$SECONDS code=0 total errors failed skipped not_run
  local gen0_megabytes=256
  shift 2
  if [[ $project == Server.Tests ]]; then gen0_megabytes=1024; fi

  # More tests than cores run at once, because integration tests spend much of their time waiting.
  # No -longRunning: its watcher holds a pool thread, which a stepped clock would wait for.
  # A method is optimized after 2,048 calls (the value is hexadecimal), because most run only when a server starts.
  DOTNET_TC_CallCountThreshold=800 with_gen0_size "$gen0_megabytes" run_logged "$name" \
    "artifacts/bin/$project/debug/Jarvis.$project" -noColor -noLogo -maxThreads "$((4 * $(nproc)))" \
    -result-trx "$results/$name.trx" "$@" || code=$?

  read -r total errors failed skipped not_run < <(
    sed -n 's/^ *Jarvis\.[^ ]* *Total: \([0-9]*\), Errors: \([0-9]*\), Failed: \([0-9]*\), Skipped: \([0-9]*\), Not Run: \([0-9]*\).*/\1 \2 \3 \4 \5/p' "$log"
    echo 0 0 0 0 0
  )
  if ((code != 0)); then
    grep -A 25 '\[FAIL\]$' "$log" | tail -200 || true
    if ((failed == 0)); then tail -20 "$log"; fi
  fi
  record_suite "$name" "$started" "$code" "$((total - failed - skipped - not_run))" "$((failed + errors))" "$((skipped + not_run))"
}

# run_vitest_suite NAME ARGUMENT...
run_vitest_suite() {
  local name=$1 started=$SECONDS code=0 passed failed skipped
  shift
  (cd web && run_logged "$name" npx --no-install vitest run --passWithNoTests --reporter=json \
    --outputFile.json="$results/$name.json" "$@" ${pattern:+"$pattern"}) || code=$?
  if ((code != 0)); then tail -80 "$results/$name.log"; fi
  read -r passed failed skipped < <(read_counts "$results/$name.json" numPassedTests numFailedTests numPendingTests+numTodoTests)
  record_suite "$name" "$started" "$code" "$passed" "$failed" "$skipped"
}

run_vitest() {
  run_vitest_suite vitest --reporter=default
}

# Against the cluster that the CONTRACT_… variables name, or against the simulator.
run_contract_suite() {
  if [[ -n ${CONTRACT_CLUSTER:-} ]]; then echo "Testing $CONTRACT_CLUSTER; each result is logged to $results/contract.log"; fi
  NO_COLOR=1 run_vitest_suite contract --config vitest.contract.config.ts --reporter=verbose
  if [[ -n ${CONTRACT_CLUSTER:-} ]]; then grep -E '^(Proxmox VE | +↓ )' "$results/contract.log" || true; fi
}

# run_playwright ARGUMENT...: the projects of one call share the workers.
run_playwright() {
  local started=$SECONDS code=0 filters=("$@") passed failed skipped
  if [[ -n $pattern ]]; then filters+=(--grep "${pattern//./\\.}" --pass-with-no-tests); fi
  (cd web && PLAYWRIGHT_JSON_OUTPUT_NAME="$results/browser.json" run_logged browser npx --no-install playwright test \
    --reporter=list,json --output="test-results/${part:-browser}" "${filters[@]}") || code=$?
  if ((code != 0)); then tail -120 "$results/browser.log"; fi
  read -r passed failed skipped < <(read_counts "$results/browser.json" stats.expected stats.unexpected+stats.flaky stats.skipped)
  record_suite browser "$started" "$code" "$passed" "$failed" "$skipped"
}

# run_gate_patches [OPTION...]: removes one check from the safety gate at a time, and expects the gate's tests to fail.
run_gate_patches() {
  local started=$SECONDS code=0 caught missed
  # At a low priority, because the soak test runs at the same time on an accelerated clock.
  run_logged patches nice tests/patches.sh "$@" || code=$?
  if ((code != 0)); then grep -v '^caught ' "$results/patches.log" | tail -60; fi
  read -r caught missed < <(
    sed -n 's/^\([0-9]*\) caught, \([0-9]*\) not caught$/\1 \2/p' "$results/patches.log"
    echo 0 0
  )
  record_suite patches "$started" "$code" "$caught" "$missed" 0
}

# The server against the simulator with injected faults: a simulated day in ten minutes.
run_soak() {
  local started=$SECONDS code=0
  run_logged soak artifacts/bin/Bench/debug/Jarvis.Bench --soak --built debug --minutes 10 || code=$?
  if ((code != 0)); then tail -60 "$results/soak.log"; fi
  record_suite soak "$started" "$code" "$((code == 0))" "$((code != 0))" 0
}
