package community

import (
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// askAccess asks what a user may do in a channel, as the actor of the channel does.
func (w *world) askAccess(c protocol.ChannelID, target protocol.Caller) *protocol.Access {
	w.t.Helper()
	r := w.run(w.s.answerAccess(w.turn(protocol.Caller{}), &protocol.AskAccess{Channel: c, User: target.UserID}))
	return r.reply.(*protocol.Access)
}

func TestAccess(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	member, outsider := w.newMember(admin, "mia"), w.newUser("otto")
	general := w.s.channels[0].ID

	a := w.askAccess(general, member)
	if a.Actions != memberActions || !a.Member || a.Settings.NotFound || a.Settings.Community != w.s.id || a.Version != w.s.accessVersion {
		t.Errorf("member: %+v", a)
	}
	if a := w.askAccess(general, outsider); !a.Actions.IsEmpty() || a.Member {
		t.Errorf("outsider: %+v", a)
	}
	if a := w.askAccess(newChannelID(), member); !a.Settings.NotFound || !a.Actions.IsEmpty() {
		t.Errorf("unknown channel: %+v", a)
	}

	t.Run("timeout", func(t *testing.T) {
		until := w.now + 100_000
		w.exec(`INSERT INTO community_timeout (id, community_id, user_id, expires_at) VALUES (gen_random_uuid(), $1, $2, $3)`, w.s.id, member.UserID, until)
		w.reload()
		if a := w.askAccess(general, member); a.TimeoutUntil != until {
			t.Errorf("timeout until %v, want %v", a.TimeoutUntil, until)
		}
		if a := w.s.access(until, &protocol.AskAccess{Channel: general, User: member.UserID}); a.TimeoutUntil != 0 {
			t.Errorf("an expired timeout holds: %+v", a)
		}
	})
}

func TestInvalidateAccess(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	member := w.newMember(admin, "mia")
	first, second := w.s.channels[0].ID, w.newChannel(admin, "news", protocol.ChannelText, public).ID
	w.askAccess(first, member)
	w.askAccess(second, member)
	before := w.s.accessVersion

	w.exec(`UPDATE role SET actions = '{READ_CHANNEL}' WHERE community_id = $1 AND name = 'Member'`, w.s.id)
	r := w.reload()
	if r.err != nil || len(r.asks) != 2 {
		t.Fatalf("result = %+v", r)
	}
	for _, q := range r.asks {
		m := q.Msg.(*protocol.AccessChanged)
		if q.Kind != protocol.KindChannel || m.Users != nil || m.Version <= before || m.Deleted {
			t.Errorf("ask = %+v %+v", q, m)
		}
	}
	if a := w.askAccess(first, member); a.Actions != protocol.NewActionSet(protocol.ActionReadChannel) || a.Version <= before {
		t.Errorf("access = %+v", a)
	}

	t.Run("only channels that cached rights are asked", func(t *testing.T) {
		if r := w.reload(); len(r.asks) != 1 || r.asks[0].ID != first.String() {
			t.Errorf("asks = %+v", r.asks)
		}
		if r := w.reload(); len(r.asks) != 0 {
			t.Errorf("asks = %+v", r.asks)
		}
	})
	t.Run("never acknowledged", func(t *testing.T) {
		w.askAccess(second, member)
		w.answer = func(turn.Ask) turn.Answer { return turn.Answer{Err: protocol.ErrDeadline} }
		wantError(t, w.reload().err, errUnacknowledged)
		w.answer = nil
		if r := w.reload(); r.err != nil || len(r.asks) != 1 {
			t.Errorf("the channel is not included in the next invalidation: %+v", r)
		}
	})
	t.Run("channel asks for rights during the invalidation", func(t *testing.T) {
		w.askAccess(first, member)
		w.answer = func(turn.Ask) turn.Answer {
			w.s.cachingChannels[first] = w.s.accessVersion // it asked again at once
			return turn.Answer{Reply: &protocol.Done{}}
		}
		w.reload()
		w.answer = nil
		if r := w.reload(); len(r.asks) != 1 {
			t.Errorf("a channel that cached rights since was not asked: %+v", r)
		}
	})
	t.Run("channel deleted", func(t *testing.T) {
		w.askAccess(second, member)
		w.exec(`DELETE FROM channel WHERE id = $1`, second)
		if r := w.reload(); len(r.asks) != 1 || !r.asks[0].Msg.(*protocol.AccessChanged).Deleted {
			t.Errorf("asks = %+v", r.asks)
		}
	})
	t.Run("next activation", func(t *testing.T) {
		version := w.s.accessVersion
		w.activate(w.s.id)
		if w.s.accessVersion <= version {
			t.Errorf("version went back from %d to %d", version, w.s.accessVersion)
		}
		if r := w.reload(); len(r.asks) != len(w.s.channels) {
			t.Errorf("%d channels were asked, want all: any may have cached rights from the earlier activation", len(r.asks))
		}
	})
}

func TestRefusedUserJoins(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	otto := w.newUser("otto")
	w.askAccess(w.s.channels[0].ID, otto)
	r := w.add(admin, otto)
	if len(r.asks) != 2 || r.trace[1] != "AccessChanged" || r.trace[2] != "MemberJoined" {
		t.Fatalf("order = %v", r.trace)
	}
	if m := r.asks[0].Msg.(*protocol.AccessChanged); len(m.Users) != 1 || m.Users[0] != otto.UserID {
		t.Errorf("invalidated %+v", m)
	}
	if r := w.add(admin, w.newUser("new")); slices.Contains(r.trace, "AccessChanged") {
		t.Errorf("no channel has cached anything about a new user: %v", r.trace)
	}
}
