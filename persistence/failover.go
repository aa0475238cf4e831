package persistence

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"runtime"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"
)

const (
	// silenceTimeout is how long a server may leave data or a TCP keepalive unacknowledged before its machine counts as lost.
	silenceTimeout = 15 * time.Second

	// dialTimeout bounds an attempt to reach one of several servers.
	dialTimeout = 3 * time.Second

	// skipUnresponsiveFor is how long the dialer skips a server that did not answer, if another server accepts connections.
	skipUnresponsiveFor = 10 * time.Second

	tcpUserTimeout = 18 // TCP_USER_TIMEOUT of Linux, which package syscall lacks

	codeReadOnly = "25006" // the error code of Postgres for a write in a read-only transaction
)

// failover lets new connections find the server that accepts writes after another one has taken over.
type failover struct {
	dialer net.Dialer

	mu               sync.Mutex
	lastServer       string               // address of the last server that accepted a connection of the pool
	lastUnresponsive map[string]time.Time // when each server last did not answer, by address
}

// configure makes the pool open its connections with f.dial, and close those that lead to a read-only server.
func (f *failover) configure(pc *pgxpool.Config) {
	f.lastUnresponsive = map[string]time.Time{}
	f.dialer.Control = limitSilence
	isOtherServer := func(c *pgconn.FallbackConfig) bool { // false for the fallback that only retries without TLS
		return c.Host != pc.ConnConfig.Host || c.Port != pc.ConnConfig.Port
	}
	if slices.ContainsFunc(pc.ConnConfig.Fallbacks, isOtherServer) { // the URL names several servers
		f.dialer.Timeout = dialTimeout
	}
	pc.ConnConfig.DialFunc = f.dial
	// After a failover, a server in the URL may have become a read-only standby, where all writes fail. So ValidateConnect
	// refuses new connections to a standby, and OnPgError closes an open connection when it turns out to be read-only.
	if pc.ConnConfig.ValidateConnect == nil { // nil unless the URL asks for a certain kind of server (target_session_attrs)
		pc.ConnConfig.ValidateConnect = pgconn.ValidateConnectTargetSessionAttrsPrimary
	}
	pc.ConnConfig.OnPgError = func(_ *pgconn.PgConn, err *pgconn.PgError) (keepConnection bool) {
		sessionHasEnded := strings.EqualFold(err.Severity, "FATAL")
		return !sessionHasEnded && err.Code != codeReadOnly
	}
}

// dial connects to a server. It fails at once for a server that did not answer recently, if another one has taken over:
// otherwise each new connection would first wait for the lost server.
func (f *failover) dial(ctx context.Context, network, address string) (net.Conn, error) {
	f.mu.Lock()
	anotherHasTakenOver := f.lastServer != "" && f.lastServer != address
	skip := anotherHasTakenOver && time.Since(f.lastUnresponsive[address]) < skipUnresponsiveFor
	f.mu.Unlock()
	if skip {
		return nil, fmt.Errorf("%s did not answer recently and is skipped", address)
	}
	conn, err := f.dialer.DialContext(ctx, network, address)
	if e, ok := errors.AsType[net.Error](err); ok && e.Timeout() {
		f.mu.Lock()
		f.lastUnresponsive[address] = time.Now()
		f.mu.Unlock()
	}
	return conn, err
}

// connected records which server has accepted a new connection of the pool.
func (f *failover) connected(c *pgconn.PgConn) {
	f.mu.Lock()
	f.lastServer = c.Conn().RemoteAddr().String()
	f.mu.Unlock()
}

// limitSilence is a net.Dialer.Control that makes Linux close a connection whose peer does not respond for silenceTimeout.
// Linux also closes it if the server is too busy for that long to read more of a large batch. So a server at a loopback address,
// which can't become unreachable, has no limit.
func limitSilence(_, address string, c syscall.RawConn) error {
	peer, err := netip.ParseAddrPort(address)
	isLocal := err != nil || peer.Addr().IsLoopback() // the address of a Unix socket is a path
	if runtime.GOOS != "linux" || isLocal {
		return nil
	}
	controlErr := c.Control(func(fd uintptr) {
		err = syscall.SetsockoptInt(int(fd), syscall.IPPROTO_TCP, tcpUserTimeout, int(silenceTimeout.Milliseconds()))
	})
	return errors.Join(controlErr, err)
}
