#!/usr/bin/env bash
# Tests the release files in artifacts/dist the way a user installs them, in a fresh Debian root without .NET or Node.
set -euo pipefail
# shellcheck source=packaging/common.sh
source "$(dirname "${BASH_SOURCE[0]}")/common.sh"

usage() {
  cat <<'USAGE'
Usage: packaging/verify.sh [CHECK...]

Without a check, runs all of them. Needs root or sudo, and an amd64 machine.

  files      checksums, the architecture of each archive and package, and lintian
  deb        install, set up the demo, run an action, upgrade, remove, reinstall, purge
  examples   run the examples of docs/backup.md and docs/prometheus.md on the package
  adoption   install over installations that were made by hand
  tar        run the demo from the archive
  image      run the demo from the image's root file system

After a build without the arm64 stages, set ARCHITECTURES=amd64.
USAGE
}

deb="$dist/jarvis_${version}_amd64.deb"
scratch="$work/verify"
root="$scratch/root"
prometheus="$work/prometheus/usr/bin/prometheus"
# shellcheck source=packaging/verify/server.sh
source "$repo/packaging/verify/server.sh"
# shellcheck source=packaging/verify/checks.sh
source "$repo/packaging/verify/checks.sh"

# A fresh root with the package's dependencies, but not its recommendations. Only this step uses the network.
prepare_root() {
  local key
  key=$(dpkg-deb --field "$deb" Depends)
  [[ ! -f $scratch-base.key || $(<"$scratch-base.key") != "$key" ]] || return 0
  ensure_debian_root
  step "Installing the package's dependencies in a fresh root"
  rm -rf --one-file-system "$scratch-base" "$scratch-base.key"
  cp -a "$work/debian-root" "$scratch-base"
  logged verify-update in_root_online "$scratch-base" apt-get update
  logged verify-dependencies in_root_online "$scratch-base" apt-get satisfy -y --no-install-recommends "$key"
  echo "$key" >"$scratch-base.key"
}

# Unpacks Prometheus instead of installing its package, which would start a service.
prepare_prometheus() {
  [[ ! -x $prometheus ]] || return 0
  rm -rf "$work/prometheus"
  mkdir -p "$work/prometheus"
  logged prometheus env -C "$work/prometheus" apt-get download prometheus
  dpkg-deb --extract "$work"/prometheus/prometheus_*.deb "$work/prometheus"
}

# Each check runs in its own namespaces: it has only a loopback interface, and its processes end with it.
if [[ ${1:-} == --isolated ]]; then
  ip link set lo up
  rm -rf --one-file-system "$scratch"
  mkdir -p "$scratch"
  "check_$2"
  exit 0
fi

checks=("$@")
((${#checks[@]})) || checks=(files deb examples adoption tar image)
for check in "${checks[@]}"; do
  case $check in
    -h | --help) usage && exit 0 ;;
    files | deb | examples | adoption | tar | image) ;;
    *) usage >&2 && fail "unknown check '$check'" 2 ;;
  esac
done
[[ -f $deb ]] || fail "$deb does not exist; run 'make dist' first"
if ((EUID != 0)); then
  as_root env "ARCHITECTURES=${ARCHITECTURES:-}" "$repo/packaging/verify.sh" "$@"
  exit
fi

need_packages curl file iproute2 jq lintian socat umoci
prepare_root
if [[ " ${checks[*]} " == *" examples "* ]]; then prepare_prometheus; fi
failed=0
for check in "${checks[@]}"; do
  step "Checking $check"
  started=$SECONDS
  unshare --net --pid --mount-proc --fork --kill-child "$repo/packaging/verify.sh" --isolated "$check" || failed=$((failed + 1))
  echo "    $check took $((SECONDS - started)) s"
done
((failed > 0)) || rm -rf --one-file-system "$scratch"
echo "$((${#checks[@]} - failed)) passed, $failed failed"
((failed == 0))
