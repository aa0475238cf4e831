//go:build linux

package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"

	protologger "github.com/livekit/protocol/logger"
	lksdk "github.com/livekit/server-sdk-go/v2"

	client "github.com/rookery-chat/rookery/cmd/load"
)

const (
	speakers     = 3
	maxListeners = 1000
)

// callOptions are the flags of the command call.
type callOptions struct {
	listeners []int // of each call
	duration  time.Duration
}

func (o *callOptions) define(flags *flag.FlagSet) {
	o.listeners, o.duration = []int{10, 50, 100}, 20*time.Second
	flags.Func("listeners", "`numbers` of listeners that call measures (default 10,50,100)", func(list string) error {
		o.listeners = nil
		for item := range strings.SplitSeq(list, ",") {
			n, err := strconv.Atoi(strings.TrimSpace(item))
			if err != nil || n < 1 || n > maxListeners {
				return fmt.Errorf("each number must be from 1 to %d", maxListeners)
			}
			o.listeners = append(o.listeners, n)
		}
		return nil
	})
	flags.Func("duration", "`time` for which call measures each size (default 20s)", func(text string) (err error) {
		if o.duration, err = time.ParseDuration(text); err != nil || o.duration < time.Second || o.duration > 10*time.Minute {
			return errors.New("must be from 1s to 10m")
		}
		return nil
	})
}

// calls measures what a voice call costs the server and its media server.
func calls(ctx context.Context, s *setup) {
	lksdk.SetLogger(protologger.GetDiscardLogger())
	for _, listeners := range s.call.listeners {
		s.measureCall(ctx, listeners)
	}
}

func (s *setup) measureCall(ctx context.Context, listeners int) {
	progress("call: %d speakers, %d listeners", speakers, listeners)
	server := s.startServer(ctx, "--voice", "on", "--livekit-url", "", "--media-address", "127.0.0.1")
	defer server.stop()
	call := &voiceCall{channel: s.insertVoiceChannel(ctx)}
	defer call.leave()
	for _, u := range s.users[:speakers+listeners] {
		call.join(ctx, client.API{Base: "http://" + server.addr}.WithToken(u.token))
	}
	call.speakUntilAllHear(ctx)
	call.speak(ctx, s.call.duration/4, warmUpPacket)

	serverPID, mediaPID := server.cmd.Process.Pid, server.mediaServerPID()
	otherLoad := watchOtherLoad()
	inBefore, outBefore := call.serverTraffic()
	serverBefore, mediaBefore, began := cpuOf(serverPID), cpuOf(mediaPID), time.Now()
	sent := call.speak(ctx, s.call.duration, measuredPacket)
	serverCPU, mediaCPU, seconds := cpuOf(serverPID)-serverBefore, cpuOf(mediaPID)-mediaBefore, time.Since(began).Seconds()
	otherCPUs := otherLoad.cpus()
	due := sent * int64(speakers+listeners-1)
	delivered := call.awaitDelivery(ctx, due)
	in, out := call.serverTraffic()

	add := func(name string, value float64, g goal) {
		s.results.add(result{name: fmt.Sprintf("%d listeners: %s", listeners, name), value: value, goal: g, otherCPUs: otherCPUs})
	}
	megabits := func(payload uint64, packets int64) float64 {
		const headers = 28 // bytes of IPv4 and UDP
		return (float64(payload) + float64(headers*packets)) * 8 / 1e6 / seconds
	}
	add("media server CPU, % of a core", 100*mediaCPU/seconds, goal{})
	add("server CPU, % of a core", 100*serverCPU/seconds, goal{})
	add("outgoing Mbit/s", megabits(out-outBefore, delivered), goal{})
	add("incoming Mbit/s", megabits(in-inBefore, sent), goal{})
	add("media server memory, MiB", privateMiB(mediaPID), goal{})
	add("server memory, MiB", privateMiB(serverPID), goal{})
	add("packets delivered, %", 100*float64(delivered)/float64(due), goal{limit: 99.9})
}

// privateMiB returns the resident memory of a process without its executable.
func privateMiB(pid int) float64 {
	all, ofFiles := rss(pid)
	return float64(all-ofFiles) / (1 << 20)
}

// mediaServerPID returns the process id of the server's child rookery-media.
func (s *server) mediaServerPID() int {
	for pid, p := range processes() {
		if p.parent != s.cmd.Process.Pid {
			continue
		}
		if args, _ := os.ReadFile(fmt.Sprintf("/proc/%d/cmdline", pid)); strings.HasSuffix(string(args), "rookery-media\x00") {
			return pid
		}
	}
	panic(failure{errors.New("the server has no media server")})
}
