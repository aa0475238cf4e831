package discord

import (
	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/names"
)

// linkButtons returns the components that work without their bot.
func (m *apiMessage) linkButtons() (rows []protocol.ActionRow, hasOthers bool) {
	if len(m.Snapshots) > 0 {
		m = &m.Snapshots[0].Message
	}
	if len(m.Components) <= len("null") {
		return nil, false
	}
	sent, err := (&discord.MessageRequest{Components: discord.Some(m.Components)}).ActionRows()
	for _, from := range sent {
		row := protocol.ActionRow{BeforeEmbed: from.BeforeEmbed}
		for _, c := range from.Components {
			button := protocol.Component{
				Type: protocol.ComponentButton, Style: protocol.ButtonLink, URL: rules.FitURL(c.URL), Disabled: bool(c.Disabled),
			}
			if button.URL == "" || len(row.Components) == protocol.MaxRowButtons || len(rows) == protocol.MaxActionRows {
				hasOthers = true
				continue
			}
			if e := c.Emoji; e != nil && e.ID == 0 {
				button.Emoji = protocol.Shorten(names.Clean(e.Name), protocol.MaxComponentEmoji)
			} else if c.Label == "" {
				c.Label = button.URL
			}
			button.Label = protocol.Shorten(names.Clean(c.Label), protocol.MaxButtonLabel)
			row.Components = append(row.Components, button)
		}
		if len(row.Components) > 0 {
			rows = append(rows, row)
		}
	}
	return rows, hasOthers || err != nil
}
