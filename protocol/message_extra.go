package protocol

import "slices"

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

// MessageExtra is additional content of a message, such as link previews, or the embeds of bots, webhooks and imports.
// Embed.Description and EmbedField.Value can contain the same Markdown as messages; other texts are plain. All links
// begin with http:// or https://.
//
// Clients of an earlier release cannot show a MessageExtra. For them, the server appends a description of it to the text
// of the message. A text is a list of parts, called spans, and the description is the last FallbackSpans of them. Newer
// clients hide the description.
//
// The pictures of embeds and imported stickers are attachments of the message. So everybody who can read the message can read
// the pictures, and they are deleted with the message. Clients do not show these pictures a second time among the
// attachments, and never load a picture from another server.
//
// Link previews differ in two ways: the text doesn't describe them, and their pictures aren't listed as attachments.
// Neither are the pictures that the server has fetched for a program's embeds.
type MessageExtra struct {
	Name      string     `json:"name,omitempty"`     // shown in place of the author's name
	AvatarID  *FileID    `json:"avatarId,omitempty"` // shown in place of the author's picture
	Bot       bool       `json:"bot,omitempty"`      // a program has written the message
	Forwarded *Forwarded `json:"forwarded,omitempty"`
	Embeds    []Embed    `json:"embeds,omitempty"`
	Stickers  []Sticker  `json:"stickers,omitempty"`
	// FallbackSpans is how many spans at the end of the message only describe this content for older clients. Hide them if you show
	// the content itself.
	FallbackSpans int `json:"fallbackSpans,omitempty"`

	WebhookID    *WebhookID         `json:"webhookId,omitempty"`    // the webhook that sent the message
	WebhookBotID *UserID            `json:"webhookBotId,omitempty"` // the bot of the webhook, which answers its components
	Interaction  *InteractionSource `json:"interaction,omitempty"`  // the interaction that the message answers

	// These come from a RichContent. People can set Silent too.
	Components   []ActionRow `json:"components,omitempty"`   // a program's buttons and menus
	Silent       bool        `json:"silent,omitempty"`       // the message notifies no one
	NoPreviews   bool        `json:"noPreviews,omitempty"`   // links in the text get no previews
	OriginalText string      `json:"originalText,omitempty"` // in the program's syntax, if the spans don't give it back

	// RemovedPreviews are the links in the text whose previews the author or a moderator has removed.
	RemovedPreviews []string `json:"removedPreviews,omitempty"`

	Thread *NamedThread `json:"thread,omitempty"` // if the thread below the message has a name, as each post of a forum has

	Poll      *Poll      `json:"poll,omitempty"`
	EndedPoll *EndedPoll `json:"endedPoll,omitempty"` // only if Announces is AnnouncesPollResults

	Call *CallSummary `json:"call,omitempty"` // only if Announces is AnnouncesCall

	// Announces is what the server announces about the author. Clients say that in the reader's language, in place of the text.
	Announces string `json:"announces,omitempty" enum:"JOIN,POLL_RESULTS,CALL,PIN"`

	// MemberChange marks a message that the server has written in a group DM: the author has added the users whom it mentions, or
	// has left. Clients say that in the reader's language, in place of the text. It can't be edited, forwarded or deleted.
	MemberChange string `json:"memberChange,omitempty" enum:"ADDED,LEFT"`
}

// The values of MessageExtra.MemberChange. They aren't values of Announces, because the web client of release 1.2.0 shows an unknown
// announcement as a deleted poll.
const (
	GroupMembersAdded = "ADDED"
	GroupMemberLeft   = "LEFT"
)

// IsAnnouncement reports whether the server has written the message about its author. e may be nil.
func (e *MessageExtra) IsAnnouncement() bool {
	return e != nil && (e.Announces != "" || e.MemberChange != "")
}

// AnnouncesJoin means that the author of a message has joined the community.
const AnnouncesJoin = "JOIN"

// WithoutFallback returns the spans of a message without the description of e, which may be nil.
func (e *MessageExtra) WithoutFallback(spans []Span) []Span {
	if e == nil {
		return spans
	}
	return slices.Clip(spans[:max(0, len(spans)-e.FallbackSpans)])
}

// Size estimates how many bytes of memory e uses, so that caches can limit their size. It returns 0 for nil.
func (e *MessageExtra) Size() int {
	if e == nil {
		return 0
	}
	const extraSize, stickerSize, embedSize, fieldSize = 256, 96, 512, 48 // estimated bytes, without the long texts
	size := extraSize + len(e.Name) + len(e.OriginalText) + stickerSize*len(e.Stickers) + e.Poll.size() + ComponentsSize(e.Components)
	if e.EndedPoll != nil {
		size += e.EndedPoll.Poll.size()
	}
	for i := range e.Embeds {
		embed := &e.Embeds[i]
		size += embedSize + len(embed.Author) + len(embed.AuthorURL) + len(embed.Title) + len(embed.URL) +
			len(embed.Description) + len(embed.Footer) + len(embed.Link) + len(embed.Site) + len(embed.AuthorIconURL) + len(embed.FooterIconURL)
		for _, f := range embed.Fields {
			size += fieldSize + len(f.Name) + len(f.Value)
		}
	}
	for _, link := range e.RemovedPreviews {
		size += len(link)
	}
	return size
}

// Forwarded says where the content of a forwarded message was written first. All fields may be absent.
type Forwarded struct {
	From      string     `json:"from,omitempty"` // name of a person or channel, such as "#general"
	SentAt    *Instant   `json:"sentAt,omitempty"`
	ChannelID *ChannelID `json:"channelId,omitempty"` // of the original, if it is on this server
	MessageID *MessageID `json:"messageId,omitempty"` // of the original
	Title     string     `json:"title,omitempty"`     // the name of the original's thread
	Deleted   bool       `json:"deleted,omitempty"`   // the original was deleted, so the forward has lost its content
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

	// Clients don't show these. They are stored for the program that reads its message again.
	AuthorIconURL string `json:"authorIconUrl,omitempty"` // only for the program that wrote it; don't show it
	FooterIconURL string `json:"footerIconUrl,omitempty"` // only for the program that wrote it; don't show it

	// Link makes the embed a link preview. It is the address as it stands in the text of the message. The texts of a
	// preview are plain. The preview of a direct link to an image has only Link and Image.
	Link string `json:"link,omitempty"`
	Site string `json:"site,omitempty"` // name of the website of a link preview

	// VideoID is an attachment that plays in a silent loop in place of a preview's Image. Discord's GIFs are such videos.
	VideoID *FileID `json:"videoId,omitempty"`
}

// EmbedField is a row of an embed, or a cell if it is inline.
type EmbedField struct {
	Name   string `json:"name,omitempty"`
	Value  string `json:"value,omitempty"`
	Inline bool   `json:"inline,omitempty"`
}

// EmbedPicture is a picture of an embed. Clients show the file. If there is none, they show the URL as a link.
type EmbedPicture struct {
	FileID *FileID `json:"fileId,omitempty"` // an attachment of the message, or a fetched file of type LINK_PREVIEW
	URL    string  `json:"url,omitempty"`

	// IsLocal says that this server has the picture at the path of URL, below /api/cdn. Clients load only that path.
	IsLocal bool `json:"isLocal,omitempty"`

	// Only fetched and local pictures have these fields, because no attachment describes their files.
	MimeType string `json:"mimeType,omitempty"` // only for fetched and local pictures
	Width    int    `json:"width,omitempty"`    // pixels; only for fetched and local pictures
	Height   int    `json:"height,omitempty"`   // as for Width
}

// Sticker is a picture that was sent as a message. Look up its ID among the stickers of the community in which it was first sent.
// An imported one has a file instead. If you find no picture, show the name.
type Sticker struct {
	ID     *StickerID `json:"id,omitempty"`
	Name   string     `json:"name,omitempty"`
	FileID *FileID    `json:"fileId,omitempty"` // an attachment of the message
}
