package service

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/fulltext"
	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	afterActorUntyped(protocol.PostCreate, (*Service).loadResentMessage)
	afterActor(protocol.PostList, (*Service).listPosts)
	afterActor(protocol.PostGet, (*Service).getPost)
}

var (
	errNoPost  = protocol.NotFound(protocol.ReasonMessageNotFound, "Post not found")
	errTagList = protocol.Invalid([]protocol.FieldError{{Field: "tags", Rule: "isUuid", Message: "tags must be UUIDs, separated by commas"}})
)

func (s *Service) getPost(c command[protocol.GetPost], _ *protocol.TimedGrant) (protocol.Post, error) {
	posts, err := s.cfg.DB.Posts(c, c.Caller.UserID, []protocol.MessageID{c.Req.ID})
	switch {
	case err != nil:
		return protocol.Post{}, err
	case len(posts) == 0:
		return protocol.Post{}, errNoPost
	}
	return posts[0], nil
}

func (s *Service) listPosts(c command[protocol.ListPosts], _ *protocol.TimedGrant) (protocol.PostPage, error) {
	page := protocol.PostPage{Pinned: []protocol.Post{}, Posts: []protocol.Post{}}
	filter, err := postFilter(c.Req)
	after, isValid := parseThreadPosition(c.Req.ContinuationToken)
	if err != nil || !isValid {
		return page, err
	}
	if strings.TrimSpace(c.Req.Query) != "" {
		page.Posts, err = s.searchPosts(c, filter)
		return page, err
	}
	start := persistence.PostPosition{At: after.LastReplyAt, ID: after.ID}
	positions, err := s.cfg.DB.PostPositions(c, filter, c.Req.Sort, start, protocol.PostsPerPage+1) // an extra row reveals a next page
	if err != nil {
		return page, err
	}
	if len(positions) > protocol.PostsPerPage {
		positions = positions[:protocol.PostsPerPage]
		last := positions[len(positions)-1]
		page.ContinuationToken = fmt.Sprintf("%d_%s", int64(last.At), last.ID)
	}
	var listed, pinned []protocol.MessageID
	for _, p := range positions {
		listed = append(listed, p.ID)
	}
	if c.Req.ContinuationToken == "" {
		if pinned, err = s.cfg.DB.PinnedPosts(c, filter.Channel); err != nil {
			return page, err
		}
	}
	posts, err := s.cfg.DB.Posts(c, c.Caller.UserID, slices.Concat(listed, pinned))
	page.Posts, page.Pinned = pickPosts(posts, listed, filter), pickPosts(posts, pinned, filter)
	return page, err
}

func postFilter(req protocol.ListPosts) (persistence.PostFilter, error) {
	filter := persistence.PostFilter{Channel: req.ChannelID, Solved: []bool{false, true}}
	if req.Solved != "" {
		filter.Solved = []bool{req.Solved == "true"}
	}
	for text := range strings.FieldsFuncSeq(req.Tags, func(r rune) bool { return r == ',' }) {
		tag, isValid := parseOptionalID[protocol.AnyID](text)
		if !isValid {
			return filter, errTagList
		}
		filter.Tags = append(filter.Tags, tag)
	}
	return filter, nil
}

// pickPosts returns the posts with the given ids that pass a filter, in the order of ids.
func pickPosts(posts []protocol.Post, ids []protocol.MessageID, filter persistence.PostFilter) []protocol.Post {
	picked := []protocol.Post{}
	for _, id := range ids {
		i := slices.IndexFunc(posts, func(p protocol.Post) bool { return p.Message.ID == id })
		if i < 0 {
			continue
		}
		thread := posts[i].Message.Thread()
		hasTag := slices.ContainsFunc(filter.Tags, func(tag protocol.AnyID) bool { return slices.Contains(thread.TagIDs, tag) })
		if (hasTag || len(filter.Tags) == 0) && slices.Contains(filter.Solved, thread.Solved) {
			picked = append(picked, posts[i])
		}
	}
	return picked
}

// searchPosts searches the messages of a forum, and returns the posts to which the matches belong.
func (s *Service) searchPosts(c command[protocol.ListPosts], filter persistence.PostFilter) ([]protocol.Post, error) {
	found, err := s.cfg.DB.SearchMessages(c, persistence.MessageSearch{
		Query: c.Req.Query, Channels: []protocol.ChannelID{filter.Channel}, Limit: protocol.MaxPage,
	})
	if err != nil {
		return nil, err
	}
	var ids []protocol.MessageID
	matchOf := map[protocol.MessageID]*protocol.Message{}
	for i, m := range found.Messages { // the newest first, so a first message comes after its replies
		post := protocol.ValueOr(m.ParentMessageID, m.ID)
		if _, isKnown := matchOf[post]; !isKnown {
			ids, matchOf[post] = append(ids, post), &found.Messages[i]
		}
		if m.ID == post {
			matchOf[post] = nil
		}
	}
	posts, err := s.cfg.DB.Posts(c, c.Caller.UserID, ids)
	query, byTitle, others := fulltext.Parse(c.Req.Query), []protocol.Post{}, []protocol.Post(nil)
	for _, p := range pickPosts(posts, ids, filter) {
		p.Match = matchOf[p.Message.ID]
		if query.Match(fulltext.Fold(p.Message.Thread().Name)) != fulltext.NoMatch {
			byTitle = append(byTitle, p)
		} else {
			others = append(others, p)
		}
	}
	return append(byTitle, others...), err
}
