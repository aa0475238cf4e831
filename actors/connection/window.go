package connection

import (
	"bytes"
	"encoding/json"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/boundedjson"
	"github.com/rookery-chat/rookery/protocol/rookeryws"
)

const (
	maxWindows = 8 // of one connection
	// headingInterval is how long a compact window of a quiet community holds back a change of only the headings. In a
	// crowd, their counts change all the time.
	headingInterval = 10 * time.Second
)

// memberWindow is the part of a member list that a native client shows. The client gets all rows once, and then the
// changed ones. A window shows a roster, sorted by presence, role and name, or a plain list, in the order of joining.
type memberWindow struct {
	community protocol.CommunityID
	operation *protocol.Operation // reads the rows: MemberRoster, or MemberList for a plain list
	body      json.RawMessage     // request for the operation
	compact   bool                // see rookeryws.Window
	opened    bool                // the client has the first rows
	reading   bool                // the operation is running
	stale     bool                // the rows must be read again: the members changed during the operation, or it failed

	// What the client has received.
	rows   []json.RawMessage
	groups json.RawMessage // headings of a roster
	online int             // members of the community that are online; -1: not sent yet
	sentAt int64           // socket.Now() of the last memberWindow event

	// Only for a roster.
	part   protocol.RosterRange
	shared *sharedRoster // updates the window; nil until the first read begins
	quiet  bool          // the community was quiet at the last update

	presencePoll // only for a plain list
}

var errWindow = protocol.BadRequest(protocol.ReasonBadRequest, "A window names a community and up to 100 members")

func (w *memberWindow) isRoster() bool { return w.operation == &protocol.MemberRoster.Operation }

// windowOptions is what a client sends to open, move or close a window.
type windowOptions rookeryws.Window

func (o *windowOptions) valid() bool {
	hasValidOffset := o.Offset == nil || *o.Offset >= 0
	return !o.CommunityID.IsZero() && o.Count >= 0 && o.Count <= rookeryws.MaxWindow && hasValidOffset
}

// rowsOperation returns the operation that reads the rows of the window, and its request.
func (o *windowOptions) rowsOperation() (op *protocol.Operation, body json.RawMessage) {
	fields := map[string]any{"communityId": o.CommunityID, "limit": o.Count}
	if o.Offset == nil {
		op, fields["after"] = &protocol.MemberList.Operation, o.After
	} else {
		op, fields["offset"] = &protocol.MemberRoster.Operation, *o.Offset
		if !o.ChannelID.IsZero() {
			fields["channelId"] = o.ChannelID
		}
	}
	body, _ = json.Marshal(fields) // cannot fail for these types
	return op, body
}

// setWindow opens, moves or closes a window. It returns the request that reads the rows, or nil if it has already replied.
func (c *conn) setWindow(r *rookeryws.Request) *request {
	var options windowOptions
	switch err := boundedjson.Unmarshal(r.D, &options); { // r.D is the body of the request
	case err != nil || !options.valid():
		c.replyError(r.ID, errWindow)
		return nil
	case options.Count == 0:
		c.removeWindow(options.CommunityID)
		c.watchCommunities()
		c.replyOK(r.ID)
		return nil
	case c.windows[options.CommunityID] == nil && len(c.windows) >= maxWindows:
		c.replyError(r.ID, protocol.BadRequest(protocol.ReasonTooManyWindows, "Too many windows"))
		return nil
	}
	op, body := options.rowsOperation()
	window := &memberWindow{community: options.CommunityID, operation: op, body: body, online: -1, reading: true}
	if window.isRoster() {
		window.part, window.compact = protocol.RosterRange{Offset: *options.Offset, Limit: options.Count, Channel: options.ChannelID}, options.Compact
	}
	c.removeWindow(options.CommunityID) // the window that moves
	if c.windows == nil {
		c.windows = map[protocol.CommunityID]*memberWindow{}
	}
	c.windows[options.CommunityID] = window
	c.watchCommunities() // before the rows are read, so that no change is missed
	return &request{op: op, body: body, id: r.ID, wantsReply: r.ID != 0, window: window}
}

func (c *conn) removeWindow(community protocol.CommunityID) {
	if window := c.windows[community]; window != nil && window.shared != nil {
		c.server.rosters.leave(window.shared, window)
	}
	delete(c.windows, community)
}

func (c *conn) removeAllWindows() {
	for community := range c.windows {
		c.removeWindow(community)
	}
}

// shows reports whether the client still has a window, and has neither closed nor moved it.
func (c *conn) shows(window *memberWindow) bool {
	return c.state == stateLive && c.windows[window.community] == window
}

// starterOf returns what runs a request: Config.Start, unless the request opens a roster that the node can share.
func (c *conn) starterOf(r *request) Start {
	window := r.window
	if window == nil || !window.isRoster() || window.opened || !c.shows(window) {
		return c.server.cfg.Start
	}
	reader := rosterReader{conn: c, window: window, user: c.caller.UserID, part: window.part, compact: window.compact}
	window.shared = c.server.rosters.join(c.server, window.community, reader) // before the read, so that no change is missed
	return window.shared.starterFor(reader)
}

// watchCommunities asks the relay to report changes of the communities with a window.
func (c *conn) watchCommunities() {
	if c.state != stateLive { // not logged in; startSession calls watchCommunities again
		return
	}
	var topics []protocol.Topic
	for id := range c.windows {
		topics = append(topics, protocol.CommunityTopic(id))
	}
	c.server.cfg.Relay.WatchMembers(c.socket, c.caller, topics)
}

// onCommunityChanged has a window read again. The relay reports changes at most once a second.
func (c *conn) onCommunityChanged(m *protocol.MemberListChanged) {
	window := c.windows[protocol.CommunityID(m.Topic.ID)]
	switch {
	case c.state != stateLive || window == nil:
	case window.shared != nil:
		window.shared.onChanged(m.OnlyPresence)
	case window.reading:
		window.stale = true
	default:
		c.rereadWindow(window)
	}
}

// onRosterUpdate sends the client what has changed in its part of a sharedRoster.
func (c *conn) onRosterUpdate(window *memberWindow, update rosterUpdate) {
	if !c.shows(window) {
		return
	}
	window.quiet = update.quiet
	switch {
	case window.reading:
		window.stale = true
		return
	case update.part == nil: // the operation checks the permission, and hides what this user may not see
		c.rereadWindow(window)
	default:
		c.sendChangedRows(window, update.part.rows(window.compact), update.part.groups)
		if headingsWait := !bytes.Equal(window.groups, update.part.groups); headingsWait {
			window.shared.updateSoon()
		}
	}
	c.sendOnlineCount(window, update.online)
}

// rereadWindow runs the window's operation again for this client alone. onWindowRead gets the rows.
func (c *conn) rereadWindow(window *memberWindow) {
	window.stale, window.reading = false, true
	if !window.isRoster() { // a rosterUpdate has the count
		c.countOnline(window)
	}
	c.enqueueRequest(&request{op: window.operation, body: window.body, window: window, internal: true /* no reply */})
}

// onWindowRead handles the result of the window's operation. The first result answers the client's own request, and
// onRequestDone sends it. For a later result, onWindowRead sends the rows that changed.
func (c *conn) onWindowRead(window *memberWindow, result any, err error) {
	window.reading = false
	if !c.shows(window) {
		return
	}
	if err != nil && window.opened && retryable(err) {
		if window.isRoster() {
			window.shared.updateSoon()
		} else {
			window.stale = true
			c.schedulePresencePoll(window) // onPresencePollDue reads stale windows again
		}
		return
	}
	if roster, ok := result.(*protocol.Roster); ok && err == nil && window.compact {
		for i := range roster.Rows {
			roster.Rows[i].User.LastSeen = nil // in place, because result is also the reply
		}
	}
	var rows []json.RawMessage
	var groups json.RawMessage
	if err == nil {
		rows, groups, err = window.parseResult(result)
	}
	if err != nil { // usually the user may not see the members any more
		c.removeWindow(window.community)
		c.watchCommunities()
		if window.opened {
			c.sendChangedRows(window, nil /* no rows */, nil /* no groups */)
		}
		return
	}
	if !window.isRoster() { // the rows of a plain list do not say who is online
		window.memberIDs = memberIDsOf(rows) // the members whose presence is polled
	}
	isFirst := !window.opened
	if isFirst {
		window.opened, window.rows, window.groups = true, rows, groups
	} else {
		c.sendChangedRows(window, rows, groups)
	}
	if window.isRoster() {
		window.shared.start()
		if _, isShared := result.(*encodedRoster); window.stale || isFirst && !isShared { // such a reader may need polls
			window.stale = false
			window.shared.updateSoon()
		}
	}
	switch {
	case window.stale:
		c.rereadWindow(window)
	case isFirst && !window.compact:
		c.countOnline(window)
	}
}

func (w *memberWindow) parseResult(result any) (rows []json.RawMessage, groups json.RawMessage, err error) {
	if shared, ok := result.(*encodedRoster); ok {
		return shared.Rows, shared.Groups, nil
	}
	text, err := encodeResult(result)
	if err != nil {
		return nil, nil, err
	}
	if !w.isRoster() {
		err = json.Unmarshal(text, &rows)
		return rows, nil, err
	}
	var roster encodedRoster
	err = json.Unmarshal(text, &roster)
	return roster.Rows, roster.Groups, err
}

// sendChangedRows sends the differences from the rows and groups that the client has.
func (c *conn) sendChangedRows(window *memberWindow, rows []json.RawMessage, groups json.RawMessage) {
	if event, ok := window.change(rows, groups, socket.Now()); ok {
		c.sendUnnumbered(protocol.EventMemberWindow.With(event))
	}
}

// change sets the window's rows and groups, and returns the event that does the same in the client, if it needs one.
func (w *memberWindow) change(rows []json.RawMessage, groups json.RawMessage, now int64) (event protocol.MemberWindow, ok bool) {
	event = protocol.MemberWindow{CommunityID: w.community, Count: len(rows), Rows: []protocol.WindowRow{} /* not null */}
	for i, row := range rows {
		if i < len(w.rows) && bytes.Equal(row, w.rows[i]) {
			continue
		}
		from := -1
		if w.compact {
			from = slices.IndexFunc(w.rows, func(old json.RawMessage) bool { return bytes.Equal(old, row) })
		}
		if from >= 0 {
			event.Moved = appendMove(event.Moved, i, from)
		} else {
			event.Rows = append(event.Rows, protocol.WindowRow{Index: i, Row: row})
		}
	}
	if !bytes.Equal(groups, w.groups) {
		event.Groups = groups
	}
	rowsChanged := len(event.Rows)+len(event.Moved) > 0 || len(rows) != len(w.rows)
	w.rows = rows // also if they are equal: the old ones may be a copy that no other window shares
	headingsWait := w.compact && w.quiet && now-w.sentAt < int64(headingInterval)
	if !rowsChanged && (event.Groups == nil || headingsWait) {
		return event, false
	}
	w.groups, w.sentAt = groups, now
	return event, true
}

// appendMove adds the move of one row, by extending the last move if possible.
func appendMove(moves []protocol.MovedRows, index, from int) []protocol.MovedRows {
	if len(moves) > 0 {
		if last := &moves[len(moves)-1]; last.Index+last.Count == index && last.From+last.Count == from {
			last.Count++
			return moves
		}
	}
	return append(moves, protocol.MovedRows{Index: index, From: from, Count: 1})
}

// sendUnnumbered sends an event without a number, which is lost if the socket breaks.
func (c *conn) sendUnnumbered(e protocol.Event) {
	c.socket.Send(rookeryws.AppendUnnumbered(nil, e.Name, e.Payload))
}
