package connection

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"github.com/rookery-chat/rookery/actors/overload"
	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

const (
	minRosterInterval = time.Second // between two updates of a sharedRoster
	// intervalPerReader lengthens that time for a crowd, so that a node updates at most 500 of its windows per second.
	intervalPerReader = 2 * time.Millisecond
	// rosterPollInterval is the time after which a sharedRoster is updated if it may not learn of all changes.
	rosterPollInterval = 10 * time.Second
	// profileLifetime is the age at which names and their order are read again, because some changes have no event.
	// That happens with the next update, which a list that no one opens or changes gets only after maxRosterInterval.
	profileLifetime    = time.Minute
	maxRosterInterval  = 30 * time.Minute
	maxReadersPerQuery = 500 // bounds a turn of the community, and its answer to about 3 MB
)

// sharedRosters has a sharedRoster for each community on whose roster a client of this node has a window.
type sharedRosters struct {
	mu          sync.Mutex // also guards sharedRoster.readers
	byCommunity map[protocol.CommunityID]*sharedRoster
}

// sharedRoster reads the roster of a community once for all windows of this node. It is safe for concurrent use.
type sharedRoster struct {
	server    *Server
	community protocol.CommunityID
	readers   map[*memberWindow]rosterReader
	rows      rowCache
	lastSent  atomic.Pointer[shortenedRows] // a crowd opens its windows on the same rows

	ctx         context.Context // ends when the last reader leaves
	cancel      context.CancelFunc
	started     atomic.Bool
	isWatched   atomic.Bool   // in all parts of the last update
	outdated    atomic.Bool   // names or their order may have changed
	refreshedAt atomic.Int64  // socket.Now() when they were read
	wake        chan struct{} // has an element if an update is due
}

// rosterReader is a window as its sharedRoster sees it.
type rosterReader struct {
	conn    *conn
	window  *memberWindow // only conn may use its fields
	user    protocol.UserID
	part    protocol.RosterRange
	compact bool
}

// rosterUpdate is the current state of a reader's window.
type rosterUpdate struct {
	part      *rosterPart // nil: the reader may not share, or the community's node doesn't know RosterQuery
	online    int
	quiet     bool
	isWatched bool // protocol.RosterChanged will announce the next change
}

func (rs *sharedRosters) join(s *Server, community protocol.CommunityID, reader rosterReader) *sharedRoster {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	r := rs.byCommunity[community]
	if r == nil {
		r = &sharedRoster{server: s, community: community, readers: map[*memberWindow]rosterReader{}, wake: make(chan struct{}, 1)}
		r.ctx, r.cancel = context.WithCancel(s.ctx)
		r.refreshedAt.Store(socket.Now())
		if rs.byCommunity == nil {
			rs.byCommunity = map[protocol.CommunityID]*sharedRoster{}
		}
		rs.byCommunity[community] = r
	}
	r.readers[reader.window] = reader
	if r.hasOldProfiles() {
		r.updateSoon()
	}
	return r
}

func (r *sharedRoster) hasOldProfiles() bool {
	return socket.Now()-r.refreshedAt.Load() >= int64(profileLifetime)
}

func (rs *sharedRosters) leave(r *sharedRoster, window *memberWindow) {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	delete(r.readers, window)
	if len(r.readers) == 0 {
		r.cancel()
		delete(rs.byCommunity, r.community)
	}
}

func (rs *sharedRosters) readersOf(r *sharedRoster) []rosterReader {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	return slices.Collect(maps.Values(r.readers))
}

// Receive makes sharedRosters the actor protocol.RosterActor.
func (rs *sharedRosters) Receive(ctx actor.Context) {
	if m, ok := ctx.Message().(*protocol.RosterChanged); ok {
		rs.mu.Lock()
		defer rs.mu.Unlock()
		if r := rs.byCommunity[m.Community]; r != nil {
			r.updateSoon()
		}
	}
}

// updateAllSoon runs when the members change, because the communities of a failed node have forgotten who watches them.
func (rs *sharedRosters) updateAllSoon(cluster.View) {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	for _, r := range rs.byCommunity {
		r.updateSoon()
	}
}

// start begins the updates, unless they have begun. Call it only after the operation has succeeded for a reader: asking
// a community that doesn't exist would start an actor whose lease is never removed.
func (r *sharedRoster) start() {
	if r.started.CompareAndSwap(false, true) {
		go r.run()
	}
}

// starterFor returns a Start that reads a window's first rows from the sharedRoster if it can.
func (r *sharedRoster) starterFor(reader rosterReader) Start {
	startOperation := r.server.cfg.Start
	if !r.started.Load() {
		return startOperation
	}
	return func(op *protocol.Operation, caller protocol.Caller, in protocol.Input, onDone func(any, error)) func() {
		return func() {
			if updates, err := r.read([]rosterReader{reader}, false /* resort */); err == nil && updates[0].part != nil {
				onDone(updates[0].part.reply(reader), nil)
			} else if waitAndSend := startOperation(op, caller, in, onDone); waitAndSend != nil {
				waitAndSend()
			}
		}
	}
}

func (r *sharedRoster) onChanged(onlyPresence bool) {
	if !onlyPresence {
		r.outdated.Store(true)
	}
	if !onlyPresence || !r.isWatched.Load() { // otherwise the same change would cause two updates
		r.updateSoon()
	}
}

func (r *sharedRoster) updateSoon() {
	select {
	case r.wake <- struct{}{}:
	default: // an update is due already
	}
}

func (r *sharedRoster) run() {
	interval, delay := presencePollInterval, minRosterInterval // the community may be quiet
	for r.wait(delay, nil /* nothing ends it early */) && r.wait(interval-delay, r.wake) {
		refresh := r.outdated.Swap(false) || r.hasOldProfiles()
		if refresh {
			r.refreshedAt.Store(socket.Now())
		}
		readers := r.server.rosters.readersOf(r)
		delay = max(minRosterInterval, time.Duration(len(readers))*intervalPerReader)
		quiet, isWatched, err := r.updateAll(readers, refresh)
		r.isWatched.Store(isWatched)
		if err != nil && refresh {
			r.outdated.Store(true)
		}
		if err != nil && r.ctx.Err() == nil {
			r.server.cfg.Log.Debug("member list was not updated; trying again", "community", r.community.String(), "error", err)
		}
		switch {
		case err != nil, quiet && !isWatched:
			interval = presencePollInterval
		case !isWatched:
			interval = rosterPollInterval
		default:
			interval = maxRosterInterval
		}
		if quiet {
			delay = max(delay, presencePollInterval)
		}
	}
}

// wait waits for a duration or a signal. It returns false if the sharedRoster has ended.
func (r *sharedRoster) wait(d time.Duration, signal <-chan struct{}) bool {
	select {
	case <-time.After(d):
	case <-signal:
	case <-r.ctx.Done():
	}
	return r.ctx.Err() == nil
}

// updateAll posts a rosterUpdate to each reader. With refresh, names and their order come from Postgres.
func (r *sharedRoster) updateAll(all []rosterReader, refresh bool) (quiet, isWatched bool, err error) {
	defer panics.Recover(&err)
	if refresh {
		r.rows.clear()
	}
	resort, isWatched := refresh, true
	for readers := range slices.Chunk(all, maxReadersPerQuery) {
		updates, err := r.read(readers, resort)
		if err != nil {
			return false, false, err
		}
		resort, quiet = false, updates[0].quiet
		for i, reader := range readers {
			isWatched = isWatched && updates[i].isWatched
			reader.conn.post(func(c *conn) { c.onRosterUpdate(reader.window, updates[i]) })
		}
	}
	return quiet, isWatched, nil
}

// read returns an update for each reader. It asks the community once, and Postgres only for profiles that aren't cached.
func (r *sharedRoster) read(readers []rosterReader, resort bool) ([]rosterUpdate, error) {
	if err := r.server.cfg.Gate.Check(overload.Low); err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(r.ctx, presenceTimeout)
	defer cancel()
	query, indexOf := &protocol.RosterQuery{Resort: resort, Watcher: r.server.cfg.Node.ID()}, map[protocol.RosterRange]int{}
	for _, reader := range readers {
		query.Readers, query.Channels = append(query.Readers, reader.user), append(query.Channels, reader.part.Channel)
		if _, exists := indexOf[reader.part]; !exists {
			indexOf[reader.part] = len(query.Ranges)
			query.Ranges = append(query.Ranges, reader.part)
		}
	}
	cfg, question := &r.server.cfg, &protocol.AskOnlineCount{Roster: query}
	answer, err := cluster.ReplyAs[protocol.PresenceAnswer](cfg.Node.Ask(ctx, string(protocol.KindCommunity), r.community.String(), question))
	if err != nil {
		return nil, err
	}
	var parts []rosterPart
	if slices.Contains(answer.Roster.MayShare, true) {
		parts, err = r.rows.encode(answer.Roster, func(users []protocol.UserID) ([]protocol.PublicUser, error) {
			return cfg.Profiles(ctx, users)
		})
		if err != nil {
			return nil, err
		}
	}
	updates := make([]rosterUpdate, len(readers))
	for i, reader := range readers {
		updates[i] = rosterUpdate{online: answer.Online, quiet: answer.TooManyOnline}
		if parts != nil && answer.Roster.MayShare[i] {
			updates[i].part, updates[i].isWatched = &parts[indexOf[reader.part]], answer.Roster.IsWatched
		}
	}
	return updates, nil
}

// rosterPart is an encoded protocol.Roster. Connections share it, so it never changes.
type rosterPart struct {
	groups                json.RawMessage
	fullRows, compactRows []json.RawMessage
}

func (p *rosterPart) rows(compact bool) []json.RawMessage {
	if compact {
		return p.compactRows
	}
	return p.fullRows
}

// reply returns what the operation MemberRoster would.
func (p *rosterPart) reply(reader rosterReader) *encodedRoster {
	return &encodedRoster{Groups: p.groups, Offset: reader.part.Offset, Rows: p.rows(reader.compact)}
}

// encodedRoster is a protocol.Roster whose groups and rows are JSON.
type encodedRoster struct {
	Groups json.RawMessage   `json:"groups"`
	Offset int               `json:"offset"`
	Rows   []json.RawMessage `json:"rows"`
}
