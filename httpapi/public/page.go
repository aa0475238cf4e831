package public

import (
	"cmp"
	"context"
	"fmt"
	"net/url"
	"slices"
	"strconv"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/markdown"
)

const (
	maxIndexedChannels = 2000
	postsPerPage       = 25
	repliesPerPage     = 50
)

// page is the data of a template.
type page struct {
	site *Site
	*wording
	Channel  *persistence.PublicChannel // nil on the index and for errors
	Channels []persistence.PublicChannel

	// A mention reveals no name that the page doesn't show anyway.
	channelNames map[protocol.AnyID]string
	namedAuthors map[protocol.UserID]*persistence.PublicMessage

	Title, Description string
	Canonical, Image   string // absolute
	NoIndex            bool
	Structured         map[string]any // JSON-LD

	Query          string
	Guidelines     []markdown.Node
	Tag            protocol.AnyID
	Post           *message
	Messages       []*message
	Previous, Next string
}

// pageOf begins a page in the channel that an ID names, or that has a message with this ID.
func (s *Site) pageOf(ctx context.Context, id protocol.AnyID) (*page, error) {
	channels, err := s.DB.PublicChannels(ctx, id)
	i := slices.IndexFunc(channels, func(c persistence.PublicChannel) bool { return c.IsRequested })
	if i < 0 {
		return nil, cmp.Or[error](err, errNotFound)
	}
	return &page{site: s, wording: wordingIn(channels[i].Language), Channel: &channels[i], Channels: channels}, nil
}

func (s *Site) index(ctx context.Context) (Response, error) {
	channels, err := s.DB.AllPublicChannels(ctx, maxIndexedChannels)
	if len(channels) == 0 {
		return Response{}, cmp.Or[error](err, errNotFound)
	}
	w := wordingIn(channels[0].Language)
	return render("index", &page{wording: w, Channels: channels, Title: w.Words.Channels(), Canonical: s.Origin + "/public"})
}

// list shows the posts of the channel. subpath is empty or names a tag.
func (p *page) list(ctx context.Context, subpath, cursor string) (Response, error) {
	path := channelPath(p.Channel.ID)
	p.describeChannel()
	if subpath != "" {
		i := slices.IndexFunc(p.Channel.Tags, func(tag protocol.ForumTag) bool { return subpath == "tags/"+tag.ID.String() })
		if i < 0 {
			return Response{}, errNotFound
		}
		p.Tag, p.Title, path = p.Channel.Tags[i].ID, p.Channel.Tags[i].Name+" · "+p.Title, path+"/"+subpath
	}
	after, isValid := cursorKey(p.site.Key()).open(cursor)
	if cursor != "" && !isValid {
		return Response{}, errNotFound
	}
	ids, next, err := p.site.DB.PublicPosts(ctx, p.Channel, p.Tag, after, postsPerPage)
	if err != nil {
		return Response{}, err
	}
	if cursor == "" {
		err = p.readFirstPage(ctx, ids)
	} else {
		err = p.read(ctx, ids)
	}
	if err != nil {
		return Response{}, err
	}
	p.Canonical = p.site.Origin + path
	if cursor != "" { // each new post gives these pages other addresses
		p.Canonical, p.NoIndex, p.Previous = p.Canonical+"?after="+cursor, true, path
	}
	if !next.ID.IsZero() {
		p.Next = path + "?after=" + cursorKey(p.site.Key()).seal(next)
	}
	return render("list", p)
}

func (p *page) describeChannel() {
	p.Title, p.Description = p.Channel.Name, markdown.Line(markdown.Parse(markdown.Span{Text: p.Channel.Topic}))
}

// readFirstPage puts the guidelines and the pinned posts above the newest ones.
func (p *page) readFirstPage(ctx context.Context, newest []protocol.MessageID) error {
	if err := p.read(ctx, slices.Concat(p.Channel.PinnedIDs, newest)); err != nil {
		return err
	}
	for _, m := range p.Messages {
		m.IsPinned = slices.Contains(p.Channel.PinnedIDs, m.ID)
	}
	if !p.Tag.IsZero() {
		p.Messages = slices.DeleteFunc(p.Messages, func(m *message) bool { return !slices.Contains(m.stored.Thread().TagIDs, p.Tag) })
	}
	p.Guidelines = p.guidelines()
	return p.linkPosts(ctx, p.Guidelines)
}

// post shows a page of a post, or redirects to the page that has a reply.
func (p *page) post(ctx context.Context, id protocol.MessageID, pageNumber string) (Response, error) {
	number, err := strconv.Atoi(pageNumber)
	if err != nil || number < 1 {
		return Response{}, errNotFound
	}
	thread, err := p.site.DB.PublicThread(ctx, p.Channel.ID, id)
	index := slices.Index(thread, id)
	if index < 0 {
		return Response{}, cmp.Or[error](err, errNotFound)
	}
	if index > 0 {
		return Response{Location: messagePath(thread, index)}, nil
	}
	if number > pageWith(len(thread)-1) {
		return Response{}, errNotFound
	}
	replies := thread[1+(number-1)*repliesPerPage : min(len(thread), 1+number*repliesPerPage)]
	if err := p.read(ctx, slices.Concat(thread[:1], replies)); err != nil || len(p.Messages) == 0 {
		return Response{}, cmp.Or[error](err, errNotFound)
	}
	p.Post = p.Messages[0]
	p.linkReplies(thread)
	if err := p.linkPosts(ctx, p.bodies()...); err != nil {
		return Response{}, err
	}
	p.Title, p.Description, p.NoIndex = p.Post.Title, p.Post.Summary(), p.Post.stored.HasNewAuthor
	p.Canonical, p.Image, p.Structured = p.site.Origin+pagePath(id, number), p.imageOf(p.Post), p.structuredData(len(thread)-1)
	if number > 1 {
		p.Title += " · " + p.Words.Page(strconv.Itoa(number))
		p.Messages, p.Previous = p.Messages[1:], pagePath(id, number-1)
	}
	if number < pageWith(len(thread)-1) {
		p.Next = pagePath(id, number+1)
	}
	colorCode(p.bodies()...)
	return render("post", p)
}

func (p *page) bodies() (bodies [][]markdown.Node) {
	for _, m := range p.Messages {
		bodies = append(bodies, m.Body)
	}
	return bodies
}

// linkReplies relates the messages to their post. An inline reply gets a link in place of its quote, if the original is public.
func (p *page) linkReplies(thread []protocol.MessageID) {
	authors := map[protocol.MessageID]string{}
	for _, m := range p.Messages {
		authors[m.ID] = m.Author
		m.IsAnswer = m.ID == protocol.ValueOr(p.Post.stored.Thread().AnswerID, protocol.MessageID{})
		// On a reply with a name, the mark would reveal who wrote an anonymous post.
		m.IsByPoster = m != p.Post && !m.IsBot && m.stored.AuthorID == p.Post.stored.AuthorID && m.Author == p.Post.Author
		if i := slices.Index(thread, m.stored.ReplyToID); i >= 0 {
			m.OriginalPath, m.OriginalAuthor = messagePath(thread, i), authors[thread[i]]
		}
	}
}

// pageWith returns the page of a message, by its index in the thread.
func pageWith(index int) int { return 1 + max(0, index-1)/repliesPerPage }

func pagePath(post protocol.MessageID, number int) string {
	if number == 1 {
		return postPath(post)
	}
	return postPath(post) + "?page=" + strconv.Itoa(number)
}

func messagePath(thread []protocol.MessageID, index int) string {
	return pagePath(thread[0], pageWith(index)) + "#" + thread[index].String()
}

// JoinPath leads to the same channel or post in the web client, through the invite if there is one.
func (p *page) JoinPath() string {
	target, code := fmt.Sprintf("/c/%s/%s", p.Channel.CommunityID, p.Channel.ID), url.PathEscape(p.Channel.InviteCode)
	if p.Post != nil {
		target += "?thread=" + p.Post.ID.String()
	}
	switch {
	case !p.site.HasWebClient && code == "":
		return "/"
	case !p.site.HasWebClient:
		return "/#/join/" + code // as in Semaphore Chat
	case code == "" && p.Post != nil:
		return target + "&login" // without that, the client would send a visitor back here
	case code == "":
		return target + "?login"
	}
	return "/join/" + code + "?next=" + url.QueryEscape(target)
}
