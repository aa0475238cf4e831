package public

import (
	"cmp"
	"context"
	"encoding/xml"
	"fmt"
	"maps"
	"regexp"
	"strconv"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/markdown"
)

// robotsForCalendars is needed because online calendars obey robots.txt. A feed's own header keeps it out of search engines.
const robotsForCalendars = "Allow: /api/calendar-feed/\n"

// robotsClosed lets only calendars in, and the makers of link previews, for the cards of invites.
const robotsClosed = "User-agent: *\n" + robotsForCalendars + "Disallow: /\n" + robotsForCards

const robotsOpen = `User-agent: *
Disallow: /public/search/
Allow: /public
Allow: /sitemap.xml
Allow: /icon
` + robotsForCalendars + `Disallow: /
` + robotsForCards + "\nSitemap: %s/sitemap.xml\n"

const robotsForCards = `
User-agent: Discordbot
User-agent: Twitterbot
User-agent: LinkedInBot
User-agent: facebookexternalhit
Disallow:
`

const maxStructuredText = 5000 // characters of each message

// sitemapPath is directly below /public, because a sitemap may list only addresses in its own directory.
var sitemapPath = regexp.MustCompile(`^/public/sitemap_([0-9a-f-]{36})_(\d{1,9})\.xml$`)

func plainText(text string) Response {
	return Response{Type: "text/plain; charset=utf-8", Body: []byte(text)}
}

func (s *Site) robots(ctx context.Context) (Response, error) {
	channels, err := s.DB.AllPublicChannels(ctx, 1)
	if len(channels) == 0 {
		return plainText(robotsClosed), err
	}
	return plainText(fmt.Sprintf(robotsOpen, s.Origin)), nil
}

type sitemapEntry struct {
	URL       string `xml:"loc"`
	ChangedAt string `xml:"lastmod,omitempty"`
}

func (s *Site) sitemapIndex(ctx context.Context) (Response, error) {
	sitemaps, err := s.DB.Sitemaps(ctx)
	if len(sitemaps) == 0 {
		return Response{}, cmp.Or[error](err, errNotFound)
	}
	var index struct {
		XMLName xml.Name       `xml:"http://www.sitemaps.org/schemas/sitemap/0.9 sitemapindex"`
		Entries []sitemapEntry `xml:"sitemap"`
	}
	for _, m := range sitemaps {
		index.Entries = append(index.Entries, sitemapEntry{fmt.Sprintf("%s/public/sitemap_%s_%d.xml", s.Origin, m.Channel, m.Number), timestamp(m.ChangedAt)})
	}
	return renderXML("application/xml", index)
}

func (s *Site) sitemap(ctx context.Context, channel protocol.AnyID, digits string) (Response, error) {
	p, err := s.pageOf(ctx, channel)
	if err != nil || p.Channel.ID != protocol.ChannelID(channel) {
		return Response{}, cmp.Or[error](err, errNotFound)
	}
	number, _ := strconv.Atoi(digits)
	posts, err := s.DB.SitemapPosts(ctx, p.Channel.ID, number)
	if err != nil {
		return Response{}, err
	}
	var set struct {
		XMLName xml.Name       `xml:"http://www.sitemaps.org/schemas/sitemap/0.9 urlset"`
		Entries []sitemapEntry `xml:"url"`
	}
	set.Entries = []sitemapEntry{{URL: s.Origin + channelPath(p.Channel.ID)}} // an empty sitemap is invalid
	for _, post := range posts {
		set.Entries = append(set.Entries, sitemapEntry{s.Origin + postPath(post.ID), timestamp(post.ChangedAt)})
	}
	return renderXML("application/xml", set)
}

func renderXML(mediaType string, document any) (Response, error) {
	body, err := xml.Marshal(document)
	return Response{Type: mediaType + "; charset=utf-8", Body: append([]byte(xml.Header), body...)}, err
}

// structuredData describes the post and the replies of this page in the terms of schema.org.
func (p *page) structuredData(replies int) map[string]any {
	describe := func(kind string, m *message) map[string]any {
		data := map[string]any{
			"@type": kind, "url": p.site.Origin + postPath(m.ID), "datePublished": timestamp(m.SentAt), "dateModified": timestamp(m.EditedAt),
			"author": map[string]string{"@type": "Person", "name": m.Author},
			"text":   protocol.Shorten(markdown.Line(m.Body), maxStructuredText), "image": p.imageOf(m),
		}
		maps.DeleteFunc(data, func(_ string, value any) bool { return value == "" })
		if data["text"] == nil && data["image"] == nil { // search engines require one of them
			data["text"] = cmp.Or(m.Title, "…")
		}
		return data
	}
	if len(p.Messages) > 1 && p.Messages[1].IsAnswer && !p.Post.IsOrphaned {
		question, others := describe("Question", p.Post), []map[string]any{}
		for _, m := range p.Messages[2:] {
			others = append(others, describe("Answer", m))
		}
		question["name"], question["answerCount"] = p.Post.Title, replies
		question["acceptedAnswer"], question["suggestedAnswer"] = describe("Answer", p.Messages[1]), others
		return map[string]any{"@context": "https://schema.org", "@type": "QAPage", "mainEntity": question}
	}
	comments := []map[string]any{}
	for _, m := range p.Messages[1:] {
		comments = append(comments, describe("Comment", m))
	}
	post := describe("DiscussionForumPosting", p.Post)
	post["@context"], post["headline"], post["commentCount"], post["comment"] = "https://schema.org", p.Post.Title, replies, comments
	return post
}

// imageOf returns the URL of the first image that is no spoiler, or "".
func (p *page) imageOf(m *message) string {
	for _, f := range m.Files {
		if f.IsImage && !f.IsSpoiler {
			return p.site.Origin + f.URL + "?w=960"
		}
	}
	return ""
}
