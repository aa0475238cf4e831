package protocol

import "time"

// How many refused requests of a bot are kept, and for how long.
const (
	MaxBotRefusals = 50
	BotRefusalTime = 7 * 24 * time.Hour
)

// BotRefusal is a request to the Discord API that was refused. A repetition replaces it.
type BotRefusal struct {
	Request    string  `json:"request"` // the method and the path, without secrets
	At         Instant `json:"at"`
	Status     int     `json:"status"`
	Code       int     `json:"code"`       // the error code of Discord's API; 0: none
	Reason     string  `json:"reason"`     // in English
	Permission string  `json:"permission"` // the action that the request needs, if that may be the reason
}

// ListBotRefusals returns the refused requests of a bot of the caller, the newest first.
type ListBotRefusals ResetBotToken

// BotRefusals returns the refused Discord API requests of a bot of the caller, newest first. The server keeps up to MaxBotRefusals for
// 7 days.
//
// It exists because bots often hide why something has failed.
var BotRefusals = Define[ListBotRefusals, []BotRefusal](Operation{
	Name: "bot.refusals", Method: "GET", Path: "/api/bots/{botId}/refusals", Home: KindEdge, PeopleOnly: true,
})
