package webtest

import (
	"crypto/rand"
	"encoding/base64"
	"encoding/pem"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/gorilla/websocket"
)

// PushService passes a server's pushes to one Firefox, in the protocol of Mozilla's push service. It can't read them.
type PushService struct {
	t         testing.TB
	endpoints *httptest.Server
	acks      chan int

	mu      sync.Mutex
	firefox *websocket.Conn
}

// StartWithPush is StartWithCalls with a push service on loopback, which the server's Firefox uses.
func StartWithPush(t testing.TB) (*Server, *PushService) {
	t.Helper()
	p := &PushService{t: t, acks: make(chan int, 100)}
	p.endpoints = httptest.NewTLSServer(http.HandlerFunc(p.forward))
	t.Cleanup(p.endpoints.Close)
	sockets := httptest.NewServer(http.HandlerFunc(p.serveFirefox))
	t.Cleanup(sockets.Close)
	certificate := filepath.Join(t.TempDir(), "push.pem")
	block := &pem.Block{Type: "CERTIFICATE", Bytes: p.endpoints.Certificate().Raw}
	if err := os.WriteFile(certificate, pem.EncodeToMemory(block), 0o600); err != nil {
		t.Fatal(err)
	}
	s := newServerWithCalls(t, []string{"--outbound-allow", "127.0.0.1"})
	s.env = []string{"SSL_CERT_FILE=" + certificate}
	s.pushPreferences = fmt.Sprintf(`
		user_pref("dom.push.serverURL", "ws://%s/");
		user_pref("dom.push.testing.allowInsecureServerURL", true);
		user_pref("dom.push.connection.enabled", true);
		user_pref("network.manage-offline-status", false);
		user_pref("alerts.useSystemBackend", false);
		user_pref("permissions.default.desktop-notification", 1);`, sockets.Listener.Addr())
	s.Launch(t)
	return s, p
}

// AwaitDelivery waits until Firefox has decrypted a push and given it to the service worker.
func (p *PushService) AwaitDelivery() {
	p.t.Helper()
	const delivered = 100
	select {
	case code := <-p.acks:
		if code != delivered {
			p.t.Fatalf("Firefox acknowledged a push with the code %d", code)
		}
	case <-time.After(waitTimeout):
		p.t.Fatal("Firefox got no push")
	}
}

func (p *PushService) serveFirefox(w http.ResponseWriter, r *http.Request) {
	socket, err := (&websocket.Upgrader{
		Subprotocols: []string{"push-notification"}, CheckOrigin: func(*http.Request) bool { return true },
	}).Upgrade(w, r, nil)
	if err != nil {
		return
	}
	defer socket.Close()
	p.mu.Lock()
	p.firefox = socket
	p.mu.Unlock()
	for {
		var request struct {
			MessageType, ChannelID string
			Updates                []struct{ Code int }
		}
		if socket.ReadJSON(&request) != nil {
			return
		}
		reply := object{"messageType": request.MessageType, "status": http.StatusOK, "channelID": request.ChannelID}
		switch request.MessageType {
		case "hello":
			reply["uaid"], reply["use_webpush"] = strings.Repeat("a", 32), true
			p.send(reply)
		case "register", "unregister":
			reply["pushEndpoint"] = p.endpoints.URL + "/" + request.ChannelID
			p.send(reply)
		case "ack":
			for _, update := range request.Updates {
				p.acks <- update.Code
			}
		}
	}
}

func (p *PushService) forward(w http.ResponseWriter, r *http.Request) {
	body, _ := io.ReadAll(r.Body) // Firefox refuses an incomplete one
	p.send(object{
		"messageType": "notification", "channelID": r.URL.Path[1:], "version": rand.Text(),
		"data": base64.RawURLEncoding.EncodeToString(body), "headers": object{"encoding": r.Header.Get("Content-Encoding")},
	})
	w.WriteHeader(http.StatusCreated)
}

func (p *PushService) send(message object) {
	p.mu.Lock()
	defer p.mu.Unlock()
	_ = p.firefox.WriteJSON(message) // AwaitDelivery notices a failure
}
