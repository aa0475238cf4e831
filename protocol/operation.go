package protocol

import (
	"cmp"
	"reflect"
	"slices"
	"strings"
)

// Kind names a kind of actor, or the edge.
type Kind string

// Kinds of actors. There are two more: KindVoiceRoom in voice.go and KindReplay in replay.go.
const (
	KindEdge      Kind = "edge" // no actor: the edge that receives the request answers it
	KindInstance  Kind = "instance"
	KindUser      Kind = "user"
	KindCommunity Kind = "community"
	KindChannel   Kind = "channel"
	KindDM        Kind = "dm"
)

// InstanceKey is the id of the only actor of KindInstance.
const InstanceKey = "instance"

// Key says which actor of a kind receives a request. It is either the JSON name of the request field that contains the
// actor's id, or one of the constants below.
type Key string

// Keys that are not names of fields.
const (
	KeyCaller    Key = "@caller"    // the caller's own actor
	KeySingleton Key = "@singleton" // the instance actor
	KeyNew       Key = "@new"       // a new actor, whose id the edge chooses
)

// Locator says how the edge finds the actor from the key field.
type Locator uint8

// Locators. Edges can cache the result of a lookup, because a message never moves to another channel, nor a channel to
// another community.
const (
	LocateDirect  Locator = iota // the field contains the actor's id
	LocateMessage                // a message id: the actor of its channel or direct message group
	LocateChannel                // a channel id: the actor of its community
	LocateAlias                  // the id of an alias group: the actor of its community
	LocatePlace                  // a channel id; if it is absent, the request's directMessageGroupId
	LocateTrash                  // the id of a community that may be in the trash
)

// Resource says where the caller needs the permission of an operation.
type Resource uint8

// Resources. For a channel, a message or an alias group, the caller needs the permission in its community. In a direct
// message group, members have all permissions, and others have none, not even instance owners.
const (
	ResourceNone Resource = iota
	ResourceInstance
	ResourceCommunity
	ResourceChannel
	ResourceMessage
	ResourceAliasGroup
	ResourceGroup // a direct message group
)

// The defaults for Operation.Resource. Define tries resourceByLocator first, and then resourceByHome.
var (
	resourceByLocator = map[Locator]Resource{
		LocateMessage: ResourceMessage, LocateChannel: ResourceChannel, LocateAlias: ResourceAliasGroup,
	}
	resourceByHome = map[Kind]Resource{
		KindEdge: ResourceInstance, KindInstance: ResourceInstance, KindCommunity: ResourceCommunity,
		KindChannel: ResourceChannel, KindDM: ResourceGroup,
	}
)

// RateClass names a set of limits for the rate of requests. Package ratelimit has the numbers. A class applies to both
// REST and sockets, unless its comment says otherwise.
type RateClass uint8

// Rate classes.
const (
	RateDefault RateClass = iota // applies to REST only, because sockets have limits of their own
	RateLogin
	RateLogout
	RateRegister
	RateSetup  // creation of the first instance owner
	RateInvite // uses of invites, and of links with which people claim imported accounts
	RateExempt // no limit

	RatePassword // requests that contain the caller's password; also test push messages, which are expensive
	RateReset    // uses of links that reset a password
	RateExport   // downloads of all the caller's data
	RatePerItem  // requests that a client repeats for each picture, user or call that it shows

	// RateBurst is for requests that clients repeat for each conversation or event. It has the same limits as
	// RatePerItem, but applies to REST only.
	RateBurst

	// RateCapture is for requests that save a part of a recording as a clip. All users with the same IP address
	// share one limit.
	RateCapture

	RateNickname  // changes of the caller's own nickname or username, each of which all members receive
	RateGIFSearch // requests to the GIF provider, which limits those of the whole server
	RateDryRun    // trials of an AutoMod rule or a retention period, each of which reads thousands of messages
	RateSSO       // steps of single sign-on, which everyone in an office may take at once

	RateInteraction   // uses of commands, components and modals
	RateAutocomplete  // requests for the choices of a command's option
	RateCommandChange // changes of a bot's commands, each of which all members receive

	RateConnectionTest // tests of the network paths for calls, each of which opens three rooms on a media server

	RateCalendarFeed // new URLs of a user's calendar feed; also the downloads of each URL

	RateVisitor     // public pages, feeds and sitemaps together
	RateVisitorFile // the files of public pages

	RateEventChange // changes of scheduled events, each of which all members receive
	RateSnapshot    // snapshots of a recording, each of which reads the index of all its segments
)

// EventGroup names a set of Socket.IO events that share a rate limit.
type EventGroup uint8

// Event groups.
const (
	MessageEvents EventGroup = iota
	TopicEvents
	PresenceEvents
	ThreadEvents
	ReceiptEvents
	VoiceEvents

	EventGroups = iota // number of groups
)

// Operation describes an operation. See the package comment for an example.
type Operation struct {
	Name        string     // noun.verb, the name in the native websocket protocol
	Method      string     // HTTP method; empty: not available over REST
	Path        string     // URL path, with parameters as {name}
	Event       string     // the name in Socket.IO; empty: not available over Socket.IO
	EventGroup  EventGroup // set of events that Event shares a rate limit with
	AckHasReply bool       // the Socket.IO acknowledgement contains the reply

	// AckHasError means that the Socket.IO acknowledgement contains {"error":"text"} after a
	// failure. Without it the client receives only the event "exception".
	AckHasError bool

	// Home is the kind of actor that executes the operation. For KindChannel with LocateMessage or
	// LocatePlace, the actor can also be of KindDM.
	Home   Kind
	Key    Key     // which actor of that kind
	Locate Locator // how to find the actor from the key

	Public     bool     // callers need no login
	RESTOnly   bool     // not available over sockets, because the request or the reply is a file
	Permission Action   // ActionNone: every user may call it, unless the actor refuses
	Resource   Resource // where the caller needs Permission; by default on the thing that Key identifies
	OwnersOnly bool     // only instance owners may call it; a role with the Permission is not enough
	PeopleOnly bool     // bots may not call it; AllowsBots knows more such operations
	BotsOnly   bool     // only bots may call it
	Reauth     bool     // the session must have reauthenticated recently, see SessionReauthenticate
	HandsOver  Handover // without a fresh login, the account that gets it is on probation

	Revision Revision // what all nodes of the cluster must have; 0: any

	Audit *Audit // what the audit log records; required for every change that needs a privilege

	Debug  bool // only if the operator has enabled debugging, and only for instance owners
	Rate   RateClass
	Status int // HTTP status of a success; 0: 201 for POST, 200 otherwise

	ClientReply reflect.Type // what clients get if the actor's reply is only a grant; nil: the actor's reply

	Multipart string // name of the form field that contains the file; empty: the request is not multipart/form-data
	Receives  string // media type of the request body if it is neither JSON nor a form: the handler reads it
	Serves    string // media type of the response if it is not JSON

	request reflect.Type
	reply   reflect.Type
	command reflect.Type
}

// Request returns the type that a request is decoded into.
func (o *Operation) Request() reflect.Type { return o.request }

// Reply returns the type of the actor's reply.
func (o *Operation) Reply() reflect.Type { return o.reply }

// ResponseType returns the type of the response body that clients get. It returns the type None if there is no body.
func (o *Operation) ResponseType() reflect.Type {
	switch {
	case o.ClientReply != nil:
		return o.ClientReply
	case o.reply == reflect.TypeFor[Done](): // the actor reports only that it has succeeded
		return reflect.TypeFor[None]()
	default:
		return o.reply
	}
}

// Command returns the type that the actor receives: Command[Request].
func (o *Operation) Command() reflect.Type { return o.command }

// readsByPost have no effect, but their requests don't fit into a URL.
var readsByPost = []*Operation{
	&CommandList.Operation, &MemberDescribe.Operation, &MessageFind.Operation, &MessageRange.Operation, &PollList.Operation,
	&PrivateAnswerList.Operation, &RoleOfMembers.Operation, &ThreadsInCommunity.Operation, &UserStaff.Operation,
	&UserAcquaintances.Operation,
}

// IsRead reports whether the operation has no effect, so that a client can repeat it.
func (o *Operation) IsRead() bool { return o.Method == "GET" || slices.Contains(readsByPost, o) }

// SuccessStatus returns the HTTP status of a success.
func (o *Operation) SuccessStatus() int {
	switch {
	case o.Status != 0:
		return o.Status
	case o.Method == "POST":
		return 201
	default:
		return 200
	}
}

// Op is an operation with the Go types of its request and reply. Packages pass it when they
// register a handler, so that the compiler checks the handler's types.
type Op[Req, Rep any] struct {
	Operation Operation // not embedded: its methods would be compiled again for each operation, in every package that uses it
	*operationFields
}

// operationFields gives an Op the fields of its Operation, without the methods.
type operationFields Operation

// Command carries a request from the edge to the actor that executes it. Nodes exchange it under these field names.
type Command[Req any] struct {
	ID      uint64 // random; lets the actor execute a retried command only once. 0: a read, which may run twice
	Caller  Caller
	Req     Req
	Invalid *Error // why the request breaks a rule; nil: it is valid. Only callers with the permission may see this error
	Base    *Base  `json:",omitempty"` // nil: the request has none
	Trace   string `json:",omitempty"` // the parent of the actor's tracing span; empty: the request is not traced
}

// AnyCommand is a pointer to a Command with any type of request.
type AnyCommand interface{ Parts() CommandParts }

// CommandParts has the fields of a Command, for code that doesn't know the type of its request.
type CommandParts struct {
	ID      uint64
	Caller  Caller
	Req     any // a pointer into the command, like Trace
	Invalid *Error
	Base    *Base
	Trace   *string
}

// Parts implements AnyCommand. Add no other method: each is compiled for hundreds of types of request, in every package that uses them.
//
//go:noinline
func (c *Command[Req]) Parts() CommandParts {
	return CommandParts{ID: c.ID, Caller: c.Caller, Req: &c.Req, Invalid: c.Invalid, Base: c.Base, Trace: &c.Trace}
}

// None is a request or reply without content.
type None struct{}

var operations []*Operation // in the order in which Define was called

// Define adds an operation to the API. Call it only to initialise package variables.
//
//go:noinline
func Define[Req, Rep any](o Operation) *Op[Req, Rep] {
	if o.Permission != ActionNone {
		// cmp.Or returns its first argument that is not zero (ResourceNone).
		o.Resource = cmp.Or(o.Resource, resourceByLocator[o.Locate], resourceByHome[o.Home])
	}
	o.request = reflect.TypeFor[Req]()
	o.reply = reflect.TypeFor[Rep]()
	o.command = reflect.TypeFor[Command[Req]]()
	op := &Op[Req, Rep]{Operation: o}
	op.operationFields = (*operationFields)(&op.Operation)
	operations = append(operations, &op.Operation)
	// Register the command (op/) and the reply (re/) as types that nodes may send each other.
	addWireType("op/"+o.Name, op.command)
	addWireType("re/"+o.Name, op.reply)
	return op
}

// DefineGranted is Define for an operation whose actor replies with a Grant. Clients get a ClientReply from the edge.
//
//go:noinline
func DefineGranted[Req, Grant, ClientReply any](o Operation) *Op[Req, Grant] {
	o.ClientReply = reflect.TypeFor[ClientReply]()
	return Define[Req, Grant](o)
}

// Operations returns all operations, ordered by name.
func Operations() []*Operation {
	all := slices.Clone(operations)
	slices.SortFunc(all, func(a, b *Operation) int { return strings.Compare(a.Name, b.Name) })
	return all
}
