package web_test

import (
	"testing"

	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestInstalledApp gives the server an icon, and starts the app while the server is down.
func TestInstalledApp(t *testing.T) {
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Phone)
	bea.SetUp("bea", "Heron & <Hull>")
	bea.Go("/instance/settings")
	bea.Attach("Choose app icon", "icon.png", picture(t))
	bea.Click("Use image")
	bea.Until(`fetch("/manifest.webmanifest").then((r) => r.json()).then(({ name, icons }) => name === "Heron & <Hull>" && icons[0].src.includes("?v="))`)
	bea.Until(`caches.match("/offline").then(Boolean)`)
	bea.Open("/help")
	bea.See("Member's guide")
	server.Kill()
	bea.Open("/")
	bea.See("Can't reach the server.")
	bea.See("Heron & <Hull>")
	bea.Screenshot("offline")
	server.Launch(t)
	bea.See("Welcome to Heron")
}
