package httpapi

import (
	"context"
	"log/slog"
	"net"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/time/rate"

	"github.com/rookery-chat/rookery/httpapi/discordapi"
	"github.com/rookery-chat/rookery/httpapi/operation"
	"github.com/rookery-chat/rookery/httpapi/public"
	"github.com/rookery-chat/rookery/httpapi/web"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// Timeouts of connections. readTimeout and writeTimeout must be longer than the longest operation.
const (
	headerTimeout = 10 * time.Second
	readTimeout   = 75 * time.Second
	writeTimeout  = 90 * time.Second
	idleTimeout   = 75 * time.Second
	maxHeader     = 160 << 10 // bytes: the headers, and a path of up to 128 KiB, which may list the ids of many users
)

// Server serves the HTTP interface. It is an http.Handler, and Serve makes it accept connections.
type Server struct {
	cfg        Config
	log        *slog.Logger
	now        func() time.Time
	origins    map[string]bool // Config.CORSOrigins
	router     router
	responses  responseCounts // for statistics
	handshakes handshakeLog
	sockets    *socketCounts        // open sockets by network
	health     cached[report]       // result of checkHealth
	cachedInfo cached[InstanceInfo] // result of Config.Instance
	cachedIcon cached[web.Icon]
	docs       func() *apiDocs // returns the API documentation; nil: it is not served

	crossOrigin    http.CrossOriginProtection // recognizes requests of other origins; checkCrossOrigin has the exceptions
	originWarnings rate.Sometimes

	// Each transferSlots limits how many transfers run at the same time, on the node and per user.
	exports   *transferSlots
	backups   *transferSlots
	uploads   *transferSlots
	downloads *transferSlots

	joining     sync.WaitGroup  // counts the uploads whose parts are being joined
	lifetime    context.Context // of such work, which outlasts its request; Shutdown ends it
	endLifetime context.CancelFunc

	pictures *pictureScaler // makes smaller versions of stored pictures

	public          *public.Site
	publicDownloads *transferSlots // by network
	publicPictures  *pictureScaler // so that members' pictures never wait behind a crawler's
	masks           *fileMasks

	uploadTimePer128KiB time.Duration // how long a client may take to upload 128 KiB; shorter in tests

	warnUntrustedProxy sync.Once // logs only once that requests come through a proxy that is not trusted

	http     *http.Server
	draining atomic.Bool  // Drain was called, because the node is about to stop
	pending  pendingConns // connections for which FinishRequests waits

	mu        sync.Mutex
	listeners []net.Listener
	serving   sync.WaitGroup // counts running calls of Serve
}

// New returns a Server. It panics if two routes have the same method and path.
func New(cfg Config) *Server {
	s := &Server{cfg: cfg, log: cfg.Log, now: cfg.Now, origins: map[string]bool{}}
	if s.log == nil {
		s.log = slog.New(slog.DiscardHandler)
	}
	if s.now == nil {
		s.now = time.Now
	}
	if cfg.Operations == nil {
		s.cfg.Operations = protocol.Operations()
	}
	for _, o := range cfg.CORSOrigins {
		s.origins[o] = true
	}
	if cfg.Service == nil {
		s.cfg.Service = operation.New(operation.Config{})
	}
	s.originWarnings.Interval = time.Minute
	s.sockets = newSocketCounts(s.cfg)
	if cfg.APIDocs {
		s.docs = sync.OnceValue(func() *apiDocs { return newAPIDocs(s.cfg) })
	}
	s.exports = newTransferSlots(maxExports /* per node */, maxExports /* per user */, errManyExports)
	s.backups = newTransferSlots(maxBackupDownloads, maxBackupDownloads, errManyExports)
	s.uploads = newTransferSlots(nodeUploads, userUploads, errManyUploads)
	s.lifetime, s.endLifetime = context.WithCancel(context.Background())
	s.downloads = newTransferSlots(nodeDownloads, userDownloads, errManyDownloads)
	s.publicDownloads = newTransferSlots(userDownloads, networkDownloads, errManyDownloads)
	s.uploadTimePer128KiB = timePer128KiB
	s.pictures, s.publicPictures = newPictureScaler(cfg.Blobs), newPictureScaler(cfg.Blobs)
	s.masks = newFileMasks()
	s.handshakes = newHandshakeLog()
	s.public = public.New(public.Config{
		DB: cfg.DB, Key: cfg.Files.Key, Origin: cfg.PublicURL, HasWebClient: cfg.Web != nil && cfg.Web.IsBuiltIn(),
	})
	s.addRoutes()
	s.pending.requestTimeout = firstRequestTimeout // how long a shutdown waits for the first request of a new connection
	s.pending.accepted = map[net.Conn]time.Time{}
	s.http = &http.Server{
		Handler: s, ConnContext: withConn, ConnState: s.pending.recordState, MaxHeaderBytes: maxHeader,
		ReadHeaderTimeout: headerTimeout, ReadTimeout: readTimeout, WriteTimeout: writeTimeout, IdleTimeout: idleTimeout,
		ErrorLog: slog.NewLogLogger(s.log.Handler(), slog.LevelDebug), // clients cause most of these errors
	}
	return s
}

// addRoutes registers the operations, the pages of the server itself and Config.Routes.
func (s *Server) addRoutes() {
	for _, op := range s.cfg.Operations {
		if op.Method == "" || (op.Debug && !s.cfg.Debug) { // without a REST route, or not enabled
			continue
		}
		r := &route{
			name: op.Name, rate: op.Rate,
			public:       op.Public || op.Name == protocol.SessionLogout.Name, // logout also works with an expired token
			acceptsLinks: slices.Contains(linkedOperations, op.Name),          // a signed link can replace the token
			rawBody:      op.Multipart != "" || op.Receives != "",             // the request contains a file
		}
		if login := s.cfg.Service.Logins().Handler(op); login != nil {
			r.handler, r.isLogin = s.loginHandler(op, login), true
		} else if special := s.specialHandler(op); special != nil {
			r.handler = special
		} else {
			r.handler = s.operationHandler(op)
		}
		s.router.add(op.Method, op.Path, r)
	}
	s.router.add("POST", "/reset", &route{
		name: operation.ResetForm, handler: s.submitResetPage, rate: protocol.RateReset, public: true,
	})
	s.router.add("POST", "/confirm-email", &route{
		name: operation.ConfirmEmailForm, handler: s.submitConfirmEmailPage, rate: protocol.RateReset, public: true,
	})
	s.router.add("POST", "/unsubscribe", &route{name: "POST /unsubscribe", handler: s.serveUnsubscribePage, public: true})
	addPage := func(path string, rate protocol.RateClass, h handler) {
		s.router.add("GET", path, &route{name: path, handler: h, rate: rate, public: true})
	}
	const defaultLimits = protocol.RateDefault
	const noLimits = protocol.RateExempt // load balancers request some pages every few seconds
	addPage("/", noLimits, s.serveFront)
	addPage("/reset", defaultLimits, s.serveResetPage)
	addPage("/confirm-email", defaultLimits, s.serveConfirmEmailPage)
	addPage("/unsubscribe", defaultLimits, s.serveUnsubscribePage)
	addPage("/notices.txt", defaultLimits, serveNotices)
	addPage("/healthz", noLimits, s.serveAlive)
	addPage("/readyz", noLimits, s.serveReady)
	addPage("/api", defaultLimits, s.serveHello)
	addPage("/api/health", noLimits, s.serveHealth)
	if s.cfg.Web != nil && s.cfg.Web.IsBuiltIn() {
		s.addInvitePages()
	}
	if s.docs != nil {
		addPage(openAPIPath, defaultLimits, s.serveOpenAPI)
		addPage(asyncAPIPath, defaultLimits, s.serveAsyncAPI)
		addPage(docsPath, noLimits, s.serveDocs)
	}
	if s.cfg.Discord != nil {
		s.addDiscordRoutes()
	}
	for _, extra := range s.cfg.Routes {
		s.router.add(extra.Method, extra.Path, &route{
			name: extra.Method + " " + extra.Path, rate: extra.Rate, public: true, rawBody: extra.RawBody,
			handler: func(x *exchange) error {
				ctx := protocol.WithRequestID(x.r.Context(), x.RequestID)
				extra.Handler(x.w, x.r.WithContext(ctx))
				return nil
			},
		})
	}
}

// specialHandler returns the handler of an operation that sends or receives something other than JSON,
// or that depends on the address of the server or the client. It returns nil for all other operations.
func (s *Server) specialHandler(op *protocol.Operation) handler {
	return map[string]handler{
		protocol.AccountResetLink.Name:  s.makeResetLink,
		protocol.OnboardingGet.Name:     s.serveSetupStatus,
		protocol.OnboardingSetup.Name:   s.setUp,
		protocol.AccountExport.Name:     s.exportAccount,
		protocol.BackupDownload.Name:    s.downloadBackup,
		protocol.FileUpload.Name:        s.uploadHandler(op, s.receiveFile),
		protocol.UploadAppend.Name:      s.uploadHandler(op, s.appendToUpload),
		protocol.UploadFinish.Name:      s.finishUpload,
		protocol.ImportAppend.Name:      s.uploadHandler(op, s.appendToImport),
		protocol.ImportPart.Name:        s.uploadHandler(op, s.receiveImportPart),
		protocol.FileGet.Name:           s.serveFile,
		protocol.FileThumbnail.Name:     s.serveThumbnail,
		protocol.ReplayPlaylist.Name:    s.servePlaylist,
		protocol.ReplaySegment.Name:     s.serveSegment,
		protocol.ReplaySnapshotGet.Name: s.serveSnapshot,
		protocol.SearchInChannel.Name:   s.searchHandler(op),
		protocol.SearchInGroup.Name:     s.searchHandler(op),
		protocol.SearchInCommunity.Name: s.searchHandler(op),
		protocol.ReplayStream.Name:      s.downloadReplay,

		protocol.CalendarFeedDownload.Name: s.serveCalendar,
	}[op.Name]
}

// ServeHTTP serves one request.
func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	x := &exchange{RequestID: requestIDOf(r), s: s, r: r, start: s.now()}
	x.address, x.forwarded = s.clientAddress(r)
	// The recorder notes the status and size of the response, and calls beginResponse before the first byte is written.
	x.response = responseRecorder{ResponseWriter: w, beforeBegin: func() { s.beginResponse(w, r) }}
	x.w = &x.response
	defer x.finish()
	h := w.Header()
	s.setCommonHeaders(h, r)
	h["X-Request-Id"] = []string{x.RequestID}
	switch {
	case r.Method == http.MethodOptions:
		answerPreflight(x.w, r)
	case isSocketIO(r.URL.Path):
		s.serveSocketIO(x)
	case r.URL.Path == "/ws" || r.URL.Path == "/ws/":
		s.serveNativeWS(x)
	case s.cfg.Gateway != nil && strings.TrimSuffix(r.URL.Path, "/") == discord.GatewayPath:
		s.serveGateway(x)
	case s.cfg.BotVoice != nil && strings.TrimSuffix(r.URL.Path, "/") == discord.VoicePath:
		s.upgrade(x, s.cfg.BotVoice)
	case s.cfg.Signal != nil && isSignal(r.URL.Path): // voice signaling, with which clients set up calls
		s.upgrade(x, s.cfg.Signal)
	case s.isForVisitors(r):
		s.serveVisitor(x)
	case s.isUnknownDiscordRoute(r):
		_ = s.serveDiscord(x, discordapi.Unknown) // has answered, even if it could not record the refusal
	default:
		s.serveRoute(x)
	}
}

// serveRoute serves a request that is not for a socket, and writes the error if it fails.
func (s *Server) serveRoute(x *exchange) {
	err := s.checkCrossOrigin(x.r)
	if err == nil {
		err = s.runHandler(x)
	}
	if err != nil {
		x.fail(err)
		discardBody(x) // otherwise many clients would not see the error
	}
}

func isSocketIO(path string) bool {
	return path == "/socket.io" || strings.HasPrefix(path, "/socket.io/")
}
