package servertest

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// TestAcceptInvite has a registered user join a community by an invite that allows one use. A banned
// user must not be able to join. The user's devices and the members must receive an event, and a
// repeated request must not count as a second use.
func TestAcceptInvite(t *testing.T) {
	t.Parallel()
	url := pgtest.URL(t)
	n := startNode(t, "--database-url", url)
	stage := newStage(t, url, n)
	scene := stage.newScene(t, personaOf('n'))
	code, community := scene.vars["communityInvite"], scene.vars["community"]
	accept := call{&protocol.InviteAccept.Operation, map[string]any{"code": code}}
	uses := func() int { return stage.countRows(t, `SELECT uses FROM instance_invite WHERE code = $1`, code) }
	stage.exec(t, `UPDATE instance_invite SET max_uses = 1 WHERE code = $1`, code)
	if got := accept.send(t, n, stage.token(t, scene.id("banned"), newID())); got.status != 403 || uses() != 0 {
		t.Errorf("invite accepted by a banned user: got %s and %d uses, want 403 and none", got, uses())
	}
	user, member := dialNative(t, n, scene.token), dialNative(t, n, stage.token(t, scene.id("witness"), newID()))
	user.awaitFrame("ready", func(f frame) bool { return f.Ev == "ready" })
	member.awaitFrame("ready", func(f frame) bool { return f.Ev == "ready" })
	for range 2 { // a client repeats the request if it loses the response
		var accepted protocol.AcceptedInvite
		if err := n.api().WithToken(scene.token).Call(within(t), "POST", "/api/invite/"+code+"/accept", nil, &accepted); err != nil {
			t.Fatal(err)
		}
		if len(accepted.CommunityIDs) != 1 || accepted.CommunityIDs[0].String() != community || uses() != 1 {
			t.Errorf("accepted invite: got communities %v and %d uses, want %s and 1", accepted.CommunityIDs, uses(), community)
		}
	}
	user.awaitFrame("memberAddedToCommunity", func(f frame) bool { return f.Ev == "memberAddedToCommunity" })
	member.awaitFrame("roleAssigned", func(f frame) bool { return f.Ev == "roleAssigned" })
	if got := accept.send(t, n, stage.token(t, scene.id("stranger"), newID())); got.status != 404 {
		t.Errorf("used invite accepted by another user: got %s, want 404", got)
	}
}

// TestInviteOfCommunityAdmin: the admin of a community has no right to invite people to the instance. But on a new server,
// people can use the admin's link whether they have an account or not.
func TestInviteOfCommunityAdmin(t *testing.T) {
	t.Parallel()
	stage := sharedStage(t)
	scene := stage.newScene(t, personaOf('A'))
	api, community := stage.nodes[0].api(), scene.vars["community"]
	var invite, shown protocol.Invite
	if err := api.WithToken(scene.token).Call(within(t), "POST", "/api/invite/community/"+community, nil, &invite); err != nil {
		t.Fatal(err)
	}
	if err := api.Call(within(t), "GET", "/api/invite/public/"+invite.Code, nil, &shown); err != nil || shown.Disabled || shown.AllowsRegistration == nil || !*shown.AllowsRegistration {
		t.Errorf("the invite as others see it: %+v, %v", shown, err)
	}
	newcomer := map[string]string{"username": "n" + invite.Code, "password": "correct horse battery", "code": invite.Code}
	if err := api.Call(within(t), "POST", "/api/users", newcomer, nil); err != nil {
		t.Errorf("register with it: %v", err)
	}
	var in protocol.AcceptedInvite
	stranger := api.WithToken(stage.token(t, scene.id("stranger"), newID()))
	if err := stranger.Call(within(t), "POST", "/api/invite/"+invite.Code+"/accept", nil, &in); err != nil || len(in.CommunityIDs) != 1 || in.CommunityIDs[0].String() != community {
		t.Errorf("accept it: %+v, %v", in, err)
	}
}

// TestBotManagesInvites has a bot find and delete the invites of others, one of which has a shortened code.
func TestBotManagesInvites(t *testing.T) {
	testenv.Part(t, "bots")
	t.Parallel()
	it := newInteractionTestIn(t, sharedStage(t).newScene(t, personaOf('A')))
	it.vars["token"] = "none"
	it.must("me", "role.assign", `{"communityId":"$community","userId":"$dice","roleId":"$adminRole"}`)
	it.vars["guild"] = it.discord("GET", "/users/@me/guilds", "").Get("0.id").Str
	it.expect(it.discord("GET", "/guilds/$guild/invites", ""), "#", "2", `#(inviter.username=="owner").code`, "$communityInviteId")
	for _, code := range []string{"$communityInviteId", "$ownCommunityInvite"} {
		it.expect(it.discord("DELETE", "/invites/"+code, ""), "code", code)
	}
	it.expect(it.discord("GET", "/guilds/$guild/invites", ""), "#", "0")
}
