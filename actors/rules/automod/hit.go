package automod

import (
	"cmp"
	"slices"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
)

// Hit is a broken rule.
type Hit struct {
	Rule    *protocol.AutoModRule
	Matched string // normalized; empty for rules that don't look at text
	// IsUndecided means that the check ran out of steps. The rule blocks and alerts anyway, or padding would get anything
	// past it, but it times no one out.
	IsUndecided bool
}

// Hits are the rules that one message breaks, in the order of the rules. Their actions add up.
type Hits []Hit

// standardExplanations are for clients that show an error's text.
var standardExplanations = map[string]string{
	protocol.AutoModWords:       "This has words that this community doesn't allow",
	protocol.AutoModLinks:       "This has a link that this community doesn't allow",
	protocol.AutoModInvites:     "This community doesn't allow invite links",
	protocol.AutoModMentions:    "This has too many mentions",
	protocol.AutoModRepeats:     "You have sent this too often",
	protocol.AutoModNewAccounts: "Your account is too new to send messages here",
	protocol.AutoModLength:      "This is too long to check. Send it in shorter parts",
}

// waitTexts have the seconds in place of %d.
var waitTexts = map[protocol.Reason]string{
	protocol.ReasonSendingTooFast:   "You are sending very fast. Please wait %d seconds.",
	protocol.ReasonTooManyLinks:     "Links, files, mentions and replies need a break. Please wait %d seconds, or send plain text.",
	protocol.ReasonRepeatedTooOften: "You have sent the same text or link several times. Please wait %d seconds before sending it again.",
}

// WaitRefusal returns the error that asks the sender to wait, or nil. That is no hit, unless they are pushing.
func (c *Content) WaitRefusal() error {
	wait := c.Repeats.Wait
	return rules.RefuseUntil(wait.Millis, 0 /* now */, protocol.CodeSlowMode, wait.Reason, waitTexts[wait.Reason])
}

// Refusal returns the error of the first rule that blocks, or nil. It leaves out WaitRefusal.
func (hits Hits) Refusal() error {
	for _, h := range hits {
		if !h.Rule.Block || h.Rule.Kind == protocol.AutoModAllowance {
			continue
		}
		block := protocol.AutoModBlock{Cause: h.Rule.Kind, Explanation: h.Rule.Explanation}
		if h.IsUndecided {
			block = protocol.AutoModBlock{Cause: protocol.AutoModLength}
		}
		text := "Blocked by AutoMod: " + cmp.Or(block.Explanation, standardExplanations[block.Cause])
		return protocol.Forbidden(protocol.ReasonAutoModBlocked, text).With(protocol.ErrorDetails{AutoMod: &block})
	}
	return nil
}

// Timeout returns the longest timeout of the rules, or nil.
func (hits Hits) Timeout(author protocol.UserID) (longest *protocol.AutoModTimeout) {
	seconds := 0
	for _, h := range hits {
		if !h.IsUndecided && h.Rule.TimeoutSeconds > seconds {
			seconds = h.Rule.TimeoutSeconds
			longest = &protocol.AutoModTimeout{User: author, Seconds: seconds, RuleName: h.Rule.Name, Rule: h.Rule.ID}
		}
	}
	return longest
}

// Alert returns the alert of the first rule that alerts, or nil.
func (hits Hits) Alert(c *Content) *protocol.AutoModAlert {
	for _, h := range hits {
		if h.Rule.Alert {
			return &protocol.AutoModAlert{
				RuleID: h.Rule.ID, RuleName: h.Rule.Name, Text: c.Text(), Matched: h.Matched,
				Blocked: hits.Refusal() != nil || c.WaitRefusal() != nil, Pushing: h.Rule.Kind == protocol.AutoModAllowance,
			}
		}
	}
	return nil
}

// Actions returns the messages with which the community times out the author, removes copies and raises an alert, as far as the
// rules ask for that. about is the alert without its AutoMod part.
func (hits Hits) Actions(author protocol.Caller, c *Content, about protocol.RaiseAlert) (actions []any) {
	timeoutSeconds := 0
	if timeout := hits.Timeout(author.UserID); timeout != nil && !author.IsProgram() { // a bridge speaks for many
		actions, timeoutSeconds = append(actions, timeout), timeout.Seconds
	}
	remover := slices.IndexFunc(hits, func(h Hit) bool { return h.Rule.RemoveCopies })
	if remover >= 0 {
		cleanup := &protocol.AutoModCleanup{User: author.UserID, Fingerprint: c.Seen.Fingerprint, Rule: hits[remover].Rule.ID}
		actions = append(actions, cleanup)
	}
	if about.AutoMod = hits.Alert(c); about.AutoMod != nil {
		about.OfRepeats = about.AutoMod.Pushing || slices.ContainsFunc(hits, func(h Hit) bool {
			return h.Rule.ID == about.AutoMod.RuleID && h.Rule.Kind == protocol.AutoModRepeats
		})
		about.AutoMod.RemovedCopies = remover >= 0
		about.AutoMod.TimeoutSeconds = timeoutSeconds
		actions = append(actions, &about)
	}
	return actions
}
