package discordapi

import (
	"errors"
	"fmt"
	"strings"

	"github.com/rookery-chat/rookery/httpapi/ratelimit"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/discord/translate"
)

// These routes have the token of an interaction in place of the bot's. All but the callback share their paths with webhooks.

func init() {
	register(route{method: "POST", path: "/interactions/{interaction}/{token}/callback", handle: answerInteraction, public: true})
}

// byToken returns the handler of a path that interactions share with webhooks.
func byToken(ofInteraction, ofWebhook func(*request) (any, error)) func(*request) (any, error) {
	return func(r *request) (any, error) {
		if strings.HasPrefix(r.params["token"], protocol.InteractionTokenPrefix) {
			return ofInteraction(r)
		}
		return ofWebhook(r)
	}
}

// interaction is what the token of a request stands for.
type interaction struct {
	*request
	protocol.InteractionOrigin
	in translate.Conversation
}

// interaction makes the bot of {token} the caller. It returns errUnknown for a token that is wrong or has expired.
func (r *request) interaction(errUnknown error) (*interaction, error) {
	origin, err := r.api.cfg.AuthenticateInteraction(r.Ctx, r.params["token"])
	if errors.Is(err, protocol.ErrInteractionNotFound) {
		if err := r.limitFrom("interactions", ratelimit.SourceOf(r.Caller)); err != nil {
			return nil, err
		}
		return nil, errUnknown
	} else if err != nil {
		return nil, err
	}
	r.actAs(protocol.Caller{UserID: origin.Bot, Bot: true})
	// As on Discord, answers don't count toward the bot's limits: its users' limits bound the number of interactions.
	if err := r.limit(origin.ID.String()); err != nil {
		return nil, err
	}
	r.place = origin.In
	in, err := r.ConversationOf(origin.In, origin.Parent)
	return &interaction{r, origin, in}, err
}

func answerInteraction(r *request) (any, error) {
	i, err := r.interaction(discord.ErrUnknownInteraction)
	if err != nil {
		return nil, err
	}
	var callback discord.Callback
	if err := r.read(&callback); err != nil {
		return nil, err
	}
	fields, err := i.answerFields(&callback)
	if err != nil {
		return nil, err
	}
	result, err := translate.Do[protocol.AnswerResult](r.View, protocol.InteractionAnswer, fields)
	if err != nil || !r.queryBool("with_response") {
		return nil, err
	}
	var response discord.CallbackResponse
	response.Interaction.ID, response.Interaction.Type = translate.InteractionID(i.ID), translate.InteractionType(i.Type)
	response.Resource.Type = callback.Type
	if result.Message == nil {
		return response, nil
	}
	message, err := r.Message(*result.Message)
	response.Resource.Message, response.Interaction.MessageID = &message, message.ID
	response.Interaction.IsLoading, response.Interaction.IsEphemeral = result.Message.Extra.IsThinking(), result.Message.IsPrivateAnswer()
	return response, err
}

func isEphemeral(req *discord.MessageRequest) bool {
	return req.Flags.OrZero()&discord.FlagEphemeral != 0
}

func (i *interaction) answerFields(callback *discord.Callback) (fields translate.Fields, err error) {
	answerType, req := translate.AnswerTypeOf(callback), &callback.Data.MessageRequest
	fields = translate.Fields{"id": i.ID, "type": answerType, "private": isEphemeral(req)}
	switch answerType {
	case "":
		err = discord.Unsupported(fmt.Sprintf("callbacks of the type %d", callback.Type))
	case protocol.AnswerMessage:
		fields["content"], err = i.SendFields(i.in, req, i.files)
	case protocol.AnswerUpdate:
		var old protocol.Message // the operation says why if there is none
		if old, err = i.readAnswer(protocol.OriginalAnswer); err == nil || translate.IsRefusal(err) {
			fields["content"], err = i.EditFields(i.in, &old, req, i.files)
		}
	case protocol.AnswerChoices:
		fields["choices"] = translate.ChoicesOf(callback.Data.Choices)
	case protocol.AnswerModal:
		fields["modal"], err = i.ModalOf(callback)
	}
	return fields, err
}

func createFollowUp(r *request) (any, error) {
	i, err := r.interaction(discord.ErrUnknownWebhook)
	if err != nil {
		return nil, err
	}
	var req discord.MessageRequest
	if err := r.read(&req); err != nil {
		return nil, err
	}
	content, err := r.SendFields(i.in, &req, r.files)
	if err != nil {
		return nil, err
	}
	m, err := translate.Do[protocol.Message](r.View, protocol.InteractionFollowUp, translate.Fields{"id": i.ID, "private": isEphemeral(&req), "content": content})
	if errors.Is(err, protocol.ErrInteractionNotFound) { // it has no first answer
		return nil, discord.ErrUnknownWebhook
	} else if err != nil {
		return nil, err
	}
	return r.Message(m)
}

func (i *interaction) readAnswer(messageID string) (protocol.Message, error) {
	return translate.Do[protocol.Message](i.View, protocol.InteractionGetAnswer, translate.Fields{"id": i.ID, "messageId": messageID})
}

// answer reads {message}, which may be @original.
func (r *request) answer() (i *interaction, m protocol.Message, err error) {
	if i, err = r.interaction(discord.ErrUnknownWebhook); err != nil {
		return nil, m, err
	}
	if r.params["message"] == "@original" {
		m, err = i.readAnswer(protocol.OriginalAnswer)
		return i, m, err
	}
	id, err := r.snowflake("message")
	if err != nil {
		return nil, m, err
	}
	for _, private := range i.PrivateAnswers {
		if translate.PrivateAnswerID(private) == id {
			m, err = i.readAnswer(private.String())
			return i, m, err
		}
	}
	if m, err = r.FindMessage(i.in, id); err == nil {
		m, err = i.readAnswer(m.ID.String()) // refuses a message that is no answer to this interaction
	}
	return i, m, err
}

func getAnswer(r *request) (any, error) {
	_, m, err := r.answer()
	if err != nil {
		return nil, err
	}
	return r.Message(m)
}

func editAnswer(r *request) (any, error) {
	i, old, err := r.answer()
	if err != nil {
		return nil, err
	}
	var req discord.MessageRequest
	if err := r.read(&req); err != nil {
		return nil, err
	}
	content, err := r.EditFields(i.in, &old, &req, r.files)
	if err != nil {
		return nil, err
	}
	m, err := translate.Do[protocol.Message](r.View, protocol.InteractionEditAnswer, translate.Fields{"id": i.ID, "messageId": old.ID, "content": content})
	if err != nil {
		return nil, err
	}
	return r.Message(m)
}

func deleteAnswer(r *request) (any, error) {
	i, m, err := r.answer()
	if err != nil {
		return nil, err
	}
	return nil, do(r, protocol.InteractionDeleteAnswer, translate.Fields{"id": i.ID, "messageId": m.ID})
}
