package rules_test

import (
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
)

// Clients and stored data rely on the permissions of the default roles.
func TestDefaultRoles(t *testing.T) {
	want := map[string]int{
		"Community Admin": 62, "Moderator": 43, "Member": 21,
		"Instance Admin": 12, "Community Creator": 40, "User Manager": 6, "Invite Manager": 4,
	}
	all := append(rules.DefaultCommunityRoles(1), rules.DefaultInstanceRoles(1)...)
	if len(all) != len(want) {
		t.Fatalf("%d default roles, want %d", len(all), len(want))
	}
	for _, r := range all {
		if len(r.Actions) != want[r.Name] {
			t.Errorf("%s has %d actions, want %d", r.Name, len(r.Actions), want[r.Name])
		}
		if protocol.ParseActionSet(r.Actions).Len() != len(r.Actions) {
			t.Errorf("%s has an action twice, or an unknown one", r.Name)
		}
	}
}

// Clients show the permissions in the stored order.
func TestOrderOfDefaultRoles(t *testing.T) {
	first := map[string]string{
		"Community Admin":   "UPDATE_COMMUNITY DELETE_COMMUNITY READ_COMMUNITY CREATE_CHANNEL",
		"Moderator":         "READ_COMMUNITY READ_CHANNEL READ_MEMBER READ_MESSAGE READ_ROLE",
		"Member":            "READ_COMMUNITY READ_CHANNEL READ_MEMBER READ_MESSAGE CREATE_MESSAGE JOIN_CHANNEL",
		"Instance Admin":    "READ_INSTANCE_SETTINGS UPDATE_INSTANCE_SETTINGS READ_INSTANCE_STATS",
		"Community Creator": "CREATE_COMMUNITY READ_COMMUNITY CREATE_CHANNEL",
		"User Manager":      "READ_USER UPDATE_USER BAN_USER UNBAN_USER MANAGE_USER_STORAGE READ_INSTANCE_STATS",
		"Invite Manager":    "READ_INSTANCE_INVITE CREATE_INSTANCE_INVITE DELETE_INSTANCE_INVITE UPDATE_INSTANCE_INVITE",
	}
	for _, r := range append(rules.DefaultCommunityRoles(1), rules.DefaultInstanceRoles(1)...) {
		if got := strings.Join(r.Actions, " "); !strings.HasPrefix(got, first[r.Name]) {
			t.Errorf("%s has %s\nwant %s first", r.Name, got, first[r.Name])
		}
	}
	admin := rules.DefaultCommunityRoles(1)[0].Actions
	if got := admin[len(admin)-1]; got != "MANAGE_EVENTS" {
		t.Errorf("last action of the admin is %s", got)
	}
}

func TestCanEditAndDelete(t *testing.T) {
	author, other := protocol.UserID{1}, protocol.UserID{2}
	none := protocol.ActionSet{}
	for name, c := range map[string]struct {
		user         protocol.UserID
		author       *protocol.UserID
		actions      protocol.ActionSet
		edit, delete bool
	}{
		"author":             {author, &author, none, true, true},
		"another user":       {other, &author, protocol.NewActionSet(protocol.ActionReadMessage), false, false},
		"DELETE_MESSAGE":     {other, &author, protocol.NewActionSet(protocol.ActionDeleteMessage), false, true},
		"DELETE_ANY_MESSAGE": {other, &author, protocol.NewActionSet(protocol.ActionDeleteAnyMessage), false, true},
		"author deleted":     {author, nil, none, false, false},
		"deleted, moderator": {other, nil, protocol.NewActionSet(protocol.ActionDeleteAnyMessage), false, true},
		"no user":            {protocol.UserID{}, &protocol.UserID{}, none, false, false},
	} {
		if got := rules.CanEdit(c.user, c.author); got != c.edit {
			t.Errorf("%s: CanEdit = %v", name, got)
		}
		if got := rules.CanDelete(c.user, c.author, c.actions); got != c.delete {
			t.Errorf("%s: CanDelete = %v", name, got)
		}
	}
}

// wantWait checks that an error asks the user to wait for some time; 0: there must be no error.
func wantWait(t *testing.T, name string, err error, code protocol.Code, wait time.Duration, text string) {
	t.Helper()
	if wait == 0 {
		if err != nil {
			t.Errorf("%s: %v", name, err)
		}
		return
	}
	shown, ok := errors.AsType[*protocol.Error](err)
	if !ok || shown.Message != text || shown.RetryAfter != wait || shown.Code != code {
		t.Errorf("%s: %+v, want %q for %v", name, err, text, wait)
	}
}

func TestSlowmode(t *testing.T) {
	const now = protocol.Instant(1_000_000)
	for name, c := range map[string]struct {
		seconds int
		last    protocol.Instant
		want    time.Duration
		text    string
	}{
		"off":        {0, now, 0, ""},
		"never sent": {10, 0, 0, ""},
		"just sent":  {10, now, 10 * time.Second, "Slowmode is enabled. Please wait 10 seconds before sending another message."},
		"1 ms left":  {10, now - 9_999, time.Millisecond, "Slowmode is enabled. Please wait 1 seconds before sending another message."},
		"just over":  {10, now - 10_000, 0, ""},
		"long over":  {10, 1, 0, ""},
	} {
		wantWait(t, name, rules.CheckSlowmode(c.seconds, c.last, now), protocol.CodeSlowMode, c.want, c.text)
	}
	for _, a := range []protocol.Action{protocol.ActionDeleteAnyMessage, protocol.ActionUpdateChannel} {
		if !rules.ExemptFromSlowmode(false, protocol.NewActionSet(a)) {
			t.Errorf("slow mode applies to a user with %v", a)
		}
	}
	if rules.ExemptFromSlowmode(false, protocol.NewActionSet(protocol.ActionCreateMessage)) || !rules.ExemptFromSlowmode(true, protocol.ActionSet{}) {
		t.Error("wrong for a member or an owner of the instance")
	}
}

func TestTimeout(t *testing.T) {
	const now = protocol.Instant(1_000_000)
	for name, c := range map[string]struct {
		until protocol.Instant
		want  time.Duration
	}{
		"none": {0, 0}, "over": {now, 0}, "past": {now - 1, 0}, "61.5 s": {now + 61_500, 61_500 * time.Millisecond},
	} {
		wantWait(t, name, rules.CheckTimeout(c.until, now), protocol.CodeTimedOut, c.want,
			"You are timed out in this community. Time remaining: 62 seconds")
	}
}

func TestNewSpans(t *testing.T) {
	const id = "0190b5a0-0000-7000-8000-000000000001"
	long := strings.Repeat("ä", protocol.MaxMessageText)
	for name, c := range map[string]struct {
		in   string
		rule string // empty: accepted
	}{
		"plain":              {`[{"type":"PLAINTEXT","text":"hi"}]`, ""},
		"empty text":         {`[{"type":"PLAINTEXT","text":""}]`, ""},
		"unknown keys":       {`[{"type":"PLAINTEXT","text":"hi","channelId":null,"id":5,"position":7,"messageId":"x"}]`, ""},
		"mention":            {`[{"type":"USER_MENTION","text":"@a","userId":"` + id + `"}]`, ""},
		"mention without id": {`[{"type":"USER_MENTION","text":"@a"}]`, ""},
		"special":            {`[{"type":"SPECIAL_MENTION","text":"@here","specialKind":"here"}]`, ""},
		"community":          {`[{"type":"COMMUNITY_MENTION","text":"#x","communityId":"` + id + `"}]`, ""},
		"alias":              {`[{"type":"ALIAS_MENTION","aliasId":"` + id + `"}]`, ""},
		"longest":            {`[{"type":"PLAINTEXT","text":"` + long + `"}]`, ""},
		"none":               {`[]`, "arrayMinLength"},
		"no type":            {`[{"text":"hi"}]`, "isEnum"},
		"unknown type":       {`[{"type":"FOO","text":"hi"}]`, "isEnum"},
		"plain without text": {`[{"type":"PLAINTEXT"}]`, "isString"},
		"plain null text":    {`[{"type":"PLAINTEXT","text":null}]`, "isString"},
		"bad user":           {`[{"type":"USER_MENTION","userId":"nope"}]`, "isUuid"},
		"empty user":         {`[{"type":"USER_MENTION","userId":""}]`, "isUuid"},
		"bad community":      {`[{"type":"COMMUNITY_MENTION","communityId":"nope"}]`, "isUuid"},
		"bad alias":          {`[{"type":"ALIAS_MENTION","aliasId":"nope"}]`, "isUuid"},
		"NUL in text":        {`[{"type":"PLAINTEXT","text":"a\u0000b"}]`, "isText"},
		"NUL in kind":        {`[{"type":"SPECIAL_MENTION","specialKind":"\u0000"}]`, "isText"},
		"long kind":          {`[{"type":"SPECIAL_MENTION","specialKind":"` + strings.Repeat("x", 33) + `"}]`, "maxLength"},
		"too long":           {`[{"type":"PLAINTEXT","text":"` + long + `"},{"type":"PLAINTEXT","text":"x"}]`, "maxLength"},
		"too many":           {`[` + strings.Repeat(`{"type":"PLAINTEXT","text":""},`, 100) + `{"type":"PLAINTEXT","text":""}]`, "arrayMaxSize"},
	} {
		var in []protocol.SpanInput
		if err := json.Unmarshal([]byte(c.in), &in); err != nil {
			t.Fatal(name, err)
		}
		message := protocol.MessageID{9}
		spans, err := rules.NewSpans(message, in)
		if c.rule == "" {
			if err != nil || len(spans) != len(in) {
				t.Errorf("%s: %v", name, err)
				continue
			}
			for i, s := range spans {
				if s.ID.IsZero() || s.MessageID != message || s.Position != i {
					t.Errorf("%s: span %d is %+v", name, i, s)
				}
			}
			continue
		}
		var shown *protocol.Error
		if !errors.As(err, &shown) || shown.Code != protocol.CodeInvalid || shown.Fields[0].Field != "spans" || shown.Fields[0].Rule != c.rule {
			t.Errorf("%s: error %v, want rule %s", name, err, c.rule)
		}
	}
}

func TestInvalidText(t *testing.T) {
	text := "a\xffb"
	if _, err := rules.NewSpans(protocol.MessageID{1}, []protocol.SpanInput{{Type: protocol.SpanPlaintext, Text: &text}}); err == nil {
		t.Error("invalid UTF-8 was accepted")
	}
	if rules.CheckEmoji("\x00") == nil || rules.CheckEmoji("👍") != nil {
		t.Error("CheckEmoji is wrong")
	}
}

func TestSearchText(t *testing.T) {
	text := func(s string) *string { return &s }
	for name, c := range map[string]struct {
		texts []*string
		want  *string
	}{
		"nothing":          {nil, nil},
		"null and empty":   {[]*string{nil, text("")}, nil},
		"only white space": {[]*string{text(" \n\t"), text("\u00a0")}, nil},
		"lower case":       {[]*string{text("Hello WORLD")}, text("hello world")},
		"joined by space":  {[]*string{text("hi "), text("@Bob"), nil, text(""), text("@here")}, text("hi  @bob @here")},
		"trimmed outside":  {[]*string{text("  a"), text("b  ")}, text("a b")},
	} {
		var spans []protocol.Span
		for _, s := range c.texts {
			spans = append(spans, protocol.Span{Text: s})
		}
		got := rules.SearchText(spans)
		if (got == nil) != (c.want == nil) || got != nil && *got != *c.want {
			t.Errorf("%s: %v, want %v", name, got, c.want)
		}
	}
}

// Community Creator has the permissions of Community Admin except for the first ones, BAN_USER and the splits.
func TestCreatorRole(t *testing.T) {
	admin, creator := rules.DefaultCommunityRoles(1)[0].Actions, rules.DefaultInstanceRoles(1)[1].Actions
	if !slices.Equal(admin[3:slices.Index(admin, "BAN_USER")], creator[2:]) {
		t.Errorf("%v\n%v", admin, creator)
	}
}
