#!/usr/bin/env bash
# Usage: sandbox.sh FOLDER MACHINE LAUNCH [INSTALLER ARGUMENT]...
# Runs install.sh with a PATH that holds only the stand-ins and harmless tools, so it cannot change this machine.
#   MACHINE  "debian", or a major version of Proxmox VE
#   LAUNCH   "file", "trace" (bash -x) or "pipe" (like curl | bash), each on a pseudo-terminal on which the caller's input
#            is typed, or "no-terminal" (piped, as in a provisioning script)
set -euo pipefail
here=$(cd "${BASH_SOURCE[0]%/*}" && pwd)
installer=$here/../../../install.sh
folder=$1 machine=$2 launch=$3
shift 3
# A signed release has its own installer.
[[ ! -f $folder/downloads/install.sh ]] || installer=$folder/downloads/install.sh

if [[ ! -d $folder/bin ]]; then
  mkdir -p "$folder"/{bin,tmp,downloads,state/guests,state/host}
  touch "$folder"/state/{users,tokens,roles,acl,templates} "$folder"/{calls,violations}
  mapfile -t tools < <(type -P base64 bash cat cp gpgv grep mkdir mktemp mv od perl rm setsid sha256sum sort stty tail timeout tr)
  ln -s "${tools[@]}" "$folder/bin"
  stand_ins=(apt-get curl dd dpkg dpkg-deb dpkg-query id install ip journalctl sleep systemctl test)
  [[ $machine == debian ]] || stand_ins+=(pct pveam pvesh pvesm pveum pveversion)
  for name in "${stand_ins[@]}"; do
    ln -s "$here/stand-in.sh" "$folder/bin/$name"
  done
fi

# The file empty-directory starts the installer where no package is.
if [[ -e $folder/empty-directory ]]; then cd "$folder/tmp"; else cd "$folder/downloads"; fi
# A test run in the background inherits an ignored SIGINT, which a script cannot trap.
sandbox=(env -i --default-signal "PATH=$folder/bin" "TMPDIR=$folder/tmp" "SANDBOX=$folder" "STAND_INS=$here" "PVE_MAJOR=$machine")
# shellcheck disable=SC2016 # The inner shell expands these.
with_pid=(bash -c 'echo $$ >"$SANDBOX/pid" && exec bash "$@"' bash)
case $launch in
  file) command="exec ${sandbox[*]@Q} ${with_pid[*]@Q} ${installer@Q} ${*@Q}" ;;
  trace) command="exec ${sandbox[*]@Q} bash -x ${installer@Q} ${*@Q}" ;;
  pipe) command="exec ${sandbox[*]@Q} bash -s -- ${*@Q} < <(cat ${installer@Q})" ;;
  no-terminal) exec setsid --wait "${sandbox[@]}" bash -s -- "$@" < <(cat "$installer") ;;
  *) exit 64 ;;
esac
SHELL=$BASH exec script --quiet --return --command "$command" /dev/null
