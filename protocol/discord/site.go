package discord

// Site has the URLs of Discord itself, without a slash at the end. Only Web ever gets a token.
type Site struct{ Web, CDN, Media string }

// API returns the URL of a route.
func (s Site) API(route string) string { return s.Web + "/api/v10" + route }

// UserAgent has the form without which Discord blocks requests.
const UserAgent = "DiscordBot (https://github.com/rookery-chat/rookery, 1)"
