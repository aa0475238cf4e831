package service

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

// Timeouts for requests to all nodes. They are short, because one of the nodes may have just failed.
const (
	nodeLoadTimeout = 2 * time.Second
	unstoredTimeout = 500 * time.Millisecond // shorter, because clients wait for it when they connect
)

// LocalNode has the functions with which this node answers requests from any node, including itself.
type LocalNode struct {
	Load           func() protocol.NodeLoad // how busy this node is
	ConnectedUsers func() []protocol.UserID
	// Drain moves the actors and clients of this node to the other nodes. Later calls return the result of the first.
	Drain func() error
	// Reload drops everything that this node has cached from the database. It returns when that is done.
	Reload func() error
	// ReloadKeys returns when this node uses the stored keys.
	ReloadKeys func(context.Context) (persistence.KeyState, error)
	// UnstoredPlaces is Service.UnstoredPlaces: it lists a user's places that have unstored messages.
	UnstoredPlaces func(context.Context, protocol.UserID) ([]protocol.Place, error)
	// RecentMessages is Service.RecentMessages.
	RecentMessages func(readers []cluster.Key) []protocol.RecentMessage
}

// NodeDirectory sends requests to all nodes of the cluster. A nil *NodeDirectory, as in most tests, has no nodes.
type NodeDirectory struct {
	node *cluster.Node
	log  *slog.Logger
}

// NewNodeDirectory returns the NodeDirectory of a node.
func NewNodeDirectory(n *cluster.Node, log *slog.Logger) *NodeDirectory {
	return &NodeDirectory{n, log}
}

// Serve starts the actor that answers requests to this node by calling the functions in local.
func (d *NodeDirectory) Serve(local LocalNode) error {
	_, err := d.node.Spawn(protocol.NodeActor, actor.PropsFromFunc(func(ctx actor.Context) {
		reply := cluster.Replier(ctx)
		switch m := ctx.Message().(type) { // an actor must not wait, so slow functions run on other goroutines
		case *protocol.AskNodeLoad:
			load := local.Load()
			reply(&load, nil)
		case *protocol.AskConnectedUsers:
			reply(&protocol.ConnectedUsers{Users: local.ConnectedUsers()}, nil)
		case *protocol.StartDrain:
			go func() {
				defer panics.Log(d.log, "drain")
				reply(&protocol.Done{}, local.Drain())
			}()
		case *protocol.ReloadData:
			go func() {
				defer panics.Log(d.log, "reload data")
				reply(&protocol.Done{}, local.Reload())
			}()
		case *protocol.ReloadKeys:
			go func() {
				defer panics.Log(d.log, "reload keys")
				limited, cancel := context.WithTimeout(context.Background(), cluster.MaxConfirmWait)
				defer cancel()
				_, err := local.ReloadKeys(limited)
				reply(&protocol.Done{}, err)
			}()
		case *protocol.AskUnstored:
			go func() {
				defer panics.Log(d.log, "list unstored messages")
				if m.Unchecked {
					reply(&protocol.Unstored{Recent: local.RecentMessages(m.Readers)}, nil)
					return
				}
				limited, cancel := context.WithTimeout(context.Background(), unstoredTimeout)
				defer cancel()
				places, err := local.UnstoredPlaces(limited, m.User)
				reply(&protocol.Unstored{Places: places}, err)
			}()
		}
	}))
	return err
}

func (d *NodeDirectory) members() []cluster.Member {
	if d == nil {
		return nil
	}
	return d.node.View().Members
}

// askAll sends a request to all nodes, including this one, and waits for their replies.
func (d *NodeDirectory) askAll(ctx context.Context, msg any) []cluster.NodeAnswer {
	if d == nil {
		return nil
	}
	return d.node.AskAllNodes(ctx, protocol.NodeActor, msg)
}

// Reload makes all nodes reload their data. It is needed after an import, which writes directly to Postgres. The error
// names the nodes that did not confirm the reload.
func (d *NodeDirectory) Reload(ctx context.Context) error {
	if d != nil && d.node.OutReason() != "" {
		return fmt.Errorf("this node is out of the cluster: %s", d.node.OutReason())
	}
	var errs []error
	for _, r := range d.askAll(ctx, &protocol.ReloadData{}) {
		if r.Err != nil {
			errs = append(errs, fmt.Errorf("node %s: %w", r.Node.ID, r.Err))
		}
	}
	return errors.Join(errs...)
}

// ReloadKeys makes all nodes load replaced keys, even if ctx is canceled. After protocol.ErrNotConfirmed, a node may use the
// old ones until it notices the replacement itself.
func (d *NodeDirectory) ReloadKeys(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), cluster.MaxConfirmWait)
	defer cancel()
	for _, r := range d.askAll(ctx, &protocol.ReloadKeys{}) {
		if r.Err != nil {
			return protocol.ErrNotConfirmed
		}
	}
	return d.node.Confirm(ctx)
}

// unstoredPlaces asks all nodes for the user's places that have unstored messages. It ignores nodes that reply too late.
func (d *NodeDirectory) unstoredPlaces(ctx context.Context, user protocol.UserID) (places []protocol.Place) {
	ctx, cancel := context.WithTimeout(ctx, unstoredTimeout)
	defer cancel()
	for _, r := range d.askAll(ctx, &protocol.AskUnstored{User: user}) {
		if unstored, ok := r.Reply.(*protocol.Unstored); ok {
			places = append(places, unstored.Places...)
		}
	}
	return places
}

// Loads asks all nodes, including this one, for their *protocol.NodeLoad.
func (d *NodeDirectory) Loads(ctx context.Context) []cluster.NodeAnswer {
	return d.askAll(ctx, &protocol.AskNodeLoad{})
}

// list returns all nodes with their version and load. A node that does not answer has the state NodeUnknown.
func (d *NodeDirectory) list(ctx context.Context) []protocol.ClusterNode {
	ctx, cancel := context.WithTimeout(ctx, nodeLoadTimeout)
	defer cancel()
	list := []protocol.ClusterNode{}
	for _, r := range d.Loads(ctx) {
		n := protocol.ClusterNode{
			ID: r.Node.ID, Name: r.Node.Name, Self: r.Node.ID == d.node.ID(), State: protocol.NodeUnknown,
			Actors: map[string]int64{},
		}
		if r.Node.Host != "" { // empty if the server runs as a single node
			n.Address = r.Node.Address()
		}
		if load, ok := r.Reply.(*protocol.NodeLoad); ok {
			n.State, n.Version, n.Sockets, n.Actors = protocol.NodeActive, load.Version, load.Sockets, load.Actors
			n.RunsDatabase, n.StorageProblem = load.RunsDatabase, load.StorageProblem
			if r.Node.Draining {
				n.State = protocol.NodeDraining
			}
		}
		list = append(list, n)
	}
	if d != nil {
		for _, out := range d.node.OutNodes() {
			list = append(list, protocol.ClusterNode{
				ID: out.ID, Name: out.Name, Address: out.Address, State: protocol.NodeOut, Problem: out.Problem, Actors: map[string]int64{},
			})
		}
	}
	return list
}

// drain moves the actors and clients of a node to the other nodes. It returns when they have moved.
func (d *NodeDirectory) drain(ctx context.Context, id string) error {
	members := d.members()
	if !slices.ContainsFunc(members, func(m cluster.Member) bool { return m.ID == id }) {
		return protocol.NotFound(protocol.ReasonNodeNotFound, "No node has this id")
	}
	if !slices.ContainsFunc(members, func(m cluster.Member) bool { return m.ID != id && !m.Draining }) {
		return protocol.Conflict(protocol.ReasonLastNode, "No other node can take over its actors and clients: start one first, or stop this server")
	}
	if d.isOnlyNodeWithFiles(ctx, id) {
		return protocol.Conflict(protocol.ReasonStorageNotShared, "No other node can serve all files: give them the same --files and --blob-url first")
	}
	d.log.Info("an owner of the instance drains a node", "node", id)
	_, err := d.node.AskNode(ctx, id, protocol.NodeActor, &protocol.StartDrain{})
	return err
}

// isOnlyNodeWithFiles reports whether every active node but this one has a problem with its storage of files.
func (d *NodeDirectory) isOnlyNodeWithFiles(ctx context.Context, id string) bool {
	hasFiles := false
	for _, answer := range d.Loads(ctx) {
		load, ok := answer.Reply.(*protocol.NodeLoad)
		switch {
		case answer.Node.ID == id:
			hasFiles = ok && load.StorageProblem == ""
		case !answer.Node.Draining && (!ok || load.StorageProblem == ""): // a slow node may have them
			return false
		}
	}
	return hasFiles
}
