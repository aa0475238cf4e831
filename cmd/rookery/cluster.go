package main

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"os"
	"strings"
	"syscall"
	"time"

	"github.com/rookery-chat/rookery/actors/auth"
	"github.com/rookery-chat/rookery/actors/channel"
	"github.com/rookery-chat/rookery/actors/community"
	"github.com/rookery-chat/rookery/actors/dm"
	"github.com/rookery-chat/rookery/actors/instance"
	"github.com/rookery-chat/rookery/actors/recording"
	"github.com/rookery-chat/rookery/actors/relay"
	"github.com/rookery-chat/rookery/actors/service/activity"
	"github.com/rookery-chat/rookery/actors/service/push"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/actors/user"
	"github.com/rookery-chat/rookery/actors/voiceroom"
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/persistence/textfile"
)

// joinCluster starts the cluster node with all kinds of actors. A single server is a cluster of one node.
func (s *server) joinCluster(ctx context.Context, keys *secrets) error {
	mutualTLS, err := s.cfg.clusterTLS()
	if err != nil {
		return err
	}
	s.monitor.activity = activity.New() // counts what actors do
	// env holds what all actors on this node share. After storing messages, actors wake the notice service.
	env := &turn.Env{
		DB: s.db, Writer: s.writer, Log: s.log, WakeNotice: s.onMessagesStored, Observer: s.monitor.activity,
		FetchPreviews: s.fetchPreviews, PushReport: oncePushing(s, (*push.Sender).Report),
		PushFriendship: oncePushing(s, (*push.Sender).Friendship), ClearAlerts: oncePushing(s, (*push.Sender).ClearAlerts),
	}
	var referee cluster.Referee
	if s.cfg.clusterListen != "" {
		referee = s.db.Referee()
	}
	s.node, err = cluster.Start(ctx, cluster.Config{
		Log:       s.log,
		Name:      s.cfg.displayName(),
		Labels:    s.mediaLabels(),
		Listen:    s.cfg.clusterListen,
		Advertise: s.cfg.clusterAdvertise,
		Join:      s.cfg.seeds(),
		Secret:    keys.clusterKey(),
		TLS:       mutualTLS,
		Referee:   referee,
		Kinds: []cluster.Kind{ // each Cluster method returns what the node needs to run actors of that kind
			channel.New().Cluster(env),
			dm.New().Cluster(env),
			community.New().Cluster(env),
			user.New().Cluster(env),
			instance.New().Cluster(env),
			voiceroom.New(voiceroom.Config{
				Media: s.media, ReconcileInterval: s.cfg.voiceReconcile, Log: s.log, Calls: &s.monitor.calls,
				OnCallStarted: oncePushing(s, (*push.Sender).Ring), OnRingStopped: oncePushing(s, (*push.Sender).StopRing),
			}).Cluster(env),
			recording.New(recording.Config{
				Recorders: s.recorder, MaxPerCommunity: s.cfg.recordingsPerCommunity, Log: s.log,
			}).Cluster(env),
		},
		Prepare: func(n *cluster.Node) error { // runs before the node joins
			env.Node, s.node = n, n // actors can receive messages before cluster.Start returns
			// A view is the list of cluster members. Record the nodes that leave it, so that instance owners can see them.
			n.OnView(func(v cluster.View) { s.monitor.activity.ViewChanged(n.ID(), v) })
			n.OnLoss(s.db.DropCachedPages)
			return s.startNodeServices(n, keys)
		},
	})
	if errors.Is(err, syscall.EADDRINUSE) {
		return fmt.Errorf("%s is in use, choose another with --cluster-listen: nodes take two ports each",
			s.cfg.clusterListen)
	}
	if err != nil {
		return fmt.Errorf("join the cluster: %w", err)
	}
	return nil
}

// startNodeServices starts the services that each node has. It runs before other nodes can reach this one.
func (s *server) startNodeServices(n *cluster.Node, keys *secrets) (err error) {
	s.authenticator, err = auth.New(auth.Config{
		AccessSecret: keys.accessKey(), RefreshSecret: []byte(keys.Refresh), DB: s.db, Node: n, Log: s.log,
	})
	if err != nil {
		return err
	}
	if err := s.media.Join(n); err != nil { // lets other nodes ask for the address of this node's media server
		return err
	}
	if err := s.recorder.Join(n); err != nil { // lets other nodes reach this node's recorder
		return err
	}
	s.relay, err = relay.Start(n, relay.Config{Log: s.log, ResumeWindow: s.cfg.eventWindow(), MaxHistoryBytes: s.cfg.resumeMemory << 20})
	return err
}

// displayName returns the human-readable name of this node: --node-name if it is set, otherwise the host name.
func (c *config) displayName() string {
	host, _ := os.Hostname() // after an error the node has no name, and its address is shown
	return cmp.Or(c.nodeName, host)
}

// clusterTLS returns the configuration of mutual TLS with the operator's certificates. Without those it returns nil, and
// the nodes derive a key from the cluster secret.
func (c *config) clusterTLS() (*tls.Config, error) {
	if c.clusterCert == "" {
		return nil, nil
	}
	cert, err := textfile.ReadKeyPair(c.clusterCert, c.clusterKey)
	if err != nil {
		return nil, fmt.Errorf("read cluster certificate: %w", err)
	}
	pem, err := textfile.Read(c.clusterCA)
	if err != nil {
		return nil, fmt.Errorf("read cluster CA certificate: %w", err)
	}
	pool := x509.NewCertPool()
	if !pool.AppendCertsFromPEM(pem) {
		return nil, fmt.Errorf("%s has no certificate", c.clusterCA)
	}
	return &tls.Config{Certificates: []tls.Certificate{cert}, RootCAs: pool, ClientCAs: pool,
		MinVersion: tls.VersionTLS13}, nil
}

// seeds returns the gossip addresses of --join.
func (c *config) seeds() []string {
	var seeds []string
	for s := range strings.SplitSeq(c.join, ",") {
		if s = strings.TrimSpace(s); s != "" {
			seeds = append(seeds, s)
		}
	}
	return seeds
}

// deadConnectionTimeout is the longest time until server and client notice that their connection is dead: Socket.IO
// sends a ping after 25 s, and waits 60 s for the answer.
const deadConnectionTimeout = 85 * time.Second

// eventWindow returns how long nodes keep events for clients that resume. A negative result means that they keep none.
// The window includes deadConnectionTimeout, because a client already misses events before the break is noticed.
func (c *config) eventWindow() time.Duration {
	if c.resumeWindow == 0 { // --resume-window 0 turns resuming off
		return -1 // 0 would select the relay's default
	}
	return c.resumeWindow + deadConnectionTimeout
}

// effectiveResumeWindow returns how long a session waits for its client to resume. A negative result means that a session ends
// with its connection.
func (c *config) effectiveResumeWindow() time.Duration {
	if c.resumeWindow == 0 {
		return -1 // 0 would select the default
	}
	return c.resumeWindow
}
