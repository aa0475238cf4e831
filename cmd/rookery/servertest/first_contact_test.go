package servertest

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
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

func (s *openServer) alertsAbout(a account) (onServer, inCommunity int64) {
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
	group := s.must(sender, "dm.create", `{"userIds":[%q,%q]}`, people[1].id, people[2].id).Get("id").Str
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
	if onServer, inCommunity := s.alertsAbout(sender); onServer != 1 || inCommunity != 1 {
		t.Errorf("%d alerts on the server and %d in the community, want one in each", onServer, inCommunity)
	}
	alert := s.must(s.owner, "report.list", `{"communityId":%q,"userId":%q}`, s.community, sender.id).Get("reports.0.id").Str
	s.must(s.owner, "report.close", `{"communityId":%q,"reportIds":[%q],"status":"dismissed"}`, s.community, alert)
	if s.must(s.owner, "report.listOnServer", `{"status":"open"}`).Get("reports.#").Int() != 1 {
		t.Error("a moderator has closed the alert of the server's admins")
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
	var refusal answer
	for _, classmate := range class[1:7] {
		refusal = s.dm(class[0], classmate, "hi")
	}
	if !strings.Contains(refusal.body, "First contacts per day") {
		t.Errorf("the refusal doesn't name the setting: %s", refusal)
	}
	s.must(s.owner, "instance.update", `{"firstContactsPerDay":200}`)
	allAtOnce(class, func(_ int, student account) {
		for _, classmate := range class {
			if classmate != student {
				s.expect("a DM to a classmate", s.dm(student, classmate, "hi"), allowed)
			}
		}
	})
}
