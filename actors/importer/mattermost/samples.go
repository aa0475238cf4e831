package mattermost

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/archive"
	"github.com/rookery-chat/rookery/protocol/slack"
)

const (
	maxSamples     = 6   // of each user and channel
	maxFormerNames = 10  // of each user
	maxSampledDM   = 100 // members; Mattermost allows 8
)

// sample is a post, or a reaction to one, with only the fields of which its key consists.
type sample struct {
	root, reply *post // reply is nil for the first post of a thread
	reaction    reaction
	at          archive.Number
	// group makes the samples of a name differ: those of a user by their places, those of a channel by their authors. So
	// one place that was not imported, or one more rename, does not hide a rename.
	group string
}

func (s sample) trace(k keys) importer.Trace {
	t := importer.Trace{Message: k.thread(s.root)}
	if s.reply != nil {
		t.Message = k.message(t.Message, s.reply)
	}
	if s.reaction.User != "" {
		t.Reaction = importer.Reaction{Emoji: slack.Reaction(string(s.reaction.Emoji)), User: k.user(s.reaction.User)}
	}
	return t
}

// evidence is what an export shows about the earlier names of its users and channels.
type evidence struct {
	users, channels map[string][]sample // the oldest samples whose keys contain the name
	formerNames     map[string][]string // by username; notices keep the name that their user had at the time
}

// collectEvidence reads the posts that were written until the given time.
func (s *Source) collectEvidence(ctx context.Context, until time.Time) (evidence, error) {
	e := evidence{users: map[string][]sample{}, channels: map[string][]sample{}, formerNames: map[string][]string{}}
	err := s.eachLine(ctx, archive.Discard{}, func(_ string, _ int, l *line) error {
		root := cmp.Or(l.Post, l.DirectPost)
		switch {
		case root == nil || len(root.Members) > maxSampledDM:
		case root.isNotice() && len(root.Replies) == 0:
			e.addFormerName(root)
		default:
			s.sampleThread(e, root, archive.Number(until.UnixMilli()))
		}
		return nil
	})
	return e, err
}

func (e evidence) addFormerName(notice *post) {
	props, _ := notice.props() // a notice without readable props has no name
	name, known := string(props.Username), e.formerNames[string(notice.User)]
	if name != "" && name != string(notice.User) && len(known) < maxFormerNames && !slices.Contains(known, name) {
		e.formerNames[string(notice.User)] = append(known, name)
	}
}

func (s *Source) sampleThread(e evidence, root *post, until archive.Number) {
	shortRoot := &post{Team: root.Team, Channel: root.Channel, Members: root.Members, User: root.User, CreatedAt: root.CreatedAt}
	place := channelName(root.Team, root.Channel)
	if root.isDirect() {
		place = string(keys{}.conversation(root.Members).Key)
	}
	addToUser := func(name archive.Name, found sample) {
		if _, isListed := s.known.users[string(name)]; isListed && found.at > 0 && found.at <= until {
			found.group = place
			addSample(e.users, string(name), found)
		}
	}
	addPost := func(p *post, found sample) {
		addToUser(p.User, found)
		for _, r := range p.Reactions {
			addToUser(r.User, sample{root: found.root, reply: found.reply, reaction: r, at: max(r.CreatedAt, found.at)})
		}
	}
	first := sample{root: shortRoot, at: root.CreatedAt, group: string(root.User)}
	if s.known.channels[place] != nil && first.at > 0 && first.at <= until {
		addSample(e.channels, place, first)
	}
	for _, member := range root.Members {
		addToUser(member, first)
	}
	addPost(root, first)
	for i := range root.Replies {
		reply := &root.Replies[i]
		addPost(reply, sample{root: shortRoot, reply: &post{User: reply.User, CreatedAt: reply.CreatedAt}, at: reply.CreatedAt})
	}
}

// addSample keeps the oldest sample of each group, and of those the oldest maxSamples.
func addSample(to map[string][]sample, name string, found sample) {
	list := to[name]
	switch i := slices.IndexFunc(list, func(s sample) bool { return s.group == found.group }); {
	case i < 0:
		list = append(list, found)
	case found.at < list[i].at:
		list[i] = found
	default:
		return
	}
	slices.SortStableFunc(list, func(a, b sample) int { return cmp.Compare(a.at, b.at) })
	to[name] = list[:min(len(list), maxSamples)]
}
