package servertest

import (
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

func TestModerationLogShowsActs(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newReportScene(t)
	newest := func() (log protocol.ModerationLog) {
		s.founder.call("GET", "/api/moderation/logs/"+s.vars["community"]+"?limit=1", nil, &log)
		return log
	}
	sanction := func(method, kind string, body any) func() {
		return func() { s.sanction(method, kind, s.accused, body) }
	}
	removeThread := func(replies int) func() {
		return func() {
			first := s.witness.send(load.MessageBody(s.vars["general"], "a walrus"))
			s.witness.call("PATCH", "/api/threads/"+first, map[string]any{"name": "Walruses"}, nil)
			for range replies {
				s.witness.call("POST", "/api/threads/"+first+"/replies", load.MessageBody(s.vars["general"], "a seal"), nil)
			}
			s.founder.call("DELETE", "/api/threads/"+first, nil, nil)
		}
	}
	const end = "2070-01-02T03:04:05.678Z"
	for _, c := range []struct {
		name             string
		act              func()
		action, metadata string // no action: the log has no new entry
	}{
		{"warning", sanction("POST", "warn", map[string]any{"reason": "Be kind"}), "", ""},
		{
			"timeout", sanction("POST", "timeout", map[string]any{"durationSeconds": 600}),
			protocol.LogTimeout, `{"expiresAt":"$end","durationSeconds":600}`,
		},
		{"end of the timeout", sanction("DELETE", "timeout", nil), protocol.LogRemoveTimeout, `null`},
		{"mute", sanction("POST", "mute", nil), protocol.LogTimeout, `{"voiceMute":true}`},
		{"deafen", sanction("POST", "deafen", nil), protocol.LogTimeout, `{"deafen":true,"voiceMute":true}`},
		{"undeafen", sanction("DELETE", "deafen", nil), protocol.LogRemoveTimeout, `{"deafen":true,"voiceMute":true}`},
		{"kick", sanction("POST", "kick", map[string]any{"deleteMessageSeconds": 60}), protocol.LogKick, `{"deleteMessageSeconds":60}`},
		{"ban", sanction("POST", "ban", map[string]any{"expiresAt": end}), protocol.LogBan, `{"expiresAt":"` + end + `"}`},
		{"undone ban", func() { s.restoreNewest(protocol.TrashedBan) }, protocol.LogUnban, `null`},
		{"thread without replies", removeThread(0), "", ""},
		{"thread", removeThread(2), protocol.LogDeleteMessage, `{"messageCount":2}`},
	} {
		before := newest().Total
		c.act()
		log := newest()
		if c.action == "" {
			if log.Total != before {
				t.Errorf("%s: the log has the new entry %+v", c.name, log.Logs[0])
			}
			continue
		}
		var status struct{ ExpiresAt string }
		s.founder.call("GET", "/api/moderation/timeout-status/"+s.vars["community"]+"/"+s.accused.id, nil, &status)
		want := strings.ReplaceAll(c.metadata, "$end", status.ExpiresAt)
		e := log.Logs[0]
		if log.Total != before+1 || e.Action != c.action || strings.ReplaceAll(string(e.Metadata), " ", "") != want {
			t.Errorf("%s: %d new entries, the last %s %s, want one: %s %s", c.name, log.Total-before, e.Action, e.Metadata, c.action, want)
		}
		if e.TargetMessageID != nil || (e.TargetUser == nil) != (c.action == protocol.LogDeleteMessage) {
			t.Errorf("%s: the entry has the wrong target: %+v", c.name, e)
		}
	}
}
