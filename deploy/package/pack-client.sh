#!/bin/bash
# Packs the TypeScript client as FOLDER/rookery-client-VERSION.tgz. It needs the web client's node_modules.
#   deploy/package/pack-client.sh VERSION FOLDER
set -euo pipefail
version=$1 out=$(realpath "$2")
cd "$(dirname "$0")/../.."
web=httpapi/web/client
staging=$(mktemp -d)
trap 'rm -rf "$staging"' EXIT

$web/node_modules/.bin/tsc --project $web/sdk --outDir "$staging/dist"
cp LICENSE $web/sdk/{README.md,package.json} "$staging"
chmod -R u=rwX,go=rX "$staging"
cd "$staging"
export npm_config_update_notifier=false
npm pkg set version="$version"
npm pack --silent --pack-destination "$out"
