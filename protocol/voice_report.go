package protocol

// DeafenGroupVoice reports that the caller has turned the sound of a DM's call off, or on again.
type DeafenGroupVoice struct {
	GroupID    GroupID `path:"dmGroupId" json:"dmGroupId" rule:"pathUUID"`
	IsDeafened bool    `json:"isDeafened" rule:"bool"`
}

// ReportJoinFailure writes to the server's log why a client could not join a call.
type ReportJoinFailure struct {
	ErrorClass     string    `json:"errorClass" rule:"max=100,string"`
	Message        string    `json:"message" rule:"max=500,string"`
	DurationMs     float64   `json:"durationMs" rule:"min=0,number"`
	Platform       string    `json:"platform" rule:"max=100,string"`
	AppVersion     string    `json:"appVersion" rule:"max=100,string"`
	IsDM           bool      `json:"isDm" rule:"bool"`
	OS             *string   `json:"os" rule:"optional,max=100,string"`
	Room           *string   `json:"channelId" rule:"optional,max=100,string"`
	CandidateTypes *[]string `json:"candidateTypes" rule:"optional,arrayMax=20,array"`
}

// Operations with which clients report on their calls.
var (
	VoiceDeafenGroup = Define[DeafenGroupVoice, GroupVoiceNoted](Operation{
		Name: "voice.deafenGroup", Method: "POST", Path: "/api/dm-groups/{dmGroupId}/voice-presence/deafen",
		Home: KindDM, Key: "dmGroupId", Permission: ActionReadMessage,
	})
	VoiceReportFailure = Define[ReportJoinFailure, None](Operation{
		Name: "voice.reportFailure", Method: "POST", Path: "/api/voice/diagnostics/join-failure", Status: 204,
		Rate: RateExport, Home: KindEdge, // three a minute, so that no client can fill the log
	})
)
