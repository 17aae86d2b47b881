# shellcheck shell=bash
# Sourced by test.sh: the names of the parts that each level consists of.
: "${level:?}"

# A suite with more than one part has the parts NAME-1, NAME-2 and so on. A suite whose command in part-commands.sh
# takes a shard can have any number of parts. Raise it when a part takes much more than 15 minutes on two cores.
suite_table='
  lint             default  1
  vitest           default  1
  server           default  3
  dotnet           default  1
  journeys         default  1
  workflows        full     1
  server-full      full     4
  dotnet-full      full     1
  contract         full     1
  package          full     1
  newcomer         full     1
  browser          full     3
  server-long      long     4
  server-samples   long     4
  dotnet-long      long     1
  browser-samples  long     3
  soak             long     1
  patches          long     3
'

declare -A level_rank=([quick]=1 [default]=1 [full]=2 [long]=3)
declare -A suite_level suite_size
# The suites of this run's level, including those of the lower levels.
suites=()

read_suite_table() {
  local suite first_level size
  while read -r suite first_level size; do
    [[ -n $suite ]] || continue
    suite_level[$suite]=$first_level
    suite_size[$suite]=$size
    if ((level_rank[$first_level] <= level_rank[$level])); then suites+=("$suite"); fi
  done <<<"$suite_table"
}

# list_parts SUITE...
list_parts() {
  local suite
  for suite in "$@"; do
    if ((suite_size[$suite] == 1)); then echo "$suite"; else seq -f "$suite-%g" "${suite_size[$suite]}"; fi
  done
}

# get_suite PART
get_suite() {
  echo "${1%-[0-9]*}"
}

# get_part_level PART
get_part_level() {
  echo "${suite_level[$(get_suite "$1")]}"
}

# get_shard PART: prints the part's position in its suite, such as 2/3.
get_shard() {
  local suite
  suite=$(get_suite "$1")
  if [[ $1 == "$suite" ]]; then echo 1/1; else echo "${1##*-}/${suite_size[$suite]}"; fi
}

# check_part_name NAME: accepts a part or a suite of this run's level.
check_part_name() {
  local suite
  suite=$(get_suite "$1")
  if [[ -z $suite || -z ${suite_size[$suite]:-} ]] || { [[ $1 != "$suite" ]] && ! grep -qxF -- "$1" <<<"$(list_parts "$suite")"; }; then
    misuse "there is no part '$1'; --list-parts prints the names"
  fi
  if ((level_rank[${suite_level[$suite]}] > level_rank[$level])); then
    misuse "the part '$1' needs --${suite_level[$suite]}"
  fi
}

read_suite_table
