package browsertest

import (
	"strconv"
	"testing"

	"github.com/rookery-chat/rookery/actors/service/email/emailtest"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestEmail has the owner test the SMTP server and add an address on a laptop, and then reset her password on a phone.
func TestEmail(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	const address = "béa@example.test"
	smtp := emailtest.Start(t, "none")
	server := webtest.Start(t, append(smtp.Flags(), "--public-url", "http://localhost")...)
	bea, phone := server.NewVisitor(t, webtest.Desktop), server.NewVisitor(t, webtest.Phone)
	bea.SetUp("bea", "Heron & Hull")
	check := func(p *webtest.Person, name string) {
		checkAccessibility(t, p, screen{name, func(*webtest.Person) {}, "main"})
		p.Screenshot(name)
	}

	bea.Open("/instance/email")
	bea.See("The --smtp flags override this page")
	smtp.RefuseNext(address, 550)
	bea.Fill("Recipient", address)
	bea.Click("Send test email")
	bea.See("Mailbox unavailable")
	check(bea, "email-test")
	bea.Click("Send test email")
	bea.See("The SMTP server accepted the email")
	smtp.Next(t, address)

	bea.Open("/settings/security")
	bea.Click("Add address")
	bea.Fill("Email address", address)
	bea.Press("Enter")
	bea.See("Confirm it's you")
	bea.Fill("Your password", webtest.Password)
	bea.Press("Enter")
	bea.See("Open the link in the confirmation email.")
	bea.Screenshot("email-pending")
	phone.Open(smtp.Next(t, address).Link())
	phone.See("Log in to the account")
	check(phone, "email-login")
	phone.Fill("Username", "bea")
	phone.Fill("Password", webtest.Password)
	phone.Press("Enter")
	phone.Click("Confirm address")
	phone.See("Address confirmed")
	check(phone, "email-confirmed")
	bea.See("Confirmed")
	bea.Resize(webtest.Phone)
	check(bea, "email-settings")

	phone.LogOut()
	phone.Open("/")
	phone.Click("Reset password")
	phone.Fill("Email address", address)
	check(phone, "email-forgot")
	phone.Press("Enter")
	phone.See("Check your email")
	phone.Open(smtp.Next(t, address).Link())
	phone.Fill("New password", "a new password")
	phone.Press("Enter")
	phone.See("Password changed")
	phone.Open("/")
	phone.Fill("Username or email", address)
	phone.Fill("Password", "a new password")
	phone.Press("Enter")
	phone.See("general")
}

func TestEmailSetup(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	smtp := emailtest.Start(t, "none")
	bea := webtest.Start(t).NewVisitor(t, webtest.Phone)
	bea.SetUp("bea", "Heron & Hull")
	bea.Open("/instance/email")
	bea.Click("Set up email")
	bea.Fill("SMTP server", "127.0.0.1")
	bea.Press("Tab")
	bea.Press("n") // the encryption "None"
	bea.Fill("Port", strconv.Itoa(smtp.Port))
	bea.Fill("SMTP username", emailtest.User)
	bea.Fill("Sender", "chat@example.test")
	bea.Press("Enter")
	bea.Fill("Your password", webtest.Password)
	bea.Press("Enter")
	bea.See("Enter the password for this SMTP server.")
	bea.Screenshot("email-setup")
	bea.Fill("SMTP password", emailtest.Password)
	bea.Press("Enter")
	bea.Fill("Recipient", "bea@example.test")
	bea.Click("Send test email")
	bea.See("The SMTP server accepted the email")
	bea.Screenshot("email-on")
	bea.Click("Turn off email")
	bea.See("Turn off email?")
	bea.Click("Turn off email")
	bea.See("Email isn't set up")
}
