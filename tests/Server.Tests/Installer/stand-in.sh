#!/usr/bin/env bash
# Stands in for every command that install.sh uses to inspect or change a machine. It runs none of them, and keeps the
# machine's state in $SANDBOX/state. Tests control it with files in $SANDBOX:
#   fail       a command that starts with this text fails
#   skip       a command that starts with this text does nothing and exits with 0
#   interrupt  after a command that starts with this text, the installer gets SIGTERM
#   hold       a command that starts with this text creates the file "held", and waits until "hold" is deleted
#   kill       a command that starts with this text dies of SIGKILL
#   no-quorum, standalone, id-taken, not-root
# Arguments that the real command would refuse are recorded in $SANDBOX/violations.
set -euo pipefail
state=$SANDBOX/state
root=$state/host
has_pseudo_terminal=false

refuse() {
  echo "$*" >&2
  exit 255
}

violation() {
  echo "$call: $*" >>"$SANDBOX/violations"
  refuse "$@"
}

has_line() { grep -qxF -- "$2" "$state/$1"; }

remove_lines() {
  grep -vE -- "$2" "$state/$1" >"$SANDBOX/edited" || true
  mv "$SANDBOX/edited" "$state/$1"
}

matches() { [[ -f $SANDBOX/$1 && $call == "$(<"$SANDBOX/$1")"* ]]; }

hold() {
  if $has_pseudo_terminal; then
    # The key goes to the container as input, and only the command there gets SIGINT.
    stty -isig -icanon </dev/tty
    : >"$SANDBOX/held"
    read -rN1 </dev/tty
    stty isig icanon </dev/tty
    exit 130
  fi
  perl -e 'open my $held, ">", "$ARGV[0]/held"; select undef, undef, undef, 0.02 while -e "$ARGV[0]/hold"' "$SANDBOX" || exit
  rm "$SANDBOX/held"
}

# Logs a command as the set-up wizard would quote it, and runs its stand-in.
dispatch() {
  local call='' word
  for word in "$@"; do
    [[ $word != *[\ !]* ]] || word="'$word'"
    call+=${call:+ }$word
  done
  echo "$call" >>"$SANDBOX/calls"
  ! matches fail || refuse "$1: injected failure"
  ! matches skip || return 0
  ! matches kill || kill -KILL "$BASHPID"
  ! matches hold || hold
  declare -F "fake_$1" >/dev/null || violation "There is no stand-in for $1."
  "fake_$1" "${@:2}"
  ! matches interrupt || kill -TERM "$(<"$SANDBOX/pid")"
}

# shellcheck source=tests/Server.Tests/Installer/debian-stand-ins.sh
source "$STAND_INS/debian-stand-ins.sh"
# shellcheck source=tests/Server.Tests/Installer/proxmox-stand-ins.sh
source "$STAND_INS/proxmox-stand-ins.sh"

dispatch "${0##*/}" "$@"
