# shellcheck shell=bash
# Sourced by test.sh: runs the parts that have not passed for these sources, and prints the total.
: "${results:?}" "${suites:?}"

# The parts that this run starts.
pending_parts=()
# Unlike use_temp_folder, never in memory.
disk_temp_folder=${TMPDIR:-/tmp}

# find_pending_parts [NAME...]: among the named parts and suites, or in the whole level.
find_pending_parts() {
  local part suite
  for suite in "${suites[@]}"; do
    for part in $(list_parts "$suite"); do
      if (($#)) && [[ " $* " != *" $part "* && " $* " != *" $suite "* ]]; then continue; fi
      if ! has_passed "$suite" && ! has_passed "$part"; then pending_parts+=("$part"); fi
    done
  done
}

needs_build() {
  local part
  for part in "${pending_parts[@]}"; do
    [[ $part =~ ^(lint|vitest|workflows|patches) ]] || return 0
  done
  return 1
}

# Each part has a results folder of its own, which stays until the part runs again.
run_part() {
  local results=$results/$1
  # A part does the same at every level, so that its result counts for all of them.
  if [[ $(get_part_level "$1") == long ]]; then
    local -x JARVIS_LONG=1
    # The kill loops and the soak test need a real disk.
    local -x TMPDIR=$disk_temp_folder
  fi
  rm -rf "$results"
  create_results_folder
  printf '[%4d s] Running %s…\n' "$SECONDS" "$1"
  run_and_record "$1" run_part_command "$1"
}

# run_suites SUITE...: runs their pending parts, one after the other.
run_suites() {
  local part
  for part in "${pending_parts[@]}"; do
    [[ " $* " == *" $(get_suite "$part") "* ]] || continue
    are_sources_unchanged || return 0
    run_part "$part"
    echo "$results/$part" >>"$results/finished-parts"
  done
}

end_stage() {
  wait_for_lanes || record_error "a part was interrupted"
}

# The lanes of a stage run side by side.
run_stages() {
  start_lane run_suites server server-full
  start_lane run_suites dotnet dotnet-full
  end_stage

  # The contract suite mostly waits in real time. The others spend most of their time in the compiler.
  start_lane run_suites contract
  start_lane run_suites package
  start_lane run_suites newcomer
  end_stage

  # Beside the .NET tests, which keep dozens of threads busy, the browser would get too little CPU time.
  start_lane run_suites journeys browser
  end_stage

  start_lane run_suites server-long server-samples
  start_lane run_suites dotnet-long
  end_stage

  start_lane run_suites browser-samples
  end_stage

  # The soak test takes a fixed time and little CPU.
  start_lane run_suites soak
  start_lane run_suites patches
  end_stage
}

run_pending_parts() {
  install_programs
  if needs_build; then
    build_beside run_suites lint workflows vitest || return 0
  else
    step "npm packages" install_npm_packages || return 0
    start_lane run_suites lint workflows vitest
  fi
  use_temp_folder
  run_stages
}

# Keeps the folders of the parts.
clear_shared_results() {
  mkdir -p "$results"
  rm -rf "$results/records"
  find "$results" -maxdepth 1 -type f -delete
  create_results_folder
}

# run_in_parts [NAME...]
run_in_parts() {
  local folders errors
  unset JARVIS_LONG
  clear_shared_results
  find_pending_parts "$@"
  if ((${#pending_parts[@]} == 0)); then
    echo "The selected parts have already passed for these sources. --fresh discards their results."
    finish_with_total
  fi

  echo "Parts to run: ${pending_parts[*]}"
  touch "$results/finished-parts"
  run_pending_parts
  are_sources_unchanged || record_error "the sources changed during the run, so its later results were not recorded; run it again"

  mapfile -t folders <"$results/finished-parts"
  if ((${#folders[@]})); then
    print_slowest_classes "${folders[@]}"
    print_failures "${folders[@]}"
  fi
  mapfile -t errors <"$results/errors"
  finish_with_total "${errors[@]}"
}
