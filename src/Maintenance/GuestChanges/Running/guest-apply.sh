#!/bin/sh
# jarvis-guest-apply SECONDS SHELL
# Runs in the folder of an unpacked bundle: replaces the files, and then runs the script and the reload command. File N has
# N.path, N.real, N.state (the expected hash, and the mode and owner if it is new) and, unless it is deleted, N.content.
# N.mode and N.owner change those of an existing file.
# Only the exit code tells the result, because a script can print anything. See GuestChangeShell.
# The prelude sets these variables.
# shellcheck disable=SC2154
folder=${0%/*}
seconds=$1 shell=$2

# for_each_file FUNCTION
for_each_file() {
  for state in "$folder"/*.state; do
    [ -f "$state" ] || continue
    item=${state%.state}
    path=$(cat "$item.path") file=$(cat "$item.real")
    name=${file##*/} parent=${file%/*} work=.${folder##*/}-${item##*/}
    read -r expected mode owner <"$state"
    "$1"
  done
}

hash_of() {
  if [ -f "$1" ] && [ ! -L "$1" ]; then
    sha256sum <"$1" | cut -c 1-64
  elif [ ! -e "$1" ] && [ ! -L "$1" ]; then
    echo none
  fi
}

fail() {
  echo "$2"
  exit "$1"
}

# The file's folder can belong to another user, who could replace a path at any time. That user can neither enter nor move
# the work folder, so all paths are relative to it.
enter_work() {
  cd -P "$parent/$work" && [ "$(pwd -P)" = "$parent/$work" ] || return
  case $(stat -c %u:%a .) in 0:700 | 0:2700) ;; *) return 1 ;; esac
}

verify() {
  if ! resolve "$path" || [ "$foreign" != 0 ] || [ "$real" != "$file" ]; then fail 80 "$path now leads to another file."; fi
  [ "$(hash_of "$file")" = "$expected" ] || fail 80 "$path has changed since the plan."
}

stage() {
  { mkdir -p "$parent/" && mkdir -m 700 "$parent/$work" && enter_work; } || fail 80 "Cannot create a folder that only root can access beside $path."
  [ -f "$item.content" ] || return 0
  if [ "$expected" = none ]; then
    { : >new && chown -- "$owner" new && chmod -- "$mode" new; } || fail 80 "Cannot give $path the owner $owner. Files are written before the script."
  else
    # The copy has the owner, mode and extended attributes.
    { cp -a "../$name" new && [ "$(hash_of new)" = "$expected" ]; } || fail 80 "Cannot copy $path."
    [ ! -f "$item.owner" ] || chown -- "$(cat "$item.owner")" new || fail 80 "Cannot give $path the owner $(cat "$item.owner"). Files are written before the script."
    [ ! -f "$item.mode" ] || chmod -- "$(cat "$item.mode")" new || fail 80 "Cannot change the mode of $path."
  fi
  cat "$item.content" >new || fail 80 "Cannot write $path."
  sync new 2>/dev/null || sync
}

commit() {
  { enter_work && [ "$(hash_of "../$name")" = "$expected" ]; } || fail 81 "$path has changed since the plan."
  if [ -f "$item.content" ]; then
    mv -fT new "../$name" || fail 81 "Cannot replace $path."
    echo "Wrote $path"
  else
    rm -f "../$name" || fail 81 "Cannot delete $path."
    echo "Deleted $path"
  fi
}

remove_work() { rm -rf "${parent:-/.}/$work"; }

# run_command NAME SHELL EXIT_CODE
run_command() {
  [ -f "$folder/$1" ] || return 0
  echo "Running the $1"
  limit "$seconds" env LC_ALL=C.UTF-8 DEBIAN_FRONTEND=noninteractive "$2" -e "$folder/$1"
  code=$?
  [ "$code" != 137 ] || fail $(($3 + 1)) "The $1 was killed."
  [ "$code" = 0 ] || fail "$3" "The $1 ended with exit code $code."
}

trap 'for_each_file remove_work; rm -rf "$folder"' EXIT
for_each_file verify
for_each_file stage
for_each_file commit
cd /root || cd /
for_each_file remove_work
# See ReplacedFileCopies.
find /var/backups/ -maxdepth 1 -type d -name 'jarvis-replaced-*' -mtime +30 -exec rm -rf {} \; 2>/dev/null
run_command script "$shell" 82
run_command reload sh 84
