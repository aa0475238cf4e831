package dm

import (
	"context"
	"time"

	"github.com/rookery-chat/rookery/actors/conversation"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// State is one group in memory.
type State struct {
	id           protocol.GroupID
	conversation *conversation.State
	db           *persistence.DB
	group        *persistence.Group // nil when the group does not exist
	call         conversation.Call  // sends requests to the voice room

	refusalsReadAt protocol.Instant // when group.Refusals was read
}

// New describes the actors of groups for package turn, with the handler of each operation and message.
func New() *turn.Kind[State] {
	k := &turn.Kind[State]{
		Name:      protocol.KindDM,
		Leased:    true, // after another node has taken over the group, Postgres refuses writes by this actor
		Load:      load,
		FirstTurn: (*State).start,
		Authorize: (*State).authorize,
		Readers:   func(s *State) []cluster.Key { return cluster.KeysOf(s.Members()) },
		Redeliver: (*State).redeliver, // repeats a change of members until all nodes have acknowledged it
		IdleAfter: 10 * time.Minute,
	}
	conversationOf := func(s *State) *conversation.State { return s.conversation }
	conversation.Register(k, conversationOf)      // handlers that channels have too
	conversation.RegisterGroup(k, conversationOf) // handlers that only groups have
	turn.On(k, protocol.SearchInGroup, func(s *State, _ turn.Turn, _ protocol.SearchGroup) (turn.Outcome, error) {
		return s.conversation.Search(), nil
	})
	turn.On(k, protocol.MessageAroundInGroup, func(s *State, t turn.Turn, req protocol.AroundGroupMessage) (turn.Outcome, error) {
		return s.conversation.Around(t, req.MessageID, req.Limit)
	})
	// DirectHistory and DirectMessages are the same operation under two URLs.
	turn.On(k, protocol.DirectHistory, func(s *State, t turn.Turn, req protocol.ListGroupMessages) (turn.Outcome, error) {
		return s.conversation.List(t, req.Limit, req.ContinuationToken, req.Direction)
	})
	turn.On(k, protocol.DirectMessages, func(s *State, t turn.Turn, req protocol.GetDirectMessages) (turn.Outcome, error) {
		return s.conversation.List(t, req.Limit, req.ContinuationToken, req.Direction)
	})
	turn.On(k, protocol.DirectGet, (*State).getGroup)
	turn.On(k, protocol.DirectRefusalGet, (*State).getRefusal)
	// Structural handlers run their transactions one after the other. With NeedsAcknowledgement, success means that all
	// nodes have acknowledged the change.
	turn.On(k, protocol.DirectUpdate, (*State).updateGroup, turn.Structural)
	turn.On(k, protocol.DirectAdd, (*State).addMembers, turn.Structural, turn.NeedsAcknowledgement, turn.OnlyGrants)
	turn.On(k, protocol.DirectLeave, (*State).leaveGroup, turn.Structural, turn.NeedsAcknowledgement)
	turn.OnMessage(k, (*State).joinOpenedGroup, turn.Structural, turn.NeedsAcknowledgement, turn.OnlyGrants)
	turn.OnMessage(k, (*State).cleanUp, turn.Structural, turn.NeedsAcknowledgement)
	turn.OnMessage(k, (*State).removeDeletedAccount, turn.Structural)
	// updateBlock reads from Postgres whether a block applies. With Structural, an older read cannot finish after a newer one.
	turn.OnMessage(k, (*State).updateBlock, turn.Structural)
	turn.OnMessage(k, (*State).refreshRefusals, turn.Structural)
	turn.OnMessage(k, (*State).countFirstMessage, turn.Structural)
	turn.OnMessage(k, (*State).postDeparture)
	registerVoice(k)
	turn.OnMessage(k, (*State).checkClipTarget)           // a clip is a video cut from the recording of a call
	turn.OnMessage(k, (*State).postClip, turn.WritesRows) // WritesRows: refused while too many rows wait to be stored
	refuseNamedThreads(k)
	turn.On(k, protocol.MessagePin, refuse[protocol.PinMessage](errPin))
	turn.On(k, protocol.MessageUnpin, refuse[protocol.UnpinMessage](errUnpin))
	turn.On(k, protocol.MessageDeleteByModerator, refuse[protocol.RemoveMessage](errModerate))
	turn.On(k, protocol.ReactionClear, refuse[protocol.ClearReactions](errModerate))
	return k
}

// start also posts the changes of members whose messages an earlier activation has failed to store.
func (s *State) start(t turn.Turn) turn.Outcome {
	out := s.conversation.Start(t)
	if s.group == nil {
		return out
	}
	return s.conversation.PostMemberChanges(t, s.group.Unposted, out)
}

func load(ctx context.Context, env *turn.Env, t turn.Turn) (*State, error) {
	id, err := protocol.ParseID[protocol.AnyID](t.Self.ID)
	if err != nil {
		return nil, err
	}
	group, messages, err := env.DB.GroupLog(ctx, protocol.GroupID(id), conversation.LoadScope(t.Now)) // newest messages only
	if err != nil {
		return nil, err
	}
	call := conversation.Call{VoiceRoom: id, MayBeRunning: group != nil && group.HasCall}
	s := &State{id: protocol.GroupID(id), db: env.DB, group: group, call: call, refusalsReadAt: t.Now}
	s.conversation = conversation.New(env, t, protocol.InGroup(s.id), s /* as conversation.Rules */, messages)
	return s, nil
}
