package persistence_test

import (
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

func TestCompleteMembers(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	r, community := newReader(t), protocol.CommunityID{1}
	r.exec(`WITH given (username, display, nickname) AS (VALUES ('a', 'Ada Zola', NULL), ('b', NULL, 'zora'), ('c', 'Zoë', NULL),
			('zo', 'Zoltan', NULL), ('zoa-stranger', NULL, NULL), ('enzo', NULL, NULL), ('kathleen', NULL, NULL), ('x', '🌸Lee', NULL)
		), u AS (
			INSERT INTO app_user (id, username, display_name, password_hash)
			SELECT gen_random_uuid(), username, display, 'x' FROM given RETURNING *
		)
		INSERT INTO membership (id, user_id, community_id, nickname, folded_nickname)
		SELECT id, id, $1, nickname, nickname FROM u JOIN given USING (username) WHERE username <> 'zoa-stranger'`, community)
	if _, err := r.db.FoldMissingNames(t.Context()); err != nil {
		t.Fatal(err)
	}
	for _, tt := range []struct {
		typed string
		limit int
		want  string
	}{
		{"ZO", 1, "zo"}, {"zo", 3, "zo c b"}, {"zo", 4, "zo c b a"}, {"zo", 10, "zo c b a enzo"},
		{"zoé", 10, "c"}, {"z_", 10, ""}, {"%", 10, ""}, {"", 1, "a"}, {"lee", 1, "x"},
	} {
		list, err := r.db.CompleteMembers(t.Context(), community, tt.typed, tt.limit)
		var names []string
		for _, m := range list {
			names = append(names, m.User.Username)
		}
		if got := strings.Join(names, " "); err != nil || got != tt.want {
			t.Errorf("%q, at most %d: got %q, %v, want %q", tt.typed, tt.limit, got, err, tt.want)
		}
	}
}
