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
  repository sign with a throwaway key; install and upgrade with install.sh and apt; refuse changed files
  examples   run the examples of docs/guide/data.md and docs/guide/integrations.md on the package
  tar        run the demo from the archive
  image      run the demo from the image's root file system
  watcher    pair the package as a watcher, restart and kill the server, revoke the watcher
  arm64      the same with the arm64 package's program under qemu-user

After a build without the arm64 stages, set ARCHITECTURES=amd64.
USAGE
}

deb="$dist/jarvis_${version}_amd64.deb"
scratch="$work/verify"
root="$scratch/root"
prometheus="$work/prometheus/usr/bin/prometheus"
arm64_libraries="$work/arm64-libraries"
# shellcheck source=packaging/verify/server.sh
source "$repo/packaging/verify/server.sh"
# shellcheck source=packaging/verify/checks.sh
source "$repo/packaging/verify/checks.sh"
# shellcheck source=packaging/verify/watcher.sh
source "$repo/packaging/verify/watcher.sh"
# shellcheck source=packaging/verify/repository.sh
source "$repo/packaging/verify/repository.sh"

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

# Unpacks Debian's arm64 libraries for qemu-user. No arm64 program runs here, so binfmt_misc is not needed.
prepare_arm64_libraries() {
  local partial="$arm64_libraries.partial" package
  need_packages qemu-user
  [[ ! -d $arm64_libraries ]] || return 0
  need_packages debootstrap debian-archive-keyring
  step "Downloading Debian's arm64 libraries"
  rm -rf --one-file-system "$partial" "$partial-download"
  logged arm64-libraries debootstrap --download-only --variant=minbase --arch=arm64 --include=libssl3t64,libstdc++6 \
    "$debian_suite" "$partial-download" "$debian_mirror"
  mkdir -p "$partial"
  for package in "$partial-download"/var/cache/apt/archives/{lib,zlib}*.deb; do
    dpkg-deb --extract "$package" "$partial"
  done
  [[ -e $partial/lib ]] || ln -s usr/lib "$partial/lib"
  rm -rf --one-file-system "$partial-download"
  mv "$partial" "$arm64_libraries"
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
if ((${#checks[@]} == 0)); then
  checks=(files deb repository examples tar image watcher)
  if [[ " ${ARCHITECTURES:-amd64 arm64} " == *" arm64 "* ]]; then checks+=(arm64); fi
fi
for check in "${checks[@]}"; do
  case $check in
    -h | --help) usage && exit 0 ;;
    files | deb | repository | examples | tar | image | watcher | arm64) ;;
    *) usage >&2 && fail "unknown check '$check'" 2 ;;
  esac
done
[[ -f $deb ]] || fail "$deb does not exist; run 'make dist' first"
if ((EUID != 0)); then
  as_root env "ARCHITECTURES=${ARCHITECTURES:-}" "$repo/packaging/verify.sh" "$@"
  exit
fi

need_packages curl file gnupg iproute2 jq lintian python3 socat umoci
prepare_root
if [[ " ${checks[*]} " == *" examples "* ]]; then prepare_prometheus; fi
if [[ " ${checks[*]} " == *" arm64 "* ]]; then prepare_arm64_libraries; fi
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
