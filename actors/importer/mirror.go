package importer

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

// A value that has changed at the origin replaces ours. While it is unchanged there, edits here last. Permissions also
// need the owner's consent: see review.go.

// Names of the states that have the digests of permissions.
const stateRole, stateRoleOrder, stateOverrides = "role", "role order", "overrides"

// update is something that a flush stores after the rows.
type update interface {
	Store(ctx context.Context, tx pgx.Tx) error
}

func (w *recordWriter) queueUpdate(u update) {
	w.updates = append(w.updates, u)
	w.pendingCount++
}

// mirror stores value if it differs from the last one with this name and ID. The report counts it as kind.
func (w *recordWriter) mirror(name string, id protocol.AnyID, kind Kind, value update) {
	if !w.review.held[stateKey{name, id}] {
		w.queueUpdate(mirrored{w.Store, name, id, kind, value})
	}
}

func digestOf(value any) string {
	encoded, _ := json.Marshal(value) // plain data can't fail
	return fmt.Sprintf("%.16x", sha256.Sum256(encoded))
}

type mirrored struct {
	store *Store
	name  string
	id    protocol.AnyID
	kind  Kind
	value update
}

func (m mirrored) Store(ctx context.Context, tx pgx.Tx) error {
	digest := digestOf(m.value)
	last, isOfThisRun, err := m.store.Import.State(ctx, m.name, m.id)
	if err == nil && digest != last {
		if isDeleted, err := m.store.Import.IsChannelDeleted(ctx, m.id); isDeleted || err != nil {
			return err // after a restore, the change is still new
		}
	}
	switch {
	case m.kind == uncounted || isOfThisRun:
	case digest == last:
		m.store.report.of(m.kind).Known++
	default:
		m.store.report.of(m.kind).Added++
	}
	if err != nil || digest == last {
		return err
	}
	if err := m.value.Store(ctx, tx); err != nil {
		return err
	}
	return m.store.Import.SetState(ctx, tx, m.name, m.id, digest)
}

// addRemote is the part of Add for the records of record_remote.go.
func (w *recordWriter) addRemote(location string, r Record) error {
	switch r := r.(type) {
	case RoleList:
		return w.addRoleList(r)
	case Roster:
		w.queueUpdate(importdb.Roster{Community: w.communityOf(r.Community), Members: w.usersOf(r.Members)})
		owner := importdb.Owner{
			Community: w.communityOf(r.Community), User: w.userOf(r.Owner), Origin: w.source.Origin(), Key: string(r.Owner),
		}
		w.mirror("owner", w.idOf("community", r.Community), uncounted, owner)
		w.mirror("ownership", w.idOf("community", r.Community), uncounted, importdb.Ownership(owner))
	case KnownChannels:
		return w.mirrorKnownChannels(r)
	case Readers:
		w.queueUpdate(importdb.Readers{Channel: w.idOf("channel", r.Channel), Users: w.usersOf(r.Users)})
	case Ban:
		id, reason := w.idOf("community_ban", r.Community, r.User), optionalText("reason", r.Reason, maxAbout, new([]string))
		w.mirror(importdb.BanState, id, KindBan, importdb.Ban{ID: id, Community: w.communityOf(r.Community), User: w.userOf(r.User), Reason: reason})
	case BanList:
		list := importdb.BanList{Community: w.communityOf(r.Community)}
		for _, user := range r.Users {
			list.IDs = append(list.IDs, w.idOf("community_ban", r.Community, user))
		}
		w.queueUpdate(list)
	case Sound:
		return w.addSound(location, r)
	case Sticker:
		return w.addSticker(location, r)
	case AutoModRule:
		w.addAutoModRule(location, r)
	case ScheduledEvent:
		return w.addScheduledEvent(location, r)
	}
	return nil
}

func (w *recordWriter) communityOf(key Key) protocol.CommunityID {
	return protocol.CommunityID(w.idOf("community", key))
}

func (w *recordWriter) usersOf(keys []Key) []protocol.UserID {
	users := make([]protocol.UserID, len(keys))
	for i, key := range keys {
		users[i] = w.userOf(key)
	}
	return users
}

func (w *recordWriter) mirrorMember(m Member) {
	roles := persistence.MirroredRoles{User: w.userOf(m.User), Community: w.communityOf(m.Community), Origin: w.source.Origin(), Key: string(m.User)}
	roles.Placeholder = protocol.UserID(w.idOf("app_user", m.User))
	for _, role := range m.Roles {
		roles.Roles = append(roles.Roles, protocol.RoleID(w.idOf("role", role)))
	}
	w.queueUpdate(roles)
	if d := m.Details; d.IsMuted || d.IsDeafened {
		w.mirror("mute", w.idOf("community_voice_mute", m.Community, m.User), uncounted,
			importdb.VoiceMute{Community: roles.Community, User: roles.User, IsMuted: d.IsMuted, IsDeafened: d.IsDeafened})
	}
	if until := instantOrZero(m.Details.TimedOutUntil); until > w.now {
		w.mirror("timeout", w.idOf("community_timeout", m.Community, m.User), KindTimeout, importdb.Timeout{Community: roles.Community, User: roles.User, Until: until})
	}
}

func (w *recordWriter) mirrorCategory(c Category) {
	id := w.idOf("category", c.Key)
	w.mirror("position", id, uncounted, importdb.CategoryPosition{ID: id, Position: c.Details.Position})
	w.mirror(stateOverrides, id, KindChannelPermissions, w.permissionsOfCategory(c))
}

func (w *recordWriter) permissionsOfCategory(c Category) permissions {
	return permissions{importdb.Permissions{ID: w.idOf("category", c.Key), IsCategory: true, Overrides: c.Details.Overrides}, w}
}

func (d *ChannelDetails) validLimits() (slowmodeSeconds, users int) {
	const maxSlowmode, maxUserLimit = 6 * 60 * 60, 99
	if d.UserLimit <= maxUserLimit {
		users = max(d.UserLimit, 0)
	}
	return min(max(d.SlowmodeSeconds, 0), maxSlowmode), users
}

func (w *recordWriter) mirrorChannel(c Channel) {
	id, category, d := w.idOf("channel", c.Key), w.idOf("category", c.Category), c.Details
	settings := importdb.ChannelSettings{ID: id, Position: c.Position, Category: category}
	settings.SlowmodeSeconds, settings.UserLimit = d.validLimits()
	w.mirror("settings", id, uncounted, settings)
	if d.Forum != nil {
		w.mirror("forum", id, kindForum, importdb.ForumSettings{ID: id, Forum: *d.Forum})
	}
	w.mirror(stateOverrides, id, KindChannelPermissions, w.permissionsOfChannel(c))
}

func (w *recordWriter) permissionsOfChannel(c Channel) permissions {
	p := importdb.Permissions{ID: w.idOf("channel", c.Key), IsPrivate: c.Private, Overrides: c.Details.Overrides}
	if c.Details.IsSynced {
		p.SyncedWith = protocol.CategoryID(w.idOf("category", c.Category))
	}
	return permissions{p, w}
}

func (w *recordWriter) mirrorKnownChannels(list KnownChannels) error {
	if w.IsDryRun() || len(w.review.held) > 0 {
		return nil
	}
	private, err := w.Import.PrivateChannels(w.ctx, w.channelIDs(list.Channels))
	for _, c := range private {
		p := importdb.Permissions{ID: protocol.AnyID(c.ID), IsPrivate: true, Overrides: list.Overrides}
		w.mirror(stateOverrides, p.ID, KindChannelPermissions, permissions{p, w})
	}
	return err
}

// permissions names placeholders until it is stored, so that a claim doesn't count as a change.
type permissions struct {
	importdb.Permissions
	w *recordWriter
}

func (p permissions) Store(ctx context.Context, tx pgx.Tx) error {
	p.Overrides = p.withAccounts().List()
	return p.Permissions.Store(ctx, tx)
}

func (p permissions) withAccounts() *rules.Overrides {
	list := slices.Clone(p.Overrides)
	for i := range list {
		if o := &list[i]; o.UserID != nil {
			if p.w.communityClaims[protocol.AnyID(*o.UserID)] { // see mayJoin
				o.Allow = nil
			}
			o.UserID = new(protocol.UserID(p.w.currentAccount(protocol.AnyID(*o.UserID))))
		}
	}
	return rules.NewOverrides(list) // one account may have claimed two of them
}
