#!/bin/sh
# jarvis-compose ENGINE PROJECT FOLDER ARGUMENT...
# Runs the Compose program that manages a project, in the project's folder.
engine=$1 project=$2
cd "$3" || exit
shift 3
set -- --project-name "$project" "$@"

if [ "$engine" = podman ]; then
  containers=$(podman ps --all --quiet --filter "label=io.podman.compose.project=$project")
  if [ -n "$containers" ]; then
    # podman-compose gives a new container empty anonymous volumes, whose names are random.
    # shellcheck disable=SC2086
    if podman container inspect --format '{{range .Mounts}}{{println .Name}}{{end}}' -- $containers | grep -Eqx '[0-9a-f]{64}'; then
      exit 93
    fi
    # podman-compose does not notice a new image.
    for argument; do
      shift
      set -- "$@" "$argument"
      if [ "$argument" = --no-build ]; then set -- "$@" --force-recreate; fi
    done
    exec podman-compose "$@"
  fi
  unset DOCKER_CONTEXT
  export DOCKER_HOST=unix:///run/podman/podman.sock
fi

if docker compose version >/dev/null 2>&1; then exec docker compose --project-directory "$PWD" "$@"; fi
exec docker-compose --project-directory "$PWD" "$@"
