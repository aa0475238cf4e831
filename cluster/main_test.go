package cluster_test

import (
	"context"
	"fmt"
	"os"
	"reflect"
	"testing"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/protocol"
)

// TestMain runs the tests, or a single node if spawnChild started this process.
func TestMain(m *testing.M) {
	if databaseURL := os.Getenv("ROOKERY_CLUSTER_TEST"); databaseURL != "" {
		childMain(databaseURL)
		return
	}
	os.Exit(m.Run())
}

var (
	testLog      = cluster.LogOfTests
	refereeOf    = cluster.RefereeOf
	startNode    = cluster.StartNode
	awaitMembers = cluster.AwaitMembers
	eventually   = cluster.Eventually
)

// The messages of the tests.
type (
	add          struct{ N int }              // adds N to the sum of a counter
	total        struct{ N int }              // reply to add: the new sum
	whoami       struct{}                     // requests the identity
	identity     struct{ Node, Actor string } // reply to whoami
	crash        struct{}                     // makes the actor panic
	fail         struct{ Code protocol.Code } // makes the actor reply with an error
	later        struct{ Name string }        // the actor does not reply at once
	unregistered struct{ X int }              // cannot be sent to another node
)

func init() {
	for name, t := range map[string]reflect.Type{
		"test.add": reflect.TypeFor[add](), "test.total": reflect.TypeFor[total](), "test.whoami": reflect.TypeFor[whoami](),
		"test.identity": reflect.TypeFor[identity](), "test.later": reflect.TypeFor[later](), "test.crash": reflect.TypeFor[crash](),
		"test.fail": reflect.TypeFor[fail](), "test.payload": reflect.TypeFor[payload](), "test.string": reflect.TypeFor[string](),
		"test.strings": reflect.TypeFor[[]string](), "test.many-types": reflect.TypeFor[manyTypes](),
	} {
		cluster.RegisterType(name, t)
	}
}

// ask returns the reply of a virtual actor, which must be of type T.
func ask[T any](t testing.TB, n *cluster.Node, kind, id string, msg any) T {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), 20*time.Second)
	defer cancel()
	v, err := n.Ask(ctx, kind, id, msg)
	if err != nil {
		t.Fatalf("ask %s/%s %T: %v", kind, id, msg, err)
	}
	reply, ok := v.(T)
	if !ok {
		t.Fatalf("ask %s/%s %T: got %T", kind, id, msg, v)
	}
	return reply
}

// counter is the actor of most tests. It adds numbers and saves the sum when it is released.
type counter struct {
	node func() *cluster.Node
	id   string
	sum  int
	save func(id string, sum int) // may be nil
	log  func(event string)       // gets "ID idle true" or "ID idle false" for each Release; may be nil
}

func (c *counter) Receive(ctx actor.Context) {
	switch m := ctx.Message().(type) {
	case add:
		c.sum += m.N
		cluster.Reply(ctx, total{c.sum})
	case whoami:
		cluster.Reply(ctx, identity{c.node().ID(), c.id})
	case fail:
		cluster.Replier(ctx)(nil, &protocol.Error{Code: m.Code, Message: "as the test wants", RetryAfter: time.Second})
	case crash:
		panic("as the test wants")
	case *cluster.Release:
		if c.log != nil {
			c.log(fmt.Sprintf("%s idle %t", c.id, m.Idle))
		}
		if c.save != nil {
			c.save(c.id, c.sum)
		}
		ctx.Stop(ctx.Self())
	}
}
