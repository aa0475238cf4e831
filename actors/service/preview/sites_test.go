package preview

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/service/outbound"
)

// imitatedSites answers all requests in memory, in the ways that are reported of these sites.
type imitatedSites struct{}

func (imitatedSites) RoundTrip(r *http.Request) (*http.Response, error) {
	w := httptest.NewRecorder()
	switch address := r.URL.Host + r.URL.Path; {
	case !strings.Contains(r.UserAgent(), "+https://chat.test"), address == "www.youtube.com/oembed":
		w.WriteHeader(http.StatusForbidden)
	case address == "youtu.be/not-embeddable":
		fmt.Fprint(w, `<html><meta property="og:title" content="Video">`)
	case address == "www.reddit.com/oembed":
		fmt.Fprint(w, "\ufeff"+`{"title":"Post","author_name":"ada"}`)
	case address == "publish.x.com/oembed":
		fmt.Fprint(w, `{"author_name":"Ada","html":"<blockquote class=\"twitter-tweet\"><p lang=\"en\">a &lt; b<br><a>#c</a></p>&mdash; Ada"}`)
	case address == "i.redd.it/a.PNG" && !strings.Contains(r.Header.Get("Accept"), "html"):
		fmt.Fprint(w, pngOf(8, 8))
	case address == "a.test/search":
		fmt.Fprint(w, "<title>"+r.URL.RawQuery)
	case address == "a.test/moved":
		w.Header().Set("Location", "/search?q=ä b")
		w.WriteHeader(http.StatusFound)
	case address == "a.test/refresh":
		fmt.Fprint(w, `<title>Redirecting</title><meta http-equiv=refresh content="0;url=/search?there">`)
	case address == "a.test/dead-end":
		fmt.Fprint(w, `<title>Real</title><meta http-equiv=refresh content="5;url=//www.youtube.com/oembed">`)
	case address == "a.test/loop":
		fmt.Fprintf(w, `<title>Redirecting</title><meta http-equiv=refresh content="0;url=?%sx">`, r.URL.RawQuery)
	case address == "a.test/gate" && len(r.Cookies()) == 0:
		w.Header().Set("Set-Cookie", "seen=1")
		http.Redirect(w, r, "/gate", http.StatusFound)
	default:
		fmt.Fprint(w, "<title>Cookies: ", len(r.Cookies()))
	}
	resp := w.Result()
	resp.Request = r
	return resp, nil
}

func TestSites(t *testing.T) {
	t.Parallel()
	f := newFetcher(outbound.Guard{Deny: outbound.Everywhere, Contact: "https://chat.test"}, nil)
	f.client.Transport = imitatedSites{}
	for _, c := range [][2]string{
		{"youtu.be/not-embeddable", "Video"}, {"youtu.be/consent", ""}, {"old.reddit.com/r/a/comments/1/b/", "Post ada"},
		{"x.com/ada/status/1", "Ada a < b #c"}, {"i.redd.it/a.PNG", "image 8x8"}, {"a.test/wiki/File:a.png", "Cookies: 0"},
		{"a.test/search?q=Krähen+%31", "q=Kr%C3%A4hen+%31"}, {"a.test/moved", "q=%C3%A4%20b"}, {"a.test/refresh", "there"}, {"a.test/loop", ""},
		{"a.test/dead-end", "Real"}, {"a.test/gate", "Cookies: 1"}, {"a.test/later", "Cookies: 0"},
	} {
		got := ""
		r, err := f.fetch(t.Context(), "https://"+c[0])
		if err == nil {
			got = strings.TrimSpace(describe(r) + " " + r.description)
		}
		if got != c[1] {
			t.Errorf("%s: got %q and error %v, want %q", c[0], got, err, c[1])
		}
	}
}
