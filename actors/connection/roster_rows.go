package connection

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"sync"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/rookeryws"
)

// maxCachedRows is the size above which a rowCache starts over, at about 1 KB per row.
const maxCachedRows = 10_000

// rowCache has the encoded rows of the members that windows on one roster have shown.
type rowCache struct {
	mu     sync.Mutex // held while profiles are read, so that each is read once, and no old one is stored after clear
	byUser map[protocol.UserID]*cachedRow
}

type cachedRow struct {
	profile       protocol.PublicUser
	member        protocol.RosterMember // from which full and compact were encoded
	full, compact json.RawMessage
}

type readProfiles func([]protocol.UserID) ([]protocol.PublicUser, error)

func (c *rowCache) clear() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.byUser = nil
}

// encode returns a rosterPart for each range of the answer. It calls read at most once.
func (c *rowCache) encode(answer *protocol.RosterAnswer, read readProfiles) ([]rosterPart, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if err := c.addMissing(answer.Members, read); err != nil {
		return nil, err
	}
	groups, _ := json.Marshal(append([]protocol.RosterGroup{} /* not null */, answer.Groups...)) // cannot fail for this type
	parts := make([]rosterPart, len(answer.Members))
	for i, members := range answer.Members {
		full, compact := make([]json.RawMessage, 0, len(members)), make([]json.RawMessage, 0, len(members))
		for _, m := range members {
			if row := c.byUser[m.User]; row != nil { // otherwise the account has just been deleted
				row.update(m)
				full, compact = append(full, row.full), append(compact, row.compact)
			}
		}
		parts[i] = rosterPart{groups: groups, fullRows: full, compactRows: compact}
		if own, exists := answer.ChannelGroups[i]; exists {
			parts[i].groups, _ = json.Marshal(append([]protocol.RosterGroup{}, own...))
		}
	}
	return parts, nil
}

func (c *rowCache) addMissing(ranges [][]protocol.RosterMember, read readProfiles) error {
	if c.byUser == nil || len(c.byUser) > maxCachedRows {
		c.byUser = map[protocol.UserID]*cachedRow{}
	}
	var missing []protocol.UserID
	isMissing := map[protocol.UserID]bool{} // ranges overlap
	for _, members := range ranges {
		for _, m := range members {
			if c.byUser[m.User] == nil && !isMissing[m.User] {
				missing, isMissing[m.User] = append(missing, m.User), true
			}
		}
	}
	if len(missing) == 0 {
		return nil
	}
	profiles, err := read(missing)
	if err != nil {
		return err
	}
	for _, p := range profiles {
		c.byUser[p.ID] = &cachedRow{profile: p}
	}
	return nil
}

// update encodes the row, unless the member is unchanged.
func (r *cachedRow) update(m protocol.RosterMember) {
	if r.full != nil && r.member.Online == m.Online && r.member.Availability == m.Availability &&
		r.member.Nickname == m.Nickname && slices.Equal(r.member.Roles, m.Roles) {
		return
	}
	row := m.Row(r.profile)
	r.member = m
	r.full, _ = json.Marshal(&row) // cannot fail for this type
	row.User.LastSeen = nil
	r.compact, _ = json.Marshal(&row)
}

// shortenedRows are rows, and their list with dittos.
type shortenedRows struct {
	rows []json.RawMessage
	list []byte
}

// encodeWithDittos encodes the reply that opens a window.
func (r *sharedRoster) encodeWithDittos(reply *encodedRoster) []byte {
	last := r.lastSent.Load()
	if last == nil || !slices.EqualFunc(last.rows, reply.Rows, func(a, b json.RawMessage) bool { return bytes.Equal(a, b) }) {
		list, _ := json.Marshal(reply.Rows) // cannot fail: the rows are valid
		last = &shortenedRows{reply.Rows, rookeryws.WithDittos(list)}
		r.lastSent.Store(last)
	}
	return fmt.Appendf(nil, `{"groups":%s,"offset":%d,"rows":%s}`, reply.Groups, reply.Offset, last.list)
}
