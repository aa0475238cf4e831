package httpapi

import "strings"

// isDesktopClient reports whether a User-Agent is that of the existing desktop client. This client has no cookies, so
// it sends and receives refresh tokens in bodies.
func isDesktopClient(agent string) bool { return strings.Contains(agent, "Electron") }

// agentName is the name of a browser or system whose lower-case User-Agent contains the mark.
type agentName struct{ mark, name string }

// The first match counts, because browsers name their predecessors too: Edge contains "chrome".
var (
	desktopSystems = []agentName{{"windows", " (Windows)"}, {"mac", " (macOS)"}, {"linux", " (Linux)"}}
	browsers       = []agentName{
		{"edg/", "Edge"}, {"chrome", "Chrome"}, {"firefox", "Firefox"}, {"safari", "Safari"},
		{"opera", "Opera"}, {"opr", "Opera"},
	}
	systems         = []agentName{{"windows", "Windows"}, {"mac os", "macOS"}, {"linux", "Linux"}, {"cros", "Chrome OS"}}
	androidBrowsers = []agentName{{"chrome", "Chrome on Android"}, {"firefox", "Firefox on Android"}}
)

// deviceName returns the name of a client in the list of sessions, for example "Firefox on Linux". Existing clients
// rely on these names, even on that of Opera, which is "Chrome" for all present versions.
func deviceName(agent string) string {
	a := strings.ToLower(agent)
	switch {
	case a == "":
		return "Unknown Device"
	case strings.Contains(a, "electron"):
		return "Semaphore Chat Desktop" + findName(a, desktopSystems, "")
	case strings.Contains(a, "iphone"):
		return "Safari on iPhone"
	case strings.Contains(a, "ipad"):
		return "Safari on iPad"
	case strings.Contains(a, "android"):
		return findName(a, androidBrowsers, "Browser on Android")
	}
	name := findName(a, browsers, "Browser")
	if system := findName(a, systems, ""); system != "" {
		name += " on " + system
	}
	return name
}

// findName returns the name of the first match, or otherwise if there is none.
func findName(agent string, names []agentName, otherwise string) string {
	for _, n := range names {
		if strings.Contains(agent, n.mark) {
			return n.name
		}
	}
	return otherwise
}
