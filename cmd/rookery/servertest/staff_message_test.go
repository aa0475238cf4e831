package servertest

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

func (c *socketClient) staffMessages() (list []protocol.StaffMessage) {
	c.t.Helper()
	c.call("GET", "/api/staff-messages", nil, &list)
	return list
}

// expectStaffMessages compares a user's list with lines like "ban: Spam (lifted)", the newest first.
func (c *socketClient) expectStaffMessages(want ...string) {
	c.t.Helper()
	var got []string
	for _, m := range c.staffMessages() {
		line := m.Kind + ": " + m.Text
		if m.LiftedAt != nil {
			line += " (lifted)"
		}
		got = append(got, line)
	}
	if !slices.Equal(got, want) {
		c.t.Errorf("%s has the staff messages %q, want %q", c.name, got, want)
	}
}

func (c *socketClient) expectPostRefused(reason protocol.Reason, path string, body any) {
	c.t.Helper()
	if err := c.api.Call(within(c.t), "POST", path, body, nil); !strings.Contains(fmt.Sprint(err), string(reason)) {
		c.t.Errorf("%s: %s got %v, want %s", path, c.name, err, reason)
	}
}

func (s *reportScene) sanction(method, kind string, user *socketClient, body any) {
	s.t.Helper()
	s.founder.call(method, "/api/moderation/"+kind+"/"+s.vars["community"]+"/"+user.id, body, nil)
}

func (s *reportScene) restoreNewest(kind protocol.TrashKind) {
	s.t.Helper()
	var page protocol.CommunityTrashPage
	path := "/api/trash/items/" + s.vars["community"]
	s.founder.call("GET", path+"?kind="+string(kind), nil, &page)
	s.founder.call("POST", path+"/"+page.Items[0].ID.String()+"/restore", nil, nil)
}

func (s *reportScene) replyTo(r protocol.Report, reply string) {
	s.t.Helper()
	body := map[string]any{"reportIds": []protocol.AnyID{r.ID}, "status": protocol.ReportResolved, "reply": reply}
	s.moderator.call("POST", "/api/reports/community/"+s.vars["community"]+"/close", body, nil)
}

var disableOldTriggers sync.Once

// withoutOldTriggers shows that only nodes of release 1.2.0 need the triggers that change staff messages.
func (s *reportScene) withoutOldTriggers() *reportScene {
	disableOldTriggers.Do(func() {
		for _, name := range []string{"staff_message_of_sanction", "staff_message_follows_ban", "staff_message_follows_trash"} {
			s.stage.exec(s.t, `CREATE OR REPLACE FUNCTION `+name+`() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END'`)
		}
	})
	return s
}

func TestSanctionsLeaveStaffMessages(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newReportScene(t).withoutOldTriggers()
	s.sanction("POST", "warn", s.accused, map[string]any{"reason": "Be kind"})
	s.accused.awaitEvent("staffMessageUpdated", "Be kind")
	var record protocol.MemberRecord
	s.moderator.call("GET", "/api/moderation/member/"+s.vars["community"]+"/"+s.accused.id, nil, &record)
	if len(record.Warnings) != 1 || record.Warnings[0].Text != "Be kind" {
		t.Errorf("the record has the warnings %+v", record.Warnings)
	}
	s.sanction("POST", "timeout", s.accused, map[string]any{"reason": "Calm down", "durationSeconds": 600})
	s.sanction("DELETE", "timeout", s.accused, nil)
	s.sanction("POST", "kick", s.accused, map[string]any{"reason": "Enough"})
	s.restoreNewest(protocol.TrashedKick)
	s.sanction("POST", "ban", s.accused, map[string]any{"reason": "Spam", "expiresAt": time.Now().Add(time.Hour)})
	s.sanction("POST", "ban", s.accused, nil)
	earlier := []string{"kick: Enough (lifted)", "timeout: Calm down (lifted)", "warning: Be kind"}
	s.accused.expectStaffMessages(append([]string{"ban: Spam"}, earlier...)...)
	if ban := s.accused.staffMessages()[0]; ban.EndsAt != nil || ban.CommunityName == nil {
		t.Errorf("the extended ban is %+v", ban)
	}
	s.restoreNewest(protocol.TrashedBan)
	if ban := s.accused.staffMessages()[0]; ban.EndsAt == nil || ban.LiftedAt != nil {
		t.Errorf("after the extension is undone, the ban is %+v", ban)
	}

	expectUnread := func(want int) {
		t.Helper()
		var start protocol.Start
		if s.accused.call("GET", "/api/start", nil, &start); len(start.UnreadStaffMessages) != want {
			t.Errorf("%d are unread, want %d", len(start.UnreadStaffMessages), want)
		}
	}
	expectUnread(4)
	s.accused.call("POST", "/api/staff-messages/read-all", nil, nil)
	s.sanction("DELETE", "ban", s.accused, nil)
	s.accused.expectStaffMessages(append([]string{"ban: Spam (lifted)"}, earlier...)...)

	// Bans are no way to pester someone who has left, or to write to a stranger.
	s.sanction("POST", "ban", s.accused, map[string]any{"reason": "Again"})
	expectUnread(0)
	s.sanction("POST", "ban", s.admin, map[string]any{"reason": "Hello"})
	s.admin.expectStaffMessages()

	s.stage.exec(t, `
		UPDATE staff_message SET created_at = created_at - interval '91 days', ends_at = ends_at - interval '91 days',
			lifted_at = lifted_at - interval '91 days' WHERE user_id = $1`, s.id("target"))
	runJob(t, s.stage.db, "staffMessage.expire")
	s.accused.expectStaffMessages("ban: Again")
}

func TestRemovalsShareStaffMessage(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newReportScene(t).withoutOldTriggers()
	send := func(c *socketClient) string { return c.send(load.MessageBody(s.vars["general"], "a walrus")) }
	selection := map[string]any{"messageIds": []string{send(s.accused), send(s.accused), send(s.witness)}, "reason": "Off topic"}
	s.founder.call("POST", "/api/moderation/delete-messages/"+s.vars["general"], selection, nil)
	s.founder.call("DELETE", "/api/moderation/message/"+send(s.accused), map[string]any{"reason": "Off topic"}, nil)
	s.accused.call("DELETE", "/api/messages/"+send(s.accused), nil, nil)
	s.witness.awaitEvent("staffMessageUpdated", s.vars["general"])
	s.accused.expectStaffMessages("removal: Off topic")

	s.restoreNewest(protocol.TrashedMessages)
	s.accused.expectStaffMessages("removal: Off topic")
	s.restoreNewest(protocol.TrashedMessages)
	s.accused.expectStaffMessages("removal: Off topic (lifted)")
	s.witness.expectStaffMessages("removal: Off topic (lifted)")
}

func TestAppealAndReplies(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newReportScene(t)
	s.report(s.witness, s.accused.send(load.MessageBody(s.vars["general"], "a walrus")))
	s.sanction("POST", "ban", s.accused, map[string]any{"reason": "Spam"})
	s.replyTo(s.mustSee(s.moderator, 1)[0], "We banned them")
	s.witness.awaitEvent("staffMessageUpdated", "We banned them")
	s.accused.expectStaffMessages("ban: Spam")

	path, body := "/api/reports/appeal/"+s.accused.staffMessages()[0].ID.String(), map[string]string{"text": "My account was stolen"}
	s.witness.expectPostRefused(protocol.ReasonSanctionNotFound, path, body)
	s.accused.call("POST", path, body, nil)
	s.moderator.awaitEvent("reportsChanged", protocol.ReportOfAppeal)
	s.accused.expectPostRefused(protocol.ReasonAlreadyAppealed, path, body)
	s.sanction("DELETE", "ban", s.accused, nil)
	r := s.mustSee(s.moderator, 1)[0]
	if r.Appeal == nil || r.Appeal.Reason != "Spam" || r.Appeal.LiftedAt == nil || r.Complaints[0].Comment != body["text"] {
		t.Errorf("the appeal is %+v", r)
	}
	s.replyTo(r, "Welcome back")
	s.accused.expectStaffMessages("appealReply: Welcome back (lifted)", "ban: Spam (lifted)")
	s.sanction("POST", "ban", s.accused, map[string]any{"reason": "More spam"})
	s.accused.expectStaffMessages("ban: More spam", "appealReply: Welcome back (lifted)", "ban: Spam (lifted)")
}

func TestAppealHidesReasonOfSeveralChannels(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newReportScene(t)
	var other struct{ ID string }
	s.founder.call("POST", "/api/channels",
		map[string]any{"name": "other", "communityId": s.vars["community"], "type": "TEXT", "isPrivate": false}, &other)
	for _, channel := range []string{s.vars["general"], other.ID} {
		message := s.accused.send(load.MessageBody(channel, "a walrus"))
		s.founder.call("DELETE", "/api/moderation/message/"+message, map[string]any{"reason": "Leaked plans"}, nil)
	}
	s.accused.expectStaffMessages("removal: Leaked plans")
	s.accused.call("POST", "/api/reports/appeal/"+s.accused.staffMessages()[0].ID.String(), map[string]string{"text": "No"}, nil)
	if r := s.mustSee(s.moderator, 1)[0]; r.Appeal == nil || r.Appeal.Reason != "" {
		t.Errorf("the appeal is %+v", r)
	}
}

func TestInquiries(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newReportScene(t)
	path, body := "/api/reports/inquiry/"+s.vars["community"], map[string]string{"text": "May I post this?"}
	for range protocol.MaxOpenInquiries {
		s.witness.call("POST", path, body, nil)
	}
	s.witness.expectPostRefused(protocol.ReasonTooManyInquiries, path, body)
	s.replyTo(s.mustSee(s.moderator, protocol.MaxOpenInquiries)[0], "Yes")
	s.witness.expectStaffMessages("inquiryReply: Yes")

	s.sanction("POST", "kick", s.moderator, nil)
	s.founder.call("POST", path, body, nil)
	if r := s.onServer(s.founder); r == nil || r.Kind != protocol.ReportOfInquiry {
		t.Errorf("without another moderator, the server's queue has %+v", r)
	}
}

func TestServerBanShowsReason(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newReportScene(t)
	s.admin.call("PATCH", "/api/users/admin/"+s.accused.id+"/ban", map[string]any{"banned": true, "reason": "Phishing"}, nil)
	for password, want := range map[string]bool{"correct horse battery": true, "wrong": false} {
		login := map[string]string{"username": s.vars["target.name"], "password": password}
		got := fmt.Sprint(s.stage.nodes[0].api().Call(within(t), "POST", "/api/auth/login", login, nil))
		if !strings.Contains(got, " 401 ") || strings.Contains(got, "Phishing") != want {
			t.Errorf("with the password %q: %s", password, got)
		}
	}
}
