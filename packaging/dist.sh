#!/usr/bin/env bash
# Builds the release files in artifacts/dist. Intermediate results are cached in artifacts/packaging.
set -euo pipefail
# shellcheck source=packaging/common.sh
source "$(dirname "${BASH_SOURCE[0]}")/common.sh"
cd "$repo"

usage() {
  cat <<'USAGE'
Usage: packaging/dist.sh [STAGE...]

Without a stage, builds everything. A stage uses what the stages above it built last.
ARCH is amd64 or arm64.

  web            build the dashboard
  publish-ARCH   compile the self-contained program, with its SBOM and licence notices
  tar-ARCH       jarvis-VERSION-linux-x64.tar.gz or jarvis-VERSION-linux-arm64.tar.gz
  deb-ARCH       jarvis_VERSION_ARCH.deb
  image          jarvis-VERSION-amd64.oci.tar (needs root and an amd64 machine)
  checksums      add install.sh and the Compose files, and write SHA256SUMS

With SIGNING_KEY, checksums also signs the release and adds the apt repository. See packaging/sign.sh --help.
USAGE
}

export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1
SOURCE_DATE_EPOCH=${SOURCE_DATE_EPOCH:-$(git log -1 --format=%ct 2>/dev/null || date +%s)}
export SOURCE_DATE_EPOCH

runtime_of() {
  echo "linux-${1/amd64/x64}"
}

# program_folder ARCH: prints the result of the publish stage.
program_folder() {
  [[ -x $work/program-$1/jarvis ]] || fail "run the stage publish-$1 first"
  echo "$work/program-$1"
}

build_web() {
  command -v npm >/dev/null || fail "Node and npm are not installed: https://nodejs.org/"
  step "Building the dashboard"
  if [[ ! web/node_modules/.package-lock.json -nt web/package-lock.json ]]; then
    npm ci --prefix web --prefer-offline --no-audit --no-fund --loglevel=error
  fi
  npm --prefix web run --silent build -- --logLevel warn
}

publish() {
  local arch=$1 runtime target="$work/program-$1" staging="$work/program-$1.partial" file binutils strip
  runtime=$(runtime_of "$arch")
  command -v dotnet >/dev/null || fail "the .NET SDK 10 is not installed: https://dotnet.microsoft.com/download/dotnet/10.0"
  case $arch in
    amd64) binutils=binutils-x86-64-linux-gnu strip=x86_64-linux-gnu-strip ;;
    arm64) binutils=binutils-aarch64-linux-gnu strip=aarch64-linux-gnu-strip ;;
  esac
  need_packages "$binutils"

  step "Publishing $runtime"
  rm -rf "$staging"
  mkdir -p artifacts/locks
  dotnet publish src/Server/Server.csproj -c Release -r "$runtime" --self-contained -o "$staging" \
    --artifacts-path "$work/build" --disable-build-servers -v quiet -clp:ErrorsOnly \
    -p:PublishReadyToRun=true -p:RunAnalyzers=false -p:SatelliteResourceLanguages=en -p:PathMap="$repo=/jarvis"
  for file in wwwroot/index.html manual/guide/install.md models/minilm.onnx models/silero_vad_v5.onnx; do
    [[ -f $staging/$file ]] || fail "the published program lacks $file; run the stage web first"
  done

  mv "$staging/Jarvis.Server" "$staging/jarvis"
  # Not used at run time. The LTTng trace provider would add a dependency on liblttng-ust.
  rm -f "$staging"/{Jarvis.Simulator,Jarvis.Simulator.{deps,runtimeconfig}.json,web.config,libcoreclrtraceptprovider.so}
  # The debugger's interface and the alternative garbage collectors.
  rm -f "$staging"/{libmscordbi.so,libclrgc.so,libclrgcexp.so}
  rm -f "$staging"/{*.xml,*.staticwebassets.endpoints.json,packages.lock.json}
  "$strip" --strip-unneeded "$staging/libe_sqlite3.so"
  cp LICENSE "$staging/"
  node packaging/sbom.mjs program "$staging" "$(dotnet nuget locals global-packages --list | sed 's/^[^/]*//')"
  find "$staging" -type f -exec chmod 644 {} + -o -type d -exec chmod 755 {} +
  chmod 755 "$staging"/{jarvis,createdump}
  rm -rf "$target"
  mv "$staging" "$target"

  cp "$target/sbom.cdx.json" "$dist/jarvis-$version-$runtime.sbom.cdx.json"
  cp "$target/THIRD-PARTY-NOTICES.txt" "$dist/"
}

build_tar() {
  local program name
  program=$(program_folder "$1")
  name=jarvis-$version-$(runtime_of "$1")
  step "Packing $name.tar.gz"
  tar --create --directory "$program" --transform "s:^\.:$name:" --sort=name --mtime="@$SOURCE_DATE_EPOCH" \
    --owner=0 --group=0 --numeric-owner . | gzip --no-name >"$work/$name.tar.gz"
  mv "$work/$name.tar.gz" "$dist/"
}

build_deb() {
  local arch=$1 program tree="$work/deb-$1" source=packaging/debian name=jarvis_${version}_$1.deb
  local doc="$tree/usr/share/doc/jarvis" maintainer=${DEB_MAINTAINER:-Jarvis maintainers <maintainers@jarvis.example>}
  program=$(program_folder "$arch")
  step "Packing $name"
  rm -rf "$tree"
  mkdir -p "$tree"/{DEBIAN,etc/jarvis,usr/bin,usr/lib,usr/share/man/man1} "$doc"
  cp -r "$program" "$tree/usr/lib/jarvis"
  ln -s ../lib/jarvis/jarvis "$tree/usr/bin/jarvis"
  install -D -m 644 -t "$tree/usr/lib/systemd/system" "$source"/{jarvis,jarvis-watch}.service
  install -D -m 644 -t "$tree/usr/share/jarvis" "$source/jarvis.json"
  install -D -m 755 "$source/watch-setup.sh" "$tree/usr/sbin/jarvis-watch-setup"
  install -D -m 644 "$source/lintian-overrides" "$tree/usr/share/lintian/overrides/jarvis"
  gzip -9 --no-name <"$source/jarvis.1" >"$tree/usr/share/man/man1/jarvis.1.gz"

  mv "$tree"/usr/lib/jarvis/{THIRD-PARTY-NOTICES.txt,sbom.cdx.json} "$doc/"
  rm "$tree/usr/lib/jarvis/LICENSE"
  # Error messages refer to these pages.
  cp -r --no-preserve=mode README.md ARCHITECTURE.md docs "$doc/"
  cat LICENSE "$source/copyright" >"$doc/copyright"
  gzip -9 --no-name <CHANGELOG.md >"$doc/NEWS.gz"
  printf 'jarvis (%s) stable; urgency=medium\n\n  * Release %s. NEWS.gz lists the changes.\n\n -- %s  %s\n' \
    "$version" "$version" "$maintainer" "$(date --utc --rfc-email --date="@$SOURCE_DATE_EPOCH")" |
    gzip -9 --no-name >"$doc/changelog.gz"

  install -m 755 -t "$tree/DEBIAN" "$source"/{postinst,prerm,postrm}
  {
    printf 'Package: jarvis\nVersion: %s\nArchitecture: %s\nMaintainer: %s\nInstalled-Size: %s\n' \
      "$version" "$arch" "$maintainer" "$(du -sk --apparent-size "$tree/usr" | cut -f1)"
    cat "$source/control"
  } >"$tree/DEBIAN/control"
  (cd "$tree" && find usr -type f -print0 | sort -z | xargs -0 md5sum >DEBIAN/md5sums)
  dpkg-deb --root-owner-group -Zxz -z"${DEB_COMPRESSION:-9}" --build "$tree" "$work/$name" >/dev/null
  mv "$work/$name" "$dist/"
  rm -rf "$tree"
}

write_checksums() {
  step "Writing SHA256SUMS"
  # The released file names the released image and has no source code to build from.
  sed -e '/^ *build:/d' -e "s/image: jarvis:.*/image: jarvis:$version/" compose.yaml >"$dist/compose.yaml"
  sed "s/image: jarvis:.*/image: jarvis:$version/" packaging/compose.watcher.yaml >"$dist/compose.watcher.yaml"
  packaging/sign.sh "$dist"
}

stages=("$@")
for stage in "${stages[@]}"; do
  case $stage in
    -h | --help) usage && exit 0 ;;
    web | image | checksums | publish-amd64 | publish-arm64 | tar-amd64 | tar-arm64 | deb-amd64 | deb-arm64) ;;
    *) usage >&2 && fail "unknown stage '$stage'" 2 ;;
  esac
done
[[ $version =~ ^[0-9]+\.[0-9]+\.[0-9]+$ ]] || fail "the version in Directory.Build.props must be X.Y.Z, not '$version'"
packaging/sign.sh --check
if ((${#stages[@]} == 0)); then
  stages=(web {publish,tar,deb}-amd64 {publish,tar,deb}-arm64 image checksums)
  rm -rf "$dist"
fi

mkdir -p "$dist" "$work/logs"
for stage in "${stages[@]}"; do
  started=$SECONDS
  case $stage in
    web) build_web ;;
    publish-*) publish "${stage#*-}" ;;
    tar-*) build_tar "${stage#*-}" ;;
    deb-*) build_deb "${stage#*-}" ;;
    image) as_root packaging/image/build.sh ;;
    checksums) write_checksums ;;
  esac
  echo "    $stage took $((SECONDS - started)) s"
done
