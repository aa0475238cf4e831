package servertest

import (
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

func TestTerms(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	database := pgtest.URL(t)
	n := startNode(t, "--database-url", database, "--public-url", publicOrigin, "--link-previews", "off")
	f := newPublicForum(t, newStage(t, database, n))
	it := f.asUsers(t, "owner")
	f.expect("/public/terms", "Page not found")
	f.expect(questionPage, "oily larch", "!/public/terms")

	it.must("owner", "instance.setTerms", `{"text":"# Age\n**16** <script>x</script> [a](javascript:x) [b](https://example.test/b)"}`)
	f.expect(questionPage, `href="/public/terms?lang=en"`)
	it.expect(it.must("owner", "audit.listOfServer", `{"limit":1}`),
		"entries.0.kind", "instance.setTerms", "entries.0.changes.0.field", "terms")
	it.mustFail("owner", "instance.setTerms", `{"text":"`+strings.Repeat("x", 30001)+`"}`, protocol.ReasonValidationFailed)

	// The page needs no published channel, and outlasts a restart.
	stopNodes(t, n)
	n.args = slices.DeleteFunc(n.args, func(arg string) bool { return arg == "--public-url" || arg == publicOrigin })
	n.start()
	it.expect(it.must("me", "instance.public", `{}`), "hasTerms", "true")
	f.expect("/public/terms", "Terms and privacy", "Age</h2>", "<strong>16</strong> &lt;script&gt;", `href="https://example.test/b"`,
		"!<script", `!href="javascript`)
	f.expect("/public/terms?lang=de", "Bedingungen und Datenschutz")

	it.must("owner", "instance.setTerms", `{"text":" \n"}`)
	f.expect("/public/terms", "Page not found")
	it.expect(it.must("me", "instance.public", `{}`), "hasTerms", "")
}
