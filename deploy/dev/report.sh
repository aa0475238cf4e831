#!/bin/bash
# Runs a command that prints the output of go test -json, saves that in a file, and shows its progress. It ends with every skip
# and failure, a count, the slowest tests and the messages of the failed ones.
#   deploy/dev/report.sh FILE COMMAND...
set -uo pipefail
results=$1
shift
export GOTESTSUM_JSONFILE=$results

# Passed subtests and tests of under a second would bury the rest.
quick='^(EMPTY |PASS [^ ]+\.(Test|Fuzz)[^ ]*/|PASS .* \(0\.[0-9]+s\)$)'
bin/gotestsum --format testname --raw-command -- "$@" | grep --line-buffered -avE "$quick"
status=${PIPESTATUS[0]}

echo "The slowest tests:"
bin/gotestsum tool slowest --num 10 | sed 's|^github.com/rookery-chat/rookery/|  |'

# In the summary above, the logs of servers bury what a test itself has reported.
sed -nE 's|.*"Action":"fail",("Package":"[^"]+","Test":"[^"]+").*|\1|p' "$results" | head -n 5 | while read -r failed; do
	echo "The last messages of ${failed##*:}:"
	grep -aF "$failed," "$results" | sed -nE 's|.*"Output":" +([a-z0-9_]+\.go:[0-9]+: .*)\\n".*|  \1|p' | tail -n 15 | cut -c -400
done
exit "$status"
