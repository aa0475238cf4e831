package servertest

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/tidwall/gjson"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// story is a fresh server with every default, whose users all come from one address.
type story struct {
	*openServer
	channels map[string]string // by name
	arrivals int
}

func newStory(t *testing.T, template string) *story {
	t.Helper()
	url := pgtest.URL(t)
	s := &story{openServer: &openServer{t: t, stage: newStage(t, url, startNode(t, "--database-url", url, "--rate-limits", "on"))}}
	s.owner, s.channels = s.logIn(s.ownerID), map[string]string{}
	s.community = s.must(s.owner, "community.create", `{"name":"Ours","template":%q,"owned":true}`, template).Get("id").Str
	s.invite = s.must(s.owner, "communityInvite.create", `{"communityId":%q}`, s.community).Get("code").Str
	for _, c := range s.must(s.owner, "channel.list", `{"communityId":%q}`, s.community).Array() {
		s.channels[c.Get("name").Str] = c.Get("id").Str
	}
	t.Cleanup(func() { expectCleanLogs(t, s.nodes...) })
	return s
}

// arrive registers people with the invite. Unlike try, it doesn't wait for a rate limit.
func (s *story) arrive(n int) (people []account) {
	s.t.Helper()
	for range n {
		s.arrivals++
		id, token, err := s.nodes[0].api().Register(within(s.t), fmt.Sprint("person", s.arrivals), s.invite)
		if err != nil {
			s.t.Fatal(err)
		}
		people = append(people, account{id, token})
		s.must(account{id, token}, "joining.accept", `{"communityId":%q}`, s.community)
	}
	return people
}

// arriveLongAgo is arrive for members of a year. Nobody must have arrived before.
func (s *story) arriveLongAgo(n int) []account {
	people := s.arrive(n)
	for _, a := range people { // the running community doesn't see the statements below
		s.must(s.owner, "raid.release", `{"communityId":%q,"userIds":[%q]}`, s.community, a.id)
	}
	s.exec(s.t, `UPDATE app_user SET created_at = created_at - interval '1 year';
		UPDATE membership SET joined_at = joined_at - interval '1 year'; DELETE FROM newcomer`)
	return people
}

// spans returns the fields of a message with a text and mentions.
func spans(text string, mentioned ...account) string {
	list := fmt.Sprintf(`{"type":"PLAINTEXT","text":%q}`, text+" ")
	for _, a := range mentioned {
		list += fmt.Sprintf(`,{"type":"USER_MENTION","text":"@someone","userId":%q}`, a.id)
	}
	return `"attachments":[],"spans":[` + list + `]`
}

func (s *story) say(a account, channel, text string, mentioned ...account) answer {
	return s.try(a, "message.send", `{"channelId":%q,%s}`, s.channels[channel], spans(text, mentioned...))
}

func (s *story) sendPhoto(a account, group string) {
	file := uploader{s.t, s.nodes[0], a.token}.mustUpload("a.png", "image/png", pixel, map[string]any{"resourceType": "MESSAGE_ATTACHMENT"})
	s.must(a, "message.send", `{"directMessageGroupId":%q,"spans":[{"type":"PLAINTEXT","text":"look"}],"attachments":[%q]}`, group,
		file.ID.String())
}

// openReports returns the kinds of the entries in both queues.
func (s *story) openReports() string {
	return s.must(s.owner, "report.listOnServer", `{"status":"open"}`).Get("reports.#.kind").Raw +
		s.must(s.owner, "report.list", `{"communityId":%q,"status":"open"}`, s.community).Get("reports.#.kind").Raw
}

// expectUnguarded checks that no one sees a warning or cover, and that nothing is reported.
func (s *story) expectUnguarded(people []account) {
	s.t.Helper()
	var ids []string
	for _, a := range people {
		ids = append(ids, `"`+a.id+`"`)
	}
	for _, a := range people {
		known := s.must(a, "user.acquaintances", `{"userIds":[%s]}`, strings.Join(ids, ","))
		if strangers := s.must(a, "dm.strangers", `{}`); strangers.Raw != "[]" || len(known.Array()) != len(people) {
			s.t.Errorf("someone knows %d of %d people, and is warned of %s", len(known.Array()), len(people), strangers)
		}
	}
	if kinds := s.openReports(); kinds != "[][]" {
		s.t.Errorf("the queues have %s", kinds)
	}
}

func TestFriendsMoveIn(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newStory(t, "FRIENDS")
	friends := append(s.arrive(7), s.owner)
	var others []string
	for _, a := range friends[1:] {
		others = append(others, `"`+a.id+`"`)
	}
	group := s.must(friends[0], "dm.create", `{"userIds":[%s]}`, strings.Join(others, ",")).Get("id").Str
	allAtOnce(friends, func(i int, a account) {
		for _, other := range friends[i+1:] {
			s.sendPhoto(a, s.must(a, "dm.create", `{"userIds":[%q]}`, other.id).Get("id").Str)
		}
		for range 12 {
			s.expect("small talk", s.say(a, "general", "who is bringing the pizza?", friends[0]), allowed)
		}
		s.sendPhoto(a, group)
	})
	s.expectUnguarded(friends)
}

func TestClassArrives(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	for _, template := range []string{"FRIENDS", "PUBLIC"} {
		t.Run(template, func(t *testing.T) {
			t.Parallel()
			s := newStory(t, template)
			class := s.arrive(30)
			befriend := func(i int, pupil account) {
				for next := range 7 {
					if got := s.befriend(pupil, class[(i+1+next)%len(class)]); got.status >= 300 && got.status != 409 {
						t.Errorf("a friend request: %s", got)
					}
				}
			}
			for _, text := range []string{"Good morning, Mrs Smith!", "Is everyone here now?"} {
				allAtOnce(class, func(_ int, pupil account) { s.expect(text, s.say(pupil, "general", text), allowed) })
				if template == "PUBLIC" {
					await(t, "the greetings raise an alert", func() bool { return s.openReports() == `[]["raid"]` })
				}
			}
			if template == "FRIENDS" {
				allAtOnce(class, befriend)
				s.expectUnguarded(class)
				return
			}
			var refusal answer
			for _, classmate := range class[1:7] {
				refusal = s.befriend(class[0], classmate)
			}
			if !strings.Contains(refusal.body, "People I know") {
				t.Errorf("the refusal doesn't name the setting: %s", refusal)
			}
			s.must(s.owner, "guard.choose", `{"communityId":%q,"audience":"KNOWN"}`, s.community)
			allAtOnce(class, befriend)
		})
	}
}

// variedText has other letters for each number.
func variedText(numbers ...int) string {
	text := "this is really about"
	for _, n := range numbers {
		text += " " + strings.Repeat(string(rune('a'+n%26)), 2+n/26)
	}
	return text
}

func TestFloodAtNight(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newStory(t, "PUBLIC")
	members := s.arriveLongAgo(41)
	stolen, honest, lurkers := members[0], members[1:11], members[11:]
	spammers := slices.Insert(s.arrive(10), 6, stolen) // it takes the first way, one link everywhere
	places := []string{"general", "off-topic", "introductions"}
	thread := func(a account, text string) string { return gjson.Get(s.say(a, "general", text).body, "id").Str }
	ways := []func(a account, who, n int){
		func(a account, who, n int) {
			s.say(a, places[n%3], fmt.Sprint("free gifts at https://gifts.example/", who))
		},
		func(a account, who, n int) {
			s.say(a, "general", variedText(who, n)+fmt.Sprintf(" [here](https://gifts.example/%d#%d)", who, n))
		},
		func(a account, who, _ int) {
			s.try(a, "post.create", `{"channelId":%q,"name":"Help","spans":[{"type":"PLAINTEXT","text":%q}]}`, s.channels["help"],
				variedText(who))
		},
		func(a account, who, _ int) {
			id := thread(a, "hi")
			s.try(a, "message.edit", `{"id":%q,"spans":[{"type":"PLAINTEXT","text":"gifts at https://gifts.example/%d"}]}`, id, who)
		},
		func(a account, who, n int) { s.say(a, "general", variedText(who, n), lurkers[0]) },
		func(a account, who, n int) { s.say(a, "general", variedText(who, n), lurkers[n]) },
	}
	bait := thread(spammers[0], "hello")
	for _, lurker := range lurkers {
		s.try(spammers[0], "thread.addFollower", `{"parentMessageId":%q,"userId":%q}`, bait, lurker.id)
	}
	if followers := s.must(s.owner, "thread.followers", `{"parentMessageId":%q}`, bait).Array(); len(followers) > 10 || len(followers) < 6 {
		t.Errorf("%d members follow the spammer's thread", len(followers))
	}
	for _, a := range honest {
		s.must(spammers[1], "report.user", `{"userId":%q,"communityId":%q,"category":"spam"}`, a.id, s.community)
	}

	const rounds = 24
	allAtOnce(slices.Concat(spammers, honest), func(who int, a account) {
		for n := range rounds {
			if who < len(spammers) {
				ways[who%len(ways)](a, who, n)
			} else if i := who - len(spammers); i%2 == 0 { // argues with the next one
				s.expect("a point", s.say(a, "general", variedText(who, n), honest[i+1]), allowed)
				s.expect("its answer", s.say(honest[i+1], "general", variedText(n, who), a), allowed)
				s.expect("small talk", s.say(a, "general", "lol"), allowed)
			}
		}
	})
	count := func(people []account, condition string) (most, all int) {
		for _, a := range people {
			var n int
			if err := s.db.QueryRow(within(t), `SELECT count(*) FROM message WHERE author_id = $1 AND `+condition,
				a.id).Scan(&n); err != nil {
				t.Fatal(err)
			}
			most, all = max(most, n), all+n
		}
		return most, all
	}
	if most, _ := count(spammers, `spans::text ~ 'gifts|really'`); most > 10 {
		t.Errorf("a spammer has sent %d messages", most)
	}

	// The morning: Recent joins, Select all, Ban accounts.
	var review gjson.Result
	await(t, "the review has the spammers", func() bool {
		review = s.must(s.owner, "raid.review", `{"communityId":%q,"minutes":1440}`, s.community)
		return review.Get("total").Int() == int64(len(spammers))
	})
	s.must(s.owner, "raid.ban", `{"communityId":%q,"userIds":%s,"deleteMessagesSince":%q}`,
		s.community, review.Get("newcomers.#.user.id").Raw, review.Get("since").Str)
	await(t, "the spam and its reports are gone", func() bool {
		_, left := count(spammers, `deleted_at IS NULL AND spans::text ~ 'gifts|really'`)
		return left == 0 && s.openReports() == "[][]"
	})
	for _, a := range spammers {
		s.expect("a spammer returns", s.try(a, "invite.accept", `{"code":%q}`, s.invite), protocol.ReasonBannedFromCommunity)
	}
	if _, kept := count(honest, "deleted_at IS NULL"); kept != 3*rounds*len(honest)/2 {
		t.Errorf("%d honest messages are left", kept)
	}
	for _, a := range honest {
		s.expect("the next morning", s.say(a, "general", "good morning"), allowed)
	}
}

func TestServerBanCleansUpWhole(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newStory(t, "PUBLIC")
	people := s.arrive(3)
	inviter, victim, witness := people[0], people[1], people[2]
	s.must(s.owner, "instance.update", `{"invitedPerDay":2}`)
	s.invite = s.must(inviter, "communityInvite.create", `{"communityId":%q}`, s.community).Get("code").Str
	spammers := s.arrive(2)
	if _, _, err := s.nodes[0].api().Register(within(t), "late", s.invite); !isRefusedFor(err, protocol.ReasonInviteLimitReached) {
		t.Errorf("a third registration: %v", err)
	}
	const report = `{"userId":%q,"communityId":%q,"category":"spam"}`
	for _, a := range spammers {
		s.must(a, "report.user", report, victim.id, s.community)
		s.must(a, "report.user", report, inviter.id, s.community)
	}
	s.must(witness, "report.user", report, inviter.id, s.community)
	s.exec(t, `INSERT INTO role_assignment (id, user_id, community_id, role_id)
		SELECT gen_random_uuid(), $1, $2, id FROM role WHERE community_id = $2 AND name = 'Moderator'`, witness.id, s.community)
	s.must(spammers[0], "report.user", report, witness.id, s.community)

	s.must(s.owner, "user.banMany", `{"userIds":[%q,%q],"deleteMessageSeconds":3600}`, spammers[0].id, spammers[1].id)
	await(t, "only the reports with a witness or about staff are open", func() bool {
		return strings.HasSuffix(s.openReports(), `]["user","user"]`)
	})
	for _, list := range []string{"member.roster", "member.browse", "member.search"} {
		if got := s.must(s.owner, list, `{"communityId":%q}`, s.community).Raw; strings.Contains(got, spammers[0].id) ||
			!strings.Contains(got, victim.id) {
			t.Errorf("%s returns %s", list, got)
		}
	}
	s.arrive(2)
}
