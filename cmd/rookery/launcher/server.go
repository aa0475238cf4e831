package launcher

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/rookery-chat/rookery/protocol/discord"
)

const (
	maxServerWait     = 10 * time.Minute
	serverRetryPeriod = time.Second
	maxAnswerBytes    = 4096
)

var errNotUp = errors.New("the server isn't up")

// awaitServer waits for a server that starts together with the bot, as after a reboot. It returns the URL of its gateway.
func awaitServer(ctx context.Context, cfg Config) (string, error) {
	gatewayURL, err := checkServer(ctx, cfg.Server)
	if errors.Is(err, errNotUp) {
		cfg.Notices.Printf("%v; waiting up to %.0f minutes", err, maxServerWait.Minutes())
	}
	for deadline := time.Now().Add(maxServerWait); errors.Is(err, errNotUp) && time.Now().Before(deadline); {
		select {
		case <-ctx.Done():
			return "", err
		case <-time.After(serverRetryPeriod):
			gatewayURL, err = checkServer(ctx, cfg.Server)
		}
	}
	return gatewayURL, err
}

// checkServer finds a wrong address, which the bot would report as an outage of Discord.
func checkServer(ctx context.Context, server *url.URL) (gatewayURL string, err error) {
	ctx, cancel := context.WithTimeout(ctx, dialTimeout)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, server.String()+discord.APIPath+"/v10/gateway", nil)
	if err != nil {
		return "", fmt.Errorf("reach %s: %w", server, err)
	}
	res, err := http.DefaultTransport.RoundTrip(req)
	if errors.As(err, new(*tls.CertificateVerificationError)) || errors.As(err, new(tls.RecordHeaderError)) {
		return "", fmt.Errorf("reach %s: %w", server, err)
	} else if err != nil {
		return "", fmt.Errorf("%w at %s: %w", errNotUp, server, err)
	}
	defer res.Body.Close()
	if to, err := res.Location(); err == nil {
		return "", fmt.Errorf("%s redirects to %s://%s; --server needs the final address", server, to.Scheme, to.Host)
	}
	if res.StatusCode >= http.StatusInternalServerError || res.StatusCode == http.StatusTooManyRequests {
		return "", fmt.Errorf("%w at %s: status %d", errNotUp, server, res.StatusCode)
	}
	if res.StatusCode != http.StatusOK || !strings.HasPrefix(res.Header.Get("Content-Type"), "application/json") {
		return "", fmt.Errorf("%s doesn't answer like a Rookery server (status %d)", server, res.StatusCode)
	}
	var gateway struct{ URL string }
	_ = json.NewDecoder(io.LimitReader(res.Body, maxAnswerBytes)).Decode(&gateway) // without it, only Discord's hosts are relayed
	return gateway.URL, nil
}
