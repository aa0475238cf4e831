package community

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

var eveningSchedule = protocol.Schedule{TimeZone: "UTC", Start: "2030-05-01T18:00", End: "2030-05-01T20:00"}

func (w *world) tryEvent(by protocol.Caller, req protocol.CreateEvent) result {
	w.t.Helper()
	req.ID, req.CommunityID, req.Schedule = protocol.NewID[protocol.AnyID](), w.s.id, eveningSchedule
	if req.ChannelID == nil && req.Location == "" {
		req.Location = "Park"
	}
	return w.complete(forOrganizers((*State).createEvent)(w.s, w.turn(by), req))
}

func (w *world) newEvent(by protocol.Caller, req protocol.CreateEvent) protocol.AnyID {
	w.t.Helper()
	return w.mustSucceed(w.tryEvent(by, req)).reply.(*protocol.ScheduledEvent).ID
}

// updateEvent also writes to the audit log.
func (w *world) updateEvent(by protocol.Caller, req protocol.UpdateEvent) result {
	w.t.Helper()
	t := w.turn(by)
	t.Audit = protocol.ScheduledEventUpdate.Operation.AuditRecord(&protocol.Command[protocol.UpdateEvent]{Caller: by, Req: req}, t.Self)
	out, err := forOrganizers((*State).updateEvent)(w.s, t, req)
	return w.complete(turn.Audit{Record: t.Audit}.AddTo(out), err)
}

func (w *world) setInterest(by protocol.Caller, event protocol.AnyID, isInterested bool) result {
	w.t.Helper()
	return w.complete(w.s.setInterest(w.turn(by), protocol.SetInterest{EventID: event, IsInterested: isInterested}))
}

func (w *world) newOrganizer(admin protocol.Caller) protocol.Caller {
	w.t.Helper()
	mia := w.newMember(admin, "mia")
	w.mustSucceed(w.assign(admin, mia, w.createCustomRole("Host", "CREATE_EVENTS").ID))
	return mia
}

func TestWhoChangesScheduledEvents(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	mia, ole := w.newOrganizer(admin), w.newMember(admin, "ole")
	text, hidden := w.newChannel(admin, "text", protocol.ChannelText, public), w.newChannel(admin, "staff", protocol.ChannelVoice, private)
	closed := w.newChannel(admin, "closed", protocol.ChannelVoice, public)
	noJoining := protocol.Override{TargetType: "MEMBER", UserID: &mia.UserID, Deny: []string{"JOIN_CHANNEL"}}
	w.mustSucceed(w.setOverrides(admin, closed.ID, noJoining))
	cover := w.newEmojiFile(admin, protocol.FileEventCover, 8)
	own, other := w.newEvent(mia, protocol.CreateEvent{}), w.newEvent(admin, protocol.CreateEvent{})
	secret := w.newEvent(admin, protocol.CreateEvent{ChannelID: &hidden.ID, CoverID: &cover})
	unprotected := protocol.Caller{UserID: admin.UserID, LacksFactor: true}
	rename := func(by protocol.Caller, id protocol.AnyID) result {
		return w.updateEvent(by, protocol.UpdateEvent{EventID: id, Name: new(by.UserID.String())})
	}
	moveTo := func(c protocol.Channel) result {
		return w.updateEvent(mia, protocol.UpdateEvent{EventID: own, ChannelID: &c.ID})
	}
	w.mustSucceed(rename(mia, own))
	w.mustSucceed(rename(admin, own))
	w.mustSucceed(w.updateEvent(admin, protocol.UpdateEvent{EventID: other, Status: new(protocol.StatusCanceled)}))

	for name, c := range map[string]struct {
		got  result
		want protocol.Reason
	}{
		"without a permission":    {w.tryEvent(ole, protocol.CreateEvent{}), protocol.ReasonForbidden},
		"another member's":        {rename(mia, other), protocol.ReasonForbidden},
		"without a second factor": {rename(unprotected, own), protocol.ReasonFactorSetupRequired},
		"hidden":                  {rename(mia, secret), protocol.ReasonEventNotFound},
		"interest in hidden":      {w.setInterest(mia, secret, true), protocol.ReasonEventNotFound},
		"ended":                   {rename(admin, other), protocol.ReasonEventStatusInvalid},
		"interest in ended":       {w.setInterest(mia, other, true), protocol.ReasonEventStatusInvalid},
		"to a hidden channel":     {moveTo(hidden), protocol.ReasonChannelNotFound},
		"to a text channel":       {moveTo(text), protocol.ReasonNotVoiceChannel},
		"to a closed call":        {moveTo(closed), protocol.ReasonForbidden},
		"a hidden event's cover":  {w.tryEvent(mia, protocol.CreateEvent{CoverID: &cover}), protocol.ReasonFileNotFound},
	} {
		expectReason(t, name, c.got.err, c.want)
	}
	w.mustSucceed(w.setInterest(mia, own, true))
	w.s.timeouts[mia.UserID] = w.now + seconds(60)
	expectReason(t, "timed out", rename(mia, own).err, protocol.ReasonTimedOut)
	w.mustSucceed(w.setInterest(mia, own, false))
	w.s.pending[ole.UserID] = true
	expectReason(t, "pending", w.setInterest(ole, own, true).err, protocol.ReasonRulesNotAccepted)
}

func TestScheduledEventRepeatedRequestsAndLimit(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	id := w.newEvent(admin, protocol.CreateEvent{Nonce: "first"})
	w.exec(`INSERT INTO scheduled_event (id, community_id, name, schedule, original_start, starts_at)
		SELECT gen_random_uuid(), $1, n, '{}', now(), now() FROM generate_series(3, $2) AS n`, w.s.id, protocol.MaxOpenEvents)
	w.newEvent(admin, protocol.CreateEvent{})
	expectReason(t, "one more", w.tryEvent(admin, protocol.CreateEvent{}).err, protocol.ReasonTooManyEvents)
	if w.newEvent(admin, protocol.CreateEvent{Nonce: "first"}) != id {
		t.Error("a retry has created another event")
	}
	for _, wantEvents := range []int{1, 0} {
		interest := w.mustSucceed(w.setInterest(admin, id, true))
		renamed := w.mustSucceed(w.updateEvent(admin, protocol.UpdateEvent{EventID: id, Name: new("Picnic"), Schedule: &eveningSchedule}))
		if len(interest.events) != wantEvents || len(renamed.events) != wantEvents || interest.reply.(*protocol.Interest).Interested != 1 {
			t.Errorf("got %v and %v, want %d events each; %+v", interest.trace, renamed.trace, wantEvents, interest.reply)
		}
	}
	if w.count(`SELECT count(*) FROM event_reminder`) != 0 {
		t.Error("a new name must notify no one")
	}
}

func TestMovedScheduledEventKeepsHiddenTextsOutOfAuditLog(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	mia := w.newMember(admin, "mia")
	open, hidden := w.newChannel(admin, "open", protocol.ChannelVoice, public), w.newChannel(admin, "staff", protocol.ChannelVoice, private)
	id := w.newEvent(admin, protocol.CreateEvent{})
	for _, req := range []protocol.UpdateEvent{
		{Name: new("secret"), ChannelID: &hidden.ID}, {Name: new("Quiz"), ChannelID: &open.ID},
		{Name: new("secret"), ChannelID: &hidden.ID}, {Name: new("Quiz"), Location: "Park"}, {Name: new("Picnic")},
	} {
		req.EventID = id
		w.mustSucceed(w.updateEvent(admin, req))
	}
	for _, reader := range []protocol.Caller{admin, mia} {
		grant := w.complete(w.s.grantAudit(w.turn(reader), protocol.ListAudit{})).reply.(*protocol.AuditGrant)
		log, err := w.db.AuditLog(t.Context(), persistence.AuditQuery{Community: w.s.id, Reader: reader, Grant: *grant, Limit: 10})
		encoded, _ := json.Marshal(log)
		has := func(text string) bool { return strings.Contains(string(encoded), text) }
		if len(log.Entries) != 5 || !has("Picnic") || (has("secret") || has(hidden.ID.String())) != (reader.UserID == admin.UserID) {
			t.Errorf("%s, %v", encoded, err)
		}
	}
}

func TestScheduledEventCleanup(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	w.exec(`INSERT INTO instance_settings (id) VALUES (gen_random_uuid())`) // turns the trash on
	mia, stage := w.newOrganizer(admin), w.newChannel(admin, "stage", protocol.ChannelVoice, public)
	id := w.newEvent(mia, protocol.CreateEvent{ChannelID: &stage.ID, CoverID: new(w.newEmojiFile(mia, protocol.FileEventCover, 8))})
	w.mustSucceed(w.setInterest(mia, id, true))
	must := func(_ any, err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	expectAfterDays := func(days, want int) {
		t.Helper()
		must(w.db.ExpireEvents(t.Context(), w.now+seconds(days*86400)))
		must(w.db.SweepUploads(t.Context(), protocol.InstantOf(time.Now().Add(48*time.Hour)), protocol.FileID{}))
		events, covers := w.count(`SELECT count(*) FROM scheduled_event`), w.count(`SELECT count(*) FROM file WHERE deleted_at IS NULL`)
		if events != want || covers != want {
			t.Errorf("%d events and %d covers after %d days, want %d", events, covers, days, want)
		}
	}

	w.mustSucceed(w.run(w.s.deleteChannel(w.turn(admin), protocol.DeleteChannel{ID: stage.ID})))
	_, err := w.db.ShownEvent(t.Context(), admin.UserID, w.s.id, id)
	expectReason(t, "in the trash", err, protocol.ReasonEventNotFound)
	w.mustSucceed(w.run(w.s.restoreChannel(w.turn(admin), protocol.RestoreChannel{ChannelID: stage.ID})))
	w.mustSucceed(w.run(w.s.leaveCommunity(w.turn(mia), protocol.LeaveCommunity{})))
	must(w.db.DetachDeletedUser(t.Context(), mia.UserID, 1<<60))
	if e, err := w.db.ShownEvent(t.Context(), admin.UserID, w.s.id, id); err != nil || e.CreatorID != nil || e.Interested != 0 {
		t.Errorf("the event must stay without its creator and her interest: %+v, %v", e, err)
	}
	expectAfterDays(31, 1)
	w.mustSucceed(w.updateEvent(admin, protocol.UpdateEvent{EventID: id, Status: new(protocol.StatusCanceled)}))
	expectAfterDays(29, 1)
	expectAfterDays(31, 0)
}

func TestAutoModReadsScheduledEvents(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	mia, exempt := w.newOrganizer(admin), w.newChannel(admin, "exempt", protocol.ChannelVoice, public)
	older := w.newEvent(mia, protocol.CreateEvent{Name: "slug"})
	w.exec(`INSERT INTO automod_rule (id, community_id, settings) VALUES (gen_random_uuid(), $1, $2), (gen_random_uuid(), $1, $3)`, w.s.id,
		`{"kind":"WORDS","words":["slug"],"enabled":true,"block":true,"exemptChannelIds":["`+exempt.ID.String()+`"]}`,
		`{"kind":"LINKS","enabled":true,"block":true}`)
	w.reload()
	for _, text := range []string{"a slug", "https://example.com", "`https://example.com`"} {
		for _, req := range []protocol.CreateEvent{{Name: text}, {Description: text}, {Location: text}} {
			expectReason(t, text, w.tryEvent(mia, req).err, protocol.ReasonAutoModBlocked)
		}
	}
	w.mustSucceed(w.updateEvent(mia, protocol.UpdateEvent{EventID: older, Status: new(protocol.StatusCanceled)}))
	id := w.newEvent(mia, protocol.CreateEvent{Name: "slug", ChannelID: &exempt.ID})
	expectReason(t, "moved out", w.updateEvent(mia, protocol.UpdateEvent{EventID: id, Location: "Park"}).err, protocol.ReasonAutoModBlocked)
}
