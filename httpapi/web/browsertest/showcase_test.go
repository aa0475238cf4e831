package browsertest

import (
	_ "embed"
	"fmt"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

var (
	//go:embed testdata/showcase/scene.js
	showcaseScript string
	//go:embed testdata/showcase/hull.svg
	hullDrawing string
	//go:embed testdata/showcase/marsh.svg
	marshDrawing string
)

// spreadMessages moves the messages of each channel some minutes apart, and keeps their order.
const spreadMessages = `UPDATE message SET sent_at = sent_at - interval '7 minutes' * (
	SELECT count(*) FROM message later
	WHERE later.channel_id = message.channel_id AND later.parent_message_id IS NULL AND later.seq > message.seq)
	WHERE parent_message_id IS NULL`

// TestShowcase shows a lively channel on a laptop and a phone. "make pictures" puts its screenshots into the README.
func TestShowcase(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	club := server.NewVisitor(t, webtest.Desktop)
	club.SetUpInstance("bea", "Heron & Hull")
	channel := webtest.Eval[string](club,
		fmt.Sprintf("(%s)(%q, { hull: %q, marsh: %q })", showcaseScript, webtest.Password, hullDrawing, marshDrawing))
	server.Kill() // the server has the newest messages in memory
	server.ExecSQL(t, spreadMessages)
	server.Launch(t)
	webtest.Eval[bool](club, "goOnline()")

	mara := server.NewVisitor(t, webtest.Window{Width: 1200, Height: 750})
	mara.SetTimeZone(zoneWithHour(16))
	mara.Open("/healthz")
	webtest.Ask[any](mara, "POST", "/api/auth/login", map[string]string{"username": "mara", "password": webtest.Password})
	mara.Open(channel)
	mara.Click("Members")
	mara.Until(`/Shipwrights\s+3.*Birders\s+2.*Offline\s+2/s.test(document.querySelector("main aside")?.innerText)`)
	mara.Fill("Message #build-log", "Already in the van")
	photographShowcase(mara, "readme-laptop")

	mara.Resize(webtest.Phone)
	mara.Open(channel)
	webtest.Eval[string](mara, `document.documentElement.dataset.theme = "dark"`)
	photographShowcase(mara, "readme-phone")
}

// zoneWithHour returns a time zone in which it's now that hour of the day.
func zoneWithHour(hour int) string {
	hoursWest := (time.Now().UTC().Hour()-hour+36)%24 - 12
	return fmt.Sprintf("Etc/GMT%+d", hoursWest)
}

func photographShowcase(mara *webtest.Person, name string) {
	mara.See("3 replies")
	mara.See("7 voters")
	mara.See("can you bring the long clamps?")
	mara.Until(`document.querySelectorAll("main img").length >= 2 && document.fonts.status === "loaded" &&
		[...document.querySelectorAll("main img")].every((image) => image.complete && image.naturalWidth > 0)`)
	mara.Settle()
	mara.Screenshot(name)
}
