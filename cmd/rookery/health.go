package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"time"

	"github.com/rookery-chat/rookery/httpapi"
	"github.com/rookery-chat/rookery/protocol"
)

// healthParts lists what /api/health checks. Clients expect an entry named "redis" even if no Redis is configured. In that
// case the entry is always healthy.
func (s *server) healthParts() []httpapi.HealthPart {
	checkRedis := func(context.Context) error { return nil }
	if s.redis != nil {
		checkRedis = func(ctx context.Context) error { return s.redis.Ping(ctx).Err() }
	}
	parts := []httpapi.HealthPart{{Name: "database", Check: s.checkDatabase}, {Name: "redis", Check: checkRedis}}
	if s.node.IsClustered() {
		parts = append(parts, httpapi.HealthPart{Name: "cluster", Check: s.node.AwaitServing})
	}
	return parts
}

// checkReady returns nil if this node is ready for requests, and otherwise an error with the reason.
func (s *server) checkReady(ctx context.Context) error {
	switch outReason := s.node.OutReason(); {
	case !s.ready.Load():
		return errors.New("starting or stopping")
	case outReason != "":
		return httpapi.NotReadyError("out of the cluster: " + outReason)
	case !s.node.IsServing():
		return errors.New("it reaches neither Postgres nor all other nodes")
	case !s.node.HasJoined():
		return errors.New("no node at the addresses of --join has answered yet")
	}
	if err := s.compareStorage(ctx, 2*storageCheckInterval); err != nil { // usually has the result of checkStorage
		return err
	}
	return s.checkDatabase(ctx)
}

// checkDatabase returns an error if the database is read-only, down or out of disk space, if it refuses a write like those
// of actors, or if the writer keeps failing.
func (s *server) checkDatabase(ctx context.Context) error {
	if err := s.db.CheckWritable(ctx); err != nil {
		return err
	}
	if err := s.db.CheckFencedWrite(ctx); err != nil {
		return err
	}
	return s.writer.CheckStoring()
}

// instanceInfo returns what the front page shows about the instance. It calls two operations as an anonymous client
// would. If an operation fails or times out, the corresponding field keeps its default.
func (s *server) instanceInfo(ctx context.Context) httpapi.InstanceInfo {
	ctx, cancel := context.WithTimeout(ctx, 2*time.Second)
	defer cancel()
	info := httpapi.InstanceInfo{Name: "Rookery"}
	reply, err := s.dispatcher.Do(ctx, &protocol.InstancePublic.Operation, protocol.Caller{}, protocol.Input{})
	if settings, ok := reply.(*protocol.PublicSettings); ok && err == nil {
		info.Name = settings.Name
	}
	reply, err = s.dispatcher.Do(ctx, &protocol.OnboardingGet.Operation, protocol.Caller{}, protocol.Input{})
	if status, ok := reply.(*protocol.OnboardingStatus); ok && err == nil {
		info.NeedsSetup = status.NeedsSetup
	}
	return info
}

// greet prints the URL of the server, and what the person at the terminal can do next.
func (s *server) greet(ctx context.Context, out io.Writer, addr net.Addr) {
	url := cmp.Or(s.cfg.publicURL, clientURL(addr))
	fmt.Fprintf(out, "\n  Rookery is running at %s\n", url)
	if s.instanceInfo(ctx).NeedsSetup {
		fmt.Fprintf(out, "  Create the first owner: open %s\n", s.setupLink(addr))
	}
	if paths := s.media.OwnServer().Paths(); paths.Host != "" && !net.ParseIP(paths.Host).IsLoopback() {
		fmt.Fprintf(out, "  Calls use %s\n", paths)
	}
	fmt.Fprintf(out, "  Stop it with Ctrl-C\n\n")
}

// clientURL returns the URL at which a client on this machine reaches the server.
func clientURL(addr net.Addr) string {
	host, port, err := net.SplitHostPort(addr.String())
	if err != nil {
		return "http://" + addr.String()
	}
	if host == "" || net.ParseIP(host).IsUnspecified() { // the server listens on all addresses
		host = "localhost"
	}
	return "http://" + net.JoinHostPort(host, port)
}
