package importer

import (
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

// Kind is what a record is, in the plural, as the report shows it.
type Kind string

// Kinds of records. The report counts reactions and files separately, although they are parts of messages.
const (
	KindUser          Kind = "users"
	KindCommunity     Kind = "communities"
	KindCategory      Kind = "categories"
	KindChannel       Kind = "channels"
	KindMember        Kind = "members of communities"
	KindRole          Kind = "roles"
	KindChannelMember Kind = "members of private channels"
	KindAliasGroup    Kind = "groups of users"
	KindEmoji         Kind = "custom emoji"
	KindConversation  Kind = "direct conversations"
	KindMessage       Kind = "messages"
	KindReaction      Kind = "reactions"
	KindPin           Kind = "pins"
	KindFile          Kind = "files"
	KindExport        Kind = "exported files" // files of the export itself, as opposed to uploaded files
)

// Record is one of the types below.
type Record interface {
	kind() Kind
	keys() []Key // together they identify the record among all of its kind
}

// Key is the id of a record in its export, or whatever identifies it there. An empty Key refers to no record.
// A Key has at most 500 bytes.
type Key string

// User is an account on the other server. It becomes a placeholder.
type User struct {
	Key         Key
	Username    string // any text: the core turns it into a valid username that is not taken
	DisplayName string
	About       string
	Avatar      *File
	CreatedAt   time.Time // zero: unknown
}

// Community is a server, workspace or team.
type Community struct {
	Key         Key
	Name        string
	Description string
	Avatar      *File
	CreatedAt   time.Time // zero: unknown
	NotifiesAll bool      // of every message, by default
}

func (c Community) notificationLevel() string {
	if c.NotifiesAll {
		return protocol.LevelAll
	}
	return protocol.LevelMentions
}

// Role is a role of a community. It has no permissions unless a RoleList follows.
// Each new role becomes the lowest above Member, so add the highest first.
type Role struct {
	Key       Key
	Community Key
	Name      string
	Color     string // #rrggbb in either case; empty: none
}

// Category is a heading above channels. Each new one becomes the last. Clients that don't know categories show a flat list,
// so a source should give the channels of a category adjacent positions.
type Category struct {
	Key       Key
	Community Key
	Name      string
	Details   *ChannelDetails // nil: unknown
}

// Channel is a channel of a community.
type Channel struct {
	Key        Key
	Community  Key
	Category   Key // empty: none
	Name       string
	Topic      string // Markdown without mentions
	Position   int    // among all channels of the community
	Voice      bool   // it is a voice channel
	Forum      bool   // each message outside of threads has a thread name in its Extra
	Private    bool   // only its members (ChannelMember) can read it
	Archived   bool
	ArchivedAt time.Time       // zero: unknown
	CreatedAt  time.Time       // zero: unknown
	Details    *ChannelDetails // nil: unknown

	MayBePublic bool // Private is only a precaution, because the export doesn't say who can read it
}

// Member is a member of a community. Unlike other records, a later copy adds the nickname and the roles that earlier ones lack.
type Member struct {
	Community Key
	User      Key
	JoinedAt  time.Time      // zero: unknown
	Nickname  string         // empty: none
	Roles     []Key          // besides Member, the highest first
	Details   *MemberDetails // nil: unknown
}

// ChannelMember can read a private channel.
type ChannelMember struct {
	Channel Key
	User    Key
}

// AliasGroup is a list of members whom a message can mention by one name.
type AliasGroup struct {
	Key       Key
	Community Key
	Name      string
	Members   []Key
}

// Emoji is a custom emoji of a community. It may come after the messages that use it.
type Emoji struct {
	Key       Key
	Community Key
	Name      string // any text: the core turns it into a valid name that is not taken
	Image     File
}

// Conversation is a conversation of direct messages.
type Conversation struct {
	Key       Key
	Name      string    // empty: clients show the names of the members
	Members   []Key     // more than two members make it a group conversation
	CreatedAt time.Time // zero: unknown
}

// Message is a message in a channel or in a conversation of direct messages.
type Message struct {
	Key          Key // unique among the messages of all channels and conversations
	Channel      Key // either Channel or Conversation is set
	Conversation Key
	Author       Key // empty: the account was deleted
	SentAt       time.Time
	// Order decides between messages of the same millisecond: the lower one is first.
	Order int64
	// EditedAt is zero if the message was never edited. If a repeated import brings a later EditedAt, the core replaces
	// the text, unless the message was edited or deleted on this server.
	EditedAt  time.Time
	Text      []Span
	Thread    Key // the message that began the thread; empty: this message is no thread reply
	ReplyTo   Key // the original of an inline reply; it counts as deleted until an import stores it in the same place
	Reactions []Reaction
	Votes     []Vote `json:",omitempty"` // in the poll of Extra
	Files     []File

	Unfetched   []UnfetchedReaction `json:",omitempty"` // only from a Remote
	LinkedFiles []File              `json:",omitempty"` // only from a FileLinkable

	// Extra may be nil. The core shortens the texts in Extra, and adds the file ids of Avatar and Pictures. Older
	// clients cannot show an Extra, so the core also describes its content at the end of the message's text.
	Extra    *protocol.MessageExtra
	Avatar   *MessageAvatar // shown in place of the author's avatar; nil: none
	Pictures []Picture      // of the embeds, link previews and stickers in Extra

	// IsStandIn means that the export lacks the first message of a thread, and this message takes its place. It never
	// replaces the real one.
	IsStandIn bool
}

// HasContent reports whether a message shows anything.
func (m *Message) HasContent() bool {
	if len(m.Text) > 0 || len(m.Files) > 0 {
		return true
	}
	return m.Extra != nil && (len(m.Extra.Embeds) > 0 || len(m.Extra.Stickers) > 0 || m.Extra.Forwarded != nil)
}

// MessageAvatar is the picture that an author has only in some messages, such as those of a webhook.
type MessageAvatar struct {
	File      File // files with the same Key are stored once
	Community Key  // the members of this community can see the picture
}

// Picture is a picture of Message.Extra.
type Picture struct {
	File  File
	Of    PictureOf
	Index int // in the embeds or stickers of the message
}

// PictureOf says where a Picture belongs.
type PictureOf int

// Places of a Picture.
const (
	EmbedImage PictureOf = iota
	EmbedThumbnail
	StickerImage
	PreviewVideo // see protocol.Embed.VideoID
)

// Span is a part of the text of a message: plain text, one mention or one custom emoji.
type Span struct {
	Text     string // of a mention: what to show if the mentioned record is unknown
	User     Key
	Channel  Key
	Group    Key // an AliasGroup
	Role     Key
	Emoji    Key  // Text is its name between colons
	Here     bool // everybody who is online
	Everyone bool // everybody who can read the channel
}

// Reaction is the emoji of one user.
type Reaction struct {
	Emoji  string // the character itself, or the name of a custom emoji, such as :party:
	Custom Key    // of a custom emoji
	User   Key
	At     time.Time // zero: unknown
}

// Pin pins a message.
type Pin struct {
	Message Key
	User    Key       // who has pinned it; empty: unknown
	At      time.Time // zero: unknown
}

// File is an uploaded file.
type File struct {
	Key       Key    // empty: the file is identified by its message and its position there
	Name      string // the file name that users see
	MediaType string // such as image/png; empty: taken from the content and the name
	Path      string // for Source.OpenFile; empty: the export does not have the content

	Memo    *protocol.Memo // only for a voice message
	AltText string         `json:",omitempty"`
}

func (User) kind() Kind          { return KindUser }
func (Community) kind() Kind     { return KindCommunity }
func (Role) kind() Kind          { return KindRole }
func (Category) kind() Kind      { return KindCategory }
func (Channel) kind() Kind       { return KindChannel }
func (Member) kind() Kind        { return KindMember }
func (ChannelMember) kind() Kind { return KindChannelMember }
func (AliasGroup) kind() Kind    { return KindAliasGroup }
func (Emoji) kind() Kind         { return KindEmoji }
func (Conversation) kind() Kind  { return KindConversation }
func (Message) kind() Kind       { return KindMessage }
func (Pin) kind() Kind           { return KindPin }

func (r User) keys() []Key          { return []Key{r.Key} }
func (r Community) keys() []Key     { return []Key{r.Key} }
func (r Role) keys() []Key          { return []Key{r.Key} }
func (r Category) keys() []Key      { return []Key{r.Key} }
func (r Channel) keys() []Key       { return []Key{r.Key} }
func (r Member) keys() []Key        { return []Key{r.Community, r.User} }
func (r ChannelMember) keys() []Key { return []Key{r.Channel, r.User} }
func (r AliasGroup) keys() []Key    { return []Key{r.Key} }
func (r Emoji) keys() []Key         { return []Key{r.Key} }
func (r Conversation) keys() []Key  { return []Key{r.Key} }
func (r Message) keys() []Key       { return []Key{r.Key} }
func (r Pin) keys() []Key           { return []Key{r.Message} }
