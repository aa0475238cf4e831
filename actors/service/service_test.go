package service

import (
	"context"
	"encoding/json"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/dispatch"
	"github.com/rookery-chat/rookery/actors/dispatch/dispatchtest"
	"github.com/rookery-chat/rookery/actors/importer/sources"
	"github.com/rookery-chat/rookery/actors/service/email"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/backup"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

const someUUID, noUUID = dispatchtest.SomeUUID, dispatchtest.NoUUID

// voiceStub replaces the media server.
type voiceStub struct{}

func (voiceStub) Configured() bool { return true }

func (voiceStub) SignalURL() string { return "" }

func (voiceStub) Token(string, string, string, *protocol.VoiceGrant, time.Time) (string, error) {
	return "token", nil
}

func (voiceStub) StartConnectionTest(context.Context, protocol.UserID, int) (protocol.ConnectionTest, error) {
	return protocol.ConnectionTest{}, nil
}

func (voiceStub) CheckAddress(context.Context, bool) protocol.MediaAddressCheck {
	return protocol.MediaAddressCheck{}
}

// newService returns a Service and the stub that receives its messages to actors. The database has only a community
// and its channel, both with the id someUUID.
func newService(t *testing.T) (*Service, *dispatchtest.Cluster) {
	t.Helper()
	stub := &dispatchtest.Cluster{Reply: &protocol.Done{}}
	return newServiceWith(t, stub), stub
}

func newServiceWith(t *testing.T, actors dispatch.Asker) *Service {
	t.Helper()
	db := pgtest.New(t)
	exec := dispatchtest.ExecOn(t, db)
	exec(`INSERT INTO community (id, name) VALUES ($1, 'known')`, someUUID)
	exec(`INSERT INTO channel (id, community_id, name, type) VALUES ($1, $1, 'known', 'TEXT')`, someUUID)
	return New(dispatch.New(dispatch.Config{Cluster: actors, DB: db}), Config{
		Cluster: actors, DB: db, Passwords: dispatchtest.Hasher{}, Voice: voiceStub{},
		Machine:       func() (m protocol.Machine) { return m },
		StorageHealth: func(context.Context) (h protocol.StorageHealth, _ error) { return h, nil },
		Doctor:        func(context.Context) (r protocol.DoctorReport, _ error) { return r, nil },
		Email:         &email.Sender{DB: db, SetQueueEnabled: func(bool) error { return nil }},
		Console:       func(context.Context) (c protocol.Console) { return c },
		Backups:       backup.NewScheduler(backup.Plan{}, backup.Source{DB: db}, nil),
		WebhookKey:    func() []byte { return nil },
		ReplaceKeys:   func(context.Context, persistence.KeyReplacement) error { return nil },
		CheckKeys:     func(context.Context) error { return nil },
		DiscordReader: sources.DiscordReader{}, // without a URL, it reaches nothing
		CheckSemaphore: func(context.Context, string) (string, error) {
			return "", protocol.BadRequest(protocol.ReasonBadRequest, "no database")
		},
	})
}

var (
	ada   = protocol.Caller{UserID: protocol.NewID[protocol.UserID]()}
	owner = protocol.Caller{UserID: protocol.NewID[protocol.UserID](), Owner: true}
)

// TestEmptyReads reads from an empty database: lists are [] and never null, and a missing row is an error.
func TestEmptyReads(t *testing.T) {
	s, stub := newService(t)
	stub.Reply = &protocol.MembersGrant{}
	instance := protocol.Caller{UserID: ada.UserID, Actions: protocol.NewActionSet(protocol.ActionReadInstanceInvite)}
	for _, tt := range []struct {
		op     *protocol.Operation
		caller protocol.Caller
		in     protocol.Input
		want   string
	}{
		{&protocol.MemberList.Operation, ada, protocol.Input{Path: map[string]string{"communityId": someUUID}}, `[]`},
		{&protocol.CommunityMine.Operation, ada, protocol.Input{}, `[]`},
		{&protocol.InviteList.Operation, instance, protocol.Input{}, `[]`},
		{&protocol.InviteList.Operation, owner, protocol.Input{}, `[]`},
	} {
		got, err := s.dispatcher.Do(context.Background(), tt.op, tt.caller, tt.in)
		if err != nil {
			t.Errorf("%s: %v", tt.op.Name, err)
			continue
		}
		if b, err := json.Marshal(got); err != nil || string(b) != tt.want {
			t.Errorf("%s = %s, %v, want %s", tt.op.Name, b, err, tt.want)
		}
	}
	for op, text := range map[*protocol.Operation]string{&protocol.InvitePublic.Operation: "Invite not found", &protocol.UserProfile.Operation: "User not found"} {
		_, err := s.dispatcher.Do(context.Background(), op, ada, protocol.Input{Path: map[string]string{"code": "x\xff"}})
		if !protocol.HasCode(err, protocol.CodeNotFound) || !strings.Contains(err.Error(), text) {
			t.Errorf("%s: error = %v, want %s", op.Name, err, text)
		}
	}
}
