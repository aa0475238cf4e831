package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"net/http/pprof"
	"runtime"
	"time"

	"github.com/rookery-chat/rookery/actors/service/activity"
	"github.com/rookery-chat/rookery/actors/voiceroom"
	"github.com/rookery-chat/rookery/cluster/trace"
	"github.com/rookery-chat/rookery/cmd/rookery/admin"
	"github.com/rookery-chat/rookery/cmd/rookery/metrics"
	"github.com/rookery-chat/rookery/cmd/rookery/settings"
	"github.com/rookery-chat/rookery/httpapi"
	"github.com/rookery-chat/rookery/protocol"
)

// monitoringConfig holds the settings for operators who watch the server.
type monitoringConfig struct {
	listen       string // host:port for Prometheus
	token        string // bearer token that allows reading /metrics at the --listen address
	accessLog    string // failures, all or off
	logAddresses string // on or off
}

func (m *monitoringConfig) define(s *settings.Set) {
	s.Text(&m.listen, "metrics-listen", "ROOKERY_METRICS_LISTEN", "",
		"`host:port` for Prometheus metrics at /metrics; keep it private (default: disabled)")
	s.Secret(&m.token, "metrics-token", "ROOKERY_METRICS_TOKEN",
		"bearer `token` that lets Prometheus read /metrics at the client address (default: disabled)")
	s.Text(&m.accessLog, "access-log", "ROOKERY_ACCESS_LOG", "failures",
		"`requests` to log: failures (and slow ones), all or off")
	s.OnOff(&m.logAddresses, "log-addresses", "ROOKERY_LOG_ADDRESSES", "on", "`on or off`: log clients' IP addresses")
}

// minMetricsToken is the minimum length of --metrics-token, so that nobody can guess it.
const minMetricsToken = 16

func (m *monitoringConfig) check() error {
	if m.token != "" && len(m.token) < minMetricsToken {
		return fmt.Errorf("--metrics-token is too short, it needs %d characters", minMetricsToken)
	}
	if m.accessLog != "failures" && m.accessLog != "all" && m.accessLog != "off" {
		return fmt.Errorf("--access-log is %q, must be failures, all or off", m.accessLog)
	}
	return trace.Check() // validates the OpenTelemetry environment variables, which have no flags
}

// monitoring holds the parts of the server that produce metrics and traces.
type monitoring struct {
	metricsServer *http.Server       // serves Prometheus at --metrics-listen; nil if that flag is not set
	calls         voiceroom.Calls    // counts voice calls and their participants
	activity      *activity.Recorder // counts what actors do
	stopTraces    func(context.Context) error
}

// stop sends the remaining traces and closes the HTTP server for Prometheus. It skips whichever was not started.
func (m *monitoring) stop(ctx context.Context) (err error) {
	if m.stopTraces != nil {
		err = m.stopTraces(ctx)
	}
	if m.metricsServer != nil {
		err = errors.Join(err, m.metricsServer.Close())
	}
	return err
}

var processStart = time.Now()

// stats reads the current statistics of this node.
func (s *server) stats() metrics.Stats {
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return metrics.Stats{
		Node: s.node.ID(), Version: version, Started: processStart, Time: time.Now(),
		Goroutines: runtime.NumGoroutine(), Heap: m.HeapInuse, OpenFiles: admin.OpenFileLimit(),
		Processors: runtime.GOMAXPROCS(0), ProcessorSeconds: processorTime().Seconds(),

		Nodes:    len(s.node.View().Members),
		Cluster:  s.node.Stats(),
		HTTP:     s.http.Stats(),
		Sockets:  s.socketPoller.Stats(),
		Sessions: s.sockets.Sessions(), // s.sockets is the WebSocket server
		Gateway:  s.gateway.Stats(),
		Relay:    s.relay.Stats(),
		Overload: s.gate.Stats(),
		Activity: s.monitor.activity.Stats(),
		Writer:   s.writer.Stats(),
		Database: metrics.PoolOf(s.db.Pool()),
		Replicas: s.db.ReplicaStats(),
		Pages:    s.db.PageStats(), // the cache for pages of messages
		Disk:     *s.disk.Load(),
		Backups:  metrics.BackupsOf(s.backups.Latest()),
		Voice: metrics.Voice{Rooms: s.monitor.calls.Rooms.Load(), Users: s.monitor.calls.Users.Load(),
			Recordings: s.recorder.Running()},
	}
}

// openMonitoring sets up tracing. It also lets other nodes and Prometheus read the statistics of this node.
func (s *server) openMonitoring(ctx context.Context) (err error) {
	if s.monitor.stopTraces, err = trace.Setup(ctx, version, s.log); err != nil {
		return err
	}
	if err := metrics.Share(s.node, s.stats); err != nil {
		return fmt.Errorf("share the figures of this node: %w", err)
	}
	paths := http.NewServeMux()
	paths.Handle("GET /metrics", metrics.Handler(s.stats))
	s.monitor.metricsServer, err = s.serveOperators(ctx, "--metrics-listen", s.cfg.monitoring.listen, paths)
	return err
}

// openProfile serves Go profiles and the statistics of this node at --profile-listen.
func (s *server) openProfile(ctx context.Context) (err error) {
	paths := http.NewServeMux()
	paths.HandleFunc("/debug/pprof/", pprof.Index)
	paths.HandleFunc("/debug/pprof/profile", pprof.Profile)
	paths.HandleFunc("/debug/pprof/trace", pprof.Trace)
	paths.HandleFunc("/debug/stats", s.serveStats)
	s.profileServer, err = s.serveOperators(ctx, "--profile-listen", s.cfg.profileListen, paths)
	return err
}

// serveOperators starts an HTTP server for operators at addr, or returns nil if addr is empty. flag is the name of the
// setting that addr came from, for error messages.
func (s *server) serveOperators(ctx context.Context, flag, addr string, paths http.Handler) (*http.Server, error) {
	if addr == "" {
		return nil, nil //nolint:nilnil // an empty address turns the server off
	}
	l, err := (&net.ListenConfig{}).Listen(ctx, "tcp", addr)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", flag, err)
	}
	server := &http.Server{Handler: paths, ReadHeaderTimeout: 10 * time.Second}
	go func() {
		if err := server.Serve(l); !errors.Is(err, http.ErrServerClosed) {
			s.log.Error("the address of "+flag+" no longer answers", "error", err)
		}
	}()
	return server, nil
}

// metricsRoutes returns the route that adds /metrics to the HTTP server for clients, or nil if --metrics-token is not set.
func (s *server) metricsRoutes() []httpapi.Route {
	if s.cfg.monitoring.token == "" {
		return nil
	}
	return []httpapi.Route{{
		Method: http.MethodGet, Path: "/metrics", Rate: protocol.RateDefault,
		Handler: metrics.RequireToken(s.cfg.monitoring.token, metrics.Handler(s.stats)),
	}}
}

// serveStats answers /debug/stats with the statistics of this node, and /debug/stats?nodes=all with those of all nodes.
func (s *server) serveStats(w http.ResponseWriter, r *http.Request) {
	var stats any
	if r.URL.Query().Get("nodes") == "all" {
		stats = metrics.OfAllNodes(r.Context(), s.node)
	} else {
		stats = s.stats()
	}
	w.Header().Set("Content-Type", "application/json")
	if err := json.NewEncoder(w).Encode(stats); err != nil {
		s.log.Debug("statistics could not be sent", "error", err)
	}
}

// openFilesInterval is how often the task of watchOpenFiles runs.
const openFilesInterval = 10 * time.Second

// watchOpenFiles returns a periodic task that warns when client connections use over 80 % of the process's limit of open
// files (0: unknown). At the limit no client can connect, and database connections and uploads fail too. The task can
// only warn, because the Go runtime has already raised the limit as far as the system allows.
func watchOpenFiles(log *slog.Logger, limit uint64, countConnections func() int) func(context.Context) {
	warnAbove := limit / 10 * 8  // 80 %
	resetBelow := limit / 10 * 7 // 70 %, so that a number that hovers around 80 % warns only once

	warned := false // prevents repeated warnings
	return func(context.Context) {
		open := uint64(countConnections())
		switch {
		case limit > 0 && open > warnAbove && !warned:
			log.Warn("almost no more clients can connect: raise the limit of open files, with systemd by LimitNOFILE=, "+
				"in a shell by ulimit -Hn", "connections", open, "limit", limit)
			warned = true
		case open < resetBelow:
			warned = false
		}
	}
}
