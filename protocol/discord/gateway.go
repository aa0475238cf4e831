package discord

import (
	"encoding/json"
	"errors"
)

// Opcode says what a message of the gateway is.
type Opcode int

// The opcodes that Rookery sends or knows.
const (
	OpDispatch                Opcode = 0
	OpHeartbeat               Opcode = 1
	OpIdentify                Opcode = 2
	OpPresenceUpdate          Opcode = 3
	OpVoiceStateUpdate        Opcode = 4
	OpResume                  Opcode = 6
	OpRequestGuildMembers     Opcode = 8
	OpInvalidSession          Opcode = 9
	OpHello                   Opcode = 10
	OpHeartbeatAck            Opcode = 11
	OpRequestSoundboardSounds Opcode = 31
)

// Close codes of the gateway. Libraries give up after 4004 and from 4010 on, and reconnect after the others.
const (
	CloseRetry                = 4000 // the bot should resume; Discord calls it "unknown error"
	CloseUnknownOpcode        = 4001
	CloseDecodeError          = 4002
	CloseNotAuthenticated     = 4003
	CloseAuthenticationFailed = 4004
	CloseAlreadyAuthenticated = 4005
	CloseRateLimited          = 4008
	CloseSessionEnded         = 4009 // the bot must identify again; Discord calls it "session timed out"
	CloseInvalidShard         = 4010
	CloseInvalidVersion       = 4012
	CloseInvalidIntents       = 4013
)

// Intents are the groups of events that a bot wants.
type Intents uint64

// The intents that select events in Rookery. A bot may name others too.
const (
	IntentGuilds                 Intents = 1 << 0
	IntentGuildMembers           Intents = 1 << 1
	IntentGuildModeration        Intents = 1 << 2
	IntentGuildExpressions       Intents = 1 << 3
	IntentGuildWebhooks          Intents = 1 << 5
	IntentGuildInvites           Intents = 1 << 6
	IntentGuildVoiceStates       Intents = 1 << 7
	IntentGuildPresences         Intents = 1 << 8
	IntentGuildMessages          Intents = 1 << 9
	IntentGuildMessageReactions  Intents = 1 << 10
	IntentGuildMessageTyping     Intents = 1 << 11
	IntentDirectMessages         Intents = 1 << 12
	IntentDirectMessageReactions Intents = 1 << 13
	IntentDirectMessageTyping    Intents = 1 << 14
	IntentMessageContent         Intents = 1 << 15
	IntentGuildScheduledEvents   Intents = 1 << 16
	IntentGuildMessagePolls      Intents = 1 << 24
	IntentDirectMessagePolls     Intents = 1 << 25
)

// Has reports whether i contains all of wanted.
func (i Intents) Has(wanted Intents) bool { return i&wanted == wanted }

// Dispatch is an event of the gateway before it gets its sequence number.
type Dispatch struct {
	Name string
	Data json.RawMessage // sessions may share it, so it is never changed
}

// ErrorDispatch says why a message of the bot had no effect. Discord has no such event. Closing the connection instead
// would also stop the bot's other features.
func ErrorDispatch(op Opcode, message string) Dispatch {
	data, _ := json.Marshal(map[string]any{"op": op, "message": message}) // has no value that can fail
	return Dispatch{Name: "ROOKERY_ERROR", Data: data}
}

// MemberRequest asks for members of one guild: those in Users, or else those whose name begins with Query.
type MemberRequest struct {
	Guild     Snowflake
	Query     string
	Limit     int // 0: all
	Users     []Snowflake
	Presences bool
	Nonce     string
}

// Limits of opcode 8.
const (
	MaxRequestedGuilds = 100
	MaxRequestedUsers  = 100
	maxRequestNonce    = 32 // bytes; a longer nonce is left out of the answer
)

// DecodeMemberRequests decodes the data of opcode 8, which may name several guilds.
func DecodeMemberRequests(data []byte) ([]MemberRequest, error) {
	var m struct {
		Guilds    oneOrMoreIDs `json:"guild_id"`
		Query     string       `json:"query"`
		Limit     int          `json:"limit"`
		Users     oneOrMoreIDs `json:"user_ids"`
		Presences bool         `json:"presences"`
		Nonce     any          `json:"nonce"`
	}
	switch err := Unmarshal(data, &m); {
	case err != nil:
		return nil, errors.New("a field has the wrong type")
	case len(m.Guilds) == 0 || len(m.Guilds) > MaxRequestedGuilds:
		return nil, errors.New("guild_id must name 1 to 100 guilds")
	case len(m.Users) > MaxRequestedUsers:
		return nil, errors.New("user_ids may name at most 100 users")
	case m.Limit < 0:
		return nil, errors.New("limit must not be negative")
	}
	nonce, _ := m.Nonce.(string)
	if len(nonce) > maxRequestNonce {
		nonce = ""
	}
	requests := make([]MemberRequest, len(m.Guilds))
	for i, guild := range m.Guilds {
		requests[i] = MemberRequest{Guild: guild, Query: m.Query, Limit: m.Limit, Users: m.Users, Presences: m.Presences, Nonce: nonce}
	}
	return requests, nil
}

type oneOrMoreIDs []Snowflake

func (l *oneOrMoreIDs) UnmarshalJSON(data []byte) error {
	if data[0] == '[' || string(data) == "null" {
		return json.Unmarshal(data, (*[]Snowflake)(l))
	}
	*l = make([]Snowflake, 1)
	return json.Unmarshal(data, &(*l)[0])
}
