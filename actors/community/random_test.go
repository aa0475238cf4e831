package community

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// TestRandomOperations calls random operations. Many of them are refused. After each one, w.run compares the
// state with the stored rows.
func TestRandomOperations(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	lease := w.newInstanceOwner("olga")
	random := rand.New(rand.NewPCG(1, 2))
	people := []protocol.Caller{admin, lease}
	for i := range 12 {
		people = append(people, w.newUser(fmt.Sprintf("user%d", i)))
	}
	anyone := func() protocol.Caller { return people[random.IntN(len(people))] }
	for i := range 120 {
		by := lease
		if random.IntN(2) == 0 {
			by = admin
		}
		channel := newChannelID()
		if len(w.s.channels) > 0 {
			channel = w.s.channels[random.IntN(len(w.s.channels))].ID
		}
		switch random.IntN(13) {
		case 0:
			kind := []string{protocol.ChannelText, protocol.ChannelVoice}[random.IntN(2)]
			w.run(w.s.createChannel(w.turn(by), protocol.CreateChannel{
				ID: newChannelID(), Name: fmt.Sprintf("c%d", random.IntN(30)), CommunityID: w.s.id,
				Type: kind, IsPrivate: random.IntN(3) == 0,
			}))
		case 1, 2:
			w.add(by, anyone())
		case 3: // the membership ends without the actor
			target := anyone()
			w.exec(`DELETE FROM role_assignment WHERE user_id = $1 AND community_id = $2`, target.UserID, w.s.id)
			w.exec(`DELETE FROM membership WHERE user_id = $1 AND community_id = $2`, target.UserID, w.s.id)
			w.exec(`DELETE FROM channel_membership WHERE user_id = $1`, target.UserID)
			w.reloadMember(target)
		case 4:
			w.askAccess(channel, anyone())
		case 5:
			if i%3 == 0 {
				w.activate(w.s.id)
			} else {
				w.reload()
			}
		case 6:
			w.update(by, protocol.UpdateChannel{ID: channel, IsPrivate: new(random.IntN(2) == 0), Position: new(random.IntN(4))})
		case 7:
			w.run(w.s.moveChannelUp(w.turn(by), protocol.MoveChannelUp{ID: channel}))
		case 8:
			w.leave(anyone())
		case 9:
			w.remove(by, anyone())
		case 10:
			w.run(w.s.addChannelMember(w.turn(by), protocol.AddChannelMember{ChannelID: channel, UserID: anyone().UserID}))
		case 11:
			w.run(w.s.leaveChannel(w.turn(anyone()), protocol.LeaveChannel{ChannelID: channel}))
		case 12:
			if i%4 == 0 {
				w.run(w.s.deleteChannel(w.turn(by), protocol.DeleteChannel{ID: channel}))
			}
		}
		if t.Failed() {
			t.Fatalf("after step %d", i)
		}
	}
}
