package servertest

import "testing"

// TestRoleChangeReachesOpenSockets checks that a new role in the instance applies to connections that are
// already open, on every node.
func TestRoleChangeReachesOpenSockets(t *testing.T) {
	t.Parallel()
	stage := sharedStage(t)
	nodes := stage.nodes
	ctx := within(t)
	lease := stage.newOwner(t)
	id, token, err := nodes[0].api().Register(ctx, unique("second"), lease.Invite)
	if err != nil {
		t.Fatal(err)
	}
	sockets := []*nativeClient{dialNative(t, nodes[0], token), dialNative(t, nodes[1], token)}
	requests := int64(0)
	readSettings := func(c *nativeClient) string {
		requests++
		if f := c.call(requests, "instance.settings", nil); f.Err != nil {
			return f.Err.Code
		}
		return "ok"
	}
	for _, c := range sockets {
		c.awaitEvent("ready")
		if got := readSettings(c); got != "forbidden" {
			t.Errorf("a user without a role reads the settings: got %s, want forbidden", got)
		}
	}
	for _, step := range []struct{ role, want string }{{"OWNER", "ok"}, {"USER", "forbidden"}} {
		err := nodes[0].api().WithToken(lease.Token).Call(ctx, "PATCH", "/api/users/admin/"+id+"/role", map[string]string{"role": step.role}, nil)
		if err != nil {
			t.Fatal(err)
		}
		for i, c := range sockets {
			if got := readSettings(c); got != step.want {
				t.Errorf("socket %d reads the settings as %s: got %s, want %s", i, step.role, got, step.want)
			}
		}
	}
}
