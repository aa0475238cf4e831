package discord

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	maxRoles    = 500 // of a user or a guild; Discord allows 250
	maxRoleText = 400 // characters of a name or color
)

// knownRole is a role as the newest export describes it.
type knownRole struct {
	role
	guild      string
	exportedAt time.Time
	location   string
}

func (k *knownRole) record() importer.Role {
	return importer.Role{Key: importer.Key(k.ID), Community: importer.Key(k.guild), Name: k.Name, Color: k.Color}
}

// addRoles returns the roles of a user in the guild of the place. It passes on those that addKnownRoles did not know yet.
func (r *placeReader) addRoles(location string, u *user) (keys []importer.Key, err error) {
	guild := r.place.guild.ID
	leaveOut := func() { r.out.LeaveOut(location, importer.KindRole, "it is not valid, or there are too many") }
	eachOf(u.Roles, maxRoles, leaveOut, func(found role) {
		known := r.roles[found.ID]
		isNew, isFull := known == nil, len(r.roles) >= maxRemembered || len(r.guildRoles[guild]) >= maxRoles
		if err != nil || found.ID == guild { // @everyone has the id of its guild
			return
		}
		if !isID(found.ID) || isNew && isFull || !isNew && known.guild != guild {
			leaveOut()
			return
		}
		if isNew {
			known = &knownRole{}
			r.roles[found.ID], r.guildRoles[guild] = known, append(r.guildRoles[guild], known)
		}
		if isNew || r.file.exportedAt.After(known.exportedAt) {
			found.Name = strings.Clone(protocol.Truncate(found.Name, maxRoleText))
			found.Color = strings.Clone(protocol.Truncate(found.Color, maxRoleText))
			*known = knownRole{found, guild, r.file.exportedAt, location}
		}
		if isNew {
			err = r.out.Add(location, known.record())
		}
		keys = append(keys, importer.Key(found.ID))
	})
	return keys, err
}

// addKnownRoles passes on the roles in Discord's order: by position, and then the oldest first.
func (e *Export) addKnownRoles(out importer.Output) error {
	highestFirst := func(a, b *knownRole) int {
		return cmp.Or(cmp.Compare(b.Position, a.Position), cmp.Compare(numberOf(a.ID), numberOf(b.ID)))
	}
	for _, known := range slices.SortedFunc(maps.Values(e.roles), highestFirst) {
		if err := out.Add(known.location, known.record()); err != nil {
			return err
		}
	}
	return nil
}

// roleSpan returns the mention of a role. It is plain text if the role is unknown, or belongs to another guild.
func (t *text) roleSpan(id string) importer.Span {
	known := t.export.roles[id]
	switch {
	case known == nil || known.Name == "":
		return importer.Span{Text: "@role"}
	case known.guild != t.guild:
		return importer.Span{Text: "@" + known.Name}
	}
	return importer.Span{Text: "@" + known.Name, Role: importer.Key(id)}
}

// convertRoleName converts the mention of a role at the start of content, such as @Gardeners. The longest name wins.
func (t *text) convertRoleName(content string) (span importer.Span, length int) {
	for _, known := range t.export.guildRoles[t.guild] {
		rest, isMentioned := strings.CutPrefix(content[1:], known.Name)
		if !isMentioned || known.Name == "" || len(known.Name) < length {
			continue
		}
		if next, _ := utf8.DecodeRuneInString(rest); !unicode.IsLetter(next) && !unicode.IsDigit(next) {
			span, length = t.roleSpan(known.ID), 1+len(known.Name)
		}
	}
	return span, length
}
