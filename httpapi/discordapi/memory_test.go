package discordapi

import (
	"reflect"
	"testing"

	"github.com/rookery-chat/rookery/protocol/boundedjson/boundedjsontest"
	"github.com/rookery-chat/rookery/protocol/discord"
)

func TestFilledListsTakeLittleMemory(t *testing.T) {
	type message struct {
		discord.WebhookMessageRequest
		Components []discord.Component `json:"components"` // are decoded in a second step
	}
	boundedjsontest.FillLists(t, reflect.TypeFor[message](), func(body []byte) {
		describedFiles(string(body))
		if req := new(discord.WebhookMessageRequest); decode(body, req) == nil {
			_, _ = req.ActionRows()
		}
	})
	boundedjsontest.FillLists(t, reflect.TypeFor[[]discord.Command](), func(body []byte) { _ = decode(body, new([]discord.Command)) })
}
