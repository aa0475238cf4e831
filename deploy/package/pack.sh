#!/bin/bash
# Packs a binary into a tarball, and for Linux also into a Debian package.
#   deploy/package/pack.sh BINARY VERSION SYSTEM/ARCHITECTURE FOLDER
# COMPRESSION_LEVEL is from 1 (fast, for tests) to 9.
set -euo pipefail
level=${COMPRESSION_LEVEL:-6}
binary=$(realpath "$1") version=$2 system=${3%/*} architecture=${3#*/} out=$(realpath "$4")
cd "$(dirname "$0")/../.."
SOURCE_DATE_EPOCH=$(git log -1 --format=%ct) # the time of all files, also for nfpm
export SOURCE_DATE_EPOCH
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
[ "$system" = linux ] || exit 0

# The commit's time is the Debian revision, so that apt upgrades to any later commit. A tilde sorts 1.2.0-rc1 below 1.2.0.
package_version=$(tr - '~' <<<"$version")-$(date --utc --date="@$SOURCE_DATE_EPOCH" +%Y%m%d%H%M%S)
{
	cat deploy/package/nfpm.yaml
	echo "deb: {compression: 'gzip:$level'}" # nfpm reads no variable here
} >"$staging/nfpm.yaml"
PACKAGE_VERSION=$package_version ARCHITECTURE=$architecture STAGING=$staging/$name \
	go run github.com/goreleaser/nfpm/v2/cmd/nfpm@v2.49.1 package --config "$staging/nfpm.yaml" --packager deb \
	--target "$out/rookery_${version}_$architecture.deb"
