# shellcheck shell=bash
# Sourced by test.sh: installs what the tests need, and skips what is already installed.
: "${level:?}"

install_debian_packages() {
  local package missing=() as_root=()
  local needed=(chromium shellcheck procps openssh-server mosquitto mosquitto-clients sudo sqlite3
    libpocketsphinx3 pocketsphinx-en-us espeak-ng flite libopus0)
  # Starts faster than the full browser, but older Debian releases do not have it.
  if apt-cache show chromium-headless-shell >/dev/null 2>&1; then needed+=(chromium-headless-shell); fi
  if [[ $level != default ]]; then
    needed+=(fence-agents ansible python3-proxmoxer python3-requests)
    # RHVoice is in Debian's non-free component. Where that is not enabled, its tests are skipped.
    if apt-cache show librhvoice5 rhvoice-english >/dev/null 2>&1; then needed+=(librhvoice5 rhvoice-english); fi
  fi

  for package in "${needed[@]}"; do
    dpkg -s "$package" >/dev/null 2>&1 || missing+=("$package")
  done
  ((${#missing[@]})) || return 0

  if ! command -v apt-get >/dev/null || { ((EUID != 0)) && ! sudo -n true 2>/dev/null; }; then
    echo "Packages are missing. Run this as root: apt-get install ${missing[*]}"
    return 1
  fi
  if ((EUID != 0)); then as_root=(sudo -n); fi
  "${as_root[@]}" apt-get update -qq || true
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
  npm_install web && npm_install models || return 1
  if [[ $level != default ]]; then npm_install tests/McpHost; fi
}
