package conversation

import (
	"reflect"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

const linkA, linkB = "https://a.test/", "https://b.test/"

// previewScene is a channel in which author has sent a message with two links.
type previewScene struct {
	*testConversation
	author, other protocol.UserID
	id            protocol.MessageID
	requests      chan protocol.PreviewRequest
}

func newPreviewScene(t *testing.T, env *environment) *previewScene {
	s := &previewScene{
		testConversation: env.newChannel(t), author: env.users[0], other: env.users[1], requests: make(chan protocol.PreviewRequest, 10),
	}
	s.rules.allow(s.author, protocol.ActionReadMessage, protocol.ActionCreateMessage, protocol.ActionReplyInThreads, protocol.ActionEmbedLinks)
	s.state.fetchPreviews = func(r protocol.PreviewRequest) { s.requests <- r }
	s.id = s.send(s.author, linkA+" "+linkB).ID
	s.flush()
	return s
}

// fetched stores an image as package preview does, and returns the result for the conversation.
func (s *previewScene) fetched(link string) *protocol.PreviewsFetched {
	file := protocol.File{ID: protocol.NewID[protocol.FileID](), MessageID: &s.id, StorageType: protocol.StorageLocal}
	if isStored, err := s.db.StorePreviewImage(s.ctx, file, "path"); err != nil || !isStored {
		s.t.Fatalf("store image: %t, %v", isStored, err)
	}
	preview := protocol.Embed{Link: link, Title: "Title", Image: &protocol.EmbedPicture{FileID: &file.ID}}
	return &protocol.PreviewsFetched{Message: s.id, Previews: []protocol.Embed{preview}}
}

func (s *previewScene) must(_ any, err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatalf("%v", err)
	}
}

func (s *previewScene) arrive(fetched *protocol.PreviewsFetched) {
	s.must(s.perform(s.state.addPreviews(s.turn(protocol.Caller{}), fetched)))
}

func (s *previewScene) edit(newText string) {
	s.must(do(s.testConversation, (*State).editMessage, by(s.author), protocol.EditMessage{ID: s.id, Spans: new(text(newText))}))
}

func (s *previewScene) remove(link string) {
	s.must(do(s.testConversation, (*State).removePreview, by(s.author), protocol.RemovePreview{ID: s.id, Link: link}))
}

// requested returns the links that were requested since the last call.
func (s *previewScene) requested() (links []string) {
	for s.flush(); len(s.requests) > 0; {
		links = append(links, (<-s.requests).Links...)
	}
	return links
}

func TestPreviewArrives(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t)
	for name, c := range map[string]struct {
		before, after func(*previewScene) // the preview of linkA arrives in between
		isShown       bool
	}{
		"unchanged":          {isShown: true},
		"after a restart":    {before: func(s *previewScene) { s.restart() }, isShown: true},
		"fetched twice":      {after: func(s *previewScene) { s.arrive(s.fetched(linkA)) }, isShown: true},
		"edit keeps link":    {after: func(s *previewScene) { s.edit("see " + linkA) }, isShown: true},
		"edited before":      {before: func(s *previewScene) { s.edit(linkB) }},
		"edited after":       {after: func(s *previewScene) { s.edit("||" + linkA + "||") }},
		"removed before":     {before: func(s *previewScene) { s.remove(linkA); s.flush(); s.restart() }},
		"removed after":      {after: func(s *previewScene) { s.remove(linkA) }},
		"deleted before":     {before: func(s *previewScene) { s.mustDelete(by(s.author), s.id) }},
		"deleted afterwards": {after: func(s *previewScene) { s.mustDelete(by(s.author), s.id) }},
	} {
		t.Run(name, func(t *testing.T) {
			s := newPreviewScene(t, env)
			fetched := s.fetched(linkA)
			if c.before != nil {
				c.before(s)
			}
			s.arrive(fetched)
			s.arrive(fetched) // the cluster may repeat a request
			if c.after != nil {
				c.after(s)
			}
			s.flush()
			var shown, images int
			for _, m := range s.list(protocol.ListMessages{Limit: 10}).Messages {
				shown += len(m.LinkPreviews)
				stored := s.storedMessage(m.ID)
				if !reflect.DeepEqual(stored.Extra, m.Extra) || !slices.Equal(stored.LinkPreviews, m.LinkPreviews) || len(stored.Attachments) > 0 {
					t.Errorf("Postgres has %+v, memory %+v", stored, m)
				}
			}
			const countImages = `SELECT count(*) FROM file WHERE deleted_at IS NULL AND (message_id = $1 OR id = $2)`
			if err := s.db.Pool().QueryRow(s.ctx, countImages, s.id, fetched.Previews[0].Image.FileID).Scan(&images); err != nil {
				t.Fatal(err)
			}
			if shown != images || shown > 1 || (shown == 1) != c.isShown {
				t.Errorf("%d previews and %d images, want shown = %t", shown, images, c.isShown)
			}
		})
	}
}

func TestPreviewsAreRequested(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := newPreviewScene(t, newEnvironment(t))
	expect := func(after string, want ...string) {
		t.Helper()
		if got := s.requested(); !slices.Equal(got, want) {
			t.Errorf("after %s: requested %q, want %q", after, got, want)
		}
	}
	expect("the message", linkA, linkB)
	s.arrive(s.fetched(linkA))
	s.remove(linkB)
	s.edit(linkA + " " + linkB + " https://c.test/")
	expect("an edit", "https://c.test/")
	s.reply(s.author, s.id, linkA)
	expect("a reply in a thread", linkA)
	s.send(s.other, linkA)
	expect("a message without the permission")
}

func TestFileRetentionCoversPreviewImages(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t)
	s := newPreviewScene(t, env)
	fetched := s.fetched(linkA)
	s.arrive(fetched)
	s.flush()
	env.exec(t, `INSERT INTO instance_settings (id) SELECT gen_random_uuid() WHERE NOT EXISTS (SELECT FROM instance_settings)`)
	env.exec(t, `SET LOCAL rookery.apply_retention = on; UPDATE channel SET file_retention_days = 2`)
	const day = protocol.Instant(24 * 60 * 60 * 1000)
	for _, age := range []protocol.Instant{day, 3 * day} {
		s.must(s.db.ExpireFiles(s.ctx, s.now+age, protocol.FileID{}))
		_, err := s.db.FileAccess(s.ctx, fetched.Previews[0].Files()[0], s.author)
		if isDeleted := protocol.HasCode(err, protocol.CodeNotFound); isDeleted != (age > 2*day) {
			t.Errorf("after %d days: %v", age/day, err)
		}
	}
}
