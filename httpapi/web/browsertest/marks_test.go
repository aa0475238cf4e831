package browsertest

import (
	"cmp"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestMarksEqualFreshLoad runs the client's state in Node against a server, while client/tests/marks.model.ts plays random
// events. After each one, the unread marks must become those of a fresh load. ROOKERY_TEST_SEED chooses other events.
func TestMarksEqualFreshLoad(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	ctx, server := t.Context(), webtest.Start(t, "--rate-limits", "off") // on an idle machine, the model polls too fast for them
	rest := load.API{Base: server.URL}
	owner, err := rest.Setup(ctx)
	if err != nil {
		t.Fatal(err)
	}
	users := map[string]map[string]string{"owner": {"id": owner.UserID, "token": owner.Token}}
	for _, name := range []string{"reader", "troll"} {
		id, token, err := rest.Register(ctx, name, owner.Invite)
		if err != nil {
			t.Fatal(err)
		}
		users[name] = map[string]string{"id": id, "token": token}
	}
	scene, err := json.Marshal(map[string]any{
		"host": strings.TrimPrefix(server.URL, "http://"), "communityId": owner.Community, "users": users,
		"seed": cmp.Or(os.Getenv("ROOKERY_TEST_SEED"), "1"),
	})
	if err != nil {
		t.Fatal(err)
	}
	scripts := t.TempDir()
	if out, err := exec.CommandContext(ctx, "go", "run", "../bundle", "-dir", "..", "-tests", scripts).CombinedOutput(); err != nil {
		t.Fatalf("bundle the model: %v\n%s", err, out)
	}
	script := filepath.Join(scripts, "marks.model.mjs")
	node := testenv.Program(t, "node")
	if out, err := exec.CommandContext(ctx, node, script, string(scene)).CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
}
