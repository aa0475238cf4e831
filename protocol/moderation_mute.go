package protocol

// Requests about members whom a moderator has muted or deafened. Both hold in all calls of the community until they are
// lifted, also if the member leaves and joins again.
type (
	// UnmuteMember lifts a mute, whether or not the member is in a call.
	UnmuteMember struct {
		CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
		UserID      UserID      `path:"userId" json:"userId" rule:"pathUUID"`
	}
	// ListMemberMutes returns the mutes, the newest first.
	ListMemberMutes ListBans
	// MuteMember is MuteVoice for a member who need not be in a call.
	MuteMember UnmuteMember
	// DeafenMember keeps a member from hearing and seeing the others in calls.
	DeafenMember UnmuteMember
	// UndeafenMember undoes DeafenMember.
	UndeafenMember UnmuteMember
	// ListDeafenedMembers is ListMemberMutes for deafened members.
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
