package community

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

func (w *world) rename(by, member protocol.Caller, nickname string) result {
	return w.run(w.s.setNickname(w.turn(by), protocol.SetNickname{UserID: member.UserID, Nickname: &nickname}))
}

func (w *world) nicknames(userIDs string) *protocol.Nicknames {
	w.t.Helper()
	out, err := w.s.listNicknames(w.turn(protocol.Caller{}), protocol.ListNicknames{UserIDs: userIDs})
	return w.mustSucceed(w.complete(out, err)).reply.(*protocol.Nicknames)
}

func hasEvent(r result, name string) bool {
	return slices.ContainsFunc(r.events, func(e protocol.Event) bool { return e.Name == name })
}

func TestWhoMayChangeNickname(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	mia, ben, tom := w.newMember(admin, "mia"), w.newMember(admin, "ben"), w.newMember(admin, "tom")
	owner := w.newInstanceOwner("olga")
	w.exec(`UPDATE app_user SET role = 'OWNER' WHERE id = $1`, owner.UserID)
	w.mustSucceed(w.add(admin, owner))
	w.mustSucceed(w.run(w.s.timeoutMember(w.turn(admin), protocol.TimeoutMember{UserID: tom.UserID, DurationSeconds: 600})))
	for name, c := range map[string]struct {
		by, member protocol.Caller
		refusal    protocol.Reason
	}{
		"own":            {mia, mia, ""},
		"lower member":   {admin, mia, ""},
		"by an owner":    {owner, admin, ""},
		"equal member":   {mia, ben, protocol.ReasonOutranked},
		"higher member":  {mia, admin, protocol.ReasonOutranked},
		"of an owner":    {admin, owner, protocol.ReasonOutranked},
		"during timeout": {tom, tom, protocol.ReasonTimedOut},
		"of an outsider": {admin, w.newUser("zoe"), protocol.ReasonMemberNotFound},
	} {
		r := w.rename(c.by, c.member, name)
		if got := reasonOf(r.err); got != c.refusal || (w.s.nicknames[c.member.UserID] == name) != (c.refusal == "") {
			t.Errorf("%s: refusal %q, nickname %q; want refusal %q", name, got, w.s.nicknames[c.member.UserID], c.refusal)
		}
	}
}

func TestNicknameInMemberListAndSearch(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	zoe := w.newMember(admin, "zoe")
	w.newMember(admin, "mia")
	first := func() protocol.RosterMember {
		r := w.mustSucceed(w.run(w.s.listMembersByRole(w.turn(admin), protocol.GetRoster{Limit: 1})))
		return r.reply.(*protocol.RosterGrant).Members[0]
	}
	found := func(text string) (names []string) {
		list, err := w.db.SearchMembers(t.Context(), w.s.id, text, protocol.UserID{}, 10)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range list {
			names = append(names, m.User.Username+"="+protocol.ValueOr(m.Nickname, ""))
		}
		return names
	}
	if r := w.mustSucceed(w.rename(zoe, zoe, "Áa Zoë Mia")); !hasEvent(r, "nicknameChanged") {
		t.Errorf("events = %v", r.trace)
	}
	if m := first(); m.User != zoe.UserID || m.Nickname != "Áa Zoë Mia" {
		t.Errorf("first member = %+v, want zoe with her nickname", m)
	}
	for text, want := range map[string]string{"aa z": "zoe=Áa Zoë Mia", "zoe": "zoe=Áa Zoë Mia", "mia": "mia=,zoe=Áa Zoë Mia"} {
		if got := strings.Join(found(text), ","); got != want {
			t.Errorf("search for %q finds %q, want %q", text, got, want)
		}
	}
	w.mustSucceed(w.rename(zoe, zoe, ""))
	if m := first(); m.User == zoe.UserID || len(found("aa z")) > 0 {
		t.Errorf("after the reset: first member %+v, found %v", m, found("aa z"))
	}

	w.mustSucceed(w.rename(zoe, zoe, "Zed"))
	left := w.mustSucceed(w.run(w.s.leaveCommunity(w.turn(zoe), protocol.LeaveCommunity{})))
	if list := w.nicknames(""); !hasEvent(left, "nicknameChanged") || len(list.Nicknames) > 0 {
		t.Errorf("after leaving: events %v, nicknames %v", left.trace, list)
	}
}

func TestManyNicknamesAreListedOnRequest(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, _ := newWorldWithCommunity(t)
	var ids []string
	add := func() {
		id := protocol.NewRandomID[protocol.UserID]()
		ids, w.s.nicknames[id] = append(ids, id.String()), fmt.Sprint(len(ids))
	}
	for range protocol.MaxCompleteNicknames {
		add()
	}
	if list := w.nicknames(""); !list.Complete || len(list.Nicknames) != protocol.MaxCompleteNicknames {
		t.Errorf("at the limit: complete %v with %d nicknames", list.Complete, len(list.Nicknames))
	}
	add()
	for asked, want := range map[string]int{"": 0, "x," + ids[7]: 1, strings.Join(ids, ","): protocol.MaxAskedNicknames} {
		if list := w.nicknames(asked); list.Complete || len(list.Nicknames) != want {
			t.Errorf("above the limit: complete %v with %d nicknames, want %d", list.Complete, len(list.Nicknames), want)
		}
	}
}
