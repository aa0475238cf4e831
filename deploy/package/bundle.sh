#!/bin/bash
# Builds a server for Linux that carries its media server, so that one file is enough. The checkout stays as it is.
#   deploy/package/bundle.sh MEDIA_SERVER OUTPUT
# COMPRESSION_LEVEL is from 1 (fast, for tests) to 9.
set -euo pipefail
media=$(realpath "$1") out=$(realpath "$2")
cd -P "$(dirname "$0")/../.."
staging=$(mktemp -d)
trap 'rm -rf "$staging"' EXIT

gzip -n "-${COMPRESSION_LEVEL:-6}" <"$media" >"$staging/media.gz"
echo "{\"Replace\": {\"cmd/rookery/rookery-media.gz\": \"$staging/media.gz\"}}" >"$staging/overlay.json"
go build -overlay "$staging/overlay.json" -ldflags '-s -w' -o "$out" ./cmd/rookery
