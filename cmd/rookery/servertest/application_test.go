package servertest

import (
	"archive/zip"
	"fmt"
	"io/fs"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// addApplications adds an application to the scene's community, a community to which the caller has applied, and one to which
// the caller can apply.
func (s *scene) addApplications() {
	apply := func(community, user protocol.AnyID) protocol.AnyID {
		now := time.Now()
		return s.insertNew("report", "kind,subject,community_id,user_id,details,created_at,updated_at", protocol.ReportOfApplication,
			fmt.Sprint("application ", community, " ", user), community, user,
			`{"application":{"answers":[],"expiresAt":"2090-01-01T00:00:00.000Z"}}`, now, now)
	}
	s.setVar("application", apply(s.id("community"), s.id("asked")))
	apply(s.setVar("appliedCommunity", s.insertNew("community", "name", "applied-"+s.vars["communitySuffix"])), s.id("me"))
	s.setVar("gatedCommunity", s.insertNew("community", "name,approval_required,application_questions",
		"gated-"+s.vars["communitySuffix"], true, []string{"Why?"}))
	s.vars["gatedInvite"] = newID().String()[:13]
	s.insertNew("instance_invite_default_community", "invite_id,community_id",
		s.insertNew("instance_invite", "code,created_by", s.vars["gatedInvite"], s.stage.ownerID), s.id("gatedCommunity"))
}

// approvalScene is a community that requires approval and asks one question. Its moderator is "me".
type approvalScene struct {
	*scene
	t                       *testing.T
	community, path         string
	moderator, admin, owner load.API
}

type applicant struct {
	load.API
	id, name, token string
}

func newApprovalScene(t *testing.T) *approvalScene {
	t.Helper()
	return newApprovalSceneOn(t, sharedStage(t))
}

func newApprovalSceneOn(t *testing.T, stage *stage) *approvalScene {
	t.Helper()
	s := &approvalScene{scene: stage.newCommunity(t, personaOf('M')), t: t}
	s.community = s.vars["community"]
	s.path = "/api/applications/" + s.community
	s.moderator, s.admin, s.owner = s.user("me").API, s.user("founder").API, s.user("owner").API
	s.must(s.admin, "PUT", s.path+"/settings", protocol.ApprovalSettings{Required: true, Questions: []string{" Why? "}}, nil)
	return s
}

func (s *approvalScene) user(name string) applicant {
	token := s.stage.token(s.t, s.id(name), newID())
	return applicant{s.stage.nodes[0].api().WithToken(token), s.vars[name], s.vars[name+".name"], token}
}

func (s *approvalScene) must(api load.API, method, path string, body, reply any) {
	s.t.Helper()
	if err := api.Call(within(s.t), method, path, body, reply); err != nil {
		s.t.Fatal(err)
	}
}

func (s *approvalScene) refuses(api load.API, method, path string, body any, want string) {
	s.t.Helper()
	expectError(s.t, method+" "+path, want, api.Call(within(s.t), method, path, body, nil))
}

// invite returns the code of a community invite by an owner of the server, which also creates accounts.
func (s *approvalScene) invite(maxUses int) string {
	var invite protocol.Invite
	s.must(s.owner, "POST", "/api/invite/community/"+s.community, map[string]int{"maxUses": maxUses}, &invite)
	return invite.Code
}

func (s *approvalScene) lastNode() *node { return s.stage.nodes[len(s.stage.nodes)-1] }

func (s *approvalScene) register(name, code string) applicant {
	s.t.Helper()
	id, token, err := s.lastNode().api().Register(within(s.t), name, code)
	if err != nil {
		s.t.Fatal(err)
	}
	return applicant{s.lastNode().api().WithToken(token), id, name, token}
}

func answering(code, question, answer string) map[string]any {
	return map[string]any{"code": code, "answers": []protocol.ApplicationAnswer{{Question: question, Answer: answer}}}
}

func (s *approvalScene) queue(reviewer load.API) []protocol.Report {
	var page protocol.ReportPage
	s.must(reviewer, "GET", "/api/reports/community/"+s.community+"?status=open", nil, &page)
	return page.Reports
}

// apply returns the ID of the new entry.
func (s *approvalScene) apply(a applicant, code string) protocol.AnyID {
	s.t.Helper()
	s.must(a.API, "POST", s.path, answering(code, "Why?", "Birds"), nil)
	return s.queue(s.moderator)[0].ID
}

func (s *approvalScene) own(a applicant) (own protocol.OwnApplications) {
	s.must(a.API, "GET", "/api/applications", nil, &own)
	return own
}

func (s *approvalScene) approve(force bool, ids ...protocol.AnyID) (d protocol.ApplicationDecisions) {
	s.t.Helper()
	s.must(s.moderator, "POST", s.path+"/approve", map[string]any{"reportIds": ids, "force": force}, &d)
	return d
}

// TestApplication follows a new account from a single-use invite to its first message.
func TestApplication(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newApprovalScene(t)
	code := s.invite(1)
	ada := s.register(unique("ada"), code)
	socket := dialNative(t, s.lastNode(), ada.token)
	socket.awaitEvent("ready")
	if own := s.own(ada); own.DeletesAt == nil || len(own.Forms) != 1 || !slices.Equal(own.Forms[0].Questions, []string{"Why?"}) {
		t.Errorf("before applying: %+v", own)
	}
	s.refuses(ada.API, "POST", "/api/invite/"+code+"/accept", nil, protocol.ErrApprovalRequired.Message)
	s.refuses(ada.API, "POST", s.path, answering(code, "How?", "Birds"), protocol.ErrQuestionsChanged.Message)
	for _, answer := range []string{" ", strings.Repeat("ü", protocol.MaxApplicationAnswer+1)} {
		s.refuses(ada.API, "POST", s.path, answering(code, "Why?", answer), "answers must")
	}
	entry := s.apply(ada, code)
	s.refuses(ada.API, "POST", s.path, answering(code, "Why?", "Birds"), protocol.ErrApplicationOpen.Message)

	s.must(s.admin, "PUT", s.path+"/settings", protocol.ApprovalSettings{Questions: []string{"How?"}}, nil)
	if got := s.queue(s.moderator)[0].Application.Answers; len(got) != 1 || got[0].Question != "Why?" || got[0].Answer != "Birds" {
		t.Errorf("answers after a change of the settings = %+v", got)
	}
	if d := s.approve(false, entry); len(d.Decided) != 1 {
		t.Fatalf("decisions = %+v", d)
	}
	s.refuses(s.admin, "POST", s.path+"/decline", map[string]any{"reportIds": []protocol.AnyID{entry}}, protocol.ErrNoApplication.Message)
	socket.awaitEvent("memberAddedToCommunity")
	message := map[string]any{
		"channelId": s.vars["general"], "attachments": []string{}, "spans": []map[string]string{{"type": "PLAINTEXT", "text": "Hello"}},
	}
	if reply := socket.call(1, protocol.MessageSend.Name, message); reply.Err != nil {
		t.Errorf("message over the socket from before the approval: %+v", reply.Err)
	}
	if own := s.own(ada); own.DeletesAt != nil || own.Applications[0].Application.Outcome != protocol.ApplicationApproved {
		t.Errorf("after the approval: %+v", own)
	}
}

func TestApplicantReachesNoOne(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newApprovalScene(t)
	ada := s.register(unique("ada"), s.invite(100))
	socket := dialNative(t, s.lastNode(), ada.token)
	socket.awaitEvent("ready")
	mayBeOpen := regexp.MustCompile(
		`^(application|session|account|sso)\.|^(invite.accept|placeholder.claim|language.set|push.(un)?subscribe)$`)
	parameter := regexp.MustCompile(`\{\w+\}`)
	for i, op := range protocol.Operations() {
		if op.Public || op.Debug {
			continue
		}
		if !(protocol.Caller{Applicant: true}).MustAwaitApproval(op.Name) {
			if op.Method != "GET" && !mayBeOpen.MatchString(op.Name) {
				t.Errorf("applicants can change something with %s", op.Name)
			}
		} else if op.Method != "" {
			s.refuses(ada.API, op.Method, parameter.ReplaceAllString(op.Path, s.community), nil, protocol.ErrAwaitingApproval.Message)
		} else if reply := socket.call(int64(i+1), op.Name, map[string]any{}); reply.Err == nil || reply.Err.Status != 403 {
			t.Errorf("%s over a socket: %+v", op.Name, reply.Err)
		}
	}

	member := dialNative(t, s.lastNode(), s.user("target").token)
	member.awaitEvent("ready")
	for i, request := range []struct {
		op   string
		body map[string]any
	}{
		{"dm.create", map[string]any{"userIds": []string{ada.id}}},
		{"friend.request", map[string]any{"userId": ada.id}},
		{"user.byName", map[string]any{"name": ada.name}},
	} {
		if reply := member.call(int64(i+1), request.op, request.body); reply.Err == nil || reply.Err.Status != 404 {
			t.Errorf("%s with an applicant: %+v, want 404", request.op, reply.Err)
		}
	}
	var found []protocol.PublicUser
	if s.must(s.user("target").API, "GET", "/api/users/search?limit=5&q="+ada.name, nil, &found); len(found) > 0 {
		t.Errorf("search finds %+v", found)
	}
}

func TestWaysAroundTheApplication(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newApprovalScene(t)
	code := s.invite(100)
	serverInvite := func(communities ...string) string {
		var invite protocol.Invite
		s.must(s.owner, "POST", "/api/invite", map[string]any{"communityIds": append([]string{}, communities...)}, &invite)
		return invite.Code
	}
	for name, admit := range map[string]func(applicant){
		"added by staff": func(a applicant) {
			s.apply(a, code)
			s.must(s.moderator, "POST", "/api/membership", map[string]any{"userId": a.id, "communityId": s.community}, nil)
		},
		"server invite": func(a applicant) { s.must(a.API, "POST", "/api/invite/"+serverInvite()+"/accept", nil, nil) },
		"the same, with the community": func(a applicant) {
			s.must(a.API, "POST", "/api/invite/"+serverInvite(s.community)+"/accept", nil, nil)
		},
	} {
		a := s.register(unique("ada"), code)
		admit(a)
		if own, open := s.own(a), s.queue(s.moderator); own.DeletesAt != nil || len(open) > 0 {
			t.Errorf("%s: %+v, with %d open entries", name, own, len(open))
		}
	}

	s.stage.exec(t, `INSERT INTO role_assignment (id, user_id, role_id) VALUES (gen_random_uuid(), $1, $2)`,
		s.id("witness"), s.stage.instanceRoles["Invite Manager"])
	var invite protocol.Invite
	s.must(s.user("witness").API, "POST", "/api/invite", map[string]any{"communityIds": []string{s.community}}, &invite)
	if own := s.own(s.register(unique("ben"), invite.Code)); own.DeletesAt == nil {
		t.Error("the server invite of someone who can't add members has admitted an account")
	}
}

func TestOtherCommunitiesCannotAdmit(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	database := pgtest.URL(t)
	stage := newStage(t, database, startCluster(t, database, 1)...)
	stage.exec(t, `UPDATE instance_settings SET member_invites = false`)
	s, other := newApprovalSceneOn(t, stage), newApprovalSceneOn(t, stage)
	ada := s.register(unique("ada"), s.invite(1))
	var invite protocol.Invite
	s.refuses(other.admin, "POST", "/api/membership", map[string]any{"userId": ada.id, "communityId": other.community}, "not found")
	s.must(other.admin, "POST", "/api/invite/community/"+other.community, map[string]any{}, &invite)
	s.refuses(ada.API, "POST", other.path, answering(invite.Code, "Why?", "Birds"), protocol.ErrAwaitingApproval.Message)
}

func TestApplicationDecisions(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newApprovalScene(t)
	code := s.invite(1)
	first, second, banned, declined := s.user("stranger"), s.user("friend"), s.user("asker"), s.user("asked")
	entries := []protocol.AnyID{s.apply(first, code), s.apply(second, code), s.apply(banned, code)}
	s.refuses(s.user("banned").API, "POST", s.path, answering(code, "Why?", "Birds"), "banned")

	socket := dialNative(t, s.lastNode(), declined.token)
	socket.awaitEvent("ready")
	s.must(s.moderator, "POST", s.path+"/decline", map[string]any{"reportIds": []any{s.apply(declined, code)}, "reason": "Too short"}, nil)
	socket.awaitEvent("staffMessageUpdated")
	if a := s.own(declined).Applications[0].Application; a.Reason != "Too short" || a.RetryAt == nil {
		t.Errorf("declined application = %+v", a)
	}
	s.refuses(declined.API, "POST", s.path, answering(code, "Why?", "Birds"), protocol.ErrApplicationTooSoon.Message)
	s.stage.exec(t, `UPDATE report SET details = jsonb_set(details, '{application,retryAt}', '"2020-01-01T00:00:00.000Z"')
		WHERE user_id = $1`, s.id("asked"))
	s.apply(declined, code)
	s.must(declined.API, "DELETE", s.path, nil, nil)
	if a := s.own(declined).Applications[0].Application; a.Outcome != protocol.ApplicationWithdrawn || len(a.Answers) > 0 {
		t.Errorf("withdrawn application = %+v", a)
	}

	expect := func(d protocol.ApplicationDecisions, decided int, reasons string) {
		t.Helper()
		var got []string
		for _, skipped := range d.Skipped {
			got = append(got, skipped.Reason)
		}
		if len(d.Decided) != decided || strings.Join(got, " ") != reasons {
			t.Errorf("decisions = %+v, want %d and the reasons %q", d, decided, reasons)
		}
	}
	s.must(s.admin, "POST", "/api/moderation/ban/"+s.community+"/"+banned.id, map[string]any{}, nil)
	expect(s.approve(false, entries...), 1, "invite banned")
	s.must(s.admin, "PATCH", "/api/raid-protection/"+s.community+"/lockdown", map[string]any{"pauseSeconds": 600}, nil)
	expect(s.approve(false, entries...), 0, "paused banned")
	expect(s.approve(true, entries...), 1, "banned")
	var logged int
	const count = `SELECT count(DISTINCT user_id) FROM audit_entry WHERE community_id = $1 AND kind = 'application.approve'`
	if err := s.stage.db.QueryRow(within(t), count, s.id("community")).Scan(&logged); err != nil || logged != 2 {
		t.Errorf("the audit log has %d approved users, %v", logged, err)
	}

	s.must(s.admin, "PUT", "/api/roles/community/"+s.community+"/"+s.vars["moderatorRole"],
		map[string]any{"actions": []string{"READ_COMMUNITY", "DELETE_ANY_MESSAGE"}}, nil)
	if seen := s.queue(s.moderator); len(seen) > 0 || len(s.queue(s.admin)) != 1 {
		t.Errorf("a moderator who can't add members sees %d applications", len(seen))
	}
}

func TestApplicantCanLeave(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newApprovalScene(t)
	code := s.invite(1)
	ada := s.register(unique("ada"), code)
	s.apply(ada, code)
	export := fetch(t, "GET", s.lastNode().url()+"/api/account/export", ada.token)
	archive, err := zip.NewReader(strings.NewReader(export.body), int64(len(export.body)))
	if err != nil {
		t.Fatal(err)
	}
	if content, err := fs.ReadFile(archive, "applications.jsonl"); !strings.Contains(string(content), "Birds") {
		t.Errorf("exported applications = %s, %v", content, err)
	}
	s.must(ada.API, "DELETE", "/api/account", map[string]string{"currentPassword": load.Password}, nil)
	if open := s.queue(s.moderator); len(open) > 0 {
		t.Errorf("the queue still has %+v", open)
	}
}

func TestApplicationLimits(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newApprovalScene(t)
	code := s.invite(100)
	const fill = `
		INSERT INTO report (id, kind, subject, community_id, user_id, details, created_at, updated_at)
		SELECT gen_random_uuid(), 'application', gen_random_uuid(), $1::uuid, $2::uuid, '{"application":{}}', now(), now()
		FROM generate_series(1, $3)`
	s.stage.exec(t, fill, nil, s.id("friend"), protocol.MaxOwnApplications)
	s.refuses(s.user("friend").API, "POST", s.path, answering(code, "Why?", "Birds"), protocol.ErrTooManyApplications.Message)
	s.stage.exec(t, fill, s.id("community"), nil, protocol.MaxOpenApplications-1)
	s.must(s.user("asker").API, "POST", s.path, answering(code, "Why?", "Birds"), nil)
	s.refuses(s.user("asked").API, "POST", s.path, answering(code, "Why?", "Birds"), protocol.ErrApplicationsFull.Message)
}

func TestIdleApplicantsAreDeleted(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newApprovalScene(t)
	code := s.invite(100)
	idle, waiting, expired := s.register(unique("idle"), code), s.register(unique("waiting"), code), s.register(unique("expired"), code)
	s.apply(waiting, code)
	s.stage.exec(t, `UPDATE report SET created_at = now() - interval '31 days' WHERE id = $1`, s.apply(expired, code))
	member := s.vars["target"] // as if something had failed to admit it
	users := []string{idle.id, waiting.id, expired.id, member}
	s.stage.exec(t, `UPDATE app_user SET applicant_until = now() - interval '1 hour' WHERE id = ANY ($1::text[]::uuid[])`, users)
	runJob(t, s.stage.db, "application.expire")
	runJob(t, s.stage.db, "applicant.delete")

	var kept []string
	const query = `SELECT array_agg(id::text) FROM app_user WHERE id = ANY ($1::text[]::uuid[]) AND NOT banned`
	if err := s.stage.db.QueryRow(within(t), query, users).Scan(&kept); err != nil || len(kept) != 3 || slices.Contains(kept, idle.id) {
		t.Errorf("kept %v of %v, want all but the first; %v", kept, users, err)
	}
	if outcome := s.own(expired).Applications[0].Application.Outcome; outcome != protocol.ApplicationExpired {
		t.Errorf("outcome = %q", outcome)
	}
	s.register(idle.name, code)
}
