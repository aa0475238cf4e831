package login

import (
	"cmp"
	"net/url"
	"regexp"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/names"
)

// Limits in characters.
const (
	maxDeviceName  = 64
	maxProductName = 40 // leaves room for the system
)

// CleanDeviceName returns a name that a client has chosen as one short line of visible text.
func CleanDeviceName(name string) string {
	name = strings.ToValidUTF8(name[:min(len(name), maxAgent)], "")
	return strings.TrimSpace(protocol.Truncate(names.Clean(name), maxDeviceName))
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
	androidBrowsers = []agentName{{"edga/", "Edge"}, {"chrome", "Chrome"}, {"firefox", "Firefox"}}
	iosBrowsers     = []agentName{{"edgios/", "Edge"}, {"crios/", "Chrome"}, {"fxios/", "Firefox"}}

	// The space before "ios" keeps it from matching "axios". CFNetwork sends the same on all of Apple's systems.
	appSystems = []agentName{
		{"ipad", "iPad"}, {"iphone", "iPhone"}, {" ios", "iOS"}, {"android", "Android"}, {"windows", "Windows"}, {"win32", "Windows"},
		{"mac os", "macOS"}, {"macos", "macOS"}, {"macintosh", "macOS"}, {"cfnetwork", "iOS/macOS"}, {"darwin", "macOS"},
		{"linux", "Linux"},
	}

	desktopClientSuffixes = []agentName{{"windows", " (Windows)"}, {"mac", " (macOS)"}, {"linux", " (Linux)"}}
)

// electronProduct finds the app's name, which Electron puts into the User-Agent of Chrome.
var electronProduct = regexp.MustCompile(`like Gecko\) ([^/]+)/\S+ Chrome/`)

// isApp is false for browsers, and for Semaphore Chat's apps.
func (d Device) isApp() bool { return d.HasNoCookies && d.ID.IsZero() }

// nameFor returns the name of a client in the list of sessions, for example "Firefox on Linux".
func (d Device) nameFor(agent string) string {
	a := strings.ToLower(agent)
	switch {
	case d.Name != "":
		return d.Name
	case a == "":
		return "Unknown Device"
	case strings.Contains(a, "electron") && !d.isApp():
		return "Semaphore Chat Desktop" + findName(a, desktopClientSuffixes, "")
	case !strings.HasPrefix(a, "mozilla/") && !strings.HasPrefix(a, "opera/"):
		return appName(agent)
	}
	if match := electronProduct.FindStringSubmatch(agent); d.isApp() && match != nil {
		return appName(match[1] + "/ " + agent)
	}
	return browserName(a)
}

// browserName takes a User-Agent in lower case. Existing clients rely on these names, including a wrong one: current
// versions of Opera are reported as "Chrome".
func browserName(agent string) string {
	switch {
	case strings.Contains(agent, "iphone"):
		return onSystem(findName(agent, iosBrowsers, "Safari"), "iPhone")
	case strings.Contains(agent, "ipad"), findName(agent, iosBrowsers, "") != "": // an iPad may claim to be a Mac
		return onSystem(findName(agent, iosBrowsers, "Safari"), "iPad")
	case strings.Contains(agent, "android"):
		return onSystem(findName(agent, androidBrowsers, "Browser"), "Android")
	}
	return onSystem(findName(agent, browsers, "Browser"), findName(agent, systems, ""))
}

// appName names an app after the first product in its User-Agent, such as "Perch/1.0 (iPhone; iOS 19)".
func appName(agent string) string {
	end := strings.IndexAny(agent+"/", "/(")
	product, details := agent[:end], strings.ToLower(strings.ReplaceAll(agent[end:], "(", " "))
	if decoded, err := url.PathUnescape(product); err == nil { // CFNetwork encodes the app's name
		product = decoded
	}
	product = strings.TrimSpace(protocol.Truncate(CleanDeviceName(product), maxProductName))
	switch strings.ToLower(product) {
	case "okhttp", "dalvik":
		return "App on Android"
	case "node", "undici", "node-fetch":
		product = "Node"
	}
	return onSystem(cmp.Or(product, "App"), findName(details, appSystems, ""))
}

func onSystem(name, system string) string {
	if system == "" {
		return name
	}
	return name + " on " + system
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
