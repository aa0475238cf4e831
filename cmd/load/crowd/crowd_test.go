package crowd

import (
	"net"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gobwas/ws"
	"github.com/gobwas/ws/wsutil"
)

// The times are those of the client's read receipts, in state/unread.ts.
func TestThrottle(t *testing.T) {
	for name, tt := range map[string]struct{ triggers, want []int }{ // in ms
		"one":              {[]int{0}, []int{250}},
		"during the delay": {[]int{0, 100, 200}, []int{250}},
		"in the interval":  {[]int{0, 300, 1200, 1300}, []int{250, 1250, 2250}},
		"after a pause":    {[]int{0, 5000}, []int{250, 5250}},
	} {
		synctest.Test(t, func(t *testing.T) {
			start, runs := time.Now(), make(chan int, len(tt.triggers))
			th := throttle{delay: 250 * time.Millisecond, interval: time.Second}
			th.run = func() { runs <- int(time.Since(start).Milliseconds()) }
			for _, ms := range tt.triggers {
				time.AfterFunc(time.Duration(ms)*time.Millisecond, th.trigger)
			}
			time.Sleep(time.Minute)
			var got []int
			for len(runs) > 0 {
				got = append(got, <-runs)
			}
			if !slices.Equal(got, tt.want) {
				t.Errorf("%s: ran at %v, want %v", name, got, tt.want)
			}
		})
	}
}

// A load test must not report a server as healthy that refuses requests or drops its clients.
func TestFailuresAreCounted(t *testing.T) {
	for want, answer := range map[string]func(net.Conn){
		`"code":"unavailable"`: func(conn net.Conn) {
			wsutil.WriteServerText(conn, []byte(`{"id":1,"err":{"code":"unavailable"}}`))
			wsutil.ReadClientText(conn) // until the client closes
		},
		"code 4010: too slow": func(conn net.Conn) {
			wsutil.WriteServerMessage(conn, ws.OpClose, ws.NewCloseFrameBody(4010, "too slow"))
		},
		"EOF": func(net.Conn) {},
	} {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			conn, _, _, err := ws.UpgradeHTTP(r, w)
			if err != nil {
				return
			}
			defer conn.Close()
			wsutil.ReadClientText(conn) // hello
			wsutil.WriteServerText(conn, []byte(`{"ev":"ready"}`))
			wsutil.ReadClientText(conn)
			answer(conn)
		}))
		t.Cleanup(server.Close)
		c := New(server.URL)
		s, err := c.dial(t.Context(), c.socketURL(Visit{}), fields{})
		if err != nil {
			t.Fatal(err)
		}
		go s.read(func(string, []byte) {})
		_, err = s.request("start.get", fields{})
		s.close()
		if r := c.TakeReport(); err == nil || r.Failed != 1 || !strings.Contains(r.FirstFailure.Error(), want) {
			t.Errorf("%s: the request returned %v; %d failures, the first: %v", want, err, r.Failed, r.FirstFailure)
		}
	}
}
