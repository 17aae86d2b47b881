#!/bin/sh
# jarvis-read-layout MOUNT_POINT
# Describes the block devices below a mount point, one record per line, and ends with "end". It changes nothing, and
# writes no file, because the disk may be full. Sizes and positions are in sectors of 512 bytes.
PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
export PATH LC_ALL=C
blocks=/sys/class/block

finish() {
  echo end
  exit 0
}

# The last mount on a path hides the earlier ones.
record=$(MOUNT=$1 awk '
  { path = $5; gsub(/\\040/, " ", path) }
  path == ENVIRON["MOUNT"] { for (i = 7; $i != "-"; i++); found = $3 " " substr($6, 1, 2) " " $(i + 1) " " $(i + 2) }
  END { print found }' /proc/self/mountinfo)
[ -n "$record" ] || finish
mount=$1
# shellcheck disable=SC2086 # The record has four words.
set -f -- $record
set +f
echo "filesystem $3 $2 $(stat -f -c '%S %b' "$mount" | awk '{ printf "%.0f", $1 * $2 / 1024 }')"

# Btrfs has an anonymous device number, and /dev/root is not a real name.
if [ -e "/sys/dev/block/$1" ]; then name=$(readlink -f "/sys/dev/block/$1"); else name=$(readlink -f "$4"); fi
name=${name##*/}
if [ -z "$name" ] || [ ! -e "$blocks/$name" ]; then finish; fi

kind=plain
case $name in md*) kind=raid ;; loop*) kind=loop ;; esac
if [ -e "$blocks/$name/dm/uuid" ]; then
  case $(cat "$blocks/$name/dm/uuid") in LVM-*) kind=lvm ;; CRYPT-*) kind=luks ;; *) kind=mapped ;; esac
fi
for member in /sys/fs/btrfs/*/devices/"$name"; do
  [ ! -e "$member" ] || [ "$(find "${member%/*}" -mindepth 1 | wc -l)" -eq 1 ] || kind=several
done
echo "device $name $kind"

if [ "$kind" = lvm ]; then
  lvs --noheadings --nosuffix --units s -o vg_name,lv_name,segtype,vg_extent_size,vg_free_count \
    --config 'backup { backup = 0 archive = 0 }' "/dev/mapper/$(cat "$blocks/$name/dm/name")" 2>/dev/null </dev/null |
    sed -n '1s/^ */volume /p'
  for member in "$blocks/$name"/slaves/*; do
    name=${member##*/}
    case $name in md*) kind=raid ;; dm-*) kind=mapped ;; *) kind=plain ;; esac
    grep -qs ^CRYPT- "$member/dm/uuid" && kind=luks
    echo "physical $name $kind $(pvs --noheadings --nosuffix --units s -o pv_size "/dev/$name" 2>/dev/null </dev/null | tr -d ' ')"
  done
fi

disk=$name
if [ -e "$blocks/$name/partition" ]; then
  disk=$(readlink -f "$blocks/$name/..")
  disk=${disk##*/}
fi
table=$(blkid -p -o value -s PTTYPE "/dev/$disk" 2>/dev/null)
echo "disk $disk $(cat "$blocks/$disk/size") ${table:-none}"
echo "path $(readlink -f "$blocks/$disk")"
echo "id $(cat "$blocks/$disk/device/vpd_pg83" "$blocks/$disk/serial" 2>/dev/null | tr -c 'A-Za-z0-9_-' ' ')"
for part in "$blocks/$disk/$disk"*; do
  [ -e "$part/partition" ] || continue
  content=$(blkid -p -o value -s TYPE "/dev/${part##*/}" 2>/dev/null)
  echo "partition ${part##*/} $(cat "$part/partition") $(cat "$part/start") $(cat "$part/size") ${content:-unknown}"
done

programs=
for program in sfdisk partx pvresize lvextend resize2fs xfs_growfs btrfs; do
  if command -v "$program" >/dev/null; then programs="$programs $program"; fi
done
echo "programs$programs"
finish
