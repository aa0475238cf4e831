package apidocs

import (
	"reflect"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/rookeryws"
)

// The contents of the frames that the server reads or writes without a type of their own. Tests check real frames against them.
type (
	startTyping struct {
		ChannelID protocol.ChannelID `json:"channelId,omitzero"`
		GroupID   protocol.GroupID   `json:"directMessageGroupId,omitzero"`
	}
	stopTyping struct {
		startTyping
		Sent bool `json:"sent,omitempty"`
	}
	activity struct {
		Idle bool `json:"idle,omitempty"`
	}
	resumed struct {
		Session  string `json:"session"`
		Replayed int    `json:"replayed"`
	}
	reset struct {
		Reason rookeryws.ResetReason `json:"reason" enum:"expired,overflow,unknown"`
	}
	replyError struct {
		Code         protocol.Code          `json:"code"`
		Status       int                    `json:"status"`
		Message      string                 `json:"message"`
		ErrorCode    protocol.Reason        `json:"errorCode"`
		RetryAfterMs int64                  `json:"retryAfterMs,omitempty"`
		Fields       map[string][]string    `json:"fields,omitempty"`
		Details      *protocol.ErrorDetails `json:"details,omitempty"`
	}
)

// addSession adds the frames that exist only in the native protocol. Their types have no validation rules, so they are
// described like replies: by their JSON tags.
func (d *socketDocument) addSession() {
	content := func(v any) object { return d.schemas.of(reflect.TypeOf(v), inReply) }
	receive := func(op, text string, properties object, required ...string) {
		properties["op"] = constant(op)
		d.addOneWay("receive", op, connectionTag, text, objectWith(properties, append(required, "op")...))
	}
	receive(rookeryws.OpHello, "Opens or resumes a session. It must be the first frame, and arrive within 10 seconds. "+
		"The server answers with `ready`, with `resumed`, or with `reset` and then `ready`.", object{"d": content(rookeryws.Hello{})}, "d")
	receive(rookeryws.OpPing, "Tests the connection. The server answers with `pong`.", object{})
	receive(rookeryws.OpAck, "Confirms that the client has processed events, so that the server can free their memory. "+
		"In mode `focused`, send it every 100 events or 10 seconds. It has no reply.",
		object{"n": integer(0, "The number of the last event that the client has processed.")}, "n")

	request := func(op, text string, v any, result reflect.Type) {
		d.addRequest(op, aboutFrame(connectionTag, text), d.requestFrame(op, reflect.TypeOf(v), inReply), d.result(result))
	}
	none := reflect.TypeFor[protocol.None]()
	request(rookeryws.OpFocus, "Names the channels and the community that the client shows. "+
		"In mode `focused`, other channels send `unread` instead of their messages.", rookeryws.Focus{}, none)
	request(rookeryws.OpTypingStart, "Shows the user as typing in a channel or group. "+
		"The indicator expires after 8 seconds, so repeat this while the user types.", startTyping{}, none)
	request(rookeryws.OpTypingStop, "Ends the user's typing indicator.", stopTyping{}, none)
	request(rookeryws.OpPresence, "Reports that the user is away from the screen, or back. The user is online in both cases. "+
		"A socket also turns idle after five minutes without activity, so repeat this while the user only reads.", activity{}, none)
	d.addRequest(rookeryws.OpWindow,
		aboutFrame(connectionTag, "Opens, moves or closes a window on a member list, which `memberWindow` keeps up to date. "+
			"The reply is that of `member.list`, or with `offset` that of `member.roster`, or null when the window closes. "+
			"A socket can have eight windows, one for each community."),
		d.requestFrame(rookeryws.OpWindow, reflect.TypeFor[rookeryws.Window](), inReply),
		orNull(content(either[[]protocol.Membership, protocol.Roster]{})))

	send := func(ev, text string, v any) {
		d.addOneWay("send", ev, connectionTag, text, objectWith(object{"ev": constant(ev), "d": content(v)}, "ev", "d"))
	}
	send("ready", "A new session has begun. The next event has the number 1. Call `start.get` for the communities and groups.",
		rookeryws.Ready{})
	send("resumed", "The session continues. The missed events follow in order, each exactly once.", resumed{})
	send("reset", "The session can't be resumed. `ready` follows, and the client fetches everything again.", reset{})
	d.addOneWay("send", "pong", connectionTag, "Answers `ping`.", objectWith(object{"ev": constant("pong")}, "ev"))
}

const inVersion2 = " Version 2 always does."

// sessionFields describes the fields of these frames. Package description knows only those of package protocol.
var sessionFields = map[string]string{
	"Hello.Token":             "The access token of a login, or the token of a bot.",
	"Hello.Resume":            "The session to continue. Absent: a new one begins.",
	"Hello.Focus":             "In mode `focused`: the IDs of up to 20 channels that the client shows.",
	"Hello.Mode":              "`all`, the default, gets all events. With `focused`, channels out of focus send only `unread`.",
	"Hello.Client":            "The name and version of the program.",
	"Hello.Passive":           "Sends `unread` once per channel, instead of counts." + inVersion2,
	"Hello.Reactions":         "Lists only the first users of a reaction, and adds `count` and `me`." + inVersion2,
	"Hello.UnreadCounts":      "With false, `ready` leaves out the unread counts." + inVersion2,
	"Hello.Dittos":            "Shortens the lists in replies with dittos." + inVersion2,
	"Hello.CompressedPages":   "Allows compressed pages of messages." + inVersion2,
	"Hello.MessageEndsTyping": "Leaves out the `userTyping` that would end an indicator just before a message." + inVersion2,

	"Resume.Session": "From the latest `ready` or `resumed`.",
	"Resume.N":       "The number of the last event that the client has processed.",
	"Resume.At":      "The client's position in up to 1,000 streams, as [ep, seq, rev, revEp]. The server uses it if the session is lost.",

	"Focus.Channels":  "The IDs of up to 20 channels.",
	"Focus.Community": "The ID of the community whose `userOnline` and `userOffline` the client wants.",
	"Focus.Repeat":    "Lets `unread` come again for the channels that have sent it.",

	"Window.Count":     "The number of rows, up to 100. 0 closes the window.",
	"Window.After":     "`joinedAt` and `id` of the row before the window, joined by a comma. Empty for the first rows.",
	"Window.Offset":    "Shows the roster from this row on, instead of the members in the order of joining.",
	"Window.Compact":   "With `offset`: rows have no `lastSeen`, moved rows aren't repeated, and there is no `presence.count`.",
	"Window.ChannelID": "With `offset`: lists only the members who see this channel.",

	"Ready.Session":     "Names the session in a `hello` that resumes it.",
	"Ready.Communities": "Only in version 1.",
	"Ready.DMs":         "Only in version 1.",
	"Ready.ResumeMs":    "How long the client can resume after a disconnect.",
	"Ready.HeartbeatMs": "The server sends a WebSocket ping at least this often.",
	"Limits.FrameBytes": "The size of the largest frame that the client may send.",
	"Limits.Frames":     "How many frames the client may send within `frameWindowMs`.",

	"stopTyping.Sent":  "A message follows.",
	"activity.Idle":    "The user is away, so notifications are also sent as push messages.",
	"resumed.Session":  "It may be a new ID, so use it for the next resume.",
	"resumed.Replayed": "How many missed events follow.",
	"reset.Reason":     "The client came back too late, has missed too much, or named no known session.",

	"replyError.Code":         "The class of the error, such as `forbidden` or `rate_limited`.",
	"replyError.Status":       "The HTTP status that REST returns for the same error.",
	"replyError.Message":      "For people. It may change.",
	"replyError.ErrorCode":    "The reason for the error, which stays the same in later releases. The OpenAPI schema `Error` lists all.",
	"replyError.RetryAfterMs": "How long to wait before trying again.",
	"replyError.Fields":       "The texts of the rules that failed, by field.",
	"replyError.Details":      "The facts of the message as data.",

	"answerContent.Spans": "A new message needs at least one span, whose text may be empty. An edit needs none.",
}
