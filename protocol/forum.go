package protocol

// Limits of a forum. Lengths are in characters.
const (
	MaxGuidelines = 4096
	MaxForumTags  = 20
	MaxTagName    = 20
)

// Orders of posts, each with the newest first.
const (
	SortByActivity = "ACTIVITY"
	SortByCreation = "CREATION"
)

// Forum has the settings of a text channel in which every message outside of threads is a post: it has a NamedThread.
type Forum struct {
	Guidelines  string     `json:"guidelines"` // formatted like a message
	Tags        []ForumTag `json:"tags"`
	TagRequired bool       `json:"tagRequired"` // then only CreatePost and webhooks can start a post
	DefaultSort string     `json:"defaultSort" enum:"ACTIVITY,CREATION"`
}

// ForumTag is a label for the posts of a forum.
type ForumTag struct {
	ID        AnyID  `json:"id"` // absent in a request: a new tag
	Name      string `json:"name" required:"true"`
	Moderated bool   `json:"moderated"` // only members with MANAGE_THREADS can add it to a post or remove it
}

// NewForum returns the settings with which a forum starts.
func NewForum() *Forum { return &Forum{Tags: []ForumTag{}, DefaultSort: SortByActivity} }

// CreateForum adds a forum to a community. Its type must be TEXT. Other channels can't become forums.
type CreateForum CreateChannel

// NeededRevision implements RevisionDependent.
func (r CreateForum) NeededRevision() Revision { return CreateChannel(r).NeededRevision() }

// UpdateForum changes the settings of a forum. Absent fields keep their value.
type UpdateForum struct {
	ID          ChannelID   `path:"id" json:"id" rule:"pathUUID"`
	Guidelines  *string     `json:"guidelines" rule:"optional,trim,max=4096,string"`
	Tags        *[]ForumTag `json:"tags" rule:"optional,arrayMax=20,array"` // replaces all tags; one without an ID gets a new ID
	TagRequired *bool       `json:"tagRequired" rule:"optional,bool"`
	DefaultSort *string     `json:"defaultSort" rule:"optional,enum=ACTIVITY;CREATION"`
}

// Operations on the settings of forums. Clients learn of a change from the events channelCreated and channelUpdated.
var (
	ForumCreate = Define[CreateForum, Channel](Operation{
		Name: "forum.create", Method: "POST", Path: "/api/forums",
		Home: KindCommunity, Key: "communityId", Permission: ActionCreateChannel,
		Audit: LoggedChange(AuditChannel),
	})
	ForumUpdate = Define[UpdateForum, Channel](Operation{
		Name: "forum.update", Method: "PATCH", Path: "/api/forums/{id}",
		Home: KindCommunity, Key: "id", Locate: LocateChannel, Permission: ActionUpdateChannel,
		Audit: LoggedChange(AuditChannel),
	})
)
