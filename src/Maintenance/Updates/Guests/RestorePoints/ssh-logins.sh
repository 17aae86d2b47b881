#!/bin/sh
# jarvis-ssh-logins SINCE PORT...
# Prints "some" if an SSH session was open at any time since a Unix time, "none" if not, and "unknown" if the journal cannot
# tell. The ports are in hexadecimal, as in /proc/net/tcp.
since=$1
shift
for port; do
  if grep -qsE "^ *[0-9]+: [0-9A-F]+:$port [0-9A-F:]+ 01 " /proc/net/tcp /proc/net/tcp6; then
    echo some
    exit
  fi
done

# A journal in memory begins again after a reboot.
if [ -z "$(journalctl -q --no-pager --until "@$since" 2>/dev/null | head -n 1)" ] ||
  ! log=$(journalctl -q --no-pager -o cat --since "@$since" -t sshd -t sshd-session -t dropbear 2>/dev/null); then
  echo unknown
elif printf '%s\n' "$log" | grep -qE '^Accepted |session closed|^Disconnected from user|auth succeeded|^Exit \('; then
  echo some
else
  echo none
fi
