# shellcheck shell=bash
# Sourced by test.sh: chooses the temporary folder of the tests.

# Each test server creates and syncs four databases, which is much cheaper in memory. False if TMPDIR is set, or if
# /dev/shm has less than 4 GB free or does not allow programs, as in most containers.
can_use_memory_temp_folder() {
  local free_kb options
  [[ -z ${TMPDIR:-} && -w /dev/shm ]] || return 1
  free_kb=$(df --output=avail -k /dev/shm | tail -1)
  options=$(findmnt --noheadings --output OPTIONS /dev/shm) || return 1
  ((free_kb >= 4000000)) && [[ $options != *noexec* ]]
}

# The folder is deleted on exit, with the files of tests that were skipped or interrupted halfway.
use_temp_folder() {
  local parent=${TMPDIR:-/tmp}
  if can_use_memory_temp_folder; then parent=/dev/shm; fi

  TMPDIR=$(mktemp -d "$parent/jarvis.XXXXXX")
  # Some tests run programs as another user.
  chmod 1777 "$TMPDIR"
  export TMPDIR
  trap 'rm -rf "$TMPDIR"' EXIT
}
