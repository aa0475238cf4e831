package public

import (
	"cmp"
	"context"
	"net/url"
	"regexp"
	"time"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/markdown"
)

const (
	maxLinkedPosts = 20                     // on a page
	cardWait       = 250 * time.Millisecond // for the visitors' share; a member may be waiting for the web client
)

var linkPath = regexp.MustCompile(`^/(?:c/[\w-]{36}/([\w-]{36})|public/posts)(?:/([\w-]{36}))?/?$`)

// LinkedMessage returns the message that an address of the web client or of a public post names, or the zero ID. It ignores
// the host, because imports and a server's former addresses leave links with other hosts.
func LinkedMessage(u *url.URL) protocol.MessageID {
	match := linkPath.FindStringSubmatch(u.Path)
	if match == nil {
		return protocol.MessageID{}
	}
	parse := parseID[protocol.MessageID]
	return cmp.Or(parse(u.Fragment), parse(match[2]), parse(u.Query().Get("thread")))
}

// Linked is like LinkedMessage, but returns the channel if the address names no message in it.
func Linked(u *url.URL) protocol.AnyID {
	match := linkPath.FindStringSubmatch(u.Path)
	if match == nil {
		return protocol.AnyID{}
	}
	return cmp.Or(protocol.AnyID(LinkedMessage(u)), parseID[protocol.AnyID](match[1]))
}

// Card returns the path of a public channel or message as Location, and as Body the elements for the head of another page
// that describe the channel or the message's post.
func (s *Site) Card(ctx context.Context, id protocol.AnyID) (Response, error) {
	if s.Origin == "" {
		return Response{}, errNotFound
	}
	ctx, cancel := context.WithTimeout(ctx, cardWait)
	defer cancel()
	return s.withinShare(ctx, func(ctx context.Context) (Response, error) {
		p, err := s.pageOf(ctx, id)
		if err == nil {
			err = p.describe(ctx, id)
		}
		if err != nil {
			return Response{}, err
		}
		card, err := render("card", p)
		card.Location = p.Next
		return card, err
	})
}

// describe fills in the card of the page's channel, or of a message in it.
func (p *page) describe(ctx context.Context, id protocol.AnyID) error {
	if p.Channel.ID == protocol.ChannelID(id) {
		p.describeChannel()
		p.Next = channelPath(p.Channel.ID)
		p.Canonical = p.site.Origin + p.Next
		return nil
	}
	linked := protocol.MessageID(id)
	posts, err := p.postsOf(ctx, []protocol.MessageID{linked})
	if p.Post = posts[linked]; p.Post == nil {
		return cmp.Or[error](err, errNotFound)
	}
	p.Title, p.Description, p.Image = p.Post.Title, p.Post.Summary(), p.imageOf(p.Post)
	p.Canonical, p.Next = p.site.Origin+postPath(p.Post.ID), postPath(linked)
	return nil
}

// postsOf returns the post of each message that is public in this community.
func (p *page) postsOf(ctx context.Context, ids []protocol.MessageID) (map[protocol.MessageID]*message, error) {
	linked, err := p.site.DB.PublicMessages(ctx, p.channelIDs(), ids)
	if len(linked) == 0 {
		return nil, err
	}
	postIDs := make([]protocol.MessageID, len(linked))
	for i := range linked {
		postIDs[i] = cmp.Or(linked[i].ParentID, linked[i].ID)
	}
	stored, err := p.site.DB.PublicMessages(ctx, p.channelIDs(), postIDs)
	posts := map[protocol.MessageID]*message{}
	nameless := page{wording: p.wording, Channel: p.Channel, Channels: p.Channels}
	for _, post := range nameless.messagesOf(stored) {
		for i := range linked {
			if postIDs[i] == post.ID {
				posts[linked[i].ID] = post
			}
		}
	}
	return posts, err
}

// linkPosts makes links to public messages lead to their pages. A link without a text of its own gets the post's title.
func (p *page) linkPosts(ctx context.Context, bodies ...[]markdown.Node) error {
	var ids []protocol.MessageID
	links := map[protocol.MessageID][]*markdown.Node{}
	for _, link := range nodesOf(markdown.Link, bodies...) {
		address, err := url.Parse(link.Detail)
		if err != nil {
			continue
		}
		id := LinkedMessage(address)
		if !id.IsZero() && links[id] == nil && len(ids) < maxLinkedPosts {
			ids = append(ids, id)
		}
		links[id] = append(links[id], link)
	}
	if len(ids) == 0 {
		return nil
	}
	posts, err := p.postsOf(ctx, ids)
	for id, post := range posts {
		for _, link := range links[id] {
			if markdown.Line(link.Children) == link.Detail {
				*link = textIn(markdown.Link, post.Title)
			}
			link.Detail = p.site.Origin + postPath(id)
		}
	}
	return err
}
