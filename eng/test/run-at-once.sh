# shellcheck shell=bash
# Sourced by test.sh: a run that uses no earlier results. That is the default level, the quick level, or a pattern.
: "${results:?}" "${level:?}" "${pattern?}"

# run_suite SUITE COMMAND...: only a complete suite is recorded for the higher levels.
run_suite() {
  if [[ $level == default ]]; then run_and_record "$@"; else "${@:2}"; fi
}

check_without_dotnet_build() {
  if [[ $level == default ]]; then run_suite lint run_lint; fi
  run_suite vitest run_vitest
}

run_other_dotnet_tests() {
  local project
  for project in $(list_other_dotnet_projects); do
    run_dotnet_tests "$project"
  done
}

run_at_once() {
  install_programs
  build_beside check_without_dotnet_build || finish

  # The kill loops and the soak test of --long need a real disk.
  if [[ $level != long ]]; then use_temp_folder; fi

  start_lane run_suite server run_dotnet_tests Server.Tests
  start_lane run_suite dotnet run_other_dotnet_tests
  wait_for_lanes || record_error "a test suite was interrupted"

  # Alone, because it runs Jarvis in real time and with the product's own timeouts.
  if includes_full_level && matches_pattern contract; then pattern='' run_contract_suite; fi

  # After the .NET tests, which keep dozens of threads busy. Beside them, the dashboard's requests can time out.
  if [[ $level == default ]]; then
    start_lane run_suite journeys run_playwright --project=journeys
    wait_for_lanes || record_error "the browser journeys were interrupted"
  fi
  if includes_full_level; then run_playwright --project={package,newcomer,journeys,e2e}; fi

  if [[ $level == long ]]; then
    if matches_pattern soak; then start_lane run_soak; fi
    if matches_pattern patches; then start_lane run_gate_patches; fi
    wait_for_lanes || record_error "the soak test or the gate patches were interrupted"
  fi

  if [[ -z $pattern ]]; then print_slowest_classes "$results"; fi
  finish
}
