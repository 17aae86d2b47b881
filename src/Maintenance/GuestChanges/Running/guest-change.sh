#!/bin/sh
# jarvis-guest-change upload ID PART HASH|- | discard ID | check unit|container|command | ping
# An upload stores its data as one part of a bundle. The last one has the hash of all parts, and unpacks the bundle, in
# which each line is the name of a file and its content in Base64.
# A check reads its value from the data, and prints "result" with its exit code, and then its output.
folder=/run/jarvis-change-${2-}

upload() {
  set -e
  umask 077
  [ "$1" != 100 ] || mkdir "$folder"
  cd "$folder"
  data >"part.$1"
  [ "$2" != - ] || return 0
  [ "$(cat part.* | sha256sum)" = "$2  -" ]
  cat part.* | while read -r name content; do printf %s "$content" | base64 -d >"$name"; done
  rm part.*
}

check_container() {
  if has docker; then engine=docker; else engine=podman; fi
  state=$(limit 20 "$engine" container inspect --format '{{.State.Status}} {{if .State.Health}}{{.State.Health.Status}}{{end}}/{{.Created}}' -- "$1") || return
  # The time of its creation tells a new container from the old one.
  case $state in
    'running /'* | 'running healthy/'*) echo "${state#*/}" ;;
    *) echo "${state%%/*}" && false ;;
  esac
}

check() {
  case $1 in
    unit) if [ -d /run/systemd/system ]; then limit 20 systemctl is-active -- "$2"; else limit 20 rc-service "$2" status; fi ;;
    container) check_container "$2" ;;
    command) cd /root && limit 30 sh -ec "$2" ;;
  esac
}

case $1 in
  upload) upload "$3" "$4" ;;
  discard) rm -rf "$folder" ;;
  check)
    output=$(check "$2" "$(data)" 2>&1)
    echo "result $?"
    printf '%s\n' "$output" | tail -c 24576
    ;;
esac
