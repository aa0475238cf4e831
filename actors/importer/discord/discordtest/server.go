package discordtest

import (
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"image"
	"image/png"
	"io"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"time"
)

// The secrets of the fake's application, and the code of its template.
const (
	Token        = "Ym90.fake.token-of-the-bot"
	ClientSecret = "secret-of-the-application"
	TemplateCode = "hgM48av5Q69A"
)

// BotID is also the ID of the application.
var BotID = IDAt(99)

// Nowhere is the URL of Discord for servers whose test has none.
const Nowhere = "http://127.0.0.1:1"

// Server is a fake Discord.
type Server struct {
	*Guild
	URL, FileURL string

	LacksMembersIntent, LacksContentIntent bool
	// IsRough makes buckets small, lets links expire, and fails some requests with status 429 or 502 or a broken connection.
	IsRough   bool
	OnRequest func(r *http.Request) // may be nil
	// Intercept may delay a request, or answer it in the fake's place. Unlike OnRequest, it runs concurrently. It may be nil.
	Intercept func(w http.ResponseWriter, r *http.Request) (isAnswered bool)
	Latency   time.Duration

	Requests   int
	Violations []string // of Discord's rules, or of ours about the token

	mu           sync.Mutex
	servers      []*httptest.Server
	buckets      map[string]*bucket
	blockedUntil map[string]time.Time // by URL, because other requests may be on their way already
	grants       map[string]ID        // codes and access tokens
}

// Start starts a Server. The caller must call Close.
func Start(g *Guild) *Server {
	s := &Server{Guild: g, buckets: map[string]*bucket{}, grants: map[string]ID{}, blockedUntil: map[string]time.Time{}}
	routes := http.NewServeMux()
	s.addAPI(routes)
	s.addOAuth(routes)
	s.URL, s.FileURL = s.listen(routes.ServeHTTP), s.listen(s.roughen(s.serveFile))
	return s
}

func (s *Server) listen(serve http.HandlerFunc) string {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		s.mu.Lock()
		intercept, latency := s.Intercept, s.Latency
		s.mu.Unlock()
		if time.Sleep(latency); intercept != nil && intercept(w, r) {
			return
		}
		s.Edit(func() {
			if s.Requests++; s.OnRequest != nil {
				s.OnRequest(r)
			}
			if r.Method != http.MethodGet && !strings.Contains(r.URL.Path, "/oauth2/") {
				s.violate(r, "it writes")
			}
			serve(w, r)
		})
	}))
	s.servers = append(s.servers, server)
	return server.URL
}

// Edit calls f between two requests.
func (s *Server) Edit(f func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	f()
}

// Close returns the violations as an error.
func (s *Server) Close() error {
	for _, server := range s.servers {
		server.Close()
	}
	for grant := range s.grants {
		if strings.HasPrefix(grant, "Bearer ") {
			s.Violations = append(s.Violations, "an access token was not revoked")
		}
	}
	if len(s.Violations) > 0 {
		return errors.New(strings.Join(s.Violations, "\n"))
	}
	return nil
}

// Flags returns the settings that lead Rookery here.
func (s *Server) Flags() []string {
	return []string{"--discord-url", s.URL, "--discord-cdn-url", s.FileURL, "--discord-media-url", s.FileURL}
}

// Variables returns the settings that lead Rookery to one URL.
func Variables(to string) []string {
	return []string{"ROOKERY_DISCORD_URL=" + to, "ROOKERY_DISCORD_CDN_URL=" + to, "ROOKERY_DISCORD_MEDIA_URL=" + to}
}

func (s *Server) violate(r *http.Request, rule string) {
	s.Violations = append(s.Violations, r.URL.Path+": "+rule)
}

func (s *Server) roughen(serve http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		if time.Now().Before(s.blockedUntil[r.RequestURI]) {
			s.violate(r, "it ignores retry_after")
		}
		switch {
		case s.IsRough && s.Requests%23 == 0:
			s.blockedUntil[r.RequestURI] = time.Now().Add(150 * time.Millisecond)
			w.Header().Set("Retry-After", "1")
			reply(w, http.StatusTooManyRequests, Object{"message": "You are being rate limited.", "retry_after": 0.15, "global": true})
		case s.IsRough && s.Requests%19 == 0:
			http.Error(w, "<html>Bad gateway", http.StatusBadGateway)
		case s.IsRough && s.Requests%7 == 0:
			w.Header().Set("Content-Length", "1000")
			_, _ = io.WriteString(w, `[{"id": "the connection breaks after these bytes`)
		default:
			serve(w, r)
		}
	}
}

type bucket struct {
	remaining int
	reset     time.Time
}

func (s *Server) spend(w http.ResponseWriter, r *http.Request) {
	key := r.Pattern + r.PathValue("channel")
	if b := s.buckets[key]; b == nil || time.Now().After(b.reset) {
		s.buckets[key] = &bucket{2, time.Now().Add(100 * time.Millisecond)}
	}
	b := s.buckets[key]
	if b.remaining--; b.remaining < 0 {
		s.violate(r, "its bucket is used up")
	}
	w.Header().Set("X-RateLimit-Bucket", hex.EncodeToString([]byte(r.Pattern)))
	w.Header().Set("X-RateLimit-Remaining", strconv.Itoa(max(b.remaining, 0)))
	w.Header().Set("X-RateLimit-Reset-After", fmt.Sprintf("%.3f", time.Until(b.reset).Seconds()+0.001))
}

func reply(w http.ResponseWriter, status int, body any) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(body)
}

func (s *Server) serveFile(w http.ResponseWriter, r *http.Request) {
	if r.Header.Get("Authorization") != "" {
		s.violate(r, "it sends the token to a file server")
	}
	expiry, _ := strconv.ParseInt(r.FormValue("ex"), 16, 64)
	switch name := filepath.Base(r.URL.Path); {
	case strings.HasPrefix(r.URL.Path, "/attachments/") && expiry < time.Now().Unix(), strings.HasPrefix(name, "deleted"):
		http.Error(w, "This content is no longer available.", http.StatusNotFound)
	case strings.HasSuffix(name, ".png"):
		_ = png.Encode(w, image.NewGray(image.Rect(0, 0, 64, 64)))
	case strings.HasPrefix(r.URL.Path, "/soundboard-sounds/"):
		_, _ = io.WriteString(w, strings.Repeat("\xff\xfb\x90\x00"+strings.Repeat("\x00", 413), 10)) // silent frames of MP3
	default:
		_, _ = io.WriteString(w, name)
	}
}
