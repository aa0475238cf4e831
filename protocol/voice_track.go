package protocol

// VoiceTracks says what a user sends to a call, according to the media server.
type VoiceTracks struct {
	IsMuted     bool `json:"isMuted,omitempty"` // the microphone is muted, or there is none
	HasCamera   bool `json:"hasCamera,omitempty"`
	IsStreaming bool `json:"isStreaming,omitempty"` // shares a screen
}

// VoiceTracksChanged is the payload of voiceTracksChanged. A channel sends at most one per second.
type VoiceTracksChanged struct {
	ChannelID ChannelID   `json:"channelId"`
	Users     []VoiceUser `json:"users"` // only those whose tracks have changed
}

// EventVoiceTracksChanged tells the readers of a voice channel who is muted, on camera or streaming.
var EventVoiceTracksChanged = DefineEvent[VoiceTracksChanged]("voiceTracksChanged")
