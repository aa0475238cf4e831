package discord

import (
	"cmp"
	"strings"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/archive"
)

// maxRemembered limits each map of users or roles. A full map of users is cleared: passing a user on twice does no harm.
const maxRemembered = 100_000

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

// appearance is how a user appears in a message.
type appearance int

const (
	asAuthor  appearance = iota
	asMention            // it does not prove that the user can read the place
	asReactor            // it has no roles, and may have the user's global name in place of the nickname
)

type membership struct{ guild, user string }

// addUser passes on a user, and returns their key. location says where the user appears in the export.
func (r *placeReader) addUser(location string, u *user, as appearance) (importer.Key, error) {
	key := u.key()
	if key == "" {
		return "", nil
	}
	if err := r.addUserOnce(location, u, as != asReactor); err != nil {
		return "", err
	}
	if as == asMention {
		return key, nil
	}
	return key, r.addParticipant(location, key)
}

// addUserOnce passes on a user, unless that was done before with as much detail. In a guild, the user becomes a member of
// the community.
func (r *placeReader) addUserOnce(location string, u *user, hasProfile bool) error {
	if hadProfile, isAdded := r.addedUsers[u.ID]; isAdded && (hadProfile || !hasProfile) {
		return nil
	}
	if len(r.addedUsers) >= maxRemembered {
		clear(r.addedUsers)
	}
	r.addedUsers[u.ID] = hasProfile
	record := importer.User{Key: u.key(), Username: u.Name, DisplayName: u.shownName(), Avatar: r.picture(folderOf(r.file), u.AvatarURL)}
	if r.place.isDirect() { // here the nickname is the name that the user has everywhere
		return r.out.Add(location, record)
	}
	record.DisplayName = archive.CutName(cmp.Or(u.Name, record.DisplayName))
	if err := r.out.Add(location, record); err != nil {
		return err
	}
	member, in := importer.Member{Community: importer.Key(r.place.guild.ID), User: u.key()}, membership{r.place.guild.ID, u.ID}
	if hasProfile && len(r.profiled) < maxRemembered {
		r.profiled[in] = true
	}
	if u.shownName() != record.DisplayName && (hasProfile || !r.profiled[in]) {
		member.Nickname = u.shownName()
	}
	var err error
	if member.Roles, err = r.addRoles(location, u); err != nil {
		return err
	}
	return r.out.Add(location, member)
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
