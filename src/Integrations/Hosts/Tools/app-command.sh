#!/bin/sh
# jarvis-app-command SECONDS PROGRAM [ARGUMENT...]
# Runs a program with a time limit, and prints the last 64 KiB of its output and errors.
PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/snap/bin
export PATH LC_ALL=C.UTF-8 HOME=/root DOCKER_CONTEXT=default
if timeout -s KILL 5 true 2>/dev/null; then set -- timeout -s KILL "$@"; else shift; fi
exec 3>&1
status=$({ {
  "$@" </dev/null 2>&1 3>&- 4>&-
  echo $? >&4
} | tail -c 65536 >&3; } 4>&1)
exit "${status:-1}"
