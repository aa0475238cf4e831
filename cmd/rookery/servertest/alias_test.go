package servertest

import (
	"fmt"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// TestDeletedAliasGroupLeavesHistory reads a page of old messages that mention an alias group, and
// deletes the group. The page must not mention it any more, on either node. Only an owner of the
// instance has read the page, who needs no permission for it.
func TestDeletedAliasGroupLeavesHistory(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	stage := sharedStage(t)
	nodes := stage.nodes
	scene := stage.newScene(t, personaOf('O'))
	stage.exec(t, `
		INSERT INTO message (id, channel_id, seq, author_id, spans)
		SELECT id, $1, n, $2, ('[{"id":"' || gen_random_uuid() || '","messageId":"' || id || '","position":0,"type":"ALIAS_MENTION","text":"@everyone","userId":null,'
			|| '"specialKind":null,"communityId":null,"aliasId":' || CASE n WHEN 1 THEN '"' || $3::uuid || '"' ELSE 'null' END || '}]')::json
		FROM (SELECT n, gen_random_uuid() AS id FROM generate_series(1, 250) AS n) AS m`, scene.id("second"), scene.id("target"), scene.id("alias"))
	stage.exec(t, `INSERT INTO message_mention (message_id, alias_id) SELECT id, $2 FROM message WHERE channel_id = $1 AND seq = 1`,
		scene.id("second"), scene.id("alias"))
	for range 2 { // the first read fills the cache, the second uses it
		for _, n := range nodes {
			if got := scene.countAliasMentions(t, n, "second"); got != 1 {
				t.Fatalf("%d messages mention the alias group before its deletion, want 1", got)
			}
		}
	}
	if err := nodes[0].api().WithToken(scene.token).Call(within(t), "DELETE", "/api/alias-groups/"+scene.vars["alias"], nil, nil); err != nil {
		t.Fatal(err)
	}
	for _, n := range nodes {
		await(t, "no message mentions the deleted alias group", func() bool { return scene.countAliasMentions(t, n, "second") == 0 })
	}
}

// countAliasMentions pages through a channel and counts the messages whose first span mentions an
// alias group.
func (s *scene) countAliasMentions(t *testing.T, n *node, channel string) (count int) {
	t.Helper()
	for token := ""; ; {
		var page struct {
			Messages []struct {
				Spans []struct{ AliasID *string }
			}
			ContinuationToken string
		}
		path := fmt.Sprintf("/api/messages/channel/%s?limit=50&continuationToken=%s", s.vars[channel], token)
		if err := n.api().WithToken(s.token).Call(within(t), "GET", path, nil, &page); err != nil {
			t.Fatal(err)
		}
		for _, m := range page.Messages {
			if m.Spans[0].AliasID != nil {
				count++
			}
		}
		if token = page.ContinuationToken; token == "" {
			return count
		}
	}
}

// TestDeletedReferencesLeaveDirectMessages reads a direct message group that mentions an alias
// group and a former member, and deletes both. The messages must not refer to them any more,
// however many other conversations do.
func TestDeletedReferencesLeaveDirectMessages(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	for name, others := range map[string]int{"few other mentions": 0, "many other mentions": 1500} {
		t.Run(name, func(t *testing.T) { checkDeletedReferences(t, others) })
	}
}

func checkDeletedReferences(t *testing.T, otherMentions int) {
	stage := sharedStage(t)
	nodes := stage.nodes
	owner := stage.newScene(t, personaOf('O'))
	people := newDirectUsers(t, stage, 3)
	ann, bob, cid := people[0], people[1], people[2]
	group := ann.open(t, map[string]any{"userIds": []string{bob.id, cid.id}, "isGroup": true}).ID.String()
	d := &directConversations{stage: stage, ann: ann}
	bobsMessage := bob.say(t, group, "his")
	userMention := d.sendAsAnn(t, group, "named", mentionOf(bob))
	aliasMention := d.sendAsAnn(t, group, "alias", map[string]any{"type": "ALIAS_MENTION", "text": "@everyone", "aliasId": owner.vars["alias"]})
	bob.call(t, "POST", "/api/messages/reactions", map[string]any{"messageId": userMention, "emoji": "👍"}, nil)
	bob.call(t, "DELETE", "/api/direct-messages/"+group+"/members/me", nil, nil)

	if _, err := stage.db.Exec(within(t), `
		WITH c AS (INSERT INTO channel (id, name, community_id) SELECT gen_random_uuid(), 'other ' || n, $1 FROM generate_series(1, $4::int) AS n RETURNING id),
			m AS (INSERT INTO message (id, channel_id, seq, author_id, spans) SELECT gen_random_uuid(), id, 1, $2, '[]' FROM c RETURNING id)
		INSERT INTO message_mention (message_id, alias_id) SELECT id, $3 FROM m`, owner.id("community"), bob.id, owner.id("alias"), otherMentions); err != nil {
		t.Fatal(err)
	}

	type message struct {
		ID, AuthorID string
		Spans        []struct{ UserID, AliasID string }
		Reactions    []struct{ UserIDs []string }
	}
	read := func(n *node) map[string]message {
		t.Helper()
		var page struct{ Messages []message }
		if err := n.api().WithToken(ann.scene.token).Call(within(t), "GET", "/api/messages/group/"+group, nil, &page); err != nil {
			t.Fatal(err)
		}
		byID := map[string]message{}
		for _, m := range page.Messages {
			byID[m.ID] = m
		}
		return byID
	}
	for _, n := range nodes {
		messages := read(n)
		if messages[bobsMessage].AuthorID != bob.id || messages[userMention].Spans[1].UserID != bob.id || len(messages[userMention].Reactions) != 1 || messages[aliasMention].Spans[1].AliasID != owner.vars["alias"] {
			t.Fatalf("references are missing before the deletion: %+v", messages)
		}
	}
	api := nodes[0].api().WithToken(owner.token)
	for _, path := range []string{"/api/alias-groups/" + owner.vars["alias"], "/api/users/admin/" + bob.id} {
		if err := api.Call(within(t), "DELETE", path, nil, nil); err != nil {
			t.Fatal(err)
		}
	}
	for _, n := range nodes {
		await(t, "no message refers to the deleted alias group or account", func() bool {
			messages := read(n)
			return messages[bobsMessage].AuthorID == "" && messages[userMention].Spans[1].UserID == "" && len(messages[userMention].Reactions) == 0 && messages[aliasMention].Spans[1].AliasID == ""
		})
	}
}
