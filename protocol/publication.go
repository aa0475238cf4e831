package protocol

// Publication has the settings of a channel that visitors can read on the web. Clients must say so before a member writes there.
type Publication struct {
	Language        string    `json:"language" enum:"en,de"` // of the pages' own texts
	IncludesEarlier bool      `json:"includesEarlier"`       // messages from before the channel was published
	IncludesBots    bool      `json:"includesBots"`          // and webhooks, both of which may bridge people who never agreed
	InviteID        *InviteID `json:"inviteId,omitempty"`    // behind "Join to reply"
}

// PublishChannel publishes a forum or a channel in which members can't send messages, or changes its Publication. Every
// role must be able to read it. Absent fields keep their last value, also after unpublishing; at first it is "en" or false.
type PublishChannel struct {
	ID              ChannelID `path:"id" json:"id" rule:"pathUUID"`
	Language        *string   `json:"language" rule:"optional,enum=en;de"`
	IncludesEarlier *bool     `json:"includesEarlier" rule:"optional,bool"`
	IncludesBots    *bool     `json:"includesBots" rule:"optional,bool"`
	InvitesVisitors *bool     `json:"invitesVisitors" rule:"optional,bool"` // creates an invite of the caller, or deletes it
}

// UnpublishChannel takes a channel off the web, and deletes that invite.
type UnpublishChannel struct {
	ID ChannelID `path:"id" json:"id" rule:"pathUUID"`
}

// Operations on publications. Clients learn of a change from the event channelUpdated.
var (
	PublicationSet = Define[PublishChannel, Channel](Operation{
		Name: "publication.set", Method: "PUT", Path: "/api/channels/{id}/publication",
		Home: KindCommunity, Key: "id", Locate: LocateChannel, Permission: ActionUpdateCommunity,
		Audit: LoggedChange(AuditChannel), PeopleOnly: true,
	})
	PublicationDelete = Define[UnpublishChannel, Channel](Operation{
		Name: "publication.delete", Method: "DELETE", Path: "/api/channels/{id}/publication",
		Home: KindCommunity, Key: "id", Locate: LocateChannel, Permission: ActionUpdateCommunity,
		Audit: LoggedChange(AuditChannel), PeopleOnly: true,
	})
)

// Reasons why a channel can't be published.
var (
	ReasonPublishingOff  = defineReason("PUBLISHING_OFF")
	ReasonNotPublishable = defineReason("NOT_PUBLISHABLE")
)

// Errors of publishing.
var (
	ErrPublishingOff  = Conflict(ReasonPublishingOff, "Publishing must be allowed in the server's settings, and needs --public-url")
	ErrNotPublishable = Conflict(ReasonNotPublishable, "Only forums and announcement channels that every member can read can be published")
)
