package discordapi

import (
	"fmt"
	"slices"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/names"
)

// storeFileDetails stores what the JSON of a form says about r.files. The upload can't do that,
// because libraries may send the JSON after the files.
func (r *request) storeFileDetails(payload string) error {
	described := describedFiles(payload)
	for n, file := range r.files {
		i := slices.IndexFunc(described, func(a discord.AttachmentRequest) bool { return a.ID == discord.Snowflake(n) })
		if i < 0 {
			continue
		}
		details, err := detailsOf(&described[i])
		if err == nil && details != (protocol.FileDetails{}) {
			err = r.x.SetFileDetails(file, details)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// detailsOf cuts a long description, because programs for earlier releases may send any.
func detailsOf(a *discord.AttachmentRequest) (d protocol.FileDetails, err error) {
	d.Description = names.Clean(fmt.Sprintf("%.*s", protocol.MaxFileDescription, a.Description))
	d.IsSpoiler = a.AsksForSpoiler()
	if a.Waveform == "" {
		return d, nil
	}
	if d.Memo, err = protocol.ParseMemo(1000*a.DurationSecs, a.Waveform); err != nil {
		return d, discord.Invalid("attachments", "A voice message needs duration_secs of up to 86400, and a waveform of up to 256 bytes in base64.")
	}
	return d, nil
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
	_ = discord.Unmarshal([]byte(payload), &body) // the route reports malformed JSON
	return slices.Concat(body.Attachments, body.Answer.Attachments, body.Post.Attachments)
}
