package protocol

// MaxClips is the largest number of clips in one reply.
const MaxClips = 500

// Destinations of a new clip. Whatever its destination, a clip is added to the library: the list of the user's clips.
const (
	ClipToLibrary = "library" // only the library
	ClipToChannel = "channel" // a message in a channel shows it, too
	ClipToGroup   = "dm"      // a message in a direct message group shows it, too
)

// Requests about clips. A clip is an excerpt that a user has saved from the recording of their screen share.
type (
	// ListClips returns the caller's clips, the newest first, in pages of 500.
	ListClips struct {
		ContinuationToken string `query:"continuationToken" json:"continuationToken"` // ID of the previous page's last clip
	}
	// ListUserClips returns the public clips of a user.
	ListUserClips struct {
		UserID            UserID `path:"userId" json:"userId" rule:"pathID"`
		ContinuationToken string `query:"continuationToken" json:"continuationToken"` // ID of the previous page's last clip
	}
	// UpdateClip renames a clip of the caller, or makes it public or private.
	UpdateClip struct {
		ID       AnyID   `path:"clipId" json:"clipId" rule:"pathID"`
		IsPublic *bool   `json:"isPublic" rule:"optional,bool"`
		Name     *string `json:"name" rule:"optional,name,atMost=100,string"` // empty removes it; the file keeps its name
	}
	// DeleteClip deletes a clip of the caller, and removes it from the messages that show it.
	DeleteClip struct {
		ID AnyID `path:"clipId" json:"clipId" rule:"pathID"`
	}
	// ShareClip sends a message that shows a clip of the caller.
	ShareClip struct {
		ID          AnyID      `path:"clipId" json:"clipId" rule:"pathID"`
		Destination string     `json:"destination" rule:"enum=channel;dm|Destination must be channel or dm"`
		ChannelID   *ChannelID `json:"targetChannelId" rule:"optional,uuid"`
		GroupID     *GroupID   `json:"targetDirectMessageGroupId" rule:"optional,uuid"`
		// Caption is the text of the message, which then notifies like any other. Without the field, the server describes the clip.
		Caption *string `json:"caption" rule:"optional,atMost=2000,string"`
	}
)

// Answers about clips.
type (
	// Clip is an excerpt that a user has saved from the recording of their screen share.
	Clip struct {
		ID           AnyID      `json:"id"`
		FileID       FileID     `json:"fileId"`
		ChannelID    *ChannelID `json:"channelId"` // the channel whose call was recorded; null: it is deleted or hidden
		Seconds      int        `json:"durationSeconds"`
		IsPublic     bool       `json:"isPublic"`
		CapturedAt   Instant    `json:"capturedAt"`
		DownloadURL  string     `json:"downloadUrl"` // a path, without the prefix /api
		Size         int64      `json:"sizeBytes"`
		Filename     string     `json:"filename"`
		Name         *string    `json:"name"` // null: it has none
		HasThumbnail bool       `json:"hasThumbnail"`
		HasVoices    bool       `json:"hasVoices"` // always false, because the server records no microphones
	}
	// ClipShared is the answer to ShareClip.
	ClipShared struct {
		MessageID   MessageID `json:"messageId"` // of the message that shows the clip
		ClipID      AnyID     `json:"clipId"`
		Destination string    `json:"destination" enum:"channel,dm"`
	}
)

// ClipURL returns the path of a clip's file, without the prefix /api.
func ClipURL(file FileID) string { return "/file/" + file.String() }

// ClipPlace returns the conversation to which a clip is sent. destination must be ClipToChannel or ClipToGroup.
// ClipPlace returns a validation error if the id that the destination needs is nil.
func ClipPlace(destination string, channel *ChannelID, group *GroupID) (Place, error) {
	switch {
	case destination == ClipToChannel && channel != nil:
		return InChannel(*channel), nil
	case destination == ClipToGroup && group != nil:
		return InGroup(*group), nil
	}
	// The id is missing. Clients get the same error as for a malformed id.
	fieldByDestination := map[string]string{ClipToChannel: "targetChannelId", ClipToGroup: "targetDirectMessageGroupId"}
	field := fieldByDestination[destination]
	return Place{}, Invalid([]FieldError{{Field: field, Rule: "isUuid", Message: field + " must be a UUID"}})
}

// Operations on clips.
var (
	ClipList = Define[ListClips, []Clip](Operation{
		Name: "clip.list", Method: "GET", Path: "/api/livekit/clips", Home: KindEdge,
	})
	ClipListOf = Define[ListUserClips, []Clip](Operation{
		Name: "clip.ofUser", Method: "GET", Path: "/api/livekit/clips/user/{userId}", Home: KindEdge,
	})
	ClipUpdate = Define[UpdateClip, Clip](Operation{
		Name: "clip.update", Method: "PUT", Path: "/api/livekit/clips/{clipId}", Home: KindEdge,
	})
	ClipDelete = Define[DeleteClip, Success](Operation{
		Name: "clip.delete", Method: "DELETE", Path: "/api/livekit/clips/{clipId}", Home: KindEdge,
	})
	ClipShare = Define[ShareClip, ClipShared](Operation{
		Name: "clip.share", Method: "POST", Path: "/api/livekit/clips/{clipId}/share", Home: KindEdge,
	})
)

// Errors of clips. Clients see the texts.
var (
	ErrNoClip         = NotFound(ReasonClipNotFound, "Clip not found or access denied")
	ErrNoClipChannel  = NotFound(ReasonChannelNotFound, "Target channel not found")
	ErrClipNotMember  = Forbidden(ReasonMembershipRequired, "You are not a member of the target channel's community")
	ErrClipPrivate    = Forbidden(ReasonMembershipRequired, "You do not have access to this private channel")
	ErrClipNotInGroup = Forbidden(ReasonMembershipRequired, "You are not a member of the target DM group")
)
