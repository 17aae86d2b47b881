#!/bin/sh
# shell-guest.sh BUSYBOX debian|busybox
# The init process of a stand-in for a guest, in new mount, network and PID namespaces. Its files are in memory. A Debian
# guest has this machine's /usr, read-only, and the other one has only BusyBox. Both have BusyBox as /opt/busybox.
# Prints its process ID outside the namespace, and runs until standard input closes.
set -eu
PATH=/usr/sbin:/usr/bin
read -r process _ </proc/self/stat
exec 3<"$1"
mount -t tmpfs -o mode=755 guest /mnt
cd /mnt
mkdir -p dev etc home opt proc root run srv tmp usr/bin var/lib var/log
cat <&3 >opt/busybox
chmod +x opt/busybox
for folder in bin lib lib64 sbin; do ln -s "usr/$folder" "$folder"; done
if [ "$2" = debian ]; then
  mount --bind -o ro /usr usr
  cp -rP /etc/alternatives /etc/ld.so.cache etc/
else
  for program in $(opt/busybox --list); do ln -s /opt/busybox "usr/bin/$program"; done
fi
mount -t proc proc proc
for device in null urandom zero; do
  : >"dev/$device"
  mount --bind "/dev/$device" "dev/$device"
done
printf 'root:x:0:0::/root:/bin/sh\nwww:x:33:33::/srv:/bin/sh\n' >etc/passwd
printf 'root:x:0:\nwww:x:33:\n' >etc/group
echo '127.0.0.1 localhost' >etc/hosts
ip link set lo up
# shellcheck disable=SC2016
exec chroot . /bin/sh -c 'echo "$1"; exec cat >/dev/null' init "$process" 3<&-
