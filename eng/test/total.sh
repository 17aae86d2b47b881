# shellcheck shell=bash
# Sourced by test.sh: adds up the recorded parts of a level.
: "${level:?}" "${suites:?}"

# The parts of the level. A suite that ran as a whole, as in a plain ./test.sh, stands for its parts.
list_total_rows() {
  local suite
  for suite in "${suites[@]}"; do
    if [[ -f $(get_record_file "$suite") ]]; then echo "$suite"; else list_parts "$suite"; fi
  done
}

# finish_with_total [ERROR...]: exits with 0 if every part passed, 3 if parts are only missing, and 1 otherwise.
finish_with_total() {
  local name file passed failed skipped seconds state
  local total_passed=0 total_failed=$# total_skipped=0 failed_parts=() missing_parts=()
  echo
  echo "Total of the $level level for $(describe_sources):"
  for name in $(list_total_rows); do
    file=$(get_record_file "$name")
    if [[ ! -f $file ]] || ! read -r passed failed skipped seconds <"$file"; then
      printf '  %-18s missing\n' "$name"
      missing_parts+=("$name")
      continue
    fi
    state=ok
    if ((failed)); then
      state=FAILED
      failed_parts+=("$name")
    fi
    printf '  %-18s %-7s %4d s  passed: %d, failed: %d, skipped: %d\n' "$name" "$state" "$seconds" "$passed" "$failed" "$skipped"
    total_passed=$((total_passed + passed))
    total_failed=$((total_failed + failed))
    total_skipped=$((total_skipped + skipped))
  done

  echo
  if (($#)); then printf 'error: %s\n' "$@"; fi
  if ((${#failed_parts[@]})); then echo "error: these parts failed: ${failed_parts[*]}"; fi
  if ((${#missing_parts[@]})); then echo "error: these parts are missing, and each counts as a failure: ${missing_parts[*]}"; fi
  print_last_line "$total_passed" "$((total_failed + ${#missing_parts[@]}))" "$total_skipped"
  if ((total_failed)); then exit 1; fi
  if ((${#missing_parts[@]})); then exit 3; fi
  exit 0
}
