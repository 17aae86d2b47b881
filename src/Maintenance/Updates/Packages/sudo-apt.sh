#!/bin/bash
# Usage: sudo-apt.sh SECONDS COMMAND...
# Runs a command through sudo with a time limit. timeout(1) cannot end root's processes from another account.
# Exits with 124 at the limit, and with 123 if a package keeps asking a question that nobody can answer.
deadline=$((SECONDS + $1))
shift
exec 3< <(exec setsid sudo -n -- "$@" 2>&1)
job=$!

stop() {
  sudo -n -- kill -TERM -- "-$job"
  timeout 30 cat <&3 >/dev/null
  sudo -n -- kill -KILL -- "-$job" 2>/dev/null
  exit "$1"
}
trap 'stop 143' TERM

questions=0
while :; do
  ((SECONDS <= deadline)) || stop 124
  ((questions < 100)) || stop 123
  IFS= read -r -t 1 -u 3 line
  status=$?
  printf %s "$line"
  if ((status == 0)); then
    echo
    case $line in
      'Preparing to unpack '* | 'Setting up '*) questions=0 ;;
      *'? '* | *'?') questions=$((questions + 1)) ;;
    esac
  elif ((status <= 128)) || [[ ! -d /proc/$job ]]; then
    break
  fi
done
wait "$job"
