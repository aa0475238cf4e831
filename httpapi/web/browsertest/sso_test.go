package browsertest

import (
	"testing"

	"github.com/rookery-chat/rookery/actors/service/sso/ssotest"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

func logInAtProvider(p *webtest.Person, subject string) {
	p.See("Test provider")
	p.Fill("Subject", subject)
	p.Fill("Claims", `{"groups": ["staff"]}`)
	p.Press("Enter")
}

// TestSingleSignOn has the owner set up a provider and require it. A newcomer then lives without a password.
func TestSingleSignOn(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server, provider := webtest.Start(t), ssotest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	bea.Go("/instance/sso")
	bea.Click("Add provider")
	bea.Fill("Provider name", "Harbor ID")
	bea.Fill("Issuer URL", provider.Issuer+"/")
	bea.Fill("Client ID", ssotest.ClientID)
	bea.Fill("Client secret", ssotest.ClientSecret)
	bea.Screenshot("sso-provider")
	bea.Click("Add mapping")
	bea.Fill("Value", "staff")
	bea.Until(`find("field", "Role").options.length > 1`)
	choose(bea, "Role", "User manager")
	bea.Screenshot("sso-mapping")
	bea.Click("Save")
	bea.Fill("Your password", webtest.Password)
	bea.Press("Enter")
	bea.See("but the provider reports “" + provider.Issuer + "”")
	bea.Screenshot("sso-mismatch")
	bea.Resize(webtest.Phone)
	bea.Screenshot("sso-mismatch-phone")
	bea.Click("Edit Harbor ID")
	bea.Fill("Issuer URL", provider.Issuer)
	bea.Fill("Value", "*")
	bea.Screenshot("sso-provider-phone")
	bea.Click("Save")
	bea.See("The connection works.")
	bea.ClickOn(`document.querySelector("[role=switch]")`)
	bea.ClickOn(`document.querySelector("dialog[open] [type=submit]")`)
	bea.Until(`document.querySelector("[role=switch]").checked && !document.querySelector("dialog[open]")`)

	bea.Go("/settings/security")
	bea.Click("Link Harbor ID")
	logInAtProvider(bea, "bea-at-harbor")
	bea.Click("Unlink Harbor ID")
	bea.Screenshot("sso-unlink")
	bea.ClickOn(`document.querySelector("dialog[open] [type=submit]")`)
	bea.See("Not linked")
	bea.Click("Back")
	bea.See("Welcome to Heron & Hull")

	oskar := server.NewVisitor(t, webtest.Phone)
	oskar.Open("/join/" + bea.Invite())
	oskar.Click("Continue with Harbor ID")
	oskar.Click("Deny")
	oskar.See("The login was canceled")
	oskar.Click("Go back")
	oskar.Click("Continue with Harbor ID")
	logInAtProvider(oskar, "oskar")
	oskar.Until(`location.pathname.startsWith("/c/")`)
	oskar.Go("/instance/users") // needs the mapped role
	oskar.See("bea")

	browser := server.NewVisitor(t, webtest.Phone)
	logInToApp(t, server, browser, func() {
		browser.See("Log in with a password")
		browser.Screenshot("sso-login")
		browser.Click("Continue with Harbor ID")
		logInAtProvider(browser, "oskar")
		browser.Click("Log in to app")
		browser.Click("Continue with Harbor ID")
		logInAtProvider(browser.Popup(provider.Issuer+"/interaction/"), "oskar")
	})

	oskar.Go("/settings/security")
	oskar.See("Your account has no password")
	oskar.Fill("New password", webtest.Password)
	oskar.Click("Set password")
	oskar.See("Continue with Harbor ID")
	oskar.Screenshot("sso-confirm")
	oskar.Click("Continue with Harbor ID")
	logInAtProvider(oskar.Popup(provider.Issuer+"/interaction/"), "oskar")
	oskar.See("Current password")
}
