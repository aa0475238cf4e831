package servertest

import (
	"io"
	"net/http"
	"net/http/cookiejar"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// TestTwoInstances logs one browser in to two instances on the same host. Cookies ignore the port,
// so the instances must use different names.
func TestTwoInstances(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	jar, err := cookiejar.New(nil)
	if err != nil {
		t.Fatal(err)
	}
	browser := &http.Client{Jar: jar}
	post := func(n *node, path, body string) {
		t.Helper()
		res, err := browser.Post(n.url()+path, "application/json", strings.NewReader(body))
		if err != nil {
			t.Fatal(err)
		}
		defer res.Body.Close()
		if text, _ := io.ReadAll(res.Body); res.StatusCode != http.StatusOK {
			t.Errorf("%s at %s: got %d %s, want 200", path, n.addr, res.StatusCode, text)
		}
	}
	instances := make([]*node, 2)
	for i := range instances {
		n := startNode(t, "--database-url", pgtest.New(t).Pool().Config().ConnString())
		if _, err := n.api().Setup(within(t)); err != nil {
			t.Fatal(err)
		}
		post(n, "/api/auth/login", `{"username":"owner","password":"`+load.Password+`"}`)
		instances[i] = n
	}
	for range 2 {
		for _, n := range instances {
			post(n, "/api/auth/refresh", `{}`)
		}
	}
}
