package channel

import (
	"context"
	"time"

	"github.com/rookery-chat/rookery/actors/conversation"
	"github.com/rookery-chat/rookery/actors/rules/automod"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// State is one channel in memory. It implements conversation.Rules for its conversation.
type State struct {
	id           protocol.ChannelID
	conversation *conversation.State
	settings     protocol.ChannelSettings
	access       accessCache       // what users may do in the channel
	filter       *automod.Filter   // the AutoMod rules that the community has sent last; may be nil
	call         conversation.Call // sends requests to the voice room, which has the same id as the channel
	db           *persistence.DB
}

// New returns the definition from which package turn runs the actors of channels.
func New() *turn.Kind[State] {
	k := &turn.Kind[State]{
		Name:       protocol.KindChannel,
		Leased:     true, // after another node has taken over the channel, Postgres refuses writes by this actor
		Load:       load,
		FirstTurn:  func(s *State, t turn.Turn) turn.Outcome { return s.conversation.Start(t) }, // cleans up after a crash
		Authorize:  (*State).authorize,
		AfterAudit: func(s *State) []turn.Message { return turn.NotifyBotsOfAudit(s.settings.Community, s.HasBots()) },
		Readers:    func(s *State) []cluster.Key { return turn.CommunityReaders(s.settings.Community) },
		IdleAfter:  10 * time.Minute,
	}
	conversationOf := func(s *State) *conversation.State { return s.conversation }
	conversation.Register(k, conversationOf)
	conversation.RegisterChannel(k, conversationOf) // handlers that direct message groups do not have
	turn.OnMessage(k, (*State).accessChanged)
	registerVoice(k)
	registerWebhooks(k)
	turn.On(k, protocol.ReplayStart, (*State).startReplay)
	turn.OnMessage(k, (*State).checkClipTarget)
	turn.OnMessage(k, (*State).postClip, turn.WritesRows) // refused while the queue of rows for Postgres is full
	return k
}

// newState returns a channel without a conversation, which the caller must set.
func newState(id protocol.ChannelID, settings protocol.ChannelSettings) *State {
	access := accessCache{users: map[protocol.UserID]*cachedAccess{}}
	return &State{id: id, settings: settings, access: access, call: conversation.Call{VoiceRoom: protocol.AnyID(id)}}
}

// load reads the settings, the newest messages (LoadScope says how many), and whether a call is running in the channel.
func load(ctx context.Context, env *turn.Env, t turn.Turn) (*State, error) {
	id, err := protocol.ParseID[protocol.ChannelID](t.Self.ID)
	if err != nil {
		return nil, err
	}
	settings, messages, err := env.DB.ChannelLog(ctx, id, conversation.LoadScope(t.Now))
	if err != nil {
		return nil, err
	}
	s := newState(id, settings)
	s.db = env.DB
	s.conversation = conversation.New(env, t, protocol.InChannel(s.id), s /* as Rules */, messages)
	if settings.Voice { // a stored voice room means that a call is running
		if s.call.MayBeRunning, err = env.DB.HasVoiceRoom(ctx, protocol.AnyID(s.id)); err != nil {
			return nil, err
		}
	}
	return s, nil
}
