package servertest

import (
	"html"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/locales"
)

func testAccountLanguage(u *emailUser) {
	expect := func(want any) {
		u.t.Helper()
		if got := u.expect("", "GET /api/start")["language"]; got != want {
			u.t.Errorf("the language is %v, want %v", got, want)
		}
	}
	expect(nil)
	for _, ofDevice := range []string{"de-CH", "ja"} {
		req := protocol.SetLanguage{Language: ofDevice, OnlyIfUnset: true}
		if err := u.api.Call(within(u.t), "PUT", "/api/account/language", req, nil); err != nil {
			u.t.Fatal(err)
		}
	}
	for _, malformed := range []string{"", "d", "pt_BR", "de-", "de\n", `de"`, "Deutsch", "de" + strings.Repeat("-abcde", 6)} {
		u.expect("BCP 47", "PUT /api/account/language", "language", malformed)
	}
	expect("de-CH")
	u.forgot(u.address)
	u.receive(u.address, "Setze dein Passwort")

	u.expect("", "PUT /api/account/language", "language", "tlh-Latn-001-x-a")
	u.forgot(u.address)
	u.receive(u.address, "Reset your password")

	const next = "next-language@example.test"
	u.expect("", "PUT /api/account/email", "email", next, "language", "fr")
	u.receive(next, locales.Match("fr").Email().ConfirmationSubject())
	u.expect("", "DELETE /api/account/email")
	u.receive(u.address, locales.Match("fr").Email().AddressRemovedSubject())
	expect("fr")
}

func checkPageLanguages(f publicForum) {
	f.as("me", `PATCH /api/community/$community {"language":"de-AT"}`)
	f.as("me", `PUT /api/channels/$second/overwrites {"preset":"CUSTOM","overwrites":[`+
		`{"targetType":"EVERYONE","allow":["REPLY_IN_THREADS"],"deny":["CREATE_MESSAGE"]}]}`)
	f.as("me", `PUT /api/channels/$second/publication {}`)
	f.expect("/public/channels/$second", `lang="de"`, "Beiträge durchsuchen")
	f.expect(questionPage, `lang="en"`)
	for _, language := range locales.All() {
		start := `<html lang="` + language.Tag + `" dir="` + language.Direction + `">`
		f.as("me", `PUT /api/channels/$forum/publication {"language":"`+strings.ToUpper(language.Tag)+`"}`)
		f.expect(questionPage, start, html.EscapeString(language.Public().LogInToReply()), "!{{")
		for path, title := range map[string]string{
			"/reset": language.Link().ResetTitle(), "/confirm-email?token=a": language.Link().ConfirmButton(),
			"/unsubscribe": language.Link().UnsubscribeTitle(),
		} {
			if page := f.visit(path, "Accept-Language: tlh, "+language.Tag).body; !strings.Contains(page, html.EscapeString(title)) {
				f.t.Errorf("%s lacks %q: %s", path, title, page)
			}
		}
	}
}
