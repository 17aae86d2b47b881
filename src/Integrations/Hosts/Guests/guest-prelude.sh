#!/bin/sh
# Precedes every script that Jarvis runs in a guest. It needs only a POSIX shell, with the programs of Debian or BusyBox.
# The scripts use its variables.
# shellcheck disable=SC2034
PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/snap/bin
export PATH LC_ALL=C HOME=/root DOCKER_CONTEXT=default

has() { command -v "$1" >/dev/null; }

# limit SECONDS PROGRAM [ARGUMENT...]: neither the guest agent nor pct ends a program that hangs.
if timeout -s KILL 5 true 2>/dev/null; then
  limit() { timeout -s KILL "$@"; }
else
  limit() { shift && "$@"; }
fi

# resolve PATH: sets real to the path without links, whether or not it exists, and foreign to 1 if another user than root
# owns one of the links. Fails on a loop.
resolve() {
  real='' foreign=0 hops=0 rest=$1/
  while [ -n "$rest" ]; do
    part=${rest%%/*} rest=${rest#*/}
    case $part in
      '' | .) ;;
      ..) real=${real%/*} ;;
      *)
        if [ -L "$real/$part" ]; then
          hops=$((hops + 1))
          [ "$hops" -le 40 ] || return 1
          [ "$(stat -c %u "$real/$part")" = 0 ] || foreign=1
          # The dot keeps line breaks at the end of the name.
          target=$(readlink "$real/$part" && echo .) || return 1
          case $target in /*) real='' ;; esac
          rest=${target%?.}/$rest
        else
          real=$real/$part
        fi
        ;;
    esac
  done
  real=${real:-/}
}
