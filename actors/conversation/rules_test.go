package conversation

import (
	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/rules/automod"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

var errDeleted = protocol.NotFound(protocol.ReasonNotFound, "Nothing here")

// testRules implements Rules with values that tests set.
type testRules struct {
	hasBots   bool
	readOnly  bool
	deleted   bool
	actions   map[protocol.UserID]protocol.ActionSet
	timeout   map[protocol.UserID]protocol.Instant   // when the moderation timeout of a user ends
	withheld  map[protocol.UserID]protocol.ActionSet // of ATTACH_FILES and MENTION_EVERYONE, which all other users have
	slowmode  int                                    // seconds
	community protocol.CommunityID
	forum     *protocol.Forum
}

func newTestRules() *testRules {
	return &testRules{actions: map[protocol.UserID]protocol.ActionSet{}, timeout: map[protocol.UserID]protocol.Instant{}}
}

func (r *testRules) allow(u protocol.UserID, actions ...protocol.Action) {
	r.actions[u] = protocol.NewActionSet(actions...)
}

func (r *testRules) CheckExists() error {
	if r.deleted {
		return errDeleted
	}
	return nil
}

func (r *testRules) RenewAccess(turn.Turn) turn.Verdict { return turn.Verdict{} }

func (r *testRules) CheckStillAllowed(c protocol.Caller, needs protocol.Action) error {
	actions, known := r.actions[c.UserID]
	switch {
	case c.Owner:
		return r.CheckExists()
	case r.deleted, known && !actions.Has(needs):
		return protocol.ErrForbidden
	case !known:
		return protocol.ErrUnavailable
	}
	return nil
}

func (r *testRules) CheckOperation(protocol.Caller, *protocol.Operation) error {
	if r.readOnly {
		return protocol.ErrForbidden
	}
	return nil
}

func (r *testRules) CheckAttach(c protocol.Caller) error {
	if r.withheld[c.UserID].Has(protocol.ActionAttachFiles) {
		return protocol.ErrForbidden
	}
	return nil
}

func (r *testRules) MayMention(c protocol.Caller, span *protocol.Span) bool {
	return rules.MayMention(span, protocol.EveryAction().Without(r.withheld[c.UserID]), nil)
}

func (r *testRules) SlowsThreads() bool { return false }

func (r *testRules) CheckSend(t turn.Turn, lastSent protocol.Instant) error {
	if err := r.CheckChange(t); err != nil {
		return err
	}
	if rules.ExemptFromSlowmode(t.Caller.Owner, r.actions[t.Caller.UserID]) {
		return nil
	}
	return rules.CheckSlowmode(r.slowmode, lastSent, t.Now)
}

func (r *testRules) CheckChange(t turn.Turn) error {
	return rules.CheckTimeout(r.timeout[t.Caller.UserID], t.Now)
}

func (r *testRules) ActionsOf(c protocol.Caller) protocol.ActionSet {
	if c.Owner {
		return protocol.EveryAction()
	}
	return r.actions[c.UserID]
}

func (r *testRules) Forum() *protocol.Forum { return r.forum }

func (r *testRules) FollowsAccess() bool { return true }

func (r *testRules) HasBots() bool { return r.hasBots }

func (r *testRules) IsWatched(turn.Turn) bool { return false }

func (r *testRules) IsScreened() bool { return false }

func (r *testRules) Screen(protocol.Caller) (automod.Screen, error) { return automod.Screen{}, nil }

func (r *testRules) Members() []protocol.UserID { return nil }

func (r *testRules) Community() protocol.CommunityID { return r.community }

// stateWithoutDB returns a channel for turns that need no database.
func stateWithoutDB() *State {
	st := storage{pageCache: new(persistence.DB).NewCachedPages()}
	s := newState(protocol.InChannel(protocol.ChannelID{1}), newTestRules(), &persistence.Log{}, st)
	s.listeners = &persistence.ChannelListeners{}
	s.listenersUntil = 1 << 50
	s.listeners.Found.Store(&persistence.Listeners{})
	return s
}

func (r *testRules) MemberOf(protocol.UserID) *protocol.SenderMember { return nil }
