package discord

import (
	"context"
	"fmt"
	"regexp"
	"strings"
	"time"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/discord/rest"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/names"
)

// How long a request is repeated.
const shortRetryWindow, longRetryWindow = 3 * time.Second, time.Hour

// Bits of an application's flags. Each intent has one for small applications, and one for approved ones.
const membersIntent, contentIntent = 1<<14 | 1<<15, 1<<18 | 1<<19

// Reader reads from Discord's API.
type Reader struct {
	Site discord.Site

	// Optional: see rest.Retry.
	FirstDelay time.Duration
	OnWait     func(until time.Time)
}

func (r Reader) retry(window time.Duration) rest.Retry {
	return rest.Retry{Window: window, FirstDelay: r.FirstDelay, OnWait: r.OnWait}
}

var botToken = regexp.MustCompile(`^(?i:Bot )?([\w-]+\.[\w-]+\.[\w-]+)$`)

// client always presents the token as a bot's, so Discord refuses that of a user.
func (r Reader) client(token string, window time.Duration) (*rest.Client, error) {
	found := botToken.FindStringSubmatch(strings.Trim(token, " \t\r\n\"'"))
	if found == nil {
		return nil, protocol.ErrDiscordToken
	}
	return rest.NewClient(r.Site, found[1], r.retry(window)), nil
}

// Bot describes the bot of a token.
func (r Reader) Bot(ctx context.Context, token string) (protocol.DiscordBot, error) {
	client, err := r.client(token, shortRetryWindow)
	if err != nil {
		return protocol.DiscordBot{}, err
	}
	return r.describeBot(ctx, client)
}

func (r Reader) describeBot(ctx context.Context, client *rest.Client) (bot protocol.DiscordBot, err error) {
	var application discord.Application
	if err := client.Get(ctx, "/applications/@me", &application); err != nil {
		return bot, err
	}
	bot = protocol.DiscordBot{
		ApplicationID: application.ID.String(), Name: application.Name, Guilds: []protocol.DiscordGuild{},
		InstallURL:       fmt.Sprintf("%s/oauth2/authorize?client_id=%s&scope=bot&permissions=%d", r.Site.Web, application.ID, discord.Administrator),
		HasMembersIntent: application.Flags&membersIntent != 0, HasContentIntent: application.Flags&contentIntent != 0,
	}
	var guilds []discord.OwnGuild
	err = client.Get(ctx, "/users/@me/guilds", &guilds)
	for _, g := range guilds {
		bot.Guilds = append(bot.Guilds, protocol.DiscordGuild{ID: g.ID.String(), Name: g.Name, IsAdministrator: g.Permissions.Has(discord.Administrator)})
	}
	return bot, err
}

// Resolve checks a request, and returns what it means and the name of the guild.
func (r Reader) Resolve(ctx context.Context, req protocol.CreateDiscordImport) (source protocol.DiscordSource, name string, err error) {
	if req.Template != "" {
		source.Template = TemplateCode(req.Template)
		template, err := r.fetchTemplate(ctx, source.Template, shortRetryWindow)
		if err != nil {
			return source, "", err
		}
		return source, names.Clean(template.guild.Name), nil
	}
	bot, err := r.Bot(ctx, req.Token)
	if err != nil {
		return source, "", err
	}
	req.Reread = req.Reread || req.RemoveDeleted
	source = protocol.DiscordSource{GuildID: req.GuildID, History: req.History || req.Reread, Reread: req.Reread}
	source.SkipReactions, source.RemoveDeleted = req.SkipReactions, req.RemoveDeleted
	chosen, err := chooseGuild(bot, source)
	source.GuildID = chosen.ID
	return source, names.Clean(chosen.Name), err
}

// chooseGuild refuses to read history without its content, because later imports wouldn't read these messages again.
func chooseGuild(bot protocol.DiscordBot, source protocol.DiscordSource) (protocol.DiscordGuild, error) {
	if source.History && !bot.HasContentIntent {
		return protocol.DiscordGuild{}, protocol.ErrDiscordContent
	}
	var choices []string
	for _, g := range bot.Guilds {
		if g.ID == source.GuildID || source.GuildID == "" && len(bot.Guilds) == 1 {
			return g, nil
		}
		choices = append(choices, g.ID+" ("+importer.Printable(g.Name)+")")
	}
	advice := "Add the bot to your Discord server at " + bot.InstallURL
	if len(choices) > 0 {
		advice += " or choose a guild: " + strings.Join(choices, ", ")
	}
	return protocol.DiscordGuild{}, protocol.BadRequest(protocol.ReasonDiscordGuildUnknown, advice)
}
