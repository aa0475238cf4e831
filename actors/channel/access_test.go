package channel

import (
	"errors"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// The channel asks the community about an unknown user and caches the answer, until AccessChanged invalidates
// it.
func TestAuthorize(t *testing.T) {
	alice := protocol.UserID{2}
	op := &protocol.MessageSend.Operation
	community := protocol.CommunityID{3}
	s := newStateWithoutDB(protocol.ChannelSettings{Community: community})
	if !s.authorize(turn.Turn{Caller: protocol.Caller{UserID: alice, Owner: true}}, op).Allowed {
		t.Error("an owner of the instance is refused")
	}
	byAlice := turn.Turn{Caller: by(alice)}
	v := s.authorize(byAlice, op)
	if v.Allowed || v.Ask == nil || v.Ask.ID != community.String() || *v.Ask.Msg.(*protocol.AskAccess) != (protocol.AskAccess{Channel: s.id, User: alice}) {
		t.Fatalf("unknown user: %+v", v)
	}
	answer := func(version int64) turn.Answer {
		return turn.Answer{Reply: &protocol.Access{
			User: alice, Actions: protocol.NewActionSet(protocol.ActionCreateMessage), Version: version, Settings: s.settings,
		}}
	}
	if _, err := s.accessChanged(turn.Turn{}, &protocol.AccessChanged{Users: []protocol.UserID{alice}, Version: 5}); err != nil {
		t.Fatal(err)
	}
	v.StoreAnswer(turn.Turn{}, answer(4))
	if s.authorize(byAlice, op).Ask == nil {
		t.Error("an answer that is out of date was used")
	}
	v.StoreAnswer(turn.Turn{}, answer(5))
	if got := s.authorize(byAlice, op); !got.Allowed || got.Ask != nil {
		t.Errorf("operation with permission: %+v", got)
	}
	if got := s.authorize(byAlice, &protocol.MessageList.Operation); got.Allowed || got.Ask != nil {
		t.Errorf("operation without permission: %+v", got)
	}
	for _, users := range [][]protocol.UserID{nil, {alice}} {
		v.StoreAnswer(turn.Turn{}, answer(9))
		if _, err := s.accessChanged(turn.Turn{}, &protocol.AccessChanged{Users: users, Version: 6}); err != nil {
			t.Fatal(err)
		}
		if s.authorize(byAlice, op).Ask == nil {
			t.Errorf("AccessChanged for %v did not invalidate the answer", users)
		}
	}
	v.StoreAnswer(turn.Turn{}, turn.Answer{Reply: &protocol.Done{}})
	if got := s.authorize(byAlice, op); got.Allowed || got.Ask != nil {
		t.Errorf("unknown answer: %+v", got)
	}
}

// The voice room asks which participants may stay, and permissions change while the channel asks the community.
// A participant must not be removed because of an answer that is out of date.
func TestCheckVoiceAsksAgain(t *testing.T) {
	alice, bob, carol := protocol.UserID{2}, protocol.UserID{3}, protocol.UserID{4}
	s := newStateWithoutDB(protocol.ChannelSettings{Community: protocol.CommunityID{3}, Voice: true})
	out, err := s.checkVoice(turn.Turn{}, &protocol.CheckVoice{Users: []protocol.UserID{alice, bob}})
	if err != nil || len(out.Asks) != 2 {
		t.Fatalf("%+v, %v", out, err)
	}
	if _, err := s.accessChanged(turn.Turn{}, &protocol.AccessChanged{Users: []protocol.UserID{carol}, Version: 5}); err != nil {
		t.Fatal(err)
	}
	answers := func(version int64) []turn.Answer {
		return []turn.Answer{
			{Reply: &protocol.Access{User: alice, Actions: protocol.NewActionSet(protocol.ActionJoinChannel).WithSplits(), Version: version, Settings: s.settings}},
			{Reply: &protocol.Access{User: bob, Version: version, Settings: s.settings}},
		}
	}
	again, err := out.OnAnswers(turn.Turn{}, answers(4))
	if err != nil || again.Reply != nil || len(again.Asks) != 2 {
		t.Fatalf("answers that are out of date: %+v, %v", again, err)
	}
	done, err := again.OnAnswers(turn.Turn{}, answers(5))
	if err != nil || len(done.Asks) != 0 {
		t.Fatalf("%+v, %v", done, err)
	}
	if got := done.Reply.(*protocol.VoiceAllowed).Users; !slices.Equal(got, []protocol.UserID{alice}) {
		t.Errorf("%v may stay, want alice", got)
	}
}

// A refusal expires, because a community that was loaded again does not notify this channel when the user
// joins.
func TestRefusalExpires(t *testing.T) {
	alice := protocol.UserID{2}
	op := &protocol.MessageList.Operation
	s := newStateWithoutDB(protocol.ChannelSettings{})
	at := func(now protocol.Instant) turn.Turn { return turn.Turn{Now: now, Caller: by(alice)} }
	s.authorize(at(1000), op).StoreAnswer(at(1000), turn.Answer{Reply: &protocol.Access{User: alice}})
	if v := s.authorize(at(1000+refusalExpiryMillis-1), op); v.Allowed || v.Ask != nil {
		t.Errorf("before the expiry: %+v", v)
	}
	v := s.authorize(at(1000+refusalExpiryMillis), op)
	if v.Allowed || v.Ask == nil {
		t.Fatalf("after the expiry: %+v", v)
	}
	joined := &protocol.Access{User: alice, Member: true, Actions: protocol.NewActionSet(op.Permission)}
	v.StoreAnswer(at(1000+refusalExpiryMillis), turn.Answer{Reply: joined})
	if v := s.authorize(at(1000+100*refusalExpiryMillis), op); !v.Allowed || v.Ask != nil {
		t.Errorf("the permissions of a member expired: %+v", v)
	}
}

func TestMissingChannel(t *testing.T) {
	alice := protocol.UserID{2}
	deleted := newStateWithoutDB(protocol.ChannelSettings{})
	if _, err := deleted.accessChanged(turn.Turn{}, &protocol.AccessChanged{Deleted: true}); err != nil {
		t.Fatal(err)
	}
	unknown := newStateWithoutDB(protocol.ChannelSettings{})
	unknown.storeAccess(turn.Turn{}, alice, &protocol.Access{Settings: protocol.ChannelSettings{NotFound: true}})
	for name, s := range map[string]*State{
		"never existed": newStateWithoutDB(protocol.ChannelSettings{NotFound: true}), "deleted": deleted, "unknown to its community": unknown,
	} {
		op := &protocol.MessageList.Operation
		if v := s.authorize(turn.Turn{Caller: by(alice)}, op); v.Allowed || v.Ask != nil {
			t.Errorf("%s: %+v", name, v)
		}
		lease := turn.Turn{Caller: protocol.Caller{UserID: alice, Owner: true}}
		if !s.authorize(lease, op).Allowed {
			t.Errorf("%s: an owner of the instance gets \"forbidden\" instead of \"not found\"", name)
		}
		if err := s.CheckExists(); !errors.Is(err, errNoChannel) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestAccessCacheIsLimited(t *testing.T) {
	s := newStateWithoutDB(protocol.ChannelSettings{})
	for i := range maxCachedAccess + 100 {
		s.storeAccess(turn.Turn{}, protocol.UserID{byte(i), byte(i >> 8)}, &protocol.Access{})
	}
	if len(s.access.users) > maxCachedAccess {
		t.Errorf("%d users", len(s.access.users))
	}
}

func TestCheckStillAllowed(t *testing.T) {
	alice := protocol.UserID{2}
	s := newStateWithoutDB(protocol.ChannelSettings{})
	needs := protocol.ActionReadMessage
	if err := s.CheckStillAllowed(by(alice), needs); !errors.Is(err, protocol.ErrUnavailable) {
		t.Errorf("permissions unknown: %v", err)
	}
	s.storeAccess(turn.Turn{}, alice, &protocol.Access{Actions: protocol.NewActionSet(needs)})
	if err := s.CheckStillAllowed(by(alice), needs); err != nil {
		t.Error(err)
	}
	if err := s.CheckStillAllowed(by(alice), protocol.ActionCreateMessage); !errors.Is(err, protocol.ErrForbidden) {
		t.Errorf("another permission: %v", err)
	}
	s.markDeleted()
	if err := s.CheckStillAllowed(by(alice), needs); !errors.Is(err, protocol.ErrForbidden) {
		t.Errorf("deleted channel: %v", err)
	}
	if err := s.CheckStillAllowed(protocol.Caller{UserID: alice, Owner: true}, needs); !errors.Is(err, errNoChannel) {
		t.Errorf("deleted channel, owner of the instance: %v", err)
	}
}

func TestCheckOperation(t *testing.T) {
	const read, send, reply = protocol.ActionReadMessage, protocol.ActionCreateMessage, protocol.ActionReplyInThreads
	alice, set := protocol.UserID{2}, protocol.NewActionSet
	for name, c := range map[string]struct {
		has, denied        protocol.ActionSet
		mayEdit, mayCreate bool
	}{
		"only sends":       {set(read, send), set(reply), true, true},
		"only replies":     {set(read, reply), set(send), true, true},
		"no role to write": {set(read), set(), true, false},
		"read-only":        {set(read), set(send, reply), false, false},
	} {
		s := newStateWithoutDB(protocol.ChannelSettings{})
		s.storeAccess(turn.Turn{}, alice, &protocol.Access{Actions: c.has, Denied: c.denied})
		for op, want := range map[*protocol.Operation]bool{
			&protocol.MessageEdit.Operation: c.mayEdit, &protocol.AttachmentAdd.Operation: c.mayEdit,
			&protocol.ThreadUpdate.Operation: c.mayCreate, &protocol.FileForMessage.Operation: c.mayCreate,
		} {
			if err := s.CheckOperation(by(alice), op); (err == nil) != want {
				t.Errorf("%s, %s: %v", name, op.Name, err)
			}
		}
	}
}

func TestTimeoutAndSlowMode(t *testing.T) {
	alice := protocol.UserID{2}
	for name, c := range map[string]struct {
		slowmode  int // seconds
		access    protocol.Access
		owner     bool // of the instance
		lastSent  protocol.Instant
		canChange bool
		canSend   bool
	}{
		"no limits":      {canChange: true, canSend: true, lastSent: 9000},
		"timeout":        {access: protocol.Access{TimeoutUntil: 10_500}},
		"timeout over":   {access: protocol.Access{TimeoutUntil: 9500}, canChange: true, canSend: true},
		"owner":          {access: protocol.Access{TimeoutUntil: 10_500}, owner: true, slowmode: 10, lastSent: 9000, canChange: true, canSend: true},
		"slow mode":      {slowmode: 10, lastSent: 9000, canChange: true},
		"first message":  {slowmode: 10, canChange: true, canSend: true},
		"slow mode over": {slowmode: 1, lastSent: 9000, canChange: true, canSend: true},
		"moderator": {slowmode: 10, lastSent: 9000, canChange: true, canSend: true,
			access: protocol.Access{Actions: protocol.NewActionSet(protocol.ActionDeleteAnyMessage)}},
	} {
		s := newStateWithoutDB(protocol.ChannelSettings{})
		a := c.access
		a.Settings.Slowmode = c.slowmode
		s.storeAccess(turn.Turn{Now: 10_000}, alice, &a)
		at := turn.Turn{Now: 10_000, Caller: protocol.Caller{UserID: alice, Owner: c.owner}}
		if err := s.CheckChange(at); (err == nil) != c.canChange || err != nil && !errors.Is(err, &protocol.Error{Code: protocol.CodeTimedOut}) {
			t.Errorf("%s: change %v", name, err)
		}
		if err := s.CheckSend(at, c.lastSent); (err == nil) != c.canSend {
			t.Errorf("%s: send %v", name, err)
		}
	}
}

func TestLostAccessMustReachTheCall(t *testing.T) {
	var s State
	s.call.MayBeRunning = true
	for name, tt := range map[string]struct{ check, want error }{
		"the room has checked":      {},
		"the room can't be reached": {protocol.ErrUnavailable, protocol.ErrNotConfirmed},
	} {
		out, err := s.replyWhenEnforced(turn.Turn{})
		if err != nil || out.Reply != nil {
			t.Fatalf("%s: before the room answers, the reply is %v, %v", name, out.Reply, err)
		}
		if _, err := out.OnAnswers(turn.Turn{}, []turn.Answer{{Err: tt.check}}); !errors.Is(err, tt.want) {
			t.Errorf("%s: error = %v, want %v", name, err, tt.want)
		}
	}
}
