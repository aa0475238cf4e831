#!/bin/bash
# Runs the tests in rounds, with one Postgres. make test builds what they need.
#   deploy/dev/test.sh GO-TEST-FLAG...
set -uo pipefail
cd "$(dirname "$0")/../.."

if [ -z "${ROOKERY_TEST_POSTGRES_URL:-}" ]; then
	# Each test database is a copy of hundreds of files. On a disk, the CPUs wait for those writes.
	if [ "$(df -Pk /dev/shm 2>/dev/null | awk 'NR == 2 {print int($4 / 2^20)}')" -ge 4 ] 2>/dev/null && ! grep -qE ' /dev/shm .*noexec' /proc/mounts; then
		TMPDIR=$(mktemp -d /dev/shm/rookery.XXX) && chmod 1777 "$TMPDIR" || exit
		export TMPDIR
		trap 'rm -rf "$TMPDIR"' EXIT
	fi
	bin/withpostgres deploy/dev/test.sh "$@"
	exit
fi

export GOGC=400
# Go's scheduler polls every 20 µs in each of a dozen servers, and timers are costly in a virtual machine. Children inherit this.
[ ! -w /proc/$$/timerslack_ns ] || echo 1000000 >/proc/$$/timerslack_ns
servers=./cmd/rookery/servertest
browsers=./httpapi/web
# These wait for timeouts, so they start first.
waiting='./httpapi ./persistence ./cluster ./persistence/embedded ./persistence/jobs ./persistence/backup'
# These have no deadlines, so they get the CPU time that the rounds leave.
patient='./protocol/... ./actors/rules/... ./actors/dispatch/validate ./actors/media/replay/fmp4 ./httpapi/web/bundle'
# shellcheck disable=SC2086 # lists
others=$(go list ./... | grep -vxF "$(go list $servers $browsers $waiting $patient ./deploy/package)")

trap 'exit 130' INT # or the next round would begin
logs=$(mktemp -d) || exit
trap 'rm -rf "$logs"' EXIT
# shellcheck disable=SC2086
nice go test "$@" $patient >"$logs/patient" &
patient_tests=$!
nice make test-client >"$logs/client" 2>&1 &
client_tests=$!

status=0
round() { go test "${flags[@]}" "$@" || status=1; }
# Go links a test again unless it finds the binary here, and linking takes a minute in all. Names must be unique, and
# protocol repeats some.
flags=("$@" -o bin/tests/)
# shellcheck disable=SC2086
round -p $(($(getconf _NPROCESSORS_ONLN) + 3)) -parallel 4 $waiting $others
# Servers and browsers have deadlines, so they don't share the machine.
round -parallel 5 $servers
round -parallel 5 $browsers
wait $patient_tests || status=1
cat "$logs/patient"
wait $client_tests || { cat "$logs/client" >&2; status=1; }
exit $status
