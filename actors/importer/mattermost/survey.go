package mattermost

import (
	"cmp"
	"context"
	"errors"
	"hash/maphash"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/actors/importer/archive"
)

// survey is what the package remembers of an export.
type survey struct {
	users    map[string]string // display names by username
	bots     map[string]bool   // by username
	teams    map[string]bool
	emoji    map[string]bool          // the names of the custom emoji
	channels map[string]*knownChannel // by channelName
	twins    twins
}

// defaultChannel has all members of its team.
const defaultChannel = "town-square"

// Ranks of channels. Lower ranks come first in the list of channels.
const (
	rankDefaultChannel = iota
	rankOrdinary
	rankArchived
)

type knownChannel struct {
	team, name archive.Name
	title      string
	isPrivate  bool
	rank       int
	position   int // index among all channels, sorted by rank and then by title
}

var errNotExport = errors.New("it is no bulk export of Mattermost: it has neither teams nor direct conversations")

// readSurvey fills s.known. It ignores damaged lines, because the import reads them again and reports them.
func (s *Source) readSurvey(ctx context.Context) error {
	s.known = survey{
		users: map[string]string{}, bots: map[string]bool{}, teams: map[string]bool{}, channels: map[string]*knownChannel{},
		emoji: map[string]bool{}, twins: twins{seed: maphash.MakeSeed()},
	}
	var channels []*knownChannel
	isExport := false
	noReports := archive.Discard{}
	err := s.eachLine(ctx, noReports, func(_ /* location */ string, _ /* number */ int, l *line) error {
		isExport = isExport || l.Team != nil || l.Post != nil || l.DirectChannel != nil || l.DirectPost != nil
		switch root := cmp.Or(l.Post, l.DirectPost); {
		case l.Team != nil:
			s.known.teams[string(l.Team.Name)] = true
		case l.Emoji != nil:
			s.known.emoji[string(l.Emoji.Name)] = true
		case l.User != nil:
			s.known.users[string(l.User.Username)] = archive.CutName(l.User.displayName())
		case l.Bot != nil:
			s.known.users[string(l.Bot.Username)] = archive.CutName(l.Bot.displayName())
			s.known.bots[string(l.Bot.Username)] = true
		case l.Channel != nil:
			c := newKnownChannel(l.Channel)
			s.known.channels[channelName(c.team, c.name)] = c
			channels = append(channels, c)
		case root != nil:
			key := keys{}.thread(root)
			s.known.twins.add(key)
			for i := range root.Replies {
				s.known.twins.add(keys{}.message(key, &root.Replies[i]))
			}
		}
		return nil
	})
	s.known.twins.keepRepeated()
	if err == nil && !isExport {
		err = errNotExport
	}
	slices.SortStableFunc(channels, func(a, b *knownChannel) int { // by rank, and then by title as in Mattermost
		return cmp.Or(a.rank-b.rank, strings.Compare(strings.ToLower(a.title), strings.ToLower(b.title)))
	})
	for i, c := range channels {
		c.position = i
	}
	return err
}

func newKnownChannel(c *channel) *knownChannel {
	known := &knownChannel{team: c.Team, name: c.Name, title: archive.CutName(c.title()), isPrivate: c.isPrivate(), rank: rankOrdinary}
	switch {
	case c.DeletedAt > 0:
		known.rank = rankArchived
	case c.Name == defaultChannel:
		known.rank = rankDefaultChannel
	}
	return known
}
