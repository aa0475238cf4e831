package service

import (
	"cmp"
	"context"
	"log/slog"
	"time"

	lru "github.com/hashicorp/golang-lru/v2"

	"github.com/rookery-chat/rookery/actors/dispatch"
	"github.com/rookery-chat/rookery/actors/service/job"
	"github.com/rookery-chat/rookery/actors/service/sso"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/backup"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/expiring"
)

// Config holds what a Service needs. A field is required unless its comment says what nil means.
type Config struct {
	Cluster   dispatch.Asker
	DB        *persistence.DB
	Blobs     *blob.Store
	Passwords Hasher
	Log       *slog.Logger // nil: no logs

	AccountGeneration func(protocol.UserID) uint32 // changes when an account is renamed or deleted

	MaxVideoBitrate int // in bit/s; 0: no limit

	Machine    func() protocol.Machine                // returns the load and the disks of this node
	Files      protocol.FileSigner                    // signs links to files
	Voice      Voice                                  // issues tokens for calls
	Push       Pusher                                 // nil: web push is disabled
	SearchGIFs GIFSearch                              // nil: the operator has configured no provider
	Email      Mailer                                 // also if email is not set up
	Recorders  Recorders                              // record the shared screens of calls
	Nodes      *NodeDirectory                         // sends requests to all nodes; nil: to none, as in most tests
	Console    func(context.Context) protocol.Console // describes what the cluster does at the moment

	StorageHealth func(context.Context) (protocol.StorageHealth, error)
	Doctor        func(context.Context) (protocol.DoctorReport, error)

	// Semaphore is another chat server, whose data can be imported. CheckSemaphore connects to its database at a URL
	// that an instance owner has typed. It returns the address and name of the database without the password. Errors
	// about the URL or the database are a *protocol.Error.
	CheckSemaphore func(ctx context.Context, url string) (database string, err error)

	Discord       discord.Site
	DiscordReader DiscordReader

	WebhookKey func() []byte // from which the tokens of webhooks are derived
	PublicURL  string        // begins the URLs of webhooks if a request has no origin; may be empty

	PasskeyDomain string // passkeys of other domains no longer work

	HasWebClient bool // this node serves the built-in one, which has the page for desktop logins

	Backups *backup.Scheduler
	// ReplaceKeys returns when all nodes use new keys. CheckKeys replaces them only if a former owner has them.
	ReplaceKeys func(context.Context, persistence.KeyReplacement) error
	CheckKeys   func(context.Context) error

	Version string // of the server
}

// Service holds what the handlers need. Use New to create one.
type Service struct {
	cfg           Config
	dispatcher    *dispatch.Dispatcher
	fileDeletions job.FileDeletions
	sso           *sso.Client
	templateSlot  chan struct{} // see readDiscordTemplate
	captureSlots  chan struct{} // has an element for each capture in the background

	lastMessages *lru.Cache[protocol.Place, lastMessage] // these may be unstored
	cachedUsers  expiring.Cache[protocol.UserID, cachedUser]
	storeTimeout time.Duration // dispatch.StoreTimeout, except in tests
}

// New returns a Service and adds its handlers to d. Call it before d gets requests.
func New(d *dispatch.Dispatcher, cfg Config) *Service {
	cfg.Log = cmp.Or(cfg.Log, slog.New(slog.DiscardHandler))
	s := &Service{
		cfg: cfg, dispatcher: d, storeTimeout: dispatch.StoreTimeout, sso: sso.NewClient(), templateSlot: make(chan struct{}, 1),
		fileDeletions: job.FileDeletions{DB: cfg.DB, Cluster: cfg.Cluster, Log: cfg.Log},
		captureSlots:  make(chan struct{}, maxBackgroundCaptures),
	}
	s.sso.Discord = cfg.Discord
	s.lastMessages, _ = lru.New[protocol.Place, lastMessage](maxRecentPlaces) // fails only for sizes below one
	s.cachedUsers = expiring.New[protocol.UserID, cachedUser](maxCachedUsers, cachedUserLifetime)
	for _, r := range registrations {
		r.addTo(s)
	}
	d.FilterReplies(s.hideLastSeen)
	return s
}

func now() protocol.Instant { return protocol.InstantOf(time.Now()) }
