package service

import (
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

func TestNameSmallGroup(t *testing.T) {
	me := protocol.DirectMember{UserID: protocol.UserID{1}}
	ada := protocol.DirectMember{UserID: protocol.UserID{2}, User: protocol.DirectUser{Username: "ada"}}
	type members = []protocol.DirectMember
	for _, c := range []struct {
		group       protocol.DirectGroup
		isSemaphore bool
		want        string
	}{
		{protocol.DirectGroup{IsGroup: true, Members: members{me, ada}}, true, "Group with ada"},
		{protocol.DirectGroup{IsGroup: true, Members: members{me}}, true, "Only you (group)"},
		{protocol.DirectGroup{IsGroup: true, Members: members{me, ada}, Name: new("Tea")}, true, "Tea"},
		{protocol.DirectGroup{IsGroup: true, Members: members{me, ada, ada}}, true, ""},
		{protocol.DirectGroup{IsGroup: true, Members: members{me, ada}}, false, ""},
		{protocol.DirectGroup{Members: members{me, ada}}, true, ""},
	} {
		nameSmallGroup(&c.group, protocol.Caller{UserID: me.UserID, UsesFlags: c.isSemaphore})
		if got := protocol.ValueOr(c.group.Name, ""); got != c.want {
			t.Errorf("%+v: %q", c, got)
		}
	}
}
