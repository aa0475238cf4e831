package discord

import (
	"cmp"
	"context"
	"fmt"
	"net/url"
	"strings"
	"time"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/discord/rest"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// structureWriter passes on everything but the messages of a Guild. After an error, it passes on nothing more.
type structureWriter struct {
	*Guild
	out       importer.Output
	community importer.Key
	done      int64
	err       error
}

func (w *structureWriter) add(location string, r importer.Record) {
	if w.err == nil {
		w.err = w.out.Add(location, r)
	}
}

// addSlow is add for the records that count as progress, because they have files.
func (w *structureWriter) addSlow(location string, r importer.Record) {
	w.add(location, r)
	w.done++
	w.out.Progress(w.done)
}

func (g *Guild) readStructure(_ context.Context, out importer.Output) error {
	w := &structureWriter{Guild: g, out: out, community: keyOf(g.guild.ID)}
	w.add(g.guild.Name, importer.Community{
		Key: w.community, Name: g.guild.Name, Description: protocol.ValueOr(g.guild.Description, ""), CreatedAt: g.createdAt(g.guild.ID),
		Avatar: pictureOf("icons", g.guild.ID, g.guild.Icon), NotifiesAll: g.guild.DefaultMessageNotifications == discord.NotifyAllMessages,
	})
	w.addRoles()
	w.addUsers()
	w.addChannels()
	w.addMembers() // after the overrides, which decide whether a role grants anything
	w.addBans()
	w.addExpressions()
	w.addAutoMod()
	w.addEvents()
	for _, missing := range g.gaps {
		if missing.isWarning { // of unknown number, so they don't count as records of their kind
			missing.kind, missing.reason = "warnings", string(missing.kind)+": "+missing.reason
		}
		out.LeaveOut(missing.location, missing.kind, missing.reason)
	}
	return w.err
}

func (g *Guild) createdAt(id discord.Snowflake) time.Time {
	if isTemplate := g.client == nil; isTemplate {
		return time.Time{}
	}
	return timeOf(id.String())
}

// pictureOf returns the avatar or icon with a hash, or nil.
func pictureOf(folder string, owner discord.Snowflake, hash *string) *importer.File {
	if hash == nil || *hash == "" {
		return nil
	}
	name := url.PathEscape(*hash) + ".png"
	return &importer.File{Name: name, Path: rest.File{Path: fmt.Sprintf("/%s/%s/%s", folder, owner, name), Query: "size=256"}.String()}
}

func (w *structureWriter) addRoles() {
	list := importer.RoleList{Community: w.community}
	for _, r := range w.guild.Roles {
		location, isEveryone := "@"+strings.TrimPrefix(r.Name, "@"), r.ID == w.guild.ID
		if !isEveryone {
			w.add(location, importer.Role{Key: keyOf(r.ID), Community: w.community, Name: r.Name, Color: hexOf(cmp.Or(r.Color, r.Colors.Primary))})
		}
		actions, isStricter := w.access.Actions(r.ID)
		list.Roles = append(list.Roles, protocol.Role{
			ID: w.access.RoleID(r.ID), Actions: actions.Names(), Hoist: r.Hoist || isEveryone, Mentionable: r.Mentionable && !isEveryone,
		})
		w.reportIf(isStricter, location, importer.KindRolePermissions,
			"it manages channels, their permissions or events, or moves members, only in some channels: here only a role can grant that")
		w.reportIf(r.Managed, location, importer.KindRole, "boosts or an integration assign it on Discord: here it is an ordinary role")
		w.reportIf(r.Icon != nil || r.UnicodeEmoji != nil || r.Colors.Secondary != nil, location, importer.KindRole, "roles have no icons or gradients here")
	}
	w.add("roles", list)
}

func (w *structureWriter) reportIf(applies bool, location string, kind importer.Kind, change string) {
	if applies {
		w.out.Repaired(location, kind, change)
	}
}

func hexOf(color discord.Color) string {
	if color == 0 {
		return ""
	}
	return fmt.Sprintf("#%06x", int(color))
}
