package protocol

// Limits of a MessageExtra. Lengths are in code points.
const (
	MaxShownName        = 80     // MessageExtra.Name, Forwarded.From, Sticker.Name
	MaxEmbeds           = 10     // per message
	MaxStickers         = 10     // per message
	MaxEmbedFields      = 25     // per embed
	MaxEmbedTitle       = 256    // Embed.Title, Embed.Author, EmbedField.Name
	MaxEmbedDescription = 4096   // Embed.Description
	MaxEmbedValue       = 1024   // EmbedField.Value
	MaxEmbedFooter      = 2048   // Embed.Footer
	MaxEmbedURL         = 2048   // of each link
	MaxEmbedText        = 20_000 // texts of all embeds of a message together, without links
)

// MessageExtra is additional content that only messages of bots, messages of webhooks and imported messages have.
// Embed.Description and EmbedField.Value can contain the same Markdown as messages; other texts are plain. All links
// begin with http:// or https://.
//
// Clients of an earlier release cannot show a MessageExtra. For them, the server appends a description of it to the text
// of the message. A text is a list of parts, called spans, and the description is the last FallbackSpans of them. Newer
// clients hide the description.
//
// The pictures of embeds and stickers are attachments of the message. So everybody who can read the message can read
// the pictures, and they are deleted with the message. Clients do not show these pictures a second time among the
// attachments, and never load a picture from another server.
type MessageExtra struct {
	Name          string     `json:"name,omitempty"`     // shown in place of the author's name
	AvatarID      *FileID    `json:"avatarId,omitempty"` // shown in place of the author's picture
	Bot           bool       `json:"bot,omitempty"`      // a program has written the message
	Forwarded     *Forwarded `json:"forwarded,omitempty"`
	Embeds        []Embed    `json:"embeds,omitempty"`
	Stickers      []Sticker  `json:"stickers,omitempty"`
	FallbackSpans int        `json:"fallbackSpans,omitempty"`
}

// Size estimates how many bytes of memory e uses, so that caches can limit their size. It returns 0 for nil.
func (e *MessageExtra) Size() int {
	if e == nil {
		return 0
	}
	const extraSize, stickerSize, embedSize, fieldSize = 256, 96, 512, 48 // estimated bytes, without the long texts
	size := extraSize + len(e.Name) + stickerSize*len(e.Stickers)
	for i := range e.Embeds {
		embed := &e.Embeds[i]
		size += embedSize + len(embed.Author) + len(embed.AuthorURL) + len(embed.Title) + len(embed.URL) +
			len(embed.Description) + len(embed.Footer)
		for _, f := range embed.Fields {
			size += fieldSize + len(f.Name) + len(f.Value)
		}
	}
	return size
}

// Forwarded says where the content of a forwarded message was written first. All fields may be absent.
type Forwarded struct {
	From      string     `json:"from,omitempty"` // name of a person or channel, such as "#general"
	SentAt    *Instant   `json:"sentAt,omitempty"`
	ChannelID *ChannelID `json:"channelId,omitempty"` // of the original, if it is on this server
	MessageID *MessageID `json:"messageId,omitempty"`
}

// Embed is a card in a message, such as the report of a program or the preview of a page. All fields may be absent.
type Embed struct {
	Author      string        `json:"author,omitempty"`
	AuthorURL   string        `json:"authorUrl,omitempty"`
	Title       string        `json:"title,omitempty"`
	URL         string        `json:"url,omitempty"` // of the title
	Description string        `json:"description,omitempty"`
	Color       int           `json:"color,omitempty"` // 0xRRGGBB; 0: none
	Fields      []EmbedField  `json:"fields,omitempty"`
	Image       *EmbedPicture `json:"image,omitempty"`     // shown below the text
	Thumbnail   *EmbedPicture `json:"thumbnail,omitempty"` // shown beside the text
	Footer      string        `json:"footer,omitempty"`
	Time        *Instant      `json:"time,omitempty"` // shown beside the footer
}

// EmbedField is a row of an embed, or a cell if it is inline.
type EmbedField struct {
	Name   string `json:"name,omitempty"`
	Value  string `json:"value,omitempty"`
	Inline bool   `json:"inline,omitempty"`
}

// EmbedPicture is a picture of an embed. Clients show the file. If there is none, they show the URL as a link.
type EmbedPicture struct {
	FileID *FileID `json:"fileId,omitempty"` // an attachment of the message
	URL    string  `json:"url,omitempty"`
}

// Sticker is a picture that was sent as a message. Without a file clients show its name.
type Sticker struct {
	Name   string  `json:"name,omitempty"`
	FileID *FileID `json:"fileId,omitempty"` // an attachment of the message
}
