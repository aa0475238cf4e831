// Starboard copies each message with enough stars to the channel #starboard, and keeps its count up to date.
//
//	BOT_TOKEN=... rookery bot run --server URL -- ./starboard -stars 3
package main

import (
	"context"
	"flag"
	"fmt"
	"log"
	"os"
	"os/signal"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/bwmarrin/discordgo"
)

const (
	star        = "⭐"
	permissions = discordgo.PermissionViewChannel | discordgo.PermissionSendMessages | discordgo.PermissionEmbedLinks
)

type starboard struct {
	minStars int

	mu     sync.Mutex
	copies map[string]string // ID of the copy by the ID of the original; a real bot would store these
}

func (b *starboard) update(s *discordgo.Session, r *discordgo.MessageReaction) error {
	guild, err := s.State.Guild(r.GuildID)
	if err != nil || r.Emoji.Name != star {
		return nil // a DM, or another emoji
	}
	i := slices.IndexFunc(guild.Channels, func(c *discordgo.Channel) bool { return c.Name == "starboard" })
	if i < 0 || guild.Channels[i].ID == r.ChannelID {
		return nil
	}
	board := guild.Channels[i].ID

	b.mu.Lock()
	defer b.mu.Unlock()
	original, err := s.ChannelMessage(r.ChannelID, r.MessageID)
	if err != nil {
		return err
	}
	stars := countStars(original)
	caption := fmt.Sprintf("%s %d in <#%s>", star, stars, r.ChannelID)
	copyID, isCopied := b.copies[original.ID]
	switch {
	case isCopied && stars < b.minStars:
		delete(b.copies, original.ID)
		return s.ChannelMessageDelete(board, copyID)
	case isCopied:
		_, err = s.ChannelMessageEdit(board, copyID, caption)
		return err
	case stars < b.minStars:
		return nil
	}
	posted, err := s.ChannelMessageSendComplex(board, &discordgo.MessageSend{Content: caption, Embed: quote(original)})
	if err == nil {
		b.copies[original.ID] = posted.ID
	}
	return err
}

func countStars(m *discordgo.Message) int {
	for _, reaction := range m.Reactions {
		if reaction.Emoji.Name == star {
			return reaction.Count
		}
	}
	return 0
}

func quote(m *discordgo.Message) *discordgo.MessageEmbed {
	embed := &discordgo.MessageEmbed{
		Author:      &discordgo.MessageEmbedAuthor{Name: m.Author.DisplayName(), IconURL: m.Author.AvatarURL("64")},
		Description: m.Content,
		Color:       0xffac33,
		Timestamp:   m.Timestamp.Format(time.RFC3339),
	}
	if len(m.Attachments) > 0 && strings.HasPrefix(m.Attachments[0].ContentType, "image/") {
		embed.Image = &discordgo.MessageEmbedImage{URL: m.Attachments[0].URL}
	}
	return embed
}

func main() {
	board := &starboard{copies: map[string]string{}}
	flag.IntVar(&board.minStars, "stars", 3, "how many stars a message needs")
	flag.Parse()
	token := os.Getenv("BOT_TOKEN")
	if token == "" {
		log.Fatal("set BOT_TOKEN")
	}

	session, err := discordgo.New("Bot " + token)
	if err != nil {
		log.Fatal(err)
	}
	session.Identify.Intents = discordgo.IntentGuilds | discordgo.IntentGuildMessageReactions | discordgo.IntentMessageContent
	onReaction := func(r *discordgo.MessageReaction) {
		if err := board.update(session, r); err != nil {
			log.Print(err)
		}
	}
	session.AddHandler(func(_ *discordgo.Session, e *discordgo.MessageReactionAdd) { onReaction(e.MessageReaction) })
	session.AddHandler(func(_ *discordgo.Session, e *discordgo.MessageReactionRemove) { onReaction(e.MessageReaction) })
	if err := session.Open(); err != nil {
		log.Fatal(err)
	}
	defer session.Close()
	me := session.State.User
	fmt.Printf("Logged in as %s. Add it to a community: /oauth2/authorize?client_id=%s&permissions=%d\n", me.Username, me.ID, permissions)

	interrupted, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	<-interrupted.Done()
}
