package gateway

import (
	"cmp"
	"encoding/json"
	"net/url"
	"slices"
	"strconv"

	"github.com/gobwas/ws"

	"github.com/rookery-chat/rookery/actors/connection"
	"github.com/rookery-chat/rookery/protocol/discord"
)

func refuse(code ws.StatusCode, reason string) *connection.Refusal {
	return &connection.Refusal{Code: code, Reason: reason}
}

// urlOptions are the parameters of the gateway's URL.
type urlOptions struct {
	version     int
	compression compression
}

// parseURLOptions refuses with the code for a wrong version, because libraries don't reconnect after it.
func parseURLOptions(query url.Values) (urlOptions, *connection.Refusal) {
	o := urlOptions{compression: compression(query.Get("compress"))}
	o.version, _ = strconv.Atoi(cmp.Or(query.Get("v"), "10"))
	switch {
	case o.version != 9 && o.version != 10:
		return o, refuse(discord.CloseInvalidVersion, "Rookery supports only v=9 and v=10.")
	case cmp.Or(query.Get("encoding"), "json") != "json":
		return o, refuse(discord.CloseInvalidVersion, "Rookery supports only encoding=json. Turn off ETF in the library.")
	case !slices.Contains([]compression{uncompressed, zlibStream, zstdStream}, o.compression):
		return o, refuse(discord.CloseInvalidVersion, "Rookery supports only compress=zlib-stream and compress=zstd-stream.")
	}
	return o, nil
}

// The messages that a bot sends, besides presence, discord.VoiceRequest and []discord.MemberRequest.
type (
	heartbeat struct{ lastEvent int64 }
	identify  struct {
		token    string
		intents  discord.Intents
		presence presence
	}
	resume struct {
		Token     string `json:"token"`
		SessionID string `json:"session_id"`
		LastEvent int64  `json:"seq"`
	}
	soundRequest struct{}
)

// decodeFrame returns a message of a bot, or the reason to close its connection.
func decodeFrame(data []byte) (any, *connection.Refusal) {
	var frame struct {
		Op   *discord.Opcode `json:"op"`
		Data json.RawMessage `json:"d"`
	}
	if discord.Unmarshal(data, &frame) != nil || frame.Op == nil {
		return nil, refuse(discord.CloseDecodeError, "A message must be a JSON object with a number in op.")
	}
	switch *frame.Op {
	case discord.OpHeartbeat:
		var m heartbeat
		_ = discord.Unmarshal(frame.Data, &m.lastEvent) // a heartbeat without a number confirms nothing
		return m, nil
	case discord.OpIdentify:
		return decodeIdentify(frame.Data)
	case discord.OpResume:
		var m resume
		if discord.Unmarshal(frame.Data, &m) != nil {
			return nil, refuse(discord.CloseDecodeError, "Resume needs token, session_id and seq.")
		}
		return m, nil
	case discord.OpPresenceUpdate:
		return decodePresence(frame.Data), nil
	case discord.OpRequestGuildMembers:
		requests, err := discord.DecodeMemberRequests(frame.Data)
		if err != nil {
			return nil, refuse(discord.CloseDecodeError, "Invalid request for members: "+err.Error()+".")
		}
		return requests, nil
	case discord.OpVoiceStateUpdate:
		var m discord.VoiceRequest
		if discord.Unmarshal(frame.Data, &m) != nil {
			return discord.VoiceRequest{}, nil //nolint:nilerr // names no guild, so the Feed refuses it
		}
		return m, nil
	case discord.OpRequestSoundboardSounds:
		return soundRequest{}, nil
	default:
		return nil, refuse(discord.CloseUnknownOpcode, "Unknown opcode.")
	}
}

func decodeIdentify(data []byte) (any, *connection.Refusal) {
	var m struct {
		Token    string          `json:"token"`
		Intents  json.RawMessage `json:"intents"`
		Shard    []int           `json:"shard"`
		Presence json.RawMessage `json:"presence"`
	}
	if discord.Unmarshal(data, &m) != nil {
		return nil, refuse(discord.CloseDecodeError, "Identify has a field of the wrong type.")
	}
	if len(m.Shard) > 0 && !slices.Equal(m.Shard, []int{0, 1}) {
		return nil, refuse(discord.CloseInvalidShard, "Rookery does not support sharding. Use one shard: [0, 1].")
	}
	var number json.Number // also accepts a number in quotes
	_ = discord.Unmarshal(m.Intents, &number)
	intents, err := strconv.ParseUint(number.String(), 10, 64)
	if err != nil {
		return nil, refuse(discord.CloseInvalidIntents, "Identify needs intents, a number from 0.")
	}
	return identify{token: m.Token, intents: discord.Intents(intents), presence: decodePresence(m.Presence)}, nil
}

// appendFrame appends a message that is not a dispatch. data is JSON.
func appendFrame(dst []byte, op discord.Opcode, data string) []byte {
	dst = strconv.AppendInt(append(dst, `{"t":null,"s":null,"op":`...), int64(op), 10)
	return append(append(append(dst, `,"d":`...), data...), '}')
}

// appendDispatch puts the data last, as Discord does: some libraries choose its type by the fields before it.
func appendDispatch(dst []byte, number int64, d discord.Dispatch) []byte {
	dst = append(append(dst, `{"t":"`...), d.Name...)
	dst = strconv.AppendInt(append(dst, `","s":`...), number, 10)
	return append(append(append(dst, `,"op":0,"d":`...), d.Data...), '}')
}
