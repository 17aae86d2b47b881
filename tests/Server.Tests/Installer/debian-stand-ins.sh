# shellcheck shell=bash disable=SC2154 # stand-in.sh sets the variables.
# Debian's commands, on the host or in a container. $root is that machine's file system.
# A package is a text file with the fields of a control file, or a real one without compression.

fake_id() { if [[ -e $SANDBOX/not-root ]]; then echo 1000; else echo 0; fi; }

fake_sleep() { :; }

fake_getent() { echo "192.0.2.80 $2"; }

fake_test() { [[ $2 == /run/systemd/system || -e $root$2 ]]; }

fake_cat() { cat "$root$1"; }

fake_rm() { rm -f "$root$2"; }

fake_sha256sum() { sha256sum "$root$1"; }

fake_dd() { if [[ $1 == if=* ]]; then cat "$root${1#if=}"; else cat >"$root${1#of=}"; fi; }

fake_sysctl() {
  [[ "$1 $2" == "--quiet --load" ]] || violation "Bad arguments."
  cat "$root$3" >>"$root/sysctl"
}

fake_install() {
  if [[ $* == "-D --mode 0644 /dev/null /etc/apt/"* ]]; then
    mkdir -p "$root${5%/*}"
    : >"$root$5"
    return
  fi
  [[ $* =~ ^--owner\ (root|jarvis)\ --group\ jarvis\ --mode\ 0[0-7]{3}\ /dev/null\ /etc/jarvis/ ]] || violation "Bad arguments."
  [[ -f $root/version ]] || refuse "install: invalid group 'jarvis'"
  : >"$root$8"
  echo "$8 $2 $6" >>"$root/modes"
}

fake_ip() {
  case $* in
    "link show dev "*) [[ $4 == vmbr[01] ]] ;;
    "-4 route show default") echo 'default via 192.0.2.1 dev ens18 proto dhcp metric 100' ;;
    "-4 -oneline address show dev ens18 scope global") echo '2: ens18    inet 192.0.2.60/24 scope global ens18' ;;
    "-4 -oneline address show dev eth0 scope global") echo '2: eth0    inet 192.0.2.50/24 brd 192.0.2.255 scope global eth0' ;;
    *) violation "Bad arguments." ;;
  esac
}

# Serves $SANDBOX/downloads for every URL.
fake_curl() {
  local url=${*: -1} output=${*: -3:1}
  [[ $1 == --fail && ${*: -4:1} == --output ]] || violation "Bad arguments."
  url=${url%%\?*}
  cp "$SANDBOX/downloads/${url##*/}" "$output" 2>/dev/null || refuse "curl: (22) The requested URL returned error: 404"
}

fake_dpkg() {
  case $1 in
    --print-architecture) echo amd64 ;;
    --compare-versions) [[ $3 == lt && $2 != "$4" ]] && printf '%s\n' "$2" "$4" | sort -V -C ;;
    *) violation "Bad arguments." ;;
  esac
}

read_field() { [[ $(tr -d '\0' <"$1") =~ $2:\ ([^[:space:]]+) ]] && echo "${BASH_REMATCH[1]}"; }

fake_dpkg-deb() { read_field "$2" "$3"; }

fake_dpkg-query() {
  [[ -f $root/version ]] || refuse "dpkg-query: no packages found matching jarvis"
  printf 'installed %s' "$(<"$root/version")"
}

fake_apt-get() {
  local file=${*: -1}
  # The real command reads its standard input, which must not be the piped script.
  [[ -z $(cat) ]] || violation "apt-get consumed the installer's standard input."
  case $1 in
    update) ;;
    install)
      [[ $* == *" --yes "* && $file == /*.deb ]] || violation "apt-get needs --yes and the path of a .deb file."
      [[ $root == "$state/host" ]] || file=$root$file
      read_field "$file" Version >"$root/version"
      mkdir -p "$root/etc/jarvis" "$root/var/lib/jarvis/data"
      [[ -f $root/etc/jarvis/jarvis.json ]] || cp "$SANDBOX/jarvis.json" "$root/etc/jarvis/jarvis.json"
      start_server
      ;;
    purge) rm -rf "${root:?}"/{version,invocation,etc,var} ;;
    *) violation "Bad arguments." ;;
  esac
}

start_server() {
  local count=0
  rm -f "$root/stopped"
  [[ ! -f $root/invocation ]] || count=$(<"$root/invocation")
  echo $((count + 1)) >"$root/invocation"
}

fake_systemctl() {
  case $* in
    "restart jarvis.service") start_server ;;
    "stop jarvis.service") echo stopped >"$root/stopped" ;;
    "start jarvis.service") [[ -f $root/invocation && ! -f $root/stopped ]] || start_server ;;
    "is-active --quiet jarvis.service") [[ -f $root/invocation && ! -f $root/stopped ]] ;;
    "show --property InvocationID --value jarvis.service") cat "$root/invocation" ;;
    *) violation "Bad arguments." ;;
  esac
}

# Until there is an account, every start logs a different link.
fake_journalctl() {
  local filter=${*: -1}
  echo "Log of jarvis.service"
  if [[ $filter == _SYSTEMD_INVOCATION_ID=* && ! -f $root/var/lib/jarvis/data/accounts ]]; then
    echo "    https://jarvis:5443/setup#start-${filter#*=}"
  fi
}

fake_runuser() {
  local ssh='-u jarvis -- jarvis --config /etc/jarvis/jarvis.json ssh'
  [[ $* != "$ssh "* || -f $root/stopped ]] || violation "The server must not be running."
  case $* in
    "-u jarvis -- jarvis doctor "*) ;;
    "$ssh setup home-lab") cat "$SANDBOX/ssh-setup-command" ;;
    "$ssh trust home-lab") cat >"$root/trusted-host-keys" ;;
    *) violation "Bad arguments." ;;
  esac
}
