package voiceroom_test

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/actors/voiceroom"
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/persistence/writebehind"
	"github.com/rookery-chat/rookery/protocol"
)

var (
	lounge = protocol.ChannelID{9, 1}
	studio = protocol.ChannelID{9, 2}
	alice  = protocol.UserID{1}
	bob    = protocol.UserID{2}
)

// world is a node with voice rooms, a channel actor that allows every user, and a simulated media
// server. The test sets its participants and answers.
type world struct {
	t    *testing.T
	node *cluster.Node
	db   *persistence.DB

	mu           sync.Mutex
	participants map[string][]protocol.VoiceParticipant // of the media server, by room
	blocked      []protocol.ActionSet                   // what the channel answers
	userLimit    int                                    // likewise
	audience     []protocol.UserID                      // likewise
	media        mediaServer
	nodeLeft     bool // the node of the media server has left the cluster

	listed        chan struct{}       // receives a value whenever the actor lists participants
	events        chan protocol.Event // published by the actor
	removed       chan string         // identities of removed participants
	setMutedCalls chan setMutedCall
	announced     chan *protocol.AnnounceCall

	isChannelCutOff atomic.Bool
	heldAnswer      atomic.Pointer[chan func()] // receives the channel's next answer, for the test to send
}

// mediaServer says which requests the media server does not answer.
type mediaServer struct{ cannotList, cannotMute, isNodeCutOff, hangs bool }

var (
	working       = mediaServer{}
	notMuting     = mediaServer{cannotMute: true}
	notListing    = mediaServer{cannotList: true}
	notResponding = mediaServer{cannotList: true, cannotMute: true}
)

// setMutedCall is a call of SetBlocked.
type setMutedCall struct {
	identity string
	muted    bool
}

var errNoAnswer = errors.New("no answer")

func newWorld(t *testing.T, cfg voiceroom.Config) *world {
	t.Helper()
	return newWorldOn(t, pgtest.New(t), cfg)
}

// newWorldWithServer returns a world with a Postgres server that the test can stop.
func newWorldWithServer(t *testing.T, cfg voiceroom.Config) (*world, *pgtest.Server) {
	t.Helper()
	srv := pgtest.NewServer(t)
	db, err := persistence.Open(t.Context(), persistence.Config{URL: srv.URL(), MaxConns: 4})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(db.Close)
	if err := db.Migrate(t.Context()); err != nil {
		t.Fatal(err)
	}
	return newWorldOn(t, db, cfg), srv
}

// newWorldOn creates the users and channels in an empty database, and starts a node.
func newWorldOn(t *testing.T, db *persistence.DB, cfg voiceroom.Config) *world {
	t.Helper()
	w := &world{
		t: t, participants: map[string][]protocol.VoiceParticipant{},
		listed: make(chan struct{}, 10000), events: make(chan protocol.Event, 1000), removed: make(chan string, 1000), setMutedCalls: make(chan setMutedCall, 1000),
	}
	w.db, w.announced = db, make(chan *protocol.AnnounceCall, 1000)
	for _, q := range []string{
		`INSERT INTO community (id, name) VALUES ('09000000-0000-0000-0000-000000000000', 'c')`,
		`INSERT INTO channel (id, name, community_id, type) VALUES
			('09010000-0000-0000-0000-000000000000', 'lounge', '09000000-0000-0000-0000-000000000000', 'VOICE'),
			('09020000-0000-0000-0000-000000000000', 'studio', '09000000-0000-0000-0000-000000000000', 'VOICE')`,
		`INSERT INTO app_user (id, username, password_hash) VALUES ('01000000-0000-0000-0000-000000000000', 'alice', 'x'), ('02000000-0000-0000-0000-000000000000', 'bob', 'x')`,
	} {
		if _, err := db.Pool().Exec(t.Context(), q); err != nil {
			t.Fatal(err)
		}
	}
	log := slog.New(slog.NewTextHandler(errorLog{t}, &slog.HandlerOptions{Level: slog.LevelError}))
	writer := writebehind.New(db, writebehind.Config{})
	env := &turn.Env{DB: db, Writer: writer, Log: log}
	cfg.Media = w
	var err error
	w.node, err = cluster.Start(t.Context(), cluster.Config{
		Log:   log,
		Kinds: []cluster.Kind{voiceroom.New(cfg).Cluster(env), w.allowingKind(protocol.KindChannel), w.allowingKind(protocol.KindDM)},
		Prepare: func(n *cluster.Node) error {
			env.Node = n
			_, err := n.Spawn("relay", actor.PropsFromFunc(w.relay))
			return err
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
		defer cancel()
		if err := w.node.Stop(ctx); err != nil {
			t.Error(err)
		}
		if err := writer.Close(ctx); err != nil {
			t.Error(err)
		}
	})
	return w
}

// errorLog fails the test when an error is logged, for example the panic of an actor.
type errorLog struct{ t *testing.T }

func (f errorLog) Write(line []byte) (int, error) {
	f.t.Errorf("logged %s", line)
	return len(line), nil
}

// allowingKind is a channel or group actor that allows every user in its call.
func (w *world) allowingKind(kind protocol.Kind) cluster.Kind {
	return cluster.Kind{Name: string(kind), Props: func(string) *actor.Props {
		return actor.PropsFromFunc(func(ctx actor.Context) {
			if m, ok := ctx.Message().(*protocol.AnnounceCall); ok {
				w.announced <- m
				cluster.Reply(ctx, &protocol.Done{})
			}
			if m, ok := ctx.Message().(*protocol.CheckVoice); ok && !w.isChannelCutOff.Load() {
				w.mu.Lock()
				defer w.mu.Unlock()
				reply := cluster.Replier(ctx)
				answer := &protocol.VoiceAllowed{Users: m.Users, Blocked: w.blocked, UserLimit: w.userLimit, Audience: w.audience}
				if held := w.heldAnswer.Swap(nil); held != nil {
					*held <- func() { reply(answer, nil) }
				} else {
					reply(answer, nil)
				}
			}
		})
	}}
}

// relay is the actor that receives the events.
func (w *world) relay(ctx actor.Context) {
	if m, ok := ctx.Message().(*protocol.Fanout); ok {
		w.events <- m.Event
	}
}

// Configured, IsUsable, HostFor, Participants, Remove and SetBlocked implement voiceroom.Media.
func (w *world) Configured() bool { return true }

func (w *world) HostFor(_ protocol.AnyID, thisNode string) string { return thisNode }

func (w *world) IsUsable(string) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return !w.nodeLeft
}

func (w *world) Participants(ctx context.Context, _, room string) ([]protocol.VoiceParticipant, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.listed <- struct{}{}
	switch {
	case w.nodeLeft:
		return nil, voiceroom.ErrNodeLost
	case w.media.isNodeCutOff:
		return nil, voiceroom.ErrNodeUnreachable
	case w.media.hangs:
		w.mu.Unlock()
		defer w.mu.Lock()
		<-ctx.Done()
		return nil, ctx.Err()
	case w.media.cannotList:
		return nil, errNoAnswer
	}
	return slices.Clone(w.participants[room]), nil
}

func (w *world) Remove(_ context.Context, _, room, identity string) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.participants[room] = slices.DeleteFunc(w.participants[room], func(p protocol.VoiceParticipant) bool { return p.Identity == identity })
	w.removed <- identity
	return nil
}

func (w *world) SetBlocked(_ context.Context, _, room, identity string, blocked protocol.ActionSet) error {
	muted := blocked.Has(protocol.ActionSpeak)
	w.mu.Lock()
	defer w.mu.Unlock()
	w.setMutedCalls <- setMutedCall{identity, muted}
	if w.media.cannotMute {
		return errNoAnswer
	}
	for i, p := range w.participants[room] {
		if p.Identity == identity {
			w.participants[room][i].Muted, w.participants[room][i].Blocked = muted, blocked.Without(protocol.NewActionSet(protocol.ActionSpeak))
		}
	}
	return nil
}

// setMedia sets which requests the media server answers from now on.
func (w *world) setMedia(m mediaServer) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.media = m
}

// setNodeLeft sets whether the node of the media server has left the cluster.
func (w *world) setNodeLeft(left bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.nodeLeft = left
}

// setParticipants sets the participants of the lounge. awaitReconciliation then waits for one that sees them.
func (w *world) setParticipants(list ...protocol.VoiceParticipant) {
	w.setParticipantsIn(lounge, list...)
}

func (w *world) setParticipantsIn(room protocol.ChannelID, list ...protocol.VoiceParticipant) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.participants[room.String()] = list
	for len(w.listed) > 0 {
		<-w.listed
	}
}

// participant returns a participant of the lounge with a valid ticket. joined is the time in VoiceParticipant.JoinedAt.
func (w *world) participant(u protocol.UserID, sid string, joined protocol.Instant) protocol.VoiceParticipant {
	w.t.Helper()
	grant := w.prepareToken(lounge, u)
	return protocol.VoiceParticipant{Identity: u.String(), SID: sid, JoinedAt: joined, Active: true, Ticket: grant.Ticket.String()}
}

// earlyParticipant is like participant, but does not start the actor. So the participant can be in the room before the
// first reconciliation.
func (w *world) earlyParticipant(u protocol.UserID, sid string, joined protocol.Instant) protocol.VoiceParticipant {
	w.t.Helper()
	ticket, err := w.db.VoiceTicket(w.t.Context(), u, protocol.AnyID(lounge), protocol.SessionID{99}, joined)
	if err != nil {
		w.t.Fatal(err)
	}
	return protocol.VoiceParticipant{Identity: u.String(), SID: sid, JoinedAt: joined, Active: true, Ticket: ticket.String()}
}

// prepareToken asks the room for the data of a user's token, as for a user who wants to join.
func (w *world) prepareToken(room protocol.ChannelID, u protocol.UserID) *protocol.VoiceGrant {
	w.t.Helper()
	return w.askIn(room, &protocol.PrepareVoiceRoom{User: u, Session: protocol.SessionID{99}}).(*protocol.VoiceGrant)
}

// reconcile makes the actor start a reconciliation, as a change of rights does. It does not wait for its end.
func (w *world) reconcile() {
	w.t.Helper()
	w.ask(&protocol.VoiceHint{AskAtOnce: true})
}

// ask sends a message to the lounge and returns the reply.
func (w *world) ask(msg any) any {
	w.t.Helper()
	return w.askIn(lounge, msg)
}

func (w *world) askIn(room protocol.ChannelID, msg any) any {
	w.t.Helper()
	ctx, cancel := context.WithTimeout(w.t.Context(), time.Minute)
	defer cancel()
	reply, err := w.node.Ask(ctx, string(protocol.KindVoiceRoom), room.String(), msg)
	if err != nil {
		w.t.Fatal(err)
	}
	return reply
}

// awaitReconciliation waits until the participants that the test last set were listed.
func (w *world) awaitReconciliation() {
	w.t.Helper()
	select {
	case <-w.listed:
	case <-time.After(time.Minute):
		w.t.Fatal("no reconciliation within a minute")
	}
}

// wantEvent waits for the next event, which must have this name.
func (w *world) wantEvent(event string) (e protocol.Event) {
	w.t.Helper()
	select {
	case e = <-w.events:
		if e.Name != event {
			w.t.Fatalf("%s, want %s", e.Name, event)
		}
	case <-time.After(time.Minute):
		w.t.Fatalf("no %s", event)
	}
	return e
}

// wantNoEvents checks that no event was published.
func (w *world) wantNoEvents() {
	w.t.Helper()
	if len(w.events) > 0 {
		w.t.Fatalf("unexpected event %s", (<-w.events).Name)
	}
}

// wantSetMuted waits until the actor mutes or unmutes a participant.
func (w *world) wantSetMuted(u protocol.UserID, muted bool) {
	w.t.Helper()
	select {
	case got := <-w.setMutedCalls:
		if got != (setMutedCall{u.String(), muted}) {
			w.t.Fatalf("SetMuted(%+v), want %s %t", got, u, muted)
		}
	case <-time.After(time.Minute):
		w.t.Fatalf("no SetMuted for %s", u)
	}
}

// wantRemoved waits until a participant is removed.
func (w *world) wantRemoved(u protocol.UserID) {
	w.t.Helper()
	select {
	case got := <-w.removed:
		if got != u.String() {
			w.t.Fatalf("removed %s, want %s", got, u)
		}
	case <-time.After(time.Minute):
		w.t.Fatalf("%s was not removed", u)
	}
}

// users returns the users in the lounge, as last published.
func (w *world) users() []protocol.VoiceUser {
	w.t.Helper()
	return w.ask(&protocol.AskVoice{}).(*protocol.VoiceView).Users
}

// wantUsers checks who is in the lounge, in the order of joining.
func (w *world) wantUsers(want ...protocol.UserID) {
	w.t.Helper()
	var got []protocol.UserID
	for _, u := range w.users() {
		got = append(got, u.ID)
	}
	if !slices.Equal(got, want) {
		w.t.Errorf("in the call: %v, want %v", got, want)
	}
}
