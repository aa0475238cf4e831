package crowd

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	mathrand "math/rand/v2"
	"strconv"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/rookery-chat/rookery/protocol"
)

const (
	pageSize   = 50 // messages
	listedRows = 50 // members

	messageLength = 130 // characters
	// sentMark begins the text of each message. The send time follows it, see Crowd.began.
	sentMark = "load test "
	// filler follows. It repeats nothing, because that would flatter compression.
	filler = "Has anyone tried the new trail behind the old mill? We could meet on Saturday around nine, and get lunch in town afterward."
)

// Visit says who opens which channel or DM.
type Visit struct {
	Token                    string // access token
	User, Community, Channel string // ids
	Group                    string // the ID of a DM, instead of Channel
	IsPassive                bool   // the person shows no conversation; for Connect and Watch
	Node                     int    // index of the crowd's origin
}

// inConversation adds the channel or DM to a request.
func (v Visit) inConversation(request fields) fields {
	if v.Group != "" {
		request["directMessageGroupId"] = v.Group
	} else {
		request["channelId"] = v.Channel
	}
	return request
}

func (v Visit) focusedChannels() []string {
	if v.Group != "" || v.IsPassive {
		return []string{}
	}
	return []string{v.Channel}
}

// Person is a user with the web client in a browser tab, which shows the end of one channel or DM.
type Person struct {
	crowd  *Crowd
	visit  Visit
	socket *socket

	// Requests that follow from events.
	receipts, laterReceipts, userLookups throttle

	mu             sync.Mutex
	hidden         bool
	showsMembers   bool
	turnedUnread   bool                 // the channel, while the tab was hidden or closed
	newest, read   string               // ids of the channel's newest message, and of the last one that was marked as read
	reported       string               // like read, for marks without a reply
	known, missing map[string]knowledge // by user; known includes missing, which is not requested yet
	unneeded       knowledge            // of any user
}

// Open opens the client, and returns when it has loaded the channel. The caller must call Close. For a DM, use Connect and Watch.
func (c *Crowd) Open(ctx context.Context, v Visit) (*Person, error) {
	p, err := c.Connect(ctx, v)
	if err != nil {
		return nil, err
	}
	if err := p.loadFirstScreen(); err != nil {
		p.Close()
		return nil, err
	}
	return p, nil
}

// Connect is like Open, but loads nothing.
func (c *Crowd) Connect(ctx context.Context, v Visit) (*Person, error) {
	s, err := c.dial(ctx, c.socketURL(v), fields{
		"token": v.Token, "mode": "focused", "passive": true, "focus": v.focusedChannels(), "compressedPages": true,
		"reactions": "counts", "dittos": true, "messageEndsTyping": true, "figures": false,
		"client": fields{"name": "rookery-web", "version": "1"}, // the server lets only this client read without turning idle
	})
	if err != nil {
		return nil, err
	}
	p := &Person{crowd: c, visit: v, socket: s, known: map[string]knowledge{v.User: profile}, missing: map[string]knowledge{}}
	p.receipts = throttle{delay: 250 * time.Millisecond, interval: time.Second, run: p.markRead}
	p.laterReceipts = throttle{delay: 250 * time.Millisecond, interval: 8*time.Second + mathrand.N(4*time.Second), run: p.reportProgress}
	p.userLookups = throttle{delay: 10 * time.Millisecond, interval: 250 * time.Millisecond, run: p.lookUpUsers}
	go s.read(p.handleEvent)
	return p, nil
}

// Watch turns a person who has only connected into one whose tab has been open for long. In a channel, it shows the member list.
func (p *Person) Watch() error {
	p.KnowEveryone()
	if p.visit.Group != "" || p.visit.IsPassive {
		return nil
	}
	p.focus(p.visit.focusedChannels())
	return p.ShowMembers()
}

// StaggerReadMarks moves the next read mark to a random moment. Otherwise, people who began to read together mark in waves.
func (p *Person) StaggerReadMarks() { p.laterReceipts.stagger() }

func (p *Person) loadFirstScreen() error {
	p.focus([]string{p.visit.Channel})
	var requests errgroup.Group
	requests.Go(func() error {
		frame, err := p.socket.request("start.get", fields{"communityId": p.visit.Community, "unread": "any", "screen": "true"})
		_, screen, _ := bytes.Cut(frame, []byte(`"screen":{`))
		p.handleFirstScreen(screen)
		return err
	})
	requests.Go(func() error { return p.loadPage(protocol.DetailsUnread) })
	return requests.Wait()
}

func (p *Person) handleFirstScreen(screen []byte) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if !bytes.Contains(screen, []byte(`"color":"`)) {
		p.unneeded |= roles
	}
	if bytes.Contains(screen, []byte(`"complete":true`)) {
		p.unneeded |= nickname
	}
}

func (p *Person) countIfUnread() (err error) {
	p.mu.Lock()
	isUnread := p.turnedUnread
	p.turnedUnread = false
	p.mu.Unlock()
	if isUnread {
		_, err = p.socket.request("receipt.count", fields{"channelId": p.visit.Channel})
	}
	return err
}

func (p *Person) focus(channels []string) {
	p.socket.notify("focus", fields{"channels": channels, "community": p.visit.Community})
}

func (p *Person) handleEvent(name string, frame []byte) {
	p.crowd.recordEvent(name)
	switch name {
	case "newMessage", "newDirectMessage":
		p.handleMessage(frame)
	case "userTyping":
		user := string(stringAfter(frame, `"userId":"`))
		p.mu.Lock()
		defer p.mu.Unlock()
		p.keepSender(user, frame)
		if bytes.Contains(frame, []byte(`"isTyping":true`)) {
			p.need(user, profile)
		}
	case "unread":
		if string(stringAfter(frame, `"ch":"channel:`)) == p.visit.Channel {
			p.mu.Lock()
			defer p.mu.Unlock()
			p.turnedUnread = true
		}
	}
}

func (p *Person) handleMessage(frame []byte) {
	sentAt, _, _ := bytes.Cut(stringAfter(frame, sentMark), []byte(" "))
	if sinceBegan, err := strconv.ParseInt(string(sentAt), 10, 64); err == nil {
		p.crowd.recordWait(&p.crowd.report.Delivery, p.crowd.began.Add(time.Duration(sinceBegan)))
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.newest = string(stringAfter(frame, `"message":{"id":"`))
	if p.visit.Group != "" {
		p.receipts.trigger()
	} else {
		p.laterReceipts.trigger()
	}
	author := string(stringAfter(frame, `"authorId":"`))
	p.keepSender(author, frame)
	p.need(author, everything)
}

// markRead sends a read receipt, if the person sees a message that has none with a reply.
func (p *Person) markRead() {
	if mark := p.nextMark(&p.read); mark != nil {
		_, _ = p.socket.request("receipt.mark", mark)
	}
}

// reportProgress is markRead without a reply, for a person who follows a channel.
func (p *Person) reportProgress() {
	if mark := p.nextMark(&p.reported); mark != nil {
		p.socket.notify("receipt.mark", mark)
	}
}

// nextMark returns nil unless the person sees a newer message than *last.
func (p *Person) nextMark(last *string) fields {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.hidden || p.newest == "" || p.newest == *last || p.newest == p.read {
		return nil
	}
	*last = p.newest
	mark := p.visit.inConversation(fields{"lastReadMessageId": p.newest})
	if p.visit.Group == "" {
		mark["echo"] = false
	}
	return mark
}

// ShowMembers opens the member list, and returns when it has loaded.
func (p *Person) ShowMembers() error {
	p.mu.Lock()
	p.showsMembers = true
	p.mu.Unlock()
	frame, err := p.socket.request("member.window",
		fields{"communityId": p.visit.Community, "offset": 0, "count": listedRows, "compact": true})
	if err != nil {
		return err
	}
	var reply struct {
		OK struct{ Rows []struct{ UserID string } }
	}
	if err := json.Unmarshal(frame, &reply); err != nil {
		return fmt.Errorf("decode the member list: %w", err)
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, row := range reply.OK.Rows {
		p.known[row.UserID] |= profile
	}
	return nil
}

// Hide puts the tab into the background, where the person reads nothing. It skips the 30 seconds for which the client
// keeps the channel in focus.
func (p *Person) Hide() {
	p.markRead()
	p.mu.Lock()
	p.hidden = true
	showsMembers := p.showsMembers
	p.mu.Unlock()
	p.socket.notify("presence.online", fields{"idle": true})
	if showsMembers {
		p.socket.notify("member.window", fields{"communityId": p.visit.Community, "count": 0})
	}
	p.focus([]string{})
}

// Show brings a hidden tab back, and returns when it has caught up.
func (p *Person) Show() error {
	p.mu.Lock()
	showsMembers := p.showsMembers
	p.hidden, p.newest = false, ""
	p.mu.Unlock()
	p.socket.send("ping", fields{"op": "ping"})
	p.socket.notify("presence.online", fields{"idle": false})
	p.focus([]string{p.visit.Channel})
	if err := p.countIfUnread(); err != nil {
		return err
	}
	if showsMembers {
		if err := p.ShowMembers(); err != nil {
			return err
		}
	}
	return p.LoadPage()
}

// Say types for a while, sends a message, and waits until the server has stored it. If ctx ends during the typing, Say
// sends nothing. It never abandons a message that it has sent, so that the caller can delete the user afterwards.
func (p *Person) Say(ctx context.Context, typingTime time.Duration) error {
	const typingRepeat = 5 * time.Second
	where := p.visit.inConversation(fields{})
	for left := typingTime; left > 0; left -= typingRepeat {
		p.socket.notify("typing.start", where)
		if err := Sleep(ctx, min(left, typingRepeat)); err != nil {
			return err
		}
	}
	if typingTime > 0 {
		p.socket.notify("typing.stop", p.visit.inConversation(fields{"sent": true}))
	}
	start := time.Now()
	text := fmt.Sprintf("%s%d %s", sentMark, start.Sub(p.crowd.began), filler)
	_, err := p.socket.request("message.send", p.visit.inConversation(fields{
		"spans":       []fields{{"type": "PLAINTEXT", "text": text[:messageLength]}},
		"attachments": []string{}, "nonce": rand.Text(),
	}))
	if err == nil {
		p.crowd.recordWait(&p.crowd.report.Storage, start)
	}
	return err
}

// React adds a thumbs-up to a message.
func (p *Person) React(message string) error {
	_, err := p.socket.request("reaction.add", fields{"messageId": message, "emoji": "👍"})
	return err
}

// Discard makes the person drop all further frames unread, which keeps up with any server. The server ends the connection after
// a minute without a pong.
func (p *Person) Discard() { p.socket.discards.Store(true) }

// Request sends any request, and returns the frame of its reply.
func (p *Person) Request(op string, body map[string]any) ([]byte, error) {
	return p.socket.request(op, body)
}

// ReceivedBytes returns the size of all frames that the person has received.
func (p *Person) ReceivedBytes() int64 { return p.socket.received.Load() }

// Close closes the tab.
func (p *Person) Close() { p.socket.close() }
