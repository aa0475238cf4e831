package persistence

import (
	"context"
	"errors"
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

// CheckRedisURL returns an error if OpenRedis cannot read a URL. It does not connect.
func CheckRedisURL(address string) error {
	u, err := url.Parse(address)
	switch {
	case err != nil:
		return errors.New("it is not a URL") // err could reveal the password
	case u.Query().Has("master_name"):
		_, err = redis.ParseFailoverURL(address)
	case u.Query().Has("addr"):
		_, err = redis.ParseClusterURL(address)
	default:
		_, err = redis.ParseURL(address)
	}
	return err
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
