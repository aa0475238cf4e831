package protocol

import (
	"net/url"
	"reflect"
	"regexp"
	"strings"
	"testing"
	"unicode/utf8"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// everydayActions are the permissions with which members read, and change only what is their own.
var everydayActions = NewActionSet(
	ActionReadCommunity, ActionReadChannel, ActionReadMessage, ActionReadMember, ActionJoinChannel, ActionChangeNickname,
	ActionCreateMessage, ActionDeleteMessage, ActionCreateReaction, ActionDeleteReaction, ActionCreatePoll, ActionReplyInThreads,
)

func TestPrivilegedOperationsAreLogged(t *testing.T) {
	secret := regexp.MustCompile(`(?i)password|secret|token|code|url`)
	for _, op := range Operations() {
		isPrivileged := op.OwnersOnly || op.Permission != ActionNone && !everydayActions.Has(op.Permission)
		if isPrivileged && op.Method != "GET" && op.Audit == nil {
			t.Errorf("%s needs a privilege, so its definition needs Audit", op.Name)
		}
		if !op.IsLogged() {
			continue
		}
		record := op.AuditRecord(reflect.New(op.Command()).Interface().(AnyCommand), Origin{Kind: op.Home})
		if len(record.Values) != len(op.Audit.Fields) || secret.MatchString(strings.Join(op.Audit.Fields, " ")) {
			t.Errorf("%s logs %v, of which one is a secret or not in the request", op.Name, op.Audit.Fields)
		}
	}
}

func TestRepeatedCommandHasOneAuditID(t *testing.T) {
	idOf := func(command uint64) AnyID {
		return ModerationKick.Operation.AuditRecord(&Command[KickMember]{ID: command}, Origin{Kind: KindCommunity}).ID
	}
	if first, repeated, other := idOf(1), idOf(1), idOf(2); first != repeated || first == other {
		t.Errorf("first %s, repeated %s, other command %s", first, repeated, other)
	}
}

func TestAuditReasonSurvivesEncoding(t *testing.T) {
	testenv.Check(t, func(t *rapid.T) {
		reason := rapid.StringMatching(`\pL[\pL %+/]{0,50}\pL`).Draw(t, "reason")
		if got := ParseAuditReason(url.PathEscape(reason)); got != reason {
			t.Fatalf("got %q", got)
		}
	})
}

func FuzzParseAuditReason(f *testing.F) {
	for _, header := range []string{"", "100% spam", "%00", "%ff\xfe", strings.Repeat("ä", 600)} {
		f.Add(header)
	}
	f.Fuzz(func(t *testing.T, header string) {
		if got := ParseAuditReason(header); !utf8.ValidString(got) || strings.Contains(got, "\x00") || utf8.RuneCountInString(got) > MaxReason {
			t.Errorf("Postgres can't store %q", got)
		}
	})
}
