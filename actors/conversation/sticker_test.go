package conversation

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

func TestStickers(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t)
	channel, group, ada := env.newChannel(t), env.newGroup(t), env.users[0]
	wave, unknown := protocol.NewID[protocol.StickerID](), protocol.NewID[protocol.StickerID]()
	channel.state.storage.ask = func(_ context.Context, _, _ string, msg any) (any, error) {
		known := &protocol.KnownEmoji{}
		for _, id := range msg.(*protocol.AskEmoji).Stickers {
			if id == wave {
				known.Stickers = append(known.Stickers, protocol.Sticker{ID: &id, Name: "Wave"})
			}
		}
		return known, nil
	}
	send := func(in *testConversation, text string, stickers ...protocol.StickerID) (protocol.MessageID, error) {
		req := in.sendRequest(text)
		req.StickerIDs = stickers
		_, err := do(in, (*State).sendMessage, by(ada), req)
		return req.ID, err
	}
	// expect checks the text that clients without stickers show.
	expect := func(in *testConversation, id protocol.MessageID, want string) {
		t.Helper()
		m := in.storedMessage(id)
		var text strings.Builder
		for _, span := range m.Spans {
			text.WriteString(*span.Text)
		}
		if text.String() != want || m.Extra.FallbackSpans != 1 || *m.Extra.Stickers[0].ID != wave || len(m.Attachments) > 0 {
			t.Errorf("got %s, want the text %q", encode(m), want)
		}
	}

	alone, errAlone := send(channel, "", wave)
	withText, errWithText := send(channel, "hi", wave, wave)
	reply := protocol.SendThreadReply{ID: newMessageID(), ParentMessageID: alone, StickerIDs: []protocol.StickerID{wave}}
	_, errReply := do(channel, (*State).sendReply, by(ada), reply)
	if err := errors.Join(errAlone, errWithText, errReply); err != nil {
		t.Fatal(err)
	}
	expect(channel, alone, "Sticker: Wave")
	expect(channel, reply.ID, "Sticker: Wave")
	expect(channel, withText, "hi\nSticker: Wave\nSticker: Wave")
	channel.mustEdit(channel.storedMessage(withText), "bye")
	expect(channel, withText, "bye\nSticker: Wave\nSticker: Wave")
	expect(group, group.forward(ada, channel.storedMessage(alone)).ID, "Sticker: Wave\nForwarded")

	if _, err := send(channel, "hi", wave, unknown); !protocol.HasReason(err, protocol.ReasonStickerNotUsable) {
		t.Errorf("an unknown sticker: %v", err)
	}
	if _, err := send(group, "hi", wave); !protocol.HasReason(err, protocol.ReasonStickerNotUsable) {
		t.Errorf("a sticker in a DM: %v", err)
	}
}
