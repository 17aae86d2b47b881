#!/bin/sh
# jarvis-guest-files read OFFSET LENGTH | list PATH DEPTH PATTERN MAX_BYTES
# Reads the files whose paths are the lines of the data, or lists a folder. Prints one record for each path:
#   |STATE,FOREIGN,HEADER,CONTENT
# The header has the status and the real path. It and the content are in Base64. The state is found, missing, secret (another
# name of one of $secrets), data (in a data folder of Jarvis) or unreadable.
# The prelude and the caller set these variables.
# shellcheck disable=SC2154

# describe STATE FILE PRINT_PATH...
describe() {
  printf '|%s,%s,' "$1" "$foreign"
  file=$2
  shift 2
  { printf %s "$(stat -L -c '%d:%i/%h/%s/%a/%Y/%U:%G/%F/' "$file")" && "$@"; } | base64
  printf ,
}

# Describes the file on standard input, which a change of its path can no longer replace.
read_open_file() {
  opened=/proc/self/fd/0
  for secret in $secrets; do
    # dash and BusyBox have -ef.
    # shellcheck disable=SC3013
    if [ "$opened" -ef "$secret" ]; then
      describe secret "$opened" readlink "$opened"
      return
    fi
  done
  describe found "$opened" readlink "$opened"
  # The files of /proc are empty by their size, and reading one can block.
  if [ "$2" != 0 ] && [ -s "$opened" ]; then
    [ "$1" = 0 ] || dd bs=1 skip="$1" count=0
    head -c "$2" | base64
  fi
}

# A data folder can be anywhere, such as in a Docker volume.
is_in_data_folder() {
  folder=$1
  until [ -f "$folder/safety.db" ]; do
    [ -n "$folder" ] || return 1
    folder=${folder%/*}
  done
}

# Opens only regular files, because opening a device or a pipe can block or have an effect.
read_path() {
  if ! resolve "$1"; then
    printf '|unreadable,0,,'
  elif is_in_data_folder "$real"; then
    printf '|data,0,,'
  elif [ ! -e "$real" ]; then
    describe missing "$real" printf '%s\n' "$real"
  elif [ ! -f "$real" ]; then
    describe found "$real" printf '%s\n' "$real"
  else
    read_open_file "$2" "$3" <"$real" || printf '|unreadable,0,,'
  fi
}

# No name contains two slashes in a row, so none can forge an entry.
list_folder() {
  if resolve "$1" && ! is_in_data_folder "$real" && cd "$real"; then
    describe found . pwd -P
    {
      limit 25 find . -xdev -mindepth 1 -maxdepth "$2" -name "$3" -exec stat -c '%A/%s/%Y/%n//' {} +
      [ $? -lt 124 ] || printf incomplete
    } | head -c "$4" | base64
  else
    read_path "$1" 0 0
  fi
}

if [ "$1" = list ]; then
  list_folder "$2" "$3" "$4" "$5"
else
  data | while IFS= read -r path; do read_path "$path" "$2" "$3" </dev/null; done
fi 2>/dev/null
printf '|end'
