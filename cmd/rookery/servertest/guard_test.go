package servertest

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/tidwall/gjson"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// guardedServer has a moderator with the template's role, and eight channels, which the nodes share.
type guardedServer struct {
	*openServer
	moderator account
	channels  []string
}

func TestGuards(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := &guardedServer{openServer: newOpenServer(t, 2)}
	s.moderator = s.newMembers(1, "1 year")[0]
	var role protocol.AnyID
	const findRole = `SELECT id FROM role WHERE community_id = $1 AND name = 'Moderator'`
	if err := s.db.QueryRow(within(t), findRole, s.community).Scan(&role); err != nil {
		t.Fatal(err)
	}
	s.must(s.owner, "role.assign", `{"communityId":%q,"userId":%q,"roleId":%q}`, s.community, s.moderator.id, role.String())
	for i := range 8 {
		const create = `{"communityId":%q,"name":"c%d","type":"TEXT","isPrivate":false}`
		s.channels = append(s.channels, s.must(s.owner, "channel.create", create, s.community, i).Get("id").Str)
	}
	for name, check := range map[string]func(*guardedServer){
		"copies": checkRemovesCopies, "chatter": checkAllowsChatter, "reports": checkHoldsReported, "offer": checkAddsGuards,
	} {
		t.Run(name, func(t *testing.T) {
			own, server := *s, *s.openServer
			server.t, own.openServer = t, &server
			check(&own)
		})
	}
	expectCleanLogs(t, s.nodes...)
}

func (s *guardedServer) say(m account, channel, text string) answer {
	return s.try(m, "message.send", `{"channelId":%q,`+textSpans+`}`, channel, text)
}

// visible counts the messages in all channels that match a gjson query.
func (s *guardedServer) visible(query string, args ...any) (n int) {
	for _, c := range s.channels {
		n += len(s.must(s.owner, "message.list", `{"channelId":%q}`, c).Get("messages.#(" + fmt.Sprintf(query, args...) + ")#").Array())
	}
	return n
}

func (s *guardedServer) reportsAbout(m account) []gjson.Result {
	return s.must(s.moderator, "report.list", `{"communityId":%q,"userId":%q}`, s.community, m.id).Get("reports").Array()
}

func checkRemovesCopies(s *guardedServer) {
	rule := s.must(s.owner, "automod.create", `{"communityId":%q,"rule":{"name":"Own","kind":"REPEATS","enabled":true,"limit":3,
		"skipShort":true,"block":true,"alert":true,"removeCopies":true,"timeoutSeconds":3600}}`, s.community).Get("id").Str
	const withFiles = `{"channelId":%q,"spans":[{"type":"PLAINTEXT","text":""}],"attachments":[%s],"pendingAttachments":%d}`
	sendWithFile := func(m account, channel, file string) { s.try(m, "message.send", withFiles, channel, `"`+file+`"`, 0) }
	for _, c := range []struct {
		name   string
		atOnce bool
		send   func(m account, channel, file string)
	}{
		{"one by one", false, sendWithFile},
		{"at once", true, sendWithFile},
		{"attached later", false, func(m account, channel, file string) {
			if sent := s.try(m, "message.send", withFiles, channel, "", 1); sent.status < 300 {
				s.try(m, "attachment.add", `{"id":%q,"fileId":%q}`, gjson.Get(sent.body, "id").Str, file)
			}
		}},
	} {
		spammer := s.newMembers(1, "1 year")[0]
		s.say(spammer, s.channels[0], "An ordinary message from before")
		var files []string
		for range s.channels {
			upload := uploader{s.t, s.nodes[0], spammer.token}
			file := upload.mustUpload("a.png", "image/png", pixel, map[string]any{"resourceType": "MESSAGE_ATTACHMENT"})
			files = append(files, file.ID.String())
		}
		var sends sync.WaitGroup
		for i, channel := range s.channels {
			if sends.Go(func() { c.send(spammer, channel, files[i]) }); !c.atOnce {
				sends.Wait()
			}
		}
		sends.Wait()
		await(s.t, c.name+": only the ordinary message is left", func() bool { return s.visible("authorId==%q", spammer.id) == 1 })
		await(s.t, c.name+": an alert", func() bool { return len(s.reportsAbout(spammer)) > 0 })
		if alerts := s.reportsAbout(spammer); len(alerts) != 1 || !alerts[0].Get("autoMod.removedCopies").Bool() {
			s.t.Errorf("%s: the alerts are %v", c.name, alerts)
		}
		if got := s.say(spammer, s.channels[0], "Something else"); !strings.Contains(got.body, "timed out") {
			s.t.Errorf("%s: no timeout: %s", c.name, got)
		}
		items := s.must(s.moderator, "trash.list", `{"communityId":%q}`, s.community).Get("items").Array()
		for _, item := range items {
			if act := item.Get("autoModAct").Str; act == "" || act != items[0].Get("autoModAct").Str {
				s.t.Errorf("%s: the items aren't one act: %v", c.name, items)
			}
			s.must(s.moderator, "trash.restore", `{"communityId":%q,"itemId":%q}`, s.community, item.Get("id").Str)
		}
		await(s.t, c.name+": the copies are back", func() bool { return s.visible("authorId==%q", spammer.id) == 1+len(items) })
		if len(items) < 3 && !c.atOnce {
			s.t.Errorf("%s: the trash has %v", c.name, items)
		}
	}
	s.must(s.owner, "automod.delete", `{"communityId":%q,"ruleId":%q}`, s.community, rule)
}

func checkAllowsChatter(s *guardedServer) {
	for _, text := range []string{"thanks", "🎉"} {
		member := s.newMembers(1, "1 day")[0]
		for _, channel := range s.channels[:4] {
			s.expect(text, s.say(member, channel, text), "")
			s.expect("a retry", s.say(member, s.channels[0], "Does anyone know how this works?"), "")
		}
	}
}

func checkHoldsReported(s *guardedServer) {
	newcomer := s.newMembers(1, "1 year")[0]
	awaitAnswer := func(want protocol.Reason) {
		await(s.t, "the answer "+string(want), func() bool {
			return gjson.Get(s.say(newcomer, s.channels[0], "hi").body, "errorCode").Str == string(want)
		})
	}
	for _, end := range []string{"report.close", "raid.release"} {
		for _, m := range s.newMembers(3, "1 year") { // after a dismissal, the same ones wouldn't count
			s.exec(s.t, `UPDATE membership SET joined_at = now() - interval '31 days' WHERE user_id = $1`, m.id)
			s.must(m, "report.user", `{"userId":%q,"communityId":%q,"category":"spam"}`, newcomer.id, s.community)
		}
		awaitAnswer(protocol.ReasonMemberHeld)
		entry := s.reportsAbout(newcomer)[0]
		if !entry.Get("heldUntil").Exists() {
			s.t.Errorf("the entry doesn't show the hold: %s", entry)
		}
		if end == "raid.release" {
			s.must(s.moderator, end, `{"communityId":%q,"userIds":[%q]}`, s.community, newcomer.id)
		} else {
			s.must(s.moderator, end, `{"communityId":%q,"reportIds":[%q],"status":"dismissed"}`, s.community, entry.Get("id").Str)
		}
		awaitAnswer("")
	}
}

func checkAddsGuards(s *guardedServer) {
	expect := func(operation, community string, want ...string) {
		s.t.Helper()
		got := s.must(s.owner, operation, `{"communityId":%q}`, community).Get("guards").Array()
		if !slices.EqualFunc(got, want, func(g gjson.Result, name string) bool { return g.Str == name }) {
			s.t.Errorf("%s returns %v, want %v", operation, got, want)
		}
	}
	expect("guard.listMissing", s.community)
	plain := s.must(s.owner, "community.create", `{"name":"Plain"}`).Get("id").Str
	expect("guard.listMissing", plain, "MENTIONS", "NEW_MENTIONS", "REPEATS", "RAIDS", "REPORTS")
	s.must(s.owner, "automod.create", `{"communityId":%q,"rule":{"name":"Own","kind":"MENTIONS","limit":40,"block":true}}`, plain)
	s.must(s.owner, "raid.updateSettings", `{"communityId":%q,"holdReported":false,"windowSeconds":300}`, plain)
	expect("guard.add", plain, "NEW_MENTIONS", "REPEATS", "RAIDS")
	expect("guard.add", plain)
	got := s.must(s.owner, "automod.list", `{"communityId":%q}`, plain).Get("#.limit").Raw +
		s.must(s.owner, "raid.get", `{"communityId":%q}`, plain).Get("settings.[joinThreshold,windowSeconds,holdReported]").Raw
	if want := "[40,5][100,300,false]"; got != want {
		s.t.Errorf("the limits and settings are %s, want %s", got, want)
	}
}
