package protocol

// Requests about members whom a moderator has muted with MuteVoice. A mute holds in all calls of the community until it
// is lifted, also if the member leaves and joins again.
type (
	// UnmuteMember lifts a mute, whether or not the member is in a call.
	UnmuteMember struct {
		CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
		UserID      UserID      `path:"userId" json:"userId" rule:"pathUUID"`
	}
	// ListMemberMutes returns the mutes, the newest first.
	ListMemberMutes ListBans
)

// MemberMute is a current voice mute.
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
	ModerationUnmute = Define[UnmuteMember, Moderated](Operation{
		Name: "moderation.unmute", Method: "DELETE", Path: "/api/moderation/mute/{communityId}/{userId}",
		Home: KindCommunity, Key: "communityId", Permission: ActionMuteParticipant,
		Audit: LoggedChange(AuditMember),
	})
	ModerationMutes = DefineGranted[ListMemberMutes, TimedGrant, []MemberMute](Operation{
		Name: "moderation.mutes", Method: "GET", Path: "/api/moderation/mutes/{communityId}",
		Home: KindCommunity, Key: "communityId", Permission: ActionViewBanList,
	})
)
