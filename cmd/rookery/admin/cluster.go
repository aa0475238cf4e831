package admin

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"github.com/urfave/cli/v3"

	"github.com/rookery-chat/rookery/protocol"
)

func clusterCommand() cli.Command {
	return cli.Command{
		Name: "cluster", Usage: "list the cluster's nodes and their actors, or drain a node", ArgsUsage: "[drain [NODE]]",
		Description: "cluster drain moves a node's clients and actors to the other nodes before you stop it.\n" +
			"NODE is its name or a prefix of its ID. The default is --node-name, or the node of this data directory.",
		Flags: []cli.Flag{yesFlag(), jsonFlag()},
	}
}

// runCluster implements "rookery cluster", which lists the nodes, and "rookery cluster drain [NODE]".
func runCluster(ctx context.Context, h *Host, command *cli.Command) error {
	args := command.Args().Slice()
	switch {
	case len(args) > 0 && args[0] != "drain":
		return fmt.Errorf("unknown command \"cluster %s\", only cluster drain exists, %w", args[0], ErrUsage)
	case len(args) > 2:
		return fmt.Errorf("cluster drain drains one node at a time, %w", ErrUsage)
	}
	// Do not start a temporary server as other commands do: it would list only itself.
	c, err := connectAsOwner(ctx, h.Settings.Data)
	if errors.Is(err, errNoServer) {
		return fmt.Errorf("no server runs with the data directory %s, or it is still waiting for its database: start it, or "+
			"name another with --data", h.Settings.Data)
	} else if err != nil {
		return err
	}
	nodes, err := call(ctx, c, protocol.NodeList, protocol.None{})
	switch {
	case err != nil:
		return err
	case len(args) > 0: // args[0] is "drain", as checked above
		return drain(ctx, c, nodes, command)
	}
	return printResult(command, nodes, func(out io.Writer) { writeNodes(out, nodes) })
}

// writeNodes prints a table of nodes. It has a column for each kind of actor, with the number that each node runs. A star
// marks the node that this command is connected to.
func writeNodes(out io.Writer, nodes []protocol.ClusterNode) {
	kinds := map[string]bool{}
	for i := range nodes {
		for kind := range nodes[i].Actors {
			kinds[kind] = true
		}
	}
	columns := slices.Sorted(maps.Keys(kinds))
	rows := []string{"NODE\tNAME\tADDRESS\tSTATE\tVERSION\tSOCKETS\t" + strings.ToUpper(strings.Join(columns, "\t"))}
	for i := range nodes {
		n := &nodes[i]
		id, state := n.ID, strings.ToLower(n.State)
		if n.Self {
			id += " *"
		}
		row := fmt.Sprintf("%s\t%s\t%s\t%s\t%s\t%d",
			id, cmp.Or(n.Name, "-"), cmp.Or(n.Address, "-"), state, cmp.Or(n.Version, "-"), n.Sockets)
		for _, kind := range columns {
			row += fmt.Sprintf("\t%d", n.Actors[kind])
		}
		rows = append(rows, row)
	}
	writeTable(out, rows)
	for i := range nodes {
		n := &nodes[i]
		if n.RunsDatabase && len(nodes) > 1 {
			fmt.Fprintf(out, "\nNode %s runs the database. Stopping it takes down the whole cluster.\n", nodeLabel(nodes, n))
		}
		if n.State == protocol.NodeOut {
			fmt.Fprintf(out, "\nNode %s is out of the cluster: %s.\n", nodeLabel(nodes, n), n.Problem)
		}
		if n.StorageProblem != "" {
			fmt.Fprintf(out, "\nNode %s can't serve all files: %s.\n", nodeLabel(nodes, n), n.StorageProblem)
		}
	}
}

// nodeLabel returns the name of n, or its id if the name does not identify it among the nodes.
func nodeLabel(nodes []protocol.ClusterNode, n *protocol.ClusterNode) string {
	isNamesake := func(other protocol.ClusterNode) bool { return other.Name == n.Name && other.ID != n.ID }
	if n.Name == "" || slices.ContainsFunc(nodes, isNamesake) {
		return n.ID
	}
	return n.Name
}

// drain implements "rookery cluster drain [NODE]".
func drain(ctx context.Context, c *client, nodes []protocol.ClusterNode, command *cli.Command) error {
	n, err := findNode(nodes, command.Args().Get(1), command.String("node-name"))
	if err != nil {
		return err
	}
	label := nodeLabel(nodes, n)
	if n.State == protocol.NodeOut {
		return fmt.Errorf("node %s is out of the cluster, so it has no clients or actors: you can stop it", label)
	}
	question := "Move all clients and actors of node " + label + " to other nodes? It won't accept any until it restarts."
	next := ": you can stop it. Calls on its media server last until then."
	if n.RunsDatabase {
		question += " It runs the database, so restarting it takes down the whole cluster."
		next = ". Keep it running: it runs the database, so stopping it takes down the whole cluster."
	}
	if err := confirm(command, question); err != nil {
		return err
	}
	if _, err := call(ctx, c, protocol.NodeDrain, protocol.DrainNode{ID: n.ID}); err != nil {
		return err
	}
	return printResult(command, protocol.Success{Success: true}, func(out io.Writer) {
		fmt.Fprintf(out, "Node %s has no clients or actors anymore%s\n", label, next)
	})
}

// findNode returns the node that argument names, by its name or the beginning of its id. Without an argument it returns
// the node with the name nodeName, and without that the node that this command is connected to.
func findNode(nodes []protocol.ClusterNode, argument, nodeName string) (*protocol.ClusterNode, error) {
	filter := func(matches func(n protocol.ClusterNode) bool) []protocol.ClusterNode {
		return slices.DeleteFunc(slices.Clone(nodes), func(n protocol.ClusterNode) bool { return !matches(n) })
	}
	wanted := cmp.Or(argument, nodeName)
	var found []protocol.ClusterNode
	if argument == "" { // nodeName may come from the settings of this node, and other nodes may have the same
		found = filter(func(n protocol.ClusterNode) bool { return n.Self && (nodeName == "" || n.Name == nodeName) })
	}
	if len(found) == 0 {
		found = filter(func(n protocol.ClusterNode) bool { return n.Name == wanted })
	}
	if len(found) == 0 && argument != "" {
		found = filter(func(n protocol.ClusterNode) bool { return strings.HasPrefix(n.ID, argument) })
	}
	switch {
	case len(found) == 1:
		return &found[0], nil
	case len(found) == 0 && argument == "":
		return nil, fmt.Errorf("no node has the name %s of --node-name: rookery cluster lists all", wanted)
	case len(found) == 0:
		return nil, fmt.Errorf("no node has the id or name %s: rookery cluster lists all", wanted)
	}
	ids := make([]string, len(found))
	for i := range found {
		ids[i] = found[i].ID
	}
	return nil, fmt.Errorf("several nodes match %s: name one by its id (%s)", wanted, strings.Join(ids, ", "))
}
