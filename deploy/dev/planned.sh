#!/bin/bash
# For go test -exec: runs those tests of a package that the file $TEST_PLAN lists. Names repeat across packages, so one -run
# for all of them wouldn't do.
root=$(cd "$(dirname "$0")/../.." && pwd -P)
package=$(pwd -P)
names=$(sed -n "s|^${package#"$root"/} ||p" "$TEST_PLAN" | paste -sd '|' -)
exec "$@" -test.run "^(${names:?the plan has no test of $package})\$"
