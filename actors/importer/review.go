package importer

import (
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// An owner locks the origin before the last import, and that lock must not arrive here. So later imports list the
// permissions that have changed, and hold them back unless the owner has accepted that list. It is all or nothing: half
// of a change can open what neither side does.
//
// Holding back must show nothing to those who can't read it at the origin. A channel that would have more readers here gets
// no new messages, and if it is new, it is private.

// review is what a recordWriter does differently as a result.
type review struct {
	community protocol.CommunityID

	held     map[stateKey]bool // values that aren't mirrored
	withheld map[Key]bool      // channels whose history isn't read
	exposed  map[Key]bool      // channels that more members see here, so they get no events
	channels map[Key][]Channel // what is stored in place of each channel
}

type stateKey struct {
	name string
	id   protocol.AnyID
}

func (r review) channelsFor(c Channel) []Channel {
	if list, isReviewed := r.channels[c.Key]; isReviewed {
		return list
	}
	return []Channel{c}
}

// permissionReview returns nil if the owner has nothing to know.
func (j Job) permissionReview() *protocol.PermissionReview {
	if j.review == nil || !j.review.IsLocked && len(j.review.Changes) == 0 {
		return nil
	}
	return j.review
}

// comparison compares the permissions at the origin with those here.
type comparison struct {
	w      *recordWriter
	there  *outline
	result protocol.PermissionReview
	err    error // the first one

	// The halves of result.Code. The first leaves out places that aren't here, because tickets and temporary calls come and
	// go at the origin. The second has them all, so it still matches after an import has added them.
	codeOfKnown, codeOfAll string

	// What is here.
	roles     []protocol.Role
	overrides map[protocol.AnyID]*rules.Overrides // of every channel and category
	channels  map[protocol.AnyID]protocol.Channel
}

// reviewPermissions sets w.review, before w reads the part.
func (w *recordWriter) reviewPermissions(source Remote, p Part) (protocol.PermissionReview, error) {
	w.review = review{held: map[stateKey]bool{}, withheld: map[Key]bool{}, exposed: map[Key]bool{}, channels: map[Key][]Channel{}}
	c := &comparison{w: w, there: newOutline(IDs(source.Origin()))}
	c.result.Changes, c.result.Withheld = []protocol.PermissionChange{}, []string{}
	c.err = p.Read(w.ctx, c.there)
	for i := 0; c.err == nil && i < len(c.there.channels); i++ {
		w.review.channels[c.there.channels[i].Key], c.err = w.withChat(c.there.channels[i])
	}
	community := w.communityOf(c.there.list.Community)
	w.review.community = community
	if isFirst := c.lastDigest(stateKey{stateRoleOrder, protocol.AnyID(community)}) == ""; isFirst {
		c.result.IsLocked = source.Origin() == protocol.DiscordOrigin && c.there.isLocked()
	} else {
		c.load(community)
		c.compareRoles(community)
		c.comparePlaces()
		c.decide(source.Consent())
		if c.err == nil {
			c.err = w.withholdDeleted(c.there.channels)
		}
	}
	source.Withhold(w.review.withheld)
	return c.result, c.err
}

func (c *comparison) lastDigest(key stateKey) (digest string) {
	if c.err == nil && c.w.Import != nil && !c.w.previewsDeleted() {
		digest, _, c.err = c.w.Import.State(c.w.ctx, key.name, key.id)
	}
	return digest
}

func (c *comparison) load(community protocol.CommunityID) {
	var rows persistence.CommunityRows
	rows, c.err = c.w.DB.CommunityPermissions(c.w.ctx, community)
	c.roles = rules.HighestFirst(rows.Roles)
	c.overrides, c.channels = map[protocol.AnyID]*rules.Overrides{}, map[protocol.AnyID]protocol.Channel{}
	for _, k := range rows.Categories {
		c.overrides[protocol.AnyID(k.ID)] = nil
	}
	for _, channel := range rows.Channels {
		c.overrides[protocol.AnyID(channel.ID)], c.channels[protocol.AnyID(channel.ID)] = nil, channel
	}
	for _, list := range rows.Overrides {
		for _, id := range list.Of {
			c.overrides[id] = rules.NewOverrides(list.Overrides)
		}
	}
	for placeholder, account := range c.w.claimed {
		if name := c.there.userNames[protocol.UserID(placeholder)]; name != "" {
			c.there.userNames[protocol.UserID(account)] = name
		}
	}
}

func (c *comparison) roleHere(id protocol.RoleID) (r protocol.Role, exists bool) {
	if i := slices.IndexFunc(c.roles, func(r protocol.Role) bool { return r.ID == id }); i >= 0 {
		return c.roles[i], true
	}
	return r, false
}

func extendedCode(code, digest string) string {
	const length = 10
	return digestOf(code + digest)[:length]
}

func (c *comparison) matches(code string) bool {
	return strings.HasPrefix(code, c.codeOfKnown) || strings.HasSuffix(code, c.codeOfAll)
}

// hold holds back a value that has changed at the origin, if storing it would make these changes.
func (c *comparison) hold(key stateKey, value update, changes ...protocol.PermissionChange) {
	digest := digestOf(value)
	c.codeOfKnown, c.codeOfAll = extendedCode(c.codeOfKnown, digest), extendedCode(c.codeOfAll, digest)
	if len(changes) == 0 || c.lastDigest(key) == digest {
		return
	}
	c.w.review.held[key] = true
	listed := min(len(changes), protocol.MaxListedChanges-len(c.result.Changes))
	c.result.Changes, c.result.Unlisted = append(c.result.Changes, changes[:listed]...), c.result.Unlisted+len(changes)-listed
}

func (c *comparison) decide(consent protocol.ImportConsent) {
	review := c.w.review
	c.result.Code = c.codeOfKnown + c.codeOfAll
	if c.result.IsAccepted = c.matches(consent.Permissions); c.result.IsAccepted || len(review.held) == 0 {
		clear(review.held)
		return
	}
	here, there := c.there.audience(), c.there.audience()
	for id := range here.actions {
		if r, _ := c.roleHere(id); review.held[stateKey{stateRole, protocol.AnyID(id)}] {
			here.actions[id] = protocol.ParseActionSet(r.Actions)
		}
	}
	for _, origin := range c.there.channels {
		isExposed, list := false, review.channels[origin.Key]
		if len(list) > 1 && c.isChatOpenHere(origin.Key, here) { // a channel of its own would copy the lock
			review.exposed[origin.Key] = c.protect(&list[0], here, there) && !c.matches(consent.Withheld)
			isExposed, review.channels[origin.Key], list = true, list[:1], nil
		}
		for i := range list { // the last one gets the messages
			isExposed = c.protect(&list[i], here, there)
			review.exposed[list[i].Key] = isExposed && !c.matches(consent.Withheld)
		}
		if isExposed && !c.matches(consent.Withheld) {
			review.withheld[origin.Key], c.result.Withheld = true, append(c.result.Withheld, "#"+Printable(origin.Name))
		}
	}
}

// protect adjusts a new channel to what is held back. It reports whether the channel has more readers here.
func (c *comparison) protect(channel *Channel, here, there audience) (isExposed bool) {
	wanted := c.w.permissionsOfChannel(*channel)
	there.overrides = wanted.withAccounts()
	here.overrides = there.overrides
	stored, exists := c.overrides[wanted.ID]
	isHeld, isExposed := c.w.review.held[stateKey{stateOverrides, wanted.ID}], here.exceeds(there, channel.Voice)
	if exists { // what was opened here on purpose counts only if the origin has changed since
		here.overrides = stored
		isOnlyForList := c.channels[wanted.ID].IsPrivate && len(c.channels[wanted.ID].OpenRoles) == 0
		return (isHeld || isExposed) && here.exceeds(there, channel.Voice) || isHeld && wanted.IsPrivate && !isOnlyForList
	}
	if category := protocol.AnyID(wanted.SyncedWith); c.w.review.held[stateKey{stateOverrides, category}] {
		if channel.Details.IsSynced = c.overrides[category].EqualView(there.overrides, channel.Voice); channel.Details.IsSynced {
			channel.Details.Overrides = c.overrides[category].List() // without the lock
		}
	}
	if isExposed && !channel.Private {
		channel.Private, isExposed = true, false
		c.w.Repaired("#"+channel.Name, KindChannel, "the roles here would show it to more members than on Discord: it is private")
	}
	return isExposed
}
