package httpapi

import (
	"context"
	"io"
	"log/slog"
	"net"
	"net/http"
	"time"

	"github.com/rookery-chat/rookery/httpapi/discordapi"
	"github.com/rookery-chat/rookery/httpapi/operation"
	"github.com/rookery-chat/rookery/httpapi/web"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// Config configures a Server. With the zero value it serves only the front page and health checks. Everything else
// needs Auth, DB, Service, Blobs and Recorders.
type Config struct {
	Operations []*protocol.Operation // the operations to serve; nil: all
	Debug      bool                  // also serves the operations for debugging
	Auth       Authenticator         // checks tokens
	DB         *persistence.DB       // stores files
	Service    *operation.Service    // runs operations and counts rate limits

	// SocketIO and NativeWS upgrade the requests for /socket.io/ and /ws. The context of the request has a
	// protocol.Peer, which describes the client. If a function is nil, its path is not served.
	SocketIO func(w http.ResponseWriter, r *http.Request)
	NativeWS func(w http.ResponseWriter, r *http.Request)
	// Gateway is like them, for the websocket of Discord's API.
	Gateway func(w http.ResponseWriter, r *http.Request, address discord.Address)
	// BotVoice is for the websocket of its voice gateway.
	BotVoice http.HandlerFunc
	// Signal serves /rtc, where clients set up voice calls. It also gets requests for /socket.io/voice/rtc, with the
	// path shortened to /rtc. The context of the request has a protocol.Peer. If Signal is nil, neither path is served.
	Signal http.HandlerFunc
	// TURN serves a TURN connection on a listener of ListenTLS, until it ends. If it is nil, there is only HTTPS.
	TURN   func(net.Conn)
	Routes []Route // served besides the operations

	Discord *discordapi.API // nil: Discord's API is not served

	Blobs        *blob.Store         // stores the content of files
	Files        protocol.FileSigner // verifies signed links to files
	RefusedTypes []string            // media types that users may not upload, such as "video/*"
	Recorders    Recorders           // reads recordings of screen shares
	// VideoStored is called after the upload of a video, to make its thumbnail; may be nil.
	VideoStored func(ctx context.Context, id protocol.FileID) error
	// WriteBackup writes an archive of the whole server.
	WriteBackup func(ctx context.Context, to io.Writer) error

	PublicURL     string     // scheme and host at which browsers reach this server; empty: taken from each request
	CORSOrigins   []string   // origins whose pages may read responses and use cookies
	TrustProxy    TrustProxy // determines which proxies are trusted to report the client's address
	SecureCookies bool       // makes browsers send cookies only over HTTPS
	// CookieSuffix keeps instances on the same host name from overwriting each other's logins. With the suffix "x", the
	// server sets and accepts both access_token and access_token_x. Another instance overwrites only the first, which
	// exists for programs that know no suffix. All nodes of an instance need the same suffix; empty: no second cookie.
	CookieSuffix string

	SetupAccess    SetupAccess // who gets the setup token
	SetupLinkToken string      // works in place of the setup token; empty: there is no setup link

	SocketsPerAddress int // limit per client network on this node; default 2,000; none if negative or without rate limits

	Health []HealthPart // what GET /api/health checks
	// Ready returns an error while load balancers should send no requests to this node; nil: always ready.
	Ready func(ctx context.Context) error
	// Instance returns what the front page and GET /api/health show; may be nil.
	Instance func(ctx context.Context) InstanceInfo

	Web         *web.Site // the web client; nil: the front page describes the server
	WebConnects []string  // addresses besides this server to which the web client may connect
	Version     string    // shown on the front page and in the API documentation
	APIDocs     bool      // serves the API documentation

	AccessLog     AccessLog        // which requests are logged; empty: LogFailures
	HideAddresses bool             // omits the addresses of clients from the log
	Log           *slog.Logger     // nil: no logs
	Now           func() time.Time // nil: time.Now
}

// Authenticator checks access tokens. *auth.Authenticator implements it and documents the methods in detail.
type Authenticator interface {
	// Authenticate returns the caller to whom an access token belongs.
	Authenticate(ctx context.Context, token string) (protocol.Caller, error)
	// ReadAccess verifies only the signature of an access token. It accepts expired and revoked tokens.
	ReadAccess(token string) (caller protocol.Caller, expires time.Time, err error)
}

// Route is an additional HTTP route that is not an operation. It needs no access token.
type Route struct {
	Method  string
	Path    string
	Handler http.HandlerFunc
	// Rate determines the rate limits; RateExempt: none.
	Rate protocol.RateClass
	// RawBody lets the handler read the body, which may have any size. Otherwise the server reads
	// JSON and forms itself, up to 100 KiB, and the handler cannot read them again.
	RawBody bool
}

// InstanceInfo describes the instance.
type InstanceInfo struct {
	Name       string
	NeedsSetup bool // the first user has not been created
}

// HealthPart is a dependency that the server needs in order to work, such as Postgres.
type HealthPart struct {
	Name  string
	Check func(ctx context.Context) error
}
