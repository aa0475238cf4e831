package servertest

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// staffStage is an owner and the member bob, at two nodes.
type staffStage struct {
	*load.Owner
	t          *testing.T
	owner, bob *socketClient
	asBob      load.API
}

func TestStaffTools(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	nodes := startCluster(t, pgtest.URL(t), 2)
	setup, err := nodes[0].api().Setup(within(t))
	if err != nil {
		t.Fatal(err)
	}
	id, token, err := nodes[0].api().Register(within(t), "bob", setup.Invite)
	if err != nil {
		t.Fatal(err)
	}
	s := staffStage{setup, t, newSocketClient(t, "owner", setup.UserID, setup.Token, nodes[0]), newSocketClient(t, "bob", id, token, nodes[1]), nodes[1].api().WithToken(token)}
	s.testReplies()
	s.testRolesAndReaders()
	s.owner.call("POST", "/api/raid-protection/"+s.Community+"/kick", map[string]any{"userIds": []string{id, setup.UserID}}, nil)
	s.bob.awaitEvent("userKicked", id)
	s.owner.call("POST", "/api/membership", map[string]any{"userId": id, "communityId": s.Community}, nil) // fails for a banned user
}

func (s staffStage) expectBob(reason, method, path string, body map[string]any) {
	s.t.Helper()
	if err := s.asBob.Call(within(s.t), method, path, body, nil); (err == nil) != (reason == "") || !strings.Contains(fmt.Sprint(err), reason) {
		s.t.Errorf("%s: got %v, want %q", path, err, reason)
	}
}

func (s staffStage) setOverrides(list ...protocol.Override) {
	s.owner.call("PUT", "/api/channels/"+s.General+"/overwrites", map[string]any{"preset": "CUSTOM", "overwrites": list}, nil)
}

func (s staffStage) testReplies() {
	message := load.MessageBody(s.General, "Hello")
	replies, reply := "/api/threads/"+s.owner.send(message)+"/replies", map[string]any{"spans": message["spans"]}
	own := "/api/messages/" + s.bob.send(message)
	for _, c := range []struct{ allow, deny, sending, replying string }{
		{"", "CREATE_MESSAGE", "DENIED_IN_CHANNEL", "DENIED_IN_CHANNEL"},
		{"REPLY_IN_THREADS", "CREATE_MESSAGE", "DENIED_IN_CHANNEL", ""},
		{"", "REPLY_IN_THREADS", "", "DENIED_IN_CHANNEL"},
		{"", "CREATE_POLL EMBED_LINKS", "", ""},
	} {
		s.setOverrides(protocol.Override{TargetType: "EVERYONE", Allow: strings.Fields(c.allow), Deny: strings.Fields(c.deny)})
		s.expectBob(c.sending, "POST", "/api/messages", message)
		s.expectBob(c.sending, "PATCH", own, reply)
		s.expectBob(c.replying, "POST", replies, reply)
	}
	s.owner.call("PATCH", "/api/channels/"+s.General, map[string]any{"slowmodeSeconds": 3600}, nil)
	s.expectBob("", "POST", replies, reply)
	s.owner.call("PATCH", "/api/channels/"+s.General, map[string]any{"slowmodeInThreads": true}, nil)
	s.expectBob("SLOWMODE", "POST", replies, reply)
}

func (s staffStage) testRolesAndReaders() {
	roles, members := "/api/roles/community/"+s.Community, "/api/membership/community/"+s.Community
	var north, south protocol.Role
	s.owner.call("POST", roles, map[string]any{"name": "North", "actions": []string{}, "selfAssignable": true, "group": "Region"}, &north)
	s.owner.call("POST", roles, map[string]any{"name": "South", "actions": []string{}, "selfAssignable": true, "group": "region", "pickOne": true}, &south)
	view := []string{"READ_CHANNEL"}
	s.setOverrides(protocol.Override{TargetType: "EVERYONE", Deny: view}, protocol.Override{TargetType: "ROLE", RoleID: &south.ID, Allow: view})
	expectReader := func(isReader bool) {
		s.t.Helper()
		var roster protocol.Roster
		var holders protocol.FoundMembers
		var followed []protocol.FollowedThread
		s.owner.call("GET", members+"/roster?channelId="+s.General, nil, &roster)
		s.owner.call("GET", members+"/browse?query=BO&roleId="+south.ID.String(), nil, &holders)
		s.bob.call("GET", "/api/followed-threads", nil, &followed)
		isListed := slices.ContainsFunc(roster.Rows, func(r protocol.RosterRow) bool { return r.UserID.String() == s.bob.id })
		if isListed != isReader || (holders.Total == 1) != isReader || (len(followed) == 1) != isReader {
			s.t.Errorf("bob is a reader: %t, but got %+v, %+v, %+v", isReader, roster, holders, followed)
		}
	}
	expectReader(false)
	s.owner.call("PATCH", roles+"/"+south.ID.String()+"/users", map[string]any{"userIds": []string{s.UserID, s.bob.id, s.bob.id}, "assigned": true}, nil)
	s.bob.awaitEvent("newMessage", s.owner.send(load.MessageBody(s.General, "Welcome back")))
	expectReader(true)
	s.bob.call("PUT", "/api/roles/my/community/"+s.Community+"/"+north.ID.String(), nil, nil)
	expectReader(false)
}
