package servertest

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

// TestGroupSaysWhoCameAndLeft lets a group shrink to two and grow again, with members on two nodes.
func TestGroupSaysWhoCameAndLeft(t *testing.T) {
	t.Parallel()
	stage := sharedStage(t)
	people := newDirectUsers(t, stage, 4)
	ann, bob, cid, dan := people[0], people[1], people[2], people[3]
	group := ann.open(t, map[string]any{"userIds": []string{bob.id, cid.id}, "isGroup": false})
	path := "/api/direct-messages/" + group.ID.String()
	cid.call(t, "DELETE", path+"/members/me", nil, nil)
	ann.awaitEvent("newDirectMessage", "Left the group.")
	if ann.call(t, "GET", path, nil, &group); !group.IsGroup || group.LastMessage.Extra.MemberChange != protocol.GroupMemberLeft {
		t.Errorf("the group of two: %+v", group)
	}
	pair := ann.open(t, map[string]any{"userIds": []string{bob.id}})
	if pair.ID == group.ID || pair.IsGroup {
		t.Errorf("the DM of the same two: %+v", pair)
	}
	for range 2 { // the client tries again
		bob.call(t, "POST", path+"/members", map[string]any{"userIds": []string{dan.id, cid.id}}, nil)
	}
	dan.awaitEvent("newDirectMessage", protocol.GroupMembersAdded)

	var page protocol.MessagePage
	lines := func() (list []string) {
		ann.call(t, "GET", path+"/messages", nil, &page)
		for _, m := range page.Messages {
			line := fmt.Sprint(m.AuthorID, " ", m.Extra.MemberChange, " ")
			for _, span := range m.Spans {
				line += *span.Text
			}
			list = append(list, line)
		}
		return list
	}
	want := []string{
		fmt.Sprintf("%s ADDED Added @%s, @%s to the group.", bob.id, dan.scene.vars["me.name"], cid.scene.vars["me.name"]),
		cid.id + " LEFT Left the group.",
	}
	if got := lines(); !slices.Equal(got, want) {
		t.Fatalf("messages: %q, want %q", got, want)
	}
	added := "/api/messages/" + page.Messages[0].ID.String()
	bob.expectStatus(t, http.StatusForbidden, "DELETE", added, nil)
	bob.expectStatus(t, http.StatusForbidden, "PATCH", added, directMessageBody(group.ID.String(), "nothing to see"))

	(&directConversations{stage: stage, pair: pair.ID.String(), group: group.ID.String()}).awaitNotificationJobs(t)
	var notified int
	err := stage.db.QueryRow(within(t), `SELECT count(*) FROM notification WHERE direct_message_group_id = $1`, group.ID).Scan(&notified)
	if err != nil || notified > 0 {
		t.Errorf("%d notifications, %v", notified, err)
	}

	owner := stage.nodes[0].api().WithToken(stage.newCommunity(t, personaOf('O')).token)
	if err := owner.Call(within(t), "DELETE", "/api/users/admin/"+dan.id, nil, nil); err != nil {
		t.Fatal(err)
	}
	await(t, "the message has lost the deleted account's name", func() bool {
		return strings.Contains(lines()[0], "Added "+protocol.DeletedUserMention+", @")
	})
}
