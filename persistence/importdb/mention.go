package importdb

import (
	"cmp"
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// selectDeletedImportedUsers returns those of the users $1 whom an import has stored, and who were deleted since.
var selectDeletedImportedUsers = query(`
	SELECT r.id FROM import_row r WHERE r.kind = 'app_user' AND r.id = ANY ($1) AND NOT EXISTS (SELECT FROM app_user u WHERE u.id = r.id)`)

// removeDeletedNames removes users who were deleted here from the mentions in imported messages. Otherwise a newer export
// would bring their names back.
func removeDeletedNames(ctx context.Context, tx pgx.Tx, messages []*Message) error {
	var mentioned []protocol.AnyID
	for _, m := range messages {
		for _, s := range m.Spans {
			mentioned = appendIfSet(mentioned, s.UserID)
		}
	}
	if len(mentioned) == 0 {
		return nil
	}
	ids, err := persistence.Collect(ctx, tx, pgx.RowTo[protocol.UserID], selectDeletedImportedUsers, mentioned)
	deleted := setOf(ids)
	for _, m := range messages {
		for i := range m.Spans {
			if s := &m.Spans[i]; s.Type == protocol.SpanUser && s.UserID != nil && deleted[*s.UserID] {
				s.Text, s.UserID = new(protocol.DeletedUserMention), nil
				m.SearchText = protocol.SearchText(m.Spans)
				m.recordChange("it mentions a user who was deleted here: the name is removed")
			}
		}
	}
	return err
}

// hideChannelNames removes the names of hidden channels from mentions. A source does that too, but doesn't know what is hidden here.
func hideChannelNames(ctx context.Context, tx pgx.Tx, messages []*Message) error {
	channelOf := func(s *protocol.Span) *protocol.AnyID { return cmp.Or((*protocol.AnyID)(s.ChannelID), s.CommunityID) }
	var mentioned []protocol.AnyID
	for _, m := range messages {
		for i := range m.Spans {
			mentioned = appendIfSet(mentioned, channelOf(&m.Spans[i]))
		}
	}
	if len(mentioned) == 0 {
		return nil
	}
	ids, err := persistence.HiddenChannelsIn(ctx, tx, mentioned)
	hidden := setOf(ids)
	for _, m := range messages {
		for i := range m.Spans {
			if id := channelOf(&m.Spans[i]); id != nil && hidden[*id] && !m.Spans[i].IsText() {
				m.Spans[i].Text = new(protocol.PrivateChannelMention)
				m.SearchText = protocol.SearchText(m.Spans)
			}
		}
	}
	return err
}

// ReasonErased is why the messages of ErasedAuthors are left out.
const ReasonErased = "its author has had their messages erased here"

var selectErasedAuthors = query(`SELECT id FROM import_row WHERE kind = '` + persistence.ErasedAuthor + `'`)

// ErasedAuthors returns the imported users who were deleted here with their messages.
func (i *Import) ErasedAuthors(ctx context.Context) (map[protocol.UserID]bool, error) {
	ids, err := persistence.Collect(ctx, i.conn, pgx.RowTo[protocol.UserID], selectErasedAuthors)
	return setOf(ids), persistence.TranslateError(err, "read erased authors")
}
