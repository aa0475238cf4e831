package mattermost

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/cmd/rookery/importer"
	"github.com/rookery-chat/rookery/cmd/rookery/importer/archive"
)

func (u *user) displayName() string {
	return cmp.Or(string(u.Nickname), strings.TrimSpace(string(u.FirstName+" "+u.LastName)), string(u.Username))
}

func (s *Source) addChannel(location string, c *channel, out importer.Output) error {
	if c.Name == "" {
		out.LeaveOut(location, importer.KindChannel, "it has no name")
		return nil
	}
	record := importer.Channel{
		Key: channelKey(c.Team, c.Name), Community: importer.Key(c.Team), Name: string(cmp.Or(c.DisplayName, c.Name)),
		Topic: string(cmp.Or(c.Header, c.Purpose)), Private: c.isPrivate(),
	}
	if known := s.known.channels[record.Key]; known != nil {
		record.Position = known.position
	}
	return out.Add(location, record)
}

// addUser passes on a user. Unless the user is deleted, it also passes on their memberships in teams and in private
// channels. For a guest, it passes on only the memberships in private channels.
func (s *Source) addUser(location string, u *user, out importer.Output) error {
	key := importer.Key(u.Username)
	err := out.Add(location, importer.User{
		Key: key, Username: string(u.Username), DisplayName: u.displayName(), Avatar: picture(u.Picture),
		About: string(u.Position), // the job title
	})
	if err != nil || key == "" || u.DeletedAt > 0 { // Add leaves out a user with an empty key, but returns no error
		return err
	}
	for _, t := range u.Teams {
		for _, c := range t.Channels {
			channel := channelKey(t.Name, c.Name)
			if known := s.known.channels[channel]; known == nil || !known.isPrivate {
				continue // every member of a community can read its public channels
			}
			if err := out.Add(location, importer.ChannelMember{Channel: channel, User: key}); err != nil {
				return err
			}
		}
		isGuest := hasRole(u.Roles, "system_guest") || hasRole(t.Roles, "team_guest")
		if isGuest {
			out.LeaveOut(location, importer.KindMember,
				"as a guest it could read only some channels, but members can read all public ones")
			continue
		}
		if err := out.Add(location, importer.Member{Community: importer.Key(t.Name), User: key}); err != nil {
			return err
		}
	}
	return nil
}

func hasRole(roles archive.Text, name string) bool {
	return slices.Contains(strings.Fields(string(roles)), name)
}

func (s *Source) addBot(location string, b *bot, out importer.Output) error {
	return out.Add(location, importer.User{
		Key: importer.Key(b.Username), Username: string(b.Username), DisplayName: string(cmp.Or(b.DisplayName, b.Username)),
		About: string(b.Description), Avatar: picture(b.Picture),
	})
}

// picture returns the record for the picture file at path, or nil if path is empty.
func picture(path archive.Text) *importer.File {
	if path == "" {
		return nil
	}
	return &importer.File{Name: baseName(path), Path: string(path)}
}

// baseName returns the last element of a Unix or Windows path.
func baseName(path archive.Text) string {
	lastSeparator := strings.LastIndexAny(string(path), `/\`) // -1 if there is none
	return string(path[lastSeparator+1:])
}
