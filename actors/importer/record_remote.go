package importer

import (
	"time"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// Only a Remote passes on the records of this file, because exports lack them. See mirror.go for later imports.

// Kinds of these records.
const (
	KindRolePermissions    Kind = "permissions of roles"
	KindChannelPermissions Kind = "permissions of channels"
	KindBan                Kind = "bans"
	KindTimeout            Kind = "timeouts"
	KindSound              Kind = "soundboard sounds"
	KindSticker            Kind = "stickers"
	KindAutoModRule        Kind = "AutoMod rules"
	KindScheduledEvent     Kind = "events"
)

// IDs is an origin. It derives the IDs that its records get here, for the values of package protocol in records.
type IDs string

// Role returns the ID of a Role.
func (o IDs) Role(key Key) protocol.RoleID {
	return protocol.RoleID(persistence.ImportedID(string(o), "role", key))
}

// DefaultRole returns the ID of a role that comes with a Community.
func (o IDs) DefaultRole(community Key, kind protocol.RoleKind) protocol.RoleID {
	return protocol.RoleID(persistence.ImportedID(string(o), "role", community, roleKeys[kind]))
}

// User returns the ID of a User's placeholder.
func (o IDs) User(key Key) protocol.UserID {
	return protocol.UserID(persistence.ImportedID(string(o), "app_user", key))
}

// Channel returns the ID of a Channel.
func (o IDs) Channel(key Key) protocol.ChannelID {
	return protocol.ChannelID(persistence.ImportedID(string(o), "channel", key))
}

// Tag returns the ID of a forum's tag.
func (o IDs) Tag(key Key) protocol.AnyID { return persistence.ImportedID(string(o), "tag", key) }

// ChannelDetails complete a Channel or a Category.
type ChannelDetails struct {
	Overrides                  []protocol.Override
	IsSynced                   bool // its category has the same overrides
	Position                   int  // of a category
	SlowmodeSeconds, UserLimit int
	Forum                      *protocol.Forum // valid
	Chat                       *VoiceChat
}

// VoiceChat is the text chat of a voice channel at the origin.
type VoiceChat struct {
	IsPrivate   bool // some who see the channel may not read its history
	HasMessages bool
	Overrides   []protocol.Override // for a channel that has these messages
}

// KnownChannels has the overrides of private channels that only an earlier import may have created.
type KnownChannels struct {
	Channels  []Key
	Overrides []protocol.Override
}

// RoleList has the settings of all roles, the highest first and Member last. Add each Role before it.
type RoleList struct {
	Community Key
	Roles     []protocol.Role // with ID, Actions, Hoist and Mentionable
}

// MemberDetails complete a Member, whose Roles are then all that the member has.
type MemberDetails struct {
	TimedOutUntil       time.Time
	IsMuted, IsDeafened bool // by a moderator
}

// Roster lists all members. Add each Member before it.
type Roster struct {
	Community, Owner Key
	Members          []Key // empty: unknown
}

// Readers lists all members of a private channel. Add each ChannelMember before it.
type Readers struct {
	Channel Key
	Users   []Key
}

// Ban is a permanent ban from a community.
type Ban struct {
	Community, User Key
	Reason          string
}

// BanList lists all banned users. Add each Ban before it.
type BanList struct {
	Community Key
	Users     []Key
}

// Sound is a sound of the soundboard.
type Sound struct {
	Key, Community Key
	Name, Emoji    string
	Audio          File
}

// Sticker is a sticker in a community's list. Messages have their own copies of its image.
type Sticker struct {
	Key, Community              Key
	Name, Description, Keywords string
	Image                       File
}

// AutoModRule is a rule of AutoMod.
type AutoModRule struct {
	Key, Community Key
	Settings       protocol.AutoModSettings
}

// ScheduledEvent is an event that hasn't ended.
type ScheduledEvent struct {
	Key, Community, Creator     Key
	Channel                     Key // empty: it is at Location
	Name, Description, Location string
	Cover                       *File
	Schedule                    protocol.Schedule
	Exceptions                  []protocol.Occurrence
	Interested                  []Key // those who aren't members are ignored
}

// Vote is one answer of a user in the poll of a Message.
type Vote struct {
	User   Key
	Answer int // its index
}

// uncounted is the kind of what only completes other records. Reports don't count it.
const uncounted Kind = ""

func (KnownChannels) kind() Kind  { return uncounted }
func (RoleList) kind() Kind       { return uncounted }
func (Roster) kind() Kind         { return uncounted }
func (Readers) kind() Kind        { return uncounted }
func (BanList) kind() Kind        { return uncounted }
func (Ban) kind() Kind            { return KindBan }
func (Sound) kind() Kind          { return KindSound }
func (Sticker) kind() Kind        { return KindSticker }
func (AutoModRule) kind() Kind    { return KindAutoModRule }
func (ScheduledEvent) kind() Kind { return KindScheduledEvent }

func (KnownChannels) keys() []Key    { return nil }
func (r RoleList) keys() []Key       { return []Key{r.Community} }
func (r Roster) keys() []Key         { return []Key{r.Community} }
func (r Readers) keys() []Key        { return []Key{r.Channel} }
func (r BanList) keys() []Key        { return []Key{r.Community} }
func (r Ban) keys() []Key            { return []Key{r.Community, r.User} }
func (r Sound) keys() []Key          { return []Key{r.Key} }
func (r Sticker) keys() []Key        { return []Key{r.Key} }
func (r AutoModRule) keys() []Key    { return []Key{r.Key} }
func (r ScheduledEvent) keys() []Key { return []Key{r.Key} }
