package semaphore

import (
	"encoding/json"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
)

// setExtra gives a message with its spans the ID and name of its webhook, and the link previews in a JSON array.
func setExtra(m *importer.MessageRow, webhookID *protocol.WebhookID, webhook, previews *string) {
	extra := protocol.MessageExtra{Name: protocol.ValueOr(webhook, ""), Bot: webhook != nil}
	if webhook != nil {
		extra.WebhookID = webhookID
	}
	var list []protocol.LinkPreview
	if previews != nil && json.Unmarshal([]byte(*previews), &list) != nil {
		list = nil
		noteChange(m, "its link previews cannot be read: left out")
	}
	for _, p := range list {
		if p.ImageURL != "" {
			noteChange(m, "the image of a link preview is on another site: left out")
		}
		preview := protocol.Embed{Link: p.URL, Title: p.Title, Description: p.Description, Site: p.SiteName, Author: p.AuthorName}
		fitted := rules.FitExtra(protocol.MessageExtra{Embeds: []protocol.Embed{preview}})
		if fitted != nil && fitted.Embeds[0].IsPreview() {
			extra.Embeds = append(extra.Embeds, preview)
		}
	}
	if m.Extra = rules.FitExtra(extra); m.Extra != nil {
		m.Spans = rules.AddFallback(m.ID, m.Spans, m.Extra)
	}
}
