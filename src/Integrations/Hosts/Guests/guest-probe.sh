#!/bin/sh
# jarvis-guest-probe tcp|http|https HOST PORT
# Connects to a port, and sends the data as the request. Prints "result" with open, closed, timeout or unsupported, and
# "time" with the uptime before and after. For HTTP it adds the response's first line, and for HTTPS the certificate.
# The single-quoted programs are for the inner shells.
# shellcheck disable=SC2016
TIMEOUT=5

connect() {
  if [ "$1" = https ] && has openssl; then
    case $2 in *:*) address=[$2] ;; *) address=$2 ;; esac
    data | limit $TIMEOUT openssl s_client -ign_eof -connect "$address:$3"
  elif [ "$1" = https ]; then
    return 127
  elif has bash; then
    data | limit $TIMEOUT bash -c 'exec 3<>"/dev/tcp/$2/$3" || exit 1; [ "$1" = tcp ] || { cat >&3; head -n 1 <&3; }' bash "$@"
  else
    # With -e, BusyBox's nc keeps its side open until the answer has arrived.
    data | limit $TIMEOUT sh -c 'exec nc "$2" "$3" -e sh -c "$0" "$1" 4<&0 5>&1' '[ "$0" = tcp ] || { cat <&4; head -n 1 >&5; }' "$@"
  fi
}

read -r before _ </proc/uptime
response=$({
  connect "$@" 2>/dev/null
  printf '\nexit %s' $?
} | head -c 65536)
read -r after _ </proc/uptime
case ${response##*exit } in
  127) echo 'result unsupported' ;;
  124 | 137) echo 'result timeout' ;;
  [1-9]) echo 'result closed' ;;
  *) echo 'result open' ;;
esac
echo "time $before $after"
printf '%s\n' "$response" | sed -n '/^-----BEGIN CERTIFICATE/,/^-----END CERTIFICATE/p; /^HTTP\/[0-9.]* [0-9][0-9][0-9]/{p;q;}'
