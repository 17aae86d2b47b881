# shellcheck shell=bash
# Sourced by test.sh: selects and runs the tests of one part.
: "${results:?}"

# select_shard INDEX/COUNT: prints every COUNT-th line of the sorted input.
select_shard() {
  LC_ALL=C sort | awk -v shard="${1%/*}" -v count="${1#*/}" 'NF && n++ % count == shard - 1'
}

# list_classes PROJECT FILTER...
list_classes() {
  local project=$1
  shift
  "artifacts/bin/$project/debug/Jarvis.$project" -noColor -list classes/json "$@" </dev/null |
    node -e 'for (const name of JSON.parse(require("fs").readFileSync(0, "utf8"))) console.log(name)'
}

# list_selected_classes PROJECT SELECTION FILTER...
list_selected_classes() {
  local project=$1 selection=$2
  shift 2
  if [[ $selection == samples ]]; then
    list_classes "$project" "$@" | node eng/test/sampling-tests.mjs classes "tests/$project" tests/Testing
  else
    list_classes "$project" "$@"
  fi
}

# run_dotnet_shard PROJECT SELECTION SHARD. The selections default, full and long contain each test exactly once.
# The selection samples repeats the tests of the lower levels that do more under JARVIS_LONG.
run_dotnet_shard() {
  local project=$1 selection=$2 shard=$3 name=$1 classes class filters
  case $selection in
    default) filters=(-trait- Level=Full -trait- Level=Long) ;;
    full) filters=(-trait Level=Full -trait- Level=Long) ;;
    long) filters=(-trait Level=Long) ;;
    samples) filters=(-trait- Level=Long) name+=-samples ;;
  esac
  if ! classes=$(list_selected_classes "$project" "$selection" "${filters[@]}" 2>"$results/$name-list.log" | select_shard "$shard"); then
    record_error "cannot list the tests of $project; see $results/$name-list.log"
    return 0
  fi
  if [[ -z $classes ]]; then
    if [[ $selection == default && $shard == 1/* ]]; then record_error "$project has no tests"; fi
    return 0
  fi
  while read -r class; do filters+=(-class "$class"); done <<<"$classes"
  run_dotnet_program "$project" "$name" "${filters[@]}"
}

# run_other_dotnet_shards SELECTION SHARD
run_other_dotnet_shards() {
  local project
  for project in $(list_other_dotnet_projects); do
    run_dotnet_shard "$project" "$@"
  done
}

# run_browser_samples SHARD: repeats the Playwright files that do more under JARVIS_LONG.
run_browser_samples() {
  local files file filters=()
  if ! files=$(node eng/test/sampling-tests.mjs specs web/tests | select_shard "$1"); then
    record_error "cannot list the browser tests that read JARVIS_LONG"
    return 0
  fi
  [[ -n $files ]] || return 0
  while read -r file; do filters+=("/${file//./\\.}$"); done <<<"$files"
  run_playwright "${filters[@]}" --project={package,newcomer,journeys,e2e}
}

run_package_journey() {
  # A step of its own, so that the journey's timeout does not include the compiler.
  step "package build" packaging/dist.sh "publish-$(dpkg --print-architecture)" || return 0
  run_playwright --project=package
}

# run_part_command PART
run_part_command() {
  local shard
  shard=$(get_shard "$1")
  case $(get_suite "$1") in
    lint) run_lint ;;
    vitest) run_vitest ;;
    server) run_dotnet_shard Server.Tests default "$shard" ;;
    dotnet) run_other_dotnet_shards default "$shard" ;;
    journeys) run_playwright --project=journeys --shard="$shard" ;;
    workflows) run_workflow_lint ;;
    server-full) run_dotnet_shard Server.Tests full "$shard" ;;
    dotnet-full) run_other_dotnet_shards full "$shard" ;;
    contract) run_contract_suite ;;
    package) run_package_journey ;;
    newcomer) run_playwright --project=newcomer ;;
    browser) run_playwright --project=e2e --shard="$shard" ;;
    server-long) run_dotnet_shard Server.Tests long "$shard" ;;
    server-samples) run_dotnet_shard Server.Tests samples "$shard" ;;
    dotnet-long)
      run_other_dotnet_shards long "$shard"
      run_other_dotnet_shards samples "$shard"
      ;;
    browser-samples) run_browser_samples "$shard" ;;
    soak) run_soak ;;
    patches) run_gate_patches --shard "$shard" ;;
    *) record_error "the part $1 has no command in eng/test/part-commands.sh" ;;
  esac
}
