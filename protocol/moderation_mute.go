package protocol

// Requests about members whom a moderator has muted or deafened. Both hold in all calls of the community until they are
// lifted, also if the member leaves and joins again.
type (
	// UnmuteMember lifts a member's voice mute, whether or not they are in a call.
	UnmuteMember struct {
		CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
		UserID      UserID      `path:"userId" json:"userId" rule:"pathUUID"`
	}
	// ListMemberMutes returns a page of the members who are muted in calls, the newest first.
	ListMemberMutes ListBans
	// MuteMember mutes a member in all calls of a community, whether or not they are in one. The mute lasts until it is lifted,
	// even if the member leaves and joins again.
	MuteMember UnmuteMember
	// DeafenMember keeps a member from hearing and seeing the others in a community's calls. That lasts until it is lifted, even if
	// the member leaves and joins again.
	DeafenMember UnmuteMember
	// UndeafenMember lets a deafened member hear and see the others in calls again.
	UndeafenMember UnmuteMember
	// ListDeafenedMembers returns a page of the members who are deafened in calls, the newest first.
	ListDeafenedMembers ListBans
)

// MemberMute says that a member is muted, or deafened.
type MemberMute struct {
	ID          AnyID       `json:"id"`
	CommunityID CommunityID `json:"communityId"`
	UserID      UserID      `json:"userId"`
	ModeratorID *UserID     `json:"moderatorId"`
	CreatedAt   Instant     `json:"createdAt"`
	User        *PublicUser `json:"user"`
	Moderator   *PublicUser `json:"moderator"`
}

// Operations on voice mutes.
var (
	ModerationMute = Define[MuteMember, Moderated](Operation{
		Name: "moderation.mute", Method: "POST", Path: "/api/moderation/mute/{communityId}/{userId}",
		Home: KindCommunity, Key: "communityId", Permission: ActionMuteParticipant,
		Audit: LoggedChange(AuditMember),
	})
	ModerationUnmute = Define[UnmuteMember, Moderated](Operation{
		Name: "moderation.unmute", Method: "DELETE", Path: "/api/moderation/mute/{communityId}/{userId}",
		Home: KindCommunity, Key: "communityId", Permission: ActionMuteParticipant,
		Audit: LoggedChange(AuditMember),
	})
	ModerationMutes = DefineGranted[ListMemberMutes, TimedGrant, []MemberMute](Operation{
		Name: "moderation.mutes", Method: "GET", Path: "/api/moderation/mutes/{communityId}",
		Home: KindCommunity, Key: "communityId", Permission: ActionViewBanList,
	})
	ModerationDeafen = Define[DeafenMember, Moderated](Operation{
		Name: "moderation.deafen", Method: "POST", Path: "/api/moderation/deafen/{communityId}/{userId}",
		Home: KindCommunity, Key: "communityId", Permission: ActionMuteParticipant,
		Audit: LoggedChange(AuditMember),
	})
	ModerationUndeafen = Define[UndeafenMember, Moderated](Operation{
		Name: "moderation.undeafen", Method: "DELETE", Path: "/api/moderation/deafen/{communityId}/{userId}",
		Home: KindCommunity, Key: "communityId", Permission: ActionMuteParticipant,
		Audit: LoggedChange(AuditMember),
	})
	ModerationDeafened = DefineGranted[ListDeafenedMembers, TimedGrant, []MemberMute](Operation{
		Name: "moderation.deafened", Method: "GET", Path: "/api/moderation/deafened/{communityId}",
		Home: KindCommunity, Key: "communityId", Permission: ActionViewBanList,
	})
)
