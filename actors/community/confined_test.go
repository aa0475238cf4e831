package community

import (
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

func TestDeniedDeletionCoversRetention(t *testing.T) {
	w, admin := newWorldWithCommunity(t)
	w.exec(`UPDATE community SET from_discord = true WHERE id = $1`, w.s.id)
	w.reload()
	manager, c := w.newMember(admin, "manager"), w.newChannel(admin, "records", protocol.ChannelText, false)
	w.mustSucceed(w.assign(admin, manager, w.createCustomRole("Manager", "UPDATE_CHANNEL", "DELETE_CHANNEL").ID))
	w.mustSucceed(w.setOverrides(admin, c.ID, protocol.Override{TargetType: protocol.TargetEveryone, Deny: []string{"DELETE_CHANNEL"}}))
	req := protocol.UpdateChannel{ID: c.ID, Name: new("archive")}
	w.mustSucceed(w.update(manager, req))
	req.MessageRetentionDays = protocol.To(1)
	wantError(t, w.update(manager, req).err, errChannelRetention)
	w.mustSucceed(w.update(admin, req))
}
