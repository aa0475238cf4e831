package protocol

// A calendar feed is a secret URL at which calendar apps read the scheduled events that a user is interested in.

// CalendarFeed says whether the caller has a feed.
type CalendarFeed struct {
	CreatedAt *Instant `json:"createdAt"`      // null: the caller has none
	Path      string   `json:"path,omitempty"` // of the URL; only calendarFeed.create returns it
}

// DownloadCalendar returns a calendar feed as an iCalendar file. The secret replaces a login.
type DownloadCalendar struct {
	Secret string `path:"secret" json:"secret" rule:"atMost=100,string"`
}

// Operations on calendar feeds.
var (
	// CalendarFeedGet returns whether the caller has a calendar feed, but not its URL.
	CalendarFeedGet = Define[None, CalendarFeed](Operation{
		Name: "calendarFeed.get", Method: "GET", Path: "/api/calendar-feed", Home: KindEdge, PeopleOnly: true,
	})
	// CalendarFeedCreate creates a secret URL at which calendar apps read the caller's scheduled events. The feed has those that the
	// caller is interested in. The previous URL stops working.
	CalendarFeedCreate = Define[None, CalendarFeed](Operation{
		Name: "calendarFeed.create", Method: "POST", Path: "/api/calendar-feed", Rate: RateCalendarFeed,
		Home: KindEdge, PeopleOnly: true,
	})
	// CalendarFeedRevoke revokes the URL of the caller's calendar feed.
	CalendarFeedRevoke = Define[None, None](Operation{
		Name: "calendarFeed.revoke", Method: "DELETE", Path: "/api/calendar-feed", Status: 204,
		Home: KindEdge, PeopleOnly: true,
	})
	CalendarFeedDownload = DefineGranted[DownloadCalendar, CalendarFile, None](Operation{
		Name: "calendarFeed.download", Method: "GET", Path: "/api/calendar-feed/{secret}/events.ics", Serves: "text/calendar",
		Home: KindEdge, Public: true, RESTOnly: true,
	})
)

// ErrCalendarFeedNotFound doesn't reveal whether the URL was revoked or its account was banned.
var ErrCalendarFeedNotFound = NotFound(ReasonNotFound, "Calendar feed not found")
