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
		Name: "cluster", Usage: "list the nodes with what they run, or drain one", ArgsUsage: "[drain [NODE]]",
		Description: "cluster drain moves the clients and actors of a node to the others, before you stop it.\n" +
			"NODE is the beginning of its id; without one it is the node of this data directory.",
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
		return fmt.Errorf("no server runs with the data directory %s: start it, or name another with --data", h.Settings.Data)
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
	rows := []string{"NODE\tADDRESS\tSTATE\tVERSION\tSOCKETS\t" + strings.ToUpper(strings.Join(columns, "\t"))}
	for i := range nodes {
		n := &nodes[i]
		id, state := n.ID, strings.ToLower(n.State)
		if n.Self {
			id += " *"
		}
		row := fmt.Sprintf("%s\t%s\t%s\t%s\t%d", id, cmp.Or(n.Address, "-"), state, cmp.Or(n.Version, "-"), n.Sockets)
		for _, kind := range columns {
			row += fmt.Sprintf("\t%d", n.Actors[kind])
		}
		rows = append(rows, row)
	}
	writeTable(out, rows)
}

// drain implements "rookery cluster drain [NODE]".
func drain(ctx context.Context, c *client, nodes []protocol.ClusterNode, command *cli.Command) error {
	idPrefix := command.Args().Get(1) // the argument NODE; empty if it is missing
	n, err := findNode(nodes, idPrefix)
	if err != nil {
		return err
	}
	if err := confirm(command, "Move all clients and actors of node "+n.ID+" to other nodes? It takes none again until "+
		"it is restarted."); err != nil {
		return err
	}
	if _, err := call(ctx, c, protocol.NodeDrain, protocol.DrainNode{ID: n.ID}); err != nil {
		return err
	}
	return printResult(command, protocol.Success{Success: true}, func(out io.Writer) {
		fmt.Fprintf(out,
			"Node %s has no clients and actors any more: you can stop it. Calls on its media server last until then.\n", n.ID)
	})
}

// findNode returns the only node whose id begins with idPrefix. If idPrefix is empty, it returns the node that this
// command is connected to.
func findNode(nodes []protocol.ClusterNode, idPrefix string) (found *protocol.ClusterNode, err error) {
	for i := range nodes {
		n := &nodes[i]
		matches := n.Self
		if idPrefix != "" {
			matches = strings.HasPrefix(n.ID, idPrefix)
		}
		if !matches {
			continue
		}
		if found != nil {
			return nil, fmt.Errorf("several nodes have an id that begins with %s: add more of it", idPrefix)
		}
		found = n
	}
	if found == nil {
		return nil, fmt.Errorf("no node has the id %s: rookery cluster lists all", idPrefix)
	}
	return found, nil
}
