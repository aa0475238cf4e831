package community

import (
	"context"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

var errOwnNote = protocol.BadRequest(protocol.ReasonTargetIsSelf, "Cannot write a note about yourself")

func (s *State) addMemberNote(t turn.Turn, req protocol.CreateMemberNote) (turn.Outcome, error) {
	if req.UserID == t.Caller.UserID {
		return turn.Outcome{}, errOwnNote
	}
	t.Audit.SetUser(protocol.UserID{}) // the user could find the entry in the log or in their export
	note := protocol.MemberNote{ID: req.ID, AuthorID: t.Caller.UserID.Ptr(), Text: req.Text, CreatedAt: t.Now}
	return turn.Await(func(ctx context.Context) error {
		return s.db.AddMemberNote(ctx, t.Lease, s.id, req.UserID, note)
	}, turn.ReplyWith(&note))
}

func (s *State) deleteMemberNote(t turn.Turn, req protocol.DeleteMemberNote) (turn.Outcome, error) {
	isManager := s.callerActions(t.Caller).Has(protocol.ActionUpdateCommunity)
	return turn.Await(func(ctx context.Context) error {
		return s.db.DeleteMemberNote(ctx, t.Lease, s.trashItemFor(ctx, t, protocol.TrashedNote, req.NoteID), isManager)
	}, turn.ReplyWith(nil))
}
