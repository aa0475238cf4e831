package protocol

// MembersGrant means that the caller may read the members. The edge reads them from Postgres.
type MembersGrant struct {
	CommunityID CommunityID `json:"c"`
}

// MemberJoined notifies a user actor that the user has joined a community. The user's sockets join
// the topics of the community and of Channels, and receive memberAddedToCommunity. The answer is *Done.
type MemberJoined struct {
	Community CommunityID `json:"c"`
	Channels  []ChannelID `json:"ch"` // those that the user may read
	Pending   bool        `json:"p"`  // the user has yet to accept the rules

	Restored bool `json:"r,omitempty"` // the community is back from the trash
}

// NeedsNoStart implements ForRunningActor.
func (m *MemberJoined) NeedsNoStart() bool { return m.Restored }

// MemberLeft notifies a user actor that the user has left a community. The user's sockets leave the
// topics of the community and of its channels and alias groups. The answer is *Done.
type MemberLeft struct {
	Community CommunityID    `json:"c"`
	Channels  []ChannelID    `json:"ch"` // all channels of the community
	Aliases   []AliasGroupID `json:"a"`  // the alias groups that the user was in
}

// Topics returns the topics that the user's sockets leave.
func (m *MemberLeft) Topics() []Topic {
	topics := make([]Topic, 0, 1+len(m.Channels)+len(m.Aliases))
	topics = append(topics, CommunityTopic(m.Community))
	for _, c := range m.Channels {
		topics = append(topics, ChannelTopic(c))
	}
	for _, a := range m.Aliases {
		topics = append(topics, AliasTopic(a))
	}
	return topics
}

// ChannelOpened notifies a user actor that the user has gained access to a channel. The user's sockets join its topic.
type ChannelOpened struct {
	Community CommunityID `json:"c"`
	Channel   Channel     `json:"ch"`
	Announce  bool        `json:"a"` // send channelCreated to the user's sockets, which do not know the channel yet
}

// ChannelClosed notifies a user actor that the user may no longer read a channel. The user's
// sockets leave its topic and receive channelDeleted. The answer is *Done.
type ChannelClosed struct {
	Community CommunityID `json:"c"`
	Channel   ChannelID   `json:"ch"`
}

// OwnerChanged notifies a community that a user has become an instance owner, or is no longer one. The community must
// know, because instance owners may read all channels.
type OwnerChanged struct {
	User  UserID `json:"u"`
	Owner bool   `json:"o"` // whether the user is an instance owner now
}

// NotMember notifies a user actor that a community does not know the user as a member. The community sends it after the
// user actor has reported the user as online. One of the two actors is out of date, so the user actor reads the
// memberships from Postgres. If the user is a member after all, the user actor sends ReloadMember to the community.
type NotMember struct {
	Community CommunityID `json:"c"`
}

// ReloadMember notifies a community that another actor has changed a membership in Postgres, for example for a
// registration with an invite. The community reads the membership, adds the user's sockets to its topics and
// publishes memberAddedToCommunity. The answer is *Done.
type ReloadMember struct {
	User           UserID `json:"u"`
	AccountDeleted bool   `json:"g"` // the account was deleted: the community removes the user from members and messages
	Registered     bool   `json:"r"` // the user has joined by registering with an invite
}
