package servertest

import (
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

func quotedIDs(people []account) string {
	var ids []string
	for _, a := range people {
		ids = append(ids, `"`+a.id+`"`)
	}
	return strings.Join(ids, ",")
}

func TestFirstGroupDM(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newStory(t, "PUBLIC")
	class := s.arrive(23)
	pupil, classmates := class[0], class[1:]
	create := func(by account, with []account) answer {
		return s.try(by, "dm.create", `{"userIds":[%s]}`, quotedIDs(with))
	}
	s.expect("a group of 21 strangers", create(pupil, classmates[:21]), overLimit)

	group := s.must(pupil, "dm.create", `{"userIds":[%s]}`, quotedIDs(classmates[:6])).Get("id").Str
	write := func(a account, text string) answer {
		return s.try(a, "message.send", `{"directMessageGroupId":%q,`+textSpans+`}`, group, text)
	}
	add := func(by account, people []account) answer {
		return s.try(by, "dm.addMembers", `{"id":%q,"userIds":[%s]}`, group, quotedIDs(people))
	}
	s.expect("her first message", write(pupil, "who has the homework?"), allowed)
	s.sendPhoto(pupil, group)
	s.expect("a seventh classmate, before anyone answers", add(pupil, classmates[6:7]), allowed)
	for _, classmate := range classmates[:3] {
		s.expect("an answer", write(classmate, "me"), allowed)
	}
	s.expect("her thanks", write(pupil, "thanks!"), allowed)
	s.expect("a DM to an eighth, after three answers", s.dm(pupil, classmates[7], "hi"), allowed)
	if kinds := s.openReports(); kinds != "[][]" {
		t.Errorf("the queues have %s", kinds)
	}

	// A new account gets only one such group, and reaches no more people than an older one.
	spammer, targets := class[22], class[:22]
	group = s.must(spammer, "dm.create", `{"userIds":[%s]}`, quotedIDs(targets[:6])).Get("id").Str
	s.expect("a second group", create(spammer, targets[6:8]), overLimit)
	if onServer, inCommunity := s.reportsAbout(spammer); onServer != 1 || inCommunity != 1 {
		t.Errorf("%d reports on the server and %d in the community, want one in each", onServer, inCommunity)
	}
	s.expect("20 strangers in all", add(spammer, targets[6:20]), allowed)
	s.expect("one more", add(spammer, targets[20:21]), overLimit)
}
