package browsertest

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// refuseRequests answers logins with status 429 while isLimited is set, and the socket's requests with 503 while isBusy is.
const refuseRequests = `{
	Object.assign(globalThis, { isLimited: true, isBusy: false });
	const { fetch } = globalThis, { send } = WebSocket.prototype;
	globalThis.fetch = async (path, options) => isLimited && path === "/api/auth/login"
		? Response.json({ errorCode: "RATE_LIMITED" }, { status: 429, headers: { "Retry-After": 2 } })
		: fetch(path, options);
	WebSocket.prototype.send = function (frame) {
		const { id } = JSON.parse(frame), err = { code: "unavailable", status: 503, retryAfterMs: 2000 };
		if (!isBusy || !id) return send.call(this, frame);
		setTimeout(() => this.dispatchEvent(new MessageEvent("message", { data: JSON.stringify({ id, err }) })));
	};
}`

func TestClientWaitsOutRefusals(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	general := bea.PathOf("general")
	bea.Go(general)
	phone := server.NewVisitor(t, webtest.Phone)
	phone.RunOnLoad(refuseRequests)
	phone.Open("/")
	phone.Fill("Username", "ben")
	phone.Fill("Password", webtest.Password)
	phone.Press("Enter")
	phone.See("Too many requests from you or your network.")
	phone.Screenshot("rate-limited")
	// Fill waits until nothing is pending, so typing must have ended the wait for ben's login.
	phone.Until(`dispatchEvent(new Event("input"))`)
	phone.Fill("Username", "bea")
	phone.Fill("Password", webtest.Password)
	phone.Press("Enter")
	phone.Until(`!(isLimited = false)`)
	phone.See("general")

	phone.Go(general)
	phone.Fill("Message", "Sent by itself")
	webtest.Eval[bool](phone, `isBusy = true`)
	phone.Press("Ctrl+Enter")
	phone.See("The server is busy.")
	phone.Screenshot("server-busy")
	phone.Until(`!(isBusy = false)`)
	bea.See("Sent by itself")
	phone.SeeNot("The server is busy.")
}

func TestFormErrorScrollsIntoView(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	server.NewVisitor(t, webtest.Desktop).SetUp("bea", "Heron & Hull")
	phone := server.NewVisitor(t, webtest.Window{Width: 320, Height: 200, Phone: true}) // the keyboard takes the rest
	phone.Open("/")
	phone.Fill("Username", "bea")
	phone.Fill("Password", webtest.Password)
	phone.Until(`!!(globalThis.fetch = async () => Response.json({}, { status: 500 }))`)
	phone.Press("Enter")
	phone.Until(`[...document.querySelectorAll("form > [role=alert]")].some((error) => {
		const { left, bottom } = error.getBoundingClientRect();
		return document.elementFromPoint(left + 20, bottom - 2) === error;
	})`)
}
