package importer

import (
	"cmp"

	"github.com/rookery-chat/rookery/protocol"
)

// sampledMembers limits outline.members.
const sampledMembers = 1000

// outline is an Output that collects the structure of a Remote.
type outline struct {
	ids        IDs
	community  Community
	list       RoleList
	roles      map[protocol.RoleID]Role
	categories []Category
	channels   []Channel
	members    []Member
	userNames  map[protocol.UserID]string
}

func newOutline(ids IDs) *outline {
	return &outline{ids: ids, roles: map[protocol.RoleID]Role{}, userNames: map[protocol.UserID]string{}}
}

func (o *outline) Add(_ string, r Record) error {
	switch r := r.(type) {
	case Community:
		o.community = r
	case RoleList:
		o.list = r
	case Role:
		o.roles[o.ids.Role(r.Key)] = r
	case Category:
		o.categories = append(o.categories, r)
	case Channel:
		o.channels = append(o.channels, r)
	case User:
		o.userNames[o.ids.User(r.Key)] = cmp.Or(r.DisplayName, r.Username)
	case Member:
		if len(o.members) < sampledMembers {
			o.members = append(o.members, r)
		}
	}
	return nil
}

func (*outline) LeaveOut(string, Kind, string) {}
func (*outline) Repaired(string, Kind, string) {}
func (*outline) Progress(int64)                {}

func (o *outline) everyone() protocol.RoleID {
	return o.ids.DefaultRole(o.list.Community, protocol.RoleMember)
}
