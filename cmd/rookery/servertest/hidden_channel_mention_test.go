package servertest

import (
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// No kind of mention has the name of a channel that some members can't see, whatever text the client sends.
func TestMentionHidesChannelName(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := &semaphore09{notificationTest: newNotificationTest(t, pgtest.URL(t))}
	private, denied := s.newChannel("secret-list", true), s.newChannel("secret-override", false)
	deny := protocol.Override{TargetType: protocol.TargetEveryone, Allow: []string{}, Deny: []string{"READ_CHANNEL"}}
	s.owner.call("PUT", "/api/channels/"+denied+"/overwrites", map[string]any{"preset": "CUSTOM", "overwrites": []any{deny}}, nil)
	for id, name := range map[string]string{s.general: "#general", private: "#secret-list", denied: "#secret-override"} {
		spans := []protocol.SpanInput{
			{Type: protocol.SpanCommunity, Text: &name, CommunityID: &id}, {Type: protocol.SpanChannel, Text: &name, ChannelID: &id},
		}
		var sent, edited protocol.Message
		s.owner.call("POST", "/api/messages", map[string]any{"channelId": s.general, "spans": spans, "attachments": []any{}}, &sent)
		s.owner.call("PATCH", "/api/messages/"+sent.ID.String(), map[string]any{"spans": spans[:1]}, &edited)
		want := name
		if strings.Contains(name, "secret") {
			want = protocol.PrivateChannelMention
		}
		for _, span := range []protocol.Span{sent.Spans[0], sent.Spans[1], edited.Spans[0]} {
			if *span.Text != want || span.CommunityID == nil && span.ChannelID == nil {
				t.Errorf("a mention of %s has the text %q: %+v", name, *span.Text, span)
			}
		}
	}
}
