package sources

import (
	"context"
	"fmt"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/discord"
	"github.com/rookery-chat/rookery/actors/importer/mattermost"
	"github.com/rookery-chat/rookery/actors/importer/slack"
)

// Source is an open export.
type Source interface {
	importer.Source
	Close() error
}

// DiscordReader opens sources that read Discord's API.
type DiscordReader = discord.Reader

// Options are the choices of the user who imports. Each platform reads at most one of them.
type Options struct {
	Name   string // Slack: the name of the new community; Mattermost: the name of the old server
	Public bool   // Discord: every member can read the channels
}

// Open opens the file or folder at path as an export of a platform, such as "slack".
func Open(ctx context.Context, platform, path string, options Options) (Source, error) {
	switch platform {
	case "slack":
		return slack.Open(ctx, slack.Config{Path: path, Name: options.Name})
	case "mattermost":
		return mattermost.Open(ctx, mattermost.Config{Path: path, Server: options.Name})
	case "discord":
		if template, isTemplate, err := discord.OpenTemplate(path); isTemplate {
			return template, err
		}
		return discord.Open(ctx, path, discord.Options{Public: options.Public})
	}
	return nil, fmt.Errorf("this server cannot import from %s", platform)
}
