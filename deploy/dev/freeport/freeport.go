package freeport

import (
	"context"
	"fmt"
	"math/rand/v2"
	"net"
	"strconv"
	"sync"
	"time"
)

const (
	firstPort = 22_000 // the embedded Postgres uses lower ones
	lastPort  = 32_000 // exclusive; Linux assigns ports from 32768 on, macOS from 49152 on

	// portsPerCall is how many consecutive ports the caller of Addr may use. A node of a cluster needs two.
	portsPerCall = 2
)

var (
	mu sync.Mutex
	// next is the port that Addr tries next. It begins at a random even port, because other processes may call Addr, too.
	next = firstPort + portsPerCall*rand.IntN((lastPort-firstPort)/portsPerCall)
)

// Addr returns the address 127.0.0.1 with a port on which no process listens. The port after it is free too. Addr
// returns the same port again only after it has returned all others.
func Addr() (string, error) {
	mu.Lock()
	defer mu.Unlock()
	for range (lastPort - firstPort) / portsPerCall {
		port := next
		next += portsPerCall
		if next >= lastPort {
			next = firstPort
		}
		if isFree(port) && isFree(port+1) {
			return address(port), nil
		}
	}
	return "", fmt.Errorf("no port of 127.0.0.1 between %d and %d is free", firstPort, lastPort)
}

// isFree reports whether a port is unused for both TCP and UDP.
func isFree(port int) bool {
	var conf net.ListenConfig
	l, err := conf.Listen(context.Background(), "tcp", address(port))
	if err != nil {
		return false
	}
	_ = l.Close()
	c, err := conf.ListenPacket(context.Background(), "udp", address(port))
	if err != nil {
		return false
	}
	return c.Close() == nil
}

func address(port int) string { return net.JoinHostPort("127.0.0.1", strconv.Itoa(port)) }

// AwaitListener waits until a program accepts TCP connections at an address. After a minute, it returns an error.
func AwaitListener(addr string) error {
	for deadline := time.Now().Add(time.Minute); ; time.Sleep(10 * time.Millisecond) {
		conn, err := new(net.Dialer).DialContext(context.Background(), "tcp", addr)
		if err == nil {
			return conn.Close()
		}
		if time.Now().After(deadline) {
			return err
		}
	}
}
