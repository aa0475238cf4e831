package servertest

import (
	"net/http"
	"strings"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/protocol"
)

// expose publishes a channel, and refers to it from the showcase in each way that a message can.
func (c *watchedCommunity) expose(ch *watchedChannel) {
	c.stage.publishAll(c.t, ch.id)
	var sent load.Message
	c.call(c.author, "POST", "/api/messages/forward", map[string]any{"channelId": c.showcase, "messageId": ch.message}, &sent)
	ch.forward = sent.ID
	c.call(c.author, "POST", "/api/messages", load.MessageBody(c.showcase, "pointer"), &sent)
	ch.pointer = sent.ID
	await(c.t, "the pointer is public", func() bool { return visit(c.t, c.stage.nodes[0], "/public/posts/"+sent.ID).StatusCode == http.StatusOK })
	spans := []map[string]any{
		{"type": "PLAINTEXT", "text": "pointer"}, {"type": "CHANNEL_MENTION", "channelId": ch.id, "text": ch.name}, userMention(ch.name, c.members[0].id),
	}
	preview := &protocol.MessageExtra{Embeds: []protocol.Embed{{Link: publicOrigin + "/public/posts/" + ch.message, Title: ch.secret()}}}
	c.stage.exec(c.t, `UPDATE message SET spans = $2, extra = $3, reply_to_id = $4 WHERE id = $1`, sent.ID, spans, preview, ch.message)
}

// checkVisitor checks that visitors read a channel exactly if no role hides it, and a new member can read it.
// Hiding it from single members leaves it public.
func (c *watchedCommunity) checkVisitor() {
	visitor := &watchedMember{id: newID().String(), name: "a visitor", roles: map[*watchedRole]bool{c.roles[0]: true}}
	for _, ch := range c.textChannels() {
		channel := rules.Channel{Private: ch.isPrivate, Overrides: rules.NewOverrides(ch.overrides)}
		actions := rules.ChannelActions(visitor.standing(), channel)
		isHiddenFromRole := channel.Overrides.Hide() && !channel.Overrides.HideOnlyFromMembers()
		reads := !isHiddenFromRole && actions.Has(protocol.ActionReadChannel) && actions.Has(protocol.ActionReadMessage)
		for _, n := range c.stage.nodes {
			check := func(want bool, traces map[string]string) {
				for path, trace := range traces {
					c.expect(visitor, ch, path, strings.Contains(visit(c.t, n, path).body, trace), want)
				}
			}
			check(reads, tracesOfPost(ch.id, ch.message, ch.file, ch.secret()))
			check(reads, map[string]string{"/public": ch.name, "/sitemap.xml": ch.id})
			check(false, tracesOfPost(c.showcase, ch.forward, ch.file, ch.name))
			check(false, map[string]string{"/public/posts/" + ch.pointer: ch.name, "/public/files/" + ch.pointer + "/" + ch.file: "PNG"})
			check(true, map[string]string{"/public/posts/" + ch.pointer: "pointer"})
			pages := visit(c.t, n, "/public/posts/"+ch.message).body + visit(c.t, n, "/public/channels/"+ch.id).body
			for _, news := range ch.restrictedNews {
				c.expect(visitor, ch, news, strings.Contains(pages, news), false)
			}
		}
		if !reads {
			ch.restrictedNews = append(ch.restrictedNews, c.news(ch)) // which this step is about to write
		}
	}
}
