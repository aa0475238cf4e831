package servertest

import (
	"encoding/json"
	"fmt"
	"slices"
	"sync"
	"testing"

	"github.com/tidwall/gjson"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// openServer is a new server with default limits, and a community from the template Public community.
type openServer struct {
	*stage
	t                 *testing.T
	owner             account
	community, invite string
}

type account struct{ id, token string }

func newOpenServer(t *testing.T, nodes int) *openServer {
	t.Helper()
	url := pgtest.URL(t)
	// Each account would have an address of its own.
	running := startCluster(t, url, nodes, "--rate-limits", "on", "--trusted-networks", "127.0.0.0/8")
	s := &openServer{t: t, stage: newStage(t, url, running...)}
	s.owner = s.logIn(s.ownerID)
	s.community = s.must(s.owner, "community.create", `{"name":"Open","template":"PUBLIC"}`).Get("id").Str
	s.invite = s.must(s.owner, "communityInvite.create", `{"communityId":%q}`, s.community).Get("code").Str
	return s
}

func (s *openServer) logIn(id string) account {
	s.t.Helper()
	user, err := protocol.ParseID[protocol.AnyID](id)
	if err != nil {
		s.t.Fatal(err)
	}
	return account{id, s.token(s.t, user, newID())}
}

// newAccounts stores accounts of an age, such as "1 year".
func (s *openServer) newAccounts(n int, age string) []account {
	s.t.Helper()
	accounts, ids := make([]account, n), make([]protocol.AnyID, n)
	for i := range n {
		ids[i] = newID()
		accounts[i] = s.logIn(ids[i].String())
	}
	s.exec(s.t, `INSERT INTO app_user (id, username, password_hash, created_at)
		SELECT id, 'u' || left(id::text, 13), 'x', now() - $2::interval FROM unnest($1::uuid[]) AS id`, ids, age)
	return accounts
}

// newMembers returns accounts that have joined and accepted the rules.
func (s *openServer) newMembers(n int, age string) []account {
	s.t.Helper()
	members := s.newAccounts(n, age)
	for _, m := range members {
		s.join(m)
	}
	return members
}

func (s *openServer) join(a account) {
	s.t.Helper()
	s.must(a, "invite.accept", `{"code":%q}`, s.invite)
	s.must(a, "joining.accept", `{"communityId":%q}`, s.community)
}

// try sends a request to one of the nodes, and waits out the ordinary rate limits as a program would.
func (s *openServer) try(caller account, operation, format string, args ...any) answer {
	s.t.Helper()
	all := protocol.Operations()
	op := all[slices.IndexFunc(all, func(o *protocol.Operation) bool { return o.Name == operation })]
	var request map[string]any
	if err := json.Unmarshal(fmt.Appendf(nil, format, args...), &request); err != nil {
		s.t.Fatal(err)
	}
	var got answer
	await(s.t, "the rate limit of "+operation, func() bool {
		got = call{op, request}.send(s.t, s.nodes[int(newID()[15])%len(s.nodes)], caller.token)
		return gjson.Get(got.body, "errorCode").Str != string(protocol.ReasonRateLimited)
	})
	return got
}

func (s *openServer) must(caller account, operation, format string, args ...any) gjson.Result {
	s.t.Helper()
	got := s.try(caller, operation, format, args...)
	if got.status >= 300 {
		s.t.Fatalf("%s %s: %s", operation, fmt.Sprintf(format, args...), got)
	}
	return gjson.Parse(got.body)
}

func (s *openServer) expect(what string, got answer, want protocol.Reason) {
	s.t.Helper()
	if reason := gjson.Get(got.body, "errorCode").Str; reason != string(want) {
		s.t.Errorf("%s: %s, want the reason %q", what, got, want)
	}
}

const textSpans = `"attachments":[],"spans":[{"type":"PLAINTEXT","text":%q}]`

// dm opens a conversation and sends a message.
func (s *openServer) dm(from, to account, text string) answer {
	s.t.Helper()
	opened := s.try(from, "dm.create", `{"userIds":[%q]}`, to.id)
	if opened.status >= 300 {
		return opened
	}
	return s.try(from, "message.send", `{"directMessageGroupId":%q,`+textSpans+`}`, gjson.Get(opened.body, "id").Str, text)
}

func (s *openServer) befriend(from, to account) answer {
	s.t.Helper()
	return s.try(from, "friend.request", `{"userId":%q}`, to.id)
}

func (s *openServer) reportsAbout(a account) (onServer, inCommunity int64) {
	s.t.Helper()
	const contacts = `reports.#(kind=="contacts")#|#`
	return s.must(s.owner, "report.listOnServer", `{"userId":%q}`, a.id).Get(contacts).Int(),
		s.must(s.owner, "report.list", `{"communityId":%q,"userId":%q}`, s.community, a.id).Get(contacts).Int()
}

func allAtOnce(accounts []account, do func(int, account)) {
	var all sync.WaitGroup
	for i, a := range accounts {
		all.Go(func() { do(i, a) })
	}
	all.Wait()
}

const allowed, overLimit protocol.Reason = "", "FIRST_CONTACT_LIMIT"

func TestFirstContacts(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newOpenServer(t, 2)
	people := s.newMembers(12, "1 year")

	// All kinds share one budget, and an answer frees a place.
	sender := s.newAccounts(1, "1 hour")[0]
	s.exec(t, `INSERT INTO role_assignment (id, user_id, role_id) VALUES ($1, $2, $3)`,
		newID(), sender.id, s.instanceRoles["Community Creator"])
	s.join(sender)
	own := s.must(sender, "community.create", `{"name":"Bait"}`).Get("id").Str
	add := func(a account) answer {
		return s.try(sender, "member.add", `{"communityId":%q,"userId":%q}`, own, a.id)
	}
	s.expect("a DM", s.dm(sender, people[0], "hi"), allowed)
	s.expect("a friend request to the same user", s.befriend(sender, people[0]), allowed)
	s.must(sender, "dm.create", `{"userIds":[%q,%q]}`, people[1].id, people[2].id)
	group := s.must(people[6], "dm.create", `{"userIds":[%q,%q]}`, sender.id, people[7].id).Get("id").Str
	request := s.must(sender, "friend.request", `{"userId":%q}`, people[3].id).Get("id").Str
	s.expect("adding to a community", add(people[4]), allowed)
	s.must(sender, "friend.cancel", `{"id":%q}`, request)
	for what, got := range map[string]answer{
		"a DM":                  s.dm(sender, people[5], "hi"),
		"a friend request":      s.befriend(sender, people[5]),
		"adding to a group":     s.try(sender, "dm.addMembers", `{"id":%q,"userIds":[%q]}`, group, people[5].id),
		"adding to a community": add(people[5]),
	} {
		s.expect(what+" beyond the limit", got, overLimit)
	}
	if onServer, inCommunity := s.reportsAbout(sender); onServer != 1 || inCommunity != 1 {
		t.Errorf("%d reports on the server and %d in the community, want one in each", onServer, inCommunity)
	}
	report := s.must(s.owner, "report.list", `{"communityId":%q,"userId":%q}`, s.community, sender.id).Get("reports.0.id").Str
	s.must(s.owner, "report.close", `{"communityId":%q,"reportIds":[%q],"status":"dismissed"}`, s.community, report)
	if s.must(s.owner, "report.listOnServer", `{"status":"open"}`).Get("reports.#").Int() != 1 {
		t.Error("a moderator has closed the report of the server's admins")
	}
	s.expect("a second message", s.dm(sender, people[0], "hello?"), allowed)
	s.expect("a stranger's DM", s.dm(people[6], sender, "welcome"), allowed)
	s.expect("a friend request to them", s.befriend(sender, people[6]), allowed)
	s.expect("an answer", s.dm(people[0], sender, "hi"), allowed)
	s.expect("after the answer", s.dm(sender, people[5], "hi"), allowed)
	s.expect("the next one", s.dm(sender, people[7], "hi"), overLimit)
	s.exec(t, `UPDATE first_contact SET contacted_at = contacted_at - interval '25 hours' WHERE sender_id = $1`, sender.id)
	s.expect("a day later", s.dm(sender, people[7], "hi"), allowed)

	s.must(s.owner, "moderation.timeout", `{"communityId":%q,"userId":%q,"durationSeconds":600}`, s.community, sender.id)
	s.expect("adding to a community during a timeout", add(people[8]), protocol.ReasonDMWhileTimedOut)

	// Requests at the same moment, on both nodes.
	hasty := s.newMembers(1, "1 hour")[0]
	answers := make([]answer, len(people))
	allAtOnce(people, func(i int, p account) { answers[i] = s.befriend(hasty, p) })
	if sent := slices.DeleteFunc(answers, func(a answer) bool { return a.status >= 300 }); len(sent) != 5 {
		t.Errorf("%d simultaneous requests were sent, want 5", len(sent))
	}

	// Declines, timeouts and rules.
	request = s.must(people[8], "friend.request", `{"userId":%q}`, people[9].id).Get("id").Str
	s.must(people[9], "friend.decline", `{"id":%q}`, request)
	s.must(s.owner, "moderation.timeout", `{"communityId":%q,"userId":%q,"durationSeconds":600}`, s.community, people[10].id)
	pending := s.newAccounts(1, "1 year")[0]
	s.must(s.owner, "joining.update", `{"communityId":%q,"rules":"Be kind"}`, s.community)
	s.must(pending, "invite.accept", `{"code":%q}`, s.invite)
	restricted := func() []answer {
		return []answer{
			s.befriend(people[8], people[9]), s.dm(people[10], people[11], "hi"), s.befriend(people[10], people[8]),
			s.dm(pending, people[11], "hi"), s.dm(hasty, s.newAccounts(1, "1 year")[0], "hi"),
		}
	}
	for i, got := range restricted() {
		s.expect("with the limit", got, []protocol.Reason{protocol.ReasonFriendRequestNotAllowed,
			protocol.ReasonDMWhileTimedOut, protocol.ReasonDMWhileTimedOut, protocol.ReasonDMBeforeRules, overLimit}[i])
	}
	s.exec(t, `UPDATE instance_settings SET first_contacts_per_day = NULL`) // as after an upgrade
	for _, got := range restricted() {
		s.expect("without the limit", got, allowed)
	}
}

// TestBusyFirstDay has people who contact many others in good faith.
func TestBusyFirstDay(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newOpenServer(t, 2)

	popular, fans := s.newAccounts(1, "1 hour")[0], s.newAccounts(100, "1 year")
	for _, fan := range fans {
		s.expect("a question", s.dm(fan, popular, "how?"), allowed)
		s.expect("its answer", s.dm(popular, fan, "like this"), allowed)
	}

	class := s.newAccounts(30, "1 hour")
	s.must(s.owner, "instance.update", `{"firstContactsPerDay":200}`)
	allAtOnce(class, func(_ int, student account) {
		for _, classmate := range class {
			if classmate != student {
				s.expect("a DM to a classmate", s.dm(student, classmate, "hi"), allowed)
			}
		}
	})
}

// In each case, a sender whose budget is used up contacts one more person.
func TestWhoIsNoStranger(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newOpenServer(t, 1)
	sender := s.newAccounts(1, "1 year")[0]
	s.exec(t, `INSERT INTO role_assignment (id, user_id, role_id) VALUES ($1, $2, $3)`, newID(), sender.id,
		s.instanceRoles["Community Creator"])
	s.exec(t, `UPDATE instance_settings SET first_contacts_per_day = 6`)
	create := func(template string) string {
		return s.must(sender, "community.create", `{"name":%q,"template":%q}`, newID().String(), template).Get("id").Str
	}
	invited := func(community, limit string) account {
		a, invite := s.newAccounts(1, "1 year")[0], s.must(sender, "communityInvite.create", `{"communityId":%q%s}`, community, limit)
		s.must(a, "invite.accept", `{"code":%q}`, invite.Get("code").Str)
		return a
	}
	circle, published, crowded, open := create("FRIENDS"), create("FRIENDS"), create("FRIENDS"), create("PUBLIC")
	s.exec(t, `UPDATE channel SET publication = '{}' WHERE community_id = $1 AND name = 'plans'`, published)
	added, moderator := s.newAccounts(1, "1 year")[0], s.newMembers(1, "1 year")[0]
	s.must(sender, "member.add", `{"communityId":%q,"userId":%q}`, circle, added.id)
	s.exec(t, `DELETE FROM first_contact`)
	const makeModerator = `INSERT INTO role_assignment (id, user_id, community_id, role_id)
		SELECT gen_random_uuid(), $1, $2, id FROM role WHERE community_id = $2 AND name = 'Moderator'`
	s.exec(t, makeModerator, added.id, circle)
	s.exec(t, makeModerator, moderator.id, s.community)
	s.join(sender)
	cases := []struct {
		name    string
		who     account
		isKnown bool
		want    protocol.Reason
	}{
		{"a member of People I know", invited(circle, ""), true, allowed},
		{"someone with a single-use invite", invited(open, `,"maxUses":1`), true, allowed},
		{"someone with a published invite", invited(open, ""), false, overLimit},
		{"someone who was added, and made staff", added, false, overLimit},
		{"a member beside a published channel", invited(published, ""), false, overLimit},
		{"one of 101 members", invited(crowded, ""), false, overLimit},
		{"a moderator", moderator, false, allowed},
		{"the server's owner", s.owner, false, allowed},
	}
	for _, a := range s.newAccounts(99, "1 year") {
		s.exec(t, `INSERT INTO membership (id, user_id, community_id) VALUES ($1, $1, $2)`, a.id, crowded)
	}
	// Moderators may contact their members anyway.
	s.exec(t, `DELETE FROM role_assignment WHERE user_id = $1 AND role_id IN (SELECT id FROM role WHERE kind IS DISTINCT FROM 'MEMBER')`,
		sender.id)
	s.exec(t, `UPDATE community SET owner_id = NULL WHERE owner_id = $1`, sender.id)

	strangers := s.newAccounts(12, "1 year")
	for i, a := range strangers[:6] {
		if id := s.must(sender, "dm.create", `{"userIds":[%q]}`, a.id).Get("id").Str; i > 0 {
			s.must(sender, "dm.leave", `{"id":%q}`, id)
		}
	}
	for _, a := range strangers[6:] {
		s.expect("a DM after empty ones", s.dm(sender, a, "hi"), allowed)
	}
	s.expect("another empty DM", s.try(sender, "dm.create", `{"userIds":[%q]}`, s.newAccounts(1, "1 year")[0].id), overLimit)
	silent := s.must(sender, "dm.create", `{"userIds":[%q]}`, strangers[0].id).Get("id").Str
	s.expect("a first message", s.dm(sender, strangers[0], "hi"), overLimit)
	s.expect("a first call", s.try(sender, "voice.tokenGroup", `{"roomId":%q,"identity":"x"}`, silent), overLimit)
	for _, c := range cases {
		s.expect(c.name, s.dm(sender, c.who, "hi"), c.want)
		if known := s.must(c.who, "user.acquaintances", `{"userIds":[%q]}`, sender.id).Array(); (len(known) == 1) != c.isKnown {
			t.Errorf("%s knows %v", c.name, known)
		}
	}
}
