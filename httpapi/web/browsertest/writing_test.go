package browsertest

import (
	"bytes"
	"image"
	"image/png"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestMessageWithMentionAndFiles sends a message with a mention that is completed from the start of a name,
// and with two attachments. The draft must survive a reload, appear in a second tab, and return to its box
// when its sending is cancelled.
func TestMessageWithMentionAndFiles(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, webtest.Desktop, "oskar", bea.Invite())

	bea.Fill("Message #general", "The plan for @osk")
	bea.Click("oskar")
	bea.Attach("Attach files", "plan.png", picture(t))
	bea.Attach("Attach files", "sizes.csv", []byte("frame,angle\n3,12.5\n"))
	bea.See("19 bytes, ready")
	bea.Open("/") // the draft is still there, with its mention and files
	bea.See("plan.png")
	bea.Until(`find("field", "Message #general")?.value === "The plan for @oskar "`)
	tab := bea.SecondTab(webtest.Desktop)
	tab.Open("/")
	tab.Until(`find("field", "Message #general")?.value === "The plan for @oskar "`)
	tab.Fill("Message #general", "The new plan for @osk")
	tab.Click("oskar")
	bea.Until(`find("field", "Message #general")?.value === "The new plan for @oskar "`)
	bea.Click("Send")
	tab.Until(`find("field", "Message #general")?.value === ""`)

	oskar.Until(`[...document.querySelectorAll("main li")].some((row) =>
		row.innerText.includes("The new plan for @oskar") && row.innerText.includes("sizes.csv") &&
		row.querySelector("button")?.innerText === "@oskar" && row.querySelector("img[alt='plan.png']")?.naturalWidth === 30)`)
	bea.SeeNot("ready")

	// A picture that fails is loaded again. If it fails again, it becomes a download.
	const plan = `document.querySelector("main img[alt='plan.png']")`
	const fail = plan + `.dispatchEvent(new Event("error"))`
	webtest.Eval[bool](oskar, `"retried" in `+plan+`.dataset || new Promise((done) => { `+plan+`.onload = () => done(true); `+fail+` })`)
	webtest.Eval[bool](oskar, fail)
	oskar.Until(`document.querySelector("main a[download='plan.png']")`)

	// Pasted names are highlighted and resolved, but not in a link. Enter doesn't send an open code block.
	oskar.Fill("Message #general", "@BEA see https://example.org/@channel :+1: ```go")
	oskar.Until(`[...document.querySelectorAll("form mark")].map((mark) => mark.dataset.text).join() === "@BEA"`)
	oskar.Press("Enter")
	oskar.Until(`find("field", "Message #general").value.endsWith("go\n")`)
	oskar.Until("document.execCommand('insertText', false, 'return nil```')")
	oskar.Press("Enter")
	bea.Until(`[...document.querySelectorAll("main li")].some((row) =>
		row.querySelector("p button")?.innerText === "@bea" && row.innerText.includes("👍") &&
		row.querySelector("a[href='https://example.org/@channel']") && row.querySelector("pre span")?.innerText === "return")`)

	bea.Fill("Message #general", "x")
	bea.Until(`document.execCommand("insertText", false, "x".repeat(20000))`)
	bea.Press("Ctrl+Enter")
	bea.See("This message has 20,001 characters.")
	bea.Until(`find("field", "Message #general").value.length === 20001`)

	bea.Offline(true)
	bea.Fill("Message #general", "Not yet")
	bea.Attach("Attach files", "late.csv", []byte("frame,angle\n"))
	bea.Click("Send")
	bea.Until(`find("field", "Message #general").value === ""`)
	bea.Click("Cancel")
	bea.Until(`find("field", "Message #general").value === "Not yet" && document.activeElement === find("field", "Message #general")`)
	bea.Offline(false)
}

func picture(t *testing.T) []byte {
	t.Helper()
	var b bytes.Buffer
	if err := png.Encode(&b, image.NewGray(image.Rect(0, 0, 30, 20))); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}
