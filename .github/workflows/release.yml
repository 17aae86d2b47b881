name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    # Debian, because the tests and the packaging use its packages. Privileged for chroot and namespaces.
    container:
      image: debian:trixie
      options: --privileged
    env:
      DEB_MAINTAINER: ${{ vars.DEB_MAINTAINER }}
    steps:
      - name: Install the base tools
        run: |
          apt-get update
          apt-get install -y --no-install-recommends ca-certificates curl git libicu76 make xz-utils
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Check that the tag matches the version
        run: |
          grep -qF "<Version>${GITHUB_REF_NAME#v}</Version>" Directory.Build.props || {
            echo "Tag $GITHUB_REF_NAME does not match the version in Directory.Build.props." >&2
            exit 1
          }
      - uses: actions/setup-dotnet@v6
        with:
          global-json-file: global.json
      - uses: actions/setup-node@v7
        with:
          node-version: 22
      - run: ./test.sh
      - run: make dist
      - run: make dist-check
      - uses: actions/upload-artifact@v7
        with:
          name: dist
          path: artifacts/dist
          if-no-files-found: error

  publish:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          name: dist
          path: artifacts/dist
      - run: sha256sum --check SHA256SUMS
        working-directory: artifacts/dist
      - name: Install the verifier of Debian 13
        run: sudo apt-get update && sudo apt-get install -y --no-install-recommends sqv
      # Only this job sees the key, because the build runs the code of many dependencies.
      - name: Sign the release and add the apt repository
        env:
          SECRET_KEY: ${{ secrets.RELEASE_SIGNING_KEY }}
          RELEASE_URL: ${{ vars.RELEASE_URL || format('{0}/{1}/releases/latest/download', github.server_url, github.repository) }}
        run: |
          if [[ -z $SECRET_KEY ]]; then
            echo "::warning::This release is unsigned and has no apt repository, because the secret RELEASE_SIGNING_KEY is not set."
            exit 0
          fi
          GNUPGHOME=$(mktemp -d)
          export GNUPGHOME
          trap 'gpgconf --kill gpg-agent; rm -rf "$GNUPGHOME"' EXIT
          gpg --batch --quiet --import <<<"$SECRET_KEY"
          fingerprint=$(gpg --with-colons --list-secret-keys | awk -F: '$1 == "fpr" && !seen++ { print $10 }')
          SIGNING_KEY=${fingerprint:?The secret holds no secret key} packaging/sign.sh artifacts/dist
      - name: Publish the release
        working-directory: artifacts/dist
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes --title "Jarvis ${GITHUB_REF_NAME#v}" ./*
