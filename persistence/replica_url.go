package persistence

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
)

const (
	maxReplicas  = 8
	replicaConns = maxSearches + 3 // to each replica: for the searches, two exports and the check in the background
)

// CheckReplicaURL returns an error if a server cannot use a URL of read replicas. Each of its comma-separated hosts is a
// replica. It does not connect, and its errors contain no password.
func CheckReplicaURL(url string) error {
	_, err := parseReplicaURL(url)
	return err
}

func parseReplicaURL(text string) ([]*pgxpool.Config, error) {
	u, err := url.Parse(text)
	if err != nil || (u.Scheme != "postgres" && u.Scheme != "postgresql") {
		return nil, errors.New("it must look like postgres://user:password@host:port/database")
	}
	hosts := strings.Split(u.Host, ",")
	if len(hosts) > maxReplicas || len(hosts) > 1 && slices.Contains(hosts, "") {
		return nil, fmt.Errorf("it must name 1 to %d hosts, separated by commas", maxReplicas)
	}
	if u.Query().Has("target_session_attrs") {
		return nil, errors.New("it must not have target_session_attrs, because the server checks each host itself")
	}
	configs := make([]*pgxpool.Config, len(hosts))
	for i, host := range hosts {
		u.Host = host
		if configs[i], err = pgxpool.ParseConfig(u.String()); err != nil {
			return nil, OneLine(err)
		}
	}
	return configs, nil
}

// openReplicas returns the replicas of a URL. Their pools connect when they are first used.
func openReplicas(url string, times replicaTimes) ([]*replica, error) {
	configs, err := parseReplicaURL(url)
	if err != nil {
		return nil, fmt.Errorf("read the URL of the replicas: %w", err)
	}
	replicas := make([]*replica, len(configs))
	for i, pc := range configs {
		configureSessions(pc, "replica")
		pc.MaxConns, pc.MinConns, pc.MinIdleConns = replicaConns, 0, 0
		pc.ConnConfig.ConnectTimeout = times.answer
		// Without its timeouts, the transaction of a lost node would hold up the replay.
		pc.AfterConnect = func(ctx context.Context, c *pgx.Conn) error {
			ctx, cancel := context.WithTimeout(ctx, times.answer)
			defer cancel()
			return applySessionSettings(ctx, c)
		}
		pool, err := pgxpool.NewWithConfig(context.Background(), pc)
		if err != nil {
			return nil, OneLine(fmt.Errorf("open the pool of a replica: %w", err))
		}
		address := net.JoinHostPort(pc.ConnConfig.Host, strconv.Itoa(int(pc.ConnConfig.Port)))
		replicas[i] = &replica{address: address, pool: pool, reads: map[*pgxpool.Conn]context.CancelFunc{}}
	}
	return replicas, nil
}
