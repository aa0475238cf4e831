package servertest

import (
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/actors/rules"
)

// surface is a request whose answer can tell of a channel. Its path and text can have the variables of
// watchedCommunity.variables.
type surface struct {
	path      string
	text      string // the answer succeeds and contains this exactly if the member is allowed
	allowed   func(sight) bool
	in        channelKind
	onlyLeaks bool // an allowed member's answer may lack the text
}

type channelKind int

const (
	textChannel channelKind = iota
	voiceChannel
	anyChannel
)

func mayList(s sight) bool { return s.lists }
func mayView(s sight) bool { return s.views }
func mayRead(s sight) bool { return s.reads }

func mayViewOrRead(s sight) bool { return s.views || s.reads }

// storedSurfaces must be right as soon as a change is answered.
var storedSurfaces = []surface{
	{path: "/api/channels/community/$community", text: "$channel", allowed: mayList, in: anyChannel},
	{path: "/api/channels/community/$community/permissions/me", text: "$channel", allowed: mayList, in: anyChannel},
	{path: "/api/channels/community/$community/mentionable", text: "$channel", allowed: mayView, in: anyChannel},
	{path: "/api/start", text: "$name", allowed: mayList},
	{path: "/api/start", text: `"$name"`, allowed: mayList, in: voiceChannel}, // its event's name contains the channel's
	{path: "/api/channels/$channel", text: "$name", allowed: mayView, in: anyChannel},

	{path: "/api/messages/channel/$channel", text: "$secret", allowed: mayRead},
	{path: "/api/messages/channel/$channel/around/$message", text: "$secret", allowed: mayRead},
	{path: "/api/messages/$message", text: "$secret", allowed: mayRead},
	{path: "/api/moderation/pins/$channel", text: "$secret", allowed: mayRead},
	{path: "/api/channels/$channel/threads", text: "$secret", allowed: mayRead},
	{path: "/api/threads/$message/replies", text: "$secret", allowed: mayRead},
	{path: "/api/polls/$poll/voters", text: "$author", allowed: mayRead},
	{path: "/api/forums/$channel/posts", text: "$secret", allowed: mayRead},
	{path: "/api/posts/$message", text: "$secret", allowed: mayRead},
	{path: "/api/saved-messages", text: "$channel", allowed: mayRead, onlyLeaks: true},

	{path: "/api/messages/search/channel/$channel?q=treasure", text: "$secret", allowed: mayRead},
	{path: "/api/messages/search/community/$community?q=treasure", text: "$secret", allowed: mayRead},
	{path: "/api/search/messages?communityId=$community&q=treasure", text: "$secret", allowed: mayRead},
	{path: "/api/search/messages?communityId=$community&channelIds=$channel&q=treasure", text: "$secret", allowed: mayRead},

	{path: "/api/file/$file", text: "PNG", allowed: mayRead, in: anyChannel},
	{path: "/api/file/$file?w=96", allowed: mayRead, in: anyChannel},
	{path: "/api/file/$file/metadata", text: "$secret", allowed: mayRead, in: anyChannel},
	{path: "/api/file/$file/signed-url", text: "$file", allowed: mayRead, in: anyChannel},

	{path: "/api/audit-log/community/$community?limit=100", text: "$channel", allowed: mayList, in: anyChannel, onlyLeaks: true},
	{path: "/api/audit-log/community/$community?limit=100", text: "$name", allowed: mayList, in: anyChannel, onlyLeaks: true},
	{path: "/api/audit-log/community/$community?limit=100", text: "$message", allowed: mayRead, onlyLeaks: true},

	{path: "/api/notifications?limit=100", text: "$secret", allowed: mayRead, onlyLeaks: true},
	{path: "/api/read-receipts/unread-counts", text: "$channel", allowed: mayRead, onlyLeaks: true},

	{path: "/api/channels/$channel/voice-presence", text: "$author", allowed: mayView, in: voiceChannel},
	{path: "/api/start", text: `"channelId":"$channel"`, allowed: mayViewOrRead, in: voiceChannel, onlyLeaks: true},

	{path: "/api/start", text: "$secret", allowed: mayRead, in: voiceChannel},
	{path: "/api/start", text: "$event", allowed: mayRead, in: voiceChannel},
	{path: "/api/events/community/$community", text: "$event", allowed: mayRead, in: voiceChannel},
	{path: "/api/events/community/$community/$event", text: "$secret", allowed: mayRead, in: voiceChannel},
	{path: "/api/events/community/$community/$event/interested", text: "cleo", allowed: mayRead, in: voiceChannel},
	{path: "/api/audit-log/community/$community?limit=100", text: "$secret", allowed: mayRead, in: voiceChannel, onlyLeaks: true},

	{path: "/api/saved-messages", text: "$name", allowed: mayRead, onlyLeaks: true},
	{path: "/api/reminders", text: "$name", allowed: mayRead, in: anyChannel, onlyLeaks: true},
}

// newsSurfaces must be right about what causeEvents has sent after the change.
var newsSurfaces = []surface{
	{path: "/api/saved-messages", text: "$secret", allowed: mayRead},
	{path: "/api/reminders", text: "$secret", allowed: mayRead, in: anyChannel},
	{path: "/api/notifications?limit=100", text: "$news", allowed: mayRead},
	{path: "/api/read-receipts/unread-counts", text: "$channel", allowed: mayRead},
	{path: "/api/read-receipts/unread-count?channelId=$channel", text: "$channel", allowed: mayRead},
}

func (c *watchedCommunity) variables(ch *watchedChannel) *strings.Replacer {
	return strings.NewReplacer("$community", c.id, "$channel", ch.id, "$name", ch.name, "$secret", ch.secret(), "$news", c.news(ch),
		"$message", ch.message, "$poll", ch.poll, "$file", ch.file, "$author", c.authorID, "$event", ch.event)
}

// checkAnswers sends the requests as a member, each once.
func (c *watchedCommunity) checkAnswers(m *watchedMember, surfaces []surface, now sights) {
	answers := map[string]response{}
	for _, ch := range c.channels {
		variables := c.variables(ch)
		for _, s := range surfaces {
			if s.in != anyChannel && ch.isVoice != (s.in == voiceChannel) {
				continue
			}
			path := variables.Replace(s.path)
			if _, known := answers[path]; !known {
				answers[path] = c.get(m, path, m.token)
			}
			res := answers[path]
			got, want := res.StatusCode == http.StatusOK && strings.Contains(res.body, variables.Replace(s.text)), s.allowed(now[memberAndChannel{m, ch}])
			if got || !s.onlyLeaks {
				c.expect(m, ch, fmt.Sprintf("%s in GET %s (%d)", s.text, s.path, res.StatusCode), got, want)
			}
		}
	}
}

// get sends a request that may be refused, but must not fail in another way.
func (c *watchedCommunity) get(m *watchedMember, path, token string) response {
	res := fetch(c.t, "GET", m.node.url()+path, token)
	if !slices.Contains([]int{http.StatusOK, http.StatusForbidden, http.StatusNotFound}, res.StatusCode) {
		c.t.Fatalf("GET %s as %s: %d %s", path, m.name, res.StatusCode, res.body)
	}
	return res
}

// checkFiles checks the ways to the picture that a surface can't describe.
func (c *watchedCommunity) checkFiles(m *watchedMember, now sights) {
	for _, ch := range c.textChannels() {
		reads := now[memberAndChannel{m, ch}].reads
		thumbnail := c.get(m, "/api/file/"+ch.file+"/thumbnail", m.token)
		c.expect(m, ch, "the thumbnail", thumbnail.StatusCode == http.StatusOK, reads)
		if link, signed := ch.links[m]; signed {
			c.expect(m, ch, "a link that was signed earlier", c.get(m, link, "").StatusCode == http.StatusOK, reads)
		}
	}
}

// checkExport checks that the member's export has their messages, and the names of channels, only where they may read.
func (c *watchedCommunity) checkExport(m *watchedMember, now sights) {
	export := strings.Join(slices.Collect(maps.Values(downloadExport(c.t, m.node, m.token))), "\n")
	for _, ch := range c.channels {
		_, hasWritten := ch.links[m]
		if got := strings.Contains(export, ch.name); got || hasWritten || ch.isVoice {
			c.expect(m, ch, "the export", got, now[memberAndChannel{m, ch}].reads)
		}
	}
}

// checkCategories checks that a member's list has the categories of their channels, and no other unless they list all.
func (c *watchedCommunity) checkCategories(m *watchedMember, now sights) {
	list := c.get(m, "/api/categories/community/"+c.id, m.token).body
	listsAll := rules.ListsChannel(m.standing(), rules.Channel{Private: true})
	for _, category := range c.categories {
		want := listsAll || slices.ContainsFunc(c.channels, func(ch *watchedChannel) bool {
			return ch.category == category && now[memberAndChannel{m, ch}].lists
		})
		if got := strings.Contains(list, category.name); got != want {
			c.t.Errorf("step %d: %s lists %s: %t, want %t", c.step, m.name, category.name, got, want)
		}
	}
}
