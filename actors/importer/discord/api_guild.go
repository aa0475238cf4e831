package discord

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/discord/access"
	"github.com/rookery-chat/rookery/actors/importer/discord/rest"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// Guild is a Discord server or template with everything but its messages. It implements importer.Remote.
type Guild struct {
	source protocol.DiscordSource
	client *rest.Client // nil for a template
	ids    importer.IDs

	guild    discord.Guild
	channels []discord.Channel // with the categories and private threads
	threads  []discord.Channel // the public ones
	members  []discord.Member  // without hasAllMembers, only the owner
	bans     []discord.Ban     // nil: unknown
	others   []discord.User    // no members, but overwrites name them
	sounds   []sound
	autoMod  []autoModRule
	events   []scheduledEvent

	hasAllMembers  bool
	skippedThreads map[discord.Snowflake][]importer.Key // private ones by their parent; an earlier import may have them
	access         *access.Guild
	unreadable     map[discord.Snowflake]bool // channels whose history the bot can't read, or that is withheld
	gaps           []gap

	hasAllThreads map[discord.Snowflake]bool // channels whose public threads were all listed
	backlogs      []*backlog                 // of PlanHistory
}

// gap is something that the import doesn't get.
type gap struct {
	location  string
	kind      importer.Kind
	reason    string
	isWarning bool // the owner can change that
}

const kindFeature importer.Kind = "features"

func (g *Guild) warn(location string, kind importer.Kind, reason string) {
	g.gaps = append(g.gaps, gap{location, kind, reason, true})
}

func (g *Guild) leaveOut(location string, kind importer.Kind, reason string) {
	g.gaps = append(g.gaps, gap{location, kind, reason, false})
}

// Open reads what Resolve has returned.
func (r Reader) Open(ctx context.Context, source protocol.DiscordSource, token string) (*Guild, error) {
	if source.Template != "" {
		return r.fetchTemplate(ctx, source.Template, longRetryWindow)
	}
	client, err := r.client(token, longRetryWindow)
	if err != nil {
		return nil, err
	}
	bot, err := r.describeBot(ctx, client)
	if err != nil {
		return nil, err
	}
	chosen, err := chooseGuild(bot, source)
	if err != nil {
		return nil, err
	}
	source.GuildID = chosen.ID
	g := &Guild{source: source, client: client, ids: protocol.DiscordOrigin, unreadable: map[discord.Snowflake]bool{}}
	g.hasAllMembers, g.skippedThreads = bot.HasMembersIntent, map[discord.Snowflake][]importer.Key{}
	if !chosen.IsAdministrator {
		g.warn(chosen.Name, importer.KindChannel, "Discord doesn't even list the channels that the bot can't see: give it Administrator")
	}
	steps := []func(context.Context) error{g.fetchStructure, g.fetchBans, g.fetchFeatures, g.fetchEvents, g.fetchMembers}
	if !bot.HasMembersIntent {
		g.warn(chosen.Name, importer.KindMember, "turn on Server Members Intent on the application's Bot page, or members appear only as they arrive")
	}
	if source.History {
		steps = append(steps, g.findUnreadable)
	}
	for _, fetch := range append(steps, g.fetchThreads, g.fetchOthers) {
		if err := fetch(ctx); err != nil {
			return nil, err
		}
	}
	g.prepare()
	return g, nil
}

func (g *Guild) route(ending string) string { return "/guilds/" + g.source.GuildID + ending }

func (g *Guild) fetchStructure(ctx context.Context) error {
	if err := g.client.Get(ctx, g.route("/channels"), &g.channels); err != nil {
		return err
	}
	return g.client.Get(ctx, g.route(""), &g.guild) // second, so that it has the roles of all overwrites
}

// excuse turns the lack of a permission into a warning.
func (g *Guild) excuse(err error, location string, kind importer.Kind) error {
	if !rest.IsInaccessible(err) {
		return err
	}
	g.warn(location, kind, "the bot may not read them: give it Administrator")
	return nil
}

// prepare drops bots, which stay on Discord, and sorts everything as Discord shows it.
func (g *Guild) prepare() {
	g.guild.Roles = slices.DeleteFunc(g.guild.Roles, func(r discord.Role) bool { return r.Tags != nil && r.Tags.BotID != 0 })
	slices.SortStableFunc(g.guild.Roles, func(a, b discord.Role) int {
		return cmp.Or(compareBools(a.ID == g.guild.ID, b.ID == g.guild.ID), cmp.Compare(b.Position, a.Position), cmp.Compare(a.ID, b.ID))
	})
	g.sortChannels()
	roles := map[discord.Snowflake][]discord.Snowflake{}
	for _, m := range g.members {
		roles[m.User.ID] = m.Roles
	}
	var channels []access.Channel
	for i := range g.channels {
		c := &g.channels[i]
		if channels = append(channels, accessOf(c)); len(g.skippedThreads[c.ID]) > 0 {
			channels = append(channels, privateThreadIn(c))
		}
	}
	g.access = access.New(g.ids, g.guild.ID, g.guild.Roles, roles, channels)
	g.findMissingSettings()
}

// compareBools sorts false first.
func compareBools(a, b bool) int {
	return strings.Compare(strconv.FormatBool(a), strconv.FormatBool(b))
}

func keyOf(id discord.Snowflake) importer.Key { return importer.Key(id.String()) }

// Origin implements importer.Source.
func (g *Guild) Origin() string { return string(g.ids) }

// RunName implements importer.Remote.
func (g *Guild) RunName() string { return strings.TrimSuffix(g.Origin()+"/"+g.source.GuildID, "/") }

// Warnings implements importer.Remote.
func (g *Guild) Warnings() (list []string) {
	for _, w := range g.gaps {
		if w.isWarning {
			list = append(list, fmt.Sprintf("Warning: %s of %s: %s.", w.kind, importer.Printable(w.location), w.reason))
		}
	}
	return list
}

// Consent implements importer.Remote.
func (g *Guild) Consent() protocol.ImportConsent { return g.source.Consent }

// Withhold implements importer.Remote.
func (g *Guild) Withhold(channels map[importer.Key]bool) {
	for _, list := range [][]discord.Channel{g.channels, g.threads} {
		for _, c := range list {
			if g.source.History && (channels[keyOf(c.ID)] || channels[keyOf(c.ParentID)]) {
				g.unreadable[c.ID] = true
			}
		}
	}
	g.backlogs = slices.DeleteFunc(g.backlogs, func(b *backlog) bool { return g.unreadable[b.ID] })
}

// Parts implements importer.Source.
func (g *Guild) Parts(context.Context) ([]importer.Part, error) {
	size := len(g.members) + len(g.bans) + len(g.guild.Emojis) + len(g.guild.Stickers) + len(g.sounds) + len(g.events) + 1
	return []importer.Part{{Name: "roles, channels and members", Size: int64(size), Read: g.readStructure}}, nil
}

// OpenFile implements importer.Source.
func (g *Guild) OpenFile(ctx context.Context, path string) (io.ReadCloser, error) {
	return g.client.Open(ctx, path)
}

// LinkedFile implements importer.FileLinkable.
func (*Guild) LinkedFile(address string) importer.Key { return new(Export).LinkedFile(address) }

// LinkTarget implements importer.Linkable.
func (*Guild) LinkTarget(address string) importer.Key { return new(Export).LinkTarget(address) }

// Close implements io.Closer.
func (*Guild) Close() error { return nil }
