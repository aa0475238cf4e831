package httpapi_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi"
	"github.com/rookery-chat/rookery/httpapi/ratelimit"
)

// TestLoginAttempts exceeds the limits for login attempts at one account: from one network, and
// from all new networks together. The owner must still be able to log in from a known network.
func TestLoginAttempts(t *testing.T) {
	testenv.Part(t, "packages")
	proxy, err := httpapi.ParseTrustProxy("1")
	if err != nil {
		t.Fatal(err)
	}
	server := newTestServerWith(t, httpapi.Config{TrustProxy: proxy}, ratelimit.NewInMemory)
	login := func(name, password, address string) *http.Response {
		t.Helper()
		body := fmt.Sprintf(`{"username":%q,"password":%q}`, name, password)
		req, err := http.NewRequest("POST", server.url+"/api/auth/login", strings.NewReader(body))
		if err != nil {
			t.Fatal(err)
		}
		req.Header.Set("Content-Type", "application/json")
		req.Header.Set("X-Forwarded-For", address)
		res, err := http.DefaultClient.Do(req)
		if err != nil {
			t.Fatal(err)
		}
		_ = res.Body.Close()
		return res
	}
	want := func(attempt string, res *http.Response, status int) {
		t.Helper()
		if res.StatusCode != status {
			t.Errorf("%s: got %d, want %d", attempt, res.StatusCode, status)
		}
	}
	want("the first login", login("ada", password, "10.0.0.1"), 200)
	server.exec(`UPDATE app_user SET email = 'ada@bücher.test'`)
	want("an unconfirmed address", login("ada@bücher.test", password, "10.0.0.1"), 401)
	server.exec(`INSERT INTO confirmed_email (user_id, address, folded_address, language)
		SELECT id, email, 'ada@xn--bcher-kva.test', 'en' FROM app_user`)
	for _, address := range []string{" Ada@BÜCHER.test ", "ada@xn--bcher-kva.test"} {
		want(address, login(address, password, "10.0.0.1"), 200)
	}
	for i, malformed := range []string{"@", "ada@", "@>", ">", strings.Repeat("ü@", 2000)} {
		want("a malformed address", login(malformed, password, fmt.Sprint("10.0.1.", i)), 401)
	}
	// One network, but slowly enough for the rate limit of the operation.
	for range 20 {
		server.advanceClock(7 * time.Second)
		want("a wrong password", login("ada", "wrong", "10.0.0.2"), 401)
	}
	server.advanceClock(7 * time.Second)
	res := login("ADA", password, "10.0.0.2")
	want("an attempt over the limit", res, 429)
	if res.Header.Get("Retry-After-medium") != "600" || res.Header.Get("X-RateLimit-Limit-short") != "" {
		t.Errorf("headers = %v, want Retry-After-medium: 600 and no X-RateLimit-Limit-short", res.Header)
	}
	// The address shares the exhausted limit, and gets the same answers as one without an account.
	for _, address := range []string{"ada@bücher.test", "nobody@bücher.test"} {
		for range 20 {
			server.advanceClock(7 * time.Second)
			want(address, login(address, password, "10.0.0.2"), 401)
		}
		want(address+" over its own limit", login(address, password, "10.0.0.2"), 429)
	}
	want("another account", login("bob", "wrong", "10.0.0.2"), 401)
	for _, name := range []string{"ada", "nobody"} {
		last := 0
		for i := 0; i < 110 && last != 429; i++ {
			last = login(name, "wrong", fmt.Sprintf("10.1.%d.%d", len(name), i)).StatusCode
		}
		if last != 429 {
			t.Errorf("110 attempts at %s from many networks were allowed, want a limit", name)
		}
	}
	want("the owner from a new network", login("ada", password, "10.0.0.3"), 429)
	want("the address from a new network", login("ada@bücher.test", password, "10.0.0.3"), 401)
	want("the address from a known network", login("ada@bücher.test", password, "10.0.0.1"), 200)
	want("the owner from a known network", login("ada", password, "10.0.0.1"), 200)
}
