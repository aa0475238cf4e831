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
	KindChannelMember Kind = "members of private channels"
	KindAliasGroup    Kind = "groups of users"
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
}

// Category is a heading above channels. This server has no categories, so the core only reports that it is left out.
// To keep the channels of a category together, a source should give them adjacent positions.
type Category struct {
	Key       Key
	Community Key
	Name      string
}

// Channel is a channel of a community.
type Channel struct {
	Key       Key
	Community Key
	Category  Key // empty: none
	Name      string
	Topic     string    // this server has no topics: the report says that it is left out
	Position  int       // among all channels of the community
	Voice     bool      // it is a voice channel
	Private   bool      // only its members (ChannelMember) can read it
	CreatedAt time.Time // zero: unknown
}

// Member is a member of a community. The user gets only the role Member, even if they were an administrator on the
// other server, because the link that claims the placeholder may reach the wrong person.
type Member struct {
	Community Key
	User      Key
	JoinedAt  time.Time // zero: unknown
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
	EditedAt time.Time
	Text     []Span
	Thread   Key // the message that began the thread; empty: this message is no thread reply
	// ReplyTo is the message to which this one replies outside of a thread; empty: none. The core puts a quote of that
	// message in front of Text.
	//
	// That can cost a transaction. So a source that remembers the message leaves ReplyTo empty, and begins Text with the
	// result of Quote.
	ReplyTo   Key
	Reactions []Reaction
	Files     []File

	// Extra may be nil. The core shortens the texts in Extra, and adds the file ids of Avatar and Pictures. Older
	// clients cannot show an Extra, so the core also describes its content at the end of the message's text.
	Extra    *protocol.MessageExtra
	Avatar   *MessageAvatar // shown in place of the author's avatar; nil: none
	Pictures []Picture      // of the embeds and stickers in Extra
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
)

// Span is a part of the text of a message: plain text or one mention.
type Span struct {
	Text     string // of a mention: what to show if the mentioned record is unknown
	User     Key
	Channel  Key
	Group    Key  // an AliasGroup
	Here     bool // everybody who is online
	Everyone bool // everybody who can read the channel
}

// Reaction is the emoji of one user.
type Reaction struct {
	Emoji string // the character itself, or the name of a custom emoji, such as :party:
	User  Key
	At    time.Time // zero: unknown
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
}

func (User) kind() Kind          { return KindUser }
func (Community) kind() Kind     { return KindCommunity }
func (Category) kind() Kind      { return KindCategory }
func (Channel) kind() Kind       { return KindChannel }
func (Member) kind() Kind        { return KindMember }
func (ChannelMember) kind() Kind { return KindChannelMember }
func (AliasGroup) kind() Kind    { return KindAliasGroup }
func (Conversation) kind() Kind  { return KindConversation }
func (Message) kind() Kind       { return KindMessage }
func (Pin) kind() Kind           { return KindPin }

func (r User) keys() []Key          { return []Key{r.Key} }
func (r Community) keys() []Key     { return []Key{r.Key} }
func (r Category) keys() []Key      { return []Key{r.Key} }
func (r Channel) keys() []Key       { return []Key{r.Key} }
func (r Member) keys() []Key        { return []Key{r.Community, r.User} }
func (r ChannelMember) keys() []Key { return []Key{r.Channel, r.User} }
func (r AliasGroup) keys() []Key    { return []Key{r.Key} }
func (r Conversation) keys() []Key  { return []Key{r.Key} }
func (r Message) keys() []Key       { return []Key{r.Key} }
func (r Pin) keys() []Key           { return []Key{r.Message} }
