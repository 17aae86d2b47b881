#!/usr/bin/env bash
# Completes a folder of release files: adds install.sh and SHA256SUMS and, with a key, the signatures and the apt index.
set -euo pipefail
# shellcheck source=packaging/common.sh
source "$(dirname "${BASH_SOURCE[0]}")/common.sh"

usage() {
  cat <<'USAGE'
Usage: packaging/sign.sh FOLDER
       packaging/sign.sh --check    only check the variables

  SIGNING_KEY   the fingerprint or user ID of a secret key in GnuPG. Without it, the release is unsigned.
  RELEASE_URL   the address that always serves the newest release's files. install.sh downloads from it and adds it to apt.
USAGE
}

key=${SIGNING_KEY:-}
url=${RELEASE_URL:-}
keyring=jarvis-keyring.gpg

# Sets $fingerprint.
check_variables() {
  [[ -n $key ]] || return 0
  [[ -z $url || $url =~ ^https?://[][A-Za-z0-9.:-]+(/[A-Za-z0-9._~%+/-]*)?$ ]] ||
    fail "RELEASE_URL must be an https:// or http:// address without credentials or a query" 2
  command -v gpg >/dev/null || fail "signing needs GnuPG: apt-get install gnupg"
  fingerprint=$(gpg --batch --with-colons --list-secret-keys -- "$key" 2>/dev/null |
    awk -F: '$1 == "fpr" && previous == "sec" { print $10 } { previous = $1 }') || true
  [[ $fingerprint =~ ^[0-9A-F]{40}$ ]] ||
    fail "SIGNING_KEY must match exactly one secret key; 'gpg --list-secret-keys' shows their fingerprints" 2
}

sign() {
  gpg --batch --quiet --yes --local-user "$fingerprint" --digest-algo SHA512 "$@" ||
    fail "GnuPG cannot sign with the key $fingerprint"
}

checksum_of() {
  sha256sum <"$1" | cut -d ' ' -f 1
}

# A flat repository: its index is beside the packages, so any host of plain files can serve it, also a GitHub release.
write_apt_index() {
  local package packages=(jarvis_*.deb)
  [[ -f ${packages[0]} ]] || fail "$folder has no Debian package; run the stage deb-amd64 first"
  for package in "${packages[@]}"; do
    dpkg-deb --field "$package"
    printf 'Filename: %s\nSize: %s\nSHA256: %s\n\n' "$package" "$(stat -L -c %s "$package")" "$(checksum_of "$package")"
  done >Packages
  sign --clearsign --output InRelease <<RELEASE
Origin: Jarvis
Label: Jarvis
Date: $(date --utc '+%a, %d %b %Y %T UTC')
Architectures: $(sed -n 's/^Architecture: //p' Packages | sort -u | paste -s -d ' ')
SHA256:
 $(checksum_of Packages) $(stat -c %s Packages) Packages
RELEASE
}

# The released installer is the trust anchor of everything that it downloads.
embed_in_installer() {
  sed -i "s|^  release_key='' release_url=''\$|  release_key='$(base64 --wrap 0 "$keyring")' release_url='${url%/}'|" install.sh
  ! cmp --silent install.sh "$repo/install.sh" || fail "install.sh has no line for the signing key"
}

write_checksums() {
  local list
  list=$(find -L . -maxdepth 1 -type f -printf '%P\0' | sort -z | xargs -0 sha256sum)
  echo "$list" >SHA256SUMS
}

# apt verifies with sqv from Debian 13 on, which refuses some keys that GnuPG accepts, such as those certified with SHA-1.
check_with_sqv() {
  command -v sqv >/dev/null || return 0
  sqv --keyring "$keyring" SHA256SUMS.asc SHA256SUMS >/dev/null ||
    fail "sqv refuses the key $fingerprint, and so would apt on Debian 13; use a new Ed25519 key"
}

case ${1:-} in
  -h | --help) usage && exit 0 ;;
  --check) check_variables && exit 0 ;;
esac
[[ $# == 1 && -d $1 ]] || { usage >&2 && exit 2; }
folder=$1
check_variables
cd "$folder"
rm -f SHA256SUMS SHA256SUMS.asc InRelease Packages "$keyring"
install -m 755 "$repo/install.sh" .

if [[ -z $key ]]; then
  write_checksums
  echo "    This release is unsigned and has no apt repository, because SIGNING_KEY is not set."
  exit 0
fi

gpg --batch --export-options export-minimal --export "$fingerprint" >"$keyring"
write_apt_index
embed_in_installer
write_checksums
sign --armor --detach-sign --output SHA256SUMS.asc SHA256SUMS
check_with_sqv
echo "    Signed SHA256SUMS and the apt repository with the key $fingerprint."
[[ -n $url ]] || echo "    RELEASE_URL is not set, so install.sh adds the repository only with --repository URL."
