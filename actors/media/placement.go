package media

import (
	"slices"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/protocol"
)

// The labels of nodes with and without a built-in media server. A node of release 1.2 has neither: it keeps the calls that it
// assigns to itself, and gets no others.
const (
	LabelPresent = "media"
	LabelAbsent  = "no-media"
)

func hasMediaServer(m cluster.Member) bool { return slices.Contains(m.Labels, LabelPresent) }

func canHostCalls(m cluster.Member) bool {
	return !m.Draining && !slices.Contains(m.Labels, LabelAbsent)
}

// Configured reports whether calls are possible, on this node or another: operators may have switched voice off.
func (s *Servers) Configured() bool {
	own := s.OwnServer()
	if own == nil { // a call can move here before Start, and must not go unchecked
		return true
	}
	return own.Configured() || slices.ContainsFunc(s.node.View().Members, hasMediaServer)
}

// IsUsable reports whether the media server of a node can be used. A draining node is about to stop, so clients must not be
// sent to its server. An external server does not depend on any node, so it is always usable.
func (s *Servers) IsUsable(node string) bool {
	member, isMember := s.node.View().Member(node)
	return s.isExternal() || isMember && canHostCalls(member)
}

// HostFor returns the node that takes a room without a usable media server. That is thisNode, unless only others have one.
func (s *Servers) HostFor(room protocol.AnyID, thisNode string) string {
	view := s.node.View()
	if self, _ := view.Member(thisNode); !slices.Contains(self.Labels, LabelAbsent) {
		return thisNode
	}
	hosts := slices.DeleteFunc(slices.Clone(view.Members), func(m cluster.Member) bool { return m.Draining || !hasMediaServer(m) })
	if len(hosts) == 0 {
		return thisNode
	}
	return hosts[int(room[len(room)-1])%len(hosts)].ID // the end of an id is random
}
