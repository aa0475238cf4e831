package public

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/fulltext"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/markdown"
)

const maxQuery = 200 // characters

// search lists the best matching posts of the community's published channels.
func (p *page) search(ctx context.Context, text string) (Response, error) {
	p.Title, p.NoIndex = p.Words.SearchPosts(), true
	p.Query = fmt.Sprintf("%.*s", maxQuery, strings.ToValidUTF8(strings.TrimSpace(text), ""))
	found, err := p.site.DB.SearchPublicMessages(ctx, p.channelIDs(), p.Query)
	if err != nil {
		return Response{}, err
	}
	var ids []protocol.MessageID
	bestOf := map[protocol.MessageID]*message{}
	for _, m := range p.visibleMatches(found) {
		if post := cmp.Or(m.stored.ParentID, m.ID); bestOf[post] == nil && len(ids) < postsPerPage {
			ids, bestOf[post] = append(ids, post), m
		}
	}
	posts, err := p.site.DB.PublicMessages(ctx, p.channelIDs(), ids)
	if err != nil {
		return Response{}, err
	}
	p.show(posts)
	for _, post := range p.Messages {
		if best := bestOf[post.ID]; best.ID != post.ID {
			post.Match = best
		}
	}
	return render("search", p)
}

// visibleMatches compares the query with what visitors can read, without spoilers and mentions. Matching titles come first.
func (p *page) visibleMatches(found []persistence.PublicMessage) []*message {
	wordless := page{wording: p.forSearch(), Channel: p.Channel, Channels: p.Channels}
	query, messages := fulltext.Parse(p.Query), wordless.messagesOf(found)
	byTitle, byText := map[*message]fulltext.Match{}, map[*message]fulltext.Match{}
	for _, m := range messages {
		byTitle[m], byText[m] = query.Match(fulltext.Fold(m.Title)), query.Match(fulltext.Fold(m.Title+"\n"+markdown.Line(m.Body)))
	}
	messages = slices.DeleteFunc(messages, func(m *message) bool { return byText[m] == fulltext.NoMatch })
	slices.SortFunc(messages, func(a, b *message) int { // the order of found depends on hidden text
		return cmp.Or(cmp.Compare(byTitle[b], byTitle[a]), cmp.Compare(byText[b], byText[a]),
			cmp.Compare(b.SentAt, a.SentAt), slices.Compare(a.ID[:], b.ID[:]))
	})
	return messages
}
