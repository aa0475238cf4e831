//go:build linux

package main

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/signal"
)

var commands = map[string]func(ctx context.Context, args []string){
	// The commands of child processes.
	"floor":       runFloor,
	"transport":   runTransport,
	"subscribers": runSubscribers,
	"senders":     runSenders,
	"returning":   runReturning,

	"fanout": runFanout, // compares floor and transport, without a server
	"nodes":  runNodes,  // what the nodes of a large cluster cost each other
	"crowd":  runCrowd,  // what people cost who use the web client
	"open":   runOpen,   // what it costs when they open it
	"spread": runSpread, // what more nodes gain
	"page":   runPage,   // what a reader of the newest messages costs
	"sizes":  runSizes,  // the same jobs in a small and a large community

	"all": measure("all", memory, storm, serverFanout, serverHighest, sends, history, searches, recording, importing),

	"server-fanout":  measure("server-fanout", serverFanout),   // processor time per delivery
	"server-highest": measure("server-highest", serverHighest), // highest rate of deliveries
	"memory":         measure("memory", memory),                // of idle connections
	"idle":           measure("idle", idle),                    // processor time while nothing happens
	"storm":          measure("storm", storm),                  // many clients connect at once
	"failover":       measure("failover", failover),            // one of three nodes is killed
	"drain":          measure("drain", drain),                  // one of three nodes shuts down gracefully
	"sends":          measure("sends", sends),                  // messages stored per second
	"automod":        measure("automod", autoMod),              // what blocked words add to a send
	"history":        measure("history", history),              // pages of a long channel
	"search":         measure("search", searches),

	"memberships": measure("memberships", memberships), // a user in few and in many communities
	"messages":    measure("messages", messageCounts),  // few and many messages in the database

	"recording": measure("recording", recording), // shared screens
	"call":      measure("call", calls),          // three speakers and many listeners
	"import":    measure("import", importing),    // the history of another server
	"move":      measure("move", moving),         // the same from a fake of Discord's API
}

// measure returns a command that runs measurements of the whole server. name is the name of that command.
func measure(name string, parts ...measurement) func(context.Context, []string) {
	return func(ctx context.Context, args []string) { runMeasurements(ctx, name, args, parts...) }
}

func main() {
	if len(os.Args) < 2 || commands[os.Args[1]] == nil {
		fmt.Fprintln(os.Stderr, "usage: bench all|server-fanout|server-highest|memory|storm|failover|drain|sends|automod|history|search|"+
			"idle|sizes|page|memberships|messages|recording|call|import|move|fanout|nodes|crowd|open|spread [flags]")
		os.Exit(2)
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	err := catch(func() { commands[os.Args[1]](ctx, os.Args[2:]) })
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "bench:", err)
		os.Exit(1)
	}
}

// writeLine sends a result to the parent process.
func writeLine(line any) { check(json.NewEncoder(os.Stdout).Encode(line)) }
