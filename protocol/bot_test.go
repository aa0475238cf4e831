package protocol

import (
	"regexp"
	"strings"
	"testing"
)

// The test goes by routes, so that it notices an operation that AllowsBots misses because of its name.
func TestBotsAreDeniedAccountsAndAdministration(t *testing.T) {
	forPeople := regexp.MustCompile(`^/api/(auth|account|onboarding|instance|invite|imports?|nodes|console|debug|friends|push|placeholders?)(/|$)` +
		`|/admin(/|$)|/roles/instance|password|claim|/bots/\{botId\}`)
	matched := 0
	for _, o := range Operations() {
		if forPeople.MatchString(o.Path) && !o.Public && o.Home != KindCommunity {
			if matched++; o.AllowsBots() {
				t.Errorf("bots may call %s at %s", o.Name, o.Path)
			}
		}
		if o.BotsOnly && !o.AllowsBots() {
			t.Errorf("nobody may call %s", o.Name)
		}
	}
	if matched < 50 {
		t.Errorf("only %d routes are for people; have they moved?", matched)
	}
}

func TestBotToken(t *testing.T) {
	bot := NewID[UserID]()
	token, hash := NewBotToken(bot, 1234567890123456789)
	if !strings.HasPrefix(token, "MTIzNDU2Nzg5MDEyMzQ1Njc4OQ.rook.") {
		t.Errorf("got %s", token)
	}
	for _, c := range []struct {
		text                 string
		isBotToken, hasMatch bool
	}{
		{token, true, true},
		{"Bot " + token, true, true},
		{"A" + token[1:], true, false},
		{token[:len(token)-4], false, false},
		{token + "!", false, false},
		{"a.b.c", false, false},
		{"", false, false},
	} {
		gotBot, gotHash, isBotToken := ParseBotToken(c.text)
		if isBotToken != c.isBotToken || (gotBot == bot) != c.isBotToken || (gotHash == hash) != c.hasMatch {
			t.Errorf("%q: got %v, %x, %v", c.text, gotBot, gotHash, isBotToken)
		}
	}
}
