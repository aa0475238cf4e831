package cluster

import (
	"time"
)

// Functions of registry.go.
var (
	RegisterType = registerType
	Encode       = encode
	Decode       = decode
)

// Functions of harness_test.go.
var (
	LogOfTests   = testLog
	RefereeOf    = refereeOf
	StartNode    = startNode
	AwaitMembers = awaitMembers
	Eventually   = eventually
)

// SetResendDelay sets how long an ask waits for the answer of another node before it is sent again. Call it
// before the first ask.
func (n *Node) SetResendDelay(d time.Duration) { n.resendDelay.set(d) }

// HasLost reports whether gossip has lost a node, which may still be a member.
func (n *Node) HasLost(id string) bool {
	n.membership.mu.Lock()
	d := n.membership.delegate
	n.membership.mu.Unlock()
	d.mu.Lock()
	defer d.mu.Unlock()
	return !d.lost[id].IsZero()
}

// DeriveTLS is a function of tls.go.
var DeriveTLS = deriveTLS
