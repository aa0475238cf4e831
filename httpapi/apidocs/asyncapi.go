package apidocs

import (
	"cmp"
	"encoding/json"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/httpapi/apidocs/description"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/rookeryws"
)

// aboutSocket is the description of the native websocket.
const aboutSocket = "Connect to `/ws` with the subprotocol `" + rookeryws.Subprotocol + "`, send `hello`, and wait for `ready`. " +
	"A request names an operation in `op` and has its fields in `d`. The reply repeats the request's `id`, and has either `ok` or `err`. " +
	"An event has its name in `ev` and its content in `d`. " +
	"With `" + rookeryws.SubprotocolV2 + "`, the same frames are compressed and their lists shortened (dittos), " +
	"as the manual's page “The native WebSocket protocol” explains. The TypeScript package `rookery-client` handles that. " +
	"Later releases may add fields, events and values of enums."

// The tags of what belongs to no group of the REST API.
const (
	connectionTag = "Connection"
	eventsTag     = "Events"
)

// eventPrefix begins the ids of what the server sends by itself, because an event may have the name of an operation.
const eventPrefix = "on."

// socketDocument is an AsyncAPI document under construction.
type socketDocument struct {
	schemas    *schemas
	channels   object // by id
	operations object // by id
}

// answerContent is the message in a bot's answer to an interaction. OpenAPI has published it as any object.
type answerContent struct {
	Spans       []protocol.SpanInput  `json:"spans"`
	Attachments []protocol.FileID     `json:"attachments"`
	Rich        *protocol.RichContent `json:"rich"`
	Silent      bool                  `json:"silent"`
}

// AsyncAPI returns the AsyncAPI 3 document of the native websocket. It fails if a type cannot be described.
func AsyncAPI(cfg Config) ([]byte, error) {
	d := &socketDocument{channels: object{}, operations: object{}}
	d.schemas = newSchemas(d.schemaName)
	d.schemas.wrapsRefs = true
	content := reflect.TypeFor[answerContent]()
	d.schemas.fieldTypes = map[string]reflect.Type{
		"AnswerInteraction.Content": content, "EditAnswer.Content": content, "FollowUp.Content": content,
	}
	operations := slices.DeleteFunc(slices.Clone(cfg.Operations), func(op *protocol.Operation) bool { return op.RESTOnly })

	// Replies and events come first: see schemaName.
	d.addSession()
	payloads := protocol.EventPayloads()
	payloads[protocol.EventPeerReadUpdated.Name] = reflect.TypeFor[either[protocol.ReadReceiptUpdated, protocol.PeerReadUpdated]]()
	for _, name := range slices.Sorted(maps.Keys(payloads)) {
		d.addEvent(name, payloads[name])
	}
	replies := make([]object, len(operations))
	for i, op := range operations {
		replies[i] = d.result(socketReplyType(op))
	}
	errorReply := replyMessage("err", d.schemas.of(reflect.TypeFor[replyError](), inReply))
	for i, op := range operations {
		text := strings.TrimSpace(explain(op, cfg.SocketLimits(op.Rate)) + " " + socketDifferences[op.Name])
		about := object{"summary": summaryOf(op), "description": text, "tags": tags(tagOf(operationID(op.Name)))}
		d.addRequest(op.Name, about, d.requestFrame(op.Name, op.Request(), inRequest), replies[i])
	}
	if d.schemas.err != nil {
		return nil, d.schemas.err
	}
	return json.Marshal(object{
		"asyncapi": "3.0.0", "defaultContentType": jsonType,
		"info": object{"title": "Rookery", "version": cfg.Version, "description": aboutSocket},
		"servers": object{"rookery": object{
			"host": "{host}", "protocol": "wss",
			"variables": object{"host": object{"description": "The address of your server.", "default": "chat.example.com"}},
		}},
		"channels": d.channels, "operations": d.operations,
		"components": object{
			"schemas": d.schemas.components, "messages": object{"error": errorReply},
			"correlationIds": object{"id": object{"location": "$message.payload#/id"}},
			"channelBindings": object{"socket": object{"ws": object{"method": "GET", "headers": objectWith(object{
				"Sec-WebSocket-Protocol": object{"type": "string", "enum": []string{rookeryws.SubprotocolV2, rookeryws.Subprotocol}},
			})}}},
		},
	})
}

// schemaName returns the name that a type has in Go and TypeScript. If replies or events have the type too, its form in
// requests ends with "Input".
func (d *socketDocument) schemaName(t reflect.Type, dir direction) string {
	name := typeName(t)
	name = strings.ToUpper(name[:1]) + name[1:]
	if dir == inRequest && d.schemas.isBuilt[form{t, inReply}] {
		name += "Input"
	}
	return name
}

// socketReplyType returns the type of ok.
func socketReplyType(op *protocol.Operation) reflect.Type {
	switch op.Name {
	case protocol.MessageSend.Name, protocol.DirectSend.Name, protocol.ThreadReply.Name:
		return reflect.TypeFor[protocol.Sent]()
	}
	return op.ResponseType()
}

// result returns the schema of ok.
func (d *socketDocument) result(t reflect.Type) object {
	if t == reflect.TypeFor[protocol.None]() {
		return object{"type": "null"}
	}
	if t.Kind() == reflect.Pointer {
		return orNull(d.schemas.of(t, inReply))
	}
	return d.schemas.of(t, inReply)
}

func reference(to string) object { return object{"$ref": "#/" + to} }

func tags(name string) []object { return []object{{"name": name}} }

func constant(text string) object { return object{"type": "string", "const": text} }

func integer(minimum int, text string) object {
	return object{"type": "integer", "minimum": minimum, "description": text}
}

// requestFrame returns the schema of a request whose d has the given type.
func (d *socketDocument) requestFrame(name string, content reflect.Type, dir direction) object {
	id := integer(1, "Chosen by the client. A request without it gets no reply.")
	id["maximum"] = int64(1<<53 - 1)
	properties := object{"op": constant(name), "id": id, "d": d.schemas.of(content, dir)}
	if slices.ContainsFunc(fieldsOf(content), func(f field) bool { return f.isRequired(dir) }) {
		return objectWith(properties, "op", "d")
	}
	return objectWith(properties, "op")
}

// replyMessage describes a reply that has a value under the key "ok" or "err".
func replyMessage(key string, value object) object {
	return object{
		"payload":       objectWith(object{"id": integer(1, "That of the request."), key: value}, "id", key),
		"correlationId": reference("components/correlationIds/id"),
	}
}

// add adds an operation with its channel, and returns a reference to the channel. action is what the server does with the
// message that has the operation's id.
func (d *socketDocument) add(id, action string, operation, messages object) (channel object) {
	d.channels[id] = object{"address": "/ws", "messages": messages, "bindings": reference("components/channelBindings/socket")}
	operation["action"] = action
	operation["channel"] = reference("channels/" + id)
	operation["messages"] = []object{reference("channels/" + id + "/messages/" + id)}
	d.operations[id] = operation
	return reference("channels/" + id)
}

// addRequest adds an operation whose reply has either a result or an error.
func (d *socketDocument) addRequest(name string, operation, frame, result object) {
	channel := d.add(name, "receive", operation, object{
		name:         object{"payload": frame, "correlationId": reference("components/correlationIds/id")},
		name + ".ok": replyMessage("ok", result),
		"error":      reference("components/messages/error"),
	})
	messages := "channels/" + name + "/messages/"
	operation["reply"] = object{"channel": channel, "messages": []object{reference(messages + name + ".ok"), reference(messages + "error")}}
}

// addOneWay adds a frame that has no reply with an id.
func (d *socketDocument) addOneWay(action, name, tag, text string, frame object) {
	id := name
	if action == "send" {
		id = eventPrefix + name
	}
	operation := aboutFrame(tag, cmp.Or(text, name))
	operation["title"] = name
	d.add(id, action, operation, object{id: object{"payload": frame}})
}

func aboutFrame(tag, text string) object {
	return object{"summary": firstSentence(text), "description": text, "tags": tags(tag)}
}

// windowEvents have no number, and are not repeated when a session resumes.
var windowEvents = []string{protocol.EventMemberWindow.Name, protocol.EventPresenceWindow.Name, protocol.EventPresenceCount.Name}

func (d *socketDocument) addEvent(name string, payload reflect.Type) {
	properties := object{"ev": constant(name), "d": d.schemas.of(payload, inReply)}
	required := []string{"ev", "d"}
	if !slices.Contains(windowEvents, name) {
		for key, schema := range envelope {
			d.schemas.components[schema.name] = schema.object
			properties[key] = object{"$ref": componentPrefix + schema.name}
		}
		required = append(required, "n")
	}
	d.addOneWay("send", name, eventsTag, description.Event(name), objectWith(properties, required...))
}

// envelope has the fields with which a client notices missing events.
var envelope = map[string]struct {
	name   string
	object object
}{
	"n": {"EventNumber", integer(1, "The number of the event in this session. It has no gaps.")},
	"ch": {"EventStream", object{
		"type": "string", "pattern": "^(channel|dm):", "description": "The stream: the channel or group that the event belongs to.",
	}},
	"ep":  {"EventEpoch", integer(0, "The epoch of `seq` and `rev`. It grows with each new owner of the stream.")},
	"seq": {"EventSeq", integer(0, "Counts the messages and thread replies of the stream.")},
	"rev": {"EventRev", integer(1, "Counts the changes of the stream's messages within an epoch.")},
}

// Parts of socketDifferences.
const (
	arrivesAsEvent = "The message itself arrives as an event."
	noCookies      = "A socket has no cookies, so refresh tokens are in the request and the reply. The socket keeps its user and login."
	mayClose       = "The socket may close with 4004 before the reply."
	currentLogin   = "The current login is the one whose token was in `hello`."
	ownCallServer  = "`url` is absent when calls go through this server."
)

// socketDifferences says how some operations differ from their REST routes.
var socketDifferences = map[string]string{
	"message.send": arrivesAsEvent, "dm.send": arrivesAsEvent, "thread.reply": arrivesAsEvent,
	"session.login": noCookies, "session.secondFactor": noCookies, "session.passkey": noCookies, "session.refresh": noCookies,
	"session.logout": mayClose, "account.delete": mayClose, "account.erase": mayClose,
	"session.list": currentLogin, "session.revokeOthers": currentLogin,
	"voice.token": ownCallServer, "voice.tokenGroup": ownCallServer, "voice.info": ownCallServer,
	"account.password":  "The reply has the tokens of a new login. After it, the socket closes with 4003.",
	"account.resetLink": "`url` is a path: add the address of the server.",
	"presence.bulk":     "The reply includes the caller, who is online because this socket is open, unless invisible.",
}
