package browsertest

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

func TestLanguageSettings(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	laptop, phone := server.NewVisitor(t, webtest.Desktop), server.NewVisitor(t, webtest.Phone)
	expectAccount := func(tag string) {
		t.Helper()
		laptop.Until(`(await ask("GET", "/api/start")).language === "` + tag + `"`)
	}
	laptop.SetUp("bea", "Heron & Hull")
	expectAccount("en")

	laptop.Click("Heron & Hull: menu")
	laptop.Click("Community settings")
	choose(laptop, "Community language", "Deutsch")
	laptop.Click("Save")
	laptop.Click("Audit log")
	laptop.See("Community settings changed")
	laptop.See("Deutsch")

	phone.RunOnLoad(`Object.defineProperty(navigator, "languages", { value: ["de-AT"] })`)
	phone.Open("/healthz")
	webtest.Ask[any](phone, "POST", "/api/auth/login", map[string]string{"username": "bea", "password": webtest.Password})
	phone.Open("/settings/appearance")
	phone.See("Sprache für E-Mail und Push")
	phone.Settle()
	expectAccount("en")
	choose(phone, "Sprache", "Deutsch")
	phone.Click("Speichern")
	expectAccount("de")

	laptop.Open("/settings/appearance")
	choose(laptop, "Email and push language", "English")
	expectAccount("en")

	// A choice on the login page applies only to the browser.
	tablet := server.NewVisitor(t, webtest.Desktop)
	tablet.Open("/login")
	choose(tablet, "Language", "Deutsch")
	tablet.Click("Save")
	tablet.See("Passwort")
	webtest.Ask[any](tablet, "POST", "/api/auth/login", map[string]string{"username": "bea", "password": webtest.Password})
	tablet.Open("/")
	tablet.See("general")
	tablet.Settle()
	expectAccount("en")

	// The way back needs no German.
	tablet.Press("Ctrl+K")
	tablet.Until(`document.activeElement.matches("dialog input")`)
	tablet.Type("language")
	tablet.See("Sprache")
	tablet.Press("Enter")
	tablet.Until(`document.activeElement === find("field", "Sprache")`)
	choose(tablet, "Sprache", "English")
	tablet.Click("Speichern")
	tablet.Until(`document.activeElement === find("field", "Language")`)
}
