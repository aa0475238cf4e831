package push

import (
	"bytes"
	"crypto/tls"
	"encoding/base64"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/locales"
)

// service starts a push service with the given handler. It returns a Sender, a subscription at the service, and the log of
// the Sender.
func service(t *testing.T, handler http.HandlerFunc) (s *Sender, to protocol.PushSubscription, logged *bytes.Buffer) {
	t.Helper()
	server := httptest.NewTLSServer(handler)
	t.Cleanup(server.Close)
	keys, err := NewKeys()
	if err != nil {
		t.Fatal(err)
	}
	logged = &bytes.Buffer{}
	s, err = New(Config{DB: pgtest.New(t), Keys: keys, AllowPrivateAddresses: true, Log: slog.New(slog.NewTextHandler(logged, nil))})
	if err != nil {
		t.Fatal(err)
	}
	trust(s, server)
	to.Endpoint = server.URL + "/secret"
	to.Keys = protocol.SubscriptionKeys{P256DH: keys.PublicKey, Auth: base64.RawURLEncoding.EncodeToString(make([]byte, 16))}
	return s, to, logged
}

// trust makes the Sender accept the certificate of a test server.
func trust(s *Sender, server *httptest.Server) {
	certificates := server.Client().Transport.(*http.Transport).TLSClientConfig.RootCAs
	s.client.Transport.(*http.Transport).TLSClientConfig = &tls.Config{RootCAs: certificates}
}

// TestLongestPushFits sends the longest notifications to a service that accepts as little as that of Firefox on Android,
// or as ntfy.
func TestLongestPushFits(t *testing.T) {
	t.Parallel()
	maxBytes := map[string]int{"/secret/Firefox/": 2302, "/secret/Semaphore-Android/": 4095}
	s, to, logged := service(t, func(w http.ResponseWriter, r *http.Request) {
		if body, err := io.ReadAll(r.Body); err != nil || len(body) > maxBytes[r.URL.Path] {
			w.WriteHeader(http.StatusRequestEntityTooLarge)
			return
		}
		w.WriteHeader(http.StatusCreated)
	})
	for _, character := range []string{"a", "ä", "🎉", "<"} {
		long := strings.Repeat(character, 5000)
		d := persistence.Delivery{
			AuthorName: long, ChannelName: &long, Channel: &protocol.ChannelID{}, Community: &protocol.CommunityID{}, Group: &protocol.GroupID{},
			Message: &protocol.MessageID{}, Spans: []byte(`[{"text":"` + long + `"}]`),
			Parent: &protocol.MessageID{}, AuthorID: protocol.UserID{1}, AuthorAvatar: &protocol.FileID{}, GroupName: &long,
			At: protocol.InstantOf(time.Now()),
		}
		for _, d.Type = range []string{protocol.NoticeUserMention, protocol.NoticeDirectMessage, protocol.NoticeChannelMessage, protocol.NoticeThreadReply} {
			for _, language := range locales.All() {
				d.Language = language.Tag
				for _, agent := range []string{"Firefox/", "Semaphore-Android/"} {
					d.Subscription = protocol.PushSubscription{Endpoint: to.Endpoint + "/" + agent, Keys: to.Keys, UserAgent: &agent}
					if arrived, err := s.send(t.Context(), &d.Subscription, payloadOf(&d)); err != nil || !arrived {
						t.Errorf("%s %s in %s to %s: %v, %v %s", d.Type, character, d.Language, agent, arrived, err, logged)
					}
				}
			}
		}
	}
}

// TestRefusalsAreLoggedOnce has a service refuse several messages. Then it records refusals of 1000 services.
func TestRefusalsAreLoggedOnce(t *testing.T) {
	t.Parallel()
	s, to, logged := service(t, func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(http.StatusForbidden)
		_, _ = w.Write([]byte(`{"reason":"BadJwtToken"}`))
	})
	lines := func() int { return strings.Count(logged.String(), "refuses messages") }
	for range 3 {
		if arrived, err := s.send(t.Context(), &to, payload{}); err != nil || arrived {
			t.Fatal(arrived, err)
		}
	}
	if text := logged.String(); lines() != 1 || !strings.Contains(text, "BadJwtToken") || !strings.Contains(text, "service=127.0.0.1:") || strings.Contains(text, "secret") {
		t.Errorf("logged %s", text)
	}
	for i := range 1000 {
		request := &http.Request{URL: &url.URL{Host: fmt.Sprintf("%d.example.com", i)}}
		s.logRefusal(&http.Response{StatusCode: http.StatusForbidden, Body: http.NoBody, Request: request})
	}
	if lines() != maxRefusals {
		t.Errorf("%d log lines", lines())
	}
}
