package instance

import (
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// TestDeleteAccount deletes a user who has written messages, uploaded files and shared a clip.
func TestDeleteAccount(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, owner, first := newWorldAfterSetup(t)
	code := w.newInvite(owner, protocol.CreateInvite{CommunityIDs: []protocol.CommunityID{first}}).Code
	mia := w.newUser("mia", code)
	w.exec(`INSERT INTO refresh_token (id, user_id, family_id, token_hash, expires_at)
		VALUES (gen_random_uuid(), $1, gen_random_uuid(), sha256('x'), now() + interval '1 day')`, mia.ID)
	w.exec(`INSERT INTO message (id, channel_id, seq, author_id)
		SELECT gen_random_uuid(), id, n, $1 FROM channel, generate_series(100, 1300) AS n WHERE name = 'general'`, mia.ID)
	w.exec(`INSERT INTO file (id, filename, mime_type, file_type, size, checksum, uploaded_by, resource_type, storage_path, user_id)
		VALUES (gen_random_uuid(), 'a', 'b', 'IMAGE', 1, 'c', $1, 'USER_AVATAR', 'p', $1),
			(gen_random_uuid(), 'forgotten', 'b', 'IMAGE', 1, 'c', $1, 'MESSAGE_ATTACHMENT', 'p', NULL)`, mia.ID)
	w.exec(`INSERT INTO file (id, filename, mime_type, file_type, size, checksum, uploaded_by, resource_type, storage_path, message_id)
		SELECT gen_random_uuid(), 'shown', 'b', 'IMAGE', 1, 'c', $1, 'MESSAGE_ATTACHMENT', 'p', id FROM message WHERE seq = 100`, mia.ID)
	w.exec(`INSERT INTO file (id, filename, mime_type, file_type, size, checksum, uploaded_by, resource_type, storage_path, user_id)
		VALUES (gen_random_uuid(), 'clip', 'video/mp4', 'VIDEO', 1, 'c', $1, 'REPLAY_CLIP', 'p', $1)`, mia.ID)
	w.exec(`INSERT INTO replay_clip (id, user_id, file_id, duration_seconds) SELECT gen_random_uuid(), $1, id, 1 FROM file WHERE filename = 'clip'`, mia.ID)
	w.exec(`INSERT INTO message_attachment (id, message_id, file_id) SELECT gen_random_uuid(), m.id, f.id FROM file f, message m
		WHERE f.filename = 'clip' AND m.seq BETWEEN 100 AND 249`)
	w.exec(`UPDATE app_user SET banned_by = $1 WHERE id = $2`, mia.ID, owner.UserID) // a reference that must not prevent the deletion

	r := w.run(w.s.deleteAccount(w.turn(owner), mia.ID))
	if r.err != nil || *r.reply.(*protocol.Success) != (protocol.Success{Success: true}) {
		t.Fatalf("result = %+v", r)
	}
	if !slices.Equal(r.invalidated, []protocol.UserID{mia.ID}) || len(r.timers) != 1 || len(r.asks) != 2 ||
		*r.asks[0].Msg.(*protocol.AccountDeleted) != (protocol.AccountDeleted{Reason: protocol.EndAccountDeleted}) ||
		r.asks[1].ID != first.String() || *r.asks[1].Msg.(*protocol.ReloadMember) != (protocol.ReloadMember{User: mia.ID, AccountDeleted: true}) {
		t.Errorf("notifications: %+v", r)
	}
	again := w.run(w.s.closeReconnectedSockets(w.turn(protocol.Caller{}), r.timers[0].Msg.(*closeReconnectedSockets)))
	if len(again.messages) != 1 || again.messages[0].Msg.(*protocol.EndSessions).Reason != protocol.EndAccountDeleted {
		t.Errorf("second close of the sockets: %+v", again.messages)
	}
	withClip := 0 // messages
	for i, message := range r.messages {
		m, ok := message.Msg.(*protocol.FilesDeleted)
		if !ok {
			continue
		}
		if withClip += len(m.Messages); message.Kind != protocol.KindChannel || len(m.Files) != 1 || len(m.Messages) > protocol.MaxMessagesInFilesDeleted {
			t.Errorf("notification = %+v", message)
		}
		if _, ok := r.messages[0].Msg.(*protocol.AuthorDeleted); !ok || i == 0 {
			t.Error("the deletion of clips is published before that of the author")
		}
	}
	if withClip != 150 {
		t.Errorf("notified of %d messages with the clip, want 150", withClip)
	}
	for what, sql := range map[string]string{
		"clips":               `SELECT count(*) FROM replay_clip`,
		"the account":         `SELECT count(*) FROM app_user WHERE username = 'mia'`,
		"logins":              `SELECT count(*) FROM refresh_token`,
		"her messages":        `SELECT count(*) FROM message WHERE author_id IS NOT NULL AND seq >= 100`,
		"files not deleted":   `SELECT count(*) FROM file WHERE deleted_at IS NULL AND filename <> 'shown'`,
		"deleted attachments": `SELECT count(*) FROM file WHERE deleted_at IS NOT NULL AND filename = 'shown'`,
	} {
		if n := w.count(sql); n != 0 {
			t.Errorf("%s: %d, want 0", what, n)
		}
	}
	if n := w.count(`SELECT count(*) FROM message WHERE seq >= 100`); n != 1201 {
		t.Errorf("%d messages remain, want 1201", n)
	}
	wantError(t, w.run(w.s.deleteAccount(w.turn(owner), mia.ID)).err, protocol.NotFound(protocol.ReasonUserNotFound, "User not found"))
	wantError(t, w.run(w.s.deleteAccount(w.turn(owner), owner.UserID)).err,
		protocol.Forbidden(protocol.ReasonLastOwner, "Cannot delete the last owner. Promote another user first."))
	bob := w.newUser("bob", code)
	w.exec(`UPDATE app_user SET role = 'OWNER' WHERE id = $1`, bob.ID)
	wantError(t, w.run(w.s.deleteAccount(w.turn(owner), bob.ID)).err, protocol.Forbidden(protocol.ReasonTargetIsOwner, "Cannot delete an instance owner"))
	w.exec(`UPDATE role_assignment SET user_id = $1 WHERE user_id = $2 AND community_id IS NOT NULL`, bob.ID, owner.UserID) // a new admin
	if r := w.run(w.s.deleteAccount(w.turn(owner), owner.UserID)); r.err != nil {
		t.Errorf("one owner of two: %v", r.err)
	}
}

// TestRestartDeletion interrupts a deletion after the account was closed. The account must stay closed, and the next
// activation must delete it.
func TestRestartDeletion(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, owner, _ := newWorldAfterSetup(t)
	mia := w.newUser("mia", w.newInvite(owner, protocol.CreateInvite{}).Code)
	out, err := w.s.deleteAccount(w.turn(owner), mia.ID)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := out.Task(t.Context()); err != nil { // the node dies after this
		t.Fatal(err)
	}
	w.run(w.s.banUser(w.turn(owner), protocol.SetUserBan{ID: mia.ID, Banned: false}))
	if s, err := w.db.AccountState(t.Context(), mia.ID, w.now); err != nil || !s.Banned {
		t.Errorf("an account that is being deleted can log in again: %+v, %v", s, err)
	}
	w.activate()
	r := w.run(w.s.findDeletions(w.turn(protocol.Caller{}), &findDeletions{}))
	if r.err != nil || len(r.timers) != 2 || r.timers[0].After != deletionSearchInterval {
		t.Fatalf("found deletions = %+v", r)
	}
	if r := w.run(w.s.continueDeletion(w.turn(protocol.Caller{}), r.timers[1].Msg.(*continueDeletion))); r.err != nil || len(r.invalidated) != 1 {
		t.Errorf("finish = %+v", r)
	}
	if n := w.count(`SELECT count(*) FROM app_user WHERE id = $1`, mia.ID); n != 0 {
		t.Error("the account still exists")
	}
}

// TestRepeatNotifications interrupts a deletion before other actors were notified. The next activation must notify the
// user's communities and groups until all have acknowledged it.
func TestRepeatNotifications(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, owner, first := newWorldAfterSetup(t)
	mia := w.newUser("mia", w.newInvite(owner, protocol.CreateInvite{CommunityIDs: []protocol.CommunityID{first}}).Code)
	group := protocol.NewID[protocol.GroupID]()
	w.exec(`INSERT INTO direct_message_group (id) VALUES ($1)`, group)
	w.exec(`INSERT INTO direct_message_group_member (id, group_id, user_id) SELECT gen_random_uuid(), $1, id FROM app_user`, group)
	if err := w.db.BeginAccountDeletion(t.Context(), w.lease, persistence.AccountDeletion{User: mia.ID, By: mia.ID, At: w.now}); err != nil {
		t.Fatal(err)
	}
	step, err := w.s.removeTraces(w.turn(owner), mia.ID, noReply)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := step.Task(t.Context()); err != nil { // the node dies after this
		t.Fatal(err)
	}
	if n := w.count(`SELECT count(*) FROM app_user WHERE id = $1`, mia.ID); n != 0 {
		t.Fatal("the account still exists")
	}
	find := func() (found []*notifyOfDeletionAgain) {
		for _, timer := range w.run(w.s.findDeletions(w.turn(protocol.Caller{}), &findDeletions{})).timers {
			if m, ok := timer.Msg.(*notifyOfDeletionAgain); ok {
				found = append(found, m)
			}
		}
		return found
	}

	w.activate()
	found := find()
	if len(found) != 1 {
		t.Fatalf("unfinished notifications: %v", found)
	}
	out, err := w.s.notifyOfDeletionAgain(w.turn(protocol.Caller{}), found[0])
	if err != nil || len(out.Asks) != 2 {
		t.Fatalf("asks = %+v, %v", out.Asks, err)
	}
	out, err = out.OnAnswers(w.turn(protocol.Caller{}), []turn.Answer{{}, {Err: protocol.ErrUnavailable}})
	if r := w.finish(out, err); r.err != nil {
		t.Error(r.err)
	}
	if len(find()) != 0 {
		t.Error("the notifications are repeated at once")
	}

	w.activate()
	if found = find(); len(found) != 1 {
		t.Fatal("a group has not acknowledged the deletion, but will not be notified again")
	}
	r := w.run(w.s.notifyOfDeletionAgain(w.turn(protocol.Caller{}), found[0]))
	if r.err != nil || len(r.invalidated) != 1 || len(r.asks) != 2 ||
		r.asks[0].ID != first.String() || *r.asks[0].Msg.(*protocol.ReloadMember) != (protocol.ReloadMember{User: mia.ID, AccountDeleted: true}) ||
		r.asks[1].ID != group.String() || *r.asks[1].Msg.(*protocol.AuthorDeleted) != (protocol.AuthorDeleted{User: mia.ID}) ||
		len(r.messages) != 2 || !r.messages[0].Msg.(*protocol.AuthorDeleted).SentToAll {
		t.Errorf("notifications = %+v", r)
	}
	w.activate()
	if found := find(); len(found) != 0 {
		t.Errorf("still unfinished after all have acknowledged it: %v", found)
	}
}

// TestLongDeletion deletes a user with so many messages that the deletion continues after the reply. Until it ends,
// no timer may start it a second time. After an interruption all conversations must be notified.
func TestLongDeletion(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, owner, _ := newWorldAfterSetup(t)
	mia := w.newUser("mia", w.newInvite(owner, protocol.CreateInvite{}).Code)
	w.exec(`INSERT INTO message (id, channel_id, seq, author_id)
		SELECT gen_random_uuid(), id, n, $1 FROM channel, generate_series(100, 1300) AS n WHERE name = 'general'`, mia.ID)
	w.s.stepDuration = 0
	r := w.run(w.s.deleteAccount(w.turn(owner), mia.ID))
	if r.err != nil || r.reply == nil || len(r.timers) != 1 {
		t.Fatalf("first step = %+v", r)
	}
	if n := w.count(`SELECT count(*) FROM message WHERE author_id = $1`, mia.ID); n != 201 {
		t.Errorf("%d messages have her name after the first step, want 201", n)
	}
	if r := w.run(w.s.findDeletions(w.turn(protocol.Caller{}), &findDeletions{})); len(r.timers) != 1 { // the one for the next search
		t.Errorf("the deletion is started a second time: %+v", r)
	}
	notifiesAll := func(r result) bool {
		return len(r.messages) > 0 && r.messages[0].Msg.(*protocol.AuthorDeleted).SentToAll
	}
	next, steps := r, 0
	for w.count(`SELECT count(*) FROM app_user WHERE id = $1`, mia.ID) > 0 {
		steps++
		if next = w.run(w.s.continueDeletion(w.turn(protocol.Caller{}), next.timers[0].Msg.(*continueDeletion))); next.err != nil {
			t.Fatalf("step %d = %+v", steps, next)
		}
	}
	if steps < 2 || len(next.invalidated) != 1 || len(next.messages) != 2 || !notifiesAll(next) {
		t.Errorf("after %d steps: %+v", steps, next)
	}

	w.activate()
	if r := w.run(w.s.continueDeletion(w.turn(protocol.Caller{}), &continueDeletion{mia.ID})); !notifiesAll(r) {
		t.Errorf("notifications after an interruption: %+v", r)
	}
}

// TestDeleteUser deletes accounts as an administrator.
func TestDeleteUser(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, owner, _ := newWorldAfterSetup(t)
	mia := w.newUser("mia", w.newInvite(owner, protocol.CreateInvite{}).Code)
	remove := func(by, who protocol.UserID) result {
		return w.run(w.s.deleteUser(w.turn(protocol.Caller{UserID: by}), protocol.DeleteUser{ID: who}))
	}
	wantError(t, remove(mia.ID, mia.ID).err, protocol.Forbidden(protocol.ReasonTargetIsSelf, "Cannot delete your own account through admin panel"))
	wantError(t, remove(mia.ID, owner.UserID).err, protocol.Forbidden(protocol.ReasonTargetIsOwner, "Cannot delete an instance owner"))
	wantError(t, remove(mia.ID, protocol.NewID[protocol.UserID]()).err, protocol.NotFound(protocol.ReasonUserNotFound, "User not found"))
	if r := remove(owner.UserID, mia.ID); r.err != nil || !r.reply.(*protocol.Success).Success {
		t.Errorf("result = %+v", r)
	}
}
