package launcher

import (
	"context"
	"crypto/rand"
	"crypto/tls"
	"errors"
	"fmt"
	"log"
	"net"
	"net/http"
	"net/url"
	"os"
	"strings"
	"time"

	"github.com/rookery-chat/rookery/protocol/discord"
)

// Config says what to run. All fields are required.
type Config struct {
	Server    *url.URL // from ParseServer
	Command   []string
	Notices   *log.Logger
	WarnAfter time.Duration // without a connection to the gateway
}

// ParseServer returns the origin of an address, which may be that of any page.
func ParseServer(address string) (*url.URL, error) {
	u, err := url.Parse(strings.TrimSpace(address))
	if err != nil || u.Hostname() == "" || u.Scheme != "http" && u.Scheme != "https" {
		return nil, errors.New("--server needs the URL of a Rookery server, such as https://chat.example.com")
	}
	return &url.URL{Scheme: u.Scheme, Host: u.Host}, nil
}

// Run runs the command until it ends. If that fails, the error is an ExitStatus.
func Run(ctx context.Context, cfg Config) error {
	gatewayURL, err := awaitServer(ctx, cfg)
	if err != nil {
		return err
	}
	dir, err := newDirectory(cfg.Notices)
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(dir) }()
	serving, stop := context.WithCancel(context.WithoutCancel(ctx)) // a bot needs the relay while it shuts down
	defer stop()
	relay := newRelay(cfg.Server, newPublicAddress(cfg.Server, gatewayURL), cfg.Notices)
	redirection, err := listen(serving, relay, cfg.Notices)
	if err != nil {
		return err
	}
	variables, err := redirection.environment(dir)
	if err != nil {
		return err
	}
	if err := share(dir); err != nil {
		return fmt.Errorf("make the launcher's files readable: %w", err)
	}
	defer time.AfterFunc(cfg.WarnAfter, func() { warnUnlessConnected(cfg, relay) }).Stop()
	return runProcess(ctx, cfg.Command, variables)
}

func warnUnlessConnected(cfg Config, r *relay) {
	advice := "It may still be starting, or use a runtime that the launcher can't redirect. Then it sends its token to Discord"
	if r.hasRequested.Load() {
		advice = "Its other requests arrive. Check its token, and that the server's proxy forwards WebSockets at " + discord.GatewayPath
	}
	if !r.hasConnected.Load() {
		cfg.Notices.Printf("the bot has not connected to the gateway after %s. %s. See %s/help/bots", cfg.WarnAfter, advice, cfg.Server)
	}
}

// listen serves the relay and the proxy until ctx ends.
func listen(ctx context.Context, relay *relay, notices *log.Logger) (redirection, error) {
	serve := func(handler http.Handler, secure *tls.Config) (*net.TCPAddr, error) {
		listener, err := new(net.ListenConfig).Listen(ctx, "tcp", "127.0.0.1:0")
		if err != nil {
			return nil, fmt.Errorf("listen on loopback: %w", err)
		}
		if secure != nil {
			listener = tls.NewListener(listener, secure)
		}
		server := &http.Server{Handler: handler, ErrorLog: notices, ReadHeaderTimeout: time.Minute}
		go func() { _ = server.Serve(listener) }()
		context.AfterFunc(ctx, func() { _ = server.Close() })
		return listener.Addr().(*net.TCPAddr), nil
	}
	certificate, err := newCertificate(relay.public)
	if err != nil {
		return redirection{}, err
	}
	relayAddress, err := serve(relay, &tls.Config{Certificates: []tls.Certificate{certificate}})
	if err != nil {
		return redirection{}, err
	}
	credentials := url.UserPassword("bot", rand.Text())
	proxyAddress, err := serve(&proxy{credentials, relay, relayAddress.String(), relay.public, http.ProxyFromEnvironment}, nil)
	if err != nil {
		return redirection{}, err
	}
	proxyURL := url.URL{Scheme: "http", User: credentials, Host: proxyAddress.String()}
	return newRedirection(relayAddress.Port, relay.public, proxyURL, certificate.Certificate[0]), nil
}
