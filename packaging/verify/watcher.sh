# shellcheck shell=bash
# Sourced by verify.sh: the checks of "jarvis watch". The main instance is always the amd64 package.
: "${root:?}" "${scratch:?}" "${dist:?}" "${version:?}" "${arm64_libraries:?}"

# slowly COMMAND...: retries for about five minutes, which an emulated program may need.
slowly() {
  for _ in 1 2 3 4 5; do
    if eventually "$@"; then return 0; fi
  done
  tail -n 30 "$scratch/watcher.log"
  return 1
}

# Starts the server with a webhook channel that records its requests, and sets pairing_arguments.
start_main_instance() {
  fresh_root
  expect "the package installs" install_package
  start_service
  use_demo
  : >"$scratch/webhook"
  printf 'HTTP/1.1 204 No Content\r\nConnection: close\r\n\r\n' >"$scratch/webhook-response"
  socat TCP-LISTEN:8099,bind=127.0.0.1,reuseaddr,fork "SYSTEM:timeout 1 cat >>$scratch/webhook; cat $scratch/webhook-response" &
  expect "a channel is added" \
    api POST /api/notifications/channels '{"kind":"webhook","name":"Hook","values":{"url":"http://127.0.0.1:8099/"}}'
  expect "a pairing command is created" api POST /api/watchers '{"name":"pi","address":"https://localhost:5443","tokens":{}}'
  read -ra pairing_arguments < <(jq -r .arguments "$scratch/output")
}

watcher_exits_with() {
  local status=0
  wait "$watcher_job" || status=$?
  ((status == $1))
}

has_reconnected() {
  sed -n '/announced a planned restart/,$p' "$scratch/watcher.log" | grep ': connected' >/dev/null
}

# exercise_watcher COMMAND...: the command runs a paired watcher.
exercise_watcher() {
  local id
  "$@" >"$scratch/watcher.log" 2>&1 &
  watcher_job=$!
  expect "the watcher connects" slowly grep -q ': connected' "$scratch/watcher.log"
  expect "the server lists it as online" eventually api_matches '.[0].state == "online"' GET /api/watchers

  stop_service
  expect "the watcher learns of the restart" slowly grep -q 'announced a planned restart' "$scratch/watcher.log"
  # Longer than the watcher needs to report a crash.
  sleep 25
  start_service
  expect "the administrator signs in" sign_in
  # Until the watcher has an answer, it takes a crash for a part of the announced restart.
  expect "the watcher connects again" slowly has_reconnected
  expect "the watcher is online again" eventually api_matches '.[0].state == "online"' GET /api/watchers
  expect "the restart sent nothing" not grep -q 'Jarvis is down' "$scratch/webhook"

  kill -KILL "$(<"$root/tmp/server.pid")"
  kill "${notification_listener:?}"
  wait "${server_job:?}" "$notification_listener" || true
  expect "the watcher reports the killed server" slowly grep -q 'Jarvis is down' "$scratch/webhook"

  start_service
  expect "the administrator signs in" sign_in
  id=$(api GET /api/watchers | jq -r '.[0].id')
  expect "the watcher is removed" api DELETE "/api/watchers/$id"
  expect "the watcher notices its removal" slowly grep -q 'was removed in Jarvis' "$scratch/watcher.log"
  expect "it exits with the code that systemd does not restart" watcher_exits_with 78
  stop_service
}

check_watcher() {
  local command
  start_main_instance
  expect "the watcher is not enabled by default" test ! -L "$root/etc/systemd/system/multi-user.target.wants/jarvis-watch.service"
  expect "the command from the dashboard pairs it" prints Paired in_root "$root" jarvis-watch-setup "${pairing_arguments[@]}"
  read -ra command < <(sed -n 's/^ExecStart=//p' "$root/usr/lib/systemd/system/jarvis-watch.service")
  exercise_watcher as_jarvis "${command[@]}"
  expect "the package is purged" in_root "$root" apt-get purge -y jarvis
  expect "the watcher's folder is gone" test ! -e "$root/var/lib/jarvis/watcher"
}

# qemu-user does not notice code that is written through a second mapping, which W^X uses.
emulated_jarvis() {
  env -i HOME="$scratch" DOTNET_EnableWriteXorExecute=0 \
    "$(command -v qemu-aarch64)" -L "$arm64_libraries" "$scratch/arm64/usr/lib/jarvis/jarvis" "$@"
}

check_arm64() {
  expect "the arm64 package unpacks" dpkg-deb --extract "$dist/jarvis_${version}_arm64.deb" "$scratch/arm64"
  expect "its program starts" prints "^jarvis $version\$" emulated_jarvis --version
  start_main_instance
  expect "it pairs over TLS" prints Paired emulated_jarvis watch pair "${pairing_arguments[@]}" --data "$scratch/watcher"
  exercise_watcher emulated_jarvis watch --data "$scratch/watcher"
}
