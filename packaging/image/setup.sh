#!/bin/sh
# Turns a minimal Debian into the Jarvis image. Runs inside it, for both build.sh and the Dockerfile.
#   setup.sh dependencies FILE.deb    installs the packages that Jarvis depends on or recommends
#   setup.sh package FILE.deb         installs Jarvis
set -eu
export DEBIAN_FRONTEND=noninteractive

case $1 in
  dependencies)
    apt-get update
    apt-get upgrade -y
    # Only the package's own recommendations, not theirs.
    apt-get satisfy -y --no-install-recommends "$(dpkg-deb --field "$2" Depends)" "$(dpkg-deb --field "$2" Recommends)"
    apt-get clean
    rm -rf /var/lib/apt/lists/*
    ;;
  package)
    # A fixed ID, so that a volume keeps its owner across image versions.
    groupadd --gid 10001 jarvis
    useradd --uid 10001 --gid 10001 --home-dir /var/lib/jarvis --no-create-home --shell /usr/sbin/nologin jarvis
    # Debian's slim image excludes /usr/share/doc, which has the license notices and the SBOM.
    dpkg --path-include='/usr/share/doc/jarvis/*' --install "$2"
    # The default configuration holds no secret, and the container may run with another user ID.
    chmod 644 /etc/jarvis/jarvis.json
    find /var/log -type f -delete
    ;;
  *)
    echo "setup.sh: unknown step '$1'" >&2
    exit 2
    ;;
esac
