package discordapi

import (
	"regexp"
	"strings"

	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/unapplied"
)

// route is a row of the table of routes.
type route struct {
	method string
	path   string // after /api/v10. The parameters {guild}, {channel} and {message} have methods of request

	// handle returns the reply, which is sent as JSON. nil means the status 204, unless handle has written to request.w.
	handle func(r *request) (any, error)
	status int // of a reply; 0: 200

	unapplied []unapplied.Field // of the body

	public      bool // needs no token, and has no rate limit until the handler calls request.limit
	unversioned bool // also served directly under /api
	isAbsolute  bool // path is the whole path, and has no version
}

var routes []route

// register adds rows to the table. Only init functions call it.
func register(rows ...route) { routes = append(routes, rows...) }

// Route is a method and a path that an API serves.
type Route struct {
	Method string
	Name   string   // the path as the manual has it
	Paths  []string // patterns, with parameters as {name}
	row    *route
}

// Routes returns the table of routes.
func Routes() []Route {
	list := make([]Route, len(routes))
	for i := range routes {
		row := &routes[i]
		paths := []string{discord.APIPath + "/v9" + row.path, discord.APIPath + "/v10" + row.path}
		switch {
		case row.isAbsolute:
			paths = []string{row.path}
		case row.unversioned:
			paths = append(paths, discord.APIPath+row.path)
		}
		list[i] = Route{Method: row.method, Name: row.path, Paths: paths, row: row}
	}
	return list
}

var versionedPath = regexp.MustCompile(`^/api/v(\d+)(/.*|$)`)

// Owns reports whether a path without a route needs an error in Discord's form, which the Route Unknown gives.
func Owns(path string) bool {
	return strings.HasPrefix(path, "/api/v") && versionedPath.MatchString(path)
}

// Unknown answers a request that has no route.
var Unknown = Route{row: &route{public: true, handle: refuseUnknown}}

// unsupportedBySegment names the features of Discord that this server lacks, by a segment of their paths.
var unsupportedBySegment = map[string]string{
	"oauth2": "OAuth2; use the bot's token", "voice-states": "voice states over REST", "stage-instances": "stages",
	"auto-moderation": "AutoMod", "soundboard-sounds": "the soundboard for bots",
	"send-soundboard-sound": "the soundboard for bots", "crosspost": "crossposting", "followers": "following channels",
	"templates": "guild templates", "entitlements": "payments",
}

func refuseUnknown(r *request) (any, error) {
	if caller, err := r.x.Authenticate(); err == nil { // for the list of refusals
		r.actAs(caller)
	}
	match := versionedPath.FindStringSubmatch(r.http.URL.Path)
	if version := match[1]; version != "9" && version != "10" {
		return nil, discord.Unsupported("this version of Discord's API; use 9 or 10")
	}
	for segment := range strings.SplitSeq(match[2], "/") {
		if feature := unsupportedBySegment[segment]; feature != "" {
			return nil, discord.Unsupported(feature)
		}
	}
	return nil, discord.ErrUnknownRoute.Because("404: Not Found. Rookery does not have this route")
}
