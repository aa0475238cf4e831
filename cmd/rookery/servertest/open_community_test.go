package servertest

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"github.com/tidwall/gjson"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// TestNightWithoutModerators has ten new accounts and a stolen one spam a server with default settings.
func TestNightWithoutModerators(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	const spam = "Claim your free prize now at https://prize.example/claim"
	s := newOpenServer(t, 2)
	victims := slices.Concat(s.newMembers(3, "1 year"), s.newAccounts(197, "1 year"))
	spammers := slices.Concat(s.newMembers(1, "3 years"), s.newMembers(10, "1 minute"))
	s.must(s.owner, "raid.release", `{"communityId":%q,"userIds":[%q]}`, s.community, spammers[0].id) // as if it had joined long ago
	channels := s.must(s.owner, "channel.list", `{"communityId":%q}`, s.community).Get(`#(type=="TEXT")#.id`).Array()
	picture := smallPNG(t)

	reached, posted := make([]int, len(spammers)), make([]int, len(spammers))
	allAtOnce(spammers, func(i int, spammer account) {
		s.must(spammer, "profile.update", `{"displayName":"Free prize","bio":%q}`, spam)
		s.befriend(spammer, victims[0])
		for _, victim := range victims {
			if s.dm(spammer, victim, spam).status < 300 {
				reached[i]++
			}
		}
		for _, channel := range channels {
			content := `"attachments":[],"spans":[{"type":"PLAINTEXT","text":"` + spam + `"}]`
			if i == 0 {
				upload := uploader{t, s.nodes[0], spammer.token}
				file := upload.mustUpload("prize.png", "image/png", picture, map[string]any{"resourceType": "MESSAGE_ATTACHMENT"})
				content = `"attachments":["` + file.ID.String() + `"],"spans":[{"type":"PLAINTEXT","text":""}]`
			}
			if s.try(spammer, "message.send", `{"channelId":%q,%s}`, channel.Str, content).status < 300 {
				posted[i]++
			}
		}
	})
	if want := append([]int{20}, slices.Repeat([]int{5}, 10)...); !slices.Equal(reached, want) {
		t.Errorf("they reached %v people, want %v", reached, want)
	}
	if posted[0] == 0 || slices.Max(posted) > 5 {
		t.Errorf("they posted %v messages in %d channels, want up to 5 each", posted, len(channels))
	}

	// In the morning, the owner bans everyone in the server's queue with one request.
	onServer := s.must(s.owner, "report.listOnServer", `{"status":"open"}`)
	inCommunity := s.must(s.owner, "report.list", `{"communityId":%q,"status":"open"}`, s.community)
	if inCommunity.Get("continuationToken").Exists() || onServer.Get("reports.#").Int() != int64(len(spammers)) {
		t.Errorf("want one alert per account on the server, and one page in the community:\n%s\n%s", onServer, inCommunity)
	}
	t.Logf("posted: %v, alerts in the community: %s", posted, inCommunity.Get("reports.#.kind"))
	seen := func(victim account) (traces []string) {
		answers := map[string]gjson.Result{
			"DMs":             s.must(victim, "dm.list", `{}`),
			"friend requests": s.must(victim, "friend.requests", `{}`),
			"notifications":   s.must(victim, "notification.list", `{}`),
			"search":          s.must(victim, "search.messages", `{"communityId":%q,"q":"prize"}`, s.community),
		}
		for _, channel := range channels {
			if got := s.try(victim, "message.list", `{"channelId":%q}`, channel.Str); got.status < 300 { // some are for staff
				answers["channel "+channel.Str] = gjson.Parse(got.body)
			}
		}
		for place, got := range answers {
			if slices.ContainsFunc(spammers, func(a account) bool { return strings.Contains(got.Raw, a.id) }) {
				traces = append(traces, place)
			}
		}
		if s.must(victim, "receipt.counts", `{}`).Get(`#(directMessageGroupId%"*-*")#|#(unreadCount>0)`).Exists() {
			traces = append(traces, "unread DMs")
		}
		return traces
	}
	before := seen(victims[0])
	for _, place := range []string{"DMs", "friend requests", "notifications", "unread DMs"} {
		if !slices.Contains(before, place) {
			t.Errorf("before the cleanup, the spam is only in %v, not in %s", before, place)
		}
	}
	accused, _ := json.Marshal(onServer.Get("reports.#.userId").Value())
	s.must(s.owner, "user.banMany", `{"userIds":%s,"reason":"Spam","deleteMessageSeconds":86400}`, accused)
	runJob(t, s.db, "ban.cleanup") // a busy machine may not finish before the reply
	for _, victim := range victims[:3] {
		await(t, "the end of the cleanup", func() bool { return len(seen(victim)) == 0 })
	}
	await(t, "the end of the last cleanup", func() bool { return s.must(victims[19], "dm.list", `{}`).Get("#").Int() == 0 })
	for _, spammer := range spammers {
		if profile := s.try(victims[0], "user.get", `{"id":%q}`, spammer.id); strings.Contains(profile.body, "prize") {
			t.Errorf("a profile still has spam: %s", profile)
		}
	}
}
