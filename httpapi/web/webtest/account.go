package webtest

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"strings"
	"testing"
)

// Tests create accounts with REST requests, because that is much faster than filling in the client's forms.
// TestSetUpAndFirstMessages covers the forms.

// Ask sends a REST request from the open page, as the user who is logged in there, and returns the answer.
func Ask[T any](p *Person, method, path string, body any) T {
	p.t.Helper()
	jsBody := "undefined"
	if body != nil {
		b, err := json.Marshal(body)
		if err != nil {
			p.t.Fatal(err)
		}
		jsBody = string(b)
	}
	return evalNow[T](p, fmt.Sprintf(`ask(%q, %q, %s)`, method, path, jsBody))
}

// object is the body of a request.
type object = map[string]any

func (p *Person) login(name string) {
	p.t.Helper()
	Ask[any](p, "POST", "/api/auth/login", object{"username": name, "password": Password})
}

// SetUpInstance does the first setup of the server: it creates an administrator with the given name and a community, and
// logs that user in. It does not open the client, so the server has not loaded the community yet, and a test may still
// change the database with ExecSQL.
func (p *Person) SetUpInstance(name, community string) {
	p.t.Helper()
	p.Open("/healthz")              // REST requests need an open page of the server, and this one is small
	body, _ := json.Marshal(object{ // can't fail: all values are strings or booleans
		"adminUsername": name, "adminPassword": Password,
		"instanceName": community, "defaultCommunityName": community, "createDefaultCommunity": true,
	})
	// On a busy machine the server may answer "please retry" and still complete the setup. So the script checks the status
	// again before each retry.
	evalNow[bool](p, fmt.Sprintf(`(async () => {
		while (true) {
			const status = await ask("GET", "/api/onboarding/status");
			if (!status.needsSetup) return true;
			await ask("POST", "/api/onboarding/setup", { ...%s, setupToken: status.setupToken }).catch((reason) => {
				if (!reason.message.includes("please retry")) throw reason;
			});
		}
	})()`, body))
	p.login(name)
}

// LogOut logs the user out with a REST request, whatever page is open. It waits for a client that then loads again.
func (p *Person) LogOut() {
	p.t.Helper()
	evalNow[bool](p, `{
		const reloads = !!(window.app && localStorage["was-in"]) && !/^\/(reset|confirm-email|sso)/.test(location.pathname);
		ask("POST", "/api/auth/logout").then(() => globalThis.awaitsLogout = reloads);
		globalThis.awaitsLogout = true;
	}`)
	p.Until(`!globalThis.awaitsLogout`)
}

// SetUp calls SetUpInstance and opens the client.
func (p *Person) SetUp(name, community string) {
	p.t.Helper()
	p.SetUpInstance(name, community)
	p.Open("/")
	p.See("Welcome to " + community)
}

// Join registers a user with an invite, in a new browser window of the size w, and opens the client there.
func (s *Server) Join(t testing.TB, w Window, name, inviteCode string) *Person {
	t.Helper()
	p := s.NewVisitor(t, w)
	p.Open("/healthz") // REST requests need an open page of the server, and this one is small
	p.Register(name, inviteCode)
	p.login(name)
	p.Open("/")
	p.See("general") // the first channel of a community
	return p
}

// Register creates an account with an invite, without logging in.
func (p *Person) Register(name, inviteCode string) {
	p.t.Helper()
	Ask[any](p, "POST", "/api/users", object{"username": name, "password": Password, "code": inviteCode})
}

// Invite creates an invite to the user's first community and returns its code.
func (p *Person) Invite() string {
	p.t.Helper()
	return Ask[struct{ Code string }](p, "POST", "/api/invite", object{"communityIds": []string{p.firstCommunity()}}).Code
}

func (p *Person) firstCommunity() string {
	p.t.Helper()
	return Ask[[]struct{ ID string }](p, "GET", "/api/community/mine", nil)[0].ID
}

// PathOf returns the client's URL path of the channel with this name in the user's first community.
func (p *Person) PathOf(channel string) string {
	p.t.Helper()
	community := p.firstCommunity()
	for _, c := range Ask[[]struct{ ID, Name string }](p, "GET", "/api/channels/community/"+community, nil) {
		if c.Name == channel {
			return "/c/" + community + "/" + c.ID
		}
	}
	p.t.Fatalf("there is no channel %s", channel)
	return ""
}

// Post sends a message with a REST request. path is the URL path of the channel, as PathOf returns it.
func (p *Person) Post(path, text string) {
	p.t.Helper()
	channelID := path[strings.LastIndexByte(path, '/')+1:]
	spans := []object{{"type": "PLAINTEXT", "text": text}}
	Ask[any](p, "POST", "/api/messages", object{"channelId": channelID, "spans": spans, "attachments": []string{}})
}

// Upload uploads a file that is not attached to a message yet, and returns its ID.
func (p *Person) Upload(name, mimeType string, content []byte) string {
	p.t.Helper()
	return evalNow[struct{ ID string }](p, fmt.Sprintf(`(async () => {
		const form = new FormData();
		form.append("file", new File([Uint8Array.from(atob(%q), (letter) => letter.charCodeAt(0))], %q, { type: %q }));
		form.append("resourceType", "MESSAGE_ATTACHMENT");
		return ask("POST", "/api/file-upload", form);
	})()`, base64.StdEncoding.EncodeToString(content), name, mimeType)).ID
}
