package servertest

import (
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
)

// unchangedByMatrix lists the logged operations that find nothing to change in a scene.
var unchangedByMatrix = []string{"joining.approve", "moderation.undeafen", "moderation.unmute", "preview.remove", "publication.delete", "role.reset"}

// checkAuditLog checks what the rows of the matrix have written: an entry for each logged operation that has succeeded,
// none for a refusal or a read, and no secret.
func (c personaScenes) checkAuditLog(t *testing.T, performed []row) {
	t.Helper()
	kindsWhere := func(condition string, args ...any) []string {
		kinds, err := persistence.Collect(within(t), c.stage.db, pgx.RowTo[string], `SELECT DISTINCT kind FROM audit_entry e WHERE `+condition, args...)
		if err != nil {
			t.Fatal(err)
		}
		return kinds
	}
	logged := append(kindsWhere(`true`), unchangedByMatrix...)
	for _, r := range performed {
		isVariant := strings.Contains(r.name, "/") // may change nothing
		if r.op.IsLogged() && !isVariant && len(r.allowed()) > 0 && r.status < 300 && !slices.Contains(logged, r.op.Name) {
			t.Errorf("%s has written no entry to the audit log: does one of its rows change its subject, in a transaction?", r.name)
		}
	}
	var refused []string
	for _, scene := range c.byLetter {
		refused = append(refused, scene.vars["me"])
	}
	if kinds := kindsWhere(`actor_id::text = ANY ($1)`, refused); len(kinds) > 0 {
		t.Errorf("refused requests have written to the audit log: %v", kinds)
	}
	const hasSecret = `e::text ~ 'correct horse|another long one|\\x[0-9a-f]{16}' OR EXISTS (
		SELECT FROM instance_invite i WHERE i.id = e.target_id AND strpos(e::text, i.code) > 0)`
	if kinds := kindsWhere(hasSecret); len(kinds) > 0 {
		t.Errorf("the audit log has a password, a hash or an invite code: %v", kinds)
	}
}
