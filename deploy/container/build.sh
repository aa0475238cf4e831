#!/bin/bash
# Builds the image localhost/rookery:VERSION with Buildah, which needs no daemon. Foreign platforms need qemu-user-static.
#   deploy/container/build.sh PLATFORM[,PLATFORM...] [FLAG OF BUILDAH...]
set -euo pipefail
cd "$(dirname "$0")/../.."
version=$(deploy/package/version.sh)
image=localhost/rookery:$version

# Buildah would add to the list of an earlier build.
if buildah manifest exists "$image"; then buildah manifest rm "$image"; fi
# Only Docker's format has health checks.
buildah build --format docker --platform "$1" --manifest "$image" \
	--file deploy/container/Dockerfile --ignorefile deploy/container/Dockerfile.dockerignore \
	--label "org.opencontainers.image.version=$version" --label "org.opencontainers.image.revision=$(git rev-parse HEAD)" "${@:2}" .
