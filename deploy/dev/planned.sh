#!/bin/bash
# For go test -exec: runs those tests of a package that the file $TEST_PLAN lists. Names repeat across packages, so one -run
# for all of them wouldn't do.
root=$(cd "$(dirname "$0")/../.." && pwd -P)
package=$(pwd -P)
names=$(sed -n "s|^${package#"$root"/} ||p" "$TEST_PLAN" | paste -sd '|' -)
set -- "$@" -test.run "^(${names:?the plan has no test of $package})\$"
# For repeat.sh. A process shuffles only once, and only failures are worth their output.
for ((order = 0; order < ${TEST_ORDERS:-0}; order++)); do
	output=$("$@" -test.count 10 -test.v=false 2>&1) || { echo "$output"; exit 1; }
done
exec "$@"
