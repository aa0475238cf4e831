#!/bin/bash
# Prints the version number in the source, and fails if the commit has the tag of another version.
set -euo pipefail
cd "$(dirname "$0")/../.."
source=cmd/rookery/version.go
version=$(grep '^const releaseVersion = ' $source | cut -d'"' -f2)
tags=$(git tag --points-at HEAD --list 'v[0-9]*')
for tag in $tags; do
	[ "$tag" = "v$version" ] || { echo "The tag is $tag, but $source says $version: correct one of them" >&2; exit 1; }
done
echo "$version"
