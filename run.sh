#!/usr/bin/env bash
# Builds anything that is out of date and starts Jarvis. Requires only the .NET SDK and Node.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)

usage() {
  cat <<'USAGE'
Usage: ./run.sh [options]

The first start without options adds a simulated cluster, which stays until you remove it in the dashboard.
It is not added if the environment configures clusters (Jarvis__Clusters__0__Key).

  --port N             port (default 5080)
  --listen ADDRESS     ADDRESS or ADDRESS:PORT to listen on (default 127.0.0.1); non-loopback
                       addresses use TLS with a certificate from the built-in CA
  --behind-proxy CIDR  network of a reverse proxy that terminates TLS, such as 10.0.0.5/32; repeatable
  --data DIR           data folder (default ./data)
  --setup              print a setup link instead of adding a simulated cluster and generating a password
  --scenario NAME      simulated cluster for this run only: homelab, three-nodes or fleet
  --cluster URL        monitor a real cluster; repeat for more nodes of the same cluster
  --token-file FILE    file with the API token, USER@REALM!NAME=SECRET (with --cluster)
  --fingerprint HEX    SHA-256 fingerprint of a node's certificate; repeat for more nodes. Omit it
                       only if a public CA signed the certificates.
  --no-build           start the last build without rebuilding
  -h, --help           show this help
USAGE
}

fail() {
  echo "run.sh: $1" >&2
  exit "${2:-1}"
}

misuse() {
  echo "run.sh: $1" >&2
  echo >&2
  usage >&2
  exit 2
}

port=
address=127.0.0.1
setup=
proxies=()
data="$PWD/data"
scenario=
token_file=
build=yes
clusters=()
fingerprints=()

while (($#)); do
  case $1 in
    -h | --help)
      usage
      exit 0
      ;;
    --no-build)
      build=no
      shift
      continue
      ;;
    --setup)
      setup=yes
      shift
      continue
      ;;
    --port | --listen | --behind-proxy | --data | --scenario | --cluster | --token-file | --fingerprint)
      [[ $# -ge 2 && -n $2 && $2 != --* ]] || misuse "$1 needs a value"
      ;;
    *) misuse "unknown option: $1" ;;
  esac
  case $1 in
    --port) port=$2 ;;
    --listen) address=$2 ;;
    --behind-proxy) proxies+=("$2") ;;
    --data) data=$2 ;;
    --scenario) scenario=$2 ;;
    --cluster) clusters+=("$2") ;;
    --token-file) token_file=$2 ;;
    --fingerprint) fingerprints+=("$2") ;;
  esac
  shift 2
done

# ADDRESS, ADDRESS:PORT, [ADDRESS]:PORT or an IPv6 address without brackets
if [[ $address =~ ^\[([0-9A-Fa-f:.]+)\](:(.*))?$ ]]; then
  listen_port=${BASH_REMATCH[3]}
  address=${BASH_REMATCH[1]}
elif [[ $address =~ ^([^:]*):([^:]*)$ ]]; then
  listen_port=${BASH_REMATCH[2]}
  address=${BASH_REMATCH[1]}
else
  listen_port=
fi
[[ -z $listen_port || -z $port ]] || misuse "--listen already includes a port; omit --port"
port=${listen_port:-${port:-5080}}
[[ $address == localhost || $address =~ ^[0-9]{1,3}(\.[0-9]{1,3}){3}$ || $address =~ ^[0-9A-Fa-f]*:[0-9A-Fa-f:.]+$ ]] \
  || misuse "--listen must be an IP address with an optional port, such as 0.0.0.0:5443, not '$address'"
for network in "${proxies[@]+"${proxies[@]}"}"; do
  [[ $network =~ ^[0-9A-Fa-f:.]+/[0-9]{1,3}$ ]] || misuse "--behind-proxy must look like 10.0.0.5/32, not '$network'"
done
if ! [[ $port =~ ^[0-9]{1,5}$ ]] || ((10#$port < 1 || 10#$port > 65535)); then
  misuse "--port must be a number from 1 to 65535, not '$port'"
fi
case $scenario in
  '' | homelab | three-nodes | fleet) ;;
  *) misuse "--scenario must be homelab, three-nodes or fleet, not '$scenario'" ;;
esac
[[ -z $setup || -z $scenario ]] || misuse "--setup cannot be combined with --scenario"
if ((${#clusters[@]})); then
  [[ -z $scenario ]] || misuse "--scenario cannot be combined with --cluster"
  [[ -n $token_file ]] || misuse "--cluster needs --token-file"
  [[ -r $token_file ]] || fail "cannot read the token file $token_file"
  # The server parses addresses and fingerprints. These checks only catch obvious mistakes before the build.
  for url in "${clusters[@]}"; do
    [[ $url != *://* || $url == *[Hh][Tt][Tt][Pp][Ss]://* ]] || misuse "--cluster must look like https://host:8006, not '$url'"
  done
  for print in "${fingerprints[@]+"${fingerprints[@]}"}"; do
    bare=${print//[: -]/}
    [[ $bare =~ [0-9A-Fa-f]{64} ]] || misuse "--fingerprint must be 64 hexadecimal digits (colons are fine), not '$print'"
  done
else
  [[ -z $token_file ]] || misuse "--token-file needs --cluster"
  ((${#fingerprints[@]} == 0)) || misuse "--fingerprint needs --cluster"
fi

# Prerequisites
command -v dotnet >/dev/null || fail "the .NET SDK 10 is not installed: https://dotnet.microsoft.com/download/dotnet/10.0"
(cd "$root" && dotnet --version) >/dev/null 2>&1 || fail "the .NET SDK $(sed -n 's/.*"version": "\([^"]*\)".*/\1/p' "$root/global.json") or a later feature band is required; installed: $(dotnet --list-sdks | tr '\n' ' ')"
if [[ $build == yes ]]; then
  command -v node >/dev/null || fail "Node 20.19+ (20.x) or 22.12+ is not installed: https://nodejs.org/"
  command -v npm >/dev/null || fail "npm is not installed; it comes with Node: https://nodejs.org/"
  node=$(node --version)
  node=${node#v}
  IFS=. read -r major minor _ <<<"$node"
  ((major == 20 && minor >= 19 || major == 22 && minor >= 12 || major > 22)) || fail "Node 20.19+ (20.x) or 22.12+ is required, but found $(node --version)"
fi

# Build
web="$root/web"
server="$root/artifacts/bin/Server/release/Jarvis.Server"

if [[ $build == yes ]]; then
  # shellcheck source=eng/run-build.sh
  source "$root/eng/run-build.sh"
  build_checkout
fi
[[ -x $server ]] || fail "the server is not built yet; run ./run.sh once without --no-build"
[[ -f $web/dist/index.html ]] || fail "the web UI is not built yet; run ./run.sh once without --no-build"

# First sign-in
(umask 077 && mkdir -p "$data")
data=$(cd "$data" && pwd)
password_file=${JARVIS_ADMIN_PASSWORD_FILE:-$data/admin-password}
generated_password=
if [[ -n ${JARVIS_ADMIN_PASSWORD_FILE:-} ]]; then
  [[ -s $password_file ]] || fail "the password file $password_file is missing or empty"
elif [[ -n $setup || -n ${Jarvis__Auth__AdminPasswordFile:-} ]]; then
  password_file=
elif [[ ! -s $password_file && (-f $data/jarvis.db || -f $data/inventory || -f $data/events.key) ]]; then
  # This data folder is already set up. A generated password would add an unwanted way to sign in.
  password_file=
elif [[ ! -s $password_file ]]; then
  generated_password=$(head -c 512 /dev/urandom | LC_ALL=C tr -dc 'A-HJ-NP-Za-km-z2-9')
  generated_password=${generated_password:0:20}
  ((${#generated_password} == 20)) || fail "could not generate a password"
  (umask 077 && printf '%s\n' "$generated_password" >"$password_file")
fi

# Start
# The address to probe: loopback for a wildcard address, otherwise the listen address itself.
case $address in
  0.0.0.0 | localhost) here=127.0.0.1 ;;
  ::) here=::1 ;;
  *) here=$address ;;
esac
shown=$here
case $address in 0.0.0.0 | ::) shown=$(uname -n) ;; esac
[[ $shown != *:* ]] || shown="[$shown]"
scheme=http
if [[ -n ${Jarvis__Tls__CertificateFile:-} ]] || { [[ $address != 127.* && $address != ::1 && $address != localhost ]] && ((${#proxies[@]} == 0)); }; then scheme=https; fi

port_in_use() { (exec 3<>"/dev/tcp/$here/$port") 2>/dev/null; }

# The probe uses plain HTTP, so a running server returns 400 on a TLS port, and may return 403 behind a proxy.
ready() (
  exec 3<>"/dev/tcp/$here/$port" || exit 1
  printf 'GET /api/health/ready HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n' >&3
  IFS= read -r -t 5 status <&3
  [[ $status == *" 200 "* || $scheme == https && $status == *" 400 "* || ${#proxies[@]} -gt 0 && $status == *" 403 "* ]]
) 2>/dev/null

! port_in_use || fail "port $port is in use; choose another with --port"

if [[ -n $password_file ]]; then export JARVIS_ADMIN_PASSWORD_FILE=$password_file; fi
export Jarvis__Web__Root="$web/dist"
if ((${#clusters[@]})); then
  export Jarvis__Clusters__0__Key=main
  Jarvis__Clusters__0__TokenFile=$(cd "$(dirname "$token_file")" && pwd)/$(basename "$token_file")
  export Jarvis__Clusters__0__TokenFile
  for i in "${!clusters[@]}"; do export "Jarvis__Clusters__0__Endpoints__$i=${clusters[i]%/}"; done
  for i in "${!fingerprints[@]}"; do export "Jarvis__Clusters__0__Fingerprints__$i=${fingerprints[i]}"; done
elif [[ -n $scenario ]]; then
  export Jarvis__Demo__Scenario=$scenario
elif [[ -z $setup && -z ${Jarvis__Clusters__0__Key:-} && ! -f $data/jarvis.db ]]; then
  # Saved like a cluster added in the dashboard, so it persists across restarts until a user removes it.
  scenario=homelab
  export Jarvis__Demo__First=$scenario
fi

# Terminals on simulated nodes run in a sandbox on this machine, or in a real shell if namespaces are unavailable.
# They are therefore enabled only on loopback.
if ((${#proxies[@]} == 0 && ${#clusters[@]} == 0)); then
  case $address in
    127.* | ::1 | localhost) export Jarvis__Demo__Terminals=${Jarvis__Demo__Terminals:-true} ;;
  esac
fi

server_pid=
# shellcheck disable=SC2317  # called by the traps
stop() {
  trap '' INT TERM
  if [[ -n $server_pid ]]; then
    kill -TERM "$server_pid" 2>/dev/null || true
    wait "$server_pid" 2>/dev/null || true
  fi
}
trap 'stop; exit 0' INT TERM
trap stop EXIT

arguments=(--Server:Address "$address" --Server:Port "$port" --Data:Folder "$data")
if ((${#proxies[@]})); then
  arguments+=(--behind-proxy "$(IFS=, && echo "${proxies[*]}")")
fi
echo "Starting Jarvis…"
"$root/jarvis" serve "${arguments[@]}" &
server_pid=$!

for ((tries = 0; tries < 300; tries++)); do
  ready && break
  if ! kill -0 "$server_pid" 2>/dev/null; then
    code=0
    wait "$server_pid" || code=$?
    server_pid=
    fail "the server exited during startup (exit code $code); see its output above" "${code/#0/1}"
  fi
  sleep 0.2
done
((tries < 300)) || fail "the server is not ready after a minute; see its output above"

echo
if ((${#proxies[@]})); then
  echo "  Jarvis is ready. Point the reverse proxy at http://$shown:$port"
else
  echo "  Jarvis is ready at $scheme://$shown:$port"
fi
if [[ $scheme == https && -z ${Jarvis__Tls__CertificateFile:-} ]]; then echo "  Install $data/tls/ca.pem on client devices to trust this server; its fingerprint is shown above"; fi
if [[ -n $generated_password ]]; then
  echo "  Sign in as admin with $generated_password   (shown once; stored in $password_file)"
elif [[ -n $password_file ]]; then
  echo "  Sign in as admin; the initial password is in $password_file"
else
  echo "  Sign in, or open the setup link above if no account exists yet"
fi
if ((${#clusters[@]})); then
  echo "  Monitoring ${clusters[*]}"
elif [[ -n $scenario ]]; then
  echo "  Showing the simulated cluster '$scenario'"
elif [[ -n ${Jarvis__Clusters__0__Key:-} ]]; then
  echo "  Monitoring the clusters configured in the environment"
else
  echo "  Monitoring the clusters added in the dashboard"
fi
echo "  Press Ctrl-C to stop."
echo

code=0
wait "$server_pid" || code=$?
server_pid=
exit "$code"
