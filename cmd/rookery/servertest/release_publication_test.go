package servertest

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var markPattern = regexp.MustCompile(`Mark[A-Z][a-zA-Z]+`)

// readAsVisitor returns which words of testdata/release/public.txt a page shows. An upgrade may change its markup, but
// must neither publish nor hide any of them.
func readAsVisitor(t *testing.T, n *node, path string) answer {
	t.Helper()
	got := visit(t, n, path)
	marks := markPattern.FindAllString(got.body, -1)
	slices.Sort(marks)
	body, _ := json.Marshal(strings.Join(slices.Compact(marks), " ")) // cannot fail
	return answer{got.StatusCode, string(body)}
}

func (s *script) recordPublicPages() (answers []recordedAnswer) {
	for _, page := range []string{
		"channels/$questions", "channels/$questions/feed.xml", "channels/$bulletin", "channels/$withdrawn",
		"posts/$publicPost", "posts/$earlierPost", "posts/$privatePost", "posts/$withdrawnPost", "files/$publicPost/$hull",
		"posts/$orphanedPost",
	} {
		path := s.expand("/public/" + page)
		answers = append(answers, newRecordedAnswer("", path, readAsVisitor(s.t, s.stage.nodes[0], path)))
	}
	return answers
}
