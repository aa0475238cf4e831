package service

import (
	"context"
	"encoding/json"
	"slices"

	"github.com/rookery-chat/rookery/actors/dispatch/validate"
	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// A private answer takes the same requests as a message, but no conversation ever sees it. So nothing that lists,
// searches, counts or exports messages can reveal it.

func init() {
	afterActor(protocol.PrivateAnswerList, (*Service).listPrivateAnswers)
	atEdge(protocol.PrivateAnswerDismiss, (*Service).dismissPrivateAnswer)
}

var (
	sendDecoder = validate.NewDecoder(&protocol.MessageSend.Operation)
	editDecoder = validate.NewDecoder(&protocol.MessageEdit.Operation)

	errNoAnswerFile = protocol.BadRequest(protocol.ReasonAttachmentNotFound, "Attachment not found")
)

func (s *Service) listPrivateAnswers(c command[protocol.ListPrivateAnswers], grant *protocol.InteractionGrant) ([]protocol.Message, error) {
	return s.cfg.DB.PrivateAnswers(c, c.Caller.UserID, grant.In)
}

// dismissPrivateAnswer also succeeds if the answer has expired, because clients still show it then.
func (s *Service) dismissPrivateAnswer(c command[protocol.DismissPrivateAnswer]) (protocol.None, error) {
	return protocol.None{}, s.deletePrivateAnswer(c, c.Req.ID, c.Caller.UserID)
}

func (s *Service) deletePrivateAnswer(ctx context.Context, id protocol.MessageID, user protocol.UserID) error {
	m, err := s.cfg.DB.DeletePrivateAnswer(ctx, id, user)
	if err != nil || m == nil {
		return err
	}
	deleted := protocol.MessageDeleted{MessageID: id, ChannelID: m.ChannelID, DirectMessageGroupID: m.DirectMessageGroupID}
	_, err = s.publish(ctx, user, &protocol.PublishEvent{Event: protocol.EventPrivateAnswerDeleted.With(deleted)})
	return err
}

func (a *answering) sendPrivately(ctx context.Context, body json.RawMessage) (*protocol.Message, error) {
	decoded := sendDecoder.Decode(a.bot, protocol.Input{Body: body})
	if decoded.Invalid != nil {
		return nil, decoded.Invalid
	}
	req := &decoded.Command.(*protocol.Command[protocol.SendMessage]).Req
	if len(req.StickerIDs) > 0 {
		return nil, protocol.ErrStickerNotUsable
	}
	a.bot.Answers.Private = true
	m := &protocol.Message{
		ID: req.ID, ChannelID: req.ChannelID, DirectMessageGroupID: req.DirectMessageGroupID, ParentMessageID: a.Parent.Ptr(),
		AuthorID: &a.Bot, SentAt: protocol.InstantOf(req.ID.Time()), PendingAttachments: new(0),
		Reactions: []protocol.Reaction{}, Extra: rules.MarkedAsAnswer(nil, a.bot.Answers),
	}
	if err := a.setContent(ctx, m, &protocol.EditMessage{Spans: &req.Spans, Attachments: &req.Attachments, Rich: req.Rich}); err != nil {
		return nil, err
	}
	if err := a.cfg.DB.StorePrivateAnswer(ctx, m); err != nil {
		return nil, err
	}
	return m, a.publishPrivateAnswer(ctx, m)
}

func (a *answering) editPrivately(ctx context.Context, in protocol.Input) (*protocol.Message, error) {
	decoded := editDecoder.Decode(a.bot, in)
	if decoded.Invalid != nil {
		return nil, decoded.Invalid
	}
	req := &decoded.Command.(*protocol.Command[protocol.EditMessage]).Req
	m, err := a.cfg.DB.PrivateAnswer(ctx, req.ID, a.Source.UserID)
	if err != nil {
		return nil, err
	} else if m == nil {
		return nil, errNoSuchMessage
	}
	if wasThinking := rules.StopThinking(m); !wasThinking && !req.OnlySetsPreviews() {
		m.EditedAt = now().Ptr()
	}
	if err := a.setContent(ctx, m, req); err != nil {
		return nil, err
	}
	if exists, err := a.cfg.DB.UpdatePrivateAnswer(ctx, m); err != nil {
		return nil, err
	} else if !exists {
		return nil, errNoSuchMessage
	}
	return m, a.publishPrivateAnswer(ctx, m)
}

// setContent applies an edit to a private answer. It fails if the bot has lost the conversation, or was blocked.
func (a *answering) setContent(ctx context.Context, m *protocol.Message, req *protocol.EditMessage) error {
	grant, err := a.grantOfBot(ctx, a.Bot, a.In)
	if err != nil {
		return err
	} else if grant.CannotWrite {
		return protocol.ErrForbidden
	}
	var spans []protocol.Span // nil: the text stays
	if req.Spans != nil {
		if err := a.dispatcher.NameChannels(ctx, a.bot, a.In, *req.Spans); err != nil {
			return err
		}
		if spans, err = rules.NewSpans(m.ID, *req.Spans); err != nil {
			return err
		}
	}
	if req.Attachments != nil {
		if m.Attachments, err = a.attachments(ctx, *req.Attachments); err != nil {
			return err
		}
	}
	return rules.WithRich(m, spans, new(protocol.ValueOr(req.Rich, protocol.RichContent{})))
}

// attachments returns files that the bot has uploaded, without duplicates.
func (a *answering) attachments(ctx context.Context, ids []protocol.FileID) ([]protocol.Attachment, error) {
	list := []protocol.Attachment{}
	if len(ids) == 0 {
		return list, nil
	}
	files, err := a.cfg.DB.StoredFiles(ctx, ids, a.Bot)
	if err != nil {
		return nil, err
	}
	for _, id := range ids {
		i := slices.IndexFunc(files, func(f persistence.StoredFile) bool { return f.ID == id && f.Attachable })
		if i < 0 {
			return nil, errNoAnswerFile
		}
		if !slices.ContainsFunc(list, func(f protocol.Attachment) bool { return f.ID == id }) {
			list = append(list, files[i].Attachment)
		}
	}
	return list, nil
}

func (a *answering) publishPrivateAnswer(ctx context.Context, m *protocol.Message) error {
	event := protocol.EventPrivateAnswer.With(protocol.NewMessage{Message: m.AppendJSON(nil)})
	_, err := a.publish(ctx, a.Source.UserID, &protocol.PublishEvent{Event: event})
	return err
}
