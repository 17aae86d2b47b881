#!/bin/sh
# jarvis-app-discovery
# Lists the containers, services and listening ports of this guest, one record per line. It changes nothing, and reads
# neither environment variables nor command lines. Each section ends with its status, and the report with "end".
# The single-quoted programs are for awk and for Go templates.
# shellcheck disable=SC2016
PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/snap/bin
export PATH LC_ALL=C HOME=/root DOCKER_CONTEXT=default

ABSENT=90 STOPPED=91 TOO_LARGE=92

has() { command -v "$1" >/dev/null; }

if timeout -s KILL 5 true 2>/dev/null; then
  limit() { timeout -s KILL 15 "$@"; }
else
  limit() { "$@"; }
fi

section() {
  "read_$1"
  case $? in
    0) status=ok ;;
    "$ABSENT") status=absent ;;
    "$STOPPED") status=stopped ;;
    "$TOO_LARGE") status=too-large ;;
    124 | 137) status=timeout ;;
    *) status=failed ;;
  esac
  echo "section $1 $status"
}

read_system() {
  echo "time $(date +%s)"
  init=
  if [ -d /run/systemd/system ]; then init=systemd; elif [ -d /run/openrc ]; then init=openrc; fi
  echo "init $init"
  if has apt-get; then echo 'packages apt'; elif has apk; then echo 'packages apk'; elif has dnf; then echo 'packages dnf'; fi
  cat /sys/class/net/e*/address | sed -n '1s/^/mac /p'
  limit ip -o addr show | awk '/ scope global/ && ++count <= 64 { print "address", $2, $4 }'
}

# The community scripts name the app in their update command, and keep its version in a file.
read_script() {
  [ -f /usr/bin/update ] || return 0
  name=$(head -c 4096 /usr/bin/update | sed -n 's|.*/ct/\([A-Za-z0-9][A-Za-z0-9._-]*\)\.sh.*|\1|p' | head -n 1)
  [ -n "$name" ] || return 0
  version=
  for file in "/root/.$name" "/opt/${name}_version.txt"; do
    if [ -z "$version" ] && [ -f "$file" ]; then
      version=$(head -c 64 "$file" | sed -n '1{/^v\{0,1\}[0-9]\{1,8\}[.-][A-Za-z0-9.+_-]*$/p;}')
    fi
  done
  echo "script $name $version"
}

read_systemd() {
  units=$(limit systemctl list-units --type=service --all --plain --full --no-legend --no-pager) || return
  units=$(printf '%s\n' "$units" | awk '{ sub(/^[* ]+/, "") } $2 == "loaded" || $3 != "inactive" { print $1, $3, $4 }') || return
  printf '%s\n' "$units" | sed 's/^/unit /'
  names=$(printf '%s\n' "$units" | awk 'NF && $2 != "inactive" && $3 != "exited" { print $1 }')
  [ -n "$names" ] || return 0
  properties=Id,Result,NRestarts,ExecMainStatus,InvocationID,Type,Transient,TriggeredBy,BusName,UnitFileState,WantedBy,RequiredBy
  # shellcheck disable=SC2086
  details=$(limit systemctl show --property=$properties -- $names) || return
  printf '%s\n\n' "$details" | awk 'NF { line = line " " $1; next } line { print "unit-details" line; line = "" }'
}

read_openrc() {
  crashed=" $(limit rc-status --crashed | tr '\n' ' ')"
  for file in /etc/init.d/*; do
    name=${file##*/} state=stopped pid='' since=''
    case $name in *[!A-Za-z0-9_.@-]* | *.sh) continue ;; esac
    if [ -e "/run/openrc/started/$name" ]; then
      state=started
      since=$(stat -c %Y "/run/openrc/started/$name")
      pidfile=$(cat "/run/openrc/daemons/$name"/* | sed -n 's/^pidfile=//p' | head -n 1)
      # Debian's start-stop-daemon does not register its daemons with OpenRC.
      pidfile=${pidfile:-/run/$name.pid}
      if [ -f "$pidfile" ]; then pid=$(head -c 12 "$pidfile" | sed -n '1{/^[0-9]*$/p;}'); fi
      if [ -n "$pid" ] && [ ! -d "/proc/$pid" ]; then state=crashed; fi
    elif [ -e "/run/openrc/failed/$name" ]; then
      state=failed
    fi
    case $crashed in *" $name "*) state=crashed ;; esac
    start=manual
    for link in /etc/runlevels/*/"$name"; do
      if [ -L "$link" ]; then start=boot; fi
    done
    echo "openrc $name $state ${pid:-0} ${since:-0} $start"
  done
}

read_services() {
  [ -n "$init" ] || return "$ABSENT"
  "read_$init"
}

# Finds each listening socket's process, with its parents and its control group.
# A resolver can have thousands of UDP ports from 32768, so only the first of those are listed.
read_ports() {
  sockets=$(for table in tcp tcp6 udp udp6; do
    [ -r "/proc/net/$table" ] || continue
    limit awk -v protocol="${table%6}" '
      (protocol == "tcp" ? $4 == "0A" : $4 == "07" && ($2 ~ /:[0-7]...$/ || ++high <= 50)) && !seen[$2]++ { print "socket", $10, protocol, $2 }
    ' "/proc/net/$table" || exit
  done) || return
  [ "$(printf '%s\n' "$sockets" | wc -l)" -le 1000 ] || return "$TOO_LARGE"
  {
    printf '%s\n' "$sockets"
    limit env QUOTING_STYLE=escape ls -ln /proc/[0-9]*/fd
    echo "status $?"
  } | limit awk '
    function word(text) { gsub(/[^A-Za-z0-9_.@:\/\\-]/, "_", text); return text == "" ? "-" : text }
    function find(file, pattern,   line, found) {
      while ((getline line < file) > 0) if (sub(pattern, "", line) && length(line) > length(found)) found = line
      close(file)
      return found
    }
    $1 == "socket" { address[$2] = $3 " " $4; next }
    $1 == "status" { status = $2; next }
    /^\/proc\// { split($0, path, "/"); pid = path[3] + 0; next }
    match($0, / -> /) {
      inode = substr($0, RSTART + 4)
      if (sub(/^socket:\[/, "", inode) && sub(/\]$/, "", inode) && inode in address)
        if (!(inode in owner) || owner[inode] == 1 || (pid > 1 && pid < owner[inode])) owner[inode] = pid
    }
    END {
      if (status == 124 || status == 137) exit status
      for (inode in address) {
        pids = pid = parent = owner[inode] + 0
        for (i = 0; i < 3 && (parent = find("/proc/" parent "/status", "^PPid:[^0-9]*") + 0) > 1; i++) pids = pids "," parent
        group = find("/proc/" pid "/cgroup", "^[0-9]+:(name=systemd|name=openrc)?:")
        print "port", address[inode], pids, word(find("/proc/" pid "/comm", "^")), word(substr(group, 1, 300))
      }
    }'
}

# Prints a template for a JSON field with a bounded text.
field() { printf '"%s":{{json (printf "%%.%ss" (%s))}},' "$1" "$2" "$3"; }
label() { field "$1" "$2" "index .Config.Labels \"$3\""; }

container_template() {
  field imageId 80 .Image
  field id 64 .ID
  field name 200 .Name
  field image 300 .Config.Image
  field status 20 .State.Status
  field error 300 .State.Error
  field restartPolicy 20 .HostConfig.RestartPolicy.Name
  field networkMode 100 .HostConfig.NetworkMode
  label version 64 org.opencontainers.image.version
  label base 20 org.opencontainers.image.ref.name
  label unit 200 PODMAN_SYSTEMD_UNIT
  label project 100 com.docker.compose.project
  label service 100 com.docker.compose.service
  label configFiles 1000 com.docker.compose.project.config_files
  label workingDir 500 com.docker.compose.project.working_dir
  label envFiles 1000 com.docker.compose.project.environment_file
  label swarmTask 200 com.docker.swarm.task.name
  label oneOff 5 com.docker.compose.oneoff
  printf '%s' '"exitCode":{{json .State.ExitCode}},"oom":{{json .State.OOMKilled}},"restarts":{{json .RestartCount}},' \
    '"startedAt":{{json .State.StartedAt}},"finishedAt":{{json .State.FinishedAt}},' \
    '"health":{{if .State.Health}}{{json .State.Health.Status}}{{else}}""{{end}},' \
    '"ports":[{{$count := ""}}{{range $port, $bindings := .NetworkSettings.Ports}}{{if and $bindings (lt (len $count) 40)}}' \
    '{{$count = print $count "x"}}[{{json $port}},{{json $bindings}}],{{end}}{{end}}null]'
}

list_containers() {
  ids=$(limit "$1" ps --all --quiet --no-trunc) || return
  [ -n "$ids" ] || return 0
  [ "$(printf '%s\n' "$ids" | wc -l)" -le 200 ] || return "$TOO_LARGE"
  # shellcheck disable=SC2086
  containers=$(limit "$1" container inspect --format "container $1 { $(container_template) }" -- $ids) || return
  printf '%s\n' "$containers"
  ids=$(printf '%s\n' "$containers" | sed -n 's/^container [a-z]* { "imageId":"\([a-z0-9:]*\)".*/\1/p' | sort -u)
  # shellcheck disable=SC2086
  images=$(limit "$1" image inspect --format "image $1 [{{json .ID}},{{json .RepoDigests}}]" -- $ids)
  printf '%s\n' "$images"
}

# A container that is removed between two commands fails the first attempt.
read_containers() {
  list_containers "$1"
  result=$?
  case $result in 1 | 125) list_containers "$1" ;; *) return "$result" ;; esac
}

read_docker() {
  has docker || return "$ABSENT"
  case $(limit docker --version) in podman*) return "$ABSENT" ;; esac
  [ -S /var/run/docker.sock ] || return "$STOPPED"
  if [ "$init" = systemd ]; then
    # A request to the socket would start a daemon that is stopped.
    case $(limit systemctl is-active docker.socket docker.service | tr '\n' ' ') in
      'active active ') ;;
      'active '*) return "$STOPPED" ;;
      '') return 1 ;;
    esac
  fi
  read_containers docker
}

read_podman() {
  # Podman creates its storage on first use.
  has podman && { [ -d /var/lib/containers/storage ] || [ -d /run/libpod ]; } || return "$ABSENT"
  read_containers podman
}

report() {
  echo 'jarvis-apps 1'
  read_system
  read_script
  for part in services ports docker podman; do section "$part"; done
  echo end
}

report </dev/null 2>/dev/null | head -c 250000
