package login

import (
	"strings"

	"github.com/rookery-chat/rookery/protocol/names"
)

const maxDeviceName = 64 // characters

// CleanDeviceName returns a name that a client has chosen as one short line of visible text.
func CleanDeviceName(name string) string {
	name = strings.ToValidUTF8(name[:min(len(name), maxAgent)], "")
	characters := []rune(names.Clean(name))
	return strings.TrimSpace(string(characters[:min(len(characters), maxDeviceName)]))
}

// agentName gives the name of a browser or operating system, and the substring of a lower-case User-Agent that
// identifies it.
type agentName struct{ substring, name string }

// The order matters, because the first match wins and a User-Agent names several browsers. For example, the User-Agent
// of Edge also contains "chrome".
var (
	browsers = []agentName{
		{"edg/", "Edge"}, {"chrome", "Chrome"}, {"firefox", "Firefox"}, {"safari", "Safari"},
		{"opera", "Opera"}, {"opr", "Opera"},
	}
	systems         = []agentName{{"windows", "Windows"}, {"mac os", "macOS"}, {"linux", "Linux"}, {"cros", "Chrome OS"}}
	androidBrowsers = []agentName{{"chrome", "Chrome on Android"}, {"firefox", "Firefox on Android"}}

	desktopClientSuffixes = []agentName{{"windows", " (Windows)"}, {"mac", " (macOS)"}, {"linux", " (Linux)"}}
)

// deviceName returns the name of a client in the list of sessions, for example "Firefox on Linux". Existing clients
// rely on these names, including a wrong one: current versions of Opera are reported as "Chrome".
func deviceName(agent string) string {
	a := strings.ToLower(agent)
	switch {
	case a == "":
		return "Unknown Device"
	case strings.Contains(a, "electron"):
		return "Semaphore Chat Desktop" + findName(a, desktopClientSuffixes, "")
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

// findName returns the name of the first entry whose substring occurs in agent. If there is none, it returns fallback.
func findName(agent string, names []agentName, fallback string) string {
	for _, n := range names {
		if strings.Contains(agent, n.substring) {
			return n.name
		}
	}
	return fallback
}
