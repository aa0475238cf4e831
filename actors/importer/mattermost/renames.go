package mattermost

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/rookery-chat/rookery/actors/importer"
)

// Users, channels and teams can be renamed in Mattermost, and an export does not say so. But the posts show it: if an
// earlier import has stored a post of ada.berg under the key that it would have with the name ada.lind, the two names
// are one user. That user then keeps the key ada.lind in this import, and so all other keys stay the same, too.

const (
	maxRounds  = 3          // a key has several names, so one rename can become visible only after another was found
	maxLookups = 20_000_000 // enough for about 6,000 users who were all renamed
)

// ErrTooManyRenames means that an export cannot be matched with an earlier import of the same Config.Server.
var ErrTooManyRenames = errors.New("too many of its users and channels differ from those of the earlier import: " +
	"if it comes from another Mattermost server, name that server")

// matching finds the keys for one kind of names.
type matching struct {
	keys     map[string]string      // by name, of those that were recognized; it is one of the maps of Source.keys
	taken    map[string]bool        // the values of keys
	earlier  []importer.Key         // sorted
	isListed func(name string) bool // by the export
	samples  map[string][]sample
	hints    map[string][]string // more keys to try for a name
}

func newMatching[V any](earlier []importer.Key, listed map[string]V, samples map[string][]sample) *matching {
	return &matching{
		keys: map[string]string{}, taken: map[string]bool{}, earlier: slices.Sorted(slices.Values(earlier)), samples: samples,
		isListed: func(name string) bool {
			_, found := listed[name]
			return found
		},
	}
}

func (m *matching) wasImported(name string) bool {
	_, found := slices.BinarySearch(m.earlier, importer.Key(name))
	return found
}

func (m *matching) assign(name, key string) { m.keys[name], m.taken[key] = key, true }

// unrecognized returns the names that have samples, but no key yet.
func (m *matching) unrecognized() []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(m.samples)), func(name string) bool { return m.keys[name] != "" })
}

// otherKeys returns the keys that a renamed name can have. A name that was imported before has rarely changed hands, so it
// does not try the keys of the many users who never wrote anything.
func (m *matching) otherKeys(name string) []string {
	list, isNew := slices.Clone(m.hints[name]), !m.wasImported(name)
	for _, key := range m.earlier {
		if key := string(key); isNew || !m.isListed(key) || m.samples[key] != nil {
			list = append(list, key)
		}
	}
	return slices.DeleteFunc(list, func(key string) bool { return m.taken[key] || key == name })
}

// assignRest gives a name that was not recognized its usual key. If that key belongs to a renamed record, someone has
// reused its former name, and must get neither its messages nor its access.
func (m *matching) assignRest(name, usual string) {
	if m.keys[name] != "" {
		return
	}
	key := usual
	for n := 2; m.taken[key]; n++ {
		key = usual + "#" + strconv.Itoa(n)
	}
	m.assign(name, key)
}

// renameFinder compares samples with earlier imports.
type renameFinder struct {
	*Source
	earlier          importer.Earlier
	lookups, renames int // so far
}

// FindRenamed implements importer.NamedSource.
func (s *Source) FindRenamed(ctx context.Context, earlier importer.Earlier) error {
	found, err := s.collectEvidence(ctx, earlier.Until)
	if err != nil {
		return err
	}
	users := newMatching(earlier.Users, s.known.users, found.users)
	users.hints = found.formerNames
	channels := newMatching(earlier.Channels, s.known.channels, found.channels)
	teams := newMatching(earlier.Communities, s.known.teams, nil)
	s.keys = keys{users: users.keys, teams: teams.keys, channels: channels.keys}
	f := &renameFinder{Source: s, earlier: earlier}
	for range maxRounds {
		before := f.renames
		for _, m := range []*matching{channels, users} {
			if err := f.match(ctx, m); err != nil {
				return err
			}
		}
		if f.renames == before {
			break
		}
	}
	s.matchTeams(teams, channels)
	for _, name := range slices.Sorted(maps.Keys(s.known.users)) {
		users.assignRest(name, name)
	}
	for _, name := range slices.Sorted(maps.Keys(s.known.channels)) {
		c := s.known.channels[name]
		channels.assignRest(name, string(s.keys.channel(c.team, c.name)))
	}
	return s.matchTwins(ctx, earlier)
}

// match first recognizes the names that have not changed, which leaves few keys to try for the others.
func (f *renameFinder) match(ctx context.Context, m *matching) error {
	for _, name := range m.unrecognized() {
		if err := f.try(ctx, m, name, []string{name}); err != nil {
			return err
		}
	}
	unchanged := len(m.keys)
	for _, name := range m.unrecognized() {
		if err := f.try(ctx, m, name, m.otherKeys(name)); err != nil {
			return err
		}
	}
	f.renames += len(m.keys) - unchanged
	return nil
}

// try assigns the first of the candidates with which one of the name's samples was imported.
func (f *renameFinder) try(ctx context.Context, m *matching, name string, candidates []string) error {
	traces := make([]importer.Trace, len(candidates))
	for _, found := range m.samples[name] {
		if f.lookups += len(candidates); f.lookups > maxLookups {
			return ErrTooManyRenames
		}
		for i, key := range candidates {
			m.keys[name] = key
			traces[i] = found.trace(f.keys)
		}
		delete(m.keys, name)
		wereImported, err := f.earlier.WereImported(ctx, traces)
		if err != nil {
			return err
		}
		if i := slices.Index(wereImported, true); i >= 0 && !m.taken[candidates[i]] {
			m.assign(name, candidates[i])
			return nil
		}
	}
	return nil
}

// matchTeams takes the keys of teams from those of their recognized channels. A channel can also move to another team, so
// it shows a rename only if it is the default channel, which cannot move, or if one team has appeared and the other is gone.
func (s *Source) matchTeams(teams, channels *matching) {
	recognized := slices.Sorted(maps.Keys(channels.keys))
	for _, acceptsAnyChannel := range []bool{false, true} {
		for _, name := range recognized {
			c := s.known.channels[name]
			team := string(c.team)
			key, _, _ := strings.Cut(channels.keys[name], "/")
			isReplaced := !teams.wasImported(team) && !teams.isListed(key)
			showsTeam := c.name == defaultChannel || (acceptsAnyChannel && isReplaced)
			if showsTeam && teams.keys[team] == "" && !teams.taken[key] {
				teams.assign(team, key)
			}
		}
	}
	for _, name := range slices.Sorted(maps.Keys(s.known.teams)) {
		teams.assignRest(name, name)
	}
}

// reportRename reports a record that was recognized under another name than its own.
func reportRename(location string, kind importer.Kind, name string, key importer.Key, out importer.Output) {
	if keyName, _, _ := strings.Cut(string(key), "#"); keyName != name && string(key) != name {
		out.Repaired(location, kind, "it was renamed or moved since an earlier import: it stays as it is here")
	}
}
