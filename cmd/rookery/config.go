package main

import (
	"fmt"
	"io"
	"log/slog"
	"net/url"
	"os"
	"strings"
	"time"

	"github.com/rookery-chat/rookery/actors/service/email"
	"github.com/rookery-chat/rookery/cmd/rookery/settings"
	"github.com/rookery-chat/rookery/httpapi/web"
)

// config holds the values of all settings of the server. The help texts in the define methods explain each of them.
type config struct {
	listen        string // host:port
	publicURL     string // at which browsers reach this server; empty: taken from each request
	data          string // directory
	databaseURL   string
	replicaURL    string // may have several hosts
	redisURL      string
	writeQueue    int // rows that may wait for Postgres
	logLevel      string
	logFormat     string
	profileListen string // host:port
	monitoring    monitoringConfig
	resumeWindow  time.Duration // 0: clients cannot resume
	resumeMemory  int           // MiB

	nodeName         string
	clusterListen    string // host:port; empty: a single node
	clusterAdvertise string // host[:port]
	clusterSecret    string
	clusterCert      string // path, like the next two
	clusterKey       string
	clusterCA        string
	join             string // comma-separated gossip addresses of other nodes

	backup     backupConfig
	https      httpsConfig
	outbound   outboundConfig
	discord    discordConfig
	encryption encryptionConfig
	smtp       email.Config // as given; see emailConfig

	rateLimits    string // on or off
	corsOrigin    string // comma-separated
	setupAccess   string // a httpapi.SetupAccess
	trustProxy    string
	trustNetworks string
	secureCookies bool
	apiDocs       string // on or off
	web           string // directory of a web client, or off; empty: the built-in one
	debugPanel    bool
	privatePush   bool // allow push services at private IP addresses

	filesDir     string
	blobURL      string
	refusedTypes string // comma-separated media types that users cannot upload

	voice              string // on or off
	livekitURL         string
	livekitInternalURL string
	livekitKey         string
	livekitSecret      string
	mediaAddress       string
	mediaLANAddress    string
	maxVideoKbps       int
	mediaUDP           int           // port
	mediaTCP           int           // port
	botVoicePort       int           // UDP
	mediaTURN          string        // on or off
	voiceReconcile     time.Duration // how often the participants of a call are compared with the media server's list

	replayMode             string // who records: this server (modeRecorder) or LiveKit Egress (modeEgress)
	replaySegments         string // directory
	replayOutput           string // the same directory as LiveKit Egress sees it
	replaySegmentLength    time.Duration
	recordings             int // limit of simultaneous recordings on this node
	recordingsPerCommunity int // limit of simultaneous recordings in one community

	// Keys that replace the generated ones. All nodes need the same keys.
	jwtSecret, jwtRefreshSecret string // sign access and refresh tokens
	fileSecret                  string // signs links to files
	vapidPublic, vapidPrivate   string // identify this instance to push services
	vapidSubject                string

	settings        *settings.Set
	isServerRunning bool  // a command has found a server that uses the data directory
	serverProblem   error // why a running server hasn't given its settings
}

// define adds all settings of the server to s. The calls have these forms:
//
//	s.Text(field, flag, environment variable, default, help text)
//	s.Secret(field, flag, environment variable, help text)
//
// The help shows the words in backquotes as the placeholder for the value: --listen host:port. Each group is
// a section of serve --help-all and of the manual's settings.md.
func (c *config) define(s *settings.Set) {
	s.Group("Clients")
	s.Text(&c.listen, "listen", "ROOKERY_LISTEN", "127.0.0.1:3000", "`host:port` to listen on for clients")
	s.Text(&c.publicURL, "public-url", "ROOKERY_PUBLIC_URL", "",
		"public `URL` of this server, such as https://chat.example.com (default: taken from each request)")
	s.Text(&c.trustProxy, "trust-proxy", "TRUST_PROXY", "",
		"reverse `proxies` trusted to set X-Forwarded-For: a number of hops, loopback, networks, true or false")
	s.Text(&c.corsOrigin, "cors-origin", "CORS_ORIGIN", "",
		"comma-separated `origins` that browsers can call this server from")
	s.Text(&c.setupAccess, "setup-access", "ROOKERY_SETUP_ACCESS", "",
		"`who` can create the first owner without the setup link: local (visitors on a private network), anyone, or link (no one) "+
			"(default: this machine, if the server listens on loopback and has no public URL, domain or proxy)")
	s.Bool(&c.secureCookies, "secure-cookies", "ROOKERY_SECURE_COOKIES", os.Getenv("NODE_ENV") == "production",
		"mark cookies Secure, for clients that use HTTPS")
	s.Text(&c.web, "web", "ROOKERY_WEB", "",
		"`directory` of a prebuilt web client, or off (default: built-in client)")
	s.OnOff(&c.apiDocs, "api-docs", "ROOKERY_API_DOCS", defaultDocs(),
		"`on or off`: serve the API reference at /api-docs, with its OpenAPI and AsyncAPI documents; $ENABLE_SWAGGER also works")
	s.OnOff(&c.rateLimits, "rate-limits", "ROOKERY_RATE_LIMITS", "on", "`on or off`: enforce rate limits")
	s.Text(&c.trustNetworks, "trusted-networks", "ROOKERY_TRUSTED_NETWORKS", "",
		"comma-separated `networks` that are exempt from the rate limits per IP address, such as a school's")
	s.Duration(&c.resumeWindow, "resume-window", "ROOKERY_RESUME_WINDOW", 2*time.Minute,
		"`time` a disconnected client has to reconnect without missing events; 0 disables")
	s.Int(&c.resumeMemory, "resume-memory", "ROOKERY_RESUME_MEMORY", 64,
		"`MiB` of recent events that each node keeps for clients that reconnect, from 1 to 65536")
	s.Bool(&c.debugPanel, "debug-panel", "ADMIN_DEBUG_PANEL", false,
		"let server owners send events through /api/debug")

	s.Group("HTTPS")
	c.https.define(s)

	s.Group("Data")
	s.Text(&c.data, "data", "ROOKERY_DATA", "./data", "`directory` for the embedded Postgres, uploads, backups and generated secrets")
	s.Secret(&c.databaseURL, "database-url", "DATABASE_URL",
		"`URL` of your own Postgres, version 15 or newer (default: embedded Postgres)")
	s.Secret(&c.replicaURL, "database-replica-url", "ROOKERY_DATABASE_REPLICA_URL",
		"`URL` of up to 8 streaming replicas of --database-url, with comma-separated hosts, for searches and exports "+
			"(default: none)")
	s.OptionalText(&c.filesDir, filesSetting, "FILE_UPLOAD_DEST",
		"`directory` for uploaded files, which all nodes must share (default: uploads in the data directory)")
	s.Secret(&c.blobURL, bucketSetting, "ROOKERY_BLOB_URL",
		"`URL` of a bucket for uploaded files, instead of --files: s3://, azblob:// or gs://")
	s.Text(&c.refusedTypes, "refuse-files", "ROOKERY_REFUSE_FILES", "",
		"comma-separated media `types` that no one can upload, such as application/x-msdownload or video/*")
	s.Int(&c.writeQueue, "write-queue", "ROOKERY_WRITE_QUEUE", 100_000,
		"maximum `rows` waiting to be written to Postgres before clients get errors and must retry")

	s.Group("Backups")
	c.backup.define(s)

	s.Group("Keys")
	s.Secret(&c.jwtSecret, "jwt-secret", "JWT_SECRET", "`key` that signs access tokens, of at least 32 characters (default: generated)")
	s.Secret(&c.jwtRefreshSecret, "jwt-refresh-secret", "JWT_REFRESH_SECRET",
		"`key` that signs refresh tokens (default: generated); changing it logs everyone out")
	s.Secret(&c.fileSecret, "file-signing-secret", "FILE_SIGNING_SECRET",
		"`key` that signs file URLs (default: derived from --jwt-secret)")
	c.encryption.define(s)
	s.Text(&c.vapidPublic, "vapid-public-key", "VAPID_PUBLIC_KEY", "", "public `key` for Web Push (default: generated)")
	s.Secret(&c.vapidPrivate, "vapid-private-key", "VAPID_PRIVATE_KEY", "private `key` for Web Push (default: generated)")
	s.Text(&c.vapidSubject, "vapid-subject", "VAPID_SUBJECT", "",
		"contact `URL` for push services: https or mailto, with a public host name (default: the public URL)")

	s.Group("Email")
	c.defineEmail(s)

	s.Group("Cluster")
	c.defineCluster(s)
	s.Secret(&c.redisURL, "redis-url", "REDIS_URL",
		"`URL` of a Redis server or Redis Cluster node, to share rate limits between nodes (default: limits per node)")

	s.Group("Voice and replays")
	c.defineVoice(s)
	c.defineReplay(s)

	s.Group("Link previews and GIFs")
	c.outbound.define(s)

	s.Group("Logs and profiles")
	s.Text(&c.logLevel, "log-level", "ROOKERY_LOG_LEVEL", "info", "log `level`: debug, info, warn or error")
	s.Text(&c.logFormat, "log-format", "ROOKERY_LOG_FORMAT", "text", "log `format`: text or json")
	c.monitoring.define(s)
	s.Text(&c.profileListen, "profile-listen", "ROOKERY_PROFILE_LISTEN", "",
		"`host:port` for Go profiles and /debug/stats; keep it private (default: disabled)")

	c.discord.define(s)
	s.Bool(&c.privatePush, "push-private", "ROOKERY_PUSH_PRIVATE", false,
		"allow push services at private addresses, for tests")
	// Only tests need these, to reach their fake services and to wait less.
	s.Hide("discord-url", "discord-cdn-url", "discord-media-url", "push-private", "voice-reconcile-interval", "replay-segment-length")
}

func (c *config) defineCluster(s *settings.Set) {
	s.Text(&c.nodeName, "node-name", "ROOKERY_NODE_NAME", "",
		"`name` that identifies this node to operators, up to 64 bytes (default: the host name)")
	s.Text(&c.clusterListen, "cluster-listen", "ROOKERY_CLUSTER_LISTEN", "",
		"`host:port` for cluster gossip; node-to-node traffic uses the next free port (default: single node)")
	s.Text(&c.clusterAdvertise, "cluster-advertise", "ROOKERY_CLUSTER_ADVERTISE", "",
		"`host[:port]` at which other nodes reach --cluster-listen through NAT or published ports; "+
			"node-to-node traffic uses the next port (default: --cluster-listen)")
	s.Secret(&c.clusterSecret, "cluster-secret", "ROOKERY_CLUSTER_SECRET",
		"`secret` from which all nodes derive the keys for node-to-node traffic (default: read from the shared database)")
	s.Text(&c.clusterCert, "cluster-cert", "ROOKERY_CLUSTER_CERT", "",
		"PEM `file` with this node's certificate for mutual TLS between nodes "+
			"(default: a key derived from the cluster secret)")
	s.Text(&c.clusterKey, "cluster-key", "ROOKERY_CLUSTER_KEY", "", "PEM `file` with the private key for --cluster-cert")
	s.Text(&c.clusterCA, "cluster-ca", "ROOKERY_CLUSTER_CA", "",
		"PEM `file` of the certificate authority (CA) that signed the nodes' certificates")
	s.Text(&c.join, "join", "ROOKERY_JOIN", "", "comma-separated gossip `addresses` of other nodes")
}

// defaultDocs returns the default of --api-docs.
func defaultDocs() string {
	enabled := os.Getenv("NODE_ENV") != "production"
	if value, isSet := os.LookupEnv("ENABLE_SWAGGER"); isSet {
		enabled, _ = settings.ParseSwitch(value) // any other value means off, as in Semaphore Chat
	}
	return settings.FormatOnOff(enabled)
}

// normalize replaces other spellings of a value by the one that the rest of the program expects.
func (c *config) normalize() {
	c.logLevel, c.logFormat = strings.ToLower(c.logLevel), strings.ToLower(c.logFormat)
	if c.logLevel == "warning" {
		c.logLevel = "warn"
	}
	for _, value := range []*string{&c.blobURL, &c.backup.encryptTo} { // an empty variable can't turn these off
		if strings.EqualFold(*value, "off") || strings.EqualFold(*value, "false") {
			*value = ""
		}
	}
	// These settings are switches that have further values.
	for _, s := range []struct {
		value   *string
		on, off string
	}{{&c.web, "", "off"}, {&c.monitoring.accessLog, "all", "off"}, {&c.trustProxy, "true", "false"}, {&c.backup.to, "", "off"}} {
		switch strings.ToLower(*s.value) {
		case "on", "true":
			*s.value = s.on
		case "off", "false":
			*s.value = s.off
		}
	}
}

// webClient returns the web client to serve; nil if --web is off.
func (c *config) webClient() (*web.Site, error) {
	switch c.web {
	case "":
		return web.BuiltIn(), nil
	case "off":
		return nil, nil //nolint:nilnil // running without a web client is not an error
	default:
		return web.Folder(c.web)
	}
}

// externalMediaOrigins returns the origins of an external media server. The content security policy must let the web
// client connect to them. There are two, because LiveKit accepts WebSockets and HTTP requests at the same port.
func (c *config) externalMediaOrigins() []string {
	u, err := url.Parse(c.livekitURL)
	if c.livekitURL == "" || err != nil || u.Host == "" {
		return nil
	}
	if u.Scheme == "wss" || u.Scheme == "https" {
		return []string{"wss://" + u.Host, "https://" + u.Host}
	}
	return []string{"ws://" + u.Host, "http://" + u.Host}
}

// logger returns the logger that --log-level and --log-format describe.
func (c *config) logger(out io.Writer) (*slog.Logger, error) {
	var level slog.Level
	if err := level.UnmarshalText([]byte(c.logLevel)); err != nil {
		return nil, fmt.Errorf("--log-level %q is not debug, info, warn or error", c.logLevel)
	}
	opts := &slog.HandlerOptions{Level: level}
	switch c.logFormat {
	case "text":
		return slog.New(slog.NewTextHandler(out, opts)), nil
	case "json":
		return slog.New(slog.NewJSONHandler(out, opts)), nil
	default:
		return nil, fmt.Errorf("--log-format %q is not text or json", c.logFormat)
	}
}

// commandLogger returns the logger for commands other than serve. It logs only warnings and errors, because those commands
// print their results themselves.
func commandLogger() *slog.Logger {
	return slog.New(slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: slog.LevelWarn}))
}
