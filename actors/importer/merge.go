package importer

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

// An earlier import may have stored a message without its reply, emoji, times, formats, previews or thread name: an earlier
// release flattened them, or the export lacked them. A later import adds them to a message whose text nobody has edited
// here. It compares the two versions, so a message that lacks nothing stays as it is.

// version is the content of a message without its fallback.
type version struct {
	text  []protocol.Span
	extra protocol.MessageExtra
}

func versionOf(spans []protocol.Span, extra *protocol.MessageExtra) version {
	v := version{extra: protocol.ValueOr(extra, protocol.MessageExtra{})}
	v.text, v.extra.FallbackSpans = spans[:max(len(spans)-v.extra.FallbackSpans, 0)], 0
	return v
}

// richness counts the parts that an import may have flattened or left out.
func (v version) richness() (n int) {
	for i := range v.text {
		s := &v.text[i]
		if s.Type == protocol.SpanEmoji || s.Type == protocol.SpanChannel || protocol.HasFlags(v.text[i:i+1]) {
			n++
		}
		text := protocol.ValueOr(s.Text, "")
		n += strings.Count(text, "<t:")
	}
	for _, preview := range v.embeds(true /* previews */) {
		n += 1 + mediaOf(preview)
	}
	for _, has := range []bool{v.extra.Name != "", v.extra.Poll != nil, len(v.extra.Components) > 0} {
		if has {
			n++
		}
	}
	return n + v.ownLinks()
}

func (v version) ownLinks() (n int) {
	for _, s := range v.text {
		n += richnessOfLinks(protocol.ValueOr(s.Text, ""))
	}
	return n
}

func mediaOf(preview protocol.Embed) int {
	if preview.VideoID != nil {
		return len(preview.Files()) + 1
	}
	return len(preview.Files())
}

func (v version) contains(link string) bool {
	return slices.ContainsFunc(v.text, func(s protocol.Span) bool { return strings.Contains(protocol.ValueOr(s.Text, ""), link) })
}

// embeds returns either the link previews or the other embeds.
func (v version) embeds(previews bool) []protocol.Embed {
	return slices.DeleteFunc(slices.Clone(v.extra.Embeds), func(e protocol.Embed) bool { return e.IsPreview() != previews })
}

func (v version) beginsWith(prefix string) bool {
	return len(v.text) > 0 && strings.HasPrefix(protocol.ValueOr(v.text[0].Text, ""), prefix)
}

// mayComplete returns the value of importdb.Message.MayComplete.
func mayComplete(m *importdb.Message) bool {
	return m.ReplyToID != nil || m.Thread() != nil || versionOf(m.Spans, m.Extra).richness() > 0
}

// mergeMessage is an importdb.Merge.
func mergeMessage(stored importdb.Content, exported *importdb.Message, isNewerEdit bool) (importdb.Content, bool) {
	ours, theirs := versionOf(stored.Spans, stored.Extra), versionOf(exported.Spans, exported.Extra)
	if ours.extra.Thread != nil && ours.extra.Thread.Emptied {
		return stored, false
	}
	isSameText := !exported.IsStandIn && protocol.ValueOr(stored.EditedAt, 0) == protocol.ValueOr(exported.EditedAt, 0)
	gainsName := ours.extra.Thread == nil && theirs.extra.Thread != nil
	keepsQuote := !isNewerEdit && !isSameText && ours.beginsWith("> **") // an earlier release put it in place of the reply
	gainsReply := stored.ReplyToID == nil && exported.ReplyToID != nil && *exported.ReplyToID != exported.ID && !keepsQuote

	gainsLinks := theirs.ownLinks() > ours.ownLinks() // even if their previews become attachments
	gainsState := ours.addThreadState(theirs.extra.Thread)
	next := ours
	switch completed := complete(ours, theirs); {
	case isNewerEdit:
		next, stored.EditedAt = theirs, exported.EditedAt
		next.extra.Thread, next.extra.RemovedPreviews = ours.extra.Thread, ours.extra.RemovedPreviews
		next.extra.Embeds = slices.Concat(theirs.embeds(false), mergePreviews(ours, theirs))
	case isSameText && (gainsName || gainsReply || completed.richness() > ours.richness() || gainsLinks):
		next = completed
	case !gainsName && !gainsReply && !gainsState:
		return stored, false
	}
	if gainsReply {
		stored.ReplyToID = exported.ReplyToID
	}
	if gainsName {
		next.nameThread(*theirs.extra.Thread, stored.EditedAt == nil)
	}
	stored.Spans, stored.Extra = next.withFallback(exported.ID)
	return stored, true
}

// complete returns ours with the text of theirs, and with what it lacks of their extra.
func complete(ours, theirs version) version {
	next := version{text: theirs.text, extra: ours.extra}
	next.extra.Name, next.extra.Bot = cmp.Or(ours.extra.Name, theirs.extra.Name), ours.extra.Bot || theirs.extra.Bot
	next.extra.WebhookID, next.extra.Poll = cmp.Or(ours.extra.WebhookID, theirs.extra.WebhookID), cmp.Or(ours.extra.Poll, theirs.extra.Poll)
	if len(ours.extra.Components) == 0 {
		next.extra.Components = theirs.extra.Components
	}
	others := ours.embeds(false)
	if len(others) != len(theirs.embeds(false)) { // an earlier release stored some previews as ordinary embeds
		others = theirs.embeds(false)
	}
	previews := mergePreviews(ours, theirs)
	isRedirected := func(link string) bool { return ours.contains(link) && !theirs.contains(link) }
	if slices.ContainsFunc(ours.extra.RemovedPreviews, isRedirected) { // it must not return under its new link
		previews = nil
	}
	for _, own := range ours.embeds(true) {
		if !isRedirected(own.Link) && !slices.ContainsFunc(previews, func(p protocol.Embed) bool { return p.Link == own.Link }) {
			previews = append(previews, own)
		}
	}
	next.extra.Embeds = slices.Concat(others, previews)
	return next
}

// mergePreviews returns the previews of theirs that nobody has removed here. A stored preview stays unless it gains an image.
func mergePreviews(ours, theirs version) (merged []protocol.Embed) {
	stored := ours.embeds(true)
	for _, preview := range theirs.embeds(true) {
		i := slices.IndexFunc(stored, func(own protocol.Embed) bool { return own.Link == preview.Link })
		if i >= 0 && len(stored[i].Files()) >= len(preview.Files()) {
			stored[i].VideoID = cmp.Or(stored[i].VideoID, preview.VideoID)
			preview = stored[i]
		}
		if !slices.Contains(ours.extra.RemovedPreviews, preview.Link) {
			merged = append(merged, preview)
		}
	}
	return merged
}

// addThreadState adds the tags and the lock that exports lack, and reports whether that changes the thread.
func (v *version) addThreadState(theirs *protocol.NamedThread) bool {
	if v.extra.Thread == nil || theirs == nil {
		return false
	}
	old, thread := v.extra.Thread, *v.extra.Thread
	if thread.Locked = old.Locked || theirs.Locked; len(old.TagIDs) == 0 {
		thread.TagIDs = theirs.TagIDs
	}
	v.extra.Thread = &thread
	return thread.Locked != old.Locked || len(thread.TagIDs) != len(old.TagIDs)
}

// nameThread empties the message only if it is what an earlier release stored in place of a missing one: the bold name.
func (v *version) nameThread(thread protocol.NamedThread, isUnedited bool) {
	isOnlyName := len(v.text) == 1 && protocol.ValueOr(v.text[0].Text, "") == Bold(thread.Name)
	if thread.Emptied = thread.Emptied && isOnlyName && isUnedited; thread.Emptied {
		v.text = []protocol.Span{}
	}
	v.extra.Thread = &thread
}

func (v version) withFallback(id protocol.MessageID) ([]protocol.Span, *protocol.MessageExtra) {
	extra := rules.FitExtra(v.extra)
	if extra == nil && len(v.extra.RemovedPreviews) > 0 {
		extra = &protocol.MessageExtra{RemovedPreviews: v.extra.RemovedPreviews}
	}
	if extra == nil {
		return v.text, nil
	}
	return rules.AddFallback(id, v.text, extra), extra
}
