package discord

import "github.com/rookery-chat/rookery/protocol"

// Kind says what a row of the ID table stands for. The table stores these texts.
type Kind string

// Kinds. All but KindThread and KindOther are the names of the tables that have the things.
const (
	KindUser      Kind = "app_user"
	KindCommunity Kind = "community"
	KindChannel   Kind = "channel"
	KindCategory  Kind = "category"
	KindGroup     Kind = "direct_message_group"
	KindRole      Kind = "role"
	KindEmoji     Kind = "custom_emoji"
	KindSticker   Kind = "sticker"
	KindThread    Kind = "thread" // its UUID is that of its first message
	KindWebhook   Kind = "webhook"
	KindCommand   Kind = "command"
	KindEvent     Kind = "scheduled_event"
	KindOther     Kind = "other" // such as the tag of a forum; its rows are never deleted
)

// Ref names something that has a row in the ID table.
type Ref struct {
	Kind Kind
	ID   protocol.AnyID
}

// RefTo returns the Ref of an ID of any type.
func RefTo(kind Kind, id [16]byte) Ref { return Ref{kind, id} }

// Mapping is a row of the ID table.
type Mapping struct {
	Ref
	Snowflake Snowflake
}

// Label is what a mention or a path needs to know about a channel, a category, a role, an emoji or a sticker.
type Label struct {
	Ref
	Community  protocol.CommunityID
	Name       string
	IsForum    bool
	IsAnimated bool
	File       protocol.FileID // of an emoji or sticker
}
