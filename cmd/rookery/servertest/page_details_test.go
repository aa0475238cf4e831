package servertest

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// TestPageDetails compares the details of a page with the separate operations, also after changes of what nodes cache.
func TestPageDetails(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	stage := sharedStage(t)
	s := stage.newScene(t, personaOf('A'))
	it := &interactionTest{scene: s, t: t, tokens: map[string]string{"me": s.token, "target": stage.token(t, s.id("target"), newID())}}
	const open, author = `{"channelId":"$general","details":"unread"}`, `details.users.#(id=="$target").displayName`
	it.vars["read"] = it.sendInGeneral("me", `Not a field: \"userId\":\"$stranger\"`)
	newest := it.sendInGeneral("target", "News")
	for _, name := range []string{"Wren", "Robin"} {
		it.must("target", "profile.update", `{"displayName":"`+name+`"}`)
		it.must("me", "nickname.set", `{"communityId":"$community","userId":"$target","nickname":"Little `+name+`"}`)
		it.expect(it.must("me", "message.list", open), "messages.0.id", newest, author, name, `details.users.#(id=="$stranger")`, "",
			`details.nicknames.#(userId=="$target").nickname`, "Little "+name,
			"details.members.0", it.must("me", "role.ofMembers", `{"communityId":"$community","userIds":["$target"]}`).Get("0").Raw,
			"details.unread.unreadCount", "1", "details.unread.lastReadMessageId", "$read")
	}
	it.expect(it.must("me", "message.list", `{"channelId":"$general"}`), "details", "")
	it.expect(it.must("me", "message.listGroup", `{"groupId":"$talk","details":"unread"}`), "details.members", "",
		"details.unread", it.must("me", "receipt.count", `{"directMessageGroupId":"$talk"}`).Get("@ugly").Raw)

	for range protocol.MaxUnreadInPage {
		it.sendInGeneral("target", "More")
	}
	around := it.must("me", "message.around", `{"channelId":"$general","messageId":"$read","limit":3,"details":"people"}`)
	it.expect(around, author, "Robin")
	it.expect(it.must("me", "message.list", `{"channelId":"$general","limit":3,"details":"unread"}`), "details.hasNewer", "true",
		"messages", around.Get("messages").Raw, "continuationToken", around.Get("olderContinuationToken").Str)
}
