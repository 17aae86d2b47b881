# shellcheck shell=bash
# Sourced by verify.sh: starts Jarvis inside $root and uses its API.
: "${root:?}" "${scratch:?}"

password=verify-the-release-files
url=https://localhost:5443
ca_file="$root/var/lib/jarvis/data/tls/ca.pem"
access_token=

# expect DESCRIPTION COMMAND...
expect() {
  local description=$1
  shift
  "$@" >"$scratch/output" 2>&1 || {
    tail -n 30 "$scratch/output" "$scratch/server.log" >&2 2>/dev/null || true
    fail "FAILED: $description"
  }
  echo "    ok: $description"
}

# eventually COMMAND...: retries for about a minute.
eventually() {
  local deadline=$((SECONDS + 60))
  until "$@"; do
    ((SECONDS < deadline)) || return 1
    sleep 0.5
  done
}

# as_user USER:GROUP COMMAND...: runs a command in the root without privileges.
as_user() {
  in_root "$root" setpriv --reuid "${1%:*}" --regid "${1#*:}" --clear-groups --no-new-privs env HOME=/var/lib/jarvis "${@:2}"
}

as_jarvis() {
  as_user jarvis:jarvis "$@"
}

# start_server USER:GROUP [VARIABLE=VALUE...] COMMAND...
start_server() {
  : >"$scratch/server.log"
  rm -f "$root/tmp/server.pid"
  # shellcheck disable=SC2016  # The inner shell expands these.
  as_user "$1" sh -c 'echo $$ >/tmp/server.pid && umask 077 && exec env "$@"' sh "${@:2}" >"$scratch/server.log" 2>&1 &
  server_job=$!
  expect "the server becomes ready" eventually api GET /api/health/ready
}

stop_server() {
  kill -TERM "$(<"$root/tmp/server.pid")"
  expect "SIGTERM stops the server with exit code 0" wait "$server_job"
}

# Runs the unit's command. A chroot has no systemd, so socat takes its place at the notification socket.
start_service() {
  local command
  read -ra command < <(cat "$root/usr/lib/systemd/system/jarvis.service" "$root"/etc/systemd/system/jarvis.service.d/*.conf 2>/dev/null |
    sed -n 's/^ExecStart=//p' | tail -n 1)
  # A relative name, because the path of a socket is limited to 107 characters.
  (cd "$root/run" && exec socat -u UNIX-RECV:notify,mode=666,unlink-early -) >"$scratch/notifications" &
  notification_listener=$!
  eventually test -S "$root/run/notify"
  start_server jarvis:jarvis NOTIFY_SOCKET=/run/notify WATCHDOG_USEC=4000000 "${command[@]}"
  expect "the server notifies systemd and sends keep-alives" eventually grep -q 'READY=1.*WATCHDOG=1' "$scratch/notifications"
}

stop_service() {
  stop_server
  kill "$notification_listener"
  wait "$notification_listener" || true
}

use_address() {
  url=$1
  access_token=
  [[ $url == https:* ]] || ca_file=/dev/null
}

# api METHOD PATH [JSON]: verifies the certificate against the server's own authority.
api() {
  curl --silent --show-error --fail-with-body --max-time 60 --noproxy '*' --cacert "$ca_file" --request "$1" \
    ${access_token:+--header "Authorization: Bearer $access_token"} ${3:+--json "$3"} "$url$2"
}

# api_on HOST: the server is ready at this address.
api_on() {
  url=https://$1:5443 api GET /api/health/ready
}

# api_matches JQ_CONDITION METHOD PATH [JSON]
api_matches() {
  local response
  response=$(api "${@:2}") && jq --exit-status "$1" <<<"$response" && return 0
  echo "$response"
  return 1
}

sign_in() {
  access_token=
  access_token=$(api POST /api/auth/login "{\"user\":\"admin\",\"password\":\"$password\"}" | jq --exit-status -r .accessToken)
}

serves_dashboard() {
  local page script
  page=$(api GET /) && script=$(grep -o -m 1 '/assets/[^" ]*\.js' <<<"$page") && api GET "${script%%$'\n'*}" >/dev/null
}

# What a new user does: opens the logged link, creates an account, adds the demo and runs an action.
use_demo() {
  local token
  expect "the dashboard is served" serves_dashboard
  expect "the log has the setup link" eventually grep -q '/setup#' "$scratch/server.log"
  token=$(sed -n 's:.*/setup#::p' "$scratch/server.log" | tail -n 1)
  expect "the link creates the administrator" \
    api POST /api/setup/admin "{\"token\":\"$token\",\"user\":\"admin\",\"password\":\"$password\"}"
  expect "the administrator signs in" sign_in
  expect "the demo cluster is added" api POST /api/demo '{"scenario":"homelab"}'
  expect "guest 100 appears" eventually api GET /api/clusters/demo/guests/100
  expect "create_snapshot completes" api_matches '.outcome == "completed"' \
    POST /api/tools/execute '{"tool":"create_snapshot","args":{"guest":100,"name":"verify"},"confirmed":true}'
  expect "the guest has the snapshot" eventually api_matches '[.. | .name?] | index("verify")' \
    GET /api/clusters/demo/guests/100/snapshots
}

# After use_demo and a restart.
expect_data_kept() {
  expect "the account still signs in" sign_in
  expect "the demo cluster is still there" eventually api GET /api/clusters/demo/guests/100
  expect "the audit log still has the action" api_matches '[.. | .tool?] | index("create_snapshot")' GET /api/audit
}
