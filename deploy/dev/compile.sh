#!/bin/bash
# Fills Go's build cache with packages and all that they import, and shows the progress. make calls it.
#   deploy/dev/compile.sh DESCRIPTION MODULE_DIRECTORY [-test] PACKAGE...
set -euo pipefail
description=$1
cd "$2"
shift 2
# The compiler would spend a third of its time on garbage collection. Only a few packages reach the limit.
export GOGC=off GOMEMLIMIT=1200MiB

echo "Compiling $description"
total=$(go list -deps "$@" | wc -l) # also downloads the modules
# -v names each package that is not in the cache yet. Other lines are errors.
go list -deps -export -v "$@" 2>&1 >/dev/null | {
	compiled=0 shown=$SECONDS
	while IFS= read -r line; do
		if [[ ! $line =~ ^[[:alnum:]][^\ :]*(\ \[.*\])?$ ]]; then
			echo "$line" >&2
		elif ((++compiled && SECONDS - shown >= 10)); then
			echo "  $compiled of at most $((total)) packages, now ${line% \[*}"
			shown=$SECONDS
		fi
	done
}
