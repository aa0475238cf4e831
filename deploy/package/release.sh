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
binary=$(mktemp -d)/rookery
trap 'rm -rf "$(dirname "$binary")"' EXIT
for platform in linux/amd64 linux/arm64 darwin/arm64; do
	echo "building rookery $version for $platform"
	CGO_ENABLED=0 GOOS=${platform%/*} GOARCH=${platform#*/} go build -ldflags '-s -w' -o "$binary" ./cmd/rookery
	deploy/package/pack.sh "$binary" "$version" "$platform" dist
done
deploy/package/pack-client.sh "$version" dist
(cd dist && sha256sum -- * >SHA256SUMS)
ls -l dist
