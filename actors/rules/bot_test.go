package rules

import (
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

func TestBotUsernames(t *testing.T) {
	for name, want := range map[string]string{
		"Star Board": "star-board-bot", "MusicBot": "musicbot", "Ada": "ada-bot", "鳥": "bot",
		strings.Repeat("a", 32): strings.Repeat("a", 20) + "-bot",
	} {
		got := BotUsernames(name, protocol.NewID[protocol.UserID]())
		if got[0] != want || !strings.HasPrefix(got[1], want+"-") || len(got[1]) > 32 {
			t.Errorf("%s: got %v, want %s first", name, got, want)
		}
	}
}

func TestWithRich(t *testing.T) {
	attached, other := protocol.NewID[protocol.FileID](), protocol.NewID[protocol.FileID]()
	embeds := func(list ...protocol.Embed) *[]protocol.Embed { return new(append([]protocol.Embed{}, list...)) }
	image := func(p protocol.EmbedPicture) protocol.RichContent {
		return protocol.RichContent{Embeds: embeds(protocol.Embed{Title: "T", Image: &p})}
	}
	shown := `{"embeds":[{"title":"T","image":{"fileId":"` + attached.String() + `"}}],"fallbackSpans":1}`
	titleOnly := `{"embeds":[{"title":"T"}],"fallbackSpans":1}`
	for _, c := range []struct {
		name    string
		before  *protocol.MessageExtra
		hasFile bool
		rich    protocol.RichContent
		want    string // the extra; empty: an error
	}{
		{name: "only an embed", rich: protocol.RichContent{Embeds: embeds(protocol.Embed{Title: "T"})}, want: titleOnly},
		{name: "only an empty embed", rich: protocol.RichContent{Embeds: embeds(protocol.Embed{Color: 1})}},
		{name: "a name is no content", before: &protocol.MessageExtra{Name: "CI"}},
		{name: "too many embeds", hasFile: true, rich: protocol.RichContent{Embeds: new(make([]protocol.Embed, protocol.MaxEmbeds+1))}},
		{name: "a forged preview", rich: protocol.RichContent{Embeds: embeds(protocol.Embed{Title: "T", Link: "https://a.example"})}},
		{name: "attachment by name", hasFile: true, rich: image(protocol.EmbedPicture{URL: "attachment://a.png"}), want: shown},
		{name: "attachment by ID", hasFile: true, rich: image(protocol.EmbedPicture{FileID: &attached}), want: shown},
		{name: "unknown attachment", hasFile: true, rich: image(protocol.EmbedPicture{URL: "attachment://b.png"}), want: titleOnly},
		{name: "another file", hasFile: true, rich: image(protocol.EmbedPicture{FileID: &other, MimeType: "image/png"}), want: titleOnly},
		{name: "a script as the URL", rich: image(protocol.EmbedPicture{URL: "javascript:alert(1)"}), want: titleOnly},
		{name: "an edit keeps embeds", before: &protocol.MessageExtra{Embeds: *embeds(protocol.Embed{Title: "T"}), OriginalText: "old"}, want: titleOnly},
		{name: "an edit removes an attachment", before: &protocol.MessageExtra{Embeds: *image(protocol.EmbedPicture{FileID: &attached}).Embeds}, want: titleOnly},
		{
			name: "an edit keeps previews", hasFile: true, rich: protocol.RichContent{Embeds: embeds()},
			before: &protocol.MessageExtra{Embeds: []protocol.Embed{{Title: "T"}, {Link: "https://a.example"}}},
			want:   `{"embeds":[{"link":"https://a.example"}]}`,
		},
	} {
		m := &protocol.Message{Extra: c.before}
		if c.hasFile {
			m.Attachments = []protocol.Attachment{{ID: attached, Filename: "a.png"}}
		}
		got := ""
		if err := WithRich(m, []protocol.Span{{Type: protocol.SpanPlaintext, Text: new("")}}, &c.rich); err == nil {
			got = string(m.Extra.AppendJSON(nil))
		}
		if got != c.want {
			t.Errorf("%s: got %s, want %s", c.name, got, c.want)
		}
	}
}

func TestAllowedMentions(t *testing.T) {
	user, role := protocol.NewID[protocol.UserID](), protocol.NewID[protocol.RoleID]()
	for want, allowed := range map[string]*protocol.AllowedMentions{
		"@u@r@here": nil,
		"":          {},
		"@u":        {UserIDs: []protocol.UserID{user}, RoleIDs: []protocol.RoleID{{1}}},
		"@r":        {UserIDs: []protocol.UserID{{1}}, RoleIDs: []protocol.RoleID{role}},
		"@u@r":      {AllUsers: true, AllRoles: true},
		"@here":     {Everyone: true},
	} {
		m := &protocol.Message{}
		err := WithRich(m, []protocol.Span{
			{Type: protocol.SpanUser, Text: new("@u"), UserID: &user},
			{Type: protocol.SpanRole, Text: new("@r"), RoleID: &role},
			{Type: protocol.SpanSpecial, Text: new("@here"), SpecialKind: new("here")},
		}, &protocol.RichContent{Mentions: allowed})
		var got strings.Builder
		for _, s := range m.Spans {
			if !s.IsText() {
				got.WriteString(*s.Text)
			}
		}
		if err != nil || got.String() != want || textOf(m.Spans) != "@u@r@here" {
			t.Errorf("%+v: the mentions are %q, want %q; error %v", allowed, got.String(), want, err)
		}
	}
}

func TestAdministratorGrantsModerator(t *testing.T) {
	t.Parallel()
	fromDialog := AdministratorActions().Without(protocol.NewActionSet(protocol.ActionDeleteMessage, protocol.ActionDeleteInvite))
	if err := CheckGrant(false, Grantable(fromDialog), DefaultCommunityRoles(0)[1].Actions); err != nil {
		t.Error(err)
	}
}
