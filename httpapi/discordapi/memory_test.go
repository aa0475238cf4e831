package discordapi

import (
	"reflect"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol/boundedjson/boundedjsontest"
	"github.com/rookery-chat/rookery/protocol/discord"
)

func TestFilledListsTakeLittleMemory(t *testing.T) {
	testenv.Part(t, "packages")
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

func TestLayoutCopiesItsTextOnce(t *testing.T) {
	for separators, isAllowed := range map[int]bool{499: true, 500: false} {
		var req discord.MessageRequest
		body := `{"components":[{"type":10,"content":"` + strings.Repeat("x", 900_000) + `"}` + strings.Repeat(`,{"type":14}`, separators) + "]}"
		err := decode([]byte(body), &req)
		if err != nil {
			t.Fatal(err)
		}
		if allocated := boundedjsontest.AllocatedBy(func() { _, err = req.ActionRows() }); allocated > 5*uint64(len(body)) || (err == nil) != isAllowed {
			t.Errorf("%d separators allocate %d bytes: %v", separators, allocated, err)
		}
	}
}
