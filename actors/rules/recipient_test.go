package rules_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
)

func TestNotification(t *testing.T) {
	t.Parallel()
	author, me := protocol.UserID{1}, protocol.UserID{2}
	var m rules.SentMessage
	var r rules.Recipient
	facts := map[string]func(){
		"direct":    func() { m.IsDirect = true },
		"thread":    func() { m.IsInThread = true },
		"named":     func() { m.Named = []protocol.UserID{me} },
		"@everyone": func() { m.MentionsEveryone = true },
		"@here":     func() { m.Here = map[protocol.UserID]bool{me: true} },
		"@others":   func() { m.Here = map[protocol.UserID]bool{author: true} },
		"@role":     func() { r.HasMentionedRole = true },
		"webhook":   func() { m.Author = protocol.UserID{} },

		"author":      func() { r.ID = author },
		"inactive":    func() { r.IsActive = false },
		"placeholder": func() { r.IsPlaceholder = true },
		"blocks":      func() { r.Blocked = []protocol.UserID{author} },
		"locked-out":  func() { r.CanRead = false },
		"follows":     func() { r.FollowsThread = true },
		"muted":       func() { r.HasMuted = true },
		"no-dms":      func() { r.RefusesDirectMessages = true },
		"no-everyone": func() { r.SuppressesEveryone = true },
		"no-roles":    func() { r.SuppressesRoles = true },
	}
	levels := map[string]*string{
		"channel": &r.ChannelLevel, "community": &r.CommunityLevel, "account": &r.AccountLevel, "default": &r.DefaultLevel,
	}
	for want, cases := range map[string][]string{
		rules.NoNotification: {
			"", "@others", "thread", "thread channel=all", "thread default=all",
			"author @everyone", "inactive named", "blocks named", "locked-out named", "locked-out thread follows", "blocks thread follows",
			"named channel=none", "named community=none", "named account=none",
			"muted @everyone", "muted @here", "muted @role", "muted @role thread", "muted channel=all", "muted default=all",
			"no-everyone @everyone", "no-everyone @here", "no-roles @role",
			"channel=mentions community=all", "community=mentions account=all", "account=mentions default=all",
			"placeholder default=all", "blocks default=all",
			"direct no-dms", "direct no-dms named", "direct no-dms thread follows", "direct muted", "direct thread",
			"direct thread @everyone", "direct blocks", "direct author", "direct locked-out",
		},
		protocol.NoticeUserMention: {
			"named", "@everyone", "@here", "@role", "named thread", "named thread follows", "@role thread follows", "named muted",
			"named channel=all", "named default=all", "named no-dms", "named placeholder", "named channel=mentions community=none",
			"no-everyone @role", "no-everyone no-roles named", "no-roles @everyone", "webhook named blocks",
		},
		protocol.NoticeThreadReply: {
			"thread follows", "thread follows muted", "thread follows muted @role", "thread follows channel=none",
			"thread follows channel=none named", "thread follows no-everyone @everyone",
			"direct thread follows", "direct thread follows muted",
		},
		protocol.NoticeChannelMessage: {
			"channel=all", "community=all", "account=all", "channel=all community=none", "channel=all no-everyone @everyone",
			"account=all default=all",
		},
		rules.Alert: {"default=all", "default=all no-roles @role", "default=all webhook"},
		protocol.NoticeDirectMessage: {
			"direct", "direct account=none", "direct muted named", "direct thread named", "direct thread follows named",
		},
	} {
		for _, c := range cases {
			m = rules.SentMessage{Author: author}
			r = rules.Recipient{ID: me, IsActive: true, CanRead: true, DefaultLevel: protocol.LevelMentions}
			for fact := range strings.FieldsSeq(c) {
				if place, level, isLevel := strings.Cut(fact, "="); isLevel {
					*levels[place] = level
				} else {
					facts[fact]()
				}
			}
			if got := rules.Notification(&m, &r); got != want {
				t.Errorf("%s: %q, want %q", c, got, want)
			}
		}
	}
}

func TestNamedByEdit(t *testing.T) {
	t.Parallel()
	ada, ben := protocol.UserID{1}, protocol.UserID{2}
	spans := []protocol.Span{
		{UserID: &ada}, {UserID: &ben}, {UserID: &ben}, {RoleID: &protocol.RoleID{3}}, {SpecialKind: new(protocol.SpecialChannel)},
	}
	for _, c := range []struct {
		name          string
		editor        protocol.Caller
		extra         *protocol.MessageExtra
		age           protocol.Instant
		earlier, want []protocol.UserID
	}{
		{name: "only users, once each", want: []protocol.UserID{ada, ben}},
		{name: "named before", earlier: []protocol.UserID{ada}, want: []protocol.UserID{ben}},
		{name: "oneself", editor: protocol.Caller{UserID: ada}, want: []protocol.UserID{ben}},
		{name: "just in time", age: 300_000, want: []protocol.UserID{ada, ben}},
		{name: "too late", age: 300_001},
		{name: "a bot", editor: protocol.Caller{Bot: true}},
		{name: "silent", extra: &protocol.MessageExtra{Silent: true}},
		{name: "room for one more", earlier: make([]protocol.UserID, protocol.MaxSpans-1), want: []protocol.UserID{ada}},
		{name: "no more room", earlier: make([]protocol.UserID, protocol.MaxSpans+1)},
	} {
		got := rules.NamedByEdit(c.editor, &protocol.Message{Spans: spans, Extra: c.extra}, c.earlier, c.age)
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: %v, want %v", c.name, got, c.want)
		}
	}
}
