package instance

import (
	"cmp"
	"context"
	"time"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// generalChannel is the name of the first text channel of a community.
const generalChannel = "general"

// State is what the actor of the instance has in memory.
type State struct {
	db   *persistence.DB
	rows persistence.InstanceRows // settings, the set-up token, and whether there are users and invites

	progressAt   map[protocol.UserID]protocol.Instant // when the deletion or merge of an account last made progress
	stepDuration time.Duration                        // how long one step of a deletion or merge may run

	trashSteps int // how often settleTrash has run

	pushReport func(persistence.ReportAudience) // may be nil
}

// load reads the state from Postgres. At the first start it creates the settings and the default roles.
func load(ctx context.Context, db *persistence.DB, t turn.Turn) (*State, error) {
	rows, err := db.LoadOrCreateInstance(ctx, t.Lease, rules.DefaultInstanceRoles(t.Now))
	if err != nil {
		return nil, err
	}
	progressAt := map[protocol.UserID]protocol.Instant{}
	return &State{db: db, rows: rows, progressAt: progressAt, stepDuration: defaultStepDuration}, nil
}

// needsSetup reports whether there are no users, and no invites with which the first user could register.
func (s *State) needsSetup() bool { return !s.rows.HasUsers && !s.rows.HasInvites }

// setupToken returns the token that a client must send to set up the instance, or "" if there is none or it has expired.
func (s *State) setupToken(now protocol.Instant) string {
	if !s.needsSetup() || s.rows.SetupTokenExpires <= now {
		return ""
	}
	return s.rows.SetupToken
}

// publicSettings returns the settings that users see before they log in.
func (s *State) publicSettings(turn.Turn, protocol.GetPublicSettings) (turn.Outcome, error) {
	return turn.Outcome{Reply: &protocol.PublicSettings{
		Name: s.rows.Name, RegistrationMode: s.rows.RegistrationMode, MaxFileSizeBytes: s.rows.MaxFileSize,
		MessageRetentionDays: s.rows.MessageRetentionDays, MemberInvites: s.rows.MemberInvites, AllowsPublishing: s.rows.AllowsPublishing,
		SSOProviders: s.rows.SSO.Providers, SSORequired: s.rows.SSO.Required,
		HasTerms: s.rows.HasTerms,
	}}, nil
}

func (s *State) settingsForClients() *protocol.InstanceSettings {
	rows := &s.rows
	return &protocol.InstanceSettings{
		ID: rows.ID, Name: rows.Name, Description: rows.Description, RegistrationMode: rows.RegistrationMode, MemberInvites: rows.MemberInvites,
		AllowsPublishing: rows.AllowsPublishing, PublicContact: rows.PublicContact, VisitorsPerDay: rows.VisitorsPerDay,
		CreatedAt: rows.CreatedAt, UpdatedAt: rows.UpdatedAt, DefaultStorageQuotaBytes: rows.DefaultQuota, MaxFileSizeBytes: rows.MaxFileSize,
		VapidPublicKey: rows.VapidKey, VapidSubject: rows.VapidSubject, // for web push
		MessageRetentionDays: rows.MessageRetentionDays, FileRetentionDays: rows.FileRetentionDays, LogRetentionDays: rows.LogRetentionDays,
		InvitedPerDay: rows.InvitedPerDay, FirstContactsPerDay: rows.FirstContactsPerDay,
	}
}

func (s *State) getSettings(turn.Turn, protocol.GetInstanceSettings) (turn.Outcome, error) {
	return turn.Outcome{Reply: s.settingsForClients()}, nil
}

func (s *State) updateSettings(t turn.Turn, req protocol.UpdateInstanceSettings) (turn.Outcome, error) {
	if err := t.Base.Merge(&req, s.settingsForClients()); err != nil {
		return turn.Outcome{}, err
	}
	return s.changeSettings(t, req, func() any { return s.settingsForClients() })
}

func (s *State) updateStorageSettings(t turn.Turn, req protocol.UpdateStorageSettings) (turn.Outcome, error) {
	change := protocol.UpdateInstanceSettings{
		DefaultStorageQuotaBytes: req.DefaultStorageQuotaBytes, MaxFileSizeBytes: req.MaxFileSizeBytes,
	}
	return s.changeSettings(t, change, func() any { return &protocol.Success{Success: true} })
}

// changeSettings stores a change, applies it to the state, and replies with reply(). It copies the change into the
// state instead of reloading the settings: if a reload failed, the state would keep the old values.
func (s *State) changeSettings(t turn.Turn, change protocol.UpdateInstanceSettings, reply func() any) (turn.Outcome, error) {
	return turn.Await(func(ctx context.Context) error {
		return s.db.UpdateInstance(ctx, t.Lease, change, t.Now)
	}, func(turn.Turn) (turn.Outcome, error) {
		rows := &s.rows
		rows.UpdatedAt = t.Now                                     // as in Postgres
		rows.Name = protocol.ValueOr(change.Name, rows.Name)       // an absent or null field keeps the old value
		rows.Description = change.Description.Or(rows.Description) // an absent field keeps the old value, null clears it
		rows.RegistrationMode = protocol.ValueOr(change.RegistrationMode, rows.RegistrationMode)
		rows.MemberInvites = protocol.ValueOr(change.MemberInvites, rows.MemberInvites)
		rows.AllowsPublishing = protocol.ValueOr(change.AllowsPublishing, rows.AllowsPublishing)
		rows.PublicContact = protocol.ValueOr(change.PublicContact, rows.PublicContact)
		rows.VisitorsPerDay = protocol.ValueOr(change.VisitorsPerDay, rows.VisitorsPerDay)
		rows.InvitedPerDay = protocol.ValueOr(change.InvitedPerDay, rows.InvitedPerDay)
		rows.FirstContactsPerDay = cmp.Or(change.FirstContactsPerDay, rows.FirstContactsPerDay)
		rows.DefaultQuota = protocol.ValueOr(change.DefaultStorageQuotaBytes, rows.DefaultQuota)
		rows.MaxFileSize = protocol.ValueOr(change.MaxFileSizeBytes, rows.MaxFileSize)
		rows.MessageRetentionDays = change.MessageRetentionDays.Or(rows.MessageRetentionDays)
		rows.FileRetentionDays = change.FileRetentionDays.Or(rows.FileRetentionDays)
		rows.LogRetentionDays = change.LogRetentionDays.Or(rows.LogRetentionDays)
		return turn.Outcome{Reply: reply()}, nil
	})
}

// setQuota sets a user's storage quota. A caller who may not change an instance owner's account gets errChangeOwner.
func (s *State) setQuota(t turn.Turn, req protocol.SetUserQuota) (turn.Outcome, error) {
	return turn.AwaitReply(func(ctx context.Context) (protocol.UserStorage, error) {
		if err := s.checkMayChangeAccount(ctx, t.Caller, req.UserID, errChangeOwner); err != nil {
			return protocol.UserStorage{}, err
		}
		if err := t.Base.MergeRead(&req, func() (any, error) { return s.db.UserStorage(ctx, req.UserID) }); err != nil {
			return protocol.UserStorage{}, err
		}
		return s.db.SetUserQuota(ctx, t.Lease, req.UserID, req.QuotaBytes)
	})
}

// recountStorage replaces the stored sum of a user's file sizes by the real sum.
func (s *State) recountStorage(t turn.Turn, req protocol.RecountUserStorage) (turn.Outcome, error) {
	return turn.AwaitReply(func(ctx context.Context) (protocol.UserStorage, error) {
		return s.db.RecountUserStorage(ctx, t.Lease, req.UserID)
	})
}

// emitEvent lets developers test clients: it sends an event to a room, a set of sockets. A malformed room name sends nothing.
func (s *State) emitEvent(_ turn.Turn, req protocol.EmitEvent) (turn.Outcome, error) {
	out := turn.Outcome{Reply: &protocol.Emitted{Success: true, Room: req.Room(), Event: req.Event}}
	if topic, isWellFormed := req.Topic(); isWellFormed {
		out.Events = []protocol.Event{{Name: req.Event, Topics: []protocol.Topic{topic}, Payload: req.Payload}}
	}
	return out, nil
}
