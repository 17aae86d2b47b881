#!/usr/bin/env bash
# Checks formatting, TypeScript types, shell scripts and GitHub workflows.
# The C# analyzers run as part of the build.
set -uo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.." || exit 1

status=0
# CSharpier also walks ignored folders, and follows the links of the Debian roots in artifacts without end.
{ dotnet tool restore -v quiet && dotnet csharpier check bench eng src tests Directory.* Jarvis.slnx; } || status=1
npm --prefix web run --silent check || status=1
(cd models && ../web/node_modules/.bin/biome check) || status=1

mapfile -t scripts < <(find . \( -name node_modules -o -name artifacts -o -name .git \) -prune -o -name '*.sh' -print)
shellcheck --external-sources jarvis .ci/run packaging/debian/{postinst,prerm,postrm} "${scripts[@]}" || status=1
eng/lint-workflows.sh || (($? == 77)) || status=1
exit "$status"
