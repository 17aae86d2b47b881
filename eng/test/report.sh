# shellcheck shell=bash
# Sourced by test.sh: runs steps in parallel lanes and adds up their results.
# Lanes are separate processes, so results are collected in files below $results.
: "${results:?}" "${level:?}" "${pattern?}"

# The process ids of the lanes that run in the background.
lanes=()
touch "$results/counts" "$results/errors"

# Fails if any lane failed.
wait_for_lanes() {
  local lane status=0
  for lane in "${lanes[@]}"; do
    wait "$lane" || status=1
  done
  lanes=()
  return "$status"
}

stop_process_tree() {
  local child
  for child in $(pgrep -P "$1"); do
    stop_process_tree "$child"
  done
  kill "$1" 2>/dev/null || true
}

stop_lanes() {
  local lane
  for lane in "${lanes[@]}"; do
    stop_process_tree "$lane"
  done
}

# A problem that is not a failed test. Each one counts as a failure.
record_error() {
  echo "$1" >>"$results/errors"
}

# print_result NAME STARTED_AT TEXT
print_result() {
  printf '[%4d s] %-18s %4d s  %s\n' "$SECONDS" "$1" "$((SECONDS - $2))" "$3"
}

# step NAME COMMAND...: a command that must succeed. Its output is shown only if it fails.
step() {
  local name=$1 log="$results/${1// /-}.log" started=$SECONDS
  shift
  if "$@" </dev/null >"$log" 2>&1; then
    print_result "$name" "$started" ok
    return 0
  fi
  tail -80 "$log"
  print_result "$name" "$started" FAILED
  record_error "$name failed; see $log"
  return 1
}

# record_suite NAME STARTED_AT EXIT_CODE PASSED FAILED SKIPPED
record_suite() {
  local name=$1 started=$2 code=$3 passed=$4 failed=$5 skipped=$6
  print_result "$name" "$started" "passed: $passed, failed: $failed, skipped: $skipped"
  echo "$passed $failed $skipped" >>"$results/counts"
  if ((code == 124 || code == 137)); then
    record_error "$name timed out"
  elif ((failed == 0 && code != 0)); then
    record_error "$name exited with code $code"
  elif ((passed + failed == 0)) && [[ -z $pattern && $level != quick ]]; then
    record_error "$name ran no tests"
  fi
}

print_slowest_classes() {
  node eng/test/slowest-classes.mjs "$results" || record_error "cannot read the .trx files in $results"
}

finish() {
  local passed failed skipped
  read -r passed failed skipped < <(awk '{ p += $1; f += $2; s += $3 } END { print p + 0, f + 0, s + 0 }' "$results/counts")
  local searched=test
  # A quick run selects its tests by skipping the others.
  if [[ $level == quick ]]; then skipped=0 searched="quick test"; fi
  if ((passed + failed + skipped == 0)) && [[ -n $pattern && ! -s $results/errors ]]; then
    record_error "no $searched matches '$pattern'"
  fi

  echo
  # Repeated here because CI systems often keep only the end of a long log.
  grep -hs -A 8 '\[FAIL\]$' "$results"/*.log | cut -c 1-400 | head -60 || true
  sed 's/^/error: /' "$results/errors"
  failed=$((failed + $(wc -l <"$results/errors")))
  if ((skipped)); then
    echo "$passed passed, $failed failed, $skipped skipped"
  else
    echo "$passed passed, $failed failed"
  fi
  if ((failed == 0 && passed > 0)); then exit 0; fi
  exit 1
}
