package discord

import (
	"context"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/discord/rest"
	"github.com/rookery-chat/rookery/actors/importer/markup"
	"github.com/rookery-chat/rookery/protocol/discord"
)

type sound struct {
	ID    discord.Snowflake `json:"sound_id"`
	Name  string            `json:"name"`
	Emoji string            `json:"emoji_name"`
}

// fetchFeatures reads the sounds and the rules of AutoMod, and reports what else the guild uses.
func (g *Guild) fetchFeatures(ctx context.Context) error {
	var webhooks []struct{ Name string }
	var onboarding struct{ Enabled bool }
	for _, wanted := range []struct {
		route string
		kind  importer.Kind
		reply any
	}{
		{"/soundboard-sounds", importer.KindSound, &struct{ Items *[]sound }{&g.sounds}},
		{"/auto-moderation/rules", importer.KindAutoModRule, &g.autoMod},
		{"/webhooks", "webhooks", &webhooks},
		{"/onboarding", kindFeature, &onboarding},
	} {
		if err := g.excuse(g.client.Get(ctx, g.route(wanted.route), wanted.reply), g.guild.Name, wanted.kind); err != nil {
			return err
		}
	}
	for _, webhook := range webhooks {
		g.leaveOut(webhook.Name, "webhooks", "its URL leads to Discord: create a new one here")
	}
	if onboarding.Enabled {
		g.leaveOut(g.guild.Name, kindFeature, "onboarding isn't imported: let members choose its roles in the settings of each role")
	}
	return nil
}

func (g *Guild) findMissingSettings() {
	s := &g.guild
	for reason, isUsed := range map[string]bool{
		"the verification level isn't imported: see raid protection":                                                      s.VerificationLevel > 0,
		"there is no filter for explicit media here":                                                                      s.ExplicitContentFilter > 0,
		"requiring two-factor authentication is a setting of the whole server here":                                       s.MFALevel > 0,
		"the rules and the channel for join messages aren't imported: set them here":                                      s.RulesChannelID != nil || s.SystemChannelID != nil,
		"there is no AFK channel here":                                                                                    s.AFKChannelID != nil,
		"the banner and the invite background aren't imported":                                                            s.Banner != nil || s.Splash != nil,
		"invites, including a custom invite link, lead to Discord: create new ones":                                       s.VanityURLCode != nil,
		"here, those who can send messages can also use commands, and those who can attach files can send voice messages": true,
		"Discord has no permission for replays of shared screens: only administrators get it":                             true,
	} {
		if isUsed {
			g.leaveOut(s.Name, kindFeature, reason)
		}
	}
}

func (w *structureWriter) addExpressions() {
	for _, e := range w.guild.Emojis {
		if len(e.Roles) > 0 {
			w.out.LeaveOut(":"+e.Name+":", importer.KindEmoji, "only some roles may use it, and here everyone could")
			continue
		}
		name := e.ID.String() + ".png"
		image := rest.File{Path: "/emojis/" + name}
		if e.Animated { // not every upload is available as a GIF
			name = e.ID.String() + ".webp"
			image = rest.File{Path: "/emojis/" + name, Query: "animated=true"}
		}
		w.addSlow(":"+e.Name+":", importer.Emoji{
			Key: markup.EmojiKey(w.community, e.ID.String()), Community: w.community, Name: e.Name, Image: importer.File{Name: name, Path: image.String()},
		})
	}
	for _, s := range w.guild.Stickers {
		source := exportedSticker(s.StickerItem).SourceURL
		if source == "" {
			w.out.LeaveOut(s.Name, importer.KindSticker, "the animation format Lottie isn't supported")
			continue
		}
		w.addSlow(s.Name, importer.Sticker{
			Key: keyOf(s.ID), Community: w.community, Name: s.Name, Description: s.Description, Keywords: s.Tags,
			Image: importer.File{Name: s.Name, Path: source},
		})
	}
	for _, s := range w.sounds {
		audio := importer.File{Name: s.Name, Path: rest.File{Path: "/soundboard-sounds/" + s.ID.String()}.String()}
		w.addSlow(s.Name, importer.Sound{Key: keyOf(s.ID), Community: w.community, Name: s.Name, Emoji: s.Emoji, Audio: audio})
	}
}
