# shellcheck shell=bash
# Sourced by test.sh: runs steps in parallel lanes and adds up their results.
# Lanes are separate processes, so results are collected in files below $results.
: "${results:?}" "${level:?}" "${pattern?}"

# The process ids of the lanes that run in the background.
lanes=()

create_results_folder() {
  mkdir -p "$results"
  touch "$results/counts" "$results/errors"
}

# start_lane COMMAND...
start_lane() {
  (
    # A test program may exit with 0 on Ctrl-C, which the lane must not record as a result.
    trap 'exit 130' INT
    "$@"
  ) &
  lanes+=($!)
}

# Fails if any lane failed.
wait_for_lanes() {
  local lane status=0
  for lane in "${lanes[@]}"; do
    wait "$lane" || status=1
  done
  lanes=()
  return "$status"
}

# The parent first, so that it is stopped before it continues with its next command.
list_process_tree() {
  local child
  echo "$1"
  for child in $(pgrep -P "$1"); do
    list_process_tree "$child"
  done
}

# Playwright's workers and a test program that hosts a web server ignore SIGTERM. They are killed after 5 seconds.
stop_lanes() {
  local lane processes=() attempt
  for lane in $(jobs -p); do
    mapfile -t -O "${#processes[@]}" processes < <(list_process_tree "$lane")
  done
  ((${#processes[@]})) || return 0
  kill "${processes[@]}" 2>/dev/null || true
  for ((attempt = 0; attempt < 50; attempt++)); do
    ps -p "${processes[*]}" >/dev/null || return 0
    sleep 0.1
  done
  kill -KILL "${processes[@]}" 2>/dev/null || true
}

# record_counts PASSED FAILED SKIPPED
record_counts() {
  echo "$1 $2 $3 ${part:-}" >>"$results/counts"
}

# sum_counts PART: prints PASSED FAILED SKIPPED. An empty name stands for all parts.
sum_counts() {
  awk -v part="$1" 'part == "" || $4 == part { p += $1; f += $2; s += $3 } END { print p + 0, f + 0, s + 0 }' "$results/counts"
}

# A problem that is not a failed test. Each one counts as a failure.
record_error() {
  echo "$1" >>"$results/errors"
  record_counts 0 1 0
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
  record_counts "$passed" "$failed" "$skipped"
  if ((code == 124 || code == 137)); then
    record_error "$name timed out"
  elif ((failed == 0 && code != 0)); then
    record_error "$name exited with code $code"
  elif ((passed + failed == 0)) && [[ -z $pattern && $level != quick ]]; then
    # Above the default level, a part may consist of tests whose programs are not installed.
    if ((skipped == 0)) || [[ $level == default ]]; then record_error "$name ran no tests"; fi
  fi
}

# print_slowest_classes FOLDER...
print_slowest_classes() {
  node eng/test/slowest-classes.mjs "$@" || record_error "cannot read the .trx files in $*"
}

# print_failures FOLDER...: repeats them, because CI systems often keep only the end of a long log.
print_failures() {
  local folder
  echo
  for folder in "$@"; do
    grep -hs -A 8 '\[FAIL\]$' "$folder"/*.log | cut -c 1-400 | head -60 || true
    sed 's/^/error: /' "$folder/errors"
  done
}

# print_last_line PASSED FAILED SKIPPED
print_last_line() {
  if (($3)); then
    echo "$1 passed, $2 failed, $3 skipped"
  else
    echo "$1 passed, $2 failed"
  fi
}

finish() {
  local passed failed skipped
  read -r passed failed skipped < <(sum_counts '')
  local searched=test
  # A quick run selects its tests by skipping the others.
  if [[ $level == quick ]]; then skipped=0 searched="quick test"; fi
  if ((passed + failed + skipped == 0)) && [[ -n $pattern ]]; then
    record_error "no $searched matches '$pattern'"
    failed=1
  fi

  print_failures "$results"
  print_last_line "$passed" "$failed" "$skipped"
  if ((failed == 0 && passed > 0)); then exit 0; fi
  exit 1
}
