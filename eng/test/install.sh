# shellcheck shell=bash
# Sourced by test.sh: installs what the tests need, and skips what is already installed.

list_missing_debian_packages() {
  local package
  local needed=(chromium curl gnupg gpgv iproute2 shellcheck procps openssh-server mosquitto mosquitto-clients sudo sqlite3
    libpocketsphinx3 pocketsphinx-en-us espeak-ng flite libopus0)
  # Starts faster than the full browser, but older Debian releases do not have it.
  if apt-cache show chromium-headless-shell >/dev/null 2>&1; then needed+=(chromium-headless-shell); fi
  if includes_full_level; then
    needed+=(fence-agents ansible python3-proxmoxer python3-requests)
    needed+=(tigervnc-standalone-server tigervnc-tools xterm mmdebstrap)
    # RHVoice is in Debian's non-free component. Where that is not enabled, its tests are skipped.
    if apt-cache show librhvoice5 rhvoice-english >/dev/null 2>&1; then needed+=(librhvoice5 rhvoice-english); fi
  fi

  for package in "${needed[@]}"; do
    dpkg -s "$package" >/dev/null 2>&1 || echo "$package"
  done
}

install_debian_packages() {
  local missing as_root=()
  mapfile -t missing < <(list_missing_debian_packages)
  ((${#missing[@]})) || return 0

  if ! command -v apt-get >/dev/null || { ((EUID != 0)) && ! sudo -n true 2>/dev/null; }; then
    echo "Packages are missing. Run this as root: apt-get install ${missing[*]}"
    return 1
  fi
  if ((EUID != 0)); then as_root=(sudo -n); fi
  "${as_root[@]}" apt-get update -qq || true
  # A new machine has no package lists before the update, so the optional packages are known only now.
  mapfile -t missing < <(list_missing_debian_packages)
  "${as_root[@]}" env DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends "${missing[@]}"
}

# npm_install FOLDER: runs npm ci unless the manifest, the lock file and Node are unchanged since the last time.
npm_install() {
  local stamp="$1/node_modules/.installed" inputs
  inputs=$({ node --version && cat "$1/package.json" "$1/package-lock.json"; } | sha256sum)
  if [[ -f $stamp && $(<"$stamp") == "$inputs" ]]; then return 0; fi
  npm ci --prefix "$1" --prefer-offline --no-audit --no-fund --loglevel=error && echo "$inputs" >"$stamp"
}

install_npm_packages() {
  npm_install web && npm_install eng/openapi || return 1
  if includes_full_level; then npm_install tests/McpHost && npm_install tests/Tokenizer; fi
}

# Third-party programs that the --full level runs on loopback. A test whose program is missing is skipped with the reason.
test_tools="${XDG_CACHE_HOME:-$HOME/.cache}/jarvis-test-tools"

# install_conda_program PACKAGE PROGRAM VERSION [OTHER_PACKAGE...]: one environment each, because their libraries conflict.
install_conda_program() {
  [[ -x $test_tools/$1/bin/$2 ]] ||
    timeout 600 micromamba create --quiet --yes --prefix "$test_tools/$1" --override-channels -c conda-forge "$1=$3" "${@:4}"
}

# unpack_debian_program FOLDER PACKAGE PATH: unpacks one program instead of installing its package, which would start a service.
unpack_debian_program() {
  local folder="$test_tools/$1/bin" program=${3##*/}
  if [[ -x $folder/$program ]] || command -v "$program" >/dev/null; then return 0; fi
  mkdir -p "$folder"
  (cd "$folder" && timeout 600 apt-get download "$2" &&
    dpkg-deb --fsys-tarfile "$2"_*.deb | tar -x --strip-components=3 ".$3" &&
    rm "$2"_*.deb)
}

# Glewlwyd needs its modules, its schema and some libraries, so it is unpacked with the libraries that are not installed.
unpack_glewlwyd() {
  local folder="$test_tools/glewlwyd" package libraries
  if [[ -x $folder/bin/glewlwyd ]] || command -v glewlwyd >/dev/null; then return 0; fi
  mapfile -t libraries < <(apt-get --simulate --no-install-recommends install glewlwyd | awk '$1 == "Inst" && $2 ~ /^lib/ && $2 !~ /^libjs|-perl$/ { print $2 }')
  mkdir -p "$folder"
  (cd "$folder" && timeout 600 apt-get download glewlwyd glewlwyd-common "${libraries[@]}") || return 1
  for package in "$folder"/*.deb; do
    dpkg-deb --fsys-tarfile "$package" | tar -x -C "$folder" --strip-components=2 ./usr && rm "$package" || return 1
  done
}

# Podman, runc, BusyBox and OpenRC. ContainerGuest lays them over /usr in its own namespaces, so no service is installed.
unpack_container_programs() {
  local folder="$test_tools/containers" package libraries
  if ((EUID != 0)) || [[ -d $folder ]]; then return 0; fi
  mapfile -t libraries < <(apt-get --simulate --no-install-recommends install podman runc | awk '$1 == "Inst" && $2 ~ /^lib/ { print $2 }')
  rm -rf "$folder.partial"
  mkdir -p "$folder.partial"/usr/{bin,lib,sbin}
  ln -s usr/bin usr/lib usr/sbin "$folder.partial"
  (cd "$folder.partial" && timeout 600 apt-get download podman runc conmon containernetworking-plugins busybox-static \
    openrc librc1 libeinfo1 "${libraries[@]}") || return 1
  for package in "$folder.partial"/*.deb; do
    dpkg-deb --fsys-tarfile "$package" | tar -x --keep-directory-symlink -C "$folder.partial" && rm "$package" || return 1
  done
  mv "$folder.partial" "$folder"
}

# dnf, rpm and podman-compose, which the guest update tests copy into a ContainerGuest.
unpack_update_programs() {
  local folder="$test_tools/update-programs" package packages
  if ((EUID != 0)) || [[ -d $folder ]]; then return 0; fi
  mapfile -t packages < <(apt-get --simulate --no-install-recommends install dnf rpm createrepo-c | awk '$1 == "Inst" { print $2 }')
  rm -rf "$folder.partial"
  mkdir -p "$folder.partial"/usr/{bin,lib,sbin}
  ln -s usr/bin usr/lib usr/sbin "$folder.partial"
  (cd "$folder.partial" && timeout 600 apt-get download podman-compose python3-dotenv python3-yaml "${packages[@]}") || return 1
  for package in "$folder.partial"/*.deb; do
    dpkg-deb --fsys-tarfile "$package" | tar -x --keep-directory-symlink -C "$folder.partial" && rm "$package" || return 1
  done
  mv "$folder.partial" "$folder"
}

# unpack_nut FOLDER PACKAGE PROGRAM...: programs of NUT with their libraries. Installing the package would enable its services.
unpack_nut() {
  local folder="$test_tools/$1" name=$2 package program libraries
  shift 2
  if [[ -d $folder ]]; then return 0; fi
  mapfile -t libraries < <(apt-get --simulate --no-install-recommends install "$name" | awk '$1 == "Inst" && $2 ~ /^lib/ { print $2 }')
  rm -rf "$folder.partial"
  mkdir -p "$folder.partial"/{bin,lib,unpacked}
  (cd "$folder.partial/unpacked" && timeout 600 apt-get download "$name" "${libraries[@]}") || return 1
  for package in "$folder.partial"/unpacked/*.deb; do
    dpkg-deb --fsys-tarfile "$package" | tar -x -C "$folder.partial/unpacked" || return 1
  done
  for program in "$@"; do
    # The programs in sbin are only wrapper scripts.
    find "$folder.partial/unpacked" -type f -path "*/lib*/nut/$program" -exec cp {} "$folder.partial/bin" \;
    [[ -x $folder.partial/bin/$program ]] || return 1
  done
  find "$folder.partial/unpacked" -name 'lib*.so*' -exec cp -P {} "$folder.partial/lib" \;
  rm -rf "$folder.partial/unpacked"
  mv "$folder.partial" "$folder"
}

# Installing ifupdown2 would take over this machine's network, so NetworkNode lays it over /usr in its own namespaces.
unpack_ifupdown2() {
  local folder="$test_tools/ifupdown2"
  if ((EUID != 0)) || [[ -d $folder ]]; then return 0; fi
  rm -rf "$folder.partial"
  mkdir -p "$folder.partial"
  (cd "$folder.partial" && timeout 600 apt-get download ifupdown2 && dpkg-deb -x ifupdown2_*.deb . && rm ifupdown2_*.deb) &&
    mv "$folder.partial" "$folder"
}

# A minimal Debian system. The package update tests run apt, dpkg and sudo in copies of it, which needs root.
install_debian_root() {
  local root="$test_tools/debian-root"
  if ((EUID != 0)) || [[ -d $root ]]; then return 0; fi
  rm -rf --one-file-system "$root.partial"
  mkdir -p "$test_tools"
  timeout 600 unshare --mount mmdebstrap --quiet --variant=apt --include=mount,openssh-server,procps,sudo \
    bookworm "$root.partial" "${DEBIAN_MIRROR:-http://deb.debian.org/debian}" && mv "$root.partial" "$root"
}

install_debian_programs() {
  local promtool=prometheus
  if apt-cache show promtool >/dev/null 2>&1; then promtool='promtool'; fi
  unpack_debian_program prometheus "$promtool" /usr/bin/promtool || echo "Cannot install promtool; its test will be skipped."
  unpack_debian_program nginx nginx /usr/sbin/nginx || echo "Cannot install nginx; its tests will be skipped."
  unpack_debian_program caddy caddy /usr/bin/caddy || echo "Cannot install Caddy; its test will be skipped."
  unpack_glewlwyd || echo "Cannot install Glewlwyd; its tests will be skipped."
  unpack_container_programs || echo "Cannot install Podman; the tests of apps in real containers will be skipped."
  unpack_debian_program docker-registry docker-registry /usr/bin/docker-registry || echo "Cannot install docker-registry; the tests of image updates will be skipped."
  unpack_update_programs || echo "Cannot install dnf and podman-compose; their tests will be skipped."
  unpack_nut nut nut-server upsd dummy-ups || echo "Cannot install NUT; the tests against a real UPS server will be skipped."
  unpack_nut nut-client nut-client upsmon || echo "Cannot install upsmon; the comparison with it will be skipped."
  unpack_ifupdown2 || echo "Cannot unpack ifupdown2; the tests of reverting a node's network will be skipped."
  install_debian_root || echo "Cannot create a Debian root; the package update tests will be skipped."
}

install_test_tools() {
  if command -v apt-get >/dev/null; then install_debian_programs; fi
  if ! command -v micromamba >/dev/null; then
    echo "micromamba is not installed; the tests against llama.cpp, Ollama, LiteLLM, whisper.cpp, ntfy and Traefik, and actionlint, need it or those programs on PATH."
    return 0
  fi
  install_conda_program llama.cpp llama-server '9222=cpu_*' || echo "Cannot install llama.cpp; its test will be skipped."
  install_conda_program ollama ollama '0.24.0=cpu_*' || echo "Cannot install Ollama; its test will be skipped."
  # The package does not depend on what its proxy needs.
  install_conda_program litellm litellm 1.82.6 apscheduler backoff boto3 cryptography email-validator fastapi orjson pyjwt \
    python-multipart pyyaml rich uvicorn uvloop websockets || echo "Cannot install LiteLLM; its tests will be skipped."
  install_conda_program whisper.cpp whisper-server 1.8.3 || echo "Cannot install whisper.cpp; its test will be skipped."
  command -v docker >/dev/null || install_conda_program docker-cli docker 29.5.2 || echo "Cannot install the Docker CLI; its tests will be skipped."
  install_conda_program docker-compose docker-compose 5.5.1 || echo "Cannot install Docker Compose; its test will be skipped."
  install_conda_program ntfy ntfy 2.21.0 || echo "Cannot install ntfy; its test will be skipped."
  install_conda_program traefik traefik 3.7.1 || echo "Cannot install Traefik; its test will be skipped."
  install_conda_program actionlint actionlint 1.7.12 || echo "Cannot install actionlint; the workflows will not be checked."
}

install_programs() {
  # Tests skip what is not installed, and a later run must not count that as a pass.
  step "Debian packages" install_debian_packages || use_temporary_records
  if includes_full_level; then step "third-party tools" install_test_tools || true; fi
}
