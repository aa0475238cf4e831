#!/bin/bash
# Packs a server and its media server into a Debian package. As two files, they also run where programs in memory are forbidden.
#   deploy/package/pack-deb.sh SERVER MEDIA_SERVER VERSION ARCHITECTURE FOLDER
# COMPRESSION_LEVEL is from 1 (fast, for tests) to 9.
set -euo pipefail
server=$(realpath "$1") media=$(realpath "$2") version=$3 architecture=$4 out=$(realpath "$5")
cd "$(dirname "$0")/../.."
SOURCE_DATE_EPOCH=$(git log -1 --format=%ct) # the time of all files
export SOURCE_DATE_EPOCH
staging=$(mktemp -d)
trap 'rm -rf "$staging"' EXIT

# The commit's time is the Debian revision, so that apt upgrades to any later commit. A tilde sorts 1.2.0-rc1 below 1.2.0.
package_version=$(tr - '~' <<<"$version")-$(date --utc --date="@$SOURCE_DATE_EPOCH" +%Y%m%d%H%M%S)
{
	cat deploy/package/nfpm.yaml
	echo "deb: {compression: 'gzip:${COMPRESSION_LEVEL:-6}'}" # nfpm reads no variable here
} >"$staging/nfpm.yaml"
PACKAGE_VERSION=$package_version ARCHITECTURE=$architecture SERVER=$server MEDIA_SERVER=$media \
	go run github.com/goreleaser/nfpm/v2/cmd/nfpm@v2.49.1 package --config "$staging/nfpm.yaml" --packager deb \
	--target "$out/rookery_${version}_$architecture.deb"
