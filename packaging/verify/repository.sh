# shellcheck shell=bash
# Sourced by verify.sh: signs the package with a throwaway key, and serves it on loopback to Debian 13's apt and sqv.
: "${root:?}" "${scratch:?}" "${deb:?}" "${version:?}" "${repo:?}"

release="$root/srv/release"
release_url=http://127.0.0.1:8000

# refuses PATTERN COMMAND...: the command fails, and its output matches.
refuses() {
  local output status=0
  output=$("${@:2}" 2>&1) || status=$?
  echo "$output"
  ((status != 0)) && grep -qE -- "$1" <<<"$output"
}

# sign_release KEY. It waits first, because the web server compares modification times in whole seconds.
sign_release() {
  sleep 1
  SIGNING_KEY=$1@example.test RELEASE_URL=$release_url "$repo/packaging/sign.sh" "$release"
}

# flip_byte FILE: changes a file but not its size. A second call restores it.
flip_byte() {
  perl -e 'open my $file, "+<", $ARGV[0] or die; seek $file, 100, 0; read $file, my $byte, 1; seek $file, 100, 0; print $file $byte ^ "\1"' "$1"
}

run_installer() {
  in_root "$root" env -C /srv/release bash /root/install.sh --yes
}

update_lists() {
  in_root "$root" apt-get update --error-on=any
}

# A chroot has no systemd, which install.sh requires.
add_systemd_stand_ins() {
  mkdir -p "$root/run/systemd/system"
  printf '#!/bin/sh\n' >"$root/usr/bin/systemctl"
  printf '#!/bin/sh\necho https://localhost:5443/setup#stand-in\n' >"$root/usr/bin/journalctl"
  chmod 755 "$root"/usr/bin/{systemctl,journalctl}
}

check_installer() {
  local package="$release/${deb##*/}"
  add_systemd_stand_ins
  expect "a release is signed with another key" sign_release stranger
  cp "$release/SHA256SUMS.asc" "$scratch/stranger.asc"
  cp -r "$release" "$root/srv/former"
  expect "the release is signed" sign_release publisher
  cp "$release/install.sh" "$root/root/"
  mv "$release/SHA256SUMS.asc" "$scratch/publisher.asc"
  expect "install.sh refuses a missing signature" refuses 'Cannot read the signature' run_installer
  cp "$scratch/stranger.asc" "$release/SHA256SUMS.asc"
  expect "install.sh refuses another key" refuses 'signed with another key' run_installer
  cp "$scratch/publisher.asc" "$release/SHA256SUMS.asc"
  flip_byte "$release/SHA256SUMS"
  expect "install.sh refuses a changed SHA256SUMS" refuses 'signature of SHA256SUMS is not valid' run_installer
  flip_byte "$release/SHA256SUMS"
  flip_byte "$package"
  expect "install.sh refuses a changed package" refuses 'Checksum mismatch' run_installer
  flip_byte "$package"
  expect "install.sh verifies, installs and adds the repository" prints "Get:.* $release_url +Packages" run_installer
  expect "the installer of a release with a former key does not bring that key back" \
    refuses 'earlier key was kept' in_root "$root" env -C /srv/former bash install.sh --yes
  expect "apt still accepts the repository" update_lists
  rm -r "$root/srv/former" "$root/run/systemd/system" "$root"/usr/bin/{systemctl,journalctl}
}

# Jarvis reads the time of the last refresh from this.
read_refresh_time() {
  stat -c %z "$root"/var/lib/apt/lists/127.0.0.1*_InRelease
}

# has_recommendations SUMMARIES: the recommendations about Jarvis's updates are this JSON array.
has_recommendations() {
  api_matches "[.items[] | select(.kind | startswith(\"jarvis-update\")) | select(.state != \"fixed\") | .summary] == $1" \
    GET '/api/findings?cluster=demo'
}

health_check_finds() {
  api POST /api/findings/round >/dev/null || true
  sleep 2
  has_recommendations "$1"
}

check_repository() {
  local key refreshed upgrade="$release/jarvis_$version+1_amd64.deb"
  fresh_root
  # Debian's mirrors cannot be reached from this network namespace.
  rm -f "$root"/etc/apt/sources.list "$root"/etc/apt/sources.list.d/*
  # Not in $scratch, because the path of the agent's socket is limited to 107 characters.
  GNUPGHOME=$(mktemp -d)
  export GNUPGHOME
  trap 'rm -rf "$GNUPGHOME"' EXIT
  for key in publisher stranger; do
    gpg --batch --quiet --passphrase '' --quick-generate-key "$key@example.test" ed25519 sign never
  done
  mkdir "$release"
  mv "$root/tmp/jarvis.deb" "$release/${deb##*/}"
  /usr/bin/python3 -m http.server --bind 127.0.0.1 --directory "$release" "${release_url##*:}" >"$scratch/http.log" 2>&1 &
  check_installer

  expect "the package is removed" in_root "$root" apt-get remove -y jarvis
  expect "apt installs it from the repository" prints "Get:.* $release_url +jarvis" install_package jarvis
  refreshed=$(read_refresh_time)
  expect "apt finds the repository unchanged" prints '^Hit:' update_lists
  expect "that counts as a refresh" test "$(read_refresh_time)" != "$refreshed"
  start_service
  use_demo

  build_upgrade
  rm "$release"/*.deb
  mv "$root/tmp/upgrade.deb" "$upgrade"
  refreshed=$(read_refresh_time)
  expect "a newer release is signed with another key" sign_release stranger
  expect "apt refuses another key" refuses 'Missing key' update_lists
  expect "the newer release is signed" sign_release publisher
  flip_byte "$release/Packages"
  expect "apt refuses a changed index" refuses 'Hash Sum mismatch' update_lists
  flip_byte "$release/Packages"
  expect "neither counts as a refresh" test "$(read_refresh_time)" = "$refreshed"
  expect "apt accepts the newer release" update_lists
  expect "Jarvis recommends the update" eventually health_check_finds "[\"Jarvis $version+1 is available.\"]"
  stop_service

  flip_byte "$upgrade"
  expect "apt refuses a changed package" refuses 'Hash Sum mismatch' install_package jarvis
  flip_byte "$upgrade"
  expect "apt upgrades the package" install_package jarvis
  expect "the new version is installed" prints '\+1$' in_root "$root" dpkg-query -W jarvis
  start_service
  expect_data_kept
  expect "the recommendation is gone" eventually has_recommendations '[]'
  stop_service
}
