#!/bin/sh
# jarvis-grow MOUNT_POINT TYPE DEVICE DISK PARTITIONS PHYSICAL VOLUME EXTENTS
# Grows a mounted file system and what is below it. A dash skips a step. PARTITIONS are numbers, the extended partition
# first. Nothing is written to a file system before it has grown, because it may be full.
PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
export PATH LC_ALL=C
set -eu

grow() {
  mount=$1 type=$2 device=$3 disk=$4 partitions=$5 physical=$6 volume=$7 extents=$8
  no_files='backup { backup = 0 archive = 0 } devices { hints = "none" }'

  if [ "$partitions" != - ]; then
    for number in $partitions; do
      echo ', +' | sfdisk --quiet --no-reread --no-tell-kernel --wipe never --wipe-partitions never -N "$number" "/dev/$disk"
    done
    partx --update --nr "${partitions##* }" "/dev/$disk"
  fi

  if [ "$physical" != - ]; then
    pvresize --config "$no_files" "/dev/$physical"
  fi

  if [ "$volume" != - ]; then
    free=$(vgs --config "$no_files" --noheadings -o vg_free_count "${volume%/*}" | tr -d ' ')
    if [ "$extents" = - ] || [ "$extents" -gt "$free" ]; then extents=$free; fi
    [ "$extents" -eq 0 ] || lvextend --config "$no_files" --extents "+$extents" "$volume"
  fi

  case $type in
    ext*) resize2fs "/dev/$device" ;;
    xfs) xfs_growfs "$mount" >/dev/null ;;
    btrfs) btrfs filesystem resize max "$mount" ;;
  esac

  [ "$volume" = - ] || vgcfgbackup "${volume%/*}" || :
}

# The script itself is the standard input.
grow "$@" </dev/null 2>&1
