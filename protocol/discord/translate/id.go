package translate

import (
	"slices"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// IDs has the snowflakes of some Refs.
type IDs map[discord.Ref]discord.Snowflake

// Of returns a snowflake, or 0 if it was not asked for.
func (ids IDs) Of(kind discord.Kind, id [16]byte) discord.Snowflake {
	return ids[discord.RefTo(kind, id)]
}

// Refs returns the Refs of IDs of one kind.
func Refs[ID ~[16]byte](kind discord.Kind, ids ...ID) []discord.Ref {
	refs := make([]discord.Ref, len(ids))
	for i, id := range ids {
		refs[i] = discord.RefTo(kind, id)
	}
	return refs
}

// IDs returns the snowflakes of refs, also of things that were just deleted. It ignores zero IDs. Threads need ThreadID,
// and the role Member an Outline.
func (v *View) IDs(refs ...discord.Ref) (IDs, error) { return v.idsWith(refs, nil) }

// idsWith is IDs with the snowflakes that some of the refs get if they have none yet.
func (v *View) idsWith(refs []discord.Ref, proposed IDs) (IDs, error) {
	refs = slices.DeleteFunc(slices.Clone(refs), func(r discord.Ref) bool { return r.ID.IsZero() })
	return v.t.ids.getAll(refs, func(missing []discord.Ref) (map[discord.Ref]discord.Snowflake, error) {
		wanted := make([]discord.Mapping, len(missing))
		for i, ref := range missing {
			wanted[i] = discord.Mapping{Ref: ref, Snowflake: proposed[ref]}
		}
		return v.t.cfg.Store.Snowflakes(v.Ctx, wanted)
	})
}

// ID returns one snowflake, like IDs.
func (v *View) ID(kind discord.Kind, id [16]byte) (discord.Snowflake, error) {
	ids, err := v.IDs(discord.RefTo(kind, id))
	return ids.Of(kind, id), err
}

// refKey identifies a snowflake among some kinds, of which it has the first.
type refKey struct {
	id    discord.Snowflake
	first discord.Kind
	kinds int
}

// RefsOf returns what those of the snowflakes stand for that are known among some kinds. It may have been deleted.
func (v *View) RefsOf(kinds []discord.Kind, ids ...discord.Snowflake) (map[discord.Snowflake]discord.Ref, error) {
	keys := make([]refKey, len(ids))
	for i, id := range ids {
		keys[i] = refKey{id, kinds[0], len(kinds)}
	}
	known, missing, invalidations := v.t.refs.lookUp(keys)
	if len(missing) > 0 {
		unknown := make([]discord.Snowflake, len(missing))
		for i, key := range missing {
			unknown[i] = key.id
		}
		found, err := v.t.cfg.Store.RefsOf(v.Ctx, kinds, unknown)
		if err != nil {
			return nil, err
		}
		for id, ref := range found {
			known[refKey{id, kinds[0], len(kinds)}] = ref
		}
		// Only those that were found: another node may add a row at any moment.
		v.t.refs.store(slices.DeleteFunc(missing, func(k refKey) bool { return found[k.id].ID.IsZero() }), known, invalidations)
	}
	refs := make(map[discord.Snowflake]discord.Ref, len(known))
	for key, ref := range known {
		refs[key.id] = ref
	}
	return refs, nil
}

var unknownByKind = map[discord.Kind]*discord.Error{
	discord.KindUser: discord.ErrUnknownUser, discord.KindCommunity: discord.ErrUnknownGuild, discord.KindRole: discord.ErrUnknownRole,
	discord.KindEmoji: discord.ErrUnknownEmoji, discord.KindWebhook: discord.ErrUnknownWebhook, discord.KindCommand: discord.ErrUnknownCommand,
	discord.KindEvent: discord.ErrUnknownEvent, discord.KindSticker: discord.ErrUnknownSticker, discord.KindOther: discord.ErrUnknownRoute,
}

// Resolve returns the UUID of a snowflake, or Discord's error for an unknown thing of that kind. For the role @everyone,
// see Outline.RoleOf.
func (v *View) Resolve(kind discord.Kind, id discord.Snowflake) (protocol.AnyID, error) {
	refs, err := v.RefsOf([]discord.Kind{kind}, id)
	ref, isKnown := refs[id]
	switch {
	case err != nil || isKnown:
		return ref.ID, err
	case unknownByKind[kind] != nil:
		return ref.ID, unknownByKind[kind]
	}
	return ref.ID, discord.ErrUnknownChannel
}

// Labels describes those of the IDs that are existing channels, categories, roles or emoji.
func (v *View) Labels(ids ...protocol.AnyID) (map[protocol.AnyID]discord.Label, error) {
	return detailsOf(v, v.t.labels).getAll(ids, func(missing []protocol.AnyID) (map[protocol.AnyID]discord.Label, error) {
		list, err := v.t.cfg.Store.Labels(v.Ctx, missing)
		return keyed(list, func(l discord.Label) protocol.AnyID { return l.ID }), err
	})
}

func keyed[K comparable, V any](list []V, keyOf func(V) K) map[K]V {
	values := make(map[K]V, len(list))
	for _, value := range list {
		values[keyOf(value)] = value
	}
	return values
}
