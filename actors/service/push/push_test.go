package push

import (
	"crypto/ecdh"
	"crypto/rand"
	"encoding/base64"
	"errors"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// TestCheck checks keys of instances, endpoints, and keys of browsers.
func TestCheck(t *testing.T) {
	t.Parallel()
	keys, err := NewKeys()
	if err != nil {
		t.Fatal(err)
	}
	s, err := New(Config{Keys: keys})
	if err != nil {
		t.Fatal(err)
	}
	if raw, err := base64.RawURLEncoding.DecodeString(s.PublicKey()); err != nil || len(raw) != 65 || raw[0] != 4 {
		t.Errorf("public key = %q", s.PublicKey())
	}
	browser, _ := ecdh.P256().GenerateKey(rand.Reader)
	good := protocol.SubscriptionKeys{
		P256DH: base64.URLEncoding.EncodeToString(browser.PublicKey().Bytes()), Auth: base64.RawURLEncoding.EncodeToString(make([]byte, 16)),
	}
	for _, endpoint := range []string{ // Check makes no request
		"https://push.example.org/abc", "https://ntfy.example.org/upAbC123?up=1", "https://chat.example.org:8443/ntfy/upAbC123?up=1",
	} {
		if err := s.Check(protocol.Subscribe{Endpoint: endpoint, Keys: good}); err != nil {
			t.Errorf("%q: %v", endpoint, err)
		}
	}
	for _, endpoint := range []string{
		"", "http://push.example.org/", "https://", "https://localhost/", "https://localhost./", "https://a.localhost/", "https://postgres/", "https://127.0.0.1/", "https://[::1]/",
		"https://169.254.169.254/latest", "https://user:pass@push.example.org/", "ftp://push.example.org/", "https:push.example.org", "https://[fe80::1%25eth0]/", "https://[::ffff:10.0.0.1]/",
	} {
		if err := s.Check(protocol.Subscribe{Endpoint: endpoint, Keys: good}); !errors.Is(err, errEndpoint) {
			t.Errorf("%q: %v", endpoint, err)
		}
	}
	if _, usable := webpushKeys(good); !usable {
		t.Error("valid keys of a browser are refused")
	}
	for _, bad := range []protocol.SubscriptionKeys{{}, {P256DH: good.P256DH}, {P256DH: good.Auth, Auth: good.Auth}, {P256DH: good.P256DH, Auth: "AAAA"}, {P256DH: "???", Auth: good.Auth}} {
		if err := s.Check(protocol.Subscribe{Endpoint: "https://push.example.org/", Keys: bad}); err != nil {
			t.Errorf("%+v: %v", bad, err)
		}
		if _, usable := webpushKeys(bad); usable {
			t.Errorf("invalid keys are accepted: %+v", bad)
		}
	}
	long := protocol.SubscriptionKeys{P256DH: strings.Repeat("A", protocol.MaxSubscriptionKey+1)}
	if err := s.Check(protocol.Subscribe{Endpoint: "https://push.example.org/", Keys: long}); !errors.Is(err, errKeys) {
		t.Errorf("long keys: %v", err)
	}
	other, _ := NewKeys()
	for _, bad := range []persistence.VAPID{{}, {PublicKey: keys.PublicKey}, {PublicKey: keys.PublicKey, PrivateKey: other.PrivateKey}, {PublicKey: "x", PrivateKey: keys.PrivateKey}} {
		if _, err := New(Config{Keys: bad}); err == nil {
			t.Errorf("New accepts the invalid keys %+v", bad)
		}
	}
}

// TestErrorHidesEndpoint checks that errors, which are logged, do not contain the secret endpoint of a browser.
func TestErrorHidesEndpoint(t *testing.T) {
	t.Parallel()
	s, to, _ := service(t, func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) }) // closes the connection
	if _, err := s.send(t.Context(), &to, payload{}); err == nil || strings.Contains(err.Error(), "secret") {
		t.Errorf("error = %v", err)
	}
}

// TestPayload checks the texts of all types of notifications.
func TestPayload(t *testing.T) {
	t.Parallel()
	shown, name := "Ada", "general"
	long := strings.Repeat("ä", 120)
	channel := protocol.ChannelID{1}
	spans := []byte(`[{"type":"PLAINTEXT","text":"hello"},{"text":null},{"type":"USER_MENTION","text":"@bob"}]`)
	for _, tt := range []struct {
		d           persistence.Delivery
		title, body string
	}{
		{persistence.Delivery{Type: protocol.NoticeUserMention, Channel: &channel, ChannelName: &name, AuthorDisplayName: &shown, Spans: spans}, "#general", "Ada: hello @bob"},
		{persistence.Delivery{Type: protocol.NoticeUserMention, Channel: &channel, ChannelName: &name, AuthorName: "ada"}, "#general", "ada mentioned you"},
		{persistence.Delivery{Type: protocol.NoticeDirectMessage, AuthorName: "ada", Spans: spans}, "Message from ada", "hello @bob"},
		{persistence.Delivery{Type: protocol.NoticeDirectMessage, AuthorName: "ada", IsGroupDM: true}, "Group message from ada",
			"New message"},
		{persistence.Delivery{Type: protocol.NoticeDirectMessage}, "Message from Someone", "New message"},
		{persistence.Delivery{Type: protocol.NoticeChannelMessage, Channel: &channel, ChannelName: &name, AuthorName: "ada"}, "#general", "ada sent a message"},
		{persistence.Delivery{Type: protocol.NoticeUserMention, RepliedUser: &protocol.UserID{}, AuthorName: "ada"},
			"New notification", "ada replied to you"},
		{persistence.Delivery{Type: protocol.NoticeUserMention, RepliedUser: &protocol.UserID{1}, AuthorName: "ada"},
			"New notification", "ada mentioned you"},
		{persistence.Delivery{Type: protocol.NoticeThreadReply, AuthorName: "ada"}, "New notification", "ada replied to a thread"},
		{persistence.Delivery{Type: protocol.NoticeSpecialMention, AuthorName: "ada", Spans: spans}, "New notification", "ada: hello @bob"},
		{persistence.Delivery{Type: protocol.NoticeDirectMessage, AuthorName: "ada", Spans: []byte(`[{"type":"PLAINTEXT","text":"` + long + `"}]`)}, "Message from ada", strings.Repeat("ä", 100) + "..."},
		{persistence.Delivery{Type: protocol.NoticeDirectMessage, AuthorName: "ada", Spans: []byte(`[{"type":"PLAINTEXT","text":"# **Yes** :+1:\n2*3*4"}]`)}, "Message from ada", "Yes 👍 2*3*4"},
		// Neither the limit of the length nor a mention cuts a spoiler open.
		{persistence.Delivery{Type: protocol.NoticeDirectMessage, AuthorName: "ada", Spans: []byte(`[{"type":"PLAINTEXT","text":"It is ||` + long + `||!"}]`)}, "Message from ada", "It is •••!"},
		{persistence.Delivery{Type: protocol.NoticeUserMention, AuthorName: "ada", Spans: []byte(`[{"type":"PLAINTEXT","text":"It is ||"},{"type":"USER_MENTION","text":"@bob"},{"type":"PLAINTEXT","text":"himself||"}]`)}, "New notification", "ada: It is •••"},
	} {
		if p := payloadOf(&tt.d); p.Title != tt.title || p.Body != tt.body {
			t.Errorf("%+v: %q %q", tt.d, p.Title, p.Body)
		}
	}
}

func TestUrgency(t *testing.T) {
	t.Parallel()
	bob, other := protocol.UserID{1}, protocol.UserID{2}
	mentionOf := func(user protocol.UserID) string { return `[{"type":"USER_MENTION","userId":"` + user.String() + `"}]` }
	const plain = `[{"type":"PLAINTEXT","text":"hello","userId":null}]`
	for _, tt := range []struct {
		kind, spans string
		group       *protocol.GroupID
		want        string
	}{
		{protocol.NoticeUserMention, mentionOf(bob), nil, "high"},
		{protocol.NoticeSpecialMention, plain, nil, "high"},
		{protocol.NoticeDirectMessage, plain, &protocol.GroupID{1}, "high"},
		{protocol.NoticeChannelMessage, plain, nil, "normal"},
		{protocol.NoticeThreadReply, plain, nil, "normal"},
		{protocol.NoticeThreadReply, mentionOf(other), nil, "normal"},
		{protocol.NoticeThreadReply, plain, &protocol.GroupID{1}, "high"},
	} {
		p := payloadOf(&persistence.Delivery{User: bob, Type: tt.kind, Group: tt.group, Spans: []byte(tt.spans)})
		if string(p.urgency) != tt.want {
			t.Errorf("%s with %s: urgency %s, want %s", tt.kind, tt.spans, p.urgency, tt.want)
		}
	}
}

// TestUndisturbedInTimeZone has a user in Tokyo who does not want to be disturbed from 22:00 to 7:00.
func TestUndisturbedInTimeZone(t *testing.T) {
	t.Parallel()
	start, end, zone := "22:00", "07:00", "Asia/Tokyo"
	d := persistence.Recipient{DoNotDisturb: true, DNDStart: &start, DNDEnd: &end, TimeZone: &zone}
	if !doNotDisturb(&d, time.Date(2026, 11, 24, 14, 0, 0, 0, time.UTC)) || doNotDisturb(&d, time.Date(2026, 11, 24, 23, 0, 0, 0, time.UTC)) {
		t.Error("the user is disturbed at 23:00, or not at 8:00")
	}
}
