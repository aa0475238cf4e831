#!/bin/bash
# Installs the programs that a job needs and this machine lacks, in one step.
# Without apt-get, or without the right to run it, it only lists them.
#   deploy/dev/install.sh server|web|check|test|packaging|race
set -euo pipefail
job=$1

# Each row has the jobs; a program in the PATH, or patterns of files that do as well; and the Debian packages.
programs='
server check test packaging race | initdb /usr/lib/postgresql/*/bin/initdb /opt/homebrew/opt/postgresql*/bin/initdb /usr/local/opt/postgresql*/bin/initdb | postgresql
web check test | npm                     | nodejs npm
race           | gcc                     | gcc libc6-dev
test race      | redis-server            | redis-server
test           | pgbouncer /usr/sbin/pgbouncer | pgbouncer
test           | prometheus-alertmanager | prometheus-alertmanager
check test     | /usr/lib/python3/dist-packages/discord | python3-discord
test           | promtool                | prometheus
test           | ffmpeg                  | ffmpeg
test           | chromium                | chromium
test           | firefox-esr             | firefox-esr
check          | mypy                    | mypy
check          | pyflakes3               | pyflakes3
'
# Elsewhere, the tests that need these skip.
debian_programs='
test           | WebKitWebDriver         | webkit2gtk-driver
test           | Xvfb                    | xvfb
test           | /usr/share/fonts/truetype/noto/NotoColorEmoji.ttf | fonts-noto-color-emoji
test           | nft /usr/sbin/nft       | nftables
test           | ip /usr/sbin/ip         | iproute2
packaging      | systemd-nspawn          | systemd-container
'
[ ! -e /etc/debian_version ] || programs+=$debian_programs

is_installed() {
	for candidate; do
		if command -v "$candidate" >/dev/null || [ -e "$candidate" ]; then return 0; fi
	done
	return 1
}

missing=
while IFS='|' read -r jobs candidates packages; do
	# shellcheck disable=SC2086 # the patterns must expand
	if [[ " $jobs " == *" $job "* ]] && ! is_installed $candidates; then missing+=$packages; fi
done <<<"$programs"
[ -n "$missing" ] || exit 0

sudo=$([ "$(id -u)" = 0 ] || echo sudo)
if ! command -v apt-get >/dev/null || ! command -v "${sudo:-true}" >/dev/null; then
	echo "Please install these Debian packages, or their equivalents:$missing" >&2
	exit 1
fi
echo "Installing with ${sudo:+sudo }apt-get, without starting or enabling a service:$missing"
# shellcheck disable=SC2086 # a list
exec $sudo "$(dirname "$0")/apt-install.sh" $missing
