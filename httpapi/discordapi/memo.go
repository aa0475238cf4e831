package discordapi

import (
	"slices"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/boundedjson"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// storeMemos stores the durations and waveforms that the JSON of a form has for r.files. The upload can't do that,
// because libraries may send the JSON after the files.
func (r *request) storeMemos(payload string) error {
	described := describedFiles(payload)
	for n, file := range r.files {
		i := slices.IndexFunc(described, func(a discord.AttachmentRequest) bool { return a.ID == discord.Snowflake(n) })
		if i < 0 || described[i].Waveform == "" {
			continue
		}
		memo, err := protocol.ParseMemo(1000*described[i].DurationSecs, described[i].Waveform)
		if err != nil {
			return discord.Invalid("attachments", "A voice message needs duration_secs of up to 86400, and a waveform of up to 256 bytes in base64.")
		}
		if err := r.x.SetMemo(file, memo); err != nil {
			return err
		}
	}
	return nil
}

// describedFiles returns the attachments of a message, of the answer to an interaction, or of a new post.
func describedFiles(payload string) []discord.AttachmentRequest {
	type message struct {
		Attachments []discord.AttachmentRequest `json:"attachments"`
	}
	var body struct {
		message
		Answer message `json:"data"`
		Post   message `json:"message"`
	}
	_ = boundedjson.Unmarshal([]byte(payload), &body) // the route reports malformed JSON
	return slices.Concat(body.Attachments, body.Answer.Attachments, body.Post.Attachments)
}
