#!/bin/bash
# Builds what a release has, into dist/: for each platform a tarball, for Linux also a Debian package, the TypeScript client,
# and their SHA-256 sums. The same commit, tag and Go version give the same bytes.
set -euo pipefail
cd "$(dirname "$0")/../.."
version=$(deploy/package/version.sh)
GOFLAGS=$(grep ^- deploy/package/goflags)
export GOFLAGS

rm -rf dist
mkdir dist
built=$(mktemp -d)
trap 'rm -rf "$built"' EXIT
for platform in linux/amd64 linux/arm64 darwin/arm64; do
	echo "building rookery $version for $platform"
	target="env CGO_ENABLED=0 GOOS=${platform%/*} GOARCH=${platform#*/}"
	$target go build -ldflags '-s -w' -o "$built/rookery" ./cmd/rookery
	if [ "${platform%/*}" = linux ]; then # LiveKit for macOS needs cgo, and so a Mac
		$target go -C cmd/rookery-media build -ldflags '-s -w' -o "$built/rookery-media"
		deploy/package/pack-deb.sh "$built/rookery" "$built/rookery-media" "$version" "${platform#*/}" dist
		$target deploy/package/bundle.sh "$built/rookery-media" "$built/rookery"
	fi
	deploy/package/pack.sh "$built/rookery" "$version" "$platform" dist
done
deploy/package/pack-client.sh "$version" dist
(cd dist && sha256sum -- * >SHA256SUMS)
ls -l dist
