package community

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

var joinCalls = []string{"JOIN_CHANNEL"}

func newWorldFromDiscord(t *testing.T) (*world, protocol.Caller) {
	w, admin := newWorldWithCommunity(t)
	w.exec(`UPDATE community SET from_discord = true WHERE id = $1`, w.s.id)
	w.reload()
	return w, admin
}

func TestVoiceChatFollowsJoining(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newWorldFromDiscord(t)
	mod, c := w.newMember(admin, "mod"), w.newChannel(admin, "board", protocol.ChannelVoice, public)
	w.mustSucceed(w.assign(admin, mod, w.roleNamed("Moderator").ID))
	closed := protocol.Override{TargetType: protocol.TargetEveryone, Deny: joinCalls}
	forAdmin := protocol.Override{TargetType: protocol.TargetMember, UserID: &admin.UserID, Allow: joinCalls}
	w.mustSucceed(w.setOverrides(admin, c.ID, closed, forAdmin))
	if p := w.permissionsIn(c.ID, mod); !p.View || p.Post || p.Pin || w.s.canRead(c, mod.UserID) {
		t.Errorf("a member who can't join has %v", p.Actions)
	}
	wantError(t, w.setOverrides(mod, c.ID, forAdmin).err, errOpensHidden)
	for _, preset := range []string{protocol.PresetReadOnly, protocol.PresetStage} {
		if w.mustSucceed(w.setPreset(admin, c.ID, preset)); w.s.canRead(c, mod.UserID) {
			t.Errorf("the preset %s has opened the chat", preset)
		}
	}
	w.mustSucceed(w.update(admin, protocol.UpdateChannel{ID: c.ID, Archived: new(true)}))
	if c, _ = w.s.channelByID(c.ID); !w.s.canRead(c, admin.UserID) {
		t.Error("archiving has closed the chat")
	}
}

func TestDeniedDeletionCoversRetention(t *testing.T) {
	testenv.Part(t, "packages")
	w, admin := newWorldFromDiscord(t)
	manager, c := w.newMember(admin, "manager"), w.newChannel(admin, "records", protocol.ChannelText, false)
	w.mustSucceed(w.assign(admin, manager, w.createCustomRole("Manager", "UPDATE_CHANNEL", "DELETE_CHANNEL").ID))
	w.mustSucceed(w.setOverrides(admin, c.ID, protocol.Override{TargetType: protocol.TargetEveryone, Deny: []string{"DELETE_CHANNEL"}}))
	req := protocol.UpdateChannel{ID: c.ID, Name: new("archive")}
	w.mustSucceed(w.update(manager, req))
	req.MessageRetentionDays = protocol.To(1)
	wantError(t, w.update(manager, req).err, errChannelRetention)
	w.mustSucceed(w.update(admin, req))
}
