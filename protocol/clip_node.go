package protocol

// Messages to the actors of channels and direct message groups.
type (
	// CheckClipTarget asks whether a user may post a clip in the conversation. The answer is *Done or an error.
	CheckClipTarget struct {
		User  UserID `json:"u"`
		Owner bool   `json:"o"` // the user is an instance owner
	}
	// PostClip sends a message that shows a clip, with the user as its author. A retry with the same message id sends
	// no second message. The answer is *ClipPosted.
	PostClip struct {
		User    UserID    `json:"u"`
		Owner   bool      `json:"o"` // the user is an instance owner
		Clip    AnyID     `json:"c"`
		Message MessageID `json:"m"`           // the id that the new message gets
		Caption *string   `json:"t,omitempty"` // as in ShareClip
	}
	// ClipPosted means that the message with the clip is stored.
	ClipPosted struct {
		Message MessageID `json:"m"`
	}
)
