package community

import (
	"context"
	"errors"
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// world runs the handlers of one community on a real database, in place of package turn.
type world struct {
	t     *testing.T
	db    *persistence.DB
	s     *State
	lease persistence.Lease // identifies the activation
	now   protocol.Instant
	// answer answers the requests to other actors; nil: always with *protocol.Done.
	answer func(turn.Ask) turn.Answer
	// socketTopics contains the topics of the connected sockets, one socket for each user.
	socketTopics map[protocol.UserID]map[protocol.Topic]bool
	// clientLists contains the channels that the clients of these sockets show.
	clientLists map[protocol.UserID]map[protocol.ChannelID]bool
}

// result is everything that a request caused. The lists contain the parts of all its Outcomes.
type result struct {
	reply         any
	err           error
	events        []protocol.Event
	received      map[protocol.UserID][]protocol.Event // by the sockets in socketTopics
	moveSockets   []protocol.MoveSockets
	removeSockets []protocol.RemoveSockets
	asks          []turn.Ask
	messages      []turn.Message
	timers        []turn.Timer
	trace         []string // the names of events, the types of asks, and "RemoveSockets", in the order in which they were sent
}

// newWorld returns a world whose community does not exist yet.
func newWorld(t *testing.T) *world {
	t.Helper()
	db := pgtest.New(t)
	w := &world{t: t, db: db, now: protocol.InstantOf(time.Date(2026, 11, 22, 12, 0, 0, 0, time.UTC))}
	w.activate(protocol.NewID[protocol.CommunityID]())
	return w
}

// activate replaces the state by a new activation, as after a failover.
func (w *world) activate(id protocol.CommunityID) {
	w.t.Helper()
	w.lease = persistence.Lease{Kind: "community", ID: id.String()}
	var err error
	if w.lease.Epoch, err = w.db.TakeLease(w.t.Context(), "community", id.String(), "n1"); err != nil {
		w.t.Fatal(err)
	}
	w.s, err = load(w.t.Context(), w.db, aloneInCluster, id, w.turn(protocol.Caller{}))
	if err != nil {
		w.t.Fatal(err)
	}
}

// turn returns the next turn, one millisecond later.
func (w *world) turn(by protocol.Caller) turn.Turn {
	w.now++
	return turn.Turn{
		Now: w.now, Caller: by, Lease: w.lease, Node: "n1",
		Self: protocol.Origin{Kind: protocol.KindCommunity, ID: w.lease.ID},
	}
}

// complete executes an Outcome and all that follow from it, as package turn does.
func (w *world) complete(out turn.Outcome, err error) result {
	w.t.Helper()
	var r result
	for {
		if defect := out.Check(err); defect != nil {
			w.t.Error(defect)
		}
		r.timers = append(r.timers, out.Timers...)
		if err != nil {
			r.err = err
			return r
		}
		if out.Task != nil {
			var then turn.Continuation
			if then, r.err = out.Task(w.t.Context()); r.err != nil {
				return r
			}
			out, err = then(w.turn(protocol.Caller{}))
			continue
		}
		w.publish(&r, out)
		r.messages = append(r.messages, out.Messages...)
		if len(out.Asks) == 0 {
			r.reply = out.Reply
			return r
		}
		answers := make([]turn.Answer, len(out.Asks))
		for i, a := range out.Asks {
			r.asks = append(r.asks, a)
			r.trace = append(r.trace, reflect.TypeOf(a.Msg).Elem().Name())
			answers[i] = turn.Answer{Reply: &protocol.Done{}}
			if w.answer != nil {
				answers[i] = w.answer(a)
			}
			if a.Kind == protocol.KindUser && answers[i].Err == nil {
				w.applyTopics(moveByUserActor(w.t, a))
			}
		}
		out, err = out.OnAnswers(w.turn(protocol.Caller{}), answers)
	}
}

// publish records the events for our own clients and the changes of topics of an Outcome, and applies them to socketTopics.
func (w *world) publish(r *result, out turn.Outcome) {
	if r.received == nil {
		r.received = map[protocol.UserID][]protocol.Event{}
	}
	r.moveSockets = append(r.moveSockets, out.MoveSockets...)
	w.applyTopics(out.MoveSockets...)
	out.Events = slices.DeleteFunc(slices.Clone(out.Events), func(e protocol.Event) bool { return e.IsOnlyForSemaphore() })
	for _, e := range out.Events {
		r.trace = append(r.trace, e.Name)
		w.applyToClientLists(e)
		for u, topics := range w.socketTopics {
			if !e.BotsOnly && !topics[e.Without] && slices.ContainsFunc(e.Topics, func(t protocol.Topic) bool { return topics[t] }) {
				r.received[u] = append(r.received[u], e)
			}
		}
	}
	r.events = append(r.events, out.Events...)
	for _, e := range out.RemoveSockets {
		r.trace = append(r.trace, "RemoveSockets")
		for u, topics := range w.socketTopics {
			if !slices.Contains(e.Keep, u) {
				maps.DeleteFunc(topics, func(t protocol.Topic, _ bool) bool { return slices.Contains(e.Topics, t) })
			}
		}
	}
	r.removeSockets = append(r.removeSockets, out.RemoveSockets...)
}

// run executes an Outcome and all that follow from it. Afterwards the state must equal the one that a new
// activation would load.
func (w *world) run(out turn.Outcome, err error) result {
	w.t.Helper()
	r := w.complete(out, err)
	w.verify()
	return r
}

// mustSucceed ends the test if a request failed.
func (w *world) mustSucceed(r result) result {
	w.t.Helper()
	if r.err != nil {
		w.t.Fatal(r.err)
	}
	return r
}

// snapshot is the part of the state that comes from Postgres.
type snapshot struct {
	Emoji      []protocol.CustomEmoji
	Missing    bool
	Row        protocol.Community
	Channels   []protocol.Channel
	Categories []protocol.Category
	Roles      []protocol.Role
	Members    map[protocol.UserID][]protocol.RoleID
	Actions    map[protocol.UserID]protocol.ActionSet
	Private    map[protocol.ChannelID][]string
	Overrides  map[protocol.AnyID][]protocol.Override
	Owners     map[protocol.UserID]bool
	Timeouts   map[protocol.UserID]protocol.Instant
	Joining    protocol.JoiningSettings
	Pending    map[protocol.UserID]bool
	Nicknames  map[protocol.UserID]string
	Protection persistence.RaidProtection
	Newcomers  map[protocol.UserID]persistence.Newcomer
}

func (s *State) snapshot() snapshot {
	v := snapshot{
		Missing: s.notFound, Row: s.row, Channels: slices.Clone(s.channels), Roles: slices.Clone(s.roles),
		Members: map[protocol.UserID][]protocol.RoleID{}, Actions: map[protocol.UserID]protocol.ActionSet{},
		Private: map[protocol.ChannelID][]string{}, Owners: s.instanceOwners, Timeouts: s.timeouts,
		Joining: s.joining, Pending: s.pending, Nicknames: s.nicknames, Protection: s.protection, Newcomers: s.newcomers,
		Categories: slices.Clone(s.categories), Emoji: s.emoji.byName,
	}
	v.Overrides = map[protocol.AnyID][]protocol.Override{}
	for id, o := range s.overrides {
		v.Overrides[id] = o.List()
	}
	for u := range s.roster.members {
		v.Members[u], v.Actions[u] = append([]protocol.RoleID{}, s.roster.rolesOf(u)...), s.roster.actions(u)
	}
	for c, users := range s.privateMembers {
		for u, listing := range users {
			v.Private[c] = append(v.Private[c], u.String()+strings.Repeat("+", int(listing)))
		}
		slices.Sort(v.Private[c])
	}
	return v
}

// verify compares the state with the one that a new activation would load.
func (w *world) verify() {
	w.t.Helper()
	fresh, err := load(w.t.Context(), w.db, aloneInCluster, w.s.id, w.turn(protocol.Caller{}))
	if err != nil {
		w.t.Fatal(err)
	}
	isExpired := func(_ protocol.UserID, until protocol.Instant) bool { return until <= w.now }
	maps.DeleteFunc(w.s.timeouts, isExpired) // a new activation does not load expired rows
	got, want := reflect.ValueOf(w.s.snapshot()), reflect.ValueOf(fresh.snapshot())
	for i := range got.NumField() {
		g, f := got.Field(i), want.Field(i)
		if g.Kind() == reflect.Slice && g.Len() == 0 && f.Len() == 0 { // DeepEqual distinguishes nil and empty
			continue
		}
		if !reflect.DeepEqual(g.Interface(), f.Interface()) {
			w.t.Errorf("%s of the state\n%v\nis not what is stored\n%v", got.Type().Field(i).Name, g, f)
		}
	}
}

// errBanned is the error of package persistence for a banned user who wants to join.
var errBanned = protocol.Forbidden(protocol.ReasonBannedFromCommunity, "You are banned from this community")

func newChannelID() protocol.ChannelID { return protocol.NewID[protocol.ChannelID]() }

// memberActions are the actions of the role Member.
var memberActions = protocol.ParseActionSet(rules.MemberRole(0).Actions)

// reload reads all rows again, after a test has changed them with exec, and invalidates all cached rights.
func (w *world) reload() result {
	w.t.Helper()
	rows, err := w.db.Community(w.t.Context(), w.s.id, w.now)
	if err != nil {
		w.t.Fatal(err)
	}
	w.s.setRows(rows)
	return w.run(w.s.invalidateAccess(w.turn(protocol.Caller{}), allUsers, replyIfAcknowledged(turn.Outcome{})))
}

// reloadMember makes the actor read the rows of a member again, after a test has changed them with exec.
func (w *world) reloadMember(member protocol.Caller) result {
	w.t.Helper()
	return w.run(w.s.reloadMember(w.turn(protocol.Caller{}), &protocol.ReloadMember{User: member.UserID}))
}

// exec changes rows without the actor.
func (w *world) exec(sql string, args ...any) {
	w.t.Helper()
	if _, err := w.db.Pool().Exec(w.t.Context(), sql, args...); err != nil {
		w.t.Fatal(err)
	}
}

// newUser creates an account that is not a member of the community.
func (w *world) newUser(name string) protocol.Caller {
	w.t.Helper()
	id := protocol.NewID[protocol.UserID]()
	w.exec(`INSERT INTO app_user (id, username, display_name, password_hash) VALUES ($1, $2, $2, 'x')`, id, name)
	return protocol.Caller{UserID: id}
}

// newInstanceOwner creates an account that calls operations as an instance owner. It is not a member.
func (w *world) newInstanceOwner(name string) protocol.Caller {
	w.t.Helper()
	owner := w.newUser(name)
	owner.Owner = true
	return owner
}

// newWorldWithCommunity returns a world with a new community and its admin.
func newWorldWithCommunity(t *testing.T) (*world, protocol.Caller) {
	t.Helper()
	w := newWorld(t)
	admin := w.newUser("ada")
	w.mustSucceed(w.run(w.s.createCommunity(w.turn(admin), protocol.CreateCommunity{Name: "Nest"})))
	return w, admin
}

// add adds a user to the community.
func (w *world) add(by, target protocol.Caller) result {
	w.t.Helper()
	id := protocol.NewID[protocol.AnyID]()
	return w.run(w.s.addMember(w.turn(by), protocol.AddMember{ID: id, UserID: target.UserID, CommunityID: w.s.id}))
}

// newMember creates an account and adds it to the community.
func (w *world) newMember(by protocol.Caller, name string) protocol.Caller {
	w.t.Helper()
	target := w.newUser(name)
	w.mustSucceed(w.add(by, target))
	return target
}

// Arguments of newChannel.
const public, private = false, true

// newChannel creates a channel. channelType is protocol.ChannelText or protocol.ChannelVoice.
func (w *world) newChannel(by protocol.Caller, name, channelType string, isPrivate bool) protocol.Channel {
	w.t.Helper()
	r := w.mustSucceed(w.run(w.s.createChannel(w.turn(by), protocol.CreateChannel{
		ID: newChannelID(), Name: name, CommunityID: w.s.id, Type: channelType, IsPrivate: isPrivate,
	})))
	return *r.reply.(*protocol.Channel)
}

// wantError checks the code and the text of an error.
func wantError(t *testing.T, err error, want *protocol.Error) {
	t.Helper()
	var got *protocol.Error
	if !errors.As(err, &got) || got.Code != want.Code || got.Message != want.Message {
		t.Errorf("error = %v, want %v", err, want)
	}
}

func aloneInCluster(context.Context, [16]byte, [16]byte) {}

func (s *State) channelNamed(name string) (protocol.Channel, bool) {
	return find(s.channels, func(c protocol.Channel) bool { return c.Name == name })
}
