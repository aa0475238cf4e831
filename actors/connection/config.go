package connection

import (
	"cmp"
	"context"
	"log/slog"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"github.com/rookery-chat/rookery/actors/overload"
	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/replybudget"
	"github.com/rookery-chat/rookery/protocol/rookeryws"
)

// Relay sends events to the sockets of this node. *relay.Relay implements it. The methods do not block.
type Relay interface {
	// Subscribe makes topics the only topics of a socket. After onJoined(nil), the socket misses no event of these topics.
	// conn is the socket's actor. The relay sends it *protocol.CloseSockets and *protocol.MemberListChanged.
	Subscribe(s *socket.Socket, conn *actor.PID, caller *protocol.Caller, topics []protocol.Topic, onJoined func(error))
	// SubscribeToResume is Subscribe for a socket that is about to resume a session.
	SubscribeToResume(s *socket.Socket, conn *actor.PID, caller *protocol.Caller, topics []protocol.Topic, onJoined func(error))
	// Moves counts the commands that the relay has received to move sockets into or out of topics. If the count rises
	// while a socket is joining its topics, the socket may have missed such a command.
	Moves() uint64
	// Unsubscribe removes the socket from all topics.
	Unsubscribe(s *socket.Socket, caller *protocol.Caller)

	// TakeSocketSession ends the session of a socket, and passes the events that its client missed to onTaken.
	TakeSocketSession(s *socket.Socket, caller *protocol.Caller, m *protocol.TakeSocketSession, onTaken func(*protocol.SocketSessionTaken))
	// Open sends the greeting, if not nil, then the missed events of a resumed session, then the events since Subscribe.
	// taken is the result of TakeSocketSession, or nil for a new session. Open calls onSent, if not nil, after the greeting.
	Open(s *socket.Socket, caller *protocol.Caller, greeting []byte, taken *protocol.SocketSessionTaken, onSent func())
	// Park keeps the events for the session of a closed socket.
	Park(s *socket.Socket, caller *protocol.Caller)

	// SetFocus sets the channels for which a focused client gets all events. It calls onSet, if not nil, once that holds.
	SetFocus(s *socket.Socket, caller *protocol.Caller, f protocol.Focus, onSet func())
	// Ack reports that the client has processed its events up to number n.
	Ack(s *socket.Socket, caller *protocol.Caller, n int64)
	// WatchMembers makes the relay notify the connection when members or their presence change in the given communities.
	WatchMembers(s *socket.Socket, caller *protocol.Caller, topics []protocol.Topic)
	// Typing publishes that the user is typing in a topic, or has stopped.
	Typing(s *socket.Socket, caller *protocol.Caller, topic protocol.Topic, m protocol.Typing)
}

// Authenticate returns the caller to whom a token belongs. After a retryable error, the token may still be valid.
type Authenticate func(ctx context.Context, token string) (protocol.Caller, error)

// Start begins an operation with the JSON body of the client, and does not block. It passes the reply to onDone: a
// pointer to a value, encoded JSON, or nil. If Start cannot send the request to its actor without waiting, it returns
// a function that does. Otherwise it returns nil. Service.Start of package httpapi/operation implements it.
type Start func(op *protocol.Operation, caller protocol.Caller, in protocol.Input, onDone func(any, error)) (waitAndSend func())

// Accounts rechecks the login of a socket, which may be days old. *auth.Authenticator implements it.
type Accounts interface {
	// Generation returns the current generation of the user's account.
	Generation(user protocol.UserID) uint32
	// Recheck returns the caller with the current rights, and the current generation. If the given generation is the
	// current one, it returns the caller unchanged. It fails if the login was revoked.
	Recheck(ctx context.Context, caller protocol.Caller, generation uint32) (_ protocol.Caller, current uint32, err error)
}

// Config configures a Server. All fields except Gate, Log, Limits, Replies and DataLosses are required.
type Config struct {
	Node   *cluster.Node
	Relay  Relay
	Poller *socket.Poller
	Gate   *overload.Gate
	Auth   Authenticate
	Start  Start
	// Profiles reads the public profiles of those users who exist, in any order, for the rows of member lists.
	Profiles func(ctx context.Context, users []protocol.UserID) ([]protocol.PublicUser, error)
	// Issued reports whether this instance issued a token, which may have expired.
	Issued   func(token string) (expires time.Time, isOurs bool)
	Accounts Accounts     // asked before every operation
	Log      *slog.Logger // default slog.Default()
	Limits   Limits
	// Replies bounds the memory of replies, together with those of HTTP; default: a budget of its own.
	Replies *replybudget.Budget
	// DataLosses is how often the database has gone back to an earlier state. Sessions from before that can't resume.
	DataLosses int
}

// Limits are the timeouts and rate limits of connections. Zero means the default.
type Limits struct {
	Off bool // for tests and benchmarks: no limits of events, frames and connections

	ConnectTimeout time.Duration // for a client to send CONNECT (Socket.IO), and again for its login; default 45 s
	HelloTimeout   time.Duration // for a native client to send hello; default 10 s
	Heartbeat      time.Duration // between refreshes of the presence; default 30 s
	ResumeWindow   time.Duration // for a client to return to its session; default 2 min; negative: it cannot return

	ParallelLogins     int           // further logins queue; default 512, which is high because logins share SQL statements
	Events             int           // per user in EventWindow, for each group of requests (protocol.EventGroup); default 50
	EventWindow        time.Duration // default 10 s
	Frames             int           // of a native connection in FrameWindow; default 120
	FrameWindow        time.Duration // default 10 s
	ConnectionsPerUser int           // to this node; default 100
}

const (
	loginTimeout  = 15 * time.Second // for a login, not counting its wait for other logins (ParallelLogins)
	lingerTimeout = 6 * time.Second  // a stopping node gives up if other nodes take none of its sessions for this long
)

func (l Limits) withDefaults() Limits {
	if l.Off {
		l.Events, l.Frames, l.ConnectionsPerUser = 1e9, 1e9, 1e9
	}
	l.ConnectTimeout = cmp.Or(l.ConnectTimeout, 45*time.Second)
	l.HelloTimeout = cmp.Or(l.HelloTimeout, rookeryws.HelloTimeout)
	l.Heartbeat = cmp.Or(l.Heartbeat, 30*time.Second)
	l.ResumeWindow = cmp.Or(l.ResumeWindow, 2*time.Minute)
	l.ParallelLogins = cmp.Or(l.ParallelLogins, 512)
	l.Events = cmp.Or(l.Events, 50)
	l.EventWindow = cmp.Or(l.EventWindow, 10*time.Second)
	l.Frames = cmp.Or(l.Frames, 120)
	l.FrameWindow = cmp.Or(l.FrameWindow, 10*time.Second)
	l.ConnectionsPerUser = cmp.Or(l.ConnectionsPerUser, 100)
	return l
}
