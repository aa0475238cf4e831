package community

import (
	"bytes"
	"cmp"
	"context"
	"slices"

	"github.com/hashicorp/golang-lru/v2/simplelru"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/rules/automod"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// generalChannel is the name of the first channel of a community.
const generalChannel = "general"

// State is a community in memory. Never modify s.channels, s.categories or s.roles in place, because replies share these slices.
type State struct {
	db             *persistence.DB
	extendInterest extendInterest
	id             protocol.CommunityID

	// These fields mirror what Postgres stores.
	fromDiscord    bool // see rules.Member.IsConfined
	notFound       bool // not created yet, or deleted
	row            protocol.Community
	channels       []protocol.Channel  // in the order in which clients show them
	categories     []protocol.Category // likewise
	roles          []protocol.Role     // oldest first
	roster         roster
	privateMembers map[protocol.ChannelID]channelList   // may include instance owners outside the community
	overrides      map[protocol.AnyID]*rules.Overrides  // of the channels and categories that have any
	instanceOwners map[protocol.UserID]bool             // members who are instance owners
	timeouts       map[protocol.UserID]protocol.Instant // when each timeout ends
	emoji          emojiList
	stickers       stickerList
	autoMod        autoMod
	joining        protocol.JoiningSettings
	pending        map[protocol.UserID]bool   // members who have yet to accept the rules
	nicknames      map[protocol.UserID]string // only of members who have one

	protection persistence.RaidProtection
	newcomers  map[protocol.UserID]persistence.Newcomer // only those who are still members
	detector   raidDetector
	allowances automod.Allowances

	announced []announcement // the joins of the last announcementWindow, the oldest first
	alerts    alertQueue

	// Channels cache what users may do; see invalidateAccess. Each change of rights increments accessVersion. Answers
	// to channels carry the version, so that a channel can ignore an answer from before the change.
	accessVersion   int64
	cachingChannels map[protocol.ChannelID]int64              // the accessVersion at which each channel last asked for rights
	mayHaveCall     []protocol.ChannelID                      // voice channels that had a call at the load, or have asked for rights since
	refusedUsers    *simplelru.LRU[protocol.UserID, struct{}] // non-members for whom a channel may have cached a refusal

	// User actors report who is online. A new activation has no reports yet, so it starts with what they have stored.
	online   map[protocol.UserID]protocol.Instant // when each online member was last reported
	loadedAt protocol.Instant                     // when this activation loaded the community
	// The members who are idle or don't want to be disturbed. Entries count only for those in online. nil until the first one.
	unavailable map[protocol.UserID]protocol.Availability

	memberList     memberList       // the members in the order in which clients show them; a cache for currentList
	rosterWatchers map[string]bool  // nodes; see watchRoster
	namesReadAt    protocol.Instant // when roster.byName, the members sorted by name, was read from Postgres
}

// load reads a community from Postgres. If it is missing, the first request may create it.
func load(ctx context.Context, db *persistence.DB, extend extendInterest, id protocol.CommunityID, t turn.Turn) (*State, error) {
	rows, err := db.Community(ctx, id, t.Now)
	if err != nil {
		return nil, err
	}
	refused, _ := simplelru.NewLRU[protocol.UserID, struct{}](maxRefusedUsers, nil /* onEvict */) // never fails
	s := &State{
		db: db, extendInterest: extend, id: id,
		accessVersion:   t.Lease.Epoch << 32, // above all versions of earlier activations, which add 1 for each change
		cachingChannels: map[protocol.ChannelID]int64{},
		refusedUsers:    refused,
		mayHaveCall:     rows.Calls,
		online:          map[protocol.UserID]protocol.Instant{},
		loadedAt:        t.Now,
		namesReadAt:     t.Now,
	}
	s.setRows(rows)
	for _, u := range rows.Order.RecentlyOnline { // rows.Order has the data for sorting the member list
		s.online[u] = t.Now
	}
	s.assumeAllChannelsCache() // from a previous activation
	return s, nil
}

// assumeAllChannelsCache makes the next invalidation of rights go to every channel.
func (s *State) assumeAllChannelsCache() {
	for _, c := range s.channels {
		if _, isKnown := s.cachingChannels[c.ID]; !isKnown {
			s.cachingChannels[c.ID] = 0 // less than every accessVersion
		}
	}
}

// setRows replaces the part of the state that comes from Postgres.
func (s *State) setRows(rows persistence.CommunityRows) {
	s.notFound, s.fromDiscord = rows.Community == nil, rows.FromDiscord
	s.row = protocol.Community{}
	if !s.notFound {
		s.row = *rows.Community
	}
	s.channels, s.categories, s.roles = rows.Channels, rows.Categories, rows.Roles
	s.roster = newRoster(s.roles, rows.Members, rows.Order.ByName)
	s.roster.hide(rows.Order.Banned)
	s.loadOverrides(rows.Overrides)
	s.setJoiningRows(rows.Joining)
	s.setRaidRows(rows)
	s.emoji = newEmojiList(rows.Emoji)
	s.stickers = rows.Stickers
	s.autoMod = newAutoMod(rows.AutoMod)
	s.privateMembers = map[protocol.ChannelID]channelList{}
	s.recordListed(rows.Listed...)
	s.instanceOwners = make(map[protocol.UserID]bool, len(rows.Owners))
	for _, u := range rows.Owners {
		s.instanceOwners[u] = true
	}
	s.timeouts = make(map[protocol.UserID]protocol.Instant, len(rows.Timeouts))
	for _, r := range rows.Timeouts {
		s.timeouts[r.User] = r.Until
	}
}

// channelList has the members on the list of a private channel.
type channelList map[protocol.UserID]rules.Listing

func listingOf(e persistence.ListEntry) rules.Listing {
	if e.FollowsRoles {
		return rules.ListedByRoles
	}
	return rules.Listed
}

func (s *State) recordListed(entries ...persistence.ListEntry) {
	for _, e := range entries {
		if s.privateMembers[e.Channel] == nil {
			s.privateMembers[e.Channel] = channelList{}
		}
		s.privateMembers[e.Channel][e.User] = listingOf(e)
	}
}

func (s *State) isOnList(channel protocol.ChannelID, user protocol.UserID) bool {
	return s.privateMembers[channel][user] != rules.NotListed
}

// authorize reports whether the caller's roles allow an operation. Package turn calls it before the handler, unless the
// operation needs no permission or an instance-wide one. Access to each channel is left to the handlers.
func (s *State) authorize(t turn.Turn, op *protocol.Operation) turn.Verdict {
	if s.notFound && t.Caller.Owner { // other callers are refused below, and do not learn that the community is missing
		return turn.Verdict{Err: errNoCommunity}
	}
	if err := s.holdRefusal(t); err != nil && rules.HoldForbids(op.Permission) {
		return turn.Verdict{Err: err}
	}
	return turn.Verdict{Allowed: s.mayRequest(t.Caller, op.Permission), Err: s.refusal(t.Caller)}
}

func find[T any](list []T, matches func(T) bool) (found T, ok bool) {
	if i := slices.IndexFunc(list, matches); i >= 0 {
		return list[i], true
	}
	return found, false
}

func (s *State) channelByID(id protocol.ChannelID) (c protocol.Channel, ok bool) {
	return find(s.channels, func(c protocol.Channel) bool { return c.ID == id })
}

func (s *State) roleNamed(name string) (protocol.Role, bool) {
	return find(s.roles, func(r protocol.Role) bool { return r.Name == name })
}

func (s *State) defaultRole(kind protocol.RoleKind) (protocol.Role, bool) {
	return find(s.roles, func(r protocol.Role) bool { return r.Kind == kind })
}

func (s *State) addRole(r protocol.Role) {
	if _, exists := s.roleByID(r.ID); exists {
		return
	}
	roles := append(slices.Clone(s.roles), r)
	slices.SortFunc(roles, func(a, b protocol.Role) int {
		return cmp.Or(cmp.Compare(a.CreatedAt, b.CreatedAt), bytes.Compare(a.ID[:], b.ID[:])) // oldest first, then by id
	})
	s.setRoles(roles)
}
