package loadtest

import (
	"bytes"
	"context"
	"crypto/tls"
	"fmt"
	"math/rand/v2"
	"net/url"
	"strconv"
	"time"

	"github.com/rookery-chat/rookery/cmd/load"
)

// typingTime is how long a user types before sending a message.
const typingTime = time.Second

// sentMark begins the text of each message. The send time follows it, in nanoseconds since the test began.
const sentMark = "load test "

// user is a simulated person.
type user struct {
	*account
	test   *test
	socket *load.Socket
}

// connect opens the socket of a user and subscribes to the user's channels.
func (t *test) connect(ctx context.Context, a *account) (*user, error) {
	options := load.Options{Token: a.accessToken(), OnFrame: t.receive}
	server, err := url.Parse(t.cfg.URL)
	if err != nil {
		return nil, err
	}
	defaultPort := "80"
	if server.Scheme == "https" {
		defaultPort = "443"
		options.TLS = &tls.Config{ServerName: server.Hostname()}
	}
	address := server.Host
	if server.Port() == "" {
		address += ":" + defaultPort
	}
	socket, err := load.Dial(ctx, address, options)
	if err != nil {
		return nil, fmt.Errorf("connect %s: %w", a.name, err)
	}
	if err := socket.Emit("subscribeAll", nil); err != nil {
		socket.Close()
		return nil, fmt.Errorf("subscribe %s: %w", a.name, err)
	}
	return &user{a, t, socket}, nil
}

// run simulates the user, who reads, types and sends until ctx ends.
func (u *user) run(ctx context.Context) {
	defer u.socket.Close()
	for {
		// Wait between 0.5 and 1.5 intervals. The randomness keeps the users from acting all at once.
		wait := time.Duration((0.5 + rand.Float64()) * float64(u.test.cfg.Interval))
		if pause(ctx, wait-typingTime) != nil { // act spends typingTime itself
			return
		}
		if err := u.act(ctx); ctx.Err() != nil {
			return
		} else if err != nil {
			u.test.latencies.fail(err)
		}
	}
}

// act reads a page of messages, types, sends a message and marks it as read. It records two latencies: "history" for
// reading the page, and "storage" for the time until the server has stored the message.
func (u *user) act(ctx context.Context) error {
	channel := u.test.fixture.channel
	pagePath := "/api/messages/channel/" + channel + "?limit=50"
	readStart := time.Now()
	if err := u.account.call(ctx, "GET", pagePath, nil /* body */, nil /* reply */); err != nil {
		return err
	}
	u.test.latencies.add(history, time.Since(readStart))
	if err := u.socket.Emit("typingStart", map[string]string{"channelId": channel}); err != nil {
		return err
	}
	if err := pause(ctx, typingTime); err != nil {
		return err
	}
	// Do not cancel the send when the test ends. The server would store the message anyway, possibly while the cleanup
	// is already deleting the user.
	sendCtx, cancel := context.WithTimeout(context.WithoutCancel(ctx), requestTimeout)
	defer cancel()
	sendStart := time.Now()
	sinceTestBegan := sendStart.Sub(u.test.begin)
	text := sentMark + strconv.FormatInt(sinceTestBegan.Nanoseconds(), 10)
	messageID, err := u.socket.SendMessage(sendCtx, channel, text)
	if err != nil {
		return fmt.Errorf("send a message: %w", err)
	}
	u.test.latencies.add(storage, time.Since(sendStart))
	if err := ctx.Err(); err != nil {
		return err
	}
	return u.socket.Emit("markAsRead", map[string]string{"channelId": channel, "lastReadMessageId": messageID})
}

// receive handles the frames of all users' sockets. For a new message, it reads the send time from the text and records
// how long the message took to arrive.
func (t *test) receive(frame []byte) {
	_, afterMark, found := bytes.Cut(frame, []byte(sentMark))
	if !found || !bytes.HasPrefix(frame, []byte(`42["newMessage"`)) { // Socket.IO writes 42 before each event
		return
	}
	if sentAt, err := strconv.ParseInt(string(leadingDigits(afterMark)), 10, 64); err == nil {
		t.latencies.add(arrival, time.Since(t.begin)-time.Duration(sentAt))
	}
}

// leadingDigits returns the digits at the start of b: "125" for "125abc".
func leadingDigits(b []byte) []byte {
	rest := bytes.TrimLeft(b, "0123456789")
	return b[:len(b)-len(rest)]
}
