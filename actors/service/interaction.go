package service

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// This file has the user's side of interactions, and interaction_answer.go the bot's.

func init() {
	afterActor(protocol.CommandUse, (*Service).useCommand)
	afterActor(protocol.CommandComplete, (*Service).completeCommand)
	afterActor(protocol.ComponentUse, (*Service).useComponent)
	afterActor(protocol.ModalSubmit, (*Service).submitModal)
}

const defaultLocale = "en-US"

var (
	errBotOffline    = protocol.Conflict(protocol.ReasonBotOffline, "The bot is offline")
	errNoComponent   = protocol.NotFound(protocol.ReasonComponentNotFound, "This button or menu can't be used anymore")
	errNoSuchMessage = protocol.NotFound(protocol.ReasonMessageNotFound, "Message not found")
	errOutsidePost   = protocol.BadRequest(protocol.ReasonMessageTargetInvalid, "In a forum, commands can only be used inside a post")
	errNoFocus       = protocol.Invalid([]protocol.FieldError{{Field: "focused", Rule: "isNotEmpty", Message: "focused should not be empty"}})
)

// newInteraction is an interaction whose values are checked, except for its references.
type newInteraction struct {
	user       protocol.Caller
	grant      *protocol.InteractionGrant
	event      protocol.Interaction
	stored     persistence.InteractionContext
	references []protocol.Reference
	errNoBot   error // for the case that the bot can't read the conversation
}

func (s *Service) useCommand(c command[protocol.UseCommand], grant *protocol.InteractionGrant) (*protocol.InteractionStarted, error) {
	req := c.Req
	req.Focused = ""
	return s.startCommand(c, c.Caller, grant, &req)
}

func (s *Service) completeCommand(c command[protocol.CompleteCommand], grant *protocol.InteractionGrant) (*protocol.InteractionStarted, error) {
	if c.Req.Focused == "" {
		return nil, errNoFocus
	}
	return s.startCommand(c, c.Caller, grant, new(protocol.UseCommand(c.Req)))
}

func (s *Service) startCommand(
	ctx context.Context, user protocol.Caller, grant *protocol.InteractionGrant, req *protocol.UseCommand,
) (*protocol.InteractionStarted, error) {
	if grant.IsForum && req.ParentMessageID == nil {
		return nil, errOutsidePost
	}
	commands, err := s.usableCommands(ctx, user, grant, req.CommandID)
	if err != nil {
		return nil, err
	}
	found := indexOfID(commands, req.CommandID)
	if found < 0 {
		return nil, protocol.ErrCommandNotFound
	}
	used, references, err := commands[found].Use(req)
	if err != nil {
		return nil, err
	}
	n := newInteraction{
		user: user, grant: grant, references: references, errNoBot: protocol.ErrCommandNotFound,
		event: protocol.Interaction{Type: protocol.InteractionCommand, BotID: commands[found].BotID, Locale: req.Locale, Command: used},
		stored: persistence.InteractionContext{
			Source: protocol.InteractionSource{Command: strings.Join(append([]string{used.Name}, used.Subcommand...), " "), CommandType: used.Type},
			Parent: protocol.ValueOr(req.ParentMessageID, protocol.MessageID{}), Nonce: req.Nonce,
		},
	}
	if i := slices.IndexFunc(used.Options, func(o protocol.OptionValue) bool { return o.Name == used.Focused }); i >= 0 {
		n.event.Type, n.stored.FocusedType = protocol.InteractionAutocomplete, used.Options[i].Type
	}
	if used.Type == protocol.CommandMessage {
		if n.event.Message, err = s.messageIn(ctx, user, grant.In, protocol.MessageID(*used.TargetID)); err != nil {
			return nil, err
		}
	}
	return s.startInteraction(ctx, &n)
}

func (s *Service) useComponent(c command[protocol.UseComponent], grant *protocol.InteractionGrant) (*protocol.InteractionStarted, error) {
	m, err := s.shownMessage(c, c.Caller, grant.In, c.Req.MessageID)
	if err != nil {
		return nil, err
	}
	extra := protocol.ValueOr(m.Extra, protocol.MessageExtra{})
	bot, component := cmp.Or(m.AuthorID, extra.WebhookBotID), protocol.FindComponent(extra.Components, c.Req.CustomID)
	if bot == nil || component == nil || component.Disabled {
		return nil, errNoComponent
	}
	values, references, err := component.Use(c.Req.Values)
	if err != nil {
		return nil, err
	}
	thread := protocol.ValueOr(m.ParentMessageID, protocol.MessageID{})
	if thread.IsZero() && grant.IsForum { // the first message of a post
		thread = m.ID
	}
	return s.startInteraction(c, &newInteraction{
		user: c.Caller, grant: grant, references: references, errNoBot: errNoComponent,
		event: protocol.Interaction{
			Type: protocol.InteractionComponent, BotID: *bot, Locale: c.Req.Locale, Message: m, Component: component, Values: values,
		},
		stored: persistence.InteractionContext{
			Parent: thread, Nonce: c.Req.Nonce,
			Message: persistence.StoredAnswer{ID: m.ID, IsPrivate: m.IsPrivateAnswer()},
		},
	})
}

func (s *Service) submitModal(c command[protocol.SubmitModal], grant *protocol.InteractionGrant) (*protocol.InteractionStarted, error) {
	opener, err := s.cfg.DB.Interaction(c, c.Req.InteractionID)
	if err != nil {
		return nil, err
	}
	if opener.Source.UserID != c.Caller.UserID || opener.In != grant.In || opener.Modal == nil {
		return nil, protocol.ErrInteractionNotFound
	}
	fields, references, err := opener.Modal.Submit(c.Req.Fields)
	if err != nil {
		return nil, err
	}
	n := newInteraction{
		user: c.Caller, grant: grant, references: references, errNoBot: protocol.ErrInteractionNotFound,
		event:  protocol.Interaction{Type: protocol.InteractionModal, BotID: opener.Bot, Locale: c.Req.Locale, Modal: opener.Modal, Fields: fields},
		stored: persistence.InteractionContext{Source: opener.Source, Parent: opener.Parent, Nonce: c.Req.Nonce, Opener: opener.Source.ID},
	}
	if !opener.Message.ID.IsZero() {
		// The user's input still counts if the message was deleted while the modal was open.
		if n.event.Message, err = s.shownMessage(c, c.Caller, grant.In, opener.Message.ID); err == nil {
			n.stored.Message = opener.Message
		} else if !protocol.HasCode(err, protocol.CodeNotFound) {
			return nil, err
		}
	}
	return s.startInteraction(c, &n)
}

// startInteraction completes an interaction, stores it and sends it to its bot.
func (s *Service) startInteraction(ctx context.Context, n *newInteraction) (*protocol.InteractionStarted, error) {
	event, in := &n.event, n.grant.In
	botGrant, err := s.grantOfBot(ctx, event.BotID, in)
	if protocol.HasCode(err, protocol.CodeForbidden) {
		return nil, n.errNoBot
	} else if err != nil {
		return nil, err
	}
	if err := s.resolve(ctx, n); err != nil {
		return nil, err
	}
	users, err := s.cfg.DB.Authors(ctx, []protocol.UserID{n.user.UserID})
	if err != nil {
		return nil, err
	} else if len(users) == 0 {
		return nil, protocol.ErrUnauthorized
	}
	event.ID, event.Token, event.User = protocol.NewID[protocol.AnyID](), protocol.InteractionTokenPrefix+rand.Text()+rand.Text(), users[0]
	event.CommunityID, event.ChannelID, event.DirectMessageGroupID = n.grant.Community.Ptr(), in.Channel.Ptr(), in.Group.Ptr()
	event.ParentMessageID, event.UserActions, event.UserLacksFactor = n.stored.Parent.Ptr(), n.grant.Actions, n.user.LacksFactor
	if event.BotLacksFactor, err = s.cfg.DB.LacksFactor(ctx, event.BotID); err != nil {
		return nil, err
	}
	event.BotActions = protocol.Caller{LacksFactor: event.BotLacksFactor}.Usable(botGrant.Actions)
	if !protocol.IsLocale(event.Locale) {
		event.Locale = defaultLocale
	}
	if event.Message != nil {
		event.MessageSeq = event.Message.Seq
	}
	n.stored.In, n.stored.Source.ID, n.stored.Source.Type, n.stored.Source.UserID = in, event.ID, event.Type, n.user.UserID
	if err := s.cfg.DB.StoreInteraction(ctx, event, &n.stored); err != nil {
		return nil, err
	}
	isConnected, err := s.publish(ctx, event.BotID, &protocol.PublishEvent{Event: protocol.EventInteractionCreated.With(*event)})
	if err == nil && !isConnected {
		err = errBotOffline
	}
	return &protocol.InteractionStarted{ID: event.ID}, err
}

// resolve checks the references of an interaction, and adds what they name to its event.
func (s *Service) resolve(ctx context.Context, n *newInteraction) (err error) {
	hasFile := slices.ContainsFunc(n.references, func(r protocol.Reference) bool { return r.Type == protocol.OptionAttachment })
	if hasFile && n.grant.In.Kind() == protocol.KindChannel && !n.grant.Actions.Has(protocol.ActionAttachFiles) {
		return rules.ErrAttach
	}
	if n.event.Resolved, err = s.cfg.DB.Resolve(ctx, n.user, n.grant.Community, n.references); err != nil {
		return err
	}
	for _, r := range n.references {
		if !rules.IsResolved(r, &n.event.Resolved) {
			return r.ErrUnknown()
		}
	}
	return nil
}

// grantOfBot returns what a bot may do in a conversation, or protocol.ErrForbidden if it can't read it.
func (s *Service) grantOfBot(ctx context.Context, bot protocol.UserID, in protocol.Place) (*protocol.InteractionGrant, error) {
	body, err := json.Marshal(protocol.ListCommands{ChannelID: in.Channel.Ptr(), DirectMessageGroupID: in.Group.Ptr()})
	if err != nil {
		return nil, err
	}
	caller := protocol.Caller{UserID: bot, Bot: true}
	return cluster.ReplyAs[protocol.InteractionGrant](s.dispatcher.Authorize(ctx, &protocol.CommandList.Operation, caller, protocol.Input{Body: body}))
}

// shownMessage returns a private answer to the user, or a message, of a conversation that the user may read.
func (s *Service) shownMessage(ctx context.Context, user protocol.Caller, in protocol.Place, id protocol.MessageID) (*protocol.Message, error) {
	if m, err := s.cfg.DB.PrivateAnswer(ctx, id, user.UserID); err != nil || m != nil && m.Place() == in {
		return m, err
	}
	return s.messageIn(ctx, user, in, id)
}

// messageIn returns a message of a conversation that the caller may read. A message of another one counts as missing.
func (s *Service) messageIn(ctx context.Context, caller protocol.Caller, in protocol.Place, id protocol.MessageID) (*protocol.Message, error) {
	m, err := cluster.ReplyAs[protocol.Message](s.dispatcher.Do(ctx, &protocol.MessageGet.Operation, caller, messageInput(id, nil)))
	if protocol.HasCode(err, protocol.CodeForbidden) || err == nil && m.Place() != in {
		return nil, errNoSuchMessage
	}
	return m, err
}

func messageInput(id protocol.MessageID, body json.RawMessage) protocol.Input {
	return protocol.Input{Path: map[string]string{"id": id.String()}, Body: body}
}

// publish has a user's actor publish an event, and reports whether the user is connected.
func (s *Service) publish(ctx context.Context, user protocol.UserID, m *protocol.PublishEvent) (isConnected bool, err error) {
	published, err := cluster.ReplyAs[protocol.EventPublished](s.cfg.Cluster.Ask(ctx, string(protocol.KindUser), user.String(), m))
	return err == nil && published.IsConnected, err
}
