package persistence

import (
	"context"
	"fmt"
	"net/url"

	"github.com/redis/go-redis/v9"
)

// OpenRedis returns a client for a redis:// or rediss:// URL. The URL names a single server, a node of a Redis cluster
// (?addr=host:port adds more nodes), or a sentinel (with ?master_name=...). OpenRedis succeeds even if Redis is down. But a
// cluster node that is down is mistaken for a single server, unless the URL has ?addr=.
func OpenRedis(ctx context.Context, address string) (redis.UniversalClient, error) {
	client, err := openRedis(ctx, address)
	if err != nil {
		return nil, fmt.Errorf("read Redis URL: %w", err)
	}
	return client, nil
}

func openRedis(ctx context.Context, address string) (redis.UniversalClient, error) {
	u, err := url.Parse(address)
	if err != nil {
		return nil, err
	}
	if u.Query().Has("master_name") {
		opts, err := redis.ParseFailoverURL(address)
		if err != nil {
			return nil, err
		}
		return redis.NewFailoverClient(opts), nil
	}
	if !u.Query().Has("addr") {
		opts, err := redis.ParseURL(address)
		if err != nil {
			return nil, err
		}
		client := redis.NewClient(opts)
		if isClusterNode := client.ClusterInfo(ctx).Err() == nil; !isClusterNode { // other servers refuse this command
			return client, nil
		}
		_ = client.Close() // a cluster needs another kind of client
	}
	opts, err := redis.ParseClusterURL(address)
	if err != nil {
		return nil, err
	}
	return redis.NewClusterClient(opts), nil
}
