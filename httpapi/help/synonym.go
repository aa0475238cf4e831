package help

import (
	"cmp"
	"strings"
	"sync"
)

// synonyms has what people type, and what the manual calls it. A slash separates alternatives. Other forms of a word, such as
// its plural, need no entry.
var synonyms = map[string]string{
	// Discord's terms
	"server, guild":                     "community",
	"ping, tag":                         "mention/notification/notify",
	"go live, stream, screenshare":      "screen share",
	"pfp, profile picture, profile pic": "avatar",
	"about me":                          "bio",
	"embed, unfurl":                     "preview",
	"emote":                             "emoji",
	"reaction role, self role":          "members choose own roles",
	"krisp":                             "noise suppression",
	"keybind, hotkey":                   "shortcut/key",
	"quick switcher":                    "jump shortcut",
	"markdown":                          "format",
	"attachment":                        "upload",
	"slowmode":                          "slow mode",
	"membership screening, onboarding":  "rules new members",
	"message request":                   "who send dm",
	"modmail":                           "contact moderators",
	"purge, bulk delete":                "delete other messages",
	"rsvp":                              "interested event",

	// Abbreviations
	"2fa, mfa":       "factor",
	"afk":            "idle",
	"cam, webcam":    "camera",
	"dms, dming, pm": "dm",
	"dnd":            "disturb",
	"gc, group chat": "group dm",
	"max, maximum":   "limit",
	"mic":            "microphone",
	"mod":            "moderator",
	"msg":            "message",
	"nick":           "nickname",
	"notif, notify":  "notification/notify",
	"perm":           "permission",
	"ptt":            "push talk",
	"vc, voice chat": "voice channel/call",

	// Everyday words
	"photo, picture, pic":        "image",
	"colour":                     "color",
	"cant, cannot":               "can't",
	"nobody":                     "no one",
	"mobile":                     "phone",
	"logout, sign out, sign off": "log out",
	"silence, shut up, unmute":   "mute",
	"find, look up":              "search",
	"unsend":                     "delete message",
	"too many":                   "reduce/limit",
	"typo":                       "edit",
	"unfriend":                   "remove friend",
	"boot":                       "kick",
	"got banned, got kicked":     "appeal",
	"swear, profanity":           "automod",
	"light mode":                 "dark mode",
	"voice note, voice memo":     "voice message",
	"ignore":                     "block",
	"harass, bully":              "report/block",
	"gdpr":                       "privacy",
}

const maxPhraseWords = 2

// phrases has the concepts for each word and phrase in synonyms, by phraseKey.
var phrases = sync.OnceValue(func() map[string][]concept {
	all := map[string][]concept{}
	for typed, meant := range synonyms {
		for phrase := range strings.SplitSeq(typed, ",") {
			var concepts []concept
			for alternatives := range strings.FieldsSeq(meant) {
				concepts = append(concepts, termsOf(alternatives))
			}
			words := splitWords(phrase)
			if len(words) == 1 { // it can also mean itself: operators have a server that boots
				concepts[0] = append(concepts[0], words[0].term)
			}
			all[phraseKey(words)] = concepts
		}
	}
	return all
})

func phraseKey(words []word) (key string) {
	for _, w := range words {
		key += cmp.Or(w.term, w.spelling()) + " "
	}
	return key
}

// translate returns the concepts of the longest phrase that the words begin with, or else of the first word, and how many
// words that covers.
func translate(words []word) (concepts []concept, length int) {
	for length := min(len(words), maxPhraseWords); length > 0; length-- {
		if concepts, ok := phrases()[phraseKey(words[:length])]; ok {
			return concepts, length
		}
	}
	if words[0].term == "" {
		return nil, 1
	}
	return []concept{{words[0].term}}, 1
}
