#!/usr/bin/env bash
# Installs or upgrades Jarvis: in a container on a Proxmox VE node, or directly on Debian. See docs/guide/install.md.
# Only the last line runs anything, so a download that was cut off does nothing.
# shellcheck disable=SC2016 # Perl and dpkg-query expand the variables in single quotes.

usage() {
  cat <<'TEXT'
Usage: install.sh [OPTION]...

On a Proxmox VE node, installs Jarvis in a new unprivileged container and connects the cluster.
On Debian, installs only the package. Run it again to upgrade.

  --package FILE|URL       jarvis_VERSION_ARCH.deb (default: the only one in the current directory, or else the
                           newest in the repository)
  --sha256 HEX             trust this checksum of the package, instead of SHA256SUMS and its signature
  --key FILE               the publisher's public key (default: the one that a signed release's install.sh carries)
  --repository URL         the apt repository to add (default: the one that a signed release's install.sh carries)
  --no-repository          do not add the repository to apt
  --dry-run                verify the package and show the plan, but change nothing
  -y, --yes                do not ask for confirmation
  -h, --help               show this help

On Proxmox VE:
  --mode monitor|manage    the API token's access level (default: monitor)
  --ssh, --no-ssh          set up SSH to all nodes, which amounts to root access (default: ask; no with --yes)
  --token-name NAME        the name of the API token of jarvis@pve (default: jarvis)
  --ctid ID                the container to create or upgrade (default: the one tagged jarvis, or the next free ID)
  --hostname NAME          default: jarvis
  --storage NAME           storage for the root disk (default: the one with the most free space)
  --template-storage NAME  storage for the Debian template (default: the one with the most free space)
  --disk GIB               default: 8
  --memory MIB             default: 1024
  --cores N                default: 2
  --bridge NAME            default: vmbr0
  --vlan ID                default: none
  --ip ADDRESS/PREFIX      a static IPv4 address (default: dhcp)
  --gateway ADDRESS        required with a static address
TEXT
}

set_defaults() {
  readonly API_USER=jarvis@pve CONFIG_FILE=/etc/jarvis/jarvis.json TOKEN_FILE=/etc/jarvis/cluster.token
  readonly COMMAND_TIMEOUT=1800 MAX_PACKAGE_BYTES=1073741824 MAX_CHECKSUM_BYTES=1048576 WAIT_SECONDS=60
  readonly APT_SOURCE=/etc/apt/sources.list.d/jarvis.sources APT_KEYRING=/etc/apt/keyrings/jarvis-keyring.gpg
  readonly APT_SCHEDULE=/etc/apt/apt.conf.d/10jarvis-update-lists
  # packaging/sign.sh fills in this line for a signed release. The key is in Base64.
  release_key='' release_url=''
  key_file='' keyring='' repository='' with_repository=true repository_change='' repository_failed=false
  package='' checksum='' dry_run=false assume_yes=false with_ssh=''
  mode=monitor token_name=jarvis ctid='' ct_hostname=jarvis storage='' template_storage=''
  disk=8 memory=1024 cores=2 bridge=vmbr0 vlan='' ip=dhcp gateway=''
  container_options=() undo_commands=() work_dir='' installed_version='' failure_hint=''
  in_container=false container_created=false interruptible=true exit_reason=''
}

# Output and errors

step() { printf '\n==> %s\n' "$*"; }

warn() { printf 'install.sh: %s\n' "$*" >&2; }

fail() {
  warn "$@"
  exit 1
}

usage_error() {
  warn "$@"
  echo "Run install.sh --help for the options." >&2
  exit 2
}

# Options

parse_options() {
  local option value
  while (($#)); do
    option=$1
    shift
    if [[ $option == --*=* ]]; then
      [[ ! ${option%%=*} =~ ^--(yes|dry-run|ssh|no-ssh|no-repository)$ ]] || usage_error "${option%%=*} takes no value."
      set -- "${option#*=}" "$@"
      option=${option%%=*}
    fi
    value=${1:-}
    case $option in
      -h | --help) usage && exit 0 ;;
      -y | --yes) assume_yes=true && continue ;;
      --dry-run) dry_run=true && continue ;;
      --ssh) with_ssh=true && container_options+=("$option") && continue ;;
      --no-ssh) with_ssh=false && continue ;;
      --no-repository) with_repository=false && continue ;;
      --repository) repository=$value ;;
      --key) key_file=$value ;;
      --package) package=$value ;;
      --sha256) checksum=${value,,} ;;
      --mode) mode=$value ;;
      --token-name) token_name=$value ;;
      --ctid) ctid=$value ;;
      --hostname) ct_hostname=$value ;;
      --storage) storage=$value ;;
      --template-storage) template_storage=$value ;;
      --disk) disk=$value ;;
      --memory) memory=$value ;;
      --cores) cores=$value ;;
      --bridge) bridge=$value ;;
      --vlan) vlan=$value ;;
      --ip) ip=$value ;;
      --gateway) gateway=$value ;;
      *) usage_error "Unknown option '$option'." ;;
    esac
    [[ -n $value && $value != -* ]] || usage_error "$option needs a value."
    shift
    [[ $option =~ ^--(package|sha256|key|repository)$ ]] || container_options+=("$option")
  done
}

# require_format OPTION VALUE REGEX DESCRIPTION
require_format() {
  [[ -z $2 || $2 =~ ^($3)$ ]] || usage_error "$1 must be $4, not '$2'."
}

# require_range OPTION VALUE MIN MAX
require_range() {
  [[ -n $2 ]] || return 0
  if [[ ! $2 =~ ^[1-9][0-9]{0,8}$ ]] || (($2 < $3 || $2 > $4)); then
    usage_error "$1 must be a whole number from $3 to $4, not '$2'."
  fi
}

validate_options() {
  local octet='(25[0-5]|2[0-4][0-9]|1[0-9]{2}|[1-9]?[0-9])' label='[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?'
  local address="($octet\\.){3}$octet" name='[A-Za-z][A-Za-z0-9._-]{1,63}'
  require_format --sha256 "$checksum" '[0-9a-f]{64}' "64 hexadecimal digits"
  # The message does not quote the URL, which may contain a password.
  [[ -z $repository || $repository =~ ^https?://[][A-Za-z0-9.:-]+(/[A-Za-z0-9._~%+/-]*)?$ ]] ||
    usage_error "--repository must be an https:// or http:// address without credentials or a query."
  [[ -z $repository || -n $key_file$release_key ]] || usage_error "--repository needs the publisher's key. Add --key FILE."
  require_format --mode "$mode" 'monitor|manage' "monitor or manage"
  require_format --token-name "$token_name" "$name" "a letter followed by letters, digits, dots, dashes or underscores"
  require_format --hostname "$ct_hostname" "($label\\.)*$label" "a DNS name"
  require_format --storage "$storage" "$name" "a storage ID"
  require_format --template-storage "$template_storage" "$name" "a storage ID"
  require_format --bridge "$bridge" '[A-Za-z0-9._-]+' "an interface name"
  require_format --ip "$ip" "dhcp|$address/([89]|[12][0-9]|3[0-2])" "dhcp or an address such as 192.168.1.50/24"
  require_format --gateway "$gateway" "$address" "an IPv4 address"
  require_range --ctid "$ctid" 100 999999999
  require_range --disk "$disk" 4 65536
  require_range --memory "$memory" 512 4194304
  require_range --cores "$cores" 1 8192
  require_range --vlan "$vlan" 1 4094
  [[ $ip == dhcp || -n $gateway ]] || usage_error "A static --ip needs --gateway."
  [[ $ip != dhcp || -z $gateway ]] || usage_error "--gateway needs a static --ip."
}

# Running commands

require_commands() {
  local name
  for name in "$@"; do
    command -v "$name" >/dev/null || fail "Cannot find '$name' in PATH. Install it, or use a root login shell (su -)."
  done
}

# Each command has its own session, so it cannot take over the terminal and keep Ctrl-C from this script. The outer
# timeout has no limit: it stays with the terminal and passes its signals to the inner one, which signals the whole
# process group. Signalling only the command is not enough, because pct exec ignores SIGINT and forwards nothing.
with_timeout() {
  local relay=() status=0
  ! $interruptible || relay=(timeout --foreground 0)
  "${relay[@]}" setsid --wait timeout "$COMMAND_TIMEOUT" "$@" || status=$?
  if ((status == 124)); then
    warn "'${*:1:2}' did not finish within $((COMMAND_TIMEOUT / 60)) minutes."
  elif ((status > 128 && status < 160 && status != 130)); then
    warn "'${*:1:2}' was ended by SIG$(kill -l "$status")."
  fi
  return "$status"
}

# Commands get no standard input: when the script is piped into bash, that is the script itself.
run() { with_timeout "$@" </dev/null; }

# For short changes that would leave a lock or a half-created object if they were interrupted. Ctrl-C takes effect after.
run_to_end() { interruptible=false run "$@"; }

# Outlasts Ctrl-C, so that the writer can stop in order.
copy_output() (
  trap '' INT
  exec cat
)

# Runs a command with a pipe for each of its two outputs.
with_piped_output() { { "$@" 2>&1 >&3 3>&- | copy_output >&2; } 3>&1 | copy_output; }

# Runs a command where Jarvis is installed, with the caller's standard input.
pipe_to_target() {
  if $in_container; then
    # If any stream is a terminal, pct exec gives the command a pseudo-terminal and hangs it up as soon as the command
    # closes its outputs. Programs such as rm and dd do that just before they exit, and then die of SIGHUP at random.
    with_piped_output with_timeout pct exec "$ctid" -- env --chdir=/ -u TMPDIR PATH=/usr/sbin:/usr/bin:/sbin:/bin \
      LC_ALL=C.UTF-8 DEBIAN_FRONTEND=noninteractive "$@"
  else
    DEBIAN_FRONTEND=noninteractive with_timeout "$@"
  fi
}

on_target() { pipe_to_target "$@" </dev/null; }

# query EXPRESSION [ARGUMENT]...: prints a Perl expression's values, one per line. $json is the parsed standard input.
# Every Proxmox VE node has Perl, but not jq.
query() {
  local expression=$1
  shift
  perl -MJSON::PP -e 'my $json = decode_json(do { local $/; <STDIN> }); print "$_\n" for do { '"$expression"' }' -- "$@"
}

# retry SECONDS COMMAND...
retry() {
  local remaining=$1
  shift
  until "$@"; do
    ((remaining-- > 0)) || return 1
    sleep 1
  done
}

# Rollback

# create UNDO COMMAND...: runs a command that creates something. UNDO is split at spaces and runs if the installation
# fails later. It is registered first because the script can be interrupted after the command took effect.
create() {
  local status=0
  undo_commands+=("$1")
  shift
  run_to_end "$@" || status=$?
  # A command that refused created nothing, so whatever has that name is not ours to delete. 124 and above are
  # timeouts and signals.
  if ((status > 0 && status < 124 || status == 255)); then
    unset 'undo_commands[-1]'
  fi
  ((status == 0)) || fail "This command failed with exit code $status: $*"
}

# on_signal EXIT_CODE REASON
on_signal() {
  exit_reason=$2
  exit "$1"
}

# For a command without an error message of its own.
on_error() { exit_reason="A command in ${FUNCNAME[1]}, line ${BASH_LINENO[0]}, failed with exit code $1."; }

on_exit() {
  local status=$? index words
  trap '' INT TERM HUP PIPE ERR
  set +e
  interruptible=false
  ((status == 0)) || [[ -z $exit_reason ]] || warn "$exit_reason"
  if ((status != 0 && ${#undo_commands[@]} > 0)); then
    warn "The installation did not finish. Removing what this run created."
    for ((index = ${#undo_commands[@]} - 1; index >= 0; index--)); do
      read -ra words <<<"${undo_commands[index]}"
      if declare -F "${words[0]}" >/dev/null; then
        "${words[@]}"
      else
        run "${words[@]}" || warn "Cleanup failed. Run this yourself: ${words[*]@Q}"
      fi
    done
  fi
  ((status == 0)) || [[ -z $failure_hint ]] || warn "$failure_hint"
  [[ -z $work_dir ]] || rm -rf -- "$work_dir"
  exit "$status"
}

# ask QUESTION: succeeds if the user answers yes on the terminal.
ask() {
  local answer
  printf '\n%s [y/N] ' "$1" >/dev/tty
  read -r answer </dev/tty || answer=''
  [[ ${answer,,} == y || ${answer,,} == yes ]]
}

confirm() {
  if $dry_run; then
    printf '\nDry run: nothing was changed.\n'
    exit 0
  fi
  if $assume_yes; then
    return
  fi
  { : </dev/tty; } 2>/dev/null || fail "There is no terminal to ask for confirmation. Add --yes to continue without it."
  ask "Continue?" || fail "Cancelled. Nothing was changed."
}

# The package

# fetch SOURCE DESTINATION MAX_BYTES
fetch() {
  if [[ $1 == *://* ]]; then
    run curl --fail --silent --show-error --location --globoff --proto '=https,http' --proto-redir '=https' \
      --connect-timeout 30 --retry 2 --max-filesize "$3" --output "$2" -- "$1"
  else
    [[ -f $1 ]] && cp -- "$1" "$2"
  fi
}

# Prints a file's checksums from a list in GNU or BSD format, whatever its encoding and line endings.
find_checksum() {
  local name=$1 list=$2 line gnu='^ *([0-9A-Fa-f]{64}) +\*?(.*[^ ]) *$' bsd='^ *SHA256 ?\((.*)\) ?= ([0-9A-Fa-f]{64}) *$'
  while IFS= read -r line || [[ -n $line ]]; do
    if [[ $line =~ $gnu && ${BASH_REMATCH[2]##*/} == "$name" ]]; then
      echo "${BASH_REMATCH[1],,}"
    elif [[ $line =~ $bsd && ${BASH_REMATCH[1]##*/} == "$name" ]]; then
      echo "${BASH_REMATCH[2],,}"
    fi
  done < <(tr '\t' ' ' <"$list" | tr -cd '\n -~') | sort -u
}

# Sets $keyring to a file with the publisher's key in binary form, if there is a key.
prepare_keyring() {
  [[ -n $key_file$release_key ]] || return 0
  keyring=$work_dir/keyring.gpg
  if [[ -z $key_file ]]; then
    base64 --decode <<<"$release_key" >"$keyring"
  elif [[ ! -f $key_file ]]; then
    usage_error "Cannot read the key file $key_file."
  elif grep -q -e '-----BEGIN PGP' -- "$key_file"; then
    tr -d '\r' <"$key_file" | grep -E '^[A-Za-z0-9+/]+=*$' | base64 --decode >"$keyring" 2>/dev/null || : >"$keyring"
  else
    cp -- "$key_file" "$keyring"
  fi
  # The first byte is the type of the packet. A secret key must not end up in apt's keyring, which every user can read.
  [[ $(od -An -tx1 -N1 "$keyring") =~ 98|99|c6 ]] || usage_error "${key_file:-The key in install.sh} is not an OpenPGP public key."
}

# verify_signature LIST: checks the downloaded SHA256SUMS with apt's verifier: gpgv, or sqv from Debian 13 on.
verify_signature() {
  local list=$1 files=("$work_dir/SHA256SUMS.asc" "$work_dir/SHA256SUMS") report signer='' valid=false
  fetch "$list.asc" "${files[0]}" "$MAX_CHECKSUM_BYTES" ||
    fail "Cannot read the signature $list.asc, so the package cannot be verified. It belongs beside SHA256SUMS."
  if command -v gpgv >/dev/null; then
    # gpgv also succeeds for an expired or revoked key, but then reports no GOODSIG.
    report=$(run gpgv --homedir "$work_dir" --keyring "$keyring" --status-fd 1 "${files[@]}" 2>/dev/null) &&
      [[ $'\n'$report == *$'\n[GNUPG:] GOODSIG '* ]] && valid=true
  else
    command -v sqv >/dev/null || fail "Cannot find gpgv or sqv to verify the signature. Run: apt-get install gpgv"
    report=$(run sqv --keyring "$keyring" "${files[@]}" 2>&1) && valid=true
  fi
  if ! $valid; then
    case $report in
      *NO_PUBKEY* | *"Missing key"*) fail "$list is signed with another key than the publisher's. Do not install these files." ;;
      *EXPKEYSIG* | *REVKEYSIG* | *[Ee]xpired* | *revoked*)
        fail "The key that signed $list has expired or was revoked. Get the current install.sh from the publisher."
        ;;
      *) fail "The signature of $list is not valid, so one of the two files was changed or damaged. Download both again." ;;
    esac
  fi
  signer=$(grep -oE '\b[0-9A-F]{40}\b' <<<"$report" | tail -n 1) || true
  echo "Verified the signature of SHA256SUMS (key $signer)."
}

# fetch_checksums LIST ADVICE: copies SHA256SUMS to the work folder, and verifies that copy if there is a key.
fetch_checksums() {
  fetch "$1" "$work_dir/SHA256SUMS" "$MAX_CHECKSUM_BYTES" || fail "Cannot read $1. $2"
  if [[ -n $keyring ]]; then
    verify_signature "$1"
  else
    echo "No signature was checked, because this install.sh is not from a signed release. --key FILE supplies a key."
  fi
}

# Sets $package to the one in the current directory or, if there is none, to the newest in the repository.
choose_package() {
  local candidates=(jarvis_*_"$architecture".deb) name
  # A piped script was not downloaded with the files here, so they are left over from an earlier installation.
  [[ -z $repository_url || $- != *[cs]* ]] || candidates=('')
  if [[ ${#candidates[@]} == 1 && -f ${candidates[0]} ]]; then
    package=${candidates[0]}
    return
  fi
  [[ ${#candidates[@]} == 1 && -n $repository_url ]] ||
    usage_error "The current directory does not have exactly one jarvis_VERSION_$architecture.deb. Use --package."
  require_commands curl
  fetch_checksums "$repository_url/SHA256SUMS" "Check the network, or download the files and use --package."
  name=$(grep -oE "jarvis_[0-9A-Za-z.+~-]+_$architecture\\.deb\$" "$work_dir/SHA256SUMS" | sort -t _ -k 2,2V | tail -n 1) ||
    fail "$repository_url has no package for $architecture."
  package=$repository_url/$name
  echo "Downloading $package"
}

# Copies the package to $package_file and verifies that copy.
prepare_package() {
  local location list actual package_architecture
  architecture=$(run dpkg --print-architecture) || fail "Cannot read this machine's architecture from dpkg."
  repository_url=${repository:-$release_url}
  repository_url=${repository_url%/}
  prepare_keyring
  [[ -n $package ]] || choose_package

  location=$package
  if [[ $package == *://* ]]; then
    require_commands curl
    location=${package%%[?#]*}
    [[ ! $location =~ ^[^/]*//[^/]*@ ]] ||
      usage_error "The --package URL must not contain credentials. Download the package and pass the file."
    [[ $location =~ ^https?:// ]] || usage_error "The --package URL must start with https:// or http://."
    [[ -n $checksum$keyring || $location =~ ^(https://|http://(127\.0\.0\.1|localhost)(:[0-9]+)?/) ]] ||
      usage_error "A checksum from an http:// URL can be forged along with the package. Use https:// or --sha256."
  fi

  package_file=$work_dir/jarvis.deb
  fetch "$package" "$package_file" "$MAX_PACKAGE_BYTES" || fail "Cannot read the package $location."
  if [[ -z $checksum ]]; then
    list=${location%"${location##*/}"}SHA256SUMS
    [[ -f $work_dir/SHA256SUMS ]] || fetch_checksums "$list" "Put SHA256SUMS beside the package, or use --sha256."
    location=${location//%2[Bb]/+}
    location=${location//%7[Ee]/\~}
    checksum=$(find_checksum "${location##*/}" "$work_dir/SHA256SUMS")
    [[ $checksum =~ ^[0-9a-f]{64}$ ]] || fail "$list does not have exactly one checksum for ${location##*/}."
  fi
  actual=$(sha256sum <"$package_file")
  [[ ${actual%% *} == "$checksum" ]] ||
    fail "Checksum mismatch for $location: expected $checksum, got ${actual%% *}. Download the package again."

  [[ $(run dpkg-deb --field "$package_file" Package) == jarvis ]] || fail "$location is not the Jarvis Debian package."
  version=$(run dpkg-deb --field "$package_file" Version)
  package_architecture=$(run dpkg-deb --field "$package_file" Architecture)
  [[ $package_architecture == "$architecture" ]] ||
    fail "The package is for $package_architecture, but this machine is $architecture."
  echo "Verified Jarvis $version (SHA-256 $checksum)."
}

# Sets $installed_version and $installed_status. A package that was removed but not purged has no version.
read_installed_version() {
  local record errors=$work_dir/dpkg-query.log
  # pct exec fails with the same exit code as dpkg-query for an unknown package.
  if ! record=$(on_target dpkg-query --show --showformat '${db:Status-Status} ${Version}' jarvis 2>"$errors") &&
    ! grep -q 'no packages found' "$errors"; then
    cat "$errors" >&2
    return 1
  fi
  read -r installed_status installed_version <<<"$record"
  [[ $installed_status != config-files && $installed_status != not-installed ]] || installed_version=''
}

install_package() {
  local file=$package_file
  step "Installing Jarvis $version"
  if $in_container; then
    file=/var/tmp/jarvis-installer.deb
    run pct push "$ctid" "$package_file" "$file" --perms 0644 || fail "Cannot copy the package to container $ctid."
    # pct push does not report a failed copy in its exit code.
    [[ $(on_target sha256sum "$file") == "$checksum "* ]] ||
      fail "The package in container $ctid is incomplete. Check the container's free disk space."
  fi
  on_target apt-get update || warn "apt-get update failed. Continuing with the existing package lists."
  on_target apt-get install --yes --no-remove -o DPkg::Lock::Timeout=300 -o Dpkg::Options::=--force-confold "$file" ||
    fail "apt-get could not install the package. Its output is above."
  if $in_container; then
    on_target rm -f "$file" || warn "Cannot delete $file in container $ctid. It is no longer needed."
  fi
}

# The apt repository

print_apt_source() { printf 'Types: deb\nURIs: %s/\nSuites: /\nSigned-By: %s\n' "$repository_url" "$APT_KEYRING"; }

# target_has PATH: the file has the content of standard input.
target_has() { [[ $(on_target dd "if=$1" status=none 2>/dev/null | sha256sum) == "$(sha256sum)" ]]; }

# plan_repository [new]: sets $repository_change to "source", "key" or nothing. Only --repository replaces an existing
# source, which the user may have edited or disabled. "new" is for a container that does not exist yet.
plan_repository() {
  { $with_repository && [[ -n $repository_url ]]; } || return 0
  if [[ ${1:-} == new ]] || ! on_target test -e "$APT_SOURCE"; then
    repository_change=source
  elif [[ -n $repository ]] && ! print_apt_source | target_has "$APT_SOURCE"; then
    repository_change=source
  elif ! target_has "$APT_KEYRING" <"$keyring"; then
    repository_change=key
  fi
}

describe_repository() {
  case $repository_change in
    source) echo "  - Add the apt repository $repository_url for updates, and let apt refresh its package lists daily." ;;
    key) echo "  - Replace the key of Jarvis's apt repository." ;;
  esac
}

write_apt_file() { on_target install -D --mode 0644 /dev/null "$1" && pipe_to_target dd "of=$1" conv=fsync status=none; }

write_repository() {
  write_apt_file "$APT_KEYRING" <"$keyring" || return 1
  [[ $repository_change == source ]] || return 0
  # Without this setting, apt-daily.timer does nothing. It installs no updates.
  write_apt_file "$APT_SCHEDULE" <<<'APT::Periodic::Update-Package-Lists "1";' && print_apt_source | write_apt_file "$APT_SOURCE"
}

# Jarvis works without the repository, so a failure here does not undo the installation.
add_repository() {
  local previous_key=$work_dir/previous-keyring.gpg
  [[ -n $repository_change ]] || return 0
  step "Adding the apt repository"
  on_target dd "if=$APT_KEYRING" status=none >"$previous_key" 2>/dev/null || : >"$previous_key"
  write_repository && on_target apt-get update --error-on=any --no-list-cleanup -o "Dir::Etc::SourceList=$APT_SOURCE" \
    -o Dir::Etc::SourceParts=- && return 0
  repository_failed=true
  # An old installer must not bring back a key that the publisher has replaced.
  if [[ -s $previous_key ]] && ! target_has "$APT_KEYRING" <"$previous_key" && write_apt_file "$APT_KEYRING" <"$previous_key"; then
    warn "apt cannot use Jarvis's repository with this installer's key, so the earlier key was kept. Use the current install.sh."
  else
    warn "apt cannot use Jarvis's repository, so it finds no updates. The cause is above. Check $APT_SOURCE, then run apt-get update."
  fi
}

# The service

# start_service start|restart: returns when the server is ready, because the unit has Type=notify.
start_service() {
  step "Starting Jarvis"
  if ! on_target systemctl "$1" jarvis.service || ! on_target systemctl is-active --quiet jarvis.service; then
    on_target journalctl --unit jarvis.service --lines 30 --no-pager --output cat >&2 || true
    fail "Jarvis did not start. Its log is above."
  fi
}

# Sets $setup_link. Each start invalidates the previous link, so only the running process's log counts.
read_setup_link() {
  local invocation log pattern='https?://[^[:space:]]+/setup#[A-Za-z0-9_-]+'
  invocation=$(on_target systemctl show --property InvocationID --value jarvis.service) || return 1
  log=$(on_target journalctl --no-pager --output cat "_SYSTEMD_INVOCATION_ID=$invocation") || return 1
  [[ $log =~ $pattern ]] && setup_link=${BASH_REMATCH[0]}
}

list_addresses() { on_target ip -4 -oneline address show dev "$1" scope global; }

# Sets $address to the IPv4 address of the container, or of this machine's interface with the default route.
read_address() {
  local device=eth0 addresses route_pattern=' dev ([^[:space:]]+)' pattern='inet ([0-9.]+)/'
  if ! $in_container; then
    [[ $(on_target ip -4 route show default 2>/dev/null) =~ $route_pattern ]] || return 1
    device=${BASH_REMATCH[1]}
  fi
  addresses=$(list_addresses "$device" 2>/dev/null) || return 1
  [[ $addresses =~ $pattern ]] && address=${BASH_REMATCH[1]}
}

print_setup_link() {
  local pattern='^(https://)[^:/]+(.*)$' links=("$setup_link") by_address
  # The link names the host, which the user's DNS may not know. That is almost certain for a new container.
  if read_address && [[ $setup_link =~ $pattern ]]; then
    by_address=${BASH_REMATCH[1]}$address${BASH_REMATCH[2]}
    links=("$by_address")
    $in_container || [[ $by_address == "$setup_link" ]] || links+=("$setup_link")
  fi
  printf '\nOpen this link to create the administrator account. It works once, until Jarvis restarts:\n\n'
  printf '    %s\n' "${links[@]}"
  echo
}

# An existing data folder usually has accounts, and then the server prints no link.
print_setup_link_if_any() {
  if retry 3 read_setup_link; then
    print_setup_link
  fi
}

# Upgrade

upgrade() {
  local place=$1 option
  if run dpkg --compare-versions "$version" lt "$installed_version"; then
    fail "Jarvis $installed_version is installed $place. The older $version may not be able to open its data," \
      "so install.sh does not downgrade. To go back, see docs/guide/upgrading.md."
  fi
  plan_repository
  if [[ $version == "$installed_version" && $installed_status == installed ]] &&
    on_target systemctl is-active --quiet jarvis.service; then
    if [[ -z $repository_change ]]; then
      echo "Jarvis $version is already installed $place. Nothing was changed."
    else
      printf 'Jarvis %s is already installed %s.\n\nPlan:\n' "$version" "$place"
      describe_repository
      confirm
      add_repository
    fi
    if read_setup_link; then
      print_setup_link
    fi
    return
  fi

  printf '\nPlan:\n'
  if [[ $version == "$installed_version" ]]; then
    echo "  - Finish installing Jarvis $version $place and start it."
  else
    echo "  - Upgrade Jarvis $place from $installed_version to $version and restart it."
  fi
  echo "  - Keep its data, configuration and API token."
  describe_repository
  for option in "${container_options[@]}"; do
    [[ $option == --ctid ]] || echo "  - Ignore $option, which applies only to a new installation."
  done
  confirm

  failure_hint="The upgrade $place did not finish, and nothing was removed. Fix the cause and run install.sh again."
  install_package
  start_service start
  add_repository
  step "Jarvis $version is running $place"
  echo "Read the upgrade notes in the changelog, which is also in /usr/share/doc/jarvis/NEWS.gz."
  print_setup_link_if_any
}

# Debian

install_on_debian() {
  local has_data=false option
  # The manual gives one command, with --mode, for nodes and for Debian.
  for option in "${container_options[@]}"; do
    [[ $option == --mode ]] || usage_error "$option applies only to a Proxmox VE node."
  done
  require_commands apt-get dpkg-query systemctl journalctl
  on_target test -d /run/systemd/system || fail "systemd is not running, and the Jarvis package needs it."
  prepare_package
  read_installed_version || fail "Cannot read the installed packages on this machine."
  if [[ -n $installed_version ]]; then
    upgrade "on this machine"
    return
  fi

  if on_target test -e /etc/systemd/system/jarvis.service; then
    fail "/etc/systemd/system/jarvis.service would override the package's unit. Stop and disable it, remove the file, and run install.sh again."
  fi

  if on_target test -e /var/lib/jarvis || on_target test -e /etc/jarvis; then
    has_data=true
  fi
  printf '\nPlan:\n'
  echo "  - Install Jarvis $version and its dependencies on this machine, and start jarvis.service."
  plan_repository
  describe_repository
  if $has_data; then
    echo "  - Keep the existing files in /var/lib/jarvis and /etc/jarvis."
  fi
  if ((${#container_options[@]} > 0)); then
    echo "  - Ignore --mode. You choose the access level in the setup wizard."
  fi
  confirm

  # Purging deletes the data folder, so it is safe only if this run created that folder.
  if $has_data; then
    failure_hint="The installation did not finish, and nothing was removed. Fix the cause and run install.sh again."
  else
    undo_commands+=(purge_package)
  fi
  install_package
  start_service start
  undo_commands=()
  failure_hint="Jarvis is installed. Run install.sh again to print the set-up link."
  add_repository
  step "Installed Jarvis $version"
  if $has_data; then
    print_setup_link_if_any
  elif retry "$WAIT_SECONDS" read_setup_link; then
    print_setup_link
  else
    warn "Jarvis has not printed a set-up link. Check its log: journalctl -u jarvis"
  fi
}

purge_package() {
  if read_installed_version && [[ -z $installed_version ]]; then
    return
  fi
  on_target apt-get purge --yes jarvis || warn "Cleanup failed. Run this yourself: apt-get purge jarvis"
}

# Proxmox VE: inspection. Nothing in this section changes the node.

read_cluster() {
  local status fields pattern='^pve-manager/([0-9]+)\.'
  [[ $(run pveversion) =~ $pattern ]] || fail "Cannot read the Proxmox VE version from pveversion."
  pve_major=${BASH_REMATCH[1]}
  ((pve_major >= 7)) || fail "Proxmox VE $pve_major is not supported. Jarvis needs version 7 or later."
  status=$(run pvesh get /cluster/status --output-format json) || fail "Cannot read the cluster status."
  # The local node comes first. A loopback address would mean the container itself.
  fields=$(query '
    my ($cluster) = grep { $_->{type} eq "cluster" } @$json;
    my @nodes = sort { $b->{local} <=> $a->{local} or $a->{name} cmp $b->{name} } grep { $_->{type} eq "node" } @$json;
    join " ", $nodes[0]{name}, ($cluster // $nodes[0])->{name}, (!$cluster || $cluster->{quorate} ? "true" : "false"),
      map { /:/ ? "https://[$_]:8006" : "https://$_:8006" } grep { $_ && !/^(127\.|::1$)/ } map { $_->{ip} } @nodes
  ' <<<"$status") || fail "Cannot parse the cluster status."
  read -r node cluster_name quorate endpoints <<<"$fields"
  cluster_key=$(perl -e 'print substr(lc($ARGV[0]) =~ s/[^a-z0-9]+/-/gr, 0, 32) =~ s/^-|-$//gr' -- "$cluster_name")
  cluster_key=${cluster_key:-pve}
}

# Sets $ctid and succeeds if there is an installation to upgrade.
find_installation() {
  local guests found type guest_node status
  guests=$(run pvesh get /cluster/resources --type vm --output-format json) || fail "Cannot list the cluster's guests."
  found=$(query '
    map { "$_->{vmid} $_->{type} $_->{node}" }
      grep { $ARGV[0] ? $_->{vmid} == $ARGV[0] : $_->{type} eq "lxc" && $_->{tags} =~ /(^|[;, ])jarvis($|[;, ])/ } @$json
  ' "$ctid" <<<"$guests") || fail "Cannot read the list of guests."
  [[ -n $found ]] || return 1
  [[ $found != *$'\n'* ]] || fail "Several containers are tagged jarvis. Choose one with --ctid."
  read -r ctid type guest_node <<<"$found"
  [[ $type == lxc ]] || fail "ID $ctid belongs to a VM. Choose a free ID with --ctid."
  [[ $guest_node == "$node" ]] ||
    fail "Container $ctid is on node $guest_node. Run install.sh there to upgrade it, or choose a free ID with --ctid."
  status=$(run pct status "$ctid") || fail "Cannot read the status of container $ctid."
  [[ $status == "status: running" ]] ||
    fail "Container $ctid is not running. To upgrade it, run 'pct start $ctid' first, or choose a free ID with --ctid."
  in_container=true
  read_installed_version || fail "Cannot read the installed packages in container $ctid."
  [[ -n $installed_version ]] || fail "Container $ctid does not have the Jarvis package. Choose a free ID with --ctid."
}

# select_storage OPTION CONTENT REQUESTED MIN_GIB: prints the requested storage, or the one with the most free space.
select_storage() {
  local table name status available best='' best_available=-1
  table=$(run pvesm status --content "$2") || fail "Cannot list the storages."
  while read -r name _ status _ _ available _; do
    if [[ $status == active && (-z $3 || $name == "$3") ]] && ((available > best_available)); then
      best=$name best_available=$available
    fi
  done <<<"$table"
  [[ -n $best ]] || fail "Node $node has no active storage ${3:+$3 }with content type $2. Choose one with $1."
  ((best_available >= $4 * 1024 * 1024)) || fail "Storage $best has less than $4 GiB free. Choose another with $1."
  echo "$best"
}

# Prints the newest matching Debian template among the words on standard input.
newest_template() {
  { grep -oE "debian-$debian_release-standard_[^_ ]+_$architecture\\.tar\\.[a-z]+" || true; } | sort -V | tail -n 1
}

plan_container() {
  if [[ -z $ctid ]]; then
    ctid=$(run pvesh get /cluster/nextid --output-format json) || fail "Cannot get a free container ID."
    ctid=${ctid//\"/}
  fi
  run ip link show dev "$bridge" >/dev/null || fail "Node $node has no bridge $bridge. Choose one with --bridge."
  storage=$(select_storage --storage rootdir "$storage" "$disk") || exit
  template_storage=$(select_storage --template-storage vztmpl "$template_storage" 0) || exit
  debian_release=$((pve_major >= 9 ? 13 : 12))
  template=$(run pveam list "$template_storage" | newest_template) || fail "Cannot list the templates on $template_storage."
  network=name=eth0,bridge=$bridge,ip=$ip${gateway:+,gw=$gateway}${vlan:+,tag=$vlan}
}

# The roles are those of the set-up wizard (src/Integrations/Clusters/Privileges). InstallScriptTests compares the two.
select_role() {
  if [[ $mode == monitor ]]; then
    role=JarvisMonitor privileges=Sys.Syslog
    return
  fi
  role=JarvisManage privileges=Datastore.AllocateSpace
  ((pve_major < 8)) || privileges+=' Mapping.Use SDN.Use'
  privileges+=' Sys.Modify Sys.PowerMgmt Sys.Syslog VM.Allocate VM.Backup VM.Clone VM.Config.CDROM VM.Config.CPU'
  privileges+=' VM.Config.Disk VM.Config.HWType VM.Config.Memory VM.Config.Network VM.Config.Options VM.Migrate'
  privileges+=' VM.PowerMgmt'
  ((pve_major < 9)) || privileges+=' VM.Replicate'
  privileges+=' VM.Snapshot VM.Snapshot.Rollback'
}

plan_access() {
  local state existing privilege
  select_role
  token_id="$API_USER!$token_name"
  state=$(run pveum user list --full 1 --output-format json | query '
    map {
      (grep { $_->{tokenid} eq $ARGV[1] } @{ $_->{tokens} }) ? "token"
        : !$_->{enable} || $_->{expire} && $_->{expire} < time ? "disabled"
        : $_->{groups} ? "groups" : "user"
    } grep { $_->{userid} eq $ARGV[0] } @$json
  ' "$API_USER" "$token_name") || fail "Cannot list the Proxmox VE users."
  case $state in
    token) fail "The API token $token_id already exists, and its secret cannot be read. Choose another name with" \
      "--token-name or, if nothing uses it, run: pveum user token remove $API_USER $token_name" ;;
    disabled) fail "The user $API_USER is disabled or has expired. Run: pveum user modify $API_USER --enable 1 --expire 0" ;;
    groups) fail "The user $API_USER is in a group, and a role of its own would replace the group's roles." \
      "Remove it from its groups first." ;;
    user) user_exists=true ;;
    *) user_exists=false ;;
  esac

  existing=$(run pveum role list --output-format json |
    query 'map { "exists " . $_->{privs} =~ tr/,/ /r } grep { $_->{roleid} eq $ARGV[0] } @$json' "$role") ||
    fail "Cannot list the Proxmox VE roles."
  role_exists=false
  if [[ -n $existing ]]; then
    role_exists=true
    for privilege in ${existing#exists}; do
      [[ " $privileges " == *" $privilege "* ]] ||
        fail "The role $role already exists and has $privilege, which --mode $mode does not grant. Remove that privilege first."
    done
    privileges=${existing#exists }
  fi

  user_roles=$(run pveum acl list --output-format json |
    query 'join " ", map { $_->{roleid} } grep { $_->{path} eq "/" && $_->{ugid} eq $ARGV[0] } @$json' "$API_USER") ||
    fail "Cannot list the Proxmox VE permissions."
}

# The certificates come from the cluster file system, not from a network connection.
plan_connection() {
  [[ -n $endpoints ]] || fail "The name $node resolves to a loopback address. Give it the node's address in /etc/hosts."
  fingerprints=$(run pvesh get /nodes --output-format json | query 'join " ", sort grep { $_ } map { $_->{ssl_fingerprint} } @$json') ||
    fail "Cannot list the cluster's nodes."
  [[ -n $fingerprints ]] || fail "Proxmox VE reports no certificate fingerprints. Run: pvecm updatecerts"
  certificates=$(run pvesh get "/nodes/$node/certificates/info" --output-format json) ||
    fail "Cannot read the certificates of node $node."
  cluster_ca=$(query 'map { $_->{pem} } grep { $_->{filename} eq "pve-root-ca.pem" } @$json' <<<"$certificates") ||
    fail "Cannot parse the certificates of node $node."
  [[ -n $cluster_ca ]] || fail "Cannot read /etc/pve/pve-root-ca.pem. Run: pvecm updatecerts"
}

print_plan() {
  printf '\nPlan for node %s (Proxmox VE %s):\n' "$node" "$pve_major"
  if [[ -n $template ]]; then
    echo "  - Use the template $template on $template_storage."
  else
    echo "  - Download the Debian $debian_release template to $template_storage."
  fi
  echo "  - Create the unprivileged container $ctid ($ct_hostname): $cores cores, $memory MiB of memory, $disk GiB on $storage,"
  echo "    network $network, nesting on, start at boot."
  echo "  - Install Jarvis $version in the container."
  describe_repository
  if $user_exists; then
    echo "  - Create the API token $token_id for the existing user $API_USER."
  else
    echo "  - Create the user $API_USER and the API token $token_id."
  fi
  if $role_exists; then
    echo "  - Grant both PVEAuditor and the existing role $role on /: $privileges"
  else
    echo "  - Grant both PVEAuditor and the new role $role on /: $privileges"
  fi
  if [[ $mode == manage ]]; then
    echo "    Risk: Sys.Modify also allows changing the nodes' network, DNS, services and datacenter options, and deleting"
    echo "    backup jobs. On Proxmox VE 9 it opens the QEMU monitor of every VM. The token gets only PVEAuditor on /access."
  else
    echo "    The token cannot change anything. Use --mode manage to allow actions."
  fi
  echo "  - Connect Jarvis to $cluster_name at $endpoints, trusting only the nodes' certificates and the cluster's CA."
  if [[ $certificates == *pveproxy-ssl.pem* ]]; then
    echo "    This node has a custom or ACME certificate. After a renewal, update Fingerprints in $CONFIG_FILE."
  fi
  if [[ $with_ssh == true ]]; then
    echo "  - Set up SSH to all nodes."
    describe_ssh
  elif [[ $with_ssh == false ]] || $assume_yes; then
    echo "  - Skip SSH. Add --ssh to set it up now, or use Settings → SSH in the dashboard later."
  else
    echo "  - Ask whether to set up SSH."
  fi
}

describe_ssh() {
  echo "    Jarvis needs SSH for upgrades, shells, files, services, temperatures and host configuration backups."
  echo "    Every node gets sudo and the user jarvis-ssh, which can read logs and the Proxmox configuration, control"
  echo "    services, install packages and run commands in containers. That amounts to root access, in any --mode."
}

offer_ssh() {
  [[ -z $with_ssh ]] || return 0
  with_ssh=false
  if ! $assume_yes; then
    printf '\nOptional: SSH. You can also set it up later, under Settings → SSH in the dashboard.\n'
    describe_ssh
    ! ask "Set up SSH now?" || with_ssh=true
  fi
}

# Proxmox VE: changes

download_template() {
  step "Downloading the Debian $debian_release template"
  run pveam update || warn "pveam update failed. Continuing with the existing template index."
  template=$(run pveam available --section system | newest_template) || fail "Cannot list the available templates."
  [[ -n $template ]] || fail "pveam offers no Debian $debian_release template for $architecture. See /var/log/pveam.log."
  undo_commands+=(remove_template)
  # pveam download does not report a failed download in its exit code.
  { run pveam download "$template_storage" "$template" && has_template; } ||
    fail "Cannot download $template. Check this node's internet access."
}

has_template() { [[ $(run pveam list "$template_storage") == *"$template"* ]]; }

remove_template() {
  local volume=$template_storage:vztmpl/$template
  ! has_template || run pveam remove "$volume" || warn "Cleanup failed. Run this yourself: pveam remove $volume"
}

create_container() {
  step "Creating container $ctid"
  # Another guest can take the ID first. The marker tells the cleanup whether this run created the container.
  run_marker=${work_dir##*/}-$$
  undo_commands+=(destroy_container)
  # systemd needs nesting to sandbox the service.
  run_to_end pct create "$ctid" "$template_storage:vztmpl/$template" --hostname "$ct_hostname" --unprivileged 1 \
    --features nesting=1 --cores "$cores" --memory "$memory" --swap 512 --rootfs "$storage:$disk" --net0 "$network" \
    --onboot 1 --timezone host --description "Jarvis installation in progress, $run_marker" ||
    fail "Cannot create container $ctid."
  container_created=true
  run_to_end pct start "$ctid" || fail "Cannot start container $ctid."
  in_container=true
  if ! retry "$WAIT_SECONDS" read_address; then
    list_addresses eth0 || fail "Cannot read the IP address of container $ctid."
    fail "Container $ctid got no IPv4 address on $bridge. Check DHCP and --vlan, or use --ip and --gateway."
  fi
  retry "$WAIT_SECONDS" on_target getent hosts deb.debian.org >/dev/null ||
    warn "Container $ctid cannot resolve deb.debian.org. apt-get will fail unless it uses a proxy."
}

# Ping checks use ICMP sockets. Debian's default range has groups that an unprivileged container does not map, so the
# kernel rejects it.
allow_ping() {
  local file=/etc/sysctl.d/60-jarvis-ping.conf
  { pipe_to_target dd "of=$file" status=none <<<'net.ipv4.ping_group_range = 0 65535' && on_target sysctl --quiet --load "$file"; } ||
    warn "Cannot set net.ipv4.ping_group_range in container $ctid, so ping checks will not work."
}

destroy_container() {
  local config
  if ! config=$(run pct config "$ctid" 2>/dev/null); then
    ! $container_created || warn "Cleanup failed. Run this yourself: pct stop $ctid; pct destroy $ctid --purge 1"
    return
  fi
  if ! $container_created && [[ $config != *"$run_marker"* ]]; then
    warn "Container $ctid was not removed, because it does not have this run's marker in its notes."
    return
  fi
  [[ $(run pct status "$ctid") == "status: stopped" ]] || run pct stop "$ctid"
  run pct destroy "$ctid" --purge 1 || warn "Cleanup failed. Run this yourself: pct destroy $ctid --purge 1"
}

# grant_role ROLE: the token has privilege separation, so it and its user both need the role.
grant_role() {
  local undo="pveum acl delete / --roles $1 --tokens $token_id"
  [[ " $user_roles " == *" $1 "* ]] || undo+=" --users $API_USER"
  create "$undo" pveum acl modify / --roles "$1" --users "$API_USER" --tokens "$token_id"
}

# write_file PATH OWNER MODE: writes standard input to a file in the container, which has its mode before it has content.
write_file() {
  on_target install --owner "$2" --group jarvis --mode "$3" /dev/null "$1" &&
    pipe_to_target dd "of=$1" conv=fsync status=none
}

create_token() {
  step "Creating the API token $token_id"
  $user_exists || create "pveum user delete $API_USER" pveum user add "$API_USER" --comment Jarvis
  # The token policy of Proxmox VE 9.3 can require an expiry, and limit how far ahead it lies.
  local expiry=() lifetime
  lifetime=$(pvesh get /cluster/options --output-format json 2>/dev/null | query '
    my $policy = $json->{"token-policy"};
    ref $policy ? $policy->{"max-lifetime"} || ($policy->{"require-expiry"} ? 365 * 86400 : ()) : ()' 2>/dev/null) || true
  if [[ $lifetime =~ ^[0-9]+$ ]]; then
    expiry=(--expire "$((EPOCHSECONDS + lifetime))")
    warn "The datacenter's token policy requires an expiry. The token ends in $((lifetime / 86400)) days, and Jarvis warns 14 days before."
  fi
  # The secret goes through this private file and a pipe, and is never an argument or a variable.
  create "pveum user token remove $API_USER $token_name" \
    pveum user token add "$API_USER" "$token_name" --privsep 1 "${expiry[@]}" --output-format json >"$work_dir/token.json"
  # Perl's error for malformed JSON would quote the secret.
  query '$json->{"full-tokenid"} . "=" . ($json->{value} or die)' <"$work_dir/token.json" 2>/dev/null |
    write_file "$TOKEN_FILE" jarvis 0600 || fail "Cannot store the API token in container $ctid."
  rm -f "$work_dir/token.json"

  grant_role PVEAuditor
  $role_exists || create "pveum role delete $role" pveum role add "$role" --privs "$privileges"
  grant_role "$role"
  if [[ $mode == manage ]]; then
    # Sys.Modify on /access would let the token add privileges to its own role.
    create "pveum acl delete /access --roles PVEAuditor --tokens $token_id" \
      pveum acl modify /access --roles PVEAuditor --tokens "$token_id"
  fi
}

# Adds the cluster to the package's configuration file, and keeps the file's other settings and comments.
connect_cluster() {
  local config ca_file=/etc/jarvis/cluster-ca.pem
  step "Connecting the cluster $cluster_name"
  write_file "$ca_file" root 0644 <<<"$cluster_ca" || fail "Cannot write $ca_file in container $ctid."
  config=$(on_target cat "$CONFIG_FILE" | perl -MJSON::PP -e '
    my ($key, $name, $endpoints, $fingerprints, $token_file, $ca_file) = @ARGV;
    my $text = do { local $/; <STDIN> };
    my $settings = JSON::PP->new->relaxed->decode($text);
    die "The file already has a Clusters section.\n" if exists $settings->{Clusters};
    my $clusters = JSON::PP->new->canonical->indent->indent_length(2)->space_after->encode([{
      Key => $key, Name => $name, TokenFile => $token_file, CaFile => $ca_file,
      Endpoints => [split " ", $endpoints], Fingerprints => [split " ", $fingerprints],
    }]) =~ s/\n\z//r =~ s/\n/\n  /gr;
    my $comma = %$settings ? "," : "";
    $text =~ s/^\h*\{\K/\n  "Clusters": $clusters$comma/m or die "The file has no opening brace.\n";
    print $text;
  ' -- "$cluster_key" "$cluster_name" "$endpoints" "$fingerprints" "$TOKEN_FILE" "$ca_file") ||
    fail "Cannot add the cluster to $CONFIG_FILE in container $ctid."
  pipe_to_target dd "of=$CONFIG_FILE" conv=fsync status=none <<<"$config" ||
    fail "Cannot write $CONFIG_FILE in container $ctid."
}

# Runs the command that Settings → SSH shows, and accepts the host keys that it reads on the nodes. Jarvis must be stopped.
# This runs the container's output as root, so it is only for a container that this run created.
set_up_ssh() {
  local jarvis=(runuser -u jarvis -- jarvis --config "$CONFIG_FILE" ssh) output status=0
  on_target "${jarvis[@]}" setup "$cluster_key" >"$work_dir/ssh-setup.sh" || return 1
  output=$(run bash "$work_dir/ssh-setup.sh") || status=1
  echo "$output"
  # The nodes that succeeded are usable even if another one is offline.
  pipe_to_target "${jarvis[@]}" trust "$cluster_key" <<<"$output" || status=1
  return "$status"
}

install_on_proxmox() {
  local doctor=(runuser -u jarvis -- jarvis doctor --config "$CONFIG_FILE") healthy=true ssh_failed=false
  require_commands pct pveam pvesh pvesm pveum pveversion perl ip
  prepare_package
  read_cluster
  if find_installation; then
    upgrade "in container $ctid"
    return
  fi

  $quorate || fail "The cluster has no quorum, so Proxmox VE cannot create a container or an API token."
  plan_container
  plan_access
  plan_connection
  plan_repository new
  print_plan
  confirm
  offer_ssh

  [[ -n $template ]] || download_template
  create_container
  allow_ping
  install_package
  add_repository
  create_token
  connect_cluster
  start_service restart
  retry "$WAIT_SECONDS" read_setup_link || fail "Jarvis started but printed no set-up link."
  # Later runs find the container by this tag, so only a complete installation has it.
  run_to_end pct set "$ctid" --tags jarvis --description "Jarvis. To upgrade, run install.sh on the node with a newer package." ||
    fail "Cannot tag container $ctid."
  undo_commands=()
  failure_hint="Jarvis is installed in container $ctid. Run install.sh again to start it and print the set-up link."

  # This comes after the point of no return, so that a rollback never leaves an account on the nodes.
  if $with_ssh; then
    step "Setting up SSH"
    { on_target systemctl stop jarvis.service && set_up_ssh; } || ssh_failed=true
    start_service start
    retry "$WAIT_SECONDS" read_setup_link || fail "Jarvis started but printed no set-up link."
  fi

  # A firewall between the container and the nodes is fixable, and no reason to discard the installation.
  step "Checking the installation"
  on_target "${doctor[@]}" || healthy=false
  step "Installed Jarvis $version in container $ctid"
  print_setup_link
  failure_hint=''
  ! $ssh_failed || warn "SSH is not set up on every node; the cause is above. Finish it under Settings → SSH in the dashboard."
  $healthy || warn "jarvis doctor found a problem, shown above. Fix it, then check again: pct exec $ctid -- ${doctor[*]}"
  if $ssh_failed || ! $healthy; then
    exit 3
  fi
}

main() {
  set -Eeuo pipefail
  shopt -s inherit_errexit
  export LC_ALL=C
  set_defaults
  parse_options "$@"
  validate_options
  command -v dpkg >/dev/null || fail "This installer needs Proxmox VE or Debian. On other systems, use the tar archive."
  [[ $(id -u) == 0 ]] || fail "Run install.sh as root."

  trap on_exit EXIT
  trap 'on_error $?' ERR
  trap 'on_signal 129 "The terminal was closed."' HUP
  trap 'on_signal 130 "Cancelled with Ctrl-C."' INT
  trap 'on_signal 143 "Cancelled by SIGTERM."' TERM
  work_dir=$(mktemp -d -t jarvis-install.XXXXXXXXXX) || fail "Cannot create a temporary folder in ${TMPDIR:-/tmp}."

  # pveversion is in /usr/bin, so a PATH without /usr/sbin does not make a node look like plain Debian.
  if command -v pveversion >/dev/null || command -v pct >/dev/null; then
    install_on_proxmox
  else
    install_on_debian
  fi
  failure_hint=''
  ! $repository_failed || exit 3
}

{ main "$@"; }
