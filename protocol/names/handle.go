package names

import (
	"regexp"
	"strings"

	"golang.org/x/text/unicode/norm"
)

var (
	username  = regexp.MustCompile(`^[\w.-]+$`)
	groupName = regexp.MustCompile(`^[\pL\p{Nd}_-][\pL\pM\p{Nd}_-]*$`)

	accents        = regexp.MustCompile(`\pM`)
	spellInASCII   = strings.NewReplacer("ß", "ss", "æ", "ae", "œ", "oe", "ø", "o", "ł", "l", "đ", "d", "ı", "i")
	notInUsername  = regexp.MustCompile(`\.*[^\w.-][^\w-]*`) // with the periods around it, as in "J. R. Smith"
	periods        = regexp.MustCompile(`\.+`)
	notInGroupName = regexp.MustCompile(`[^\pL\pM\p{Nd}_-]`)
	wordSeparators = strings.NewReplacer(" ", "_", ".", "_")
)

// IsUsername reports whether the characters of a name fit a new account. No period may follow another, as on Discord, or
// come last: "ann." would get the mention in "Thanks, @ann."
func IsUsername(name string) bool {
	return username.MatchString(name) && !strings.Contains(name+".", "..")
}

// ToUsername returns the closest username of at most limit characters, or "" if too little of the name is left.
func ToUsername(name string, limit int) string {
	name = spellInASCII.Replace(accents.ReplaceAllString(strings.ToLower(norm.NFKD.String(name)), ""))
	name = periods.ReplaceAllString(notInUsername.ReplaceAllString(name, "_"), ".")
	return shorten(name, limit)
}

// IsGroupName reports whether the characters of a name fit a mention group: letters and digits of any script, _ and -.
func IsGroupName(name string) bool { return groupName.MatchString(name) }

// ToGroupName returns the closest name of a mention group with at most limit characters, or "" if too little of the name is left.
func ToGroupName(name string, limit int) string {
	name = shorten(Clean(notInGroupName.ReplaceAllString(wordSeparators.Replace(Clean(name)), "")), limit)
	if !IsGroupName(name) {
		return ""
	}
	return name
}

// shorten cuts a name and trims its separators. It returns "" if less than two ASCII characters, or one other, remain.
func shorten(name string, limit int) string {
	runes := []rune(strings.TrimLeft(name, "._"))
	name = strings.TrimRight(string(runes[:min(len(runes), limit)]), "._")
	if len(name) < 2 {
		return ""
	}
	return name
}
