#!/bin/bash
# Runs parts of the tests, and ends with their results and times. make calls it.
#   deploy/dev/test.sh PART...
#   deploy/dev/test.sh compile-race    only fills the build cache for the part race
# shellcheck disable=SC2046,SC2086 # lists
set -uo pipefail
cd "$(dirname "$0")/../.." || exit

# The media packages, httpapi, persistence and whole servers also share memory between goroutines, but take too long.
race_packages=$(echo ./cluster/... ./persistence/{writebehind,jobs} ./httpapi/ratelimit ./protocol/histogram \
	./actors/{connection,gateway,socket,relay,turn,auth,dispatch,voiceroom,service,service/{job,notice,push,activity}})
race_flow='^Test(Clients|Conversations|Native|DirectMessages|Notifications|FileUploads|GatewayMessageEvents|VoicePresence)$'

# go_test PACKAGES FLAG... prints JSON. If $selected has lines of listpart, it runs only those tests.
go_test() {
	[ -n "$1" ] || return 0
	local only=''
	[ -z "${selected:-}" ] || only="-run ^($(grep -F "$(printf ' %s \n' $1)" <<<"$selected" | cut -d' ' -f3 | paste -sd'|' -))\$"
	go test -json -count=1 -timeout "$([ -z "${ROOKERY_TEST_SOAK:-}" ] && echo 40m || echo 4h)" $only "${@:2}" $1
}

# rounds PACKAGES FLAG... runs servers and browsers last: they have deadlines, so they don't share the machine.
rounds() {
	local large='/(servertest|browsertest)$' parallel=5 status=0 package
	[ -z "${ROOKERY_TEST_SOAK:-}" ] || parallel=2
	go_test "$(printf '%s\n' $1 | grep -vE "$large")" -p $(($(getconf _NPROCESSORS_ONLN) + 3)) -parallel 4 "${@:2}" || status=1
	for package in $(printf '%s\n' $1 | grep -E "$large"); do go_test $package -parallel $parallel "${@:2}" || status=1; done
	return $status
}
export -f go_test rounds

# run_tests PACKAGES FLAG... compiles first, because a compiler beside the tests would make them time out.
run_tests() {
	deploy/dev/compile.sh 'the tests' . -test $1 || return
	deploy/dev/report.sh "$results" bash -c 'rounds "$@"' rounds "$@"
}

run_race() {
	export CGO_ENABLED=1 GOFLAGS="${GOFLAGS:-} -race" GORACE="suppressions='$PWD/deploy/dev/races.txt'"
	unset ROOKERY_TEST_BINARY # so the tests build a server with the race detector
	if [ -z "${ROOKERY_TEST_SOAK:-}" ]; then
		run_tests "$race_packages"
	else
		unset ROOKERY_TEST_SOAK
		run_tests "$race_packages" -run . && run_tests ./cmd/rookery/servertest -run "$race_flow" -parallel 1
	fi
}

# run_repeat looks for tests that fail now and then.
run_repeat() {
	unset ROOKERY_TEST_SOAK
	go list -deps -test -export ./... >/dev/null || return # compiles while all cores are free
	local owner=$BASHPID
	while kill -0 $owner 2>/dev/null; do :; done &
	for _ in 1 2 3 4 5; do go test -shuffle=on ./... || return; done
}

run() (
	make --no-print-directory runner build "tools-$1" || exit
	# Go's scheduler polls every 20 µs in each of a dozen servers, and timers are costly in a virtual machine. Children inherit this.
	[ ! -w /proc/$BASHPID/timerslack_ns ] || echo 1000000 >/proc/$BASHPID/timerslack_ns
	export ROOKERY_TEST_BINARY=$PWD/bin/rookery GOGC=400
	case $1 in
	quick) go -C cmd/rookery-media test ./... && run_tests "$(go list ./...)" ;;
	race | repeat) "run_$1" ;;
	*)
		case $1 in
		client) make --no-print-directory test-client || exit ;;
		packaging) make --no-print-directory test-manifests || exit ;;
		esac
		selected=$(go run ./deploy/dev/listpart | grep "^$1 ") || exit
		selected=$selected ROOKERY_TEST_PART=$1 run_tests "$(cut -d' ' -f2 <<<"$selected" | sort -u)"
		;;
	esac
)

[ "$1" != compile-race ] || CGO_ENABLED=1 exec go list -race -deps -test -export $race_packages >/dev/null

# Servers, databases and browsers write many files. On a disk, the CPUs wait for those writes.
if [ "$(df -Pk /dev/shm 2>/dev/null | awk 'NR == 2 {print int($4 / 1048576)}')" -ge 4 ] 2>/dev/null && ! grep -qE ' /dev/shm .*noexec' /proc/mounts; then
	TMPDIR=$(mktemp -d /dev/shm/rookery.XXX) && chmod 1777 "$TMPDIR" || exit
	export TMPDIR
	trap 'rm -rf "$TMPDIR"' EXIT
fi
trap 'exit 130' INT # or the next part would begin

mkdir -p bin/results
status=0 summary=''
for part; do
	echo "=== Part $part"
	began=$SECONDS result=passed results=bin/results/$part.json
	rm -f "$results"
	run "$part" || { result=FAILED status=1; }
	skips=$(grep -sc '"Action":"skip".*"Test":' "$results")
	[ "$part" = quick ] || [ "${skips:-0}" = 0 ] || result+=", $skips skipped"
	summary+=$(printf '%-12s %3d:%02d  %s' "$part" $(((SECONDS - began) / 60)) $(((SECONDS - began) % 60)) "$result")$'\n'
done
printf '\n%s' "$summary"
exit $status
