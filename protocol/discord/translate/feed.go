package translate

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// Feed translates the events of one gateway session. It remembers what the bot has received, so that no event names a
// guild, channel or thread that the bot doesn't know. One goroutine at a time may use it. A method that fails leaves it
// unchanged, so the call can be repeated.
type Feed struct {
	translator *Translator
	bot        protocol.Caller
	intents    discord.Intents
	state      feedState

	communityOf map[protocol.AnyID]protocol.CommunityID // of the channels in state.Guilds
}

// feedState moves to another node with its session, so its JSON is part of the protocol between nodes.
type feedState struct {
	discord.Address
	Guilds  map[protocol.CommunityID]*knownGuild   `json:"guilds"`
	Threads map[protocol.MessageID]knownThread     `json:"threads"`
	Calls   map[protocol.UserID]protocol.ChannelID `json:"calls"` // the call that each user has joined last

	OwnCalls map[protocol.CommunityID]ownCall `json:"ownCalls"`
}

// NewFeed returns the Feed of a session. saved is nil for a new session, and otherwise the result of Save.
func (t *Translator) NewFeed(bot protocol.Caller, intents discord.Intents, saved []byte) (*Feed, error) {
	f := &Feed{translator: t, bot: bot, intents: intents, communityOf: map[protocol.AnyID]protocol.CommunityID{}, state: feedState{
		Guilds: map[protocol.CommunityID]*knownGuild{}, Threads: map[protocol.MessageID]knownThread{},
		Calls: map[protocol.UserID]protocol.ChannelID{}, OwnCalls: map[protocol.CommunityID]ownCall{},
	}}
	if saved == nil {
		return f, nil
	}
	if err := json.Unmarshal(saved, &f.state); err != nil {
		return nil, fmt.Errorf("restore the feed of a bot: %w", err)
	}
	for community, guild := range f.state.Guilds {
		f.indexChannels(community, guild)
	}
	return f, nil
}

// Save returns the state for NewFeed.
func (f *Feed) Save() []byte {
	saved, _ := json.Marshal(f.state) // has no value that can fail
	return saved
}

// Start returns READY, and a GUILD_CREATE for each of the bot's communities. The session must already receive their events.
func (f *Feed) Start(ctx context.Context, sessionID string, address discord.Address, version int) ([]discord.Dispatch, error) {
	f.state.Address = address
	s := &step{View: f.translator.View(ctx, f.bot, f.state.Address), feed: f, isStart: true}
	return s.run(func() error {
		user, err := s.CurrentUser()
		if err != nil {
			return err
		}
		memberships, err := Do[[]protocol.Membership](s.View, protocol.MemberMine, Fields{})
		if err != nil {
			return err
		}
		ready := discord.Ready{
			Version: version, User: user, SessionID: sessionID, SessionType: "normal", ResumeGatewayURL: address.GatewayURL(), Shard: [2]int{0, 1},
			Application: discord.ReadyApplication{ID: user.ID, Flags: discord.ApplicationFlags, FlagsText: discord.ApplicationFlags},
		}
		for _, m := range memberships {
			if err := s.syncGuild(m.CommunityID); err != nil {
				return err
			}
			if guild := f.state.Guilds[m.CommunityID]; guild != nil {
				ready.Guilds = append(ready.Guilds, discord.UnavailableGuild{ID: guild.ID, Unavailable: true})
			}
		}
		guilds := s.dispatches
		s.dispatches = nil
		s.send(discord.EventReady, ready)
		s.dispatches = append(s.dispatches, guilds...)
		return nil
	})
}

// Translate returns what the bot gets for an event. position is the event's number on this node, and queuedAt when it has
// arrived here. Both are zero if they are unknown.
func (f *Feed) Translate(ctx context.Context, e protocol.Event, position uint64, queuedAt time.Time) ([]discord.Dispatch, error) {
	rule := eventRules[e.Name]
	if rule.translate == nil || !rule.isNeededWith(f.intents) {
		return nil, nil
	}
	s := &step{View: f.translator.CachedView(ctx, f.bot, f.state.Address), feed: f, event: e, position: position, queuedAt: queuedAt}
	return s.run(func() error {
		err := rule.translate(s)
		if IsRefusal(err) || errors.Is(err, discord.ErrUnknownChannel) { // the bot has lost access since; that event follows
			return nil
		}
		return err
	})
}

// step is the work of a Feed on one event, or on its start.
type step struct {
	*View
	feed     *Feed
	event    protocol.Event
	position uint64
	queuedAt time.Time
	isStart  bool

	dispatches []discord.Dispatch
	undo       []func()              // of the changes to the feed, in their order
	calls      *[]protocol.StartCall // see runningCalls
}

// run returns the dispatches of some work. It undoes the changes to the feed if the work fails or panics.
func (s *step) run(work func() error) ([]discord.Dispatch, error) {
	defer func() {
		for i := len(s.undo) - 1; i >= 0; i-- {
			s.undo[i]()
		}
	}()
	if err := work(); err != nil {
		return nil, err
	}
	s.undo = nil
	return s.dispatches, nil
}

// put changes a map of the feed, so that run can undo it. The zero value deletes the key.
func put[K, V comparable](s *step, m map[K]V, key K, value V) {
	set := func(value V) {
		var zero V
		if m[key] = value; value == zero {
			delete(m, key)
		}
	}
	old := m[key]
	s.undo = append(s.undo, func() { set(old) })
	set(value)
}

// isCoveredBy reports whether a read that began at a time has seen the change of the event.
func (s *step) isCoveredBy(askedAt time.Time) bool {
	return !s.queuedAt.IsZero() && askedAt.After(s.queuedAt)
}

// wants reports whether the bot's intents allow an event in a guild.
func (s *step) wants(event string) bool { return s.feed.intents.Allow(event, false /* inDM */) }

// send adds an event of a guild, if the bot wants it.
func (s *step) send(event string, data any) {
	if s.wants(event) {
		s.add(event, encode(data))
	}
}

func (s *step) add(event string, data json.RawMessage) {
	s.dispatches = append(s.dispatches, discord.Dispatch{Name: event, Data: data})
}

// addShared adds an event whose data is the same for all bots, and built once. variant tells several of one name apart.
func (s *step) addShared(event string, variant any, build func() (any, error)) error {
	data, err := shared(s, event, variant, func() (json.RawMessage, error) {
		data, err := build()
		return encode(data), err
	})
	if err == nil {
		s.add(event, data)
	}
	return err
}

// sendShared is addShared for an event of a guild, if the bot wants it.
func (s *step) sendShared(event string, variant any, build func() (any, error)) error {
	if !s.wants(event) {
		return nil
	}
	return s.addShared(event, variant, build)
}

func encode(data any) json.RawMessage {
	text, err := json.Marshal(data)
	if err != nil {
		panic(fmt.Sprintf("translate: encode %T: %v", data, err))
	}
	return text
}
