package protocol

// RosterGrant is the community's answer to GetRoster. The edge adds the names of the members.
type RosterGrant struct {
	Groups  []RosterGroup  `json:"g"`
	Members []RosterMember `json:"m"`
}

// RosterMember is a member in a RosterGrant.
type RosterMember struct {
	User   UserID   `json:"u"`
	Roles  []RoleID `json:"r"`
	Online bool     `json:"o"`
}
