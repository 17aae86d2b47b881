#!/bin/sh
# jarvis-list-folders MOUNT_POINT
# Prints the size in KiB and the path of the largest folders of one file system. It changes nothing.
PATH=/usr/sbin:/usr/bin:/sbin:/bin
export PATH LC_ALL=C
cd "$1" 2>/dev/null || exit 3
for program in du awk sort head; do command -v "$program" >/dev/null || exit 127; done

# du prints each folder as soon as it is measured, and "." last, so the time limit still leaves a partial list.
if timeout 5 true 2>/dev/null; then limit='timeout 25'; else limit=; fi
if nice true 2>/dev/null; then limit="$limit nice"; fi

# awk drops the small folders, so that sort needs no temporary file on a full disk.
$limit du -x -k -d 4 . 2>/dev/null </dev/null | awk '$1 >= 1024 || $2 == "."' | sort -rn | head -n 200
