package protocol

import (
	"encoding/json"
	"testing"
)

func TestCountReactions(t *testing.T) {
	t.Parallel()
	text := `"userIds":["` // must not be mistaken for a list of users
	m := Message{SearchText: &text, Spans: []Span{}, Attachments: []Attachment{}, Reactions: []Reaction{
		{Emoji: "a", UserIDs: []UserID{NewID[UserID]()}}, {Emoji: "b"},
	}}
	for range 25 {
		m.Reactions[1].UserIDs = append(m.Reactions[1].UserIDs, NewID[UserID]())
	}
	for _, me := range []UserID{{}, m.Reactions[1].UserIDs[20], NewID[UserID]()} {
		var got Message
		if err := json.Unmarshal(CountReactions(m.AppendJSON(nil), me), &got); err != nil {
			t.Fatal(err)
		}
		a, b := got.Reactions[0], got.Reactions[1]
		if a.Count != 1 || a.UserIDs[0] != m.Reactions[0].UserIDs[0] || a.Me || *got.SearchText != text {
			t.Errorf("a: %+v, text %q", a, *got.SearchText)
		}
		if b.Count != 25 || len(b.UserIDs) != NamedReactions || b.UserIDs[9] != m.Reactions[1].UserIDs[9] || b.Me != (me == m.Reactions[1].UserIDs[20]) {
			t.Errorf("b: %+v", b)
		}
	}
	plain, err := json.Marshal(BannedRaiders{UserIDs: m.Reactions[1].UserIDs})
	if err != nil {
		t.Fatal(err)
	}
	if string(CountReactions(plain, UserID{})) != string(plain) {
		t.Error("CountReactions changed a text without reactions")
	}
}
