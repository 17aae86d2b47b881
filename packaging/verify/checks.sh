# shellcheck shell=bash
# Sourced by verify.sh: one function per check.
: "${root:?}" "${scratch:?}" "${deb:?}" "${dist:?}" "${version:?}" "${repo:?}" "${prometheus:?}"

config=/etc/jarvis/jarvis.json

not() {
  ! "$@"
}

# prints PATTERN COMMAND...: the command succeeds, and its output matches.
prints() {
  local output status=0
  output=$("${@:2}" 2>&1) || status=$?
  echo "$output"
  ((status == 0)) && grep -qE -- "$1" <<<"$output"
}

fresh_root() {
  rm -rf --one-file-system "$root"
  cp -a "$scratch-base" "$root"
  cp "$deb" "$root/tmp/jarvis.deb"
  expect "the root has neither .NET nor Node" not in_root "$root" sh -c 'command -v dotnet || command -v node'
}

install_package() {
  in_root "$root" apt-get install -y --no-install-recommends "${1:-/tmp/jarvis.deb}"
}

# expect_complete_program COMMAND...: the command runs jarvis doctor.
expect_complete_program() {
  expect "doctor finds no failure" "$@"
  cp "$scratch/output" "$scratch/doctor"
  expect "doctor finds the dashboard and both models" \
    test "$(grep -cE '^OK +(Dashboard|Memory model|Voice activity model):' "$scratch/doctor")" = 3
}

check_files() {
  local arch runtime machine top
  expect "the checksums match" env -C "$dist" sha256sum --check --strict SHA256SUMS
  for arch in amd64:x64:x86-64 arm64:arm64:aarch64; do
    IFS=: read -r arch runtime machine <<<"$arch"
    [[ " ${ARCHITECTURES:-amd64 arm64} " == *" $arch "* ]] || continue
    top=jarvis-$version-linux-$runtime
    mkdir "$scratch/$arch"
    tar -xf "$dist/$top.tar.gz" -C "$scratch/$arch"
    expect "the $runtime archive has one top folder" test "$(ls -A "$scratch/$arch")" = "$top"
    file -b "$scratch/$arch/$top"/{jarvis,*.so} >"$scratch/binaries"
    expect "its native files are all $machine" not grep -v "$machine" "$scratch/binaries"
    expect "its SBOM names the runtime" jq --exit-status \
      "any(.components[]; .name == \"Microsoft.NETCore.App.Runtime.linux-$runtime\")" "$dist/$top.sbom.cdx.json"
    expect "lintian finds no error in the $arch package" \
      lintian --allow-root --fail-on error --tag-display-limit 0 "$dist/jarvis_${version}_$arch.deb"
    sed -n 's/^W: /      warning: /p' "$scratch/output"
  done
}

# Repacks the package with a higher version.
build_upgrade() {
  dpkg-deb --raw-extract "$deb" "$scratch/upgrade"
  sed -i 's/^Version: .*/&+1/' "$scratch/upgrade/DEBIAN/control"
  dpkg-deb -Znone --build "$scratch/upgrade" "$root/tmp/upgrade.deb" >/dev/null
}

check_deb() {
  local state="$root/var/lib/jarvis"
  fresh_root
  expect "the package installs" install_package
  expect "the service is enabled" test -L "$root/etc/systemd/system/multi-user.target.wants/jarvis.service"
  expect "only the service user can read the data" prints '^jarvis 700$' in_root "$root" stat -c '%U %a' /var/lib/jarvis/data
  start_service
  use_demo
  expect "the server responds on IPv4" api_on 127.0.0.1
  if [[ -n $(ip -6 address show dev lo) ]]; then expect "the server responds on IPv6" api_on '[::1]'; fi
  expect_complete_program as_jarvis jarvis doctor
  expect "doctor names the missing voice packages" grep -q 'apt-get install libpocketsphinx3' "$scratch/doctor"
  expect "a backup is created" as_jarvis jarvis backup /var/lib/jarvis/backups/manual.tar.gz
  stop_service

  sed -i 's/5443/6443/' "$root$config"
  use_address https://localhost:6443
  build_upgrade
  expect "the package upgrades" install_package /tmp/upgrade.deb
  expect "the new version is installed" prints '\+1$' in_root "$root" dpkg-query -W jarvis
  start_service
  expect_data_kept
  stop_service

  expect "the package is removed" in_root "$root" apt-get remove -y jarvis
  expect "the program is gone" test ! -e "$root/usr/lib/jarvis" -a ! -L "$root/usr/bin/jarvis"
  expect "the data and the configuration are kept" test -s "$state/data/jarvis.db" -a -s "$root$config"
  expect "the package installs again" install_package
  start_service
  expect_data_kept
  stop_service

  expect "the package is purged" in_root "$root" apt-get purge -y jarvis
  expect "the data and the configuration are gone" test ! -e "$state/data" -a ! -e "$root/etc/jarvis"
  expect "the service is no longer enabled" test ! -L "$root/etc/systemd/system/multi-user.target.wants/jarvis.service"
  expect "the backup is kept" test -s "$state/backups/manual.tar.gz"
  expect "its recovery key is kept" test -s "$state/recovery.key"
}

# example PAGE HEADING LANGUAGE: prints the first code block in that language below a heading of the manual.
example() {
  awk -v heading="## $2" -v fence='```'"$3" '
    copying && $0 == "```" { found = 1; exit }
    copying { print }
    /^## / { inside = $0 == heading }
    inside && $0 == fence { copying = 1 }
    END { exit !found }
  ' "$repo/docs/$1"
}

# run_example PAGE HEADING: runs the shell commands as root, except systemctl, which a chroot does not have.
run_example() {
  local commands
  commands=$(example "$1" "$2" sh) && in_root "$root" env -C /root HOME=/root bash -ec "systemctl() { :; }; $commands"
}

# prometheus_returns QUERY
prometheus_returns() {
  curl --silent --show-error --max-time 10 --noproxy '*' --data-urlencode "query=$1" http://127.0.0.1:9090/api/v1/query |
    jq --exit-status '.data.result | length > 0'
}

check_prometheus_example() {
  local folder="$scratch/prometheus" job
  mkdir "$folder"
  cp "$root/var/lib/jarvis/data/tls/ca.pem" "$folder/jarvis-ca.pem"
  api POST /api/keys '{"name":"prometheus","role":"viewer","ceiling":"green"}' | jq --exit-status -r .secret >"$folder/jarvis.key"
  expect "the metrics need a key from the network" prints '^401$' curl --silent --output /dev/null --write-out '%{http_code}' \
    --noproxy '*' --cacert "$folder/jarvis-ca.pem" "https://$example_address:5443/metrics"
  {
    echo 'global: {scrape_interval: 5s}'
    example guide/integrations.md "Scrape Jarvis" yaml | sed "s:/etc/prometheus:$folder:"
  } >"$folder/prometheus.yml"
  "$prometheus" --config.file "$folder/prometheus.yml" --storage.tsdb.path "$folder/data" \
    --web.listen-address 127.0.0.1:9090 >"$folder/log" 2>&1 &
  job=$!
  expect "Prometheus scrapes the guests with HTTPS and the key" eventually prometheus_returns 'jarvis_guest_up{vmid="100"} == 1'
  kill "$job"
}

check_examples() {
  # The manual's address for Jarvis. It exists only in this check's network namespace.
  example_address=192.168.1.20
  ip address add "$example_address/32" dev lo
  fresh_root
  expect "the package installs" install_package
  start_service
  use_demo
  expect "the setup link also has the IP address" grep -qF "https://$example_address:5443/setup#" "$scratch/server.log"
  check_prometheus_example

  expect "the backup example works" run_example guide/data.md "Back up"
  echo 'a passphrase for the example' >"$root/etc/jarvis/backup-passphrase"
  expect "the encryption example works" run_example guide/data.md "Encrypt a backup" <"$root/etc/jarvis/backup-passphrase"
  mkdir "$root/root/backups"
  expect "a backup to root's home fails" not as_jarvis jarvis backup /root/backups
  cp "$scratch/output" "$scratch/error"
  expect "the error names the permission" grep -q 'permission denied for user jarvis' "$scratch/error"
  stop_service
  expect "the restore example works" prints Restored run_example guide/data.md Restore

  # A file that names neither the data folder nor anything else of the package's.
  example guide/network.md "Use a reverse proxy" json | jq 'del(.Data)' >"$root$config"
  use_address http://localhost:5080
  start_service
  expect_data_kept
  stop_service
}

check_tar() {
  local program=/opt/jarvis-$version-linux-x64/jarvis
  fresh_root
  tar -xf "$dist/jarvis-$version-linux-x64.tar.gz" -C "$root/opt"
  install -d -o 1000 -g 1000 "$root/var/lib/jarvis"
  start_server 1000:1000 "$program" serve --listen 0.0.0.0:5443 --data /var/lib/jarvis/data
  use_demo
  expect_complete_program as_user 1000:1000 "$program" doctor --data /var/lib/jarvis/data
  stop_server
}

check_image() {
  local settings="$scratch/settings.json" user environment command health
  mkdir "$scratch/layout"
  tar -xf "$dist/jarvis-$version-amd64.oci.tar" -C "$scratch/layout"
  expect "the image unpacks" umoci raw unpack --image "$scratch/layout:$version" "$root"
  jq .config "$scratch/layout/$(jq -r '.[0].Config' "$scratch/layout/manifest.json")" >"$settings"
  expect "the image has a non-root user and one volume" \
    jq --exit-status '.User == "10001:10001" and (.Volumes | keys) == ["/var/lib/jarvis"]' "$settings"
  user=$(jq -r .User "$settings")
  mapfile -t environment < <(jq -r '.Env[]' "$settings")
  mapfile -t command < <(jq -r '.Entrypoint + .Cmd | .[]' "$settings")
  mapfile -t health < <(jq -r '.Healthcheck.Test[1:][]' "$settings")

  expect "the health check fails without a server" not as_user "$user" "${environment[@]}" "${health[@]}"
  start_server "$user" "${environment[@]}" Jarvis__Server__AllowedHosts__0=jarvis.lan "${command[@]}"
  use_demo
  expect "the setup link names the allowed host" grep -qF 'https://jarvis.lan:5443/setup#' "$scratch/server.log"
  expect "the health check passes" as_user "$user" "${environment[@]}" "${health[@]}"
  expect_complete_program as_user "$user" "${environment[@]}" jarvis doctor
  expect "the voice packages are installed" grep -qE '^OK +Voice packages' "$scratch/doctor"
  stop_server
}
