package rules

import (
	"errors"
	"reflect"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

func reasonOfRefusal(err error) protocol.Reason {
	if refusal, ok := errors.AsType[*protocol.Error](err); ok {
		return refusal.Reason
	}
	return ""
}

func TestChangeThread(t *testing.T) {
	t.Parallel()
	type (
		thread  = protocol.NamedThread
		request = protocol.UpdateThread
		tags    = []protocol.AnyID
	)
	author, creator, other, moderator := protocol.UserID{1}, protocol.UserID{2}, protocol.UserID{3}, protocol.UserID{4}
	bug, idea, staff, deleted := protocol.AnyID{1}, protocol.AnyID{2}, protocol.AnyID{3}, protocol.AnyID{4}
	forum := &protocol.Forum{TagRequired: true, Tags: []protocol.ForumTag{{ID: bug}, {ID: idea}, {ID: staff, Moderated: true}}}
	now := protocol.Instant(1)
	rename := request{Name: new("new")}
	for name, c := range map[string]struct {
		old     *thread
		by      protocol.UserID
		req     request
		want    thread
		refusal protocol.Reason
	}{
		"the author names":            {by: author, req: rename, want: thread{Name: "new", NamedBy: &author, NamedAt: &now}},
		"anyone names first":          {by: other, req: rename, want: thread{Name: "new", CreatorID: &other, NamedBy: &other, NamedAt: &now}},
		"a name comes first":          {by: moderator, req: request{Locked: new(true)}, refusal: protocol.ReasonValidationFailed},
		"the creator renames":         {old: &thread{CreatorID: &creator}, by: creator, req: rename, want: thread{Name: "new", CreatorID: &creator, NamedBy: &creator, NamedAt: &now}},
		"the author renames":          {old: &thread{CreatorID: &creator}, by: author, req: rename, want: thread{Name: "new", CreatorID: &creator, NamedBy: &author, NamedAt: &now}},
		"a chosen title stays":        {old: &thread{Automatic: true}, by: author, req: rename, want: thread{Name: "new", NamedBy: &author, NamedAt: &now}},
		"the same title is no choice": {old: &thread{Name: "new", Automatic: true}, by: author, req: rename, want: thread{Name: "new", Automatic: true}},
		"others don't rename":         {old: &thread{}, by: other, req: rename, refusal: protocol.ReasonForbidden},
		"the author solves":           {old: &thread{Name: "a"}, by: author, req: request{Solved: new(true)}, want: thread{Name: "a", Solved: true}},
		"the author doesn't lock":     {old: &thread{}, by: author, req: request{Locked: new(true)}, refusal: protocol.ReasonForbidden},
		"a lock stops the author":     {old: &thread{Locked: true}, by: author, req: rename, refusal: protocol.ReasonThreadLocked},
		"a moderator unlocks":         {old: &thread{Locked: true}, by: moderator, req: request{Locked: new(false)}},
		"tags get the forum's order":  {old: &thread{}, by: author, req: request{TagIDs: &tags{idea, bug, idea}}, want: thread{TagIDs: tags{bug, idea}}},
		"a tag is required":           {old: &thread{}, by: author, req: request{TagIDs: &tags{}}, refusal: protocol.ReasonTagRequired},
		"an unknown tag":              {old: &thread{}, by: author, req: request{TagIDs: &tags{bug, deleted}}, refusal: protocol.ReasonTagNotFound},
		"a deleted tag is dropped":    {old: &thread{TagIDs: tags{deleted}}, by: author, req: request{TagIDs: &tags{bug, deleted}}, want: thread{TagIDs: tags{bug}}},
		"adding a moderated tag":      {old: &thread{}, by: author, req: request{TagIDs: &tags{staff}}, refusal: protocol.ReasonTagModerated},
		"removing a moderated tag":    {old: &thread{TagIDs: tags{staff}}, by: author, req: request{TagIDs: &tags{bug}}, refusal: protocol.ReasonTagModerated},
		"keeping a moderated tag":     {old: &thread{TagIDs: tags{staff}}, by: author, req: request{TagIDs: &tags{staff, bug}}, want: thread{TagIDs: tags{bug, staff}}},
		"a moderator adds it":         {old: &thread{}, by: moderator, req: request{TagIDs: &tags{staff}}, want: thread{TagIDs: tags{staff}}},
	} {
		var actions protocol.ActionSet
		if c.by == moderator {
			actions = protocol.NewActionSet(protocol.ActionManageThreads)
		}
		first := &protocol.Message{AuthorID: &author, Extra: &protocol.MessageExtra{Thread: c.old}}
		got, err := ChangeThread(first, c.req, forum, c.by, actions, now)
		if reasonOfRefusal(err) != c.refusal || err == nil && !reflect.DeepEqual(got, c.want) {
			t.Errorf("%s: got %+v and %v, want %+v and %q", name, got, err, c.want, c.refusal)
		}
	}
}

func TestChangeForum(t *testing.T) {
	t.Parallel()
	type tags = []protocol.ForumTag
	for name, req := range map[string]protocol.UpdateForum{
		"invisible name":              {Tags: &tags{{Name: " \u200b"}}},
		"long name":                   {Tags: &tags{{Name: strings.Repeat("ä", protocol.MaxTagName+1)}}},
		"same name":                   {Tags: &tags{{Name: "Bug"}, {Name: " bug"}}},
		"same id":                     {Tags: &tags{{ID: protocol.AnyID{1}, Name: "a"}, {ID: protocol.AnyID{1}, Name: "b"}}},
		"no tag that members can use": {Tags: &tags{{Name: "a", Moderated: true}}, TagRequired: new(true)},
		"NUL":                         {Guidelines: new("a\x00")},
	} {
		if _, err := ChangeForum(*protocol.NewForum(), req); reasonOfRefusal(err) != protocol.ReasonValidationFailed {
			t.Errorf("%s: got %v, want a failed validation", name, err)
		}
	}
	longest := strings.Repeat("ä", protocol.MaxTagName)
	got, err := ChangeForum(protocol.Forum{Guidelines: "kept"}, protocol.UpdateForum{Tags: &tags{{Name: longest + " "}}, TagRequired: new(true)})
	if err != nil || got.Guidelines != "kept" || got.Tags[0].Name != longest || got.Tags[0].ID.IsZero() {
		t.Errorf("got %+v and %v, want the old guidelines and a tag with an id", got, err)
	}
}

func TestTitleOf(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"\n  # Which  glue?\nMore":                       "Which glue?",
		"```go\npanic(1)\n```":                           "panic(1)",
		"It was ||the butler||":                          "It was",
		"||all hidden||":                                 "Untitled",
		strings.Repeat("a", 85) + " https://example.com": strings.Repeat("a", 85) + "…",
		strings.Repeat("a", 101):                         strings.Repeat("a", 99) + "…",
	} {
		m := &protocol.Message{Spans: []protocol.Span{{Type: protocol.SpanUser, Text: new("@ada")}, {Type: protocol.SpanPlaintext, Text: &text}}}
		if got := TitleOf(m); got != want {
			t.Errorf("TitleOf(%q) = %q, want %q", text, got, want)
		}
	}
}
