#!/bin/bash
# Installs the programs that the jobs need and this machine lacks, in one step, and lists those that it can't install.
#   deploy/dev/install.sh JOB...
set -uo pipefail

# Each row has the jobs; a program in the PATH, or patterns of files that do as well; and the Debian packages.
# A job can't start without these.
required='
run     | initdb /usr/lib/postgresql/*/bin/initdb /opt/homebrew/opt/postgresql*/bin/initdb /usr/local/opt/postgresql*/bin/initdb /Applications/Postgres.app/Contents/Versions/*/bin/initdb /opt/local/lib/postgresql*/bin/initdb /usr/pgsql-*/bin/initdb | postgresql
web check client packages server network bots media browser | npm | nodejs npm
race    | gcc       | gcc libc6-dev
check   | /usr/lib/python3/dist-packages/discord | python3-discord
check   | mypy      | mypy
check   | pyflakes3 | pyflakes3
'
# A test that needs one of these skips without it: see testenv.
optional='
packages server media      | redis-server                          | redis-server
packages server            | pgbouncer /usr/sbin/pgbouncer         | pgbouncer
server                     | prometheus-alertmanager alertmanager  | prometheus-alertmanager
packages server bots       | python3                               | python3
packages                   | promtool                              | prometheus
packages                   | nginx /usr/sbin/nginx                 | nginx
packages                   | caddy                                 | caddy
packages                   | haproxy /usr/sbin/haproxy             | haproxy
bots                       | /usr/lib/python3/dist-packages/discord | python3-discord
media browser              | ffmpeg                                | ffmpeg
media browser              | chromium google-chrome chromium-browser /Applications/Google?Chrome.app | chromium
browser                    | firefox-esr firefox                   | firefox-esr
browser                    | WebKitWebDriver                       | webkit2gtk-driver
browser                    | Xvfb                                  | xvfb
browser                    | /usr/share/fonts/truetype/noto/NotoColorEmoji.ttf | fonts-noto-color-emoji
browser                    | /usr/share/fonts/truetype/dejavu/DejaVuSans.ttf | fonts-dejavu-core
network browser            | nft /usr/sbin/nft                     | nftables
network bots media browser | ip /usr/sbin/ip                 | iproute2
packaging                  | systemd-nspawn                        | systemd-container
'
oldest_node=26
wanted=$*

is_installed() {
	for candidate; do
		if command -v "$candidate" >/dev/null || [ -e "$candidate" ]; then return 0; fi
	done
	return 1
}

# rows prints the rows of a table that the jobs need, without the first column.
rows() {
	while IFS='|' read -r jobs row; do
		for job in $wanted; do
			if [[ " $jobs " == *" $job "* ]]; then echo "$row" && break; fi
		done
	done <<<"$1"
}

# missing prints the packages of a table that the jobs lack.
missing() {
	rows "$1" | while IFS='|' read -r candidates packages; do
		# shellcheck disable=SC2086 # the patterns must expand
		is_installed $candidates || printf %s "$packages"
	done
}

check_node() {
	[[ $(rows "$required") == *nodejs* ]] || return 0
	local version
	version=$(node --version)
	[[ $version =~ ^v([0-9]+) ]] && [ "${BASH_REMATCH[1]}" -ge $oldest_node ] && return 0
	echo "Please install Node.js $oldest_node or newer: this machine has ${version:-none}. Debian's package is too old." >&2
	return 1
}

is_available() { apt-cache show "$1" 2>/dev/null | grep '^Filename:' >/dev/null; }

packages=$(missing "$required$optional")
[ -n "$packages" ] || { check_node; exit; }
sudo=$([ "$(id -u)" = 0 ] || echo sudo)
if command -v apt-get >/dev/null && command -v "${sudo:-true}" >/dev/null; then
	is_available bash || $sudo apt-get update -qq # a new machine has no lists of packages
	# Ubuntu lacks some of them, and apt-get would then install none.
	available=$(for package in $packages; do if is_available "$package"; then printf ' %s' "$package"; fi; done)
	if [ -n "$available" ]; then
		echo "Installing with ${sudo:+sudo }apt-get, without starting or enabling a service:$available"
		# shellcheck disable=SC2086 # a list
		$sudo "$(dirname "$0")/apt-install.sh" $available
	fi
fi

packages=$(missing "$optional")
[ -z "$packages" ] || echo "Some tests will skip without these Debian packages, or their equivalents:$packages" >&2
packages=$(missing "$required")
[ -z "$packages" ] || { echo "Please install these Debian packages, or their equivalents:$packages" >&2; exit 1; }
check_node
