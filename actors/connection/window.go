package connection

import (
	"bytes"
	"encoding/json"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/rookeryws"
)

const maxWindows = 8 // of one connection

// memberWindow is the part of a member list that a native client shows. The client gets all rows once, and then the
// changed ones. A window shows a roster, sorted by presence, role and name, or a plain list, in the order of joining.
type memberWindow struct {
	community protocol.CommunityID
	operation *protocol.Operation // reads the rows: MemberRoster, or MemberList for a plain list
	body      json.RawMessage     // request for the operation
	opened    bool                // the client has the first rows
	reading   bool                // the operation is running
	stale     bool                // the rows must be read again: the members changed during the operation, or it failed

	// What the client has received.
	rows   []json.RawMessage
	groups json.RawMessage // headings of a roster
	online int             // members of the community that are online; -1: not sent yet

	presencePoll // in a quiet community, the connection regularly asks which of the window's members are online
}

var errWindow = protocol.BadRequest(protocol.ReasonBadRequest, "A window names a community and up to 100 members")

func (w *memberWindow) isRoster() bool { return w.operation == &protocol.MemberRoster.Operation }

// windowOptions is what a client sends to open, move or close a window.
type windowOptions struct {
	CommunityID protocol.CommunityID `json:"communityId"`
	Count       int                  `json:"count"`  // rows; 0 closes the window
	After       string               `json:"after"`  // the cursor at which a plain list begins, see protocol.ListMembers
	Offset      *int                 `json:"offset"` // number of the first row of a roster; nil for a plain list
}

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
	}
	body, _ = json.Marshal(fields) // cannot fail for these types
	return op, body
}

// setWindow opens, moves or closes a window. It returns the request that reads the rows, or nil if it has already replied.
func (c *conn) setWindow(r *rookeryws.Request) *request {
	var options windowOptions
	switch err := json.Unmarshal(r.D, &options); { // r.D is the body of the request
	case err != nil || !options.valid():
		c.replyError(r.ID, errWindow)
		return nil
	case options.Count == 0:
		delete(c.windows, options.CommunityID)
		c.watchCommunities()
		c.replyOK(r.ID)
		return nil
	case c.windows[options.CommunityID] == nil && len(c.windows) >= maxWindows:
		c.replyError(r.ID, protocol.BadRequest(protocol.ReasonTooManyWindows, "Too many windows"))
		return nil
	}
	op, body := options.rowsOperation()
	window := &memberWindow{community: options.CommunityID, operation: op, body: body, online: -1, reading: true}
	if c.windows == nil {
		c.windows = map[protocol.CommunityID]*memberWindow{}
	}
	c.windows[options.CommunityID] = window
	c.watchCommunities() // before the rows are read, so that no change is missed
	return &request{op: op, body: body, id: r.ID, wantsReply: r.ID != 0, window: window}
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

// onCommunityChanged reads a window again. The relay reports changes at most once a second.
func (c *conn) onCommunityChanged(m *protocol.MemberListChanged) {
	window := c.windows[protocol.CommunityID(m.Topic.ID)]
	switch {
	case c.state != stateLive || window == nil:
	case window.reading:
		window.stale = true
	default:
		c.rereadWindow(window)
	}
}

// rereadWindow reads the rows and the number of online members again. onWindowRead gets the rows.
func (c *conn) rereadWindow(window *memberWindow) {
	window.stale, window.reading = false, true
	c.countOnline(window)
	c.enqueueRequest(&request{op: window.operation, body: window.body, window: window, internal: true /* no reply */})
}

// onWindowRead handles the result of the window's operation. The first result answers the client's own request, and
// onRequestDone sends it. For a later result, onWindowRead sends the rows that changed.
func (c *conn) onWindowRead(window *memberWindow, result any, err error) {
	window.reading = false
	if c.state != stateLive || c.windows[window.community] != window { // the client has closed or moved the window
		return
	}
	if err != nil && window.opened && retryable(err) {
		window.stale = true
		c.schedulePresencePoll(window) // onPresencePollDue reads stale windows again
		return
	}
	var rows []json.RawMessage
	var groups json.RawMessage
	if err == nil {
		rows, groups, err = window.parseResult(result)
	}
	if err != nil { // usually the user may not see the members any more
		delete(c.windows, window.community)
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
	switch {
	case window.stale:
		c.rereadWindow(window)
	case isFirst:
		c.countOnline(window)
	}
}

func (w *memberWindow) parseResult(result any) (rows []json.RawMessage, groups json.RawMessage, err error) {
	text, err := encodeResult(result)
	if err != nil {
		return nil, nil, err
	}
	if !w.isRoster() {
		err = json.Unmarshal(text, &rows)
		return rows, nil, err
	}
	var roster struct {
		Groups json.RawMessage   `json:"groups"`
		Rows   []json.RawMessage `json:"rows"`
	}
	err = json.Unmarshal(text, &roster)
	return roster.Rows, roster.Groups, err
}

// sendChangedRows sends the differences from the rows and groups that the client has.
func (c *conn) sendChangedRows(window *memberWindow, rows []json.RawMessage, groups json.RawMessage) {
	event := protocol.MemberWindow{CommunityID: window.community, Count: len(rows), Rows: []protocol.WindowRow{} /* not null */}
	if !bytes.Equal(groups, window.groups) {
		event.Groups = groups
	}
	for i, row := range rows {
		if i >= len(window.rows) || !bytes.Equal(row, window.rows[i]) {
			event.Rows = append(event.Rows, protocol.WindowRow{Index: i, Row: row})
		}
	}
	if len(event.Rows) > 0 || len(rows) != len(window.rows) || event.Groups != nil {
		c.sendUnnumbered(protocol.EventMemberWindow.With(event))
	}
	window.rows, window.groups = rows, groups
}

// sendUnnumbered sends an event without a number, which is lost if the socket breaks.
func (c *conn) sendUnnumbered(e protocol.Event) {
	c.socket.Send(rookeryws.AppendUnnumbered(nil, e.Name, e.Payload))
}
