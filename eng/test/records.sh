# shellcheck shell=bash
# Sourced by test.sh: stores the result of each part for the exact sources that it tested.
# A record is a file with one line: PASSED FAILED SKIPPED SECONDS.
: "${root:?}" "${results:?}"

# The Git tree ID of the working tree. Empty outside a Git checkout.
source_tree=
# The folder with the records of these sources.
records=

is_git_checkout() {
  [[ $(git rev-parse --show-toplevel 2>/dev/null) -ef $root ]] && git rev-parse --quiet --verify HEAD >/dev/null
}

# Covers every file that Git does not ignore. Uses its own index and object folder, so the repository is not changed.
read_source_tree() (
  scratch=$(mktemp -d) || exit 1
  trap 'rm -rf "$scratch"' EXIT
  GIT_ALTERNATE_OBJECT_DIRECTORIES=$(git rev-parse --git-path objects) || exit 1
  export GIT_ALTERNATE_OBJECT_DIRECTORIES GIT_OBJECT_DIRECTORY=$scratch GIT_INDEX_FILE=$scratch/index
  git read-tree HEAD && git add --all && git write-tree
)

# The environment variables that select tests or change their target, such as JARVIS_SEEDS.
list_test_variables() {
  compgen -e | grep -E '^(JARVIS_|JOURNEY_|UPDATE_GOLDEN$)' | grep -vx JARVIS_LONG | sort || true
}

open_records() {
  local name settings=
  if ! is_git_checkout; then
    records=$results/records
    return 0
  fi
  source_tree=$(read_source_tree) || fail "Git cannot read the working tree; see its message above"
  for name in $(list_test_variables); do
    settings+="$name=${!name}"$'\n'
  done
  records=$root/artifacts/test-records/$source_tree
  if [[ -n $settings ]]; then records+=-$(sha256sum <<<"$settings" | cut -c 1-12); fi
}

# The results of this run count for its own total, but not for a later run.
use_temporary_records() {
  [[ -n $source_tree ]] || return 0
  if [[ -d $records ]]; then cp -r "$records" "$results/records"; fi
  records=$results/records
}

are_sources_unchanged() {
  [[ -z $source_tree || $(read_source_tree) == "$source_tree" ]]
}

describe_sources() {
  local text variables
  if [[ -z $source_tree ]]; then
    echo "this run (results are kept only in a Git checkout)"
    return 0
  fi
  text="commit $(git rev-parse --short HEAD)"
  if [[ $(git rev-parse 'HEAD^{tree}') != "$source_tree" ]]; then text+=" with uncommitted changes"; fi
  variables=$(list_test_variables | paste -sd ' ')
  echo "$text${variables:+ (environment: $variables)}"
}

# get_record_file NAME
get_record_file() {
  # This part tests a clone, which has the committed files instead of the working tree.
  if [[ $1 == newcomer && -n $source_tree ]]; then
    echo "$records/$1@$(git rev-parse 'HEAD^{tree}')"
  else
    echo "$records/$1"
  fi
}

# has_passed NAME
has_passed() {
  local file failed
  file=$(get_record_file "$1")
  [[ -f $file ]] && read -r _ failed _ <"$file" && [[ $failed == 0 ]]
}

# run_and_record NAME COMMAND...: runs a part or a whole suite. An interrupted run leaves no record.
run_and_record() {
  # report.sh marks the counts with this name.
  local part=$1 started=$SECONDS file
  shift
  file=$(get_record_file "$part")
  # A suite has either one record or those of its parts.
  rm -f "$file" "$records/$(get_suite "$part")" "$records/$part"-[0-9]*
  "$@"
  are_sources_unchanged || return 0
  mkdir -p "$records"
  echo "$(sum_counts "$part") $((SECONDS - started))" >"$file.partial"
  mv "$file.partial" "$file"
}
