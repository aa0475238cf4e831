package community

import (
	"math/rand/v2"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// notifyReaders gives each member one notification in each channel that they can read.
func (w *world) notifyReaders() {
	w.exec(`DELETE FROM notification; DELETE FROM notification_review; INSERT INTO notification (id, user_id, type, channel_id)
		SELECT gen_random_uuid(), u.id, 'USER_MENTION', c.id FROM app_user u, readable_channels(u.id) c`)
}

func TestRandomChangesReviewWhatIsLost(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	r, random, losses := newRanks(newWorld(t)), rand.New(rand.NewPCG(3, 4)), 0
	const lost = `SELECT count(*) FROM notification n WHERE channel_id NOT IN (SELECT id FROM readable_channels(n.user_id))`
	for step := range testenv.Size(100, 1000) {
		r.notifyReaders()
		r.changeRandomly(random, r.admin, r.mia)
		losses += r.count(lost)
		if n := r.count(lost + ` AND NOT EXISTS (SELECT FROM notification_review WHERE user_id = n.user_id OR channel_id = n.channel_id)`); n > 0 {
			t.Fatalf("step %d: %d notifications of lost channels stay", step, n)
		}
	}
	if losses == 0 {
		t.Error("no change hid a channel")
	}
}

func TestSmallChangesReviewLittle(t *testing.T) {
	t.Parallel()
	r := newRanks(newWorld(t))
	role := r.createCustomRole("fans", "READ_COMMUNITY", "READ_MESSAGE", "CREATE_REACTION").ID
	r.mustSucceed(r.assign(r.admin, r.mia, role))
	r.notifyReaders()
	r.mustSucceed(r.updateRole(r.admin, role, "", "READ_COMMUNITY", "READ_MESSAGE"))
	r.mustSucceed(r.updateRole(r.admin, role, "", "READ_COMMUNITY"))
	r.mustSucceed(r.forceDelete(r.admin, role))
	r.mustSucceed(r.setOverrides(r.admin, r.channel, protocol.Override{TargetType: protocol.TargetMember, UserID: &r.mia.UserID, Deny: view}))
	if all, own := r.count(`SELECT count(*) FROM notification_review`), r.count(`SELECT count(*) FROM notification_review WHERE user_id = $1`, r.mia.UserID); all != 1 || own != 1 {
		t.Errorf("%d reviews, %d of the member who lost a channel; want only that one", all, own)
	}
}

func TestHiddenChannelBecomesPrivateWithoutOldMembers(t *testing.T) {
	t.Parallel()
	r := newRanks(newWorld(t))
	r.exec(`INSERT INTO channel_membership (id, user_id, channel_id) VALUES ($1, $1, $2)`, r.mia.UserID, r.channel) // as all have in "general"
	r.mustSucceed(r.setOverrides(r.admin, r.channel, denyView(r.member)))
	r.mustSucceed(r.setPrivate(r.admin, true))
	r.mustSucceed(r.setOverrides(r.admin, r.channel))
	if r.reads(r.mia, r.channel) {
		t.Error("a member from before the channel was hidden is in it")
	}
}
