package media

import (
	"cmp"
	"context"
	"crypto/rand"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	testRoomPrefix = "connection-test"
	testedPaths    = 3 // UDP, TCP and TURN
	testLifetime   = time.Minute
	testAPITimeout = 5 * time.Second
)

// testRoom describes the rooms of a connection test. They have no actor, so their names hold all that other nodes need.
type testRoom struct {
	node    string
	expires time.Time // the token's own expiry is not enough, because LiveKit renews the tokens of participants
}

// newName never repeats a name, because LiveKit stops offering a path that has failed for a participant of a room.
func (r testRoom) newName() string {
	return fmt.Sprintf("%s_%s_%d_%s", testRoomPrefix, rand.Text(), r.expires.Unix(), r.node)
}

func parseTestRoom(name string) (room testRoom, isTest bool) {
	parts := strings.SplitN(name, "_", 4)
	if len(parts) < 4 || parts[0] != testRoomPrefix {
		return room, false
	}
	seconds, err := strconv.ParseInt(parts[2], 10, 64)
	return testRoom{node: parts[3], expires: time.Unix(seconds, 0)}, err == nil
}

// StartConnectionTest lets a user connect to the media server of a node. Call it only if Configured returns true.
func (s *Servers) StartConnectionTest(ctx context.Context, user protocol.UserID, node int) (protocol.ConnectionTest, error) {
	nodes := s.nodesByName()
	if node > len(nodes) {
		return protocol.ConnectionTest{}, protocol.NotFound(protocol.ReasonNodeNotFound, "No node has this number")
	}
	room := testRoom{node: nodes[node-1].ID, expires: time.Now().Add(testLifetime)}
	test := protocol.ConnectionTest{
		IsExternal: s.isExternal(), IsReachable: s.isReachable(ctx, room), Node: node, NodeCount: len(nodes), NodeID: room.node,
	}
	for range testedPaths {
		name := room.newName()
		token, err := s.OwnServer().SignForConnectionTest(name, user.String(), room.expires)
		if err != nil {
			return protocol.ConnectionTest{}, err
		}
		test.Tokens = append(test.Tokens, token)
		time.AfterFunc(testLifetime, func() { s.endTest(room.node, name, user) })
	}
	return test, nil
}

// nodesByName returns the nodes that can host calls. With an external media server, this node stands for all.
func (s *Servers) nodesByName() []cluster.Member {
	if s.isExternal() {
		return []cluster.Member{{ID: s.node.ID()}}
	}
	nodes := slices.DeleteFunc(slices.Clone(s.node.View().Members), func(m cluster.Member) bool { return !canHostCalls(m) })
	slices.SortFunc(nodes, func(a, b cluster.Member) int { return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID)) })
	return nodes
}

// isReachable starts the room's media server if it is idle, and reports whether it accepts a request.
func (s *Servers) isReachable(ctx context.Context, room testRoom) bool {
	ctx, cancel := context.WithTimeout(ctx, testAPITimeout)
	defer cancel()
	api, err := s.locateTestRoom(ctx, room)
	if err == nil {
		_, err = s.OwnServer().Participants(ctx, api, room.newName())
	}
	if err != nil {
		s.cfg.Log.Info("a connection test could not reach the media server", "node", room.node, "error", err)
	}
	return err == nil
}

func (s *Servers) locateTestRoom(ctx context.Context, room testRoom) (string, error) {
	if time.Now().After(room.expires) {
		return "", protocol.ErrForbidden
	}
	return s.apiURL(ctx, room.node, false /* stayIdle */)
}

// endTest disconnects a client that has not left by itself.
func (s *Servers) endTest(node, room string, user protocol.UserID) {
	ctx, cancel := context.WithTimeout(context.Background(), testAPITimeout)
	defer cancel()
	if err := s.Remove(ctx, node, room, user.String()); err != nil {
		s.cfg.Log.Debug("could not end a connection test", "room", room, "error", err)
	}
}

// CheckAddress compares this node's media address with the public URL. Call it only after Start.
func (s *Servers) CheckAddress(ctx context.Context, usesCDN bool) protocol.MediaAddressCheck {
	return s.OwnServer().CheckAddress(ctx, usesCDN)
}
