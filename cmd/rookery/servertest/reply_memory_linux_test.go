package servertest

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/tidwall/gjson"
	"golang.org/x/sys/unix"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// longPageBytes is the least that a whole page of the longest messages has.
const longPageBytes = protocol.MaxPage * protocol.MaxMessageText

// TestReplyMemory has one member ask for many pages of the longest messages at once, on a node that dies if it takes too
// much memory. Each page must arrive whole, and another member must be served while the first one reads nothing.
func TestReplyMemory(t *testing.T) {
	testenv.Part(t, "server")
	databaseURL := pgtest.URL(t)
	n := startNode(t, "--database-url", databaseURL, "--public-url", publicOrigin, defaultGOGC, variablePrefix+"GOMAXPROCS=2")
	stage := newStage(t, databaseURL, n)
	f := publicForum{stage.prepareCommunity(t, personaOf('A')), t}
	members := make([]protocol.AnyID, 20)
	for i := range members {
		members[i] = f.addUser(fmt.Sprint("reader", i), protocol.RoleUser)
		f.addMemberByID(members[i], "Member")
	}
	f.insertRows(t)
	botToken, botHistory := addHistoryBot(t, f)
	spans := func(unit string) string {
		return `"attachments":[],"spans":[{"type":"PLAINTEXT","text":"` + strings.Repeat(unit, protocol.MaxMessageText/len(unit)) + `"}]}`
	}
	f.sql(`UPDATE app_user SET created_at = '2020-01-01' WHERE id = '$target'`)
	f.as("me", "PUT /api/channels/$forum/publication {}")
	f.vars["question"] = f.write("target", `POST /api/forums/$forum/posts {"name":"Long",`+spans("&"))
	for range protocol.MaxPage / 2 {
		f.as("target", `POST /api/threads/$question/replies {"parentMessageId":"$question",`+spans("&"))
	}
	f.reply("target", "stored")
	for range protocol.MaxPage {
		f.as("target", `POST /api/messages {"channelId":"$second",`+spans("oak "))
	}
	f.vars["last"] = f.write("target", `POST /api/messages {"channelId":"$second",`+spans("oak "))
	member, neighbor := stage.token(t, f.id("target"), newID()), f.token
	history := f.expand("/api/messages/channel/$second?limit=100")
	expectPage := func(t *testing.T, token string) {
		t.Helper()
		if got := fetch(t, "GET", n.url()+history, token); len(got.body) < longPageBytes {
			t.Fatalf("a page has the status %d and %d bytes", got.StatusCode, len(got.body))
		}
	}
	capMemory(t, n, 512<<20)
	flood := func(name string, test func(*testing.T)) {
		t.Run(name, func(t *testing.T) {
			_ = os.WriteFile(fmt.Sprintf("/proc/%d/clear_refs", n.cmd.Process.Pid), []byte("5"), 0) // resets the peak, which is only logged
			before := memoryOf(t, n, "VmRSS")
			test(t)
			t.Logf("from %d MiB to a peak of %d", before>>20, memoryOf(t, n, "VmHWM")>>20)
		})
	}

	askOnSockets := func(t *testing.T) (sockets []*nativeClient) {
		t.Helper()
		for range 5 {
			c := dialNative(t, n, member)
			c.awaitEvent("ready")
			sockets = append(sockets, c)
		}
		for id := range 200 {
			page := map[string]any{"channelId": f.vars["second"], "limit": protocol.MaxPage, "continuationToken": f.vars["last"]}
			sockets[id%len(sockets)].send(map[string]any{"id": 1 + id, "op": protocol.MessageList.Name, "d": page})
		}
		expectPage(t, neighbor)
		return sockets
	}
	flood("sockets", func(t *testing.T) {
		var readers sync.WaitGroup
		var pages pageCount
		for _, c := range askOnSockets(t) {
			readers.Go(func() {
				for range 40 {
					got := c.awaitFrame("a page", func(f frame) bool { return f.ID != 0 })
					if got.Err != nil {
						pages.add(t, got.Err.Status, 0)
					} else {
						pages.add(t, http.StatusOK, int64(len(got.OK)))
					}
				}
			})
		}
		readers.Wait()
		pages.check(t)
	})
	flood("sockets that are never read", func(t *testing.T) {
		sockets := askOnSockets(t)
		if got := dialNative(t, n, member).call(1, protocol.UserProfile.Name, map[string]any{}); got.Err != nil {
			t.Errorf("a small read of the same member: %+v", got.Err)
		}
		for _, c := range sockets {
			c.conn.Close()
		}
		expectPage(t, member)
	})

	for _, c := range []struct{ name, request, token, body string }{
		{"REST", "GET " + history + "&details=people", member, ""},
		{"range", "POST /api/messages/range", member, `{"channelId":"$second","seq":1000,"older":100}`},
		{"search", "GET /api/messages/search/channel/$second?q=oak&limit=100", member, ""},
		{"thread", "GET /api/threads/$question/replies?limit=100", member, ""},
		{"Discord", "GET " + botHistory, botToken, ""},
	} {
		flood(c.name, func(t *testing.T) {
			var responses []func() (int, int64)
			for range testenv.Size(60, 200) {
				responses = append(responses, sendUnread(t, n, f.expand(c.request), c.token, f.expand(c.body)))
			}
			expectPage(t, neighbor)
			readAll(t, responses)
		})
	}

	flood("many members", func(t *testing.T) {
		var responses []func() (int, int64)
		for _, id := range members {
			token := stage.token(t, id, newID())
			for range 4 {
				responses = append(responses, sendUnread(t, n, "GET "+history+"&continuationToken="+f.vars["last"], token, ""))
			}
		}
		readAll(t, responses)
	})

	flood("public pages that are never read", func(t *testing.T) {
		client := &http.Client{Transport: &http.Transport{DisableCompression: true}}
		var statuses []int
		for range 8 {
			res, err := client.Get(n.url() + f.expand("/public/posts/$question"))
			if err != nil {
				t.Fatal(err)
			}
			defer res.Body.Close()
			statuses = append(statuses, res.StatusCode)
		}
		if statuses[0] != http.StatusOK || statuses[len(statuses)-1] != http.StatusServiceUnavailable {
			t.Errorf("got %v, want pages and then refusals", statuses)
		}
		expectPage(t, neighbor)
	})
}

// addHistoryBot returns the token of a new bot, and its path for a page of the channel "second".
func addHistoryBot(t *testing.T, f publicForum) (token, path string) {
	t.Helper()
	n := f.stage.nodes[0]
	var bot protocol.BotWithToken
	if err := n.api().WithToken(f.token).Call(within(t), "POST", "/api/bots", map[string]any{"name": "Reader"}, &bot); err != nil {
		t.Fatal(err)
	}
	f.as("me", `POST /api/community/$community/bots {"actions":[],"botId":"`+bot.Bot.User.ID.String()+`"}`)
	get := func(path, field string) string {
		return gjson.Get(fetch(t, "GET", n.url()+"/api/v10"+path, bot.Token).body, field).String()
	}
	channel := get("/guilds/"+get("/users/@me/guilds", "0.id")+"/channels", `#(name=="second").id`)
	return bot.Token, "/api/v10/channels/" + channel + "/messages?limit=100"
}

// pageCount counts the answers to a flood. On a busy machine, the last requests wait too long and are refused.
type pageCount struct{ whole, refused atomic.Int32 }

func (p *pageCount) add(t *testing.T, status int, size int64) {
	t.Helper()
	switch {
	case status == http.StatusOK && size >= longPageBytes:
		p.whole.Add(1)
	case status == http.StatusServiceUnavailable || status == http.StatusTooManyRequests:
		p.refused.Add(1)
	default:
		t.Errorf("a page has the status %d and %d bytes", status, size)
	}
}

func (p *pageCount) check(t *testing.T) {
	t.Helper()
	report := t.Logf
	if p.whole.Load() < 10 { // more than fit at once
		report = t.Errorf
	}
	report("%d pages arrived, and %d were refused", p.whole.Load(), p.refused.Load())
}

func readAll(t *testing.T, responses []func() (int, int64)) {
	t.Helper()
	var readers sync.WaitGroup
	var pages pageCount
	for _, read := range responses {
		readers.Go(func() {
			status, size := read()
			pages.add(t, status, size)
		})
	}
	readers.Wait()
	pages.check(t)
}

// sendUnread sends "METHOD path" on a connection of its own, and returns a function that reads the response.
func sendUnread(t *testing.T, n *node, request, token, body string) (read func() (status int, size int64)) {
	t.Helper()
	conn, err := net.Dial("tcp", n.addr)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { conn.Close() })
	const format = "%s HTTP/1.1\r\nHost: %s\r\nAuthorization: Bearer %s\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s"
	if _, err := fmt.Fprintf(conn, format, request, n.addr, token, len(body), body); err != nil {
		t.Fatal(err)
	}
	return func() (status int, size int64) {
		_ = conn.SetReadDeadline(time.Now().Add(testTimeout))
		res, err := http.ReadResponse(bufio.NewReader(conn), nil)
		if err != nil {
			return 0, 0
		}
		defer res.Body.Close()
		if size, err = io.Copy(io.Discard, res.Body); err != nil {
			return 0, size
		}
		return res.StatusCode, size
	}
}

// capMemory makes a node crash if it takes this many more bytes. Unlike a cgroup, it needs no root.
func capMemory(t *testing.T, n *node, more uint64) {
	t.Helper()
	limit := memoryOf(t, n, "VmData") + more
	if err := unix.Prlimit(n.cmd.Process.Pid, unix.RLIMIT_DATA, &unix.Rlimit{Cur: limit, Max: limit}, nil); err != nil {
		t.Fatal(err)
	}
}

// memoryOf returns a field of the process's status in bytes.
func memoryOf(t *testing.T, n *node, field string) uint64 {
	t.Helper()
	status, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", n.cmd.Process.Pid))
	match := regexp.MustCompile(field + `:\s+(\d+) kB`).FindSubmatch(status)
	if match == nil {
		t.Fatal("the server has died")
	}
	kib, _ := strconv.ParseUint(string(match[1]), 10, 64)
	return kib << 10
}
