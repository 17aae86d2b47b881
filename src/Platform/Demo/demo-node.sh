#!/bin/sh
# The inner shells expand the single-quoted expressions.
# shellcheck disable=SC2016
# Runs a simulated node as a sandbox with its own files, processes and network. The only part of the host that it can
# see is /usr, which is read-only.
#
#   make NAME     creates the sandbox, prints the PID of its init process, and runs until standard input closes
#   become NAME   the part of make that runs inside the new namespaces
#   enter NAME    runs an SSH session in the sandbox, creating the sandbox on first use
#   shell         fallback without namespaces: a shell on the host, for interactive use only
set -eu
# sshd omits the sbin directories from the PATH of non-root users.
PATH=/usr/sbin:/usr/bin:/sbin:/bin
export PATH

# Executes a command as a non-root user, because root would still own the host's files in the sandbox. UID 65533 is unused.
unprivileged() {
  [ "$(id -u)" != 0 ] || set -- setpriv --reuid 65533 --regid 65533 --clear-groups --inh-caps=-all -- "$@"
  exec "$@"
}

become() {
  umask 022
  # Read this process's host PID while the host's /proc is still mounted.
  read -r process _ </proc/self/stat
  mount --make-rprivate /
  mount -t tmpfs -o "size=256m,nr_inodes=50000,mode=755" "$1" /tmp
  cd /tmp
  mkdir -p dev/pts dev/shm etc/network home machine mnt opt proc root run srv sys tmp usr var/lib/vz/dump var/lib/vz/template/iso var/log var/tmp
  chmod 700 root
  chmod 1777 dev/shm tmp var/tmp
  for folder in bin lib lib64 sbin; do [ ! -e "/usr/$folder" ] || ln -s "usr/$folder" "$folder"; done
  mount --rbind /usr usr
  mount -o remount,bind,ro,nosuid,nodev usr
  mount -t tmpfs -o size=1m,mode=755 local usr/local
  mount -t proc -o nosuid,nodev,noexec proc proc
  for device in full null random tty urandom zero; do
    : >"dev/$device"
    mount --bind "/dev/$device" "dev/$device"
  done
  mount -t devpts -o newinstance,ptmxmode=666,mode=620 devpts dev/pts
  ln -s pts/ptmx dev/ptmx
  ln -s /proc/self/fd dev/fd
  for stream in 0:stdin 1:stdout 2:stderr; do ln -s "/proc/self/fd/${stream%:*}" "dev/${stream#*:}"; done

  cp -rP /etc/alternatives /etc/ld.so.cache etc/ 2>/dev/null || :
  ln -s ../usr/lib/os-release etc/os-release
  echo "$1" >etc/hostname
  printf '127.0.0.1 localhost\n127.0.1.1 %s\n' "$1" >etc/hosts
  printf 'auto lo\niface lo inet loopback\n' >etc/network/interfaces
  mkdir -p etc/default etc/pve/priv
  printf 'keyboard: en-us\nmigration: secure\n' >etc/pve/datacenter.cfg
  printf 'dir: local\n\tpath /var/lib/vz\n\tcontent iso,vztmpl,backup\n' >etc/pve/storage.cfg
  echo 'This file stands in for the secrets of a real node.' >etc/pve/priv/token.cfg
  printf '/dev/pve/root / ext4 errors=remount-ro 0 1\n' >etc/fstab
  printf 'GRUB_DEFAULT=0\nGRUB_CMDLINE_LINUX_DEFAULT="quiet"\n' >etc/default/grub
  printf 'root:x:0:0:root:/root:/bin/bash\nnobody:x:65534:65534:nobody:/nonexistent:/usr/sbin/nologin\n' >etc/passwd
  printf 'root:x:0:\nnogroup:x:65534:\n' >etc/group
  # shellcheck disable=SC2016  # expanded by shells in the sandbox
  echo 'PS1='\''\u@\h:\w\$ '\' >etc/profile
  cat >etc/motd <<END
$1 is simulated. This is a sandbox on the machine that runs Jarvis.
Its files are deleted when Jarvis stops. It can run that machine's programs,
but has no access to that machine's other files or to a network.

END
  cp etc/motd root/README
  echo "$(date -u +%FT%TZ) $1 was created" >var/log/node.log
  mkdir -p usr/local/sbin
  cat >usr/local/sbin/pct <<'END'
#!/bin/sh
echo "${0##*/}: this node is simulated. Its guests are also simulated, and its programs belong to the machine that runs Jarvis, so neither can be changed from here." >&2
exit 1
END
  chmod 755 usr/local/sbin/pct
  for name in apt apt-get pvesh qm; do ln -s pct "usr/local/sbin/$name"; done
  # The programs that enter the sandbox run before capabilities are dropped, so they must not load libraries planted in it.
  : >etc/ld.so.preload
  : >>etc/ld.so.cache
  for folder in etc home mnt opt root run srv tmp var dev/shm; do mount --bind "$folder" "$folder"; done
  for file in etc/ld.so.preload etc/ld.so.cache; do
    mount --bind "$file" "$file"
    mount -o remount,bind,ro "$file"
  done
  hostname "$1"
  ip link set lo up 2>/dev/null || :
  pivot_root . machine
  cd /
  umount -l machine
  rmdir machine
  mount -o remount,bind,ro /
  # Forbid nested user namespaces, which would restore the dropped capabilities.
  echo 0 >/proc/sys/user/max_user_namespaces
  exec env -i PATH=/usr/sbin:/usr/bin sh -c 'echo "$1"; exec >/dev/null 2>&1; until cat; do :; done' init "$process"
}

enter() {
  cd "$(dirname "$0")"
  exec 8>"$1.lock"
  flock -w 20 8
  first=$(cat "$1.first" 2>/dev/null || :)
  if [ -z "$first" ] || [ ! -e "/proc/$first/ns/pid" ]; then
    first=$({ setsid "$0" make "$1" <life 2>"$1.log" 8>&- & } | head -n 1)
    if [ -z "$first" ]; then
      cat "$1.log" >&2
      exit 1
    fi
    echo "$first" >"$1.first"
  fi
  exec 8>&-
  rights=-all,+chown,+dac_override,+fowner,+fsetid,+kill,+setgid,+setuid,+net_bind_service,+net_raw
  case ${SSH_ORIGINAL_COMMAND-} in
    '') set -- bash -c 'cat /etc/motd; exec bash -l' ;;
    sftp) set -- sh -c 'for server in /usr/lib/openssh /usr/libexec/openssh /usr/lib/ssh /usr/libexec; do [ ! -x $server/sftp-server ] || exec $server/sftp-server; done; exit 127' ;;
    *) set -- setsid -w sh -c "$SSH_ORIGINAL_COMMAND" ;;
  esac
  unprivileged nsenter --preserve-credentials -t "$first" -U -m -u -i -n -p -- \
    env -i -C /root HOME=/root USER=root LOGNAME=root SHELL=/bin/bash TERM="${TERM-dumb}" LANG=C.UTF-8 PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin \
    /usr/bin/choom -n 1000 -- /usr/bin/prlimit --nproc=500 /usr/bin/setpriv --bounding-set="$rights" --inh-caps=-all --no-new-privs -- "$@"
}

shell() {
  case ${SSH_ORIGINAL_COMMAND-} in
    '') ;;
    *" 'true' </dev/null") exec sh -c "$SSH_ORIGINAL_COMMAND" ;;
    *)
      echo 'This node is simulated: it supports terminals, but not file access or tool commands.' >&2
      exit 1
      ;;
  esac
  printf 'This node is simulated. This shell runs as %s on the machine that runs Jarvis, so your commands affect that machine.\r\n\r\n' "$(id -un)"
  cd
  exec "${SHELL:-/bin/sh}" -l
}

case $1 in
  make) unprivileged unshare --user --map-root-user --mount --uts --ipc --net --pid --fork --kill-child -- sh -c "$(cat "$0")" "$0" become "$2" ;;
  become) become "$2" ;;
  enter) enter "$2" ;;
  shell) shell ;;
esac
