package servertest

import (
	"bytes"
	"encoding/json"
	"mime/multipart"
	"net/http"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// silentMP3 is one frame of 208 bytes.
var silentMP3 = append([]byte{0xff, 0xfb, 0x50, 0xc4}, make([]byte, 204)...)

func (u *uploadTest) memoFields(durationMs, waveform string) map[string]any {
	return map[string]any{"resourceType": protocol.FileAttachment, "resourceId": u.scene.vars["own"], "durationMs": durationMs, "waveform": waveform}
}

func (u *uploadTest) testMemos(t *testing.T) {
	t.Helper()
	for _, tt := range []struct {
		name, durationMs, waveform string
		content                    []byte
		want                       *protocol.Error
	}{
		{"no duration", "", "AID/", silentMP3, protocol.ErrMemoDuration},
		{"a duration of 0", "0", "AID/", silentMP3, protocol.ErrMemoDuration},
		{"a duration that is no number", "NaN", "AID/", silentMP3, protocol.ErrMemoDuration},
		{"more than a day", "86400001", "AID/", silentMP3, protocol.ErrMemoDuration},
		{"no waveform", "1500", "", silentMP3, protocol.ErrMemoWaveform},
		{"a waveform that is no base64", "1500", `"}<b>`, silentMP3, protocol.ErrMemoWaveform},
		{"257 levels", "1500", strings.Repeat("A", 343), silentMP3, protocol.ErrMemoWaveform},
		{"the waveform of an image", "1500", "AID/", pixel, protocol.ErrMemoNotAudio},
	} {
		u.expectRefusal(t, tt.name, http.StatusBadRequest, tt.want.Message, func() answer {
			return u.uploader.try("a.mp3", "audio/mpeg", bytes.NewReader(tt.content), u.memoFields(tt.durationMs, tt.waveform))
		})
	}
	f := u.uploader.mustUpload("a.mp3", "audio/mpeg", silentMP3, u.memoFields("1500", "AID/"))
	if f.Memo == nil || *f.Memo != (protocol.Memo{DurationMs: 1500, Waveform: "AID/"}) {
		t.Errorf("the upload has the memo %v", f.Memo)
	}
	// Safari first asks for two bytes, and plays nothing unless it gets just those, with the type and the total size.
	for byteRange, size := range map[string]int64{"0-1": 2, "0-207": 208} {
		res := fetch(t, "GET", u.node.url()+"/api/file/"+f.ID.String(), u.scene.token, "Range: bytes="+byteRange)
		if h := res.Header; res.StatusCode != http.StatusPartialContent || res.ContentLength != size || h.Get("Content-Type") != "audio/mpeg" ||
			h.Get("Content-Range") != "bytes "+byteRange+"/208" || h.Get("Accept-Ranges") != "bytes" {
			t.Errorf("bytes %s: got %d with %v", byteRange, res.StatusCode, h)
		}
	}
}

// TestDiscordVoiceMessage has a bot send and forward a voice message, which native clients get too.
func TestDiscordVoiceMessage(t *testing.T) {
	testenv.Part(t, "bots")
	t.Parallel()
	b := newDiscordCaller(t, sharedStage(t))
	send := func(waveform string) response {
		var form bytes.Buffer
		parts := multipart.NewWriter(&form)
		part, _ := parts.CreateFormFile("files[0]", "voice-message.mp3")
		part.Write(silentMP3)
		parts.WriteField("payload_json", `{"flags":8192,"attachments":[{"id":0,"duration_secs":1.5,"waveform":"`+waveform+`"}]}`)
		parts.Close()
		return b.send("POST", "/channels/$general/messages", &form, "Content-Type: "+parts.FormDataContentType())
	}
	if res := send("?"); res.StatusCode != http.StatusBadRequest || !strings.Contains(res.body, "waveform") {
		t.Errorf("malformed waveform: got %d %s", res.StatusCode, res.body)
	}
	sent := discordReply[discord.Message](t, send("AID/"))
	forward := b.post("$general", `{"message_reference":{"type":1,"channel_id":"$general","message_id":"`+sent.ID.String()+`"}}`)
	for _, m := range []discord.MessageContent{sent.MessageContent, forward.Snapshots[0].Message} {
		if m.Flags != discord.FlagVoiceMessage || m.Attachments[0].Memo != (discord.Memo{DurationSecs: 1.5, Waveform: "AID/"}) {
			t.Errorf("got %+v, want a voice message", m)
		}
	}
	var page json.RawMessage
	b.asAdmin("GET", "/api/messages/channel/"+b.scene.vars["general"], nil, &page)
	if bytes.Count(page, []byte(`"memo":{"durationMs":1500,"waveform":"AID/"}`)) != 2 {
		t.Errorf("got %s, want the memo in the message and in its forward", page)
	}
}

func TestDiscordSpoilerWithAltText(t *testing.T) {
	testenv.Part(t, "bots")
	t.Parallel()
	b := newDiscordCaller(t, sharedStage(t))
	var form bytes.Buffer
	parts := multipart.NewWriter(&form)
	part, _ := parts.CreateFormFile("files[0]", "end.png")
	part.Write(pixel)
	parts.WriteField("payload_json", `{"attachments":[{"id":0,"is_spoiler":true,"description":"A \"dot\"\u0000"}]}`)
	parts.Close()
	sent := discordReply[discord.Message](t, b.send("POST", "/channels/$general/messages", &form, "Content-Type: "+parts.FormDataContentType()))
	if a := sent.Attachments[0]; a.Filename != "SPOILER_end.png" || a.Description != `A "dot"` {
		t.Errorf("got %+v", a)
	}
}
