package protocol

// RosterGrant is the community's answer to GetRoster. The edge adds the names of the members.
type RosterGrant struct {
	Groups  []RosterGroup  `json:"g"`
	Members []RosterMember `json:"m"`
}

// ViewersGrant is the community's answer to ListViewers. The edge reads the memberships.
type ViewersGrant struct {
	Community CommunityID `json:"c"`
	Users     []UserID    `json:"u"`
}

// RosterMember is a member in a RosterGrant.
type RosterMember struct {
	User   UserID   `json:"u"`
	Roles  []RoleID `json:"r"`
	Online bool     `json:"o"`

	Availability Availability `json:"v,omitempty"`
	Nickname     string       `json:"n,omitempty"`
}

// Row returns the member's row in a Roster.
func (m RosterMember) Row(user PublicUser) RosterRow {
	return RosterRow{
		UserID: m.User, User: user, RoleIDs: append([]RoleID{} /* not null */, m.Roles...), Online: m.Online, Availability: m.Availability,
		Nickname: m.Nickname,
	}
}

// RosterQuery asks a community for the parts of its member list that the clients of a node show. See AskOnlineCount.
type RosterQuery struct {
	Readers []UserID      `json:"u"`
	Ranges  []RosterRange `json:"r"`
	Resort  bool          `json:"s"`           // members may have joined or changed their names
	Watcher string        `json:"w,omitempty"` // a node that asks for RosterChanged

	Channels []ChannelID `json:"c,omitempty"` // for each reader, the Channel of their range
}

// RosterRange is a part of a member list, as in GetRoster.
type RosterRange struct {
	Offset  int       `json:"o"`
	Limit   int       `json:"l"`
	Channel ChannelID `json:"c,omitzero"` // zero: all members
}

// RosterAnswer answers a RosterQuery.
type RosterAnswer struct {
	// MayShare says for each reader whether this is a member whose roles allow reading the list. All of those get the
	// same rows, because members may see each other's lastSeen. For any other reader, MemberRoster decides.
	MayShare  []bool           `json:"a"`
	Groups    []RosterGroup    `json:"g"`
	Members   [][]RosterMember `json:"m"`           // for each range
	IsWatched bool             `json:"w,omitempty"` // RosterChanged will come, so the node need not poll

	ChannelGroups map[int][]RosterGroup `json:"c,omitempty"` // in place of Groups, by the index of a range with a Channel
}

// RosterActor names the actor on each node that receives RosterChanged.
const RosterActor = "rosters"

// RosterChanged says that the answer to a node's last RosterQuery may be outdated. It doesn't come from a node that has failed.
type RosterChanged struct {
	Community CommunityID `json:"c"`
}
