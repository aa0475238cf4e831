#!/bin/bash
# Installs Debian packages without starting or enabling their services. Run it as root.
#   deploy/dev/apt-install.sh PACKAGE...
set -euo pipefail
export DEBIAN_FRONTEND=noninteractive PATH=$PATH:/usr/sbin:/sbin

apt-get update -qq
# It needs half the CPU time of the full browser, but not every release of Debian has it.
if [[ " $* " == *" chromium "* ]] && apt-cache show chromium-headless-shell >/dev/null 2>&1; then
	echo "and chromium-headless-shell"
	set -- "$@" chromium-headless-shell
fi

enabled_services() {
	find /etc/systemd/system/*.wants /etc/rc[2-5].d -type l ! -name 'K[0-9][0-9]*' -printf '%f\n' 2>/dev/null | sort -u || true
}
enabled_before=$(enabled_services)

# Debian starts the services of a new package unless this file forbids it, and always enables them.
policy=/usr/sbin/policy-rc.d
restore() {
	rm -f $policy
	[ ! -e $policy.saved ] || mv $policy.saved $policy
	for service in $(comm -13 <(echo "$enabled_before") <(enabled_services)); do
		case $service in
		S[0-9][0-9]*) update-rc.d "${service#S??}" disable >/dev/null 2>&1 || echo "Couldn't disable ${service#S??}" >&2 ;;
		*) rm -f /etc/systemd/system/*.wants/"$service" ;;
		esac
	done
}
# After a run that was killed, the file is still ours.
[ ! -e $policy ] || grep -q '^# Rookery' $policy || mv $policy $policy.saved
trap restore EXIT
printf '#!/bin/sh\n# Rookery is installing packages.\nexit 101\n' >$policy
chmod 755 $policy

apt-get install -y -qq --no-install-recommends "$@" >/dev/null
