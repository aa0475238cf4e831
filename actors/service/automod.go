package service

import (
	"cmp"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/actors/rules/automod"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	afterActor(protocol.AutoModDryRun, (*Service).tryAutoModRule)
}

// Limits of a dry run.
const (
	maxDryRunMessages = 2000
	maxDryRunHits     = 100
	maxDryRunText     = 300             // characters of a hit
	maxDryRunTime     = 3 * time.Second // after which it reads no more batches
	dryRunBatch       = 50              // messages in memory at once
)

// errNoDryRun exists because it isn't known what level an author had when they sent a message.
var errNoDryRun = protocol.BadRequest(protocol.ReasonBadRequest, "A rule of the kind ALLOWANCE can't be tried on earlier messages")

// dryRun applies one rule to messages, from the newest to the oldest.
type dryRun struct {
	filter  *automod.Filter
	checked []checkedMessage
	names   map[string]bool // that were checked
}

// checkedMessage is what a dry run keeps of a message.
type checkedMessage struct {
	hit      protocol.DryRunHit
	isCaught bool
	isExempt bool
	screen   automod.Screen
	seen     *protocol.MessageSeen // only for a rule on repeats
}

func (s *Service) tryAutoModRule(c command[protocol.TryAutoModRule], grant *protocol.DryRunGrant) (protocol.DryRun, error) {
	settings, err := automod.Validate(c.Req.Rule)
	if err != nil {
		return protocol.DryRun{}, err
	}
	if settings.Kind == protocol.AutoModAllowance {
		return protocol.DryRun{}, errNoDryRun
	}
	samples, err := s.cfg.DB.Samples(c, c.Req.CommunityID, grant, settings.ExemptRoleIDs, maxDryRunMessages)
	if err != nil {
		return protocol.DryRun{}, err
	}
	run := dryRun{filter: automod.Compile(protocol.AutoModRule{AutoModSettings: settings}), names: map[string]bool{}}
	start := time.Now()
	for batch := range slices.Chunk(samples, dryRunBatch) {
		ids := make([]protocol.MessageID, len(batch))
		for i, sample := range batch {
			ids[i] = sample.Message
		}
		messages, err := s.cfg.DB.FindMessages(c, ids)
		if err != nil {
			return protocol.DryRun{}, err
		}
		for _, sample := range batch {
			if i := slices.IndexFunc(messages, func(m persistence.MessageWithReactions) bool { return m.ID == sample.Message }); i >= 0 {
				run.check(&messages[i].Message, sample)
			}
		}
		if time.Since(start) > maxDryRunTime {
			break
		}
	}
	run.checkRepeats()
	return run.result(), nil
}

func (r *dryRun) check(m *protocol.Message, sample persistence.Sample) {
	extra, content := protocol.ValueOr(m.Extra, protocol.MessageExtra{}), automod.ContentOf(m)
	if extra.Announces != "" {
		return
	}
	checked := checkedMessage{
		hit:      protocol.DryRunHit{Message: new(m.Ref()), AuthorName: cmp.Or(extra.Name, sample.AuthorName)},
		isExempt: sample.IsExempt || (extra.Bot && !r.filter.Rules[0].CheckBots), screen: r.filter.All(),
	}
	checked.screen.RegisteredAt = sample.RegisteredAt
	if hits := checked.screen.Check(&content, m.SentAt); hits != nil {
		checked.isCaught, checked.hit.Matched = true, protocol.Shorten(hits[0].Matched, maxDryRunText)
	}
	if m.AuthorID != nil && checked.screen.Counts(m.SentAt) {
		checked.seen = automod.Fingerprint(&content).Seen(automod.Print{}, *m.AuthorID, *m.ChannelID, m.ID)
	}
	if checked.isCaught || checked.seen != nil {
		checked.hit.Text = protocol.Shorten(content.Text(), maxDryRunText)
	}
	r.checked = append(r.checked, checked)
}

// checkRepeats goes through the messages in the order in which they were sent.
func (r *dryRun) checkRepeats() {
	var repeats automod.Repeats
	for i, m := range slices.Backward(r.checked) {
		if at := m.hit.Message.SentAt; m.seen != nil {
			r.checked[i].isCaught = m.screen.Check(&automod.Content{Repeats: repeats.Count(m.seen, at), Seen: *m.seen}, at) != nil
			repeats.Add(m.seen, at)
		}
	}
}

func (r *dryRun) result() protocol.DryRun {
	result := protocol.DryRun{Checked: len(r.checked), Hits: []protocol.DryRunHit{}}
	for _, m := range r.checked {
		switch {
		case m.isCaught && m.isExempt:
			result.Exempt++
		case m.isCaught:
			result.Caught, result.Hits = result.Caught+1, append(result.Hits, m.hit)
		}
		if name := m.hit.AuthorName; !m.isExempt && m.hit.Message.AuthorID != nil && !r.names[name] {
			r.names[name] = true
			if hits := m.screen.ForNames().Check(&automod.Content{Label: name}, m.hit.Message.SentAt); hits != nil {
				result.Hits = append(result.Hits, protocol.DryRunHit{AuthorName: name, Text: name, Matched: hits[0].Matched})
			}
		}
	}
	result.Hits = result.Hits[:min(len(result.Hits), maxDryRunHits)]
	return result
}
