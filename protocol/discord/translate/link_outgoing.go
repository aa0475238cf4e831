package translate

import (
	"cmp"
	"regexp"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// Commands that take a link to a message recognize only Discord's form, so bots get ours in that.

// messageLink matches a link to a message or thread. The groups are the channel or group, the separator and the message.
var messageLink = regexp.MustCompile(`https?://[\w.:\[\]-]+/(?:c/[0-9a-f-]{36}|dm)/([0-9a-f-]{36})(/|\?thread=)([0-9a-f-]{36})`)

func linkedMessages(text string, limit int) (ids []protocol.MessageID) {
	if !strings.Contains(text, "://") {
		return nil
	}
	for _, match := range messageLink.FindAllStringSubmatch(text, limit) {
		id, _ := protocol.ParseID[protocol.MessageID](match[3]) // no message has the zero ID
		ids = append(ids, id)
	}
	return ids
}

// linksToDiscord rewrites the links to stored messages in texts, in place.
func (v *View) linksToDiscord(texts ...*string) error {
	var wanted []protocol.MessageID
	for _, text := range texts {
		wanted = append(wanted, linkedMessages(*text, min(maxLinks, maxTags-len(wanted)))...)
	}
	if len(wanted) == 0 {
		return nil
	}
	targets, err := v.linkTargets(wanted)
	for _, text := range texts {
		*text = messageLink.ReplaceAllStringFunc(*text, targets.rewrite)
	}
	return err
}

type linkTargets struct {
	origin   string
	messages map[protocol.MessageID]protocol.MessageRef
	channels map[protocol.AnyID]discord.Label
	ids      IDs
}

func (v *View) linkTargets(wanted []protocol.MessageID) (t linkTargets, err error) {
	found, err := v.t.cfg.Store.MessageRefs(v.Ctx, wanted)
	if err != nil {
		return t, err
	}
	var places []protocol.AnyID
	for _, m := range found {
		places = append(places, m.Place().ID())
	}
	if t.channels, err = v.Labels(places...); err != nil {
		return t, err
	}
	var refs []discord.Ref
	threads := IDs{}
	for _, m := range found {
		channel := t.channels[m.Place().ID()]
		refs = append(refs, channel.Ref, discord.RefTo(discord.KindCommunity, channel.Community), discord.RefTo(discord.KindGroup, m.Place().Group))
		if thread := discord.RefTo(discord.KindThread, m.ID); m.HasThread && m.ChannelID != nil {
			refs, threads[thread] = append(refs, thread), messageIDOf(m)
		}
	}
	t.origin = v.Origin
	t.messages = keyed(found, func(m protocol.MessageRef) protocol.MessageID { return m.ID })
	t.ids, err = v.idsWith(refs, threads)
	return t, err
}

func (t linkTargets) rewrite(link string) string {
	match := messageLink.FindStringSubmatch(link)
	id, _ := protocol.ParseID[protocol.MessageID](match[3])
	m, exists := t.messages[id]
	isOurs := strings.HasPrefix(link, t.origin+"/") // or members could hide any host from the link filters of bots
	if !isOurs || !exists || m.Place().ID().String() != match[1] {
		return link
	}
	channel, thread, namesThread := t.channels[m.Place().ID()], orZero(m.ParentMessageID), match[2] != "/"
	if namesThread || channel.IsForum {
		thread = cmp.Or(thread, m.ID)
	}
	guild := "@me"
	if m.ChannelID != nil {
		guild = t.ids.Of(discord.KindCommunity, channel.Community).String()
	}
	in := cmp.Or(t.ids.Of(discord.KindThread, thread), t.ids[channel.Ref], t.ids.Of(discord.KindGroup, m.Place().Group))
	switch conversation := "https://discord.com/channels/" + guild + "/" + in.String(); {
	case in == 0: // the channel was deleted
		return link
	case namesThread:
		return conversation
	default:
		return conversation + "/" + messageIDOf(m).String()
	}
}

// linkedTexts returns the fields of a message, which may be nil, that can have links.
func linkedTexts(m *discord.Message) []*string {
	if m == nil {
		return nil
	}
	texts := append(linkedTexts(orZero(m.Referenced)), &m.Content)
	for i := range m.Embeds {
		e := &m.Embeds[i]
		texts = append(texts, &e.URL, &e.Author.URL, &e.Description)
		for j := range e.Fields {
			texts = append(texts, &e.Fields[j].Value)
		}
	}
	for _, row := range m.Components {
		for i := range row.Components {
			texts = append(texts, &row.Components[i].URL)
		}
	}
	return texts
}
