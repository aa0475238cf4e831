package protocol

// Publication has the settings of a channel that visitors can read on the web. Clients must say so before a member writes there.
type Publication struct {
	Language        string    `json:"language"`           // of the pages' own texts
	IncludesEarlier bool      `json:"includesEarlier"`    // messages from before the channel was published
	IncludesBots    bool      `json:"includesBots"`       // messages of bots and webhooks, which may bridge people who never agreed
	InviteID        *InviteID `json:"inviteId,omitempty"` // behind "Join to reply"

	ShowsGuidelines bool `json:"showsGuidelines,omitempty"` // of a forum
}

// PublishChannel publishes a channel on the web, or changes how it is published. It must be a forum or a channel in which members
// can't send messages, and every role must be able to read it. Absent fields keep their last value, also after unpublishing. At
// first they are false, and the language is the community's.
type PublishChannel struct {
	ID              ChannelID `path:"id" json:"id" rule:"pathUUID"`
	Language        *string   `json:"language" rule:"optional,language"`
	IncludesEarlier *bool     `json:"includesEarlier" rule:"optional,bool"`
	IncludesBots    *bool     `json:"includesBots" rule:"optional,bool"`
	InvitesVisitors *bool     `json:"invitesVisitors" rule:"optional,bool"` // creates an invite of the caller, or deletes it

	ShowsGuidelines *bool `json:"showsGuidelines,omitempty" rule:"optional,bool"` // at first true for a forum
}

// MaxCountedPosts is how many of a forum's newest posts a PublicationStatus covers.
const MaxCountedPosts = 10_000

// GetPublicationStatus returns what keeps a channel's posts off the web, and its visitors from joining.
type GetPublicationStatus UnpublishChannel

// PublicationStatus is the answer to GetPublicationStatus. It is all zero while the pages are offline.
type PublicationStatus struct {
	Posts           int `json:"posts"` // of a forum
	PublicPosts     int `json:"publicPosts"`
	EarlierPosts    int `json:"earlierPosts"`    // that need includesEarlier
	AwaitingArrival int `json:"awaitingArrival"` // imported posts that no account has claimed
	AwaitingConsent int `json:"awaitingConsent"` // imported posts whose authors have yet to answer the ConsentQuestion

	// The publications of one member can create VisitorsPerDay accounts in 24 hours.
	AdmitsVisitors bool `json:"admitsVisitors"` // the invite can create an account now
	VisitorsPerDay int  `json:"visitorsPerDay"` // 0: no limit applies
	VisitorsToday  int  `json:"visitorsToday"`
}

// ConsentQuestion says whether to ask the caller about PrivacySettings.PublishesImported. Setting that field answers it.
type ConsentQuestion struct {
	ChannelIDs []ChannelID `json:"channelIds"` // published channels with imported messages of the caller; empty: don't ask
}

// UnpublishChannel takes a channel off the web, and deletes the invite for its visitors.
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
	PublicationStatusGet = DefineGranted[GetPublicationStatus, TimedGrant, PublicationStatus](Operation{
		Name: "publication.status", Method: "GET", Path: "/api/channels/{id}/publication",
		Home: KindCommunity, Key: "id", Locate: LocateChannel, Permission: ActionUpdateCommunity, PeopleOnly: true,
	})
	// ConsentQuestionGet returns whether to ask the caller for consent to publish their imported messages.
	ConsentQuestionGet = Define[None, ConsentQuestion](Operation{
		Name: "publication.question", Method: "GET", Path: "/api/privacy-settings/question", Home: KindEdge, PeopleOnly: true,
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
