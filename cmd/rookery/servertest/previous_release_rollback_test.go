package servertest

import (
	"bytes"
	"net/http"
	"os"
	"path/filepath"
	"testing"

	"github.com/tidwall/gjson"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/jobs"
	"github.com/rookery-chat/rookery/protocol"
)

// TestRollbackKeepsRestrictions stores a quarantine, an application, holds and trash. The previous release must enforce them, and
// keep the trash for the next upgrade.
func TestRollbackKeepsRestrictions(t *testing.T) {
	testenv.Part(t, "network")
	t.Parallel()
	previous := previousProgram(t)
	s := &guardedServer{openServer: newOpenServer(t, 1)}
	n, members := s.nodes[0], s.newMembers(5, "1 year")
	author, reported, reporters := members[0], members[1], members[2:]
	restartWith := func(program string) {
		if err := n.stop(); err != nil {
			t.Fatal(err)
		}
		n.args = append(n.args, programPrefix+program)
		n.start()
		await(t, "the node is ready", func() bool { return getStatus(within(t), t, n.url()+"/readyz") == http.StatusOK })
	}
	newChannel := func(community string) string {
		return s.must(s.owner, "channel.create", `{"communityId":%q,"name":"c","type":"TEXT","isPrivate":false}`, community).Get("id").Str
	}
	channel, asAttachment := newChannel(s.community), map[string]any{"resourceType": protocol.FileAttachment}
	post := func() (message, file string, content []byte) {
		content, _ = uniqueImage(t)
		file = uploader{t, n, author.token}.mustUpload("a.png", "image/png", content, asAttachment).ID.String()
		const send = `{"channelId":%q,"attachments":[%q],"spans":[{"type":"PLAINTEXT","text":""}]}`
		return s.must(author, "message.send", send, channel, file).Get("id").Str, file, content
	}
	isServed := func(file string) bool {
		return getAs(t, n, reporters[0].token, "/api/file/"+file).status == http.StatusOK
	}
	isShown := func(message string) bool {
		return s.must(reporters[0], "message.list", `{"channelId":%q}`, channel).Get(`messages.#(id=="` + message + `")`).Exists()
	}
	restore := func(kind string) {
		item := s.must(s.owner, "trash.list", `{"communityId":%q}`, s.community).Get(`items.#(kind=="` + kind + `").id`).Str
		s.must(s.owner, "trash.restore", `{"communityId":%q,"itemId":%q}`, s.community, item)
	}

	illegal, quarantined, content := post()
	if !isServed(quarantined) {
		t.Fatal("the file isn't served before its quarantine")
	}
	s.must(reporters[0], "report.message", `{"messageId":%q,"category":"illegal"}`, illegal)
	entry := s.must(s.owner, "report.listOnServer", `{"userId":%q}`, author.id).Get("reports.0.id").Str
	s.must(s.owner, "quarantine.add", `{"reportId":%q,"fileId":%q}`, entry, quarantined)

	removed, trashed, _ := post()
	s.must(s.owner, "message.remove", `{"messageId":%q}`, removed)
	webhook := s.must(s.owner, "webhook.create", `{"channelId":%q,"name":"CI"}`, channel).Get("id").Str
	s.must(s.owner, "webhook.delete", `{"channelId":%q,"webhookId":%q}`, channel, webhook)
	s.must(s.owner, "communityInvite.delete", `{"communityId":%q,"code":%q}`, s.community, s.invite)
	const setIcon = `{"id":%q,"avatar":%q}`
	asIcon := map[string]any{"resourceType": protocol.FileCommunityAvatar, "resourceId": s.community}
	icon := uploader{t, n, s.owner.token}.mustUpload("a.png", "image/png", smallPNG(t), asIcon).ID.String()
	s.must(s.owner, "community.update", setIcon, s.community, icon)
	s.must(s.owner, "community.update", `{"id":%q,"avatar":null}`, s.community)

	for _, m := range reporters { // the template turns this hold on
		s.exec(t, `UPDATE membership SET joined_at = now() - interval '31 days' WHERE user_id = $1`, m.id)
		s.must(m, "report.user", `{"userId":%q,"communityId":%q,"category":"spam"}`, reported.id, s.community)
	}
	await(t, "the reports start a hold", func() bool {
		return gjson.Get(s.say(reported, channel, "hi").body, "errorCode").Str == string(protocol.ReasonMemberHeld)
	})

	gated := s.must(s.owner, "community.create", `{"name":"Gated"}`).Get("id").Str
	lobby, code := newChannel(gated), s.must(s.owner, "communityInvite.create", `{"communityId":%q}`, gated).Get("code").Str
	s.must(author, "invite.accept", `{"code":%q}`, code)
	s.must(s.owner, "guard.choose", `{"communityId":%q,"audience":"APPROVAL"}`, gated)
	s.must(s.owner, "raid.setLockdown", `{"communityId":%q,"holdSeconds":3600}`, gated)
	id, token, err := n.api().Register(within(t), "applicant", code)
	if err != nil {
		t.Fatal(err)
	}
	applicant := account{id, token}
	s.must(applicant, "application.submit", `{"communityId":%q,"code":%q,"answers":[]}`, gated, code)

	restartWith(previous)
	again := uploader{t, n, author.token}.try("b.png", "image/png", bytes.NewReader(content), asAttachment)
	s.expect("uploading the quarantined file", again, protocol.ReasonFileBlocked)
	s.expect("the applicant reads", s.try(applicant, "message.list", `{"channelId":%q}`, lobby), "AWAITING_APPROVAL")
	for _, outsider := range []account{applicant, reporters[0]} {
		s.expect("joining without approval", s.try(outsider, "invite.accept", `{"code":%q}`, code), "APPROVAL_REQUIRED")
	}
	s.expect("the reported member writes", s.say(reported, channel, "hello"), protocol.ReasonMemberHeld)
	s.expect("a newcomer writes in a lockdown", s.say(author, lobby, "hello"), protocol.ReasonMemberHeld)
	for what, isAvailable := range map[string]bool{
		"quarantined file": isServed(quarantined),
		"removed message":  isShown(removed),
		"removed file":     isServed(trashed),
		"deleted webhook":  s.try(s.owner, "webhook.get", `{"webhookId":%q}`, webhook).status != http.StatusNotFound,
		"deleted invite":   s.try(s.newAccounts(1, "1 year")[0], "invite.accept", `{"code":%q}`, s.invite).status < 300,
	} {
		if isAvailable {
			t.Errorf("the %s is available", what)
		}
	}

	// What an author deletes is final, so this file shows that the sweep works.
	own, swept, _ := post()
	var path string
	if err := s.db.QueryRow(within(t), `SELECT storage_path FROM file WHERE id = $1`, swept).Scan(&path); err != nil {
		t.Fatal(err)
	}
	s.must(author, "message.delete", `{"id":%q}`, own)
	s.runPreviousJob("trash.expire")
	await(t, "the sweep deletes a file", func() bool {
		s.runPreviousJob("file.sweep")
		_, err := os.Stat(filepath.Join(n.filesDir(), path))
		return os.IsNotExist(err)
	})
	restore("MESSAGES")
	await(t, "the message is back with its file", func() bool { return isShown(removed) && isServed(trashed) })

	restartWith(testenv.Server(t))
	restore("WEBHOOK")
	restore("INVITE")
	s.must(s.owner, "webhook.get", `{"webhookId":%q}`, webhook)
	s.must(s.owner, "community.update", setIcon, s.community, icon)
	if !isServed(icon) {
		t.Error("the replaced icon is lost")
	}
	expectCleanLogs(t, n)
}

// runPreviousJob is runJob for a node of the previous release, which has another queue.
func (s *openServer) runPreviousJob(kind string) {
	id, queue := startJob(s.t, s.db, kind), jobs.TaskQueue(protocol.OldestRevision)
	s.exec(s.t, `UPDATE river.river_job SET queue = $2 WHERE id = $1`, id, queue)
	s.exec(s.t, `SELECT pg_notify('river.river_insert', $1)`, `{"queue":"`+queue+`"}`)
	await(s.t, "the job "+kind+" is done", func() (done bool) {
		return s.db.QueryRow(within(s.t), `SELECT state = 'completed' FROM river.river_job WHERE id = $1`, id).Scan(&done) == nil && done
	})
}
