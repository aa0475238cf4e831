package discordtest

import (
	"fmt"
	"time"
)

// The users and roles of Sample.
var (
	Olga      = IDAt(10)
	Mia       = IDAt(11)
	Leo       = IDAt(12)
	Tom       = IDAt(13)
	Pia       = IDAt(14)
	Spammer   = IDAt(15)
	Stranger  = IDAt(16)
	MutedRole = IDAt(20)
	StaffRole = IDAt(21)
)

// Sample returns a guild with one of everything. Olga owns it, Mia is staff, Tom is timed out, Pia hasn't accepted the
// rules, and Stranger has left.
func Sample() *Guild {
	guild, emoji, talk, general, forum, tag := IDAt(0), IDAt(30), IDAt(100), IDAt(101), IDAt(105), IDAt(31)
	muted := []Overwrite{{ID: MutedRole, Deny: Send | SendInThreads | React}}
	g := &Guild{
		ID: guild, Owner: Olga, Name: "Garden Club", Banned: []ID{Spammer},
		Roles: []Role{{guild, "@everyone", Everyday}, {MutedRole, "Muted", 0}, {StaffRole, "Staff", Kick | ManageMessages | Pin}, {BotID + 1, "Mover", Administrator}},
		Members: []*Member{
			{ID: Olga, Name: "olga"}, {ID: Mia, Name: "mia.k", Roles: []ID{StaffRole}, More: Object{"nick": "Queen Bee"}}, {ID: Leo, Name: "leo"},
			{ID: Tom, Name: "tom", Roles: []ID{MutedRole}, More: Object{"communication_disabled_until": time.Now().Add(24 * time.Hour), "mute": true}},
			{ID: Pia, Name: "pia", More: Object{"pending": true}}, {ID: BotID, Name: "Mover", Roles: []ID{BotID + 1}},
		},
		Emoji:  []Object{{"id": emoji, "name": "sprout", "roles": []ID{}}, {"id": emoji + 1, "name": "badge", "roles": []ID{StaffRole}}},
		Sounds: []Object{{"sound_id": IDAt(32), "name": "Rain", "volume": 0.5, "emoji_name": "💧"}},
		Stickers: []Object{
			{"id": IDAt(35), "name": "Wave", "description": nil, "tags": "hi", "format_type": 1},
			{"id": IDAt(36), "name": "Spin", "format_type": 3},
		},
		Events: []Object{{
			"id": IDAt(36), "name": "Harvest party", "status": 1, "entity_type": 3, "entity_metadata": Object{"location": "The barn"},
			"scheduled_start_time": "2080-09-21T16:00:00+00:00", "scheduled_end_time": "2080-09-21T22:00:00+00:00", "creator_id": Olga,
		}},
		Interested: []ID{Mia, Leo, Stranger},
		AutoMod: []Object{{"id": IDAt(33), "name": "Spam", "trigger_type": 3}, {
			"id": IDAt(34), "name": "Pests", "enabled": true, "trigger_type": 1, "exempt_roles": []ID{StaffRole},
			"trigger_metadata": Object{"keyword_filter": []string{"slug*"}, "regex_patterns": []string{`(?x) s n a i l`}},
			"actions":          []Object{{"type": 1, "metadata": Object{"custom_message": "No pests"}}},
		}},
		Channels: []*Channel{
			{ID: talk, Name: "Talk", Type: Category, Overwrites: muted},
			{ID: general, Name: "general", Parent: talk, Overwrites: muted, Filler: 250, Messages: sampleMessages(emoji), More: Object{"topic": "Anything green"}},
			{ID: IDAt(102), Name: "staff", Parent: talk, Overwrites: []Overwrite{{ID: guild, Deny: View}, {ID: StaffRole, Allow: View}}, Filler: 1},
			{ID: IDAt(103), Name: "drop-box", Overwrites: []Overwrite{{ID: guild, Deny: History}}, Filler: 1, More: Object{"rate_limit_per_user": 30}},
			{ID: IDAt(104), Name: "Porch", Type: Voice, Parent: talk, More: Object{"user_limit": 5, "bitrate": 64000, "rtc_region": "rotterdam"}},
			{ID: forum, Name: "help", Type: Forum, More: Object{"topic": "Be kind", "available_tags": []Object{{"id": tag, "name": "Tomatoes"}}}},
			{ID: IDAt(1000), Name: "Watering", Type: PublicThread, Parent: general, Messages: []*Message{{ID: IDAt(1100), Author: Leo, Content: "On Mondays"}}},
			{ID: IDAt(1200), Name: "Surprise", Type: PrivateThread, Parent: general, Members: []ID{Leo}, Filler: 1},
		},
	}
	for i := range 5 {
		id := IDAt(2000 + 10*i)
		g.Channels = append(g.Channels, &Channel{
			ID: id, Name: fmt.Sprint("Question ", i), Type: PublicThread, Parent: forum, ArchivedAt: IDAt(3000 + i/2), IsLocked: i == 0,
			More: Object{"applied_tags": []ID{tag}}, Messages: []*Message{{ID: id, Author: Leo, Content: "Why?"}, {ID: id + 1, Author: Mia, Content: "Because."}}[i/4:],
		})
	}
	return g
}

func sampleMessages(emoji ID) []*Message {
	picture := Object{"url": Nowhere + "/sun.png", "proxy_url": Nowhere + "/external/abc/sun.png"}
	return []*Message{
		{
			ID: IDAt(1000), Author: Mia, Content: fmt.Sprintf("Who waters? <@%s> <:sprout:%s> <#%s>", Leo, emoji, IDAt(102)),
			Files: []string{"plan ä.txt", "bed.png", "deleted.txt"}, Reactions: map[string][]ID{"👍": {Olga, Stranger}, "sprout:" + emoji.String(): {Leo}},
			More: Object{"pinned": true, "mentions": []Object{{"id": Leo, "username": "leo"}}},
		},
		{ID: IDAt(1001), Author: Stranger, Content: "Not me", More: Object{"type": 19, "message_reference": Object{"message_id": IDAt(1000)}}},
		{ID: IDAt(1002), Author: Olga, Voters: [][]ID{{Mia, Leo}, {Leo}}},
		{ID: IDAt(1003), Author: Leo, More: Object{"type": 7}},
		{ID: IDAt(1004), Author: BotID, More: Object{"embeds": []Object{{"type": "rich", "title": "Weather", "color": 255, "image": picture}}}},
		{ID: IDAt(1005), Author: BotID, More: Object{"flags": 1 << 15, "components": []Object{{"type": 10, "id": 1, "content": "Frost tonight"}}}},
		{ID: IDAt(1006), Author: Leo, More: Object{"sticker_items": []Object{{"id": IDAt(35), "name": "Wave", "format_type": 1}}}},
		{ID: IDAt(1007), Author: Leo, More: Object{
			"message_reference": Object{"type": 1, "channel_id": IDAt(102)}, "message_snapshots": []Object{{"message": Object{"content": "Passed on"}}},
		}},
		{ID: IDAt(1008), Author: Leo, Content: "Odd fields", More: Object{"edited_timestamp": "never", "flags": "none"}},
	}
}

// Archive returns Sample with other channels. They have 20 reactions per 100 messages, as real ones do.
func Archive(channels, messages int) *Guild {
	g := Sample()
	g.Channels = nil
	for i := range channels {
		c := &Channel{ID: IDAt(100 + i), Name: fmt.Sprint("channel-", i), Filler: (messages + i) / channels, Reacted: 20}
		g.Channels = append(g.Channels, c)
	}
	return g
}
