package discordtest

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"time"
)

// Object is a JSON object.
type Object = map[string]any

// ID is a snowflake.
type ID uint64

// IDAt returns the ID of something that was created n seconds after a day in 2024.
func IDAt(n int) ID { return ID(1_200_000_000_000_000_000 + n*1000<<22) }

func (id ID) String() string { return strconv.FormatUint(uint64(id), 10) }

// MarshalText makes it a string in JSON.
func (id ID) MarshalText() ([]byte, error) { return []byte(id.String()), nil }

// Time returns its time in Discord's form.
func (id ID) Time() string {
	return time.UnixMilli(int64(id>>22) + 1420070400000).UTC().Format("2006-01-02T15:04:05.000000-07:00")
}

// Guild is the only server of the fake.
type Guild struct {
	ID, Owner                        ID
	Name                             string
	Roles                            []Role     // from @everyone upward
	Channels                         []*Channel // with the threads
	Members                          []*Member  // by ID, with the bot
	Banned                           []ID
	Emoji, Stickers, Sounds, AutoMod []Object
	Events                           []Object
	Interested                       []ID // in each event
}

// Role is a role.
type Role struct {
	ID          ID
	Name        string
	Permissions uint64
}

// Member is a member.
type Member struct {
	ID    ID
	Name  string
	Roles []ID
	More  Object // further fields
}

// Overwrite is a permission overwrite.
type Overwrite struct {
	ID    ID     `json:"id"`
	Type  int    `json:"type"`
	Allow uint64 `json:"allow,string"`
	Deny  uint64 `json:"deny,string"`
}

// Types of channels.
const (
	Text          = 0
	Voice         = 2
	Category      = 4
	Announcement  = 5
	PublicThread  = 11
	PrivateThread = 12
	Stage         = 13
	Forum         = 15
)

// Channel is a channel, category or thread.
type Channel struct {
	ID, Parent ID
	Name       string
	Type       int
	Overwrites []Overwrite
	More       Object

	Filler   int        // plain messages, one a second after the channel's creation, which take no memory
	Messages []*Message // the later ones, by ID
	Reacted  int        // of 100 filler messages, this many have a reaction

	ArchivedAt ID // of a thread; 0: active
	IsLocked   bool
	Members    []ID
}

// Message is a message.
type Message struct {
	ID, Author ID
	Content    string
	Files      []string        // names, which are also the contents, except of images
	Reactions  map[string][]ID // by emoji, or name:ID
	Voters     [][]ID          // for each answer of a poll
	More       Object
}

// Channel finds a channel by its name or ID, or returns nil.
func (g *Guild) Channel(nameOrID string) *Channel {
	for _, c := range g.Channels {
		if c.Name == nameOrID || c.ID.String() == nameOrID {
			return c
		}
	}
	return nil
}

// Member returns nil for a user who is none.
func (g *Guild) Member(id ID) *Member {
	if i, found := slices.BinarySearchFunc(g.Members, id, func(m *Member, id ID) int { return cmp.Compare(m.ID, id) }); found {
		return g.Members[i]
	}
	return nil
}

func (c *Channel) isThread() bool { return c.Type == PublicThread || c.Type == PrivateThread }

func (g *Guild) messageAt(c *Channel, i int) *Message {
	if i >= c.Filler {
		return c.Messages[i-c.Filler]
	}
	id := c.ID + ID((i+1)*1000<<22+slices.Index(g.Channels, c)+1)
	m := &Message{ID: id, Author: g.Members[i%len(g.Members)].ID}
	m.Content = fmt.Sprintf("message %d says something of ordinary length, as people do", i)
	if i*c.Reacted%100 < c.Reacted {
		m.Reactions = map[string][]ID{"👍": {g.Owner}}
	}
	return m
}
