package browsertest

import (
	"bufio"
	"bytes"
	"context"
	_ "embed"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"os"
	"path"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/gobwas/ws"
	"github.com/golang-jwt/jwt/v5"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

//go:embed testdata/members.sql
var members string

const (
	memberCount = 1000 // users that members.sql creates
	readers     = 50   // members that have the channel open and receive its messages; the others receive unread counts
)

// memberToken signs an access token for a member. A login would need much longer, because it checks a
// password.
func memberToken(t *testing.T, server *webtest.Server, n int) string {
	t.Helper()
	var secrets struct{ JWTSecret string }
	raw, err := os.ReadFile(filepath.Join(server.Data, "secrets.json"))
	if err == nil {
		err = json.Unmarshal(raw, &secrets)
	}
	if err != nil {
		t.Fatal(err)
	}
	id := func(kind int) string { return fmt.Sprintf("00000000-0000-7000-800%d-%012d", kind, n) } // kind 1 is the user's id in members.sql
	token, err := jwt.NewWithClaims(jwt.SigningMethodHS256, jwt.MapClaims{
		"username": fmt.Sprint("member", n), "role": "USER", "sub": id(1), "sid": id(2), "jti": id(3),
		"iat": time.Now().Unix(), "exp": time.Now().Add(time.Hour).Unix(),
	}).SignedString([]byte(secrets.JWTSecret))
	if err != nil {
		t.Fatal(err)
	}
	return token
}

// member is a client of the native protocol. Each sends one message.
type member struct {
	conn    net.Conn
	in      *bufio.Reader
	writing sync.Mutex
	channel string
	sent    chan error // gets a value for each reply to message.send
	seqs    []string   // numbers of the received messages; read it after done
	want    int        // messages to receive
	done    chan error // gets a value when all messages have arrived
}

// connect connects a member, and waits until the session is ready.
func connect(ctx context.Context, url, token, channel string, reads bool) (*member, error) {
	conn, in, _, err := ws.Dialer{Protocols: []string{"rookery.v1.json"}}.Dial(ctx, strings.Replace(url, "http", "ws", 1)+"/ws")
	if err != nil {
		return nil, err
	}
	if in == nil { // else it contains frames that came together with the handshake
		in = bufio.NewReader(conn)
	}
	c := &member{conn: conn, in: in, channel: channel, sent: make(chan error, 1), done: make(chan error, 1)}
	hello := map[string]any{"token": token, "mode": "focused", "figures": false}
	if reads {
		hello["focus"], c.want = []string{channel}, memberCount
	}
	if err := c.write(map[string]any{"op": "hello", "d": hello}); err != nil {
		return nil, err
	}
	first, err := c.read()
	if err != nil || !bytes.Contains(first, []byte(`"ev":"ready"`)) {
		return nil, fmt.Errorf("the first frame is %.200s, want ready: %w", first, err)
	}
	go c.run()
	return c, nil
}

func (c *member) write(frame any) error {
	raw, err := json.Marshal(frame)
	if err != nil {
		return err
	}
	c.writing.Lock()
	defer c.writing.Unlock()
	return ws.WriteFrame(c.conn, ws.MaskFrame(ws.NewTextFrame(raw)))
}

// read returns the next text frame, and answers pings.
func (c *member) read() ([]byte, error) {
	for {
		f, err := ws.ReadFrame(c.in)
		switch {
		case err != nil:
			return nil, err
		case f.Header.OpCode == ws.OpText:
			return f.Payload, nil
		case f.Header.OpCode == ws.OpClose:
			return nil, fmt.Errorf("the server closed the connection: %q", f.Payload)
		case f.Header.OpCode == ws.OpPing:
			c.writing.Lock()
			err = ws.WriteFrame(c.conn, ws.MaskFrame(ws.NewPongFrame(f.Payload)))
			c.writing.Unlock()
			if err != nil {
				return nil, err
			}
		}
	}
}

// run reads until the connection ends. It searches in the frames, because decoding all of them would take
// most of the test's time.
func (c *member) run() {
	for {
		frame, err := c.read()
		switch {
		case err != nil:
			sendIfFree(c.sent, err)
			sendIfFree(c.done, err)
			return
		case bytes.HasPrefix(frame, []byte(`{"id":1,"ok"`)):
			c.sent <- nil
		case bytes.HasPrefix(frame, []byte(`{"id":1,`)):
			c.sent <- errors.New(string(frame))
		case bytes.Contains(frame[:min(len(frame), 40)], []byte(`"newMessage"`)):
			_, after, _ := bytes.Cut(frame, []byte(`"seq":`))
			seq, _, _ := bytes.Cut(after, []byte(","))
			if c.seqs = append(c.seqs, string(seq)); len(c.seqs) == c.want {
				c.done <- nil
			}
		}
	}
}

// sendIfFree sends an error unless the channel is full.
func sendIfFree(to chan<- error, err error) {
	select {
	case to <- err:
	default:
	}
}

// send sends a message without waiting for the reply.
func (c *member) send(text string) error {
	return c.write(map[string]any{"id": 1, "op": "message.send", "d": map[string]any{
		"channelId": c.channel, "spans": []map[string]string{{"type": "PLAINTEXT", "text": text}}, "attachments": []string{},
	}})
}

// connectMembers connects all members, 32 at a time.
func connectMembers(t *testing.T, server *webtest.Server, channel string) []*member {
	t.Helper()
	all, errs := make([]*member, memberCount), make([]error, memberCount)
	var wg sync.WaitGroup
	slots := make(chan struct{}, 32)
	for i := range all {
		token := memberToken(t, server, i+1)
		slots <- struct{}{}
		wg.Go(func() {
			all[i], errs[i] = connect(t.Context(), server.URL, token, channel, i < readers)
			<-slots
		})
	}
	wg.Wait()
	t.Cleanup(func() {
		for _, c := range all {
			if c != nil {
				_ = c.conn.Close()
			}
		}
	})
	if err := errors.Join(errs...); err != nil {
		t.Fatalf("%.2000s", err)
	}
	return all
}

// sendFromAll has all these members send a message at the same time, and waits until the server has
// acknowledged them.
func sendFromAll(t *testing.T, all []*member) {
	t.Helper()
	for i, c := range all {
		if err := c.send(fmt.Sprintf("This is message %d.", i)); err != nil {
			t.Fatal(err)
		}
	}
	for _, c := range all {
		await(t, c.sent)
	}
}

// await waits for a result of a member.
func await(t *testing.T, from <-chan error) {
	t.Helper()
	select {
	case err := <-from:
		if err != nil {
			t.Fatal(err)
		}
	case <-time.After(2 * time.Minute):
		t.Fatal("timeout: a member still waits for replies or messages")
	}
}

// frameScript records how long each frame of the page takes.
const frameScript = `globalThis.gaps = [], globalThis.last = performance.now(), requestAnimationFrame(function next(now) {
	gaps.push(now - last);
	last = now;
	requestAnimationFrame(next);
}), true`

// TestThousandMembersSendAtOnce has 1,000 members send messages at the same time. Each message must arrive
// once and in order, also in a browser that shows the channel. When its user has scrolled up, the visible
// messages must not move.
func TestThousandMembersSendAtOnce(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t, "--trusted-networks", "127.0.0.1") // more connect at once than one address may
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUpInstance("bea", "Heron & Hull")
	server.ExecSQL(t, members)
	server.Kill() // the server may have cached the members of the community
	server.Launch(t)
	channel := bea.PathOf("announcements")
	all := connectMembers(t, server, path.Base(channel))
	bea.Open(channel)
	bea.See("Be the first to say hello.")

	webtest.Eval[bool](bea, listScript+frameScript)
	sendFromAll(t, all[:memberCount/2])
	newest := webtest.Ask[struct {
		Messages []struct{ ID string }
	}](bea, "GET", "/api/messages/channel/"+path.Base(channel)+"?limit=50&continuationToken=", nil).Messages
	bea.Until(`rows().at(-1)?.dataset.message === "` + newest[0].ID + `" && isAtEnd()`)
	shown := webtest.Eval[[]string](bea, `rows().slice(-50).map((row) => row.dataset.message).reverse()`)
	for i, m := range newest {
		if m.ID != shown[i] {
			t.Fatalf("the page shows %v\nthe server has %v", shown, newest)
		}
	}

	webtest.Eval[bool](bea, `view.scrollTop -= 1500, true`)
	webtest.Eval[bool](bea, `globalThis.read = firstVisible(), globalThis.before = topOf(read), true`)
	sendFromAll(t, all[memberCount/2:])
	bea.Until(`/^(500|1000) new messages$/.test(find("control", "00 new messages")?.innerText)`) // 1000 if the window has no focus
	if moved := webtest.Eval[float64](bea, `Math.abs(topOf(read) - before)`); moved > 1 {
		t.Errorf("the visible messages moved by %g px while others were sent, want at most 1", moved)
	}
	gaps := webtest.Eval[[]float64](bea, `gaps.sort((a, b) => a - b)`)
	t.Logf("%d frames: 50%% took less than %.0f ms, 95%% less than %.0f, all less than %.0f",
		len(gaps), gaps[len(gaps)/2], gaps[len(gaps)*95/100], gaps[len(gaps)-1])

	for _, c := range all[:readers] {
		await(t, c.done)
		for i, seq := range c.seqs {
			if seq != strconv.Itoa(i+1) {
				t.Fatalf("the %dth message has the number %s: %v", i+1, seq, c.seqs[:i+1])
			}
		}
	}
}
