package mattermost

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/cmd/rookery/importer"
	"github.com/rookery-chat/rookery/cmd/rookery/importer/archive"
)

// survey is what the package remembers of users and channels.
type survey struct {
	users    map[string]string // display names by username
	bots     map[string]bool   // by username
	channels map[importer.Key]*knownChannel
}

// Ranks of channels. Lower ranks come first in the list of channels.
const (
	rankDefaultChannel = iota
	rankOrdinary
	rankArchived
)

type knownChannel struct {
	title     string
	isPrivate bool
	rank      int
	position  int // index among all channels, sorted by rank and then by title
}

var errNotExport = errors.New("it is no bulk export of Mattermost: it has neither teams nor direct conversations")

// readSurvey fills s.known from the lines before the first message. It ignores damaged lines, because the import reads
// them again and reports them.
func (s *Source) readSurvey(ctx context.Context) error {
	s.known = survey{users: map[string]string{}, bots: map[string]bool{}, channels: map[importer.Key]*knownChannel{}}
	var channels []*knownChannel
	isExport := false
	noReports := archive.Discard{}
	err := s.eachLine(ctx, noReports, func(_ /* location */ string, _ /* number */ int, l *line) (keepReading bool, err error) {
		isExport = isExport || l.Team != nil || l.Post != nil || l.DirectChannel != nil || l.DirectPost != nil
		switch {
		case l.User != nil:
			s.known.users[string(l.User.Username)] = l.User.displayName()
		case l.Bot != nil:
			s.known.users[string(l.Bot.Username)] = string(cmp.Or(l.Bot.DisplayName, l.Bot.Username))
			s.known.bots[string(l.Bot.Username)] = true
		case l.Channel != nil:
			c := &knownChannel{title: string(cmp.Or(l.Channel.DisplayName, l.Channel.Name)), isPrivate: l.Channel.isPrivate()}
			switch {
			case l.Channel.DeletedAt > 0:
				c.rank = rankArchived
			case l.Channel.Name == "town-square": // it has all members of the team
				c.rank = rankDefaultChannel
			default:
				c.rank = rankOrdinary
			}
			s.known.channels[channelKey(l.Channel.Team, l.Channel.Name)] = c
			channels = append(channels, c)
		}
		isMessage := l.Post != nil || l.DirectPost != nil
		return !isMessage, nil
	})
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

func channelKey(team, name archive.Text) importer.Key { return importer.Key(team + "/" + name) }
