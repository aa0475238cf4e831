package protocol

import "strings"

// SignalPath is the path at which clients connect to the media server to set up calls (signalling). Clients append /rtc
// to it. It lies under /socket.io, because every proxy in front of this server already forwards websockets there.
const SignalPath = "/socket.io/voice"

// SignalURL returns the URL for the signalling of calls, for clients that reach this server at an origin such as
// "https://chat.example". It returns "" if the origin is empty or has another scheme.
func SignalURL(origin string) string {
	if rest, ok := strings.CutPrefix(origin, "http"); ok { // http becomes ws, and https becomes wss
		return "ws" + rest + SignalPath
	}
	return ""
}
