#!/bin/sh
# Runs inside the test's Debian root, as /usr/local/bin/fixture and under the names of the programs that it stands in for.
set -eu

# build NAME VERSION [POSTINST]: creates /srv/NAME_VERSION.deb, with a copy of sleep as its program.
build() {
  folder=$(mktemp -d)
  chmod 755 "$folder"
  mkdir "$folder/DEBIAN"
  install -D /usr/bin/sleep "$folder/usr/lib/$1/daemon"
  printf 'Package: %s\nVersion: %s\nArchitecture: all\nMaintainer: tests <tests@example.org>\nDescription: test\n' \
    "$1" "$2" >"$folder/DEBIAN/control"
  if [ -n "${3-}" ]; then
    printf '#!/bin/sh\n%s\n' "$3" >"$folder/DEBIAN/postinst"
    chmod 755 "$folder/DEBIAN/postinst"
    printf 'Template: %s/continue\nType: boolean\nDefault: false\nDescription: Continue without a boot disk?\n' \
      "$1" >"$folder/DEBIAN/templates"
  fi
  dpkg-deb -Znone -b "$folder" "/srv/$1_$2.deb" >/dev/null
}

# publish ORIGIN SUITE NAME VERSION [POSTINST]: offers a version in the repository /srv/ORIGIN, and installs version 1.
publish() {
  if [ ! -e "/usr/lib/$3/daemon" ]; then
    build "$3" 1
    dpkg -i "/srv/$3_1.deb" >/dev/null
  fi
  build "$3" "$4" "${5-}"
  deb=$3_$4.deb
  list=main/binary-$(dpkg --print-architecture)/Packages
  mkdir -p "/srv/$1/dists/$2/${list%/*}"
  mv "/srv/$deb" "/srv/$1"
  cd "/srv/$1"
  printf '%s\nFilename: %s\nSize: %s\nSHA256: %s\n\n' \
    "$(dpkg-deb -f "$deb")" "$deb" "$(wc -c <"$deb")" "$(sha256sum <"$deb" | cut -c-64)" >>"dists/$2/$list"
  cd "dists/$2"
  printf 'Origin: %s\nLabel: %s\nCodename: %s\nDate: %s\nSHA256:\n %s %s %s\n' \
    "$1" "$1" "$2" "$(date -Ru)" "$(sha256sum <"$list" | cut -c-64)" "$(wc -c <"$list")" "$list" >Release
  echo "deb [trusted=yes] copy:/srv/$1 $2 main" >"/etc/apt/sources.list.d/$1-$2.list"
}

# meta NAME DEPENDS [FILE...]: installs a package that has only these files.
meta() {
  folder=$(mktemp -d)
  chmod 755 "$folder"
  mkdir "$folder/DEBIAN" "$folder/boot"
  printf 'Package: %s\nVersion: 1\nArchitecture: all\nMaintainer: tests <tests@example.org>\nDepends: %s\nDescription: test\n' \
    "$1" "$2" >"$folder/DEBIAN/control"
  shift 2
  for file; do echo test >"$folder$file"; done
  dpkg-deb -Znone -b "$folder" "$folder.deb" >/dev/null
  dpkg -i "$folder.deb" >/dev/null
}

# kernel RELEASE: installs a stand-in for a kernel of Proxmox.
kernel() {
  meta "proxmox-kernel-$1" dpkg "/boot/vmlinuz-$1" "/boot/initrd.img-$1"
}

# lock FILE: holds one of apt's locks until /run/locked is deleted.
lock() {
  # shellcheck disable=SC2016 # Perl expands these.
  setsid perl -MFcntl -e 'open F, ">>", shift; $l = pack "s x64", F_WRLCK; fcntl F, F_SETLKW, $l or die;
    open M, ">/run/locked"; select undef, undef, undef, 0.1 while -e "/run/locked"' "$1" >/dev/null 2>&1 &
  until [ -e /run/locked ]; do sleep 0.1; done
}

# serve NAME: runs a package's program so that it appears to be the systemd service NAME.
serve() {
  setsid "/usr/lib/$1/daemon" 600 >/dev/null 2>&1 &
  echo $! >"/run/$1.service.pid"
  echo "0::/system.slice/$1.service" >"/run/$1.cgroup"
  mount --bind "/run/$1.cgroup" "/proc/$!/cgroup"
}

# Removes the packages, repositories, locks and services of the previous test.
reset() {
  for file in /run/*.service.pid; do
    [ ! -e "$file" ] || kill "$(cat "$file")" 2>/dev/null || :
  done
  rm -rf /srv/* /run/locked /run/*.service.* /etc/apt/sources.list /etc/apt/sources.list.d/* /var/lib/apt/lists/* \
    /usr/lib/alpha /usr/lib/beta /usr/lib/gamma /var/lib/dpkg /var/cache/apt/*.bin /var/cache/apt/archives/*.deb \
    /var/lib/apt/extended_states
  cp -a /var/lib/dpkg.clean /var/lib/dpkg
  cp /etc/sudoers.current /etc/sudoers.d/jarvis
}

case ${0##*/} in
  fixture) "$@" ;;
  pct)
    shift 3
    exec "$@"
    ;;
  systemd-run)
    unit=/run/${1#--unit=}
    shift 3
    # shellcheck disable=SC2016 # The inner shell expands these.
    setsid sh -c '"$@" >"$0.log" 2>&1; echo $? >"$0.new"; mv "$0.new" "$0.code"' "$unit" "$@" </dev/null >/dev/null 2>&1 &
    ;;
  journalctl) tail -n "$4" "/run/$2.log" ;;
  systemctl)
    case "$1 $2" in
      'show --property=ExecMainStatus') echo "ExecMainStatus=$(cat "/run/$3.code")" ;;
      'show --property=SubState')
        case $(cat "/run/$3.code" 2>/dev/null) in
          '') echo SubState=running ;;
          0) echo SubState=exited ;;
          *) echo SubState=failed ;;
        esac
        ;;
      'try-restart --')
        kill "$(cat "/run/$3.pid")"
        serve "${3%.service}"
        ;;
    esac
    ;;
esac
