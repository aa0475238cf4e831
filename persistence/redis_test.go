package persistence_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/redistest"
)

// Commands reach all three nodes of a cluster, even if the URL names only one or two.
func TestRedisCluster(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	defer cancel()
	nodes := redistest.NewCluster(t)
	for name, address := range map[string]string{
		"one node":  nodes[0].URL(),
		"two nodes": nodes[1].URL() + "?addr=" + nodes[2].Addr(),
	} {
		client, err := persistence.OpenRedis(t.Context(), address)
		if err != nil {
			t.Fatal(err)
		}
		defer client.Close()
		sub := client.Subscribe(ctx, "rookery:test:news")
		defer sub.Close()
		if _, err := sub.Receive(ctx); err != nil {
			t.Fatal(err)
		}
		increment := redis.NewScript(`return redis.call('INCR', KEYS[1])`)
		for i := range 50 { // so many keys that each node has some
			key := fmt.Sprintf("%s %d", name, i)
			if n, err := increment.Run(ctx, client, []string{key}).Int(); err != nil || n != 1 {
				t.Fatalf("%s: script for key %q: %d, %v", name, key, n, err)
			}
			if n, err := client.Get(ctx, key).Int(); err != nil || n != 1 {
				t.Fatalf("%s: key %q: %d, %v", name, key, n, err)
			}
		}
		if err := client.Publish(ctx, "rookery:test:news", "hello").Err(); err != nil {
			t.Fatal(err)
		}
		if m, err := sub.ReceiveMessage(ctx); err != nil || m.Payload != "hello" {
			t.Errorf("%s: received %v, %v", name, m, err)
		}
		if err := client.Ping(ctx).Err(); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// Invalid URLs are refused.
func TestInvalidRedisURLs(t *testing.T) {
	t.Parallel()
	for _, address := range []string{"http://127.0.0.1", "127.0.0.1:6379", "redis://127.0.0.1?colour=red", "redis://127.0.0.1?addr=x"} {
		if c, err := persistence.OpenRedis(t.Context(), address); err == nil {
			_ = c.Close()
			t.Errorf("%s was accepted", address)
		}
	}
}
