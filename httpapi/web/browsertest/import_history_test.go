package browsertest

import (
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	fake "github.com/rookery-chat/rookery/actors/importer/discord/discordtest"
	"github.com/rookery-chat/rookery/actors/media/replay/mediatest"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestHistoryFromDiscord reads the messages while the reactions wait for a rate limit, and then removes a deleted one.
func TestHistoryFromDiscord(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	mediatest.RequireFFmpeg(t)
	video := mediatest.Run(t, "ffmpeg", "-v", "error", "-f", "lavfi", "-i", "testsrc=d=1:s=240x160", "-c:v", "libvpx", "-f", "webm", "-")
	const link, file = "https://tenor.com/view/cat", fake.Nowhere + "/cat.webm"
	gif := fake.Object{"type": "gifv", "url": link, "video": fake.Object{"url": file, "proxy_url": file}}
	row := fake.Object{"type": 1, "components": []any{fake.Object{"type": 2, "style": 5, "label": "Rules", "url": fake.Nowhere}}}
	guild := fake.Archive(1, 1)
	guild.Channels[0].Messages = []*fake.Message{
		{ID: fake.IDAt(5000), Author: fake.Leo, Content: link, More: fake.Object{"embeds": []any{gif}}},
		{ID: fake.IDAt(5001), Author: fake.BotID, More: fake.Object{"components": []any{row}}},
	}
	discord := fake.Start(guild)
	defer discord.Close()
	var hasLimited atomic.Bool
	intercept := func(w http.ResponseWriter, r *http.Request) bool {
		switch {
		case r.URL.Path == "/cat.webm":
			w.Write(video)
		case !strings.Contains(r.URL.Path, "/reactions/"):
			return false
		case hasLimited.Swap(true):
			http.Error(w, `{"code": 50001}`, http.StatusForbidden)
		default:
			w.Header().Set("Retry-After", "1800")
			w.WriteHeader(http.StatusTooManyRequests)
		}
		return true
	}
	discord.Edit(func() { discord.Intercept = intercept })
	bea := webtest.Start(t, discord.Flags()...).NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	importWith := func(switches ...string) {
		bea.Open("/instance/import")
		bea.Click("Discord")
		bea.Fill("Bot token", fake.Token)
		bea.Click("Connect")
		for _, label := range switches {
			bea.Until(`((s) => s && (s.checked || s.click()))(document.querySelector('[aria-label="` + label + `"]'))`)
		}
		bea.Screenshot("history-options")
		bea.Click("Preview import")
		bea.See("Ready")
		bea.Click("Import")
	}
	importWith("Import message history")
	bea.See("continues in about 30 min")
	bea.See("Members can already read the messages")
	bea.Screenshot("history-waiting")
	bea.Until(`matchMedia = ((real) => (query) => real(query.includes("motion") ? "not all" : query))(matchMedia)`) // allows motion
	bea.Go("/c/" + webtest.Ask[[]struct{ ID string }](bea, "GET", "/api/instance/arrivals", nil)[0].ID)
	bea.Until(`document.querySelector("video[loop]")?.currentTime > 0`)
	bea.See("Rules")
	bea.Screenshot("history-gif")

	bea.Resize(webtest.Phone)
	bea.Go("/instance/import")
	bea.Click("Delete import of Garden Club")
	bea.Click("Delete")
	bea.SeeNot("continues in about")
	discord.Edit(func() { guild.Channels[0].Messages = guild.Channels[0].Messages[1:] })
	importWith("Import message history", "Read old messages again", "Remove messages deleted on Discord")
	bea.See("deleted on Discord: 1")
	bea.See("Incomplete")
	bea.Screenshot("history-incomplete")
}
