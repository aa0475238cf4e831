package servertest

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// harmlessInTimeout matches the rows of the matrix that members can't perform, but that neither moderate nor manage.
// The restored and purged communities are others.
var harmlessInTimeout = regexp.MustCompile(`^(role\.(list|users)|permission\.mineInChannel|thread\.followers|community\.(restore|purge))\b`)

// TestTimeoutSuspendsModeration has timed-out staff try everything that the matrix allows them, but not a member.
func TestTimeoutSuspendsModeration(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	stage := sharedStage(t)
	for _, letter := range []byte("AMB") {
		staff := personaOf(letter)
		staff.timedOut = true
		scene := stage.newScene(t, staff)
		for i, r := range readMatrix(t) {
			allowed := r.allowed()
			isForAll := strings.ContainsAny(r.cells, "mn") || len(allowed) == 1 && allowed[0].bot
			if isForAll || !slices.Contains(allowed, personaOf(letter)) || harmlessInTimeout.MatchString(r.name) {
				continue
			}
			if got := r.perform(t, stage.nodes[i%2], scene); got.status < 400 || got.status >= 500 {
				t.Errorf("%s as a timed-out %s: %.100s", r.name, staff.name, got)
			}
		}
	}
}

func TestSuspensionBeginsAndEnds(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	stage := sharedStage(t)
	moderates := func(it *interactionTest) []bool {
		return []bool{
			it.try("me", "reaction.clear", `{"messageId":"$message"}`).status != 403,
			it.try("me", "report.list", `{"communityId":"$community"}`).status != 403,
			len(it.must("me", "report.counts", `{}`).Array()) > 0,
			strings.Contains(it.must("me", "permission.mine", `{"communityId":"$community"}`).Raw, "DELETE_ANY_MESSAGE"),
		}
	}
	expect := func(it *interactionTest, when string, want bool) {
		if got := moderates(it); slices.Contains(got, !want) {
			t.Errorf("%s, the member moderates: %v", when, got)
		}
	}
	it := newCallers(t, stage.newScene(t, personaOf('M')))
	expect(it, "before a timeout", true)
	it.must("founder", "moderation.timeout", `{"communityId":"$community","userId":"$me","durationSeconds":600}`)
	expect(it, "during a timeout", false)
	it.must("founder", "moderation.removeTimeout", `{"communityId":"$community","userId":"$me"}`)
	expect(it, "after its removal", true)

	admin := personaOf('A')
	admin.timedOut = true
	timedOut := func(change string) *interactionTest {
		scene := stage.newScene(t, admin)
		stage.exec(t, change, scene.id("community"), scene.id("me"))
		return newCallers(t, scene)
	}
	expect(timedOut(`UPDATE community SET owner_id = $2 WHERE id = $1`), "as the owner", true)
	it = timedOut(`UPDATE community_timeout SET expires_at = now() + interval '2 seconds' WHERE community_id = $1 AND user_id = $2`)
	await(t, "the timeout expires", func() bool { return !slices.Contains(moderates(it), false) })
}

// newCallers lets the users of a scene call operations by name.
func newCallers(t *testing.T, s *scene) *interactionTest {
	it := &interactionTest{scene: s, t: t, tokens: map[string]string{"me": s.token}}
	for _, name := range []string{"founder", "target", "witness"} {
		it.tokens[name] = s.stage.token(t, s.id(name), newID())
	}
	return it
}
