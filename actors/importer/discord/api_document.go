package discord

import (
	"cmp"
	"encoding/json"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/discord/rest"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// apiMessage is a message as Discord sends it.
type apiMessage struct {
	discord.Message
	Attachments []apiAttachment                `json:"attachments"`
	Embeds      []apiEmbed                     `json:"embeds"`
	Stickers    []discord.StickerItem          `json:"sticker_items"`
	Components  json.RawMessage                `json:"components"`
	Snapshots   []struct{ Message apiMessage } `json:"message_snapshots"`
	Referenced  discord.Null                   `json:"referenced_message"`
	Metadata    discord.Null                   `json:"interaction_metadata"`
	Interaction *struct {
		Name string
		User discord.User
	} `json:"interaction"`

	isDamaged bool
	voters    [][]discord.User // for each answer of its poll
}

type apiEmbed struct {
	discord.Embed
	video discord.EmbedPicture
}

// UnmarshalJSON adds the video, which bots can't send.
func (e *apiEmbed) UnmarshalJSON(b []byte) error {
	return cmp.Or(e.Embed.UnmarshalJSON(b), json.Unmarshal(b, &struct{ Video *discord.EmbedPicture }{&e.video}))
}

type apiAttachment struct {
	discord.Attachment
	Title string // the name without its extension, if Discord has removed characters from Filename
	Flags int
}

func (a apiAttachment) name() string {
	const spoilerFlag = 1 << 3
	name, isSpoiler := strings.CutPrefix(a.Filename, protocol.SpoilerPrefix)
	if extension := filepath.Ext(name); a.Title != "" {
		name = strings.TrimSuffix(strings.TrimPrefix(a.Title, protocol.SpoilerPrefix), extension) + extension
	}
	if isSpoiler || a.Flags&spoilerFlag != 0 {
		return protocol.SpoilerPrefix + name
	}
	return name
}

// UnmarshalJSON keeps the fields that it can read, so that no single message stops an import.
func (m *apiMessage) UnmarshalJSON(b []byte) error {
	type plain apiMessage
	if json.Unmarshal(b, (*plain)(m)) == nil {
		return nil
	}
	var fields map[string]json.RawMessage
	err := json.Unmarshal(b, &fields)
	*m = apiMessage{isDamaged: true}
	for name, value := range fields {
		field, _ := json.Marshal(map[string]json.RawMessage{name: value})
		_ = json.Unmarshal(field, (*plain)(m))
	}
	return err
}

// typeNames are the exporter's names of message types. It writes the others as numbers.
var typeNames = map[int]string{
	0: "Default", 1: "RecipientAdd", 2: "RecipientRemove", 3: "Call", 4: "ChannelNameChange", 5: "ChannelIconChange",
	6: "ChannelPinnedMessage", 7: "GuildMemberJoin", 18: "ThreadCreated", 19: "Reply",
}

// exported returns the message in the exporter's form, without its reactions and its poll. It can be fetched at route.
func (m *apiMessage) exported(route string) *message {
	own := m.exportedContent(route)
	e := &message{
		ID: m.ID.String(), Type: cmp.Or(typeNames[m.Type], strconv.Itoa(m.Type)), IsPinned: m.Pinned, Author: exportedUser(m.Author),
		Timestamp: own.Timestamp, TimestampEdited: exportedTime(m.EditedTimestamp),
		Content: own.Content, Attachments: own.Attachments, Embeds: own.Embeds, Stickers: own.Stickers,
	}
	mentions := m.Mentions
	if r := m.Reference; r != nil {
		e.Reference = &reference{MessageID: r.MessageID.String(), ChannelID: r.ChannelID.String()}
	}
	if len(m.Snapshots) > 0 {
		original := &m.Snapshots[0].Message
		e.ForwardedMessage, mentions = original.exportedContent(route), slices.Concat(mentions, original.Mentions)
	}
	if m.Interaction != nil {
		e.Interaction = &interaction{Name: m.Interaction.Name, User: exportedUser(m.Interaction.User)}
	}
	e.Mentions = rawList(convertAll(mentions, func(u discord.MentionedUser) user { return exportedUser(u.User) }))
	return e
}

func (m *apiMessage) exportedContent(route string) *forwarded {
	text, embeds := m.Content, m.Embeds
	if m.Flags&discord.FlagComponentsV2 != 0 {
		layout := discord.MessageRequest{Components: discord.Some(m.Components)}
		_, _ = layout.ActionRows() // without content, the message is reported
		text = layout.Content.OrZero()
		embeds = convertAll(layout.Embeds.OrZero(), func(e discord.Embed) apiEmbed { return apiEmbed{Embed: e} })
		var components []fileComponent
		_ = json.Unmarshal(m.Components, &components)
		m.addFilesOf(components)
	} else if m.Flags&discord.FlagSuppressEmbeds != 0 {
		embeds = nil
	}
	return &forwarded{
		Timestamp: exportedTime(m.Timestamp), Content: text, Stickers: rawList(convertAll(m.Stickers, exportedSticker)),
		Embeds: rawList(convertAll(embeds, func(e apiEmbed) embed { return exportedEmbed(e, route) })),
		Attachments: rawList(convertAll(m.Attachments, func(a apiAttachment) attachment {
			f := rest.FileAt(a.URL)
			f.Message = route
			return attachment{ID: a.ID.String(), FileName: a.name(), URL: f.String()}
		})),
	}
}

// fileComponent is a component of a layout, whose files may be missing among the attachments.
type fileComponent struct {
	Components []fileComponent
	Name       string
	File       struct {
		URL string
		ID  discord.Snowflake `json:"attachment_id"`
	}
}

func (m *apiMessage) addFilesOf(components []fileComponent) {
	for _, c := range components {
		if c.File.URL != "" && !slices.ContainsFunc(m.Attachments, func(a apiAttachment) bool { return a.ID == c.File.ID }) {
			m.Attachments = append(m.Attachments, apiAttachment{ID: c.File.ID, Filename: c.Name, URL: c.File.URL})
		}
		m.addFilesOf(c.Components)
	}
}

func exportedUser(u discord.User) user {
	return user{
		ID: u.ID.String(), Name: u.Username, Discriminator: u.Discriminator, Nickname: protocol.ValueOr(u.GlobalName, ""), IsBot: u.Bot,
		AvatarURL: protocol.ValueOr(pictureOf("avatars", u.ID, u.Avatar), importer.File{}).Path,
	}
}

func exportedSticker(s discord.StickerItem) sticker {
	switch s.Format {
	case discord.StickerLottie:
		return sticker{Name: s.Name, Format: "Lottie"}
	case discord.StickerGIF:
		return sticker{Name: s.Name, SourceURL: rest.File{IsMedia: true, Path: "/stickers/" + s.ID.String() + ".gif"}.String()}
	}
	return sticker{Name: s.Name, SourceURL: rest.File{Path: "/stickers/" + s.ID.String() + ".png"}.String()}
}

func exportedEmbed(e apiEmbed, route string) embed {
	picture := func(p discord.EmbedPicture) *embedPicture {
		if p.URL == "" {
			return nil
		}
		f := rest.FileAt(p.ProxyURL)
		f.IsMedia, f.Message = true, route
		return &embedPicture{URL: f.String(), CanonicalURL: p.URL}
	}
	return embed{
		Video: picture(e.video), Type: e.Type,
		Title: e.Title, URL: e.URL, Timestamp: exportedTime(e.Timestamp), Description: e.Description, Color: hexOf(e.Color),
		Author: embedAuthor{e.Author.Name, e.Author.URL}, Footer: embedFooter{e.Footer.Text}, Thumbnail: picture(e.Thumbnail), Image: picture(e.Image),
		Fields: rawList(convertAll(e.Fields, func(f discord.EmbedField) embedField { return embedField{f.Name, f.Value, bool(f.Inline)} })),
	}
}

func exportedTime(t discord.Time) string {
	if t == 0 {
		return ""
	}
	return protocol.Instant(t).String()
}

func convertAll[From, To any](list []From, convert func(From) To) (converted []To) {
	for _, element := range list {
		converted = append(converted, convert(element))
	}
	return converted
}

func rawList[T any](list []T) json.RawMessage {
	encoded, _ := json.Marshal(list) // texts and numbers can't fail
	return encoded
}
