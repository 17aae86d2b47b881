#!/bin/sh
# Installed as jarvis-watch-setup: pairs this machine as a watcher, and starts jarvis-watch.service.
set -eu

if [ $# -lt 2 ]; then
  echo "Usage: jarvis-watch-setup ADDRESS CODE [--fingerprint HEX]" >&2
  echo "Copy the command from Settings → Watchers of the Jarvis to watch." >&2
  exit 64
fi
if [ "$(id -u)" != 0 ]; then
  echo "jarvis-watch-setup: run this command as root, for example with sudo." >&2
  exit 1
fi

has_systemd() {
  [ -d /run/systemd/system ]
}

was_running=false
if has_systemd && systemctl is-active --quiet jarvis-watch.service; then
  was_running=true
  systemctl stop jarvis-watch.service
fi

# The service user may not be able to enter the current folder.
cd /
if ! runuser -u jarvis -- /usr/bin/jarvis watch pair "$@" --config /etc/jarvis/jarvis.json --data /var/lib/jarvis/watcher; then
  # The earlier pairing is unchanged.
  if $was_running; then systemctl start jarvis-watch.service; fi
  exit 1
fi

has_systemd || exit 0
systemctl enable --now jarvis-watch.service
echo "Started the watcher. 'journalctl -u jarvis-watch' shows its log."
if systemctl is-active --quiet jarvis.service; then
  echo "The Jarvis server also runs on this machine. If it is not used here, run: systemctl disable --now jarvis"
fi
