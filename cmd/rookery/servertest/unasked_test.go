package servertest

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// TestAddedUnasked has an admin add a stranger who accepts DMs only from members, and has banned the admin elsewhere.
func TestAddedUnasked(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	const member, dm = `{"communityId":"$community","userId":"$stranger"}`, `{"userIds":["$stranger"]}`
	for consent, request := range map[string]string{
		"message.send":   `{"channelId":"$general","attachments":[],"spans":[{"type":"PLAINTEXT","text":"hello"}]}`,
		"invite.accept":  `{"code":"$communityInvite"}`,
		"joining.accept": `{"communityId":"$community"}`,
	} {
		t.Run(consent, func(t *testing.T) {
			stage := sharedStage(t)
			it := newInteractionTestIn(t, stage.newScene(t, personaOf('A')))
			it.tokens["stranger"] = stage.token(t, it.id("stranger"), newID())
			stage.exec(t, `WITH home AS (INSERT INTO community (id, name) VALUES ($1::uuid, $1::uuid::text)),
				joined AS (INSERT INTO membership (id, community_id, user_id) VALUES ($1, $1, $2))
				INSERT INTO community_ban (id, community_id, user_id) VALUES ($1, $1, $3)`, newID(), it.id("stranger"), it.id("me"))
			it.must("stranger", "privacy.set", `{"directMessages":"communities"}`)
			it.must("me", "joining.update", `{"communityId":"$community","rules":"Be kind","joinChannelId":"$general"}`)

			it.must("stranger", "block.add", `{"userId":"$me"}`)
			it.mustFail("me", "member.add", member, protocol.ReasonForbidden)
			it.must("stranger", "block.remove", `{"userId":"$me"}`)
			it.must("me", "member.add", member)
			if consent != "joining.accept" {
				it.must("me", "joining.approve", member)
			}
			it.mustFail("me", "dm.create", dm, protocol.ReasonDMNotAccepted)
			it.mustFail("dice", "dm.create", dm, protocol.ReasonDMNotAccepted)
			if got := it.try("me", "friend.request", `{"userId":"$stranger"}`); got.status < 400 {
				t.Errorf("a friend request despite the ban: %s", got)
			}

			it.must("stranger", consent, request)
			it.must("me", "dm.create", dm)
			it.must("me", "friend.request", `{"userId":"$stranger"}`)
		})
	}
}
