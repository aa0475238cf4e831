package browsertest

import (
	"encoding/base32"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/login/otp"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// fillAndSubmit fills a field and presses Enter.
func fillAndSubmit(p *webtest.Person, label, value string) {
	p.Fill(label, value)
	p.Press("Enter")
}

// passFirstStep logs a user out, and enters the password again.
func passFirstStep(p *webtest.Person, name string) {
	p.LogOut()
	p.Open("/")
	p.Fill("Username", name)
	fillAndSubmit(p, "Password", webtest.Password)
	p.See("Verify code")
}

// TestAuthenticatorApp has an owner on a phone follow the server's demand for a second factor, and log in with it.
func TestAuthenticatorApp(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Phone)
	bea.SetUpInstance("bea", "Heron & Hull")
	server.Kill() // empties its cache of accounts
	server.ExecSQL(t, `UPDATE instance_settings SET two_factor_required = true`)
	server.Launch(t)
	bea.Open("/")
	bea.See("Set up 2FA")
	bea.Screenshot("factor-required")
	bea.Click("Set up 2FA")
	bea.Click("Add app")
	fillAndSubmit(bea, "Your password", "wrong")
	bea.See("Incorrect password.")
	fillAndSubmit(bea, "Your password", webtest.Password)
	bea.See("Scan the QR code")
	bea.Screenshot("factor-setup")
	key := webtest.Eval[string](bea, `document.querySelector("dialog code").textContent`)
	secret, err := base32.StdEncoding.DecodeString(strings.ReplaceAll(key, " ", ""))
	if err != nil {
		t.Fatal(err)
	}
	code := otp.Secret(secret).Code(otp.Step(time.Now()) + 1)
	fillAndSubmit(bea, "Authentication code", code)
	bea.See("Save your backup codes")
	bea.ClickAt(5, 5) // a stray tap must not discard them
	bea.Screenshot("factor-codes")
	backupCode := webtest.Eval[string](bea, `document.querySelector("dialog li").textContent`)
	bea.Click("Done")
	bea.See("10 codes left")

	bea.Click("Replace app")
	bea.See("Scan the QR code")
	bea.LogOut()
	bea.SeeNot("Scan the QR code")
	bea.Open("/")
	bea.Fill("Username", "bea")
	fillAndSubmit(bea, "Password", webtest.Password)
	fillAndSubmit(bea, "Authentication code", code)
	bea.See("has already been used")
	bea.Screenshot("factor-login")
	bea.Click("Use backup code")
	fillAndSubmit(bea, "Backup code", backupCode)
	bea.See("Welcome to Heron & Hull")
	bea.SeeNot("Set up 2FA")

	logInToApp(t, server, bea, func() {
		bea.Click("Log in to app")
		fillAndSubmit(bea, "Your password", webtest.Password)
	})
}

// TestPasskey uses a passkey as the second step, as the only step, and to reauthenticate.
func TestPasskey(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.StartOnLocalhost(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	bea.AddAuthenticator()
	bea.Go("/settings/security")
	bea.Click("Add passkey")
	fillAndSubmit(bea, "Passkey name", "Laptop")
	fillAndSubmit(bea, "Your password", webtest.Password)
	bea.Click("Done")
	bea.See("Never used")
	bea.Screenshot("passkey-list")

	passFirstStep(bea, "bea")
	bea.Screenshot("passkey-second-step")
	bea.Click("Use passkey")
	bea.See("Welcome to Heron & Hull")
	bea.LogOut()
	bea.Open("/")
	bea.Click("Continue with passkey")
	bea.See("Welcome to Heron & Hull")

	bea.LogOut()
	bea.Open("/login")
	logInToApp(t, server, bea, func() {
		bea.Click("Continue with passkey")
		bea.Click("Log in to app")
		bea.Click("Use passkey")
	})
	bea.Open("/")
	bea.LogOut()
	logInToApp(t, server, bea, func() {
		bea.Fill("Username", "bea")
		fillAndSubmit(bea, "Password", webtest.Password)
		bea.Click("Use passkey")
		bea.Click("Log in to app")
		bea.Click("Use passkey")
	})
	server.ExecSQL(t, `DELETE FROM reauthentication`)
	bea.Open("/")
	bea.See("Welcome to Heron & Hull")

	const policy = "Require 2FA for moderators and admins"
	const policySwitch = `document.querySelector("[aria-label='` + policy + `']")`
	bea.Go("/instance/settings")
	bea.Click(policy)
	bea.Click("Cancel")
	bea.Until(`!document.querySelector("dialog[open]") && !` + policySwitch + `.checked`)
	bea.Click(policy)
	bea.See("Confirm it's you")
	bea.Screenshot("passkey-confirm")
	bea.Click("Use passkey")
	bea.Until(policySwitch + `.ariaChecked === "true"`)

	bea.Register("oskar", bea.Invite())
	server.ExecSQL(t, `INSERT INTO two_factor (user_id, backup_codes) SELECT id, '{}' FROM app_user WHERE username = 'oskar'`)
	bea.Go("/instance/users")
	bea.Click("oskar")
	bea.Click("Reset 2FA")
	bea.ClickOn(`document.querySelector("dialog[aria-label^=Reset] [type=submit]")`)
	bea.SeeNot("Reset 2FA")

	bea.Go("/settings/security")
	bea.Click("Rename Laptop")
	fillAndSubmit(bea, "Passkey name", "Old laptop")
	bea.Click("Remove Old laptop")
	bea.See("This turns off two-factor authentication")
	bea.Click("Remove")
	bea.See("Off. Adding")
}
