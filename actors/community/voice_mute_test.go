package community

import (
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// Mutes and timeouts follow the role order, and leaving and joining again ends neither.
func TestMuteAndTimeoutOutlastMembership(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	mod, peer, mia, olga := w.newMember(admin, "mod"), w.newMember(admin, "peer"), w.newMember(admin, "mia"), w.newMember(admin, "olga")
	w.promote(mod, "Moderator")
	w.promote(peer, "Moderator")
	w.setInstanceOwner(olga, true)
	general := w.s.channels[0].ID
	setMuted := func(by, target protocol.Caller, mute bool) result {
		return w.run(w.s.setMemberMuted(w.turn(protocol.Caller{}), &protocol.SetMemberMuted{Moderator: by, User: target.UserID, Mute: mute}))
	}
	isSilent := func() bool { // as the voice room reads it
		users, err := w.db.VoiceUsers(t.Context(), protocol.AnyID(general), []protocol.UserID{mia.UserID}, nil)
		if err != nil || len(users) != 1 {
			t.Fatal(users, err)
		}
		return users[0].SilencedUntil > w.now
	}
	rejoin := func() {
		w.mustSucceed(w.run(w.s.leaveCommunity(w.turn(mia), protocol.LeaveCommunity{})))
		w.mustSucceed(w.add(admin, mia))
	}
	for _, target := range []protocol.Caller{mod, peer, admin, olga} {
		wantError(t, setMuted(mod, target, true).err, errMuteRank)
	}
	w.mustSucceed(setMuted(admin, peer, true))
	log, err := w.db.AuditLog(t.Context(), persistence.AuditQuery{Community: w.s.id, Actor: &admin.UserID, User: &peer.UserID, Limit: 2})
	if err != nil || len(log.Entries) != 1 || log.Entries[0].Kind != protocol.VoiceMute.Name || len(log.Entries[0].Changes) != 1 {
		t.Errorf("audit log: %+v, %v", log.Entries, err)
	}
	wantError(t, setMuted(mod, peer, false).err, errMuteRank)
	wantError(t, setMuted(peer, peer, false).err, errMuteRank)
	w.mustSucceed(w.timeout(admin, peer, 60))
	wantError(t, w.endTimeout(mod, peer).err, errLiftRank)

	w.askAccess(general, mia)
	if r := w.mustSucceed(setMuted(mod, mia, true)); !slices.Equal(r.trace, []string{"AccessChanged"}) {
		t.Errorf("order = %v", r.trace)
	}
	first := w.lastEntry()
	w.mustSucceed(setMuted(mod, mia, true))
	if e := w.lastEntry(); e.ID != first.ID || *e.ModeratorID != mod.UserID || string(e.Metadata) != `{"voiceMute": true}` {
		t.Errorf("entry = %+v %s, want %+v", e, e.Metadata, first)
	}
	rejoin()
	if list, err := w.db.VoiceSanctions(t.Context(), persistence.VoiceMutes, w.firstPage()); err != nil || len(list) != 2 || !isSilent() {
		t.Errorf("after rejoining: silent %t, mutes %+v, %v", isSilent(), list, err)
	}
	w.mustSucceed(w.run(w.s.unmuteMember(w.turn(mod), protocol.UnmuteMember{UserID: mia.UserID})))
	if isSilent() {
		t.Error("silent after the unmute")
	}

	w.mustSucceed(w.timeout(mod, mia, 60))
	rejoin()
	if a := w.askAccess(general, mia); a.TimeoutUntil == 0 || !isSilent() {
		t.Errorf("after rejoining: silent %t, access %+v", isSilent(), a)
	}
	w.now += 61_000
	if isSilent() {
		t.Error("silent after the timeout")
	}
}
