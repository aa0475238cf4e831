package servertest

import (
	"bytes"
	"net"
	"net/url"
	"sync/atomic"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// commitBreaker is a proxy between a server and its Postgres. It can break a connection after Postgres has
// committed a transaction, and before the server receives the answer. The server does not know then whether
// the data is stored.
type commitBreaker struct {
	target    string
	statement atomic.Pointer[string] // breaks the next transaction that contains it; nil for none
}

// newCommitBreaker starts a proxy for the Postgres at target, and returns its address.
func newCommitBreaker(t *testing.T, target string) (b *commitBreaker, addr string) {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = l.Close() })
	b = &commitBreaker{target: target}
	go func() {
		for {
			client, err := l.Accept()
			if err != nil {
				return
			}
			go b.forward(client)
		}
	}()
	return b, l.Addr().String()
}

// forward forwards one connection until either side closes it.
func (b *commitBreaker) forward(client net.Conn) {
	defer client.Close()
	server, err := net.Dial("tcp", b.target)
	if err != nil {
		return
	}
	defer server.Close()
	var broken atomic.Bool // the client must not receive the answer to COMMIT
	go func() {
		defer client.Close()
		defer server.Close()
		buf := make([]byte, 64<<10)
		for {
			n, err := server.Read(buf)
			if err != nil || broken.Load() {
				return
			}
			if _, err := client.Write(buf[:n]); err != nil {
				return
			}
		}
	}()
	buf := make([]byte, 64<<10)
	for found := false; ; {
		n, err := client.Read(buf)
		if err != nil {
			return
		}
		if s := b.statement.Load(); s != nil {
			found = found || bytes.Contains(buf[:n], []byte(*s))
			if found && bytes.Contains(buf[:n], []byte("commit\x00")) && b.statement.CompareAndSwap(s, nil) {
				broken.Store(true)
			}
		}
		if _, err := server.Write(buf[:n]); err != nil {
			return
		}
	}
}

// breakAfter breaks the connection after the next transaction that contains a statement.
func (b *commitBreaker) breakAfter(statement string) { b.statement.Store(&statement) }

// hasBroken reports whether the connection of breakAfter is broken.
func (b *commitBreaker) hasBroken() bool { return b.statement.Load() == nil }

// startNodeWithBreaker starts a node whose connections to Postgres go through a breaker.
func startNodeWithBreaker(t *testing.T) (*commitBreaker, *node) {
	t.Helper()
	dsn, err := url.Parse(pgtest.URL(t))
	if err != nil {
		t.Fatal(err)
	}
	b, addr := newCommitBreaker(t, dsn.Host)
	dsn.Host = addr
	query := dsn.Query()
	query.Set("default_query_exec_mode", "cache_describe") // by default, a connection sends a statement's text only once
	dsn.RawQuery = query.Encode()
	return b, startNode(t, "--database-url", dsn.String())
}

// TestKickWithUnknownCommit kicks two members, but the server does not learn that the kick is stored. The
// members must lose access nevertheless. One owner retries the kick: the server answers that there is no
// such member, and applies the kick before. For the other member nobody retries, so the server must find
// out by itself.
func TestKickWithUnknownCommit(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	breaker, n := startNodeWithBreaker(t)
	setup, err := n.api().Setup(within(t))
	if err != nil {
		t.Fatal(err)
	}
	owner := n.api().WithToken(setup.Token)
	send := func(token, text string) (statusCode int) {
		return status(n.api().WithToken(token).Call(within(t), "POST", "/api/messages", load.MessageBody(setup.General, text), nil))
	}
	for name, retry := range map[string]bool{"kim": false, "lee": true} {
		id, token, err := n.api().Register(within(t), name, setup.Invite)
		if err != nil {
			t.Fatal(err)
		}
		member := newSocketClient(t, name, id, token, n)
		if got := send(token, "as a member"); got != 0 {
			t.Fatalf("%s sends as a member: got %d, want success", name, got)
		}

		breaker.breakAfter("INSERT INTO audit_entry")
		kick := func() (statusCode int) {
			return status(owner.Call(within(t), "POST", "/api/moderation/kick/"+setup.Community+"/"+id, map[string]any{}, nil))
		}
		if got := kick(); got != 503 || !breaker.hasBroken() {
			t.Fatalf("the kick of %s with an unknown result: got %d, want 503", name, got)
		}
		if retry {
			if got := kick(); got != 404 {
				t.Errorf("the second kick of %s: got %d, want 404", name, got)
			}
			if got := send(token, "still here"); got != 403 {
				t.Errorf("%s sends after the kick: got %d, want 403", name, got)
			}
		} else {
			await(t, name+" can't send any more", func() bool { return send(token, "still here") == 403 })
		}
		if got := send(setup.Token, "after the kick"); got != 0 {
			t.Errorf("the owner sends: got %d, want success", got)
		}
		// When the event of a later change has arrived, the message would have, too.
		if err := member.api.Call(within(t), "PATCH", "/api/users/profile", map[string]any{"bio": "a later change"}, nil); err != nil {
			t.Fatal(err)
		}
		await(t, name+" receives the event of the later change", func() bool { return member.hasReceived("userProfileUpdated", "a later change") })
		member.mustNotHaveReceived("newMessage", "after the kick")
	}
}

// TestGroupWithUnknownCommit creates a direct message group, but the server does not learn that it is
// stored. The other member must receive the messages of the group nevertheless.
func TestGroupWithUnknownCommit(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	breaker, n := startNodeWithBreaker(t)
	setup, err := n.api().Setup(within(t))
	if err != nil {
		t.Fatal(err)
	}
	owner := n.api().WithToken(setup.Token)
	id, token, err := n.api().Register(within(t), "kim", setup.Invite)
	if err != nil {
		t.Fatal(err)
	}
	kim := newSocketClient(t, "kim", id, token, n)

	breaker.breakAfter("INSERT INTO direct_message_group")
	if got := status(owner.Call(within(t), "POST", "/api/direct-messages", map[string]any{"userIds": []string{id}}, nil)); got != 503 || !breaker.hasBroken() {
		t.Fatalf("creating a group with an unknown result: got %d, want 503", got)
	}
	var groups []protocol.DirectGroup
	if err := owner.Call(within(t), "GET", "/api/direct-messages", nil, &groups); err != nil || len(groups) != 1 {
		t.Fatalf("the owner has the groups %v, %v, want 1", groups, err)
	}
	if err := owner.Call(within(t), "POST", "/api/messages", directMessageBody(groups[0].ID.String(), "hello"), nil); err != nil {
		t.Fatal(err)
	}
	kim.awaitEvent("newDirectMessage", "hello")
}
