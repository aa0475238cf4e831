package servertest

import (
	"encoding/json"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// addReports adds a report to the community's queue and one to the server's, a note by the caller and a warning to them.
func (s *scene) addReports() {
	const columns = "kind,subject,community_id,on_server,message_id,user_id,created_at,updated_at"
	now := time.Now()
	s.setVar("report", s.insertNew("report", columns, "user", newID().String(), s.id("community"), false, nil, s.id("target"), now, now))
	s.setVar("serverReport", s.insertNew("report", columns, "message", newID().String(), nil, true, s.id("overheard"), s.id("stranger"), now, now))
	s.setVar("note", s.insertNew("member_note", "community_id,user_id,author_id,text,created_at", s.id("community"), s.id("target"), s.id("me"), "warned", now))
	s.setVar("warning", s.insertNew("staff_message", "user_id,community_id,kind,read", s.id("me"), s.id("community"), "warning", true))
	s.setVar("warningEntry", s.insertNew("audit_entry", "community_id,kind,source,user_id,created_at",
		s.id("community"), "moderation.warn", "USER", s.id("target"), now.Add(-2*time.Hour)))
}

// reportScene has clients for users of a scene. The moderator can't read the channel "hidden".
type reportScene struct {
	*scene
	t                                           *testing.T
	moderator, founder, accused, witness, admin *socketClient
}

func newReportScene(t *testing.T) *reportScene {
	t.Helper()
	stage := sharedStage(t)
	s := &reportScene{scene: stage.prepareCommunity(t, personaOf('M')), t: t}
	s.insertNew("role_assignment", "user_id,role_id", s.id("stranger"), stage.instanceRoles["User Manager"])
	s.insertRows(t)
	client := func(name string, node int) *socketClient {
		return newSocketClient(t, name, s.vars[name], stage.token(t, s.id(name), newID()), stage.nodes[node])
	}
	s.moderator, s.founder, s.accused, s.witness, s.admin = client("me", 0), client("founder", 1), client("target", 0), client("witness", 1), client("stranger", 0)
	return s
}

func (s *reportScene) report(by *socketClient, message string) {
	s.t.Helper()
	by.call("POST", "/api/reports/message/"+message, map[string]string{"category": "spam", "comment": "said by " + by.name}, nil)
}

// mustSee returns the community's open entries, and checks their number in the user's list and first screen.
func (s *reportScene) mustSee(user *socketClient, want int) []protocol.Report {
	s.t.Helper()
	var page protocol.ReportPage
	var start protocol.Start
	user.call("GET", "/api/reports/community/"+s.vars["community"]+"?status=open", nil, &page)
	user.call("GET", "/api/start", nil, &start)
	if counted := append(start.OpenReports, protocol.ReportCount{})[0].Open; len(page.Reports) != want || counted != want {
		s.t.Fatalf("%s lists %d reports and counts %d, want %d", user.name, len(page.Reports), counted, want)
	}
	return page.Reports
}

// onServer returns the entry about a user in the server's queue, which other tests fill too, or nil.
func (s *reportScene) onServer(accused *socketClient) *protocol.Report {
	s.t.Helper()
	var page protocol.ReportPage
	s.admin.call("GET", "/api/reports/server?status=open&userId="+accused.id, nil, &page)
	if len(page.Reports) == 0 {
		return nil
	}
	return &page.Reports[0]
}

func (s *reportScene) download(user *socketClient, r protocol.Report) string {
	s.t.Helper()
	return fetch(s.t, "GET", s.stage.nodes[1].url()+"/api/file/"+r.Evidence[0].Files[0].ID.String(), user.api.Token).body
}

func (s *reportScene) dismiss(user *socketClient, r protocol.Report) error {
	body := map[string]any{"reportIds": []protocol.AnyID{r.ID}, "status": protocol.ReportDismissed}
	return user.api.Call(within(s.t), "POST", "/api/reports/community/"+s.vars["community"]+"/close", body, nil)
}

func TestReportKeepsEvidence(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newReportScene(t)
	message := s.accused.send(load.MessageBody(s.vars["general"], "a walrus"))
	attachFile(t, s.stage.nodes[0], s.accused, message)
	s.report(s.witness, message)
	s.moderator.awaitEvent("reportsChanged", s.vars["community"])
	if err := s.dismiss(s.moderator, s.mustSee(s.moderator, 1)[0]); err != nil {
		t.Fatal(err)
	}
	s.report(s.witness, message)
	s.mustSee(s.founder, 0)

	s.accused.call("PATCH", "/api/messages/"+message, map[string]any{"spans": load.MessageBody("", "a narwhal")["spans"]}, nil)
	s.report(s.witness, message)
	s.mustSee(s.founder, 1)
	s.report(s.founder, message)
	s.accused.call("DELETE", "/api/messages/"+message, nil, nil)
	runJob(t, s.stage.db, "file.sweep")
	r := s.mustSee(s.moderator, 1)[0]
	if r.Count != 2 || r.MessageID != nil || len(r.Evidence) != 2 || *r.Evidence[0].Spans[0].Text != "a walrus" || r.Complaints[1].ReporterID.String() != s.witness.id {
		t.Errorf("want one entry with both reporters and both versions, got %+v", r)
	}
	for user, want := range map[*socketClient]bool{s.moderator: true, s.accused: false, s.witness: false, s.admin: false} {
		if got := s.download(user, r) == "tusks"; got != want {
			t.Errorf("%s gets the deleted file: %t", user.name, got)
		}
	}

	s.stage.exec(t, `UPDATE report SET updated_at = now() - interval '91 days' WHERE id = $1`, r.ID)
	runJob(t, s.stage.db, "report.expire")
	s.mustSee(s.moderator, 0)
	if s.download(s.moderator, r) == "tusks" {
		t.Error("the file outlives the report")
	}
}

func TestReportIsHiddenFromAccused(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newReportScene(t)
	s.report(s.witness, s.founder.send(load.MessageBody(s.vars["general"], "a walrus")))
	s.mustSee(s.founder, 0)
	r := s.mustSee(s.moderator, 1)[0]
	if r.Complaints[0].ReporterID != nil {
		t.Error("an admin could learn the reporter by appointing a moderator")
	}
	if err := s.dismiss(s.founder, r); status(err) != http.StatusNotFound {
		t.Errorf("the accused dismisses the report: %v", err)
	}
	s.witness.sendText(s.vars["general"], "barrier")
	s.founder.awaitEvent("newMessage", "barrier")
	s.founder.mustNotHaveReceived("reportsChanged", s.vars["community"])
	for user, want := range map[*socketClient]bool{s.founder: false, s.witness: true} {
		export := strings.Join(slices.Collect(maps.Values(downloadExport(t, s.stage.nodes[0], user.api.Token))), "\n")
		if got := strings.Contains(export, "said by witness"); got != want {
			t.Errorf("the export of %s has the report: %t", user.name, got)
		}
	}

	if s.onServer(s.founder) != nil {
		t.Error("the server's admins see a report that has a moderator")
	}
	s.founder.call("DELETE", "/api/community/"+s.vars["community"], nil, nil)
	s.stage.purgeDeleted(t)
	runJob(t, s.stage.db, "report.escalate")
	if s.onServer(s.founder) == nil {
		t.Error("the accused got rid of the report by deleting the community")
	}
}

func TestReportInHiddenChannel(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newReportScene(t)
	message := s.accused.send(load.MessageBody(s.vars["hidden"], "a walrus"))
	attachFile(t, s.stage.nodes[0], s.accused, message)
	s.report(s.founder, message)
	r := s.mustSee(s.founder, 1)[0]
	if s.download(s.moderator, r) == "tusks" || s.dismiss(s.moderator, r) == nil || s.onServer(s.accused) != nil {
		t.Error("the report reaches someone who can't read the channel")
	}

	s.report(s.accused, s.founder.send(load.MessageBody(s.vars["hidden"], "by the only moderator here")))
	s.mustSee(s.moderator, 0)
	if r := s.onServer(s.founder); r == nil || r.ChannelID != nil {
		t.Errorf("want the report in the server's queue, without its channel, got %+v", r)
	}
}

func TestReportOfDirectMessage(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newReportScene(t)
	var dm struct{ ID string }
	s.accused.call("POST", "/api/direct-messages", map[string]any{"userIds": []string{s.witness.id}}, &dm)
	message := s.accused.send(map[string]any{"directMessageGroupId": dm.ID, "spans": load.MessageBody("", "a walrus")["spans"], "attachments": []string{}})
	attachFile(t, s.stage.nodes[0], s.accused, message)
	s.report(s.witness, message)
	s.mustSee(s.moderator, 0)
	r := s.onServer(s.accused)
	if r == nil {
		t.Fatal("the report is not in the server's queue")
	}
	s.admin.call("DELETE", "/api/reports/server/"+r.ID.String()+"/message", nil, nil)
	s.witness.awaitEvent("deleteMessage", message)
	if got := s.download(s.admin, *r); got != "tusks" {
		t.Errorf("the admin downloads %s", got)
	}
}

func TestMemberRecord(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newMembershipTest(t, sharedStage(t))
	path := func(user *socketClient) string { return "/api/moderation/member/" + s.community + "/" + user.id }
	record := func(user, viewer *socketClient) (r protocol.MemberRecord) {
		t.Helper()
		viewer.call("GET", path(user), nil, &r)
		return r
	}
	registered := record(s.alice, s.owner)
	if registered.InviteCode == nil || registered.InviterID.String() != s.owner.id || !registered.IsMember || len(registered.RoleIDs) != 1 {
		t.Fatalf("after registering with an invite: %+v", registered)
	}
	code := *registered.InviteCode
	s.outsider.call("POST", strings.Replace(protocol.InviteAccept.Path, "{code}", code, 1), map[string]string{"code": code}, nil)
	s.owner.call("DELETE", "/api/invite/"+code, nil, nil)
	s.owner.call("POST", "/api/moderation/ban/"+s.community+"/"+s.outsider.id, map[string]string{"reason": "noise"}, nil)
	if r := record(s.outsider, s.owner); protocol.ValueOr(r.InviteCode, "") != code || r.LeftAt == nil || !r.IsBanned || len(r.Sanctions) != 1 {
		t.Errorf("after accepting an invite and a ban: %+v", r)
	}

	s.bob.call("DELETE", "/api/membership/leave/"+s.community, nil, nil)
	s.owner.call("POST", protocol.MemberAdd.Path, map[string]string{"communityId": s.community, "userId": s.bob.id}, nil)
	s.owner.call("POST", path(s.bob)+"/notes", map[string]string{"text": "warned"}, nil)
	if r := record(s.bob, s.owner); r.InviteCode != nil || r.InviterID == nil || r.LeftAt != nil || len(r.Notes) != 1 {
		t.Errorf("after being added again, with a note: %+v", r)
	}

	var role struct{ ID json.RawMessage }
	s.owner.call("POST", "/api/roles/community/"+s.community, map[string]any{"name": "Clerk", "actions": []string{"VIEW_BAN_LIST"}}, &role)
	s.owner.call("POST", "/api/roles/community/"+s.community+"/assign", map[string]any{"userId": s.bob.id, "roleId": role.ID}, nil)
	if r := record(s.bob, s.bob); len(r.Notes) != 0 {
		t.Errorf("a moderator reads notes about themselves: %+v", r.Notes)
	}
	if got := protocol.ValueOr(record(s.alice, s.bob).InviteCode, ""); got != code[:protocol.ShownInviteCode]+"…" {
		t.Errorf("the code of someone else's invite is %q", got)
	}
}
