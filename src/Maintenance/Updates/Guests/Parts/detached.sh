#!/bin/sh
# jarvis-detached start ID SECONDS PROGRAM [ARGUMENT...] | status ID BYTES | remove ID
# Runs a program so that it survives a lost connection and a restart of the guest agent. Its arguments are passed in
# files, because systemd-run would expand variables in them.
PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/snap/bin
action=$1 name=jarvis-$2
folder=/run/$name
shift 2

case $action in
  start)
    set -e
    mkdir -m 700 "$folder"
    count=0
    for argument in timeout "$@"; do
      printf %s "$argument" >"$folder/argument.$count"
      count=$((count + 1))
    done
    echo "export PATH=$PATH HOME=/root LC_ALL=C.UTF-8 DOCKER_CONTEXT=default" >"$folder/run"
    cat >>"$folder/run" <<'END'
folder=${0%/*}
echo $$ >"$folder/pid"
while [ -f "$folder/argument.$#" ]; do set -- "$@" "$(cat "$folder/argument.$#")"; done
cd /root || cd /
umask 022
"$@" </dev/null >"$folder/log" 2>&1
echo $? >"$folder/code.new" && mv "$folder/code.new" "$folder/code"
END
    if [ -d /run/systemd/system ]; then
      # A daemon that the program starts must outlive the unit.
      systemd-run --quiet --collect --unit="$name" --property=KillMode=process /bin/sh "$folder/run"
    else
      command -v setsid >/dev/null
      setsid sh "$folder/run" </dev/null >/dev/null 2>&1 &
    fi
    ;;
  status)
    # The process is checked first, because it can end between the two checks.
    state=lost
    if [ -d "$folder" ] && { [ ! -s "$folder/pid" ] || [ -d "/proc/$(cat "$folder/pid")" ]; }; then state=running; fi
    if [ -f "$folder/code" ]; then state="exited $(cat "$folder/code")"; fi
    echo "$state"
    if [ -f "$folder/log" ]; then tail -c "$1" "$folder/log"; fi
    ;;
  remove) rm -rf "$folder" ;;
esac
