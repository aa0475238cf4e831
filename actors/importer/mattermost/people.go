package mattermost

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/archive"
	"github.com/rookery-chat/rookery/actors/importer/markup"
)

func (u *user) displayName() string {
	return cmp.Or(string(u.Nickname), strings.TrimSpace(string(u.FirstName+" "+u.LastName)), string(u.Username))
}

func (s *Source) addChannel(location string, c *channel, out importer.Output) error {
	if c.Name == "" {
		out.LeaveOut(location, importer.KindChannel, "it has no name")
		return nil
	}
	name := channelName(c.Team, c.Name)
	record := importer.Channel{
		Key: s.keys.channel(c.Team, c.Name), Community: s.keys.team(c.Team), Name: c.title(),
		Topic: markup.Plain(s.spans(markup.Topic(string(c.Header), string(c.Purpose)), c.Team)), Private: c.isPrivate(),
	}
	if known := s.known.channels[name]; known != nil {
		record.Position = known.position
	}
	reportRename(location, importer.KindChannel, channelName(archive.Name(record.Community), c.Name), record.Key, out)
	if c.DeletedAt > 0 {
		record.Archived, record.ArchivedAt = true, time.UnixMilli(int64(c.DeletedAt))
	}
	return out.Add(location, record)
}

func (s *Source) addTeam(location string, t *team, out importer.Output) error {
	key := s.keys.team(t.Name)
	reportRename(location, importer.KindCommunity, string(t.Name), key, out)
	return out.Add(location, importer.Community{Key: key, Name: t.title(), Description: string(t.Description)})
}

// addUser passes on a user. Unless the user is deleted, it also passes on their memberships in teams and in private
// channels. For a guest, it passes on only the memberships in private channels.
func (s *Source) addUser(location string, u *user, out importer.Output) error {
	key := s.keys.user(u.Username)
	reportRename(location, importer.KindUser, string(u.Username), key, out)
	if u.Nickname != "" && u.FirstName+u.LastName != "" {
		out.Repaired(location, importer.KindUser, "it has a nickname and a full name: only the nickname is imported")
	}
	err := out.Add(location, importer.User{
		Key: key, Username: string(u.Username), DisplayName: u.displayName(), Avatar: s.file(u.Picture),
		About: string(u.Position), // the job title
	})
	if err != nil || key == "" || u.DeletedAt > 0 { // Add leaves out a user with an empty key, but returns no error
		return err
	}
	isSystemGuest := hasRole(u.Roles, "system_guest")
	for _, t := range u.Teams {
		for _, c := range t.Channels {
			if known := s.known.channels[channelName(t.Name, c.Name)]; known == nil || !known.isPrivate {
				continue // every member of a community can read its public channels
			}
			if err := out.Add(location, importer.ChannelMember{Channel: s.keys.channel(t.Name, c.Name), User: key}); err != nil {
				return err
			}
		}
		if isSystemGuest || hasRole(t.Roles, "team_guest") {
			out.LeaveOut(location, importer.KindMember,
				"as a guest it could read only some channels, but members can read all public ones")
			continue
		}
		member := importer.Member{Community: s.keys.team(t.Name), User: key}
		if hasRole(t.Roles, "team_admin") || hasRole(u.Roles, "system_admin") {
			err = importer.AddAdmin(out, location, member)
		} else {
			err = out.Add(location, member)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func hasRole(roles archive.Text, name string) bool {
	return slices.Contains(strings.Fields(string(roles)), name)
}

func (s *Source) addBot(location string, b *bot, out importer.Output) error {
	key := s.keys.user(b.Username)
	reportRename(location, importer.KindUser, string(b.Username), key, out)
	return out.Add(location, importer.User{
		Key: key, Username: string(b.Username), DisplayName: b.displayName(), About: string(b.Description), Avatar: s.file(b.Picture),
	})
}

// file returns the record for the attachment or picture at path, or nil if path is empty. It marks the file as used.
func (s *Source) file(path archive.Text) *importer.File {
	if path == "" {
		return nil
	}
	if s.usage != nil && !s.usage.Use(s.jsonlDir+"data/"+string(path)) { // in the order of OpenFile
		s.usage.Use(s.jsonlDir + string(path))
	}
	return &importer.File{Name: baseName(path), Path: string(path)}
}

// baseName returns the last element of a Unix or Windows path.
func baseName(path archive.Text) string {
	lastSeparator := strings.LastIndexAny(string(path), `/\`) // -1 if there is none
	return string(path[lastSeparator+1:])
}
