package automod

import (
	"cmp"
	"errors"
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/names"
)

// Limits of a rule. Lengths are in code points.
const (
	maxEntries    = 2000 // of each list of words or sites
	maxWord       = 60
	maxSite       = 260
	maxPatterns   = 20 // at most the bits of wordMatcher.alwaysRun
	maxPattern    = 260
	maxLimit      = 50 // mentions or channels
	maxExempt     = 500
	maxAccountAge = 365 * 24 // hours
	minTimeout    = 60       // seconds
	maxTimeout    = 28 * 24 * 60 * 60
)

// Validate is CheckSettings followed by CheckEntries.
func Validate(sent protocol.AutoModSettings) (protocol.AutoModSettings, error) {
	r, err := CheckSettings(sent)
	if err != nil {
		return r, err
	}
	return r, CheckEntries(&r)
}

// CheckEntries checks the words, patterns and sites of a rule that CheckSettings has returned. It can take too long for a turn.
func CheckEntries(r *protocol.AutoModSettings) error {
	if r.Kind == protocol.AutoModWords {
		return cmp.Or(wordEntries.check("words", r.Words), patternEntries.check("patterns", r.Patterns), wordEntries.check("allowed", r.Allowed))
	}
	return cmp.Or(siteEntries.check("sites", r.Sites), siteEntries.check("allowed", r.Allowed))
}

// CheckSettings checks the rest of a rule. It returns the rule without blank and repeated entries, and without what its kind
// doesn't use.
func CheckSettings(sent protocol.AutoModSettings) (protocol.AutoModSettings, error) {
	r := sent
	r.Name, r.Explanation = names.Clean(r.Name), names.Clean(r.Explanation)
	r.Words, r.Patterns, r.Sites, r.Allowed, r.Limit = nil, nil, nil, nil, 0
	r.SkipShort = r.SkipShort && r.Kind == protocol.AutoModRepeats
	r.RemoveCopies = r.RemoveCopies && r.Kind == protocol.AutoModRepeats && r.Block
	r.ExemptRoleIDs, r.ExemptChannelIDs = rules.Distinct(r.ExemptRoleIDs), rules.Distinct(r.ExemptChannelIDs)
	err := cmp.Or(
		require("name", r.Name != "", "name should not be empty"),
		checkLength("name", r.Name, protocol.MaxAutoModRuleName),
		checkLength("explanation", r.Explanation, protocol.MaxAutoModExplanation),
		setTrigger(&r, &sent),
		require("block", r.Block || r.Alert || r.TimeoutSeconds != 0, "a rule must block, alert or time out"),
		checkRange("timeoutSeconds", cmp.Or(r.TimeoutSeconds, minTimeout), minTimeout, maxTimeout),
		checkRange("accountAgeHours", r.AccountAgeHours, 0, maxAccountAge),
		checkCount("exemptRoleIds", len(r.ExemptRoleIDs), maxExempt),
		checkCount("exemptChannelIds", len(r.ExemptChannelIDs), maxExempt),
	)
	return r, err
}

// setTrigger checks and copies the fields that say what a rule of this kind catches.
func setTrigger(r, sent *protocol.AutoModSettings) error {
	switch r.Kind {
	case protocol.AutoModWords:
		r.Words, r.Patterns, r.Allowed = tidy(sent.Words), tidy(sent.Patterns), tidy(sent.Allowed)
		return require("words", len(r.Words)+len(r.Patterns) > 0, "the rule needs words or patterns")
	case protocol.AutoModLinks:
		r.Sites, r.Allowed = tidy(sent.Sites), tidy(sent.Allowed)
		return nil
	case protocol.AutoModInvites:
		r.Allowed = tidy(sent.Allowed)
		return nil
	case protocol.AutoModMentions, protocol.AutoModRepeats:
		r.Limit = sent.Limit
		return checkRange("limit", r.Limit, 1, maxLimit)
	case protocol.AutoModAllowance:
		r.Block = true
		r.Explanation = ""
		return nil
	case protocol.AutoModNewAccounts:
		return checkRange("accountAgeHours", r.AccountAgeHours, 1, maxAccountAge)
	}
	return invalid("kind", "isEnum", 0,
		"kind must be one of the following values: WORDS, LINKS, INVITES, MENTIONS, REPEATS, NEW_ACCOUNTS, ALLOWANCE")
}

func tidy(entries []string) (tidied []string) {
	isListed := map[string]bool{"": true}
	for _, entry := range entries {
		if entry = strings.TrimSpace(entry); !isListed[entry] {
			tidied, isListed[entry] = append(tidied, entry), true
		}
	}
	return tidied
}

// entryKind describes the entries of a list.
type entryKind struct {
	rule                string // in the error for a bad entry
	maxCount, maxLength int
	problem             func(entry string) error
}

var (
	wordEntries = entryKind{"isWord", maxEntries, maxWord, func(entry string) error {
		if newTerm(entry, blockedWord).text == "" {
			return errors.New("it has nothing to match")
		}
		return nil
	}}
	patternEntries = entryKind{"isPattern", maxPatterns, maxPattern, func(entry string) error {
		_, err := compilePattern(entry)
		return err
	}}
	siteEntries = entryKind{"isSite", maxEntries, maxSite, func(entry string) error {
		isForbidden := func(r rune) bool {
			return !unicode.In(r, unicode.L, unicode.N, unicode.M) && !strings.ContainsRune(".-_", r)
		}
		if host := parseSite(entry).host; host == "" || strings.ContainsFunc(host, isForbidden) {
			return errors.New("it is not a domain such as example.com")
		}
		return nil
	}}
)

func (k *entryKind) check(field string, entries []string) error {
	if err := checkCount(field, len(entries), k.maxCount); err != nil {
		return err
	}
	for _, entry := range entries {
		refuse := func(rule string, limit int, problem string) error {
			shown := protocol.Shorten(entry, k.maxLength)
			return invalid(field, rule, limit, fmt.Sprintf("%s can't have %q: %s", field, shown, problem)).With(protocol.ErrorDetails{Entry: shown})
		}
		if utf8.RuneCountInString(entry) > k.maxLength {
			return refuse("maxLength", k.maxLength, fmt.Sprintf("it is longer than %d characters", k.maxLength))
		}
		if !rules.Storable(entry) {
			return refuse(k.rule, 0, "it has NUL or invalid characters")
		}
		if err := k.problem(entry); err != nil {
			return refuse(k.rule, 0, err.Error())
		}
	}
	return nil
}

func invalid(field, rule string, limit int, text string) *protocol.Error {
	return protocol.Invalid([]protocol.FieldError{{Field: field, Rule: rule, Limit: limit, Message: text}})
}

func require(field string, isGiven bool, text string) error {
	if isGiven {
		return nil
	}
	return invalid(field, "isNotEmpty", 0, text)
}

func checkLength(field, text string, limit int) error {
	if utf8.RuneCountInString(text) <= limit {
		return nil
	}
	return invalid(field, "maxLength", limit, fmt.Sprintf("%s must be shorter than or equal to %d characters", field, limit))
}

func checkCount(field string, count, limit int) error {
	if count <= limit {
		return nil
	}
	return invalid(field, "arrayMaxSize", limit, fmt.Sprintf("%s must contain no more than %d elements", field, limit))
}

func checkRange(field string, value, lowest, highest int) error {
	switch {
	case value < lowest:
		return invalid(field, "min", lowest, fmt.Sprintf("%s must not be less than %d", field, lowest))
	case value > highest:
		return invalid(field, "max", highest, fmt.Sprintf("%s must not be greater than %d", field, highest))
	}
	return nil
}
