#!/bin/sh
# Lists what decides which kernels a node needs, one record per line, and ends with "end". It needs no privileges.
set -eu
export LC_ALL=C

echo "running $(uname -r)"

# proxmox-boot-tool keeps its pins and manually added kernels in /etc/kernel. GRUB can have a default of its own.
for file in /etc/kernel/proxmox-boot-pin /etc/kernel/next-boot-pin /etc/kernel/proxmox-boot-manual-kernels \
  /etc/kernel/pve-efiboot-manual-kernels /etc/default/grub /etc/default/grub.d/*.cfg /boot/grub/grubenv; do
  [ -e "$file" ] || continue
  if [ -r "$file" ]; then
    sed -n '/^[[:space:]]*#/!s/^/pinned /p' "$file"
    echo
  else
    echo "unreadable $file"
  fi
done

for file in /boot/vmlinuz-* /boot/initrd.img-*; do
  [ ! -s "$file" ] || echo "file ${file#/boot/}"
done

# apt refuses to run while dpkg has changes in its journal.
for file in /var/lib/dpkg/updates/[0-9]*; do
  [ ! -e "$file" ] || echo "journal ${file##*/}"
done

df -Pk /var/lib/dpkg | { read -r _ && read -r _ _ _ free _ && echo "free $free"; } || :

# shellcheck disable=SC2016 # dpkg-query expands these.
packages=$(dpkg-query --show --showformat='package ${db:Status-Abbrev}|${Package}|${Installed-Size}|${Depends},${Pre-Depends}\n')
printf '%s\n' "$packages" | grep -e '-kernel-' || :
echo end
