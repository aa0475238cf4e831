package mattermost

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"
	"strconv"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/archive"
)

// The form of the keys must never change: a repeated import would take every record for a new one.

// keys turns the names of an export into keys. A key is the name, unless the map of its kind has another (renames.go).
type keys struct {
	users, teams map[string]string
	channels     map[string]string // by channelName
}

func channelName(team, name archive.Name) string { return string(team + "/" + name) }

func (k keys) user(name archive.Name) importer.Key {
	return importer.Key(cmp.Or(k.users[string(name)], string(name)))
}

func (k keys) team(name archive.Name) importer.Key {
	return importer.Key(cmp.Or(k.teams[string(name)], string(name)))
}

func (k keys) channel(team, name archive.Name) importer.Key {
	return cmp.Or(importer.Key(k.channels[channelName(team, name)]), k.team(team)+"/"+importer.Key(name))
}

// conversation identifies a direct conversation by its members. It sorts them, because their order varies within an
// export. It removes duplicates, because a conversation with oneself may list the user twice.
func (k keys) conversation(members []archive.Name) importer.Conversation {
	c := importer.Conversation{}
	for _, member := range members {
		c.Members = append(c.Members, k.user(member))
	}
	sum := sha256.Sum256(fmt.Appendf(nil, "%q", slices.Compact(slices.Sorted(slices.Values(c.Members)))))
	c.Key = importer.Key("direct/" + hex.EncodeToString(sum[:16]))
	return c
}

// thread returns the key of the first post of a thread.
func (k keys) thread(root *post) importer.Key {
	if root.isDirect() {
		return k.message(k.conversation(root.Members).Key, root)
	}
	return k.message(k.channel(root.Team, root.Channel), root)
}

// message identifies a post by its parent, its author and its time. parent is the key of the channel or conversation or,
// for a reply, the result of keys.thread. twins tells posts with the same key apart.
func (k keys) message(parent importer.Key, p *post) importer.Key {
	return parent + "/" + k.user(p.User) + importer.Key("/"+strconv.FormatInt(int64(p.CreatedAt), 10))
}
