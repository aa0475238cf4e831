package discord

import (
	"cmp"
	"encoding/json"
	"strings"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/archive"
)

const (
	// maxRemembered limits each map of users or roles. A full map of users is cleared: passing a user on twice does no harm.
	maxRemembered = 100_000
	maxRoles      = 500 // of a user
)

func (u *user) shownName() string {
	return archive.CutName(cmp.Or(strings.TrimSpace(u.Nickname), u.Name, "unknown"))
}

// isWebhook returns whether the author is a webhook: a bot that chooses a name and a picture for each message. Only
// webhooks have the discriminator 0000, the number in a name such as mia#1234.
func (u *user) isWebhook() bool {
	isAllZeros := strings.Trim(u.Discriminator, "0") == "" && u.Discriminator != ""
	return u.IsBot && isAllZeros
}

// key returns the key by which records refer to the user. It is empty if the user has no valid id.
func (u *user) key() importer.Key {
	if !isID(u.ID) {
		return ""
	}
	return importer.Key(u.ID)
}

// addUser passes on a user, and returns their key. location says where the user appears in the export. canRead is true
// if the export proves that the user can read the place.
func (r *placeReader) addUser(location string, u *user, canRead bool) (importer.Key, error) {
	key := u.key()
	if key == "" {
		return "", nil
	}
	if err := r.addUserOnce(location, key, u); err != nil {
		return "", err
	}
	if !canRead {
		return key, nil
	}
	return key, r.addParticipant(location, key)
}

// addUserOnce passes on a user, unless that was done before. In a guild, the user becomes a member of the community.
func (r *placeReader) addUserOnce(location string, key importer.Key, u *user) error {
	if r.addedUsers[string(key)] {
		return nil
	}
	if len(r.addedUsers) >= maxRemembered {
		clear(r.addedUsers)
	}
	r.addedUsers[string(key)] = true
	if hasRoles := r.rememberRoles(u.Roles); hasRoles {
		r.reportRolesOnce(location, key)
	}
	if err := r.out.Add(location, importer.User{
		Key: key, Username: u.Name, DisplayName: u.shownName(), Avatar: r.picture(folderOf(r.file), u.AvatarURL),
	}); err != nil {
		return err
	}
	if r.place.isDirect() {
		return nil
	}
	return r.out.Add(location, importer.Member{Community: importer.Key(r.place.guild.ID), User: key})
}

// addParticipant records that a user can read the place. In a private channel, the user becomes a member of the channel.
func (r *placeReader) addParticipant(location string, key importer.Key) error {
	if r.participants[string(key)] {
		return nil
	}
	if len(r.participants) >= maxRemembered {
		clear(r.participants)
	}
	r.participants[string(key)] = true
	if r.place.isDirect() {
		return nil // addConversation passes on the members later
	}
	if r.options.Public && !r.place.isPrivateThread() {
		return nil // a public channel needs no members: the whole community can read it
	}
	channel := r.place.destination() // the channel that gets the messages of the place
	return r.out.Add(location, importer.ChannelMember{Channel: channel, User: key})
}

// rememberRoles decodes the JSON array of a user's roles. It stores their names, for the text of mentions.
func (r *placeReader) rememberRoles(list json.RawMessage) (hasRoles bool) {
	ignoreInvalid := func() {} // a mention of a role without a known name becomes "@role"
	const maxNameBytes = 200
	eachOf(list, maxRoles, ignoreInvalid, func(found role) {
		hasRoles = true
		if isID(found.ID) && len(r.roles) < maxRemembered {
			r.roles[found.ID] = strings.Clone(shorten(found.Name, maxNameBytes))
		}
	})
	return hasRoles
}

// reportRolesOnce reports the roles of a user in the first place that has them, however often the places are read.
func (r *placeReader) reportRolesOnce(location string, key importer.Key) {
	if r.rolesFoundIn[key] == nil && len(r.rolesFoundIn) < maxRemembered {
		r.rolesFoundIn[key] = r.place
	}
	if first := r.rolesFoundIn[key]; first == nil || first == r.place {
		r.out.Repaired(location, importer.KindUser, "it has roles: here it is an ordinary member")
	}
}

// maxDirectMembers is how many people a direct conversation can have. Discord allows fewer.
const maxDirectMembers = 100

// addConversation passes on a direct conversation. Its members are the users who wrote or reacted, because the export
// has no list.
func (r *placeReader) addConversation() error {
	createdAt := timeOf(r.place.channel.ID) // a Discord id contains the time of its creation
	c := importer.Conversation{Key: r.place.destination(), CreatedAt: createdAt}
	location := shortPath(r.place.path)
	for id := range r.participants {
		if len(c.Members) < maxDirectMembers {
			c.Members = append(c.Members, importer.Key(id))
		} else {
			r.out.LeaveOut(location, importer.KindMember, "its direct conversation has too many")
		}
	}
	if r.place.channel.Type == "DirectGroupTextChat" {
		c.Name = r.place.channel.Name
	}
	if len(c.Members) == 1 { // the other user never wrote or reacted; the channel is usually named after that user
		otherUser := importer.User{Key: "silent/" + c.Key, Username: r.place.channel.Name}
		if err := r.out.Add(location, otherUser); err != nil {
			return err
		}
		c.Members = append(c.Members, otherUser.Key)
	}
	if len(c.Members) == 0 {
		r.out.LeaveOut(location, importer.KindConversation, "the export names none of its members")
		return nil
	}
	return r.out.Add(location, c)
}
