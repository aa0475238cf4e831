#!/bin/bash
# Packs a binary into a tarball.
#   deploy/package/pack.sh BINARY VERSION SYSTEM/ARCHITECTURE FOLDER
# COMPRESSION_LEVEL is from 1 (fast, for tests) to 9.
set -euo pipefail
level=${COMPRESSION_LEVEL:-6}
binary=$(realpath "$1") version=$2 system=${3%/*} architecture=${3#*/} out=$(realpath "$4")
cd "$(dirname "$0")/../.."
SOURCE_DATE_EPOCH=$(git log -1 --format=%ct) # the time of all files
staging=$(mktemp -d)
trap 'rm -rf "$staging"' EXIT

name=rookery-v$version-$system-$architecture
mkdir "$staging/$name"
cp "$binary" "$staging/$name/rookery"
cp httpapi/license/notices.txt "$staging/$name"
# The manual, with the files that it links to.
git ls-files -z LICENSE README.md deploy/{compose.yaml,docs,examples,helm,monitoring,nginx,systemd} \
	persistence/migrations/README.md httpapi/web/client/sdk/README.md | xargs -0 cp --parents --target-directory "$staging/$name"
[ "$system" != linux ] || cp deploy/systemd/rookery.service deploy/package/rookery.toml "$staging/$name"
tar --create --directory "$staging" --sort=name --format=gnu --mtime="@$SOURCE_DATE_EPOCH" \
	--owner=0 --group=0 --numeric-owner --mode='u=rwX,go=rX' "$name" | gzip -n "-$level" >"$out/$name.tar.gz"
