package main

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"os"
	"strings"

	"github.com/urfave/cli/v3"

	"github.com/rookery-chat/rookery/actors/importer"
	discordimport "github.com/rookery-chat/rookery/actors/importer/discord"
	"github.com/rookery-chat/rookery/cmd/rookery/importcli"
	"github.com/rookery-chat/rookery/cmd/rookery/settings"
	"github.com/rookery-chat/rookery/persistence/textfile"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// discordConfig has the addresses of Discord itself.
type discordConfig discord.Site

func (c *discordConfig) define(s *settings.Set) {
	s.Text(&c.Web, "discord-url", "ROOKERY_DISCORD_URL", "https://discord.com", "`URL` of Discord's API and login page")
	s.Text(&c.CDN, "discord-cdn-url", "ROOKERY_DISCORD_CDN_URL", "https://cdn.discordapp.com", "`URL` of Discord's attachments, avatars, emoji and sounds")
	s.Text(&c.Media, "discord-media-url", "ROOKERY_DISCORD_MEDIA_URL", "https://media.discordapp.net", "`URL` of the images in Discord's embeds")
}

func (c *discordConfig) check() error {
	for flag, address := range map[string]string{"discord-url": c.Web, "discord-cdn-url": c.CDN, "discord-media-url": c.Media} {
		if u, err := url.Parse(address); err != nil || u.Scheme != "https" && u.Scheme != "http" || u.Host == "" || strings.ContainsAny(address, "?#") {
			return fmt.Errorf("--%s must look like https://example.com", flag)
		}
	}
	return nil
}

func (c *discordConfig) reader() discordimport.Reader {
	return discordimport.Reader{Site: discord.Site{
		Web: strings.TrimSuffix(c.Web, "/"), CDN: strings.TrimSuffix(c.CDN, "/"), Media: strings.TrimSuffix(c.Media, "/"),
	}}
}

func discordImportCommand() *cli.Command {
	command := newImport("discord", "import a Discord server with a bot, a template, or DiscordChatExporter JSON exports", openDiscord,
		&cli.StringFlag{Name: "token-file", Usage: "`file` with the token of your bot, to read the server itself"},
		&cli.StringFlag{Name: "accept-permissions", Usage: "apply the changes of permissions that an earlier run listed with this `code`"},
		&cli.StringFlag{Name: "import-withheld", Usage: "import the messages that an earlier run withheld with this `code`"},
		&cli.StringFlag{Name: "guild", Usage: "`ID` of the server, if the bot is in several"},
		&cli.BoolFlag{Name: "history", Usage: "with a bot: also import the messages that earlier imports haven't read"},
		&cli.BoolFlag{Name: "reread", Usage: "like --history, but read all messages again, for their edits and reactions"},
		&cli.BoolFlag{Name: "remove-deleted", Usage: "like --reread, and permanently remove the messages that were deleted on Discord"},
		&cli.BoolFlag{Name: "skip-reactions", Usage: "with --history: don't fetch reactions, which take the longest"},
		&cli.BoolFlag{Name: "public", Usage: "with an export: let every member read the channels; otherwise only users who posted or reacted there can"})
	command.ArgsUsage = "[TEMPLATE-LINK | FILE.zip | FOLDER | FILE.json]"
	return command
}

func openDiscord(ctx context.Context, cfg *config, command *cli.Command) (source importSource, err error) {
	req := protocol.CreateDiscordImport{GuildID: command.String("guild"), History: command.Bool("history"), Reread: command.Bool("reread")}
	req.SkipReactions, req.RemoveDeleted = command.Bool("skip-reactions"), command.Bool("remove-deleted")
	switch file := command.String("token-file"); {
	case file != "" && (command.Args().Present() || command.Bool("public")):
		return source, fmt.Errorf("--token-file takes no export, template or --public, %w", errUsage)
	case file != "":
		token, err := textfile.Read(file)
		if err != nil {
			return source, fmt.Errorf("--token-file: %w", errors.Unwrap(err)) // without the name, which may be the token itself
		}
		req.Token = string(token)
	case req != protocol.CreateDiscordImport{}:
		return source, fmt.Errorf("--guild, --history and the other options for bots need --token-file, %w", errUsage)
	case !command.Args().Present():
		return source, fmt.Errorf("name one export, a template link or --token-file, %w", errUsage)
	case command.Args().Len() == 1 && discordimport.TemplateCode(command.Args().First()) != "":
		req.Template = command.Args().First()
	default:
		return openArgument(ctx, cfg, command)
	}
	reader := cfg.discord.reader()
	reader.OnWait = importcli.ShowWaits(os.Stderr)
	resolved, name, err := reader.Resolve(ctx, req)
	if refusal, ok := errors.AsType[*protocol.Error](err); ok {
		return source, errors.New(refusal.Message)
	}
	resolved.Consent = protocol.ImportConsent{
		Permissions: command.String("accept-permissions"), Withheld: command.String("import-withheld"),
	}
	newJob := func(c importcli.Command) (importer.Job, error) {
		fmt.Fprintf(c.Out, "Reading %s from Discord.\n\n", name)
		guild, err := reader.Open(ctx, resolved, req.Token)
		if err != nil {
			return importer.Job{}, err
		}
		return c.NewJob(ctx, guild)
	}
	return importSource{newJob, func() {}}, err
}
