package connection

import (
	"context"
	"encoding/json"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	presenceTimeout = 5 * time.Second // for asking a community who is online
	// presencePollInterval is the time between two polls. Each costs the community one lookup per member in a window.
	presencePollInterval = 2 * time.Second
)

// presencePoll is the part of a memberWindow that only plain lists of quiet communities need. The connection asks such a
// community every presencePollInterval which members in the window are online.
type presencePoll struct {
	memberIDs     []protocol.UserID // members in the window
	wasQuiet      bool              // the community was quiet when it last reported on these members
	knownOnline   []protocol.UserID // who was online in that report; only set while wasQuiet
	pollScheduled bool
}

// presenceCounted is the outcome of countOnline.
type presenceCounted struct {
	window        *memberWindow
	onlineCount   int               // members of the community that are online; -1: unknown
	quiet         bool              // the community publishes no presence events now
	hasMembers    bool              // the community has also reported on members, so the next two fields are set
	askedFor      []protocol.UserID // members of the window at the time of the question
	onlineMembers []protocol.UserID // members in askedFor that are online
}

// countOnline asks the community how many members are online. If the community is quiet, it also asks which members of
// the window are online. When the community stops being quiet, it asks for them one last time; then events take over.
func (c *conn) countOnline(window *memberWindow) {
	node, community, ctx := c.server.cfg.Node, window.community.String(), c.server.ctx
	members, wasQuiet, isRoster := slices.Clone(window.memberIDs), window.wasQuiet, window.isRoster()
	counted := &presenceCounted{window: window, onlineCount: -1}
	c.runInBackground(func() {
		ctx, cancel := context.WithTimeout(ctx, presenceTimeout)
		defer cancel()
		kind := string(protocol.KindCommunity)
		presence, err := cluster.ReplyAs[protocol.PresenceAnswer](node.Ask(ctx, kind, community, &protocol.AskOnlineCount{}))
		if err != nil {
			return
		}
		counted.onlineCount, counted.quiet = presence.Online, presence.TooManyOnline // too many for presence events
		reliesOnEvents := !counted.quiet && !wasQuiet
		if isRoster || reliesOnEvents { // the groups of the roster, or events, show the client who is online
			return
		}
		answer := &protocol.OnlineMembers{}
		if len(members) > 0 { // an empty list would ask for all members
			question := &protocol.AskOnlineMembers{Users: members}
			if answer, err = cluster.ReplyAs[protocol.OnlineMembers](node.Ask(ctx, kind, community, question)); err != nil {
				return
			}
		}
		counted.hasMembers, counted.askedFor, counted.onlineMembers = true, members, slices.Clone(answer.Users)
	}, func() { c.onPresenceCounted(counted) })
}

// onPresenceCounted sends the changes to the client, and schedules the next poll of a quiet community.
func (c *conn) onPresenceCounted(counted *presenceCounted) {
	window := counted.window
	if !c.shows(window) {
		return
	}
	c.sendOnlineCount(window, counted.onlineCount)
	if window.isRoster() { // its sharedRoster takes over
		return
	}
	if counted.hasMembers {
		c.sendPresenceChanges(window, counted)
	}
	if counted.quiet || window.wasQuiet || counted.onlineCount < 0 { // a failed request must not end the polls
		c.schedulePresencePoll(window)
	}
}

// sendOnlineCount sends how many members are online, if that is known and has changed.
func (c *conn) sendOnlineCount(window *memberWindow, online int) {
	if online >= 0 && online != window.online && !window.compact {
		window.online = online
		c.sendUnnumbered(protocol.EventPresenceCount.With(protocol.OnlineCount{CommunityID: window.community, Online: online}))
	}
}

// sendPresenceChanges sends which members of the window came online or went offline. A member that has left the window
// counts as offline. The first time, the client gets the state of all members.
func (c *conn) sendPresenceChanges(window *memberWindow, counted *presenceCounted) {
	event := protocol.PresenceWindow{CommunityID: window.community, Online: []protocol.UserID{}, Offline: []protocol.UserID{}}
	for _, u := range counted.onlineMembers {
		if !slices.Contains(window.knownOnline, u) {
			event.Online = append(event.Online, u)
		}
	}
	shownAsOnline := window.knownOnline
	if !window.wasQuiet { // the first time: the client may show any member as online
		shownAsOnline = counted.askedFor
	}
	for _, u := range shownAsOnline {
		if !slices.Contains(counted.onlineMembers, u) {
			event.Offline = append(event.Offline, u)
		}
	}
	window.wasQuiet, window.knownOnline = counted.quiet, counted.onlineMembers
	if !counted.quiet { // from now on the client relies on events
		window.knownOnline = nil
	}
	if len(event.Online)+len(event.Offline) > 0 {
		c.sendUnnumbered(protocol.EventPresenceWindow.With(event))
	}
}

func (c *conn) schedulePresencePoll(window *memberWindow) {
	if !window.pollScheduled {
		window.pollScheduled = true
		time.AfterFunc(presencePollInterval, func() { c.post(func(c *conn) { c.onPresencePollDue(window) }) })
	}
}

// onPresencePollDue refreshes an open window. Then onPresenceCounted schedules the next poll.
func (c *conn) onPresencePollDue(window *memberWindow) {
	window.pollScheduled = false
	switch {
	case !c.shows(window):
	case window.stale && !window.reading: // the list may be outdated, and no read is running
		c.rereadWindow(window) // also calls countOnline
	default:
		c.countOnline(window)
	}
}

// memberIDsOf returns the users in the JSON rows of a member list. It skips rows without a valid userId.
func memberIDsOf(rows []json.RawMessage) (users []protocol.UserID) {
	for _, row := range rows {
		var r struct {
			UserID protocol.UserID `json:"userId"`
		}
		if json.Unmarshal(row, &r) == nil && !r.UserID.IsZero() {
			users = append(users, r.UserID)
		}
	}
	return users
}
