#!/bin/bash
# Runs a new server and its Postgres on one core in a cgroup, and fails unless they survive a busy minute: see "A small
# machine" in deploy/docs/benchmark.md. It needs root, curl, jq, ffmpeg and port 3900.
#   deploy/dev/small-machine.sh ROOKERY CGROUP-DIRECTORY
set -euo pipefail
rookery=$1 cgroup=$2 address=127.0.0.1:3900 token=''
export LOADTEST_OWNER=owner LOADTEST_PASSWORD=small-machine-$RANDOM
dir=$(mktemp -d /var/tmp/rookery.XXX) # /tmp may be in memory
chmod 755 "$dir"
trap 'jobs -p | xargs -r kill 2>/dev/null || true; wait; rm -rf "$dir"' EXIT

# capped replaces the shell, so call it in a subshell.
capped() { echo $BASHPID >"$cgroup/cgroup.procs" && exec taskset -c 0 "$@"; }
api() { curl -fsS --max-time 120 -H "Authorization: Bearer $token" "http://$address/api/$1" "${@:2}"; }
login() { api auth/login --json "$(jq -n '{username: "owner", password: env.LOADTEST_PASSWORD}')" | jq -er .accessToken; }
await() {
	for _ in {1..120}; do "$@" &>/dev/null && return || sleep 1; done
	echo "Timed out: $*" >&2 && return 1
}
has_preview() { size=$(api "file/$1?w=960" -o /dev/null -w '%{size_download}') && [ "$size" -lt "$(stat -c %s "$2")" ]; }
share_photo() {
	id=$(api file-upload -F "file=@$1" -F resourceType=MESSAGE_ATTACHMENT | jq -er .id)
	api messages --json '{"channelId":"'"$channel"'","attachments":["'"$id"'"],"spans":[{"type":"PLAINTEXT","text":"Look"}]}' >/dev/null
	await has_preview "$id" "$1"
}

for photo in large.jpg large.png; do
	ffmpeg -v error -f lavfi -i testsrc2=8000x6000 -frames:v 1 -q:v 2 "$dir/$photo"
done
(capped cp "$rookery" "$dir/rookery") # so that the program's own pages count
capped "$dir/rookery" serve --data "$dir/data" --listen $address --rate-limits off --link-previews off --log-level warn >/dev/null &
await api onboarding/status
api onboarding/status | jq '{setupToken, instanceName: "Small", adminUsername: "owner", adminPassword: env.LOADTEST_PASSWORD}' |
	api onboarding/setup --json @- >/dev/null
token=$(login)
channel=$(api "channels/community/$(api community/mine | jq -r '.[0].id')" | jq -r '.[] | select(.name == "general").id')

"$rookery" loadtest --max-users 50 --interval 2s --max-latency 10s http://$address >"$dir/chat" &
chat=$! tasks=()
await grep -E '^ +[2-9][0-9] ' "$dir/chat"
for _ in {1..20}; do
	login >/dev/null &
	tasks+=($!)
done
for photo in "$dir"/large.{jpg,png}{,,}; do
	share_photo "$photo" &
	tasks+=($!)
done
capped "$dir/rookery" backup --data "$dir/data" "$dir/backup.tar.zst" &
for task in $! "${tasks[@]}" $chat; do wait "$task"; done
cat "$dir/chat"
grep -sqx 'oom_kill 0' "$cgroup"/memory.{events,oom_control} # cgroup v2 and v1
echo 'No process was killed.'
