package community

import (
	"cmp"
	"slices"

	"github.com/rookery-chat/rookery/actors/rules/automod"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// newEventTexts leaves out unchanged texts, so that an event that is older than a rule can still be started or canceled.
// After a move all are new, because the previous channel may have been exempt.
func newEventTexts(before, after *protocol.ScheduledEvent) []string {
	known := []string{""}
	if channelOfEvent(before) == channelOfEvent(after) {
		known = append(known, before.Name, before.Location, before.Description)
	}
	texts := []string{after.Name, after.Location, after.Description}
	return slices.DeleteFunc(texts, func(text string) bool { return slices.Contains(known, text) })
}

// screenEvent calls store unless a rule blocks the texts of a scheduled event.
func (s *State) screenEvent(t turn.Turn, c *persistence.EventChange, store func() (turn.Outcome, error)) (turn.Outcome, error) {
	content, channel := &automod.Content{Texts: newEventTexts(&c.Before, &c.After)}, channelOfEvent(&c.After)
	if s.autoMod.filter == nil || t.Caller.Owner || len(content.Texts) == 0 {
		return store()
	}
	return s.withAccount(c.By, func(_ turn.Turn, account persistence.ScreenedAccount) (out turn.Outcome, err error) {
		screen := s.screenOf(c.By, t.Caller.IsProgram(), channel)
		screen.RegisteredAt = account.RegisteredAt
		if screen.Has(protocol.AutoModAllowance, t.Now) {
			seen := automod.Fingerprint(content).Seen(automod.Print{}, c.By, channel, protocol.NewID[protocol.MessageID]())
			seen.Fingerprint = 0 // the dates of a series have the same texts
			content.Repeats.Wait = s.admit(seen, t.Now).Wait
		}
		hits := screen.Check(content, t.Now)
		err = cmp.Or(hits.Refusal(), content.WaitRefusal())
		if err == nil {
			out, err = store()
		}
		// Timers start despite an error. turn.RefuseAfter would wait for a timeout that is queued behind this request.
		for _, action := range hits.Actions(t.Caller, content, protocol.RaiseAlert{User: c.By, Channel: channel}) {
			out.Timers = append(out.Timers, turn.Timer{Msg: action})
		}
		return out, err
	})
}
