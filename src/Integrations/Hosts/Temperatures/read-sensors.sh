#!/bin/sh
# Prints a node's sensors and changes nothing. Usage: read-sensors.sh ROOT [ipmi] [DISK...]
# ROOT is empty except in tests. A disk is queried only if it is named.
root=$1
shift

# Prints one chip. Reading drivetemp would reset a disk's spin-down timer.
# shellcheck disable=SC2016 # The inner shell expands these.
chip='
  place=/sys/class/${1##*/class/}
  cd "$1" || exit 0
  device=$(readlink -e device)
  if [ ! -e name ] && [ -e device/name ]; then cd device || exit 0; fi
  grep -qsx drivetemp name && exit 0
  echo "$place/device:${device##*/}"
  if grep -qsx nvme name; then echo "$place/serial:$(cat device/serial 2>/dev/null)"; fi
  grep -sH "" name type temp temp*_input temp*_label temp*_max temp*_crit fan*_input fan*_label pwm[0-9] |
    sed "s|^|$place/|"
'
# Each chip has its own timeout, because a driver can hang.
find -L "$root/sys/class/thermal/" "$root/sys/class/hwmon/" -mindepth 1 -maxdepth 1 ! -name 'cooling_device*' \
  -exec timeout 3 sh -c "$chip" sh {} ';'

# The kernel answers these from memory.
for disk in "$root"/sys/block/sd*; do
  [ -r "$disk/stat" ] || continue
  read -r _ _ sectors_read _ _ _ sectors_written _ <"$disk/stat"
  echo "disk ${disk##*/} $(cat "$disk/queue/rotational") $sectors_read/$sectors_written $(cat "$disk/device/wwid" 2>/dev/null)"
done

# Prints why a program cannot run as root. It lists the rules first, because sudo logs a refusal as a security event.
obstacle() {
  if ! command -v "$1" >/dev/null; then
    echo missing
  elif [ "$(id -u)" != 0 ] && ! sudo -n -l 2>/dev/null | grep -qE "/$1|NOPASSWD: *ALL"; then
    echo denied
  fi
}

as_root() {
  seconds=$1
  shift
  if [ "$(id -u)" = 0 ]; then timeout "$seconds" "$@"; else timeout "$seconds" sudo -n -- "$@"; fi
}

read_disk() {
  for hwmon in "$root/sys/block/$1"/device/hwmon/hwmon*; do
    if input=$(timeout 2 cat "$hwmon/temp1_input" 2>/dev/null); then
      echo "drivetemp $1 $input $(cat "$hwmon/temp1_max" 2>/dev/null || echo -) $(cat "$hwmon/temp1_crit" 2>/dev/null || echo -)"
      return
    fi
  done
  status=$(obstacle smartctl)
  json=
  if [ -z "$status" ]; then
    # Exit status 3 means that the disk is asleep and was left alone.
    json=$(as_root 4 smartctl -n standby,3 --json=c -A -l scttemp "/dev/$1")
    status=$?
  fi
  printf 'smart %s %s %s\n' "$1" "$status" "$json"
}

read_ipmi() {
  status=absent
  if [ -e "$root/dev/ipmi0" ]; then status=$(obstacle ipmitool); fi
  if [ -z "$status" ]; then
    status=ok
    as_root 4 ipmitool dcmi power reading | sed 's/^/ipmi-power /'
    if fans=$(as_root 12 ipmitool sdr type Fan); then
      printf '%s\n' "$fans" | sed 's/^/ipmi-fan /'
    else
      status=failed
    fi
  fi
  echo "ipmi $status"
}

for part in "$@"; do
  if [ "$part" = ipmi ]; then read_ipmi; else read_disk "$part"; fi
done
