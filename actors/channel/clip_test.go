package channel

import (
	"errors"
	"testing"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// errorText returns the text of an error that clients may see, or "" for other errors and nil.
func errorText(err error) string {
	if shown, ok := errors.AsType[*protocol.Error](err); ok {
		return shown.Message
	}
	return ""
}

func TestClipTarget(t *testing.T) {
	alice := protocol.UserID{2}
	write := protocol.NewActionSet(protocol.ActionReadMessage, protocol.ActionCreateMessage).WithSplits()
	for name, c := range map[string]struct {
		access  protocol.Access
		private bool
		missing bool
		owner   bool // of the instance
		want    error
	}{
		"member":                            {access: protocol.Access{Member: true, Actions: write}},
		"private channel, invited":          {access: protocol.Access{Member: true, Actions: write}, private: true},
		"private channel, not invited":      {access: protocol.Access{Member: true}, private: true, want: protocol.ErrClipPrivate},
		"not a member":                      {want: protocol.ErrClipNotMember},
		"private channel, not a member":     {private: true, want: protocol.ErrClipNotMember},
		"may only read":                     {access: protocol.Access{Member: true, Actions: protocol.NewActionSet(protocol.ActionReadMessage)}, want: protocol.ErrForbidden},
		"moderation timeout":                {access: protocol.Access{Member: true, Actions: write, TimeoutUntil: 20_000}, want: &protocol.Error{Code: protocol.CodeTimedOut}},
		"missing channel":                   {access: protocol.Access{Member: true, Actions: write}, missing: true, want: protocol.ErrNoClipChannel},
		"missing channel, owner":            {missing: true, owner: true, want: protocol.ErrNoClipChannel},
		"owner, not a member":               {owner: true, want: protocol.ErrClipNotMember},
		"owner and member":                  {access: protocol.Access{Member: true, TimeoutUntil: 20_000}, owner: true},
		"owner and member, private channel": {access: protocol.Access{Member: true}, private: true, owner: true},
	} {
		s := newStateWithoutDB(protocol.ChannelSettings{Private: c.private, NotFound: c.missing})
		a := c.access
		s.access.put(10_000, alice, &a)
		out, err := s.checkClipTarget(turn.Turn{Now: 10_000}, &protocol.CheckClipTarget{User: alice, Owner: c.owner})
		if (err == nil) != (c.want == nil) || err != nil && (!errors.Is(err, c.want) || len(out.Asks) > 0) {
			t.Errorf("%s: %v", name, err)
		}
		text := errorText(c.want)
		if text == "" { // no error, or the one of a timeout, whose text contains a time
			continue
		}
		if errorText(err) != text {
			t.Errorf("%s: %v", name, err)
		}
		if _, err := s.postClip(turn.Turn{Now: 10_000}, &protocol.PostClip{User: alice, Owner: c.owner}); errorText(err) != text {
			t.Errorf("%s: post %v", name, err)
		}
	}
}

// The channel asks the community about an unknown user, and again when the answer is out of date.
func TestClipTargetOfUnknownUser(t *testing.T) {
	alice := protocol.UserID{2}
	s := newStateWithoutDB(protocol.ChannelSettings{Community: protocol.CommunityID{3}})
	out, err := s.checkClipTarget(turn.Turn{}, &protocol.CheckClipTarget{User: alice})
	if err != nil || len(out.Asks) != 1 || *out.Asks[0].Msg.(*protocol.AskAccess) != (protocol.AskAccess{Channel: s.id, User: alice}) {
		t.Fatalf("%+v, %v", out, err)
	}
	if _, err := out.OnAnswers(turn.Turn{}, []turn.Answer{{Err: protocol.ErrUnavailable}}); !errors.Is(err, protocol.ErrUnavailable) {
		t.Errorf("no answer: %v", err)
	}
	s.access.minVersion = 5
	a := &protocol.Access{User: alice, Member: true, Actions: protocol.NewActionSet(protocol.ActionCreateMessage).WithSplits(), Version: 4}
	again, err := out.OnAnswers(turn.Turn{}, []turn.Answer{{Reply: a}})
	if err != nil || len(again.Asks) != 1 {
		t.Fatalf("answer that is out of date: %+v, %v", again, err)
	}
	a.Version = 5
	if done, err := again.OnAnswers(turn.Turn{}, []turn.Answer{{Reply: a}}); err != nil || len(done.Asks) != 0 {
		t.Errorf("%+v, %v", done, err)
	}
	deleted := newStateWithoutDB(protocol.ChannelSettings{})
	out, _ = deleted.checkClipTarget(turn.Turn{}, &protocol.CheckClipTarget{User: alice})
	if _, err := out.OnAnswers(turn.Turn{}, []turn.Answer{{Reply: &protocol.Access{Settings: protocol.ChannelSettings{NotFound: true}}}}); !errors.Is(err, protocol.ErrNoClipChannel) {
		t.Errorf("the community does not know the channel: %v", err)
	}
}

func TestPostClip(t *testing.T) {
	t.Parallel()
	n := startNode(t)
	channel := n.newChannel()
	alice := n.members[0]
	file := protocol.NewID[protocol.FileID]()
	clip := persistence.NewClip{
		ID: protocol.NewID[protocol.AnyID](), User: alice, Channel: channel, Seconds: 10, File: file, Filename: "replay.mp4",
		Size: 10, Checksum: "c", Storage: protocol.StorageLocal, Path: file.String(), At: 1_700_000_000_000,
	}
	if err := n.db.InsertClip(t.Context(), clip); err != nil {
		t.Fatal(err)
	}
	if reply, err := n.ask(channel, &protocol.CheckClipTarget{User: alice}); err != nil {
		t.Errorf("check: %+v, %v", reply, err)
	}
	if _, err := n.ask(channel, &protocol.CheckClipTarget{User: n.outsider}); errorText(err) != protocol.ErrClipNotMember.Message {
		t.Errorf("outsider: %v", err)
	}
	id := newMessageID()
	for range 2 { // the repetition posts nothing
		reply, err := n.ask(channel, &protocol.PostClip{User: alice, Clip: clip.ID, Message: id})
		if posted, ok := reply.(*protocol.ClipPosted); err != nil || !ok || posted.Message != id {
			t.Fatalf("post: %+v, %v", reply, err)
		}
	}
	if f := n.expectEvent("newMessage"); f.Seq != 1 {
		t.Errorf("event %+v", f)
	}
	if m, err := n.db.Message(t.Context(), id); err != nil || len(m.Attachments) != 1 || *m.SearchText != "replay clip - 10s (1mb)" {
		t.Errorf("stored %+v, %v", m, err)
	}
	if _, err := n.ask(channel, &protocol.PostClip{User: n.members[1], Clip: clip.ID, Message: id}); errorText(err) != protocol.ErrNoClip.Message {
		t.Errorf("clip of another user: %v", err)
	}
}
