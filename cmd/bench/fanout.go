//go:build linux

package main

import (
	"context"
	"flag"
	"fmt"
)

// runFanout compares the targets that need no server: floor and transport.
func runFanout(ctx context.Context, args []string) {
	var load load
	flags := flag.NewFlagSet("fanout", flag.ExitOnError)
	load.flags(flags)
	highest := flags.Bool("highest", false, "find the highest rate without loss and delay")
	_ = flags.Parse(args)
	targets := []target{
		childTarget{command: "floor"},
		childTarget{command: "floor", options: []string{"--tick=5ms"}},
		childTarget{command: "transport", options: []string{"--no-io-uring"}},
		childTarget{command: "transport"},
	}
	printRowHead()
	floorFigure := 0.0 // the other targets are compared with the floor
	for _, t := range targets {
		var round roundResult
		var figure float64 // with --highest the rate of events, otherwise the processor seconds for a million deliveries
		if *highest {
			round = findHighestRate(ctx, t, load.Conns, load)
			figure = round.load.Rate
		} else {
			round = runOnce(ctx, t, load)
			figure = round.sent.perMillion()
		}
		if floorFigure == 0 { // the first target is the floor
			floorFigure = figure
		}
		printRow(round, figure/floorFigure)
	}
}

// runOnce connects clients to a target and runs one round.
func runOnce(ctx context.Context, t target, load load) roundResult {
	session := openSession(ctx, t, load.Conns, defaultHandshakes /* clients that connect at the same time */)
	defer session.close()
	session.warmUp(ctx, load)
	return session.runRound(ctx, load)
}

// printRowHead prints the heading for printRow.
func printRowHead() {
	fmt.Printf("%-24s %9s %12s %8s %7s %10s %9s %7s %9s %9s\n",
		"target", "rate", "deliveries/s", "lost", "writes%", "cpu s/M", "of floor", "cpu%", "p50 ms", "p99 ms")
}

// printRow prints the result of one round. ratio compares it with the floor.
func printRow(round roundResult, ratio float64) {
	sent, received := round.sent, round.received
	writesPercent := 100 * float64(sent.Writes) / float64(sent.Deliveries) // write system calls per 100 deliveries
	cpuPercent := 100 * sent.CPU / sent.Seconds                            // 100 is one busy processor
	fmt.Printf("%-24s %9.1f %12.0f %8d %7.1f %10.2f %9.2f %7.0f %9.2f %9.2f\n",
		round.target, round.load.Rate, round.perSecond(), received.Lost, writesPercent,
		sent.perMillion(), ratio, cpuPercent, received.P50, received.P99)
}

// Steps of findHighestRate.
const (
	rateStep     = 1.5 // factor between two rates until both a reached and a missed rate are known
	rateAccuracy = 1.1 // the search ends when lowest missed rate / highest reached rate is at most this
)

// findHighestRate finds the highest rate of events at which a round is clean: every client stays connected and gets each
// event once, and the p99 latency is below cleanP99 milliseconds. The search starts with the rate of the load.
func findHighestRate(ctx context.Context, t target, conns int, load load) (best roundResult) {
	var open *session // the target with its connected clients; nil: the next attempt opens a new session
	defer func() {
		if open != nil {
			open.close()
		}
	}()
	// isReached reports whether the target reaches load.Rate in any of three attempts. A single attempt can fail
	// because other programs use the machine.
	isReached := func() bool {
		for range 3 {
			if open == nil {
				open = openSession(ctx, t, conns, defaultHandshakes)
				open.idleSeconds = 2 // a round stops waiting for lost events after this time
			}
			var round roundResult
			err := catch(func() { round = open.runRound(ctx, load) })
			check(ctx.Err())
			if err == nil && round.clean() {
				best = round
				return true
			}
			open.close() // its queues may be full, and some of its connections closed
			open = nil
		}
		return false
	}
	highestReached, lowestMissed := 0.0, 0.0 // rates; 0: none yet
	isAccurate := func() bool {
		return highestReached != 0 && lowestMissed != 0 && lowestMissed/highestReached <= rateAccuracy
	}
	for !isAccurate() {
		if isReached() {
			highestReached = load.Rate
		} else {
			lowestMissed = load.Rate
		}
		switch {
		case lowestMissed == 0:
			load.Rate *= rateStep
		case highestReached == 0:
			load.Rate /= rateStep
		default:
			load.Rate = (highestReached + lowestMissed) / 2
		}
		const minRate = 0.5 // events per second; below this the search gives up
		if load.Rate < minRate {
			fail("%s: loses or delays events even at %g events per second", t.name(), load.Rate)
		}
	}
	return best
}
