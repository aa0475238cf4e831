package servertest

import (
	"net/http"
	"strings"

	"github.com/jackc/pgx/v5"
	"github.com/tidwall/gjson"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func (it *interactionTest) secrets() (list []string) {
	it.t.Helper()
	list, err := persistence.Collect(within(it.t), it.stage.db, pgx.RowTo[string], `
		SELECT code FROM instance_invite WHERE id = $1 UNION ALL SELECT token_hash::text FROM webhook WHERE id = $2`,
		it.id("communityInviteId"), it.id("webhook"))
	if err != nil || len(list) != 2 {
		it.t.Fatal(list, err)
	}
	return list
}

func checkUndoRenewsLinks(it *interactionTest) {
	for _, isTicked := range []bool{true, false} {
		before := it.secrets()
		it.must("me", "communityInvite.revoke", `{"communityId":"$community","inviteId":"$communityInviteId"}`)
		it.must("me", "webhook.delete", `{"channelId":"$general","webhookId":"$webhook"}`)
		links := it.must("founder", "audit.previewUndo", undoRequest+"}").Get("links")
		it.expect(links, "#.kind", `["WEBHOOK","INVITE"]`)
		it.expect(it.must("me", "audit.previewUndo", undoRequest+"}"), "links", "")
		it.vars["item"] = links.Get("0.id").Str
		it.mustFail("me", "trash.restore", `{"communityId":"$community","itemId":"$item","keepLink":true}`, protocol.ErrForbidden.Reason)
		ticked := "[]"
		if isTicked {
			ticked = links.Get("#.id").Raw
		}
		it.expect(it.must("founder", "audit.undo", undoRequest+`,"linkIds":`+ticked+`}`), "undone", "2")
		for i, secret := range it.secrets() {
			if (secret == before[i]) != isTicked {
				it.t.Errorf("ticked: %v, but link %d went from %s to %s", isTicked, i, before[i], secret)
			}
		}
	}
}

func checkUndoRemovesPosts(it *interactionTest) {
	post := func(webhook gjson.Result) int {
		return it.postToWebhook(webhook, `{"content":"Free nitro"}`)
	}
	own := it.must("me", "webhook.create", `{"channelId":"$general","name":"Admin"}`)
	taken := it.must("me", "webhook.renew", `{"channelId":"$general","webhookId":"$webhook"}`)
	post(own)
	post(taken)
	await(it.t, "both posts", func() bool { return it.must("founder", "audit.previewUndo", undoRequest+"}").Get("posts").Int() == 2 })
	it.expectUndone("founder", 2, "")
	if list := it.must("witness", "message.list", `{"channelId":"$general"}`).Raw; strings.Contains(list, "Free nitro") {
		it.t.Error("a post has stayed")
	}
	if post(own) < 400 || post(taken) < 400 {
		it.t.Error("a URL that they know still works")
	}
}

func (it *interactionTest) postToWebhook(webhook gjson.Result, body string) int {
	it.t.Helper()
	req, _ := http.NewRequestWithContext(within(it.t), http.MethodPost, webhook.Get("url").Str, strings.NewReader(body))
	req.Header.Set("Content-Type", "application/json")
	reply, err := http.DefaultClient.Do(req)
	if err != nil {
		it.t.Fatal(err)
	}
	defer reply.Body.Close()
	return reply.StatusCode
}

func checkUndoEndsTimeoutsOfRule(it *interactionTest) {
	isTimedOut := func() bool {
		return it.isTrue(`count(*) > 0 FROM community_timeout WHERE community_id = $1 AND user_id = $2`,
			it.id("community"), it.id("witness"))
	}
	it.must("me", "automod.create", `{"communityId":"$community",
		"rule":{"name":"Trap","kind":"WORDS","enabled":true,"words":["hello"],"timeoutSeconds":604800}}`)
	it.must("witness", "message.send", `{"channelId":"$general","spans":[{"type":"PLAINTEXT","text":"hello"}],"attachments":[]}`)
	await(it.t, "the timeout", isTimedOut)
	if it.expectUndone("founder", 2, ""); isTimedOut() {
		it.t.Error("the timeout has stayed")
	}
}

func checkUndoListsAppointed(it *interactionTest) {
	it.must("me", "role.assignMany",
		`{"communityId":"$community","userIds":["$witness","$target"],"roleId":"$moderatorRole","assigned":true}`)
	it.must("witness", "channel.update", `{"id":"$general","name":"spam"}`)
	it.expect(it.must("founder", "audit.previewUndo", undoRequest+"}"), "appointed", `["`+it.vars["witness"]+`"]`)
}

func checkUndoReturnsIcon(it *interactionTest) {
	it.vars["icon"] = newID().String()
	it.stage.exec(it.t, `INSERT INTO file (id, filename, mime_type, file_type, size, checksum, uploaded_by, resource_type, storage_path)
		VALUES ($1, 'icon.png', 'image/png', 'IMAGE', 1, '', $2, 'COMMUNITY_AVATAR', 'icon')`, it.id("icon"), it.id("target"))
	it.must("founder", "role.assign", `{"communityId":"$community","userId":"$target","roleId":"$adminRole"}`)
	it.must("target", "community.update", `{"id":"$community","avatar":"$icon"}`)
	it.must("me", "community.update", `{"id":"$community","avatar":null,"description":"Closed"}`)
	it.stage.purgeDeleted(it.t)
	it.expectUndone("founder", 1, "")
	it.expect(it.must("founder", "community.get", `{"id":"$community"}`), "avatar", it.vars["icon"], "description", "")
	if !it.isTrue(`deleted_at IS NULL FROM file WHERE id = $1`, it.id("icon")) {
		it.t.Error("the file is still deleted")
	}
}
