#!/bin/bash
# Looks for tests that fail now and then. Beside a busy core, it runs the quick tests in shuffled order, and then the fast ones
# a hundred times. make calls it.
set -uo pipefail
cd "$(dirname "$0")/../.." || exit
export ROOKERY_TEST_SOAK='' ROOKERY_TEST_QUICK=1 RAPID_CHECKS=15 GOFLAGS="$GOFLAGS -shuffle=on"
fast_seconds=0.25

go list -deps -test -export ./... >/dev/null || exit # compiles while all cores are free
while kill -0 $$ 2>/dev/null; do :; done &

status=0
deploy/dev/test.sh parts quick || status=1

# The time of a test doesn't include its parallel subtests. Whole servers are never fast, but one may share those of another test.
export TEST_PLAN=$PWD/bin/results/parts/fast.txt
sed -nE 's|.*"Action":"pass","Package":"'"$(go list -m)"'/([^"]+)","Test":"([^"/]+).*"Elapsed":([0-9.]+).*|\1 \2 \3|p' bin/results/parts/quick.json |
	awk -v limit=$fast_seconds '!/servertest/ {sum[$1 " " $2] += $3} END {for (test in sum) if (sum[test] < limit) print test}' |
	sort >"$TEST_PLAN"
echo "=== Repeating $(wc -l <"$TEST_PLAN") tests that took under $fast_seconds seconds"
TEST_ORDERS=10 deploy/dev/report.sh bin/results/parts/fast.json deploy/dev/rounds.sh || status=1
exit $status
