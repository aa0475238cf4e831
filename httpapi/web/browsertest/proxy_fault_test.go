package browsertest

import (
	"net/http"
	"sync/atomic"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestMisconfiguredProxy follows an owner from the setup through the mistakes of a plain proxy.
func TestMisconfiguredProxy(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	var passesUpgrade, passesHost atomic.Bool
	proxy := webtest.Start(t).NewProxy(t, func(r *http.Request) {
		r.Header.Set("X-Forwarded-For", "192.168.1.9")
		if !passesUpgrade.Load() {
			r.Header.Del("Upgrade")
		}
		if !passesHost.Load() {
			r.Host = "localhost"
		}
	})
	bea := proxy.Front.NewVisitor(t, webtest.Phone)
	bea.Open("/")
	bea.Fill("Username", "bea")
	bea.Fill("Password", webtest.Password)
	bea.Fill("Community name", "Heron & Hull")
	bea.Press("Enter")
	bea.See("forward WebSocket upgrades")
	bea.Screenshot("proxy-websockets")
	proxy.Stop()
	bea.See("Can't reach the server.")
	passesUpgrade.Store(true)
	proxy.Start()
	bea.See("forward the Host header")
	passesHost.Store(true)
	bea.See("general")
	bea.SeeNot("A proxy is blocking")

	bea.Open("/instance/overview")
	bea.See("The server sees you at 127.0.0.1")
	bea.See("It reports your address as 192.168.1.9")
	bea.See("checks passed")
	bea.Screenshot("doctor-phone")
	bea.Resize(webtest.Desktop)
	checkAccessibility(t, bea, screen{"doctor", func(*webtest.Person) {}, "main"})
	bea.Screenshot("doctor")
}
