package main

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/actors/connection"
	"github.com/rookery-chat/rookery/actors/dispatch"
	"github.com/rookery-chat/rookery/actors/importer/semaphore"
	"github.com/rookery-chat/rookery/actors/overload"
	"github.com/rookery-chat/rookery/actors/service"
	"github.com/rookery-chat/rookery/cmd/rookery/admin"
	"github.com/rookery-chat/rookery/cmd/rookery/console"
	"github.com/rookery-chat/rookery/httpapi"
	"github.com/rookery-chat/rookery/httpapi/login"
	"github.com/rookery-chat/rookery/httpapi/login/passkey"
	"github.com/rookery-chat/rookery/httpapi/operation"
	"github.com/rookery-chat/rookery/httpapi/ratelimit"
	"github.com/rookery-chat/rookery/persistence/filecheck"
	"github.com/rookery-chat/rookery/protocol"
)

// openEdges makes what clients connect to: the WebSocket servers and the HTTP server. Both pass requests
// to the dispatcher, which sends them to actors.
func (s *server) openEdges(keys *secrets) (err error) {
	linkKey := s.keys.linkKey
	s.nodeDirectory = service.NewNodeDirectory(s.node, s.log) // sends requests to all nodes of the cluster
	s.dispatcher = dispatch.New(dispatch.Config{
		Cluster: s.node, DB: s.db, Log: s.log, Debug: s.cfg.debugPanel,
		LowestRevision: func() protocol.Revision { return s.node.View().LowestRevision() },
		RunsHere: func(kind protocol.Kind, id string) bool {
			_, isSelf := s.node.Locate(string(kind), id)
			return isSelf
		},
	})
	searchGIFs, gifRoutes := s.openGIFs(linkKey)
	s.mailer = s.newMailer()
	s.service = service.New(s.dispatcher, service.Config{
		Cluster: s.node, Nodes: s.nodeDirectory, DB: s.db, Passwords: s.authenticator.Passwords, Log: s.log,
		Version: version, Push: s.push, Voice: s.media, Recorders: s.recorder, SearchGIFs: searchGIFs, Email: s.mailer,
		AccountGeneration: s.authenticator.Generation,
		MaxVideoBitrate:   s.cfg.maxVideoKbps * 1000,
		HasWebClient:      s.cfg.web == "", WebhookKey: s.keys.webhookKey, PublicURL: s.cfg.publicURL,
		Discord: s.cfg.discord.reader().Site, DiscordReader: s.cfg.discord.reader(),
		PasskeyDomain:  passkey.DomainOf(s.cfg.publicURL),
		Backups:        s.backups,
		Blobs:          s.blobs,
		ReplaceKeys:    s.replaceKeys,
		CheckKeys:      s.checkKeys,
		Files:          linkKey,
		Console:        console.New(s.node).Get, // shows instance owners what the cluster does
		Machine:        s.machine,
		StorageHealth:  s.storageHealth,
		Doctor:         admin.NewDoctor(absolutePath(s.cfg.data)).Report,
		CheckSemaphore: semaphore.CheckURL, // for imports from Semaphore Chat
	})
	// A client can refer to a message before it is in Postgres, so both remember where each new message was posted.
	s.relay.OnNewMessage(func(m *protocol.Fanout) {
		s.dispatcher.RememberMessage(m.Message, m.Stream)
		s.service.RememberMessage(m)
	})
	s.gate = overload.New(overload.Config{
		AwaitRelay: s.relay.AwaitQueued, AwaitPostgres: s.db.AwaitConnection, HeldBack: s.dispatcher.CollectedMarks, Log: s.log,
	})
	s.operations = s.newOperationService()
	s.botVoice = s.newBotVoice()
	s.translator = s.newTranslator(linkKey)
	s.sockets = s.newSocketServer()
	s.gateway = s.newGateway()
	if err := s.nodeDirectory.Serve(s.localNode()); err != nil { // answers what other nodes ask about this one
		return err
	}
	s.periodic = append(s.periodic, s.nodeDirectory.EndPresenceAfterChanges(s.db))
	s.http, err = s.newHTTPServer(keys, linkKey, gifRoutes)
	return err
}

// newOperationService makes what both edges use for logins and rate limits.
func (s *server) newOperationService() *operation.Service {
	var limiter *ratelimit.Limiter
	switch {
	case s.cfg.rateLimits == "off":
	case s.redis != nil:
		limiter = ratelimit.NewInRedis(s.redis, s.log)
	default:
		limiter = ratelimit.NewInMemory(time.Now)
	}
	if limiter != nil {
		s.db.LimitFirstContacts(func(m *protocol.AnnounceReports) { s.node.Send(string(protocol.KindInstance), protocol.InstanceKey, m) })
	}
	logins := login.New(login.Config{
		Do: s.dispatcher.Do, Auth: s.authenticator, DB: s.db, Limiter: limiter, Log: s.log,
		DoWith: s.dispatcher.DoWith, PublicURL: s.cfg.publicURL,
		IdentifyBySSO: s.service.IdentifyBySSO, PublishDesktopSignIn: s.service.PublishDesktopSignIn,
		EndSockets: func(ctx context.Context, user protocol.UserID, end protocol.EndSessions) error {
			// The user's actor closes the sockets of the ended logins, but doesn't wait for their calls unless it's asked to.
			_, err := s.node.Ask(ctx, string(protocol.KindUser), user.String(), &end)
			if err == nil {
				_, err = s.node.Ask(ctx, string(protocol.KindUser), user.String(), &protocol.LeaveCalls{OnlyOfEndedLogins: true})
			}
			return err
		},
	})
	gated := overload.Dispatcher{Gate: s.gate, Next: s.dispatcher}
	trusted, _ := httpapi.ParseNetworks(s.cfg.trustNetworks) // checked with the other settings
	return operation.New(operation.Config{
		Do: gated.Do, Start: gated.Start, Logins: logins,
		Limiter: limiter, TrustedNetworks: trusted, IsPrivateInvite: s.db.IsPrivateInvite,
	})
}

// newSocketServer makes the WebSocket server. It speaks Socket.IO and Rookery's own (native) protocol.
func (s *server) newSocketServer() *connection.Server {
	return connection.NewServer(connection.Config{
		Node: s.node, Relay: s.relay, Poller: s.socketPoller, Gate: s.gate, Log: s.log, DataLosses: s.lastLoss.Count,
		Auth: s.authenticator.Authenticate, Accounts: s.authenticator,
		// Issued reports whether this instance issued a token, even if the token has expired or was revoked since.
		Issued: func(token string) (time.Time, bool) {
			_, expires, err := s.authenticator.ReadAccess(token) // accepts expired and revoked tokens
			return expires, err == nil
		},
		Start: s.operations.Start, Replies: s.operations.Replies(), Profiles: s.db.PublicUsers,
		Limits: connection.Limits{Off: s.cfg.rateLimits == "off", ResumeWindow: s.cfg.effectiveResumeWindow()},
	})
}

// newHTTPServer makes the server for the REST API, files, the web client and WebSocket upgrades. linkKey signs file links.
func (s *server) newHTTPServer(keys *secrets, linkKey protocol.FileSigner, gifRoutes []httpapi.Route) (*httpapi.Server, error) {
	proxy, err := httpapi.ParseTrustProxy(s.cfg.trustProxy)
	if err != nil {
		return nil, fmt.Errorf("--trust-proxy: %w", err)
	}
	client, err := s.cfg.webClient()
	if err != nil {
		return nil, err
	}
	// Cookie names get a suffix, so that several instances on one host do not share cookies. keys.Cookies is a random
	// text that identifies this instance. Unlike the other keys, it may be public.
	cookieSuffix := keys.Cookies[:min(8, len(keys.Cookies))]
	mediaWebhook := httpapi.Route{ // at which media servers report who joins or leaves
		Method: http.MethodPost, Path: mediaReportPath, Handler: s.media.Reports(),
		RawBody: true,                // the signature of a report covers the exact bytes of the body
		Rate:    protocol.RateExempt, // a busy media server sends many reports
	}
	return httpapi.New(httpapi.Config{
		Service: s.operations, Auth: s.authenticator, DB: s.db, Debug: s.cfg.debugPanel, Blobs: s.blobs, Files: linkKey,
		RefusedTypes: filecheck.ParseTypes(s.cfg.refusedTypes),
		VideoStored:  func(ctx context.Context, id protocol.FileID) error { return s.jobs.EnqueueThumbnail(ctx, id) },
		SocketIO:     s.sockets.ServeSocketIO, NativeWS: s.sockets.ServeNative, Signal: s.media.Signalling(), TURN: s.media.TURN(),
		Routes:    slices.Concat(s.metricsRoutes(), gifRoutes, []httpapi.Route{mediaWebhook}),
		PublicURL: s.cfg.publicURL, CORSOrigins: httpapi.ParseOrigins(s.cfg.corsOrigin), TrustProxy: proxy,
		SetupAccess: s.cfg.effectiveSetupAccess(), SetupLinkToken: keys.setupLinkToken(),
		SecureCookies: s.cfg.secureCookies, CookieSuffix: cookieSuffix,
		Recorders: s.recorder, Log: s.log, Discord: s.newDiscordAPI(), Gateway: s.gateway.Serve, WriteBackup: s.backups.Download,
		BotVoice: s.botVoice.Serve, Health: s.healthParts(), Ready: s.checkReady, Instance: s.instanceInfo, Version: version,
		APIDocs: s.cfg.apiDocs == "on", AccessLog: httpapi.AccessLog(s.cfg.monitoring.accessLog),
		HideAddresses: s.cfg.monitoring.logAddresses == "off", Web: client,
		WebConnects: s.cfg.externalMediaOrigins(), // other servers to which the web client may connect
	}), nil
}
