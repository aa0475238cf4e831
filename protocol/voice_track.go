package protocol

// VoiceTracks says what a user sends to a call, according to the media server.
type VoiceTracks struct {
	IsMuted     bool `json:"isMuted,omitempty"` // the microphone is muted, or there is none
	HasCamera   bool `json:"hasCamera,omitempty"`
	IsStreaming bool `json:"isStreaming,omitempty"` // shares a screen
}

// VoiceTracksChanged lists users of a call with their current tracks.
type VoiceTracksChanged struct {
	ChannelID ChannelID   `json:"channelId"`
	Users     []VoiceUser `json:"users"` // only those whose tracks have changed
}

// EventVoiceTracksChanged reports who in the call of a channel is now muted, on camera or streaming. The channel's readers and the
// users in the call get it, at most once a second. Send VoiceRefresh after you mute a track.
var EventVoiceTracksChanged = DefineEvent[VoiceTracksChanged]("voiceTracksChanged")
