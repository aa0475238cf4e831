package browsertest

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestMainFlowInFirefox has a user of Firefox join with an invite, talk with a user of Chromium, and return.
func TestMainFlowInFirefox(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.NewFirefoxVisitor(t)
	oskar.Open("/join/" + bea.Invite())
	oskar.Fill("Username", "oskar")
	oskar.Fill("Password", webtest.Password)
	oskar.Click("Join")
	oskar.See("general")
	bea.Say("Is the kettle on?")
	oskar.See("Is the kettle on?")

	// The text box grows with its text.
	oskar.Fill("Message", "It is **always** on.")
	oskar.Press("Shift+Enter")
	oskar.Press("Shift+Enter")
	oskar.Type("Come over.")
	oskar.Until(`(({ value, scrollHeight, clientHeight }) => value.includes("\n\nCome") && scrollHeight <= clientHeight + 1)(find("field", "Message"))`)
	oskar.Press("Enter")
	bea.See("It is always on.")

	oskar.Click("Voice message")
	oskar.Until(hasRecordedTwoSeconds)
	oskar.Click("Finish recording")
	oskar.Until(`!!document.querySelector("audio")`)
	oskar.Click("Send")
	checkRecording(t, bea)

	// The session outlasts the page.
	oskar.Open("/")
	oskar.See("It is always on.")
	oskar.Press("Ctrl+K")
	oskar.Fill("Jump to", "announ")
	oskar.Until(`document.querySelector("dialog:modal").innerText.includes("announcements")`)

	// The microphone's sound passes the noise suppressor and the gate.
	oskar.Open("/settings/voice")
	oskar.See("list your devices") // this hint moves the controls below it
	oskar.Until(listenToTest)
	oskar.Click("Automatic sensitivity") // off, because the suppressor leaves too little of the fake microphone's tone
	oskar.Click("Enhanced")
	oskar.Click("Start test")
	oskar.Until(`peak > 0 && sees("Also reduces keyboard noise")`)
	oskar.Click("Automatic sensitivity")
	oskar.See("Nothing gets through")
	oskar.Click("Off")
	oskar.Until(showsInputLevel + ` && sees("Your voice gets through")`)
}
