package protocol

// AnnouncesCall means that the author of a direct message has started a call. MessageExtra.Call says how it went.
const AnnouncesCall = "CALL"

// CallSummary describes a call that started when its message was sent. It names no one, so a deleted account leaves no trace.
type CallSummary struct {
	Answered bool `json:"answered,omitempty"` // someone besides the user who started it has joined
	// EndedAt is absent during the call, and if the end is unknown, as in a backup from that time.
	EndedAt *Instant `json:"endedAt,omitempty"`
}

// LeaveGroupVoice is the request of VoiceLeaveGroup.
type LeaveGroupVoice ListGroupVoice

// VoiceLeaveGroup reports that the caller has hung up a call in a DM. Without it, a user who returns soon continues the same call.
var VoiceLeaveGroup = Define[LeaveGroupVoice, None](Operation{
	Name: "voice.leaveGroup", Method: "POST", Path: "/api/dm-groups/{dmGroupId}/voice-presence/leave", Status: 204,
	Home: KindDM, Key: "dmGroupId", Permission: ActionReadMessage,
})
