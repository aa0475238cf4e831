package conversation

import (
	"testing"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// A message without mentions gets no NoticeRow while the filter is on. A user who wants notifications about all
// messages turns it off.
func TestNoticeFilter(t *testing.T) {
	t.Parallel()
	s := stateWithoutDB()
	s.noticeFilter = noticeFilter{}
	notified := 0
	s.storage.wakeNotice = func() { notified++ }
	now := protocol.Instant(1_000_000)
	hasNoticeRow := func(span protocol.SpanInput) bool {
		t.Helper()
		now++
		out, err := s.sendMessage(turn.Turn{Now: now, Caller: by(newUserID())},
			protocol.SendMessage{ID: newMessageID(), ChannelID: s.channel, Spans: []protocol.SpanInput{span}})
		if err != nil {
			t.Fatal(err)
		}
		for _, r := range out.Rows {
			if _, ok := r.(*persistence.NoticeRow); ok {
				out.OnStored()
				return true
			}
		}
		return false
	}
	text, kind, id := "x", protocol.SpecialHere, protocol.NewID[protocol.AnyID]().String()
	plain := protocol.SpanInput{Type: protocol.SpanPlaintext, Text: &text}
	const on, off = true, false
	expectFilter := func(isOn bool) {
		t.Helper()
		if hasNoticeRow(plain) == isOn {
			t.Errorf("the filter is on: %v, want %v", !isOn, isOn)
		}
		for _, span := range []protocol.SpanInput{
			{Type: protocol.SpanUser, UserID: &id}, {Type: protocol.SpanAlias, AliasID: &id}, {Type: protocol.SpanSpecial, SpecialKind: &kind},
		} {
			if !hasNoticeRow(span) {
				t.Errorf("%s has no NoticeRow", span.Type)
			}
		}
	}
	run := func(out turn.Outcome, err error) {
		t.Helper()
		if err != nil || out.Rows != nil {
			t.Errorf("%+v %v", out, err)
		}
	}
	expectFilter(off)
	run(s.turnOnNoticeFilter(turn.Turn{Now: now}, &protocol.OnlyMentionsNotify{}))
	expectFilter(on)
	run(s.setOverride(turn.Turn{Now: now}, protocol.SetChannelOverride{Level: protocol.LevelMentions}))
	expectFilter(on)
	run(s.setOverride(turn.Turn{Now: now}, protocol.SetChannelOverride{Level: protocol.LevelAll}))
	expectFilter(off)
	run(s.turnOnNoticeFilter(turn.Turn{Now: now}, &protocol.OnlyMentionsNotify{})) // too early: it may be older than the override
	expectFilter(off)
	now += 2 * noticeFilterPeriod
	run(s.turnOnNoticeFilter(turn.Turn{Now: now}, &protocol.OnlyMentionsNotify{}))
	expectFilter(on)
	now += 2 * noticeFilterPeriod
	expectFilter(off)
	run(s.turnOnNoticeFilter(turn.Turn{Now: now}, &protocol.OnlyMentionsNotify{}))
	run(s.turnOffNoticeFilter(turn.Turn{Now: now}, &protocol.AllMessagesMayNotify{}))
	expectFilter(off)
	if notified == 0 {
		t.Error("package notice was not woken")
	}
}

// The author's other devices get his receipt only for stored messages. The seq of a refused one may go to
// another message.
func TestLastReadOfRefusedMessage(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	conv.refuseNext = true
	if _, err := do(conv, (*State).sendMessage, by(env.users[0]), conv.sendRequest("refused")); err == nil || len(conv.messages) != 0 {
		t.Errorf("refused message: %v, messages to actors %+v", err, conv.messages)
	}
	conv.flush()
	if conv.send(env.users[0], "stored"); len(conv.messages) != 1 {
		t.Errorf("stored message: messages to actors %+v", conv.messages)
	}
}
