#!/bin/bash
# Runs a command that prints the output of go test -json, and shows its progress. It ends with every skip and failure,
# a count and the slowest tests. If CI is set, a skip that skips.txt doesn't list is a failure.
#   deploy/dev/report.sh COMMAND...
set -uo pipefail
cd "$(dirname "$0")/../.."
results=bin/test-results.json
export GOTESTSUM_JSONFILE=$results

# Passed subtests and tests of under a second would bury the rest.
quick='^(EMPTY |PASS [^ ]+\.(Test|Fuzz)[^ ]*/|PASS .* \(0\.[0-9]+s\)$)'
bin/gotestsum --format testname --raw-command -- "$@" | grep --line-buffered -avE "$quick"
status=${PIPESTATUS[0]}

echo "The slowest tests:"
bin/gotestsum tool slowest --num 15 | sed 's|^github.com/rookery-chat/rookery/|  |'

unlisted=$(sed -nE 's|.*"Action":"skip","Package":"(github.com/rookery-chat/rookery/)?([^"]+)","Test":"([^"]+)".*|\2.\3|p' $results |
	grep -vxFf deploy/dev/skips.txt)
if [ -n "$unlisted" ] && [ -n "${CI:-}" ]; then
	printf 'These tests skipped, but deploy/dev/skips.txt does not list them:\n%s\n' "$unlisted" >&2
	exit 1
fi
exit "$status"
