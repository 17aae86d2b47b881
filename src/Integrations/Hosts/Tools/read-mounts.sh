#!/bin/sh
# jarvis-read-mounts
# Prints the used and the available KiB of each writable mount of this container. It changes nothing.
PATH=/usr/sbin:/usr/bin:/sbin:/bin
export PATH LC_ALL=C

# An unresponsive share must not hide the other mounts.
if timeout -s KILL 5 true 2>/dev/null; then limit='timeout -s KILL 5'; else limit=; fi

# Docker adds a mount for each of its containers. The paths are still escaped, as in /proc/mounts.
awk '$4 ~ /^rw/ && $3 !~ /tmpfs|overlay|lxcfs|nsfs|shm/ && $2 !~ "^/(proc|sys|dev|run)(/|$)" && ++count <= 64 { print $2 }' /proc/mounts |
  while read -r escaped; do
    path=$(printf '%s' "$escaped" | sed 's/\\040/ /g')
    $limit stat -f -c '%S %b %f %a' "$path" 2>/dev/null </dev/null | {
      read -r size total free available &&
        printf 'mount %s %s %s\n' "$(((total - free) * size / 1024))" "$((available * size / 1024))" "$path"
    }
  done
echo end
