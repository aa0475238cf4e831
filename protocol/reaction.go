package protocol

import (
	"bytes"
	"slices"
	"strconv"
	"strings"
)

// Reacted is one emoji that one user has added to a message. Reaction groups them for clients.
type Reacted struct {
	Emoji string `json:"e"`
	User  UserID `json:"u"`
}

// variationSelectors removes the characters that choose between a text and a picture form of an
// emoji. Some keyboards send them and others do not.
var variationSelectors = strings.NewReplacer("\uFE0E", "", "\uFE0F", "")

// WithoutVariationSelectors returns what all forms of an emoji have in common.
func WithoutVariationSelectors(emoji string) string { return variationSelectors.Replace(emoji) }

// SameEmoji reports whether two emoji look the same to users, for example ❤ with and without a variation selector.
func SameEmoji(a, b string) bool {
	return a == b || WithoutVariationSelectors(a) == WithoutVariationSelectors(b)
}

// Same reports whether r and o are the same emoji from the same user.
func (r Reacted) Same(o Reacted) bool { return r.User == o.User && SameEmoji(r.Emoji, o.Emoji) }

// GroupReactions groups reactions by emoji, as clients see them. The reactions must be in the order
// in which they were added. The result keeps this order for the emoji and for the users of each,
// and is never nil. The forms of an emoji (see SameEmoji) share one group, which shows the form that came first.
func GroupReactions(reactions []Reacted) []Reaction {
	groups := []Reaction{}
	groupOf := map[string]int{}       // index in groups, by emoji as it was sent
	hasSeveralForms := map[int]bool{} // by index in groups
	for _, r := range reactions {
		i, isKnown := groupOf[r.Emoji]
		if !isKnown {
			i = slices.IndexFunc(groups, func(g Reaction) bool { return SameEmoji(g.Emoji, r.Emoji) })
			if i >= 0 {
				hasSeveralForms[i] = true
			} else {
				i = len(groups)
				groups = append(groups, Reaction{Emoji: r.Emoji})
			}
			groupOf[r.Emoji] = i
		}
		g := &groups[i]
		// A user can occur twice in a group only by sending two forms of the emoji. So other groups need no search.
		if isDuplicate := hasSeveralForms[i] && slices.Contains(g.UserIDs, r.User); !isDuplicate {
			g.UserIDs = append(g.UserIDs, r.User)
		}
	}
	return groups
}

// NamedReactions is how many users of each emoji CountReactions lists by their ids. It only counts the others.
const NamedReactions = 10

// CountedReactions is CountReactions for a list that isn't encoded yet.
func CountedReactions(list []Reaction, me UserID) []Reaction {
	counted := make([]Reaction, len(list))
	for i, r := range list {
		n := len(r.UserIDs)
		counted[i] = Reaction{Emoji: r.Emoji, UserIDs: r.UserIDs[:min(n, NamedReactions)], Count: n, Me: slices.Contains(r.UserIDs, me)}
	}
	return counted
}

// userListStart begins the JSON list of the users who chose an emoji, unless that list is empty. The text of a message
// cannot contain these bytes, because quotes inside a JSON string are escaped.
var userListStart = []byte(`"userIds":["`)

// bytesPerUser is the length of one entry in a list of users, with the comma that follows it.
const bytesPerUser = len(`"00000000-0000-0000-0000-000000000000",`)

// HasReactions reports whether a JSON text has a reaction. In other texts, a list named "userIds" must stay whole.
func HasReactions(text []byte) bool {
	return bytes.Contains(text, userListStart) && bytes.Contains(text, []byte(`{"emoji":`))
}

// CountReactions shortens the reactions in the JSON text of messages. It keeps the first NamedReactions users of each
// emoji, and adds the total number of users. If the user id me is not zero, it also adds "me":true to each emoji that
// this user has chosen:
//
//	before: "userIds":[25 ids]
//	after:  "userIds":[10 ids],"count":25,"me":true
//
// The JSON must be compact, without white space between tokens.
func CountReactions(text []byte, me UserID) []byte {
	if !HasReactions(text) {
		return text // most messages have no reactions
	}
	out := make([]byte, 0, len(text)+64)
	for {
		before, list, hasList := bytes.Cut(text, userListStart)
		end := bytes.IndexByte(list, ']')
		if !hasList || end < 0 {
			return append(out, text...)
		}
		if isCounted := bytes.HasPrefix(list[end:], []byte(`],"count":`)); isCounted {
			out, text = append(out, text[:len(text)-len(list)]...), list
			continue
		}
		// Three whole entries are  "ID","ID","ID",
		// but users has only        ID","ID","ID"
		users := list[:end]
		const missing = len(`"`) + len(`,`) // the first quote and the last comma
		count := (len(users) + missing) / bytesPerUser
		keptBytes := min(count, NamedReactions)*bytesPerUser - missing
		out = append(append(out, before...), userListStart...)
		out = append(out, users[:keptBytes]...)
		out = strconv.AppendInt(append(out, `],"count":`...), int64(count), 10)
		if !me.IsZero() && bytes.Contains(users, []byte(me.String())) {
			out = append(out, `,"me":true`...)
		}
		text = list[end+1:]
	}
}
