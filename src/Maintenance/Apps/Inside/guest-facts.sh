#!/bin/sh
# jarvis-guest-facts mounts | network | lookup NAME | container ENGINE ID
# Prints facts about this guest. It changes nothing, and prints no values of environment variables.
# The single-quoted programs are for awk and for a Go template.
# shellcheck disable=SC2016
case $1 in
  mounts) cat /proc/self/mountinfo ;;
  network)
    sed -n 's/^nameserver[[:space:]]*/dns /p' /etc/resolv.conf
    if has ip; then { limit 10 ip -4 route; limit 10 ip -6 route; } | sed 's/^/route /'; else echo no-routes; fi
    ;;
  lookup)
    if has getent; then
      limit 20 getent ahosts "$2" | awk '{ print $1 }'
    elif has nslookup; then
      # nslookup ignores the hosts file.
      awk -v name="$2" '{ sub(/#.*/, ""); for (i = 2; i <= NF; i++) if ($i == name) print $1 }' /etc/hosts | grep . ||
        limit 20 nslookup "$2" | awk '/^Name:/ { answer = 1 } answer && /^Address/ { sub(/^[^:]*: */, ""); print $1 }'
    else
      echo unsupported
    fi
    ;;
  container)
    limit 20 "$2" container inspect --format '{"mounts":{{json .Mounts}},"networks":{{json .NetworkSettings.Networks}},
      "variables":[{{range .Config.Env}}{{json (index (split . "=") 0)}},{{end}}null]}' -- "$3"
    ;;
esac 2>/dev/null | head -c 200000
