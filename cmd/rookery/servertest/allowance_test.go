package servertest

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/tidwall/gjson"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// Package automod tests how the allowances refill over ten minutes.

func (s *story) mustSay(a account, channel, text string, mentioned ...account) (id string) {
	s.t.Helper()
	return s.must(a, "message.send", `{"channelId":%q,%s}`, s.channels[channel], spans(text, mentioned...)).Get("id").Str
}

func (s *story) edit(a account, id, text string, mentioned ...account) answer {
	return s.try(a, "message.edit", `{"id":%q,%s}`, id, spans(text, mentioned...))
}

func (s *story) uploadPhoto(a account) string {
	upload := uploader{s.t, s.nodes[0], a.token}
	return upload.mustUpload("a.png", "image/png", pixel, map[string]any{"resourceType": "MESSAGE_ATTACHMENT"}).ID.String()
}

func (s *story) addChannels(n int) (names []string) {
	for i := range n {
		name := fmt.Sprint("room-", i)
		const request = `{"communityId":%q,"name":%q,"type":"TEXT","isPrivate":false}`
		s.channels[name] = s.must(s.owner, "channel.create", request, s.community, name).Get("id").Str
		names = append(names, name)
	}
	return names
}

// passing returns how many of n requests pass. The others must state a wait.
func (s *story) passing(n int, send func(n int) answer) (passed int) {
	s.t.Helper()
	for i := range n {
		got := send(i)
		if got.status < 300 {
			passed++
		} else if gjson.Get(got.body, "retryAfterMs").Int() <= 0 {
			s.t.Errorf("a refusal states no wait: %s", got)
		}
	}
	return passed
}

// expectNoOnePunished checks that no one is timed out or held, and that no message is removed.
func (s *story) expectNoOnePunished() {
	s.t.Helper()
	const punishments = `SELECT (SELECT count(*) FROM community_timeout) + (SELECT count(*) FROM message WHERE deleted_at IS NOT NULL)`
	protection := s.must(s.owner, "raid.get", `{"communityId":%q}`, s.community)
	if n := s.countRows(s.t, punishments); n > 0 || protection.Get("holdUntil").Str != "" {
		s.t.Errorf("%d timeouts and removed messages, and %s", n, protection)
	}
}

func TestHonestBursts(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newStory(t, "PUBLIC")
	members, rooms := s.arriveLongAgo(7), s.addChannels(4)
	newcomers := s.arrive(9)
	for i, format := range []string{
		"Please review https://git.example/ours/app/pull/%d", "https://gifs.example/view/dancing-cat-%d",
		"2027-01-10 12:00:0%d ERROR the connection to the database was refused", "!roll 1d20+%d for the initiative of the whole party",
	} {
		for n := range 10 {
			s.expect(format, s.say(members[i], "general", fmt.Sprintf(format, n)), allowed)
		}
	}
	for _, room := range rooms {
		s.expect("an announcement", s.say(members[4], room, "The meetup is tomorrow, see https://ours.example/meetup"), allowed)
		for _, a := range []account{members[5], newcomers[5]} {
			s.expect("an added link", s.edit(a, s.mustSay(a, room, "the slides follow"), "https://ours.example/slides"), allowed)
		}
	}
	for _, a := range newcomers[:5] {
		s.expect("thanks", s.say(a, "general", "Thanks for the invite,", s.owner), allowed)
		s.expect("a stream", s.say(a, "off-topic", "https://streams.example/live/friend"), allowed)
	}

	for line := range 2 {
		const reply = `{"channelId":%q,"replyToId":%q,%s}`
		id := s.mustSay(members[0], rooms[1], variedText(line))
		for n := range 4 {
			s.must(newcomers[8], "message.send", reply, s.channels[rooms[1]], id, spans(variedText(n)))
		}
	}

	s.must(s.owner, "channel.update", `{"id":%q,"slowmodeSeconds":600}`, s.channels[rooms[0]])
	for _, a := range []account{members[6], newcomers[6]} {
		s.mustSay(a, rooms[0], "first")
		for range 20 {
			s.expect("slow mode", s.say(a, rooms[0], "Has anyone seen https://ours.example/news?"), protocol.ReasonSlowmode)
		}
		s.expect("after slow mode", s.say(a, "general", "Has anyone seen https://ours.example/news?"), allowed)
	}

	const album = `{"channelId":%q,"spans":[{"type":"PLAINTEXT","text":""}],"attachments":[],"pendingAttachments":10}`
	id := s.must(newcomers[7], "message.send", album, s.channels["general"]).Get("id").Str
	for range 10 {
		s.expect("an album", s.try(newcomers[7], "attachment.add", `{"id":%q,"fileId":%q}`, id, s.uploadPhoto(newcomers[7])), allowed)
	}
	s.expectNoOnePunished()
	if kinds := s.openReports(); kinds != "[][]" {
		t.Errorf("the queues have %s", kinds)
	}
}

func TestNewSpammerInAnyForm(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	const tries = 20
	var s *story
	var lurkers []account
	var targets []string
	link := func(n int) string { return fmt.Sprintf("https://a%d.gifts.example", n) }
	ways := map[string]func(a account, own string, n int) answer{
		"a random first word": func(a account, _ string, n int) answer { return s.say(a, "general", variedText(n)+" "+link(0)) },
		"random subdomains":   func(a account, _ string, n int) answer { return s.say(a, "general", link(n)) },
		"titles": func(a account, _ string, _ int) answer {
			return s.try(a, "post.create", `{"channelId":%q,"name":%q,%s}`, s.channels["help"], link(0), spans("hi"))
		},
		"poll answers": func(a account, _ string, _ int) answer {
			const poll = `{"channelId":%q,"question":"Which?","answers":[{"text":%q},{"text":"No"}],"durationHours":1}`
			return s.try(a, "poll.create", poll, s.channels["general"], link(0))
		},
		"thread names": func(a account, own string, n int) answer {
			return s.try(a, "thread.update", `{"parentMessageId":%q,"name":%q}`, own, link(n))
		},
		"reactions": func(a account, _ string, n int) answer {
			return s.try(a, "reaction.add", `{"messageId":%q,"emoji":"gifts.example/a"}`, targets[n])
		},
		"edits":             func(a account, own string, n int) answer { return s.edit(a, own, link(n)) },
		"pings":             func(a account, _ string, n int) answer { return s.say(a, "general", "hi", lurkers[n%2]) },
		"pings of a talker": func(a account, _ string, _ int) answer { return s.say(a, "off-topic", "hi", s.owner) },
		"files": func(a account, _ string, _ int) answer {
			const photo = `{"channelId":%q,"spans":[{"type":"PLAINTEXT","text":""}],"attachments":[%q]}`
			return s.try(a, "message.send", photo, s.channels["general"], s.uploadPhoto(a))
		},
	}
	for names := range slices.Chunk(slices.Sorted(maps.Keys(ways)), 4) { // more spammers would use up what they share
		s = newStory(t, "PUBLIC")
		lurkers = s.arriveLongAgo(2)
		targets = nil
		for n := range tries {
			targets = append(targets, s.mustSay(s.owner, "off-topic", variedText(n)))
		}
		for _, name := range names {
			a := s.arrive(1)[0]
			own := s.mustSay(a, "general", "hello")
			if passed := s.passing(tries, func(n int) answer { return ways[name](a, own, n) }); passed < 6 || passed > 10 {
				t.Errorf("%s: %d pass", name, passed)
			}
		}
		s.expectNoOnePunished()
	}
}

func TestOwnRuleOnRepeatsBesideAllowance(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newStory(t, "PUBLIC")
	member, rooms := s.arriveLongAgo(1)[0], s.addChannels(6)
	s.must(s.owner, "automod.create", `{"communityId":%q,"rule":{"name":"Own","kind":"REPEATS","enabled":true,"limit":4,"block":true}}`,
		s.community)
	for _, room := range rooms {
		s.must(member, "reaction.add", `{"messageId":%q,"emoji":"lgtm"}`, s.mustSay(s.owner, room, "Is this fine?"))
	}
	for range 12 {
		s.mustSay(member, "general", "https://ours.example")
	}
	s.expect("the 13th copy", s.say(member, "general", "https://ours.example"), protocol.ReasonAutoModBlocked)
}

func TestBurstOfText(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newStory(t, "PUBLIC")
	for _, text := range []string{"🎉🎉🎉", strings.Repeat("word ", 400)} {
		a := s.arrive(1)[0]
		var refusals atomic.Int32
		allAtOnce(make([]account, 10), func(n int, _ account) {
			if got := s.say(a, "general", fmt.Sprint(n, text)); got.status >= 300 {
				s.expect("a burst", got, protocol.ReasonSendingTooFast)
				refusals.Add(1)
			}
		})
		if refusals.Load() == 0 {
			t.Errorf("ten messages of %d bytes pass at once", len(text))
		}
	}
}

func TestPusherRaisesOneAlert(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newStory(t, "PUBLIC")
	stolen, rooms := s.arriveLongAgo(1)[0], s.addChannels(8)
	for _, a := range []account{stolen, s.arrive(1)[0]} {
		spam := func(n int) answer { return s.say(a, rooms[n%len(rooms)], variedText(n)+" https://gifts.example") }
		if passed := s.passing(30, spam); passed > 10 {
			t.Errorf("%d copies pass", passed)
		}
		s.expect("the sixth channel", spam(5), protocol.ReasonRepeatedTooOften)
		s.expect("plain text", s.say(a, "general", "sorry"), allowed)
	}
	await(t, "two alerts", func() bool { return s.openReports() == `[]["automod","automod"]` })
	s.expectNoOnePunished()
	alerts := s.must(s.owner, "report.list", `{"communityId":%q,"status":"open"}`, s.community).Get("reports")
	if pushing := alerts.Get("#.autoMod.pushing").Raw; pushing != "[true,true]" {
		t.Errorf("the alerts are %s", alerts)
	}
	for _, user := range alerts.Get("#.userId").Array() {
		s.must(s.owner, "moderation.ban", `{"communityId":%q,"userId":%q,"deleteMessageSeconds":3600}`, s.community, user.Str)
	}
	await(t, "the spam is gone", func() bool {
		return s.countRows(t, `SELECT count(*) FROM message WHERE deleted_at IS NULL AND spans::text ~ 'gifts'`) == 0
	})
}

func TestAnswersRaiseAllowance(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newStory(t, "PUBLIC")
	member := s.arriveLongAgo(1)[0]
	people := s.arrive(4)
	newcomer, others := people[0], people[1:]
	question := s.mustSay(newcomer, "general", "how does this work?")
	for _, a := range others {
		s.mustSay(a, "general", "he is fine", newcomer)
	}
	for range 3 {
		s.must(member, "thread.reply", `{"parentMessageId":%q,%s}`, question, spans("like this"))
	}
	s.mustSay(s.owner, "general", "welcome", newcomer)
	await(t, "two answers are stored", func() bool {
		return s.countRows(t, `SELECT answers FROM newcomer WHERE user_id = $1`, newcomer.id) == 2
	})
	links := func(n int) answer { return s.edit(newcomer, question, fmt.Sprint("https://a.example/", n)) }
	if passed := s.passing(15, links); passed != 12 {
		t.Errorf("%d links pass", passed)
	}
	s.expect("a ping of someone who has pinged them", s.say(newcomer, "general", "thanks", s.owner), allowed)
	s.expect("a ping of someone who hasn't written here", s.say(newcomer, "off-topic", "hey", member), protocol.ReasonTooManyLinks)

	s.must(s.owner, "guard.choose", `{"communityId":%q,"audience":"KNOWN"}`, s.community)
	if passed := s.passing(30, func(int) answer { return s.say(others[0], "general", "https://a.example") }); passed != 30 {
		t.Errorf("among people I know, %d links pass", passed)
	}
}

func TestRaidSharesAllowance(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newOpenServer(t, 2)
	general := s.must(s.owner, "channel.list", `{"communityId":%q}`, s.community).Get(`#(name=="general").id`).Str
	say := func(a account, text string, mentioned ...account) answer {
		return s.try(a, "message.send", `{"channelId":%q,%s}`, general, spans(text, mentioned...))
	}
	s.expect("a greeting", say(s.owner, "welcome, everyone"), allowed)
	raiders := s.newMembers(100, "1 minute")
	var passed atomic.Int32
	allAtOnce(raiders, func(i int, a account) {
		for _, got := range []answer{say(a, "hey", s.owner), say(a, fmt.Sprintf("https://a%d.gifts.example", i))} {
			if got.status < 300 {
				passed.Add(1)
			}
		}
		s.expect("plain text", say(a, "hello"), allowed)
	})
	if n := passed.Load(); n < 30 || n > 50 {
		t.Errorf("%d links and pings pass", n)
	}
}

// TestOperationsWithAllowance exists because a channel handles a request twice where a rule counts it.
func TestOperationsWithAllowance(t *testing.T) {
	testenv.Part(t, "operations")
	t.Parallel()
	url := pgtest.URL(t)
	n := startNode(t, "--database-url", url)
	stage := newStage(t, url, n)
	member := personas[slices.IndexFunc(personas, func(p persona) bool { return p.letter == 'm' })]
	inChannel := regexp.MustCompile(`\$(general|forum|message|reply)\b`)
	performed := 0
	for _, r := range readMatrix(t) {
		if r.op.Method == "GET" || !inChannel.MatchString(r.request) || !slices.Contains(r.allowed(), member) {
			continue
		}
		scene := stage.newSceneFor(t, member, r.request)
		stage.exec(t, `INSERT INTO automod_rule (id, community_id, settings) VALUES ($1, $2, $3)`, newID(), scene.id("community"),
			`{"name":"Sending limits","kind":"ALLOWANCE","enabled":true,"block":true}`)
		if got := r.perform(t, n, scene); got.status != r.status {
			t.Errorf("%s: got %s, want %d", r.name, got, r.status)
		}
		performed++
	}
	if performed < 20 {
		t.Errorf("only %d rows are about channels", performed)
	}
	expectCleanLogs(t, n)
}

func TestCountedMessagesKeepTheirOrder(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newStory(t, "PUBLIC")
	socket := dialNative(t, s.nodes[0], s.arriveLongAgo(1)[0].token)
	socket.awaitEvent("ready")
	const total = 20
	for n := 1; n <= total; n++ { // without waiting for the replies
		body := load.MessageBody(s.channels["general"], fmt.Sprint("number ", n))
		socket.send(map[string]any{"id": n, "op": "message.send", "d": body})
	}
	for n := 1; n <= total; n++ {
		got := gjson.GetBytes(socket.awaitEvent("newMessage").D, "message.spans.0.text").Str
		if got != fmt.Sprint("number ", n) {
			t.Fatalf("message %d is %q", n, got)
		}
	}
}
