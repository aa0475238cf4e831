package protocol

// PushedAlert is a message whose alert (see AlertID) a user's phone shows.
type PushedAlert struct {
	User    UserID    `json:"u"`
	Channel ChannelID `json:"c"`
	Seq     int64     `json:"s"`
}

// Reasons of a RingStop, as the Android app knows them.
const (
	RingAnswered = "answered"
	RingDeclined = "declined"
	RingEnded    = "ended" // the app shows a missed call
)

// RingStop says that the call of a direct message group no longer rings for a user.
type RingStop struct {
	Group  GroupID
	User   UserID // zero for RingEnded, which concerns all who have not responded
	Reason string
}
