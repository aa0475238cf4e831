package discordtest

import (
	"cmp"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"
	"time"
)

func with(o, more Object) Object {
	maps.Copy(o, more)
	return o
}

func orNull[T comparable](value T) any {
	if value == *new(T) {
		return nil
	}
	return value
}

func (s *Server) application() any {
	flags := 1<<15 | 1<<19
	if s.LacksMembersIntent {
		flags -= 1 << 15
	}
	if s.LacksContentIntent {
		flags -= 1 << 19
	}
	return Object{"id": BotID, "name": "Mover", "icon": "0a1b", "flags": flags, "redirect_uris": []string{Nowhere}, "team": Object{"id": "1"}}
}

func (s *Server) guild() any {
	var roles []Object
	for i, r := range s.Roles {
		roles = append(roles, Object{"id": r.ID, "name": r.Name, "permissions": ID(r.Permissions), "position": i, "color": i * 0x3498, "hoist": i > 1})
		if r.ID == BotID+1 {
			with(roles[i], Object{"managed": true, "tags": Object{"bot_id": BotID}})
		}
	}
	return Object{
		"id": s.ID, "name": s.Name, "icon": "1a2b", "splash": "3c4d", "description": "Seeds & <soil>", "owner_id": s.Owner, "roles": roles, "emojis": s.Emoji,
		"features": []string{"COMMUNITY"}, "system_channel_id": IDAt(1), "verification_level": 1, "max_presences": nil,
		"stickers": s.Stickers,
	}
}

func (s *Server) user(id ID) any {
	name := "stranger" + id.String()[8:12]
	if m := s.Member(id); m != nil {
		name = m.Name
	}
	u := Object{"id": id, "username": name, "global_name": strings.ToUpper(name[:1]) + name[1:], "discriminator": "0", "avatar": nil}
	switch id {
	case BotID:
		return with(u, Object{"bot": true, "discriminator": "4821", "global_name": nil})
	case s.Owner:
		return with(u, Object{"avatar": "a_5e6f", "primary_guild": Object{"tag": "SEED"}})
	}
	return u
}

func (s *Server) member(id ID) any {
	m := s.Member(id)
	if m == nil {
		return unknown
	}
	return with(Object{"user": s.user(id), "nick": nil, "roles": append([]ID{}, m.Roles...), "joined_at": id.Time(), "premium_since": id.Time()}, m.More)
}

// channels leaves out those that the bot can't see.
func (s *Server) channels(isWanted func(*Channel) bool) []Object {
	list := []Object{}
	for i, c := range s.Channels {
		if !isWanted(c) || !s.botHas(View, c) {
			continue
		}
		o, count := Object{"id": c.ID, "type": c.Type, "name": c.Name, "parent_id": orNull(c.Parent)}, c.Filler+len(c.Messages)
		if count > 0 {
			o["last_message_id"] = s.messageAt(c, count-1).ID
		}
		if c.isThread() {
			o["message_count"] = count
			o["thread_metadata"] = Object{"archived": c.ArchivedAt != 0, "archive_timestamp": cmp.Or(c.ArchivedAt, c.ID).Time(), "locked": c.IsLocked}
		} else {
			o["position"], o["permission_overwrites"] = i, append([]Overwrite{}, c.Overwrites...)
		}
		list = append(list, with(o, c.More))
	}
	slices.Reverse(list) // the order means nothing
	return list
}

func (s *Server) message(c *Channel, m *Message, isExpired bool) Object {
	attachments, expiry := []Object{}, time.Now().Add(24*time.Hour)
	if isExpired {
		expiry = time.Now().Add(-time.Hour)
	}
	for i, name := range m.Files {
		link := fmt.Sprintf("%s/attachments/%s/%s/%s?ex=%x&is=0&hm=0&", s.FileURL, c.ID, m.ID+ID(i+1), url.PathEscape(name), expiry.Unix())
		attachments = append(attachments, Object{"id": m.ID + ID(i+1), "filename": name, "url": link, "proxy_url": link, "description": "Alt text"})
	}
	var reactions, answers []Object
	for emoji, users := range m.Reactions {
		name, id, _ := strings.Cut(emoji, ":")
		reactions = append(reactions, Object{
			"emoji": Object{"id": orNull(id), "name": name}, "count": len(users), "count_details": Object{"normal": len(users)}, "burst_colors": []string{"#ffffff"},
		})
	}
	o := Object{
		"id": m.ID, "channel_id": c.ID, "type": 0, "author": s.user(m.Author), "content": m.Content, "timestamp": m.ID.Time(), "edited_timestamp": nil,
		"attachments": attachments, "reactions": reactions, "embeds": []Object{}, "components": []Object{},
	}
	for i := range m.Voters {
		answers = append(answers, Object{"answer_id": i + 1, "poll_media": Object{"text": fmt.Sprint("Day ", i+1)}})
		o["poll"] = Object{"question": Object{"text": "When?"}, "answers": answers, "expiry": (m.ID + 1<<44).Time(), "allow_multiselect": true}
	}
	if with(o, m.More); s.LacksContentIntent {
		return with(o, Object{"content": "", "attachments": []Object{}, "embeds": []Object{}, "poll": nil})
	}
	return o
}

// Template returns the guild as a template, in which IDs and permissions are small numbers.
func (g *Guild) Template() Object {
	numbers := map[ID]any{}
	var roles, channels []Object
	for i, r := range g.Roles {
		numbers[r.ID], roles = i, append(roles, Object{"id": i, "name": r.Name, "permissions": r.Permissions})
	}
	for i, c := range slices.DeleteFunc(slices.Clone(g.Channels), (*Channel).isThread) {
		numbers[c.ID] = len(roles) + i
		overwrites := []Object{}
		for _, o := range c.Overwrites {
			if o.Type == 0 {
				overwrites = append(overwrites, Object{"id": numbers[o.ID], "type": 0, "allow": o.Allow, "deny": ID(o.Deny)})
			}
		}
		channels = append(channels, with(Object{
			"id": numbers[c.ID], "name": c.Name, "type": c.Type, "position": i, "parent_id": numbers[c.Parent], "permission_overwrites": overwrites,
		}, c.More))
	}
	return Object{"code": TemplateCode, "is_dirty": nil, "source_guild_id": g.ID, "serialized_source_guild": Object{
		"name": g.Name, "roles": roles, "channels": channels, "system_channel_id": len(roles), "icon_hash": nil,
	}}
}
