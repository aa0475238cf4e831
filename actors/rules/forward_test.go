package rules_test

import (
	"testing"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
)

func TestWhatCannotBeForwarded(t *testing.T) {
	t.Parallel()
	for name, extra := range map[string]*protocol.MessageExtra{
		"a poll":             {Poll: &protocol.Poll{}},
		"an announcement":    {Announces: protocol.AnnouncesJoin},
		"a cleared forward":  {Forwarded: &protocol.Forwarded{Deleted: true}},
		"an emptied message": {Thread: &protocol.NamedThread{Emptied: true}},
	} {
		if _, _, err := rules.ForwardOf(&protocol.Message{Extra: extra}); err == nil {
			t.Errorf("%s can be forwarded", name)
		}
	}
}

func TestForwardLeavesOutAuthorAndPlace(t *testing.T) {
	t.Parallel()
	id := new(protocol.NewID[protocol.AnyID]())
	original := &protocol.Message{
		Spans: []protocol.Span{
			{Type: protocol.SpanPlaintext, Text: new("hi"), Bold: true},
			{Type: protocol.SpanSpecial, SpecialKind: new("here")},
			{Type: protocol.SpanAlias, Text: new("@crew"), AliasID: id},
			{Type: protocol.SpanCommunity, Text: new("#plans"), CommunityID: id},
			{Type: protocol.SpanPlaintext, Text: new("\n— Ada")},
		},
		Extra: &protocol.MessageExtra{
			Name: "Ada", Bot: true, FallbackSpans: 1, Thread: &protocol.NamedThread{Name: "Title"},
			Embeds: []protocol.Embed{{Title: "card"}, {Link: "https://example.org"}}, RemovedPreviews: []string{"https://example.com"},
		},
	}
	spans, extra, err := rules.ForwardOf(original)
	if err != nil {
		t.Fatal(err)
	}
	var got string
	for _, s := range spans {
		got += s.Type + ":" + *s.Text + " "
	}
	if want := "PLAINTEXT:hi PLAINTEXT:@here PLAINTEXT:@crew COMMUNITY_MENTION:#private-channel "; got != want || !spans[0].Bold {
		t.Errorf("the spans are %q, want %q with their flags", got, want)
	}
	if extra.Name != "" || extra.Bot || extra.Thread != nil || len(extra.Embeds) != 1 || extra.Forwarded.From != "" {
		t.Errorf("the extra is %+v", extra)
	}
	if extra.Forwarded.Title != "Title" || len(extra.RemovedPreviews) != 1 {
		t.Errorf("the forward has the title %q and the removed previews %q", extra.Forwarded.Title, extra.RemovedPreviews)
	}
}
