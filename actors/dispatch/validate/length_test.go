package validate

import (
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

// TestLengthRulesCountSelectors also has the fields that TestOversizedTexts can't send to a server, such as queries and credentials.
func TestLengthRulesCountSelectors(t *testing.T) {
	t.Parallel()
	for _, op := range protocol.Operations() {
		for _, f := range NewDecoder(op).fields {
			for _, r := range f.rules.rules {
				if r.name == "maxLength" && r.passes(textValue("a"+strings.Repeat("\uFE0F", r.limit+1))) {
					t.Errorf("%s: %s takes more than %d selectors", op.Name, f.name, r.limit)
				}
				if r.name == "minLength" && r.limit > 0 && r.passes(textValue(strings.Repeat("\uFE0F", r.limit))) {
					t.Errorf("%s: selectors alone reach the minimum of %s", op.Name, f.name)
				}
			}
		}
	}
}

func TestRealTextFitsUpToTheLimit(t *testing.T) {
	t.Parallel()
	const limit = 128
	fields := NewDecoder(&protocol.ProfileUpdate.Operation).fields
	status := fields[slices.IndexFunc(fields, func(f field) bool { return f.name == "status" })]
	for text, characters := range map[string]int{
		"\u2764\uFE0F":              1,
		"\u2764\uFE0E":              1,
		"\u2764\uFE0F\uFE0F!":       2, // some keyboards repeat the selector
		"1\uFE0F\u20E3":             2,
		"🇩🇪":                        2,
		"🏳\uFE0F\u200D\u26A7\uFE0F": 3,
		"👩🏽\u200D\u2764\uFE0F\u200D👨🏿": 7,
		"e\u0323\u0302":                   3,
		"\u0915\u094D\u200D\u0937\u093F":  5,
		"葛\U000E0100":                     2,
		"🏴\U000E0067\U000E0062\U000E007F": 4,
	} {
		full := strings.Repeat(text, limit/characters) + strings.Repeat("x", limit%characters)
		if failed := status.rules.failures("status", textValue(full)); failed != nil {
			t.Errorf("%+q up to the limit: %v", text, failed)
		}
		if failed := status.rules.failures("status", textValue(full+"x")); len(failed) != 1 || failed[0].Limit != limit {
			t.Errorf("%+q beyond the limit: %v", text, failed)
		}
	}
}
