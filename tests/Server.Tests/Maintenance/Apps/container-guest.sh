#!/bin/sh
# container-guest.sh TOOLS [DOCKER]
# The init process of a stand-in for a guest, in new mount and PID namespaces. Its writes to /etc, /usr, /var, /opt, /root
# and /run stay in memory. With the path of the Docker CLI, the guest has only that CLI, and Podman serves its socket.
# Prints its process ID outside the namespace, and runs until standard input closes.
set -eu
PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin
export PATH HOME=/root
read -r process _ </proc/self/stat
mount -t proc proc /proc
mount -t tmpfs -o mode=755 run /run
mkdir -p /run/guest/tools /run/guest/image/bin
mount --bind -o ro "$1" /run/guest/tools
if [ -n "${2-}" ]; then
  : >/run/guest/docker
  mount --bind -o ro "$2" /run/guest/docker
fi

for folder in etc usr; do
  mkdir -p "/run/guest/$folder/upper" "/run/guest/$folder/work"
  mount -t overlay -o "lowerdir=/run/guest/tools/containers/$folder:/$folder,upperdir=/run/guest/$folder/upper,workdir=/run/guest/$folder/work" \
    overlay "/$folder"
done
for folder in /dev/shm /opt /root /usr/local /var/cache /var/lib /var/log /var/tmp; do mount -t tmpfs -o mode=755 guest "$folder"; done
rm -rf /etc/cni /etc/containers /etc/init.d /etc/runlevels /usr/bin/docker
mkdir -p /etc/containers /etc/init.d /etc/runlevels/default /usr/local/bin
for state in daemons exclusive failed inactive options scheduled started starting stopping tmp wasinactive; do mkdir -p "/run/openrc/$state"; done
echo default >/run/openrc/softlevel
echo 'rc_cgroup_mode=none' >/etc/rc.conf
ip link set lo up

echo '{"default":[{"type":"insecureAcceptAnything"}]}' >/etc/containers/policy.json
printf '[storage]\ndriver = "vfs"\nrunroot = "/run/containers/storage"\ngraphroot = "/var/lib/containers/storage"\n' >/etc/containers/storage.conf
cat >/etc/containers/containers.conf <<'END'
[containers]
netns = "host"
log_driver = "k8s-file"
default_sysctls = []
default_ulimits = ["nofile=1024:1024", "nproc=1024:1024"]
[engine]
runtime = "runc"
cgroup_manager = "cgroupfs"
events_logger = "file"
END

# The tests manage containers through /run/guest/podman, whichever engine the guest shows.
: >/run/guest/podman
mount --bind /run/guest/tools/containers/usr/bin/podman /run/guest/podman
cp /usr/bin/busybox /run/guest/image/bin
for program in httpd sh sleep test; do ln -s busybox "/run/guest/image/bin/$program"; done
tar -C /run/guest/image -c . | /run/guest/podman import --quiet - localhost/tiny:1.2 >/dev/null

if [ -n "${2-}" ]; then
  rm /usr/bin/podman
  ln -s /run/guest/docker /usr/local/bin/docker
  /run/guest/podman system service --time 0 unix:///run/docker.sock >/dev/null 2>&1 &
  echo $! >/run/guest/service.pid
  until [ -S /run/docker.sock ]; do kill -0 $! && sleep 0.05; done
fi

echo "$process"
cat >/dev/null
