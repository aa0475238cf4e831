package service

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/boundedjson"
)

func init() {
	atEdge(protocol.InteractionAnswer, (*Service).answerInteraction)
	atEdge(protocol.InteractionFollowUp, replyingWithMessage((*Service).followUp))
	atEdge(protocol.InteractionGetAnswer, replyingWithMessage((*Service).getAnswer))
	atEdge(protocol.InteractionEditAnswer, replyingWithMessage((*Service).editAnswer))
	atEdge(protocol.InteractionDeleteAnswer, (*Service).deleteAnswer)
}

var (
	errWrongAnswer      = protocol.BadRequest(protocol.ReasonValidationFailed, "This type of answer doesn't fit the interaction")
	errModalRequired    = protocol.Invalid([]protocol.FieldError{{Field: "modal", Rule: "isObject", Message: "modal must be an object"}})
	errTooManyFollowUps = protocol.BadRequest(protocol.ReasonBadRequest, fmt.Sprintf("An interaction can have at most %d follow-ups", protocol.MaxFollowUps))

	thinkingContent = json.RawMessage(`{"spans":[{"type":"PLAINTEXT","text":""}],"rich":{}}`)
)

// replyingWithMessage adapts a handler to an operation whose reply is a Message.
func replyingWithMessage[Req any](
	handle func(*Service, command[Req]) (*protocol.Message, error),
) func(*Service, command[Req]) (protocol.Message, error) {
	return func(s *Service, c command[Req]) (protocol.Message, error) {
		m, err := handle(s, c)
		return protocol.ValueOr(m, protocol.Message{}), err
	}
}

// answering is a bot's request about one of its interactions.
type answering struct {
	persistence.Interaction
	*Service
	bot protocol.Caller // with Answers, which lets it write wherever it can read
}

func (s *Service) beginAnswering(ctx context.Context, bot protocol.Caller, id protocol.AnyID) (*answering, error) {
	interaction, err := s.cfg.DB.Interaction(ctx, id)
	if err != nil {
		return nil, err
	}
	if interaction.Bot != bot.UserID {
		return nil, protocol.ErrInteractionNotFound
	}
	bot.Answers = new(interaction.Source)
	return &answering{interaction, s, bot}, nil
}

func (s *Service) answerInteraction(c command[protocol.AnswerInteraction]) (result protocol.AnswerResult, err error) {
	a, err := s.beginAnswering(c, c.Caller, c.Req.ID)
	if err != nil {
		return result, err
	}
	answered, err := a.claim(c, &c.Req)
	if err != nil {
		return result, err
	}
	if result.Message, err = a.createOriginal(c, &c.Req); err != nil {
		// After a failure that is no refusal, the message may exist, so the interaction stays answered.
		if refusal, isKnown := errors.AsType[*protocol.Error](err); isKnown && !refusal.Retryable() {
			return result, errors.Join(err, s.cfg.DB.ReleaseAnswer(c, c.Req.ID))
		}
		return result, err
	}
	if !a.Opener.IsZero() {
		if err := s.cfg.DB.CloseModal(c, a.Opener); err != nil {
			return result, err
		}
	}
	_, err = s.publish(c, a.Source.UserID, &protocol.PublishEvent{Event: protocol.EventInteractionAnswered.With(answered)})
	return result, err
}

// claim checks the first answer, and makes sure that there is no other. It returns the event for the user.
func (a *answering) claim(ctx context.Context, req *protocol.AnswerInteraction) (answered protocol.InteractionAnswered, err error) {
	answered = protocol.InteractionAnswered{ID: req.ID, Nonce: a.Nonce, BotID: a.Bot, Type: req.Type}
	switch {
	case a.Answer != "":
		err = protocol.ErrAlreadyAnswered
	case !rules.MayAnswerWith(req.Type, a.Source.Type, !a.Message.ID.IsZero()):
		err = errWrongAnswer
	case req.Type == protocol.AnswerChoices:
		answered.Choices, err = req.Choices, protocol.CheckChoices(req.Choices, a.FocusedType)
	case req.Type == protocol.AnswerModal && req.Modal == nil:
		err = errModalRequired
	case req.Type == protocol.AnswerModal:
		answered.Modal, err = req.Modal, req.Modal.Check()
	}
	if err != nil {
		return answered, err
	}
	if isFirst, err := a.cfg.DB.ClaimAnswer(ctx, req.ID, req.Type, answered.Modal); err != nil || isFirst {
		return answered, err
	}
	current, err := a.cfg.DB.Interaction(ctx, req.ID)
	switch {
	case err != nil:
		return answered, err
	case current.Answer == "":
		return answered, protocol.ErrInteractionNotFound // too late
	}
	return answered, protocol.ErrAlreadyAnswered
}

// createOriginal sends or edits the message of the first answer, if it has one.
func (a *answering) createOriginal(ctx context.Context, req *protocol.AnswerInteraction) (m *protocol.Message, err error) {
	original := a.Message
	switch req.Type {
	case protocol.AnswerChoices, protocol.AnswerModal:
		return nil, nil
	case protocol.AnswerUpdate:
		m, err = a.edit(ctx, original, req.Content)
	case protocol.AnswerMessage:
		m, err = a.send(ctx, req.Content, req.Private)
	case protocol.AnswerThinking:
		a.bot.Answers.Thinking = true
		m, err = a.send(ctx, thinkingContent, req.Private)
	}
	if err != nil {
		return nil, err
	}
	if m != nil {
		original = persistence.StoredAnswer{ID: m.ID, IsPrivate: m.IsPrivateAnswer()}
	}
	return m, a.cfg.DB.SetOriginalAnswer(ctx, req.ID, original, req.Type == protocol.AnswerThinking)
}

func (s *Service) followUp(c command[protocol.FollowUp]) (*protocol.Message, error) {
	a, err := s.beginAnswering(c, c.Caller, c.Req.ID)
	switch {
	case err != nil:
		return nil, err
	case a.Answer == "" || a.Answer == protocol.AnswerChoices:
		return nil, protocol.ErrInteractionNotFound
	case a.IsThinking:
		if m, err := a.edit(c, a.Original, c.Req.Content); !errors.Is(err, errNoSuchMessage) {
			return m, err
		}
	}
	if isAllowed, err := s.cfg.DB.CountFollowUp(c, c.Req.ID); err != nil {
		return nil, err
	} else if !isAllowed {
		return nil, errTooManyFollowUps
	}
	a.bot.Answers.FollowUp = true
	return a.send(c, c.Req.Content, c.Req.Private)
}

func (s *Service) getAnswer(c command[protocol.GetAnswer]) (*protocol.Message, error) {
	_, m, err := s.findAnswer(c, c.Caller, c.Req)
	return m, err
}

func (s *Service) editAnswer(c command[protocol.EditAnswer]) (*protocol.Message, error) {
	a, m, err := s.findAnswer(c, c.Caller, protocol.GetAnswer{ID: c.Req.ID, MessageID: c.Req.MessageID})
	if err != nil {
		return nil, err
	}
	return a.edit(c, persistence.StoredAnswer{ID: m.ID, IsPrivate: m.IsPrivateAnswer()}, c.Req.Content)
}

func (s *Service) deleteAnswer(c command[protocol.DeleteAnswer]) (protocol.None, error) {
	a, m, err := s.findAnswer(c, c.Caller, protocol.GetAnswer(c.Req))
	switch {
	case err != nil:
	case m.IsPrivateAnswer():
		err = s.deletePrivateAnswer(c, m.ID, a.Source.UserID)
	default:
		_, err = s.dispatcher.Do(c, &protocol.MessageDelete.Operation, a.bot, messageInput(m.ID, []byte(`{"keepReplies":true}`)))
	}
	return protocol.None{}, err
}

// findAnswer returns the original answer, or another answer to the same interaction.
func (s *Service) findAnswer(ctx context.Context, bot protocol.Caller, req protocol.GetAnswer) (*answering, *protocol.Message, error) {
	a, err := s.beginAnswering(ctx, bot, req.ID)
	if err != nil {
		return nil, nil, err
	}
	if a.Answer == "" {
		a.Original = a.Message // so that a bot can read what it is about to update
	}
	id := a.Original.ID
	if req.MessageID != protocol.OriginalAnswer {
		id, _ = protocol.ParseID[protocol.MessageID](req.MessageID) // zero if it is malformed
	}
	if id.IsZero() {
		return nil, nil, errNoSuchMessage
	}
	m, err := s.cfg.DB.PrivateAnswer(ctx, id, a.Source.UserID)
	if err == nil && m == nil {
		m, err = s.messageIn(ctx, a.bot, a.In, id)
	}
	if err != nil {
		return nil, nil, err
	}
	if isAnswer := m.Extra != nil && m.Extra.Interaction != nil && m.Extra.Interaction.ID == req.ID; !isAnswer && id != a.Original.ID {
		return nil, nil, errNoSuchMessage
	}
	return a, m, nil
}

// send sends a message with the body content to where the interaction happened, whatever content says about the place.
func (a *answering) send(ctx context.Context, content json.RawMessage, isPrivate bool) (*protocol.Message, error) {
	fields := map[string]any{}
	if len(content) > 0 {
		if err := boundedjson.Unmarshal(content, &fields); err != nil {
			return nil, protocol.BadRequest(protocol.ReasonValidationFailed, err.Error())
		}
	}
	fields["channelId"], fields["directMessageGroupId"], fields["parentMessageId"] = a.In.Channel.Ptr(), a.In.Group.Ptr(), a.Parent.Ptr()
	if fields["attachments"] == nil {
		fields["attachments"] = []protocol.FileID{}
	}
	if fields["rich"] == nil {
		fields["rich"] = struct{}{} // only messages with rich content get a fallback
	}
	body, err := json.Marshal(fields)
	if err != nil {
		return nil, err
	}
	op := &protocol.MessageSend.Operation
	if isPrivate {
		return a.sendPrivately(ctx, body)
	} else if !a.Parent.IsZero() {
		op = &protocol.ThreadReply.Operation
	}
	return cluster.ReplyAs[protocol.Message](a.dispatcher.Do(ctx, op, a.bot, protocol.Input{Body: body}))
}

func (a *answering) edit(ctx context.Context, answer persistence.StoredAnswer, content json.RawMessage) (m *protocol.Message, err error) {
	if in := messageInput(answer.ID, content); answer.IsPrivate {
		m, err = a.editPrivately(ctx, in)
	} else {
		m, err = cluster.ReplyAs[protocol.Message](a.dispatcher.Do(ctx, &protocol.MessageEdit.Operation, a.bot, in))
	}
	if a.IsThinking && answer == a.Original && (err == nil || errors.Is(err, errNoSuchMessage)) {
		if err := a.cfg.DB.SetOriginalAnswer(ctx, a.Source.ID, a.Original, false /* not thinking */); err != nil {
			return nil, err
		}
	}
	return m, err
}
