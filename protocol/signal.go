package protocol

import "strings"

// SignalPath is the path at which clients connect to the media server to set up calls (signalling). Clients append /rtc
// to it. The path begins with /socket.io, because every proxy in front of this server already forwards websockets there.
const SignalPath = "/socket.io/voice"

// SignalURL returns the URL for the signalling of calls, for clients that reach this server at the given origin. For
// "https://chat.example" it returns "wss://chat.example/socket.io/voice". It returns "" unless origin begins with "http".
func SignalURL(origin string) string {
	if rest, ok := strings.CutPrefix(origin, "http"); ok { // http becomes ws, and https becomes wss
		return "ws" + rest + SignalPath
	}
	return ""
}
