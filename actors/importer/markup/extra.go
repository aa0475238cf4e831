package markup

import (
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
)

// FitExtra is rules.FitExtra, but it reports to out if it shortens or drops a text or link of an embed.
func FitExtra(extra protocol.MessageExtra, location string, out importer.Output) *protocol.MessageExtra {
	fitted := rules.FitExtra(extra)
	var kept []protocol.Embed
	if fitted != nil {
		kept = fitted.Embeds
	}
	if !slices.Equal(textsOf(extra.Embeds), textsOf(kept)) {
		out.Repaired(location, importer.KindMessage, "its embeds are too long or too many, or have an invalid link: shortened")
	}
	return fitted
}

// textsOf returns the texts and links of embeds that are not empty.
func textsOf(embeds []protocol.Embed) (texts []string) {
	add := func(list ...string) {
		for _, text := range list {
			if text = strings.TrimSpace(text); text != "" {
				texts = append(texts, text)
			}
		}
	}
	for _, e := range embeds {
		add(e.Author, e.AuthorURL, e.Title, e.URL, e.Description, e.Footer)
		for _, f := range e.Fields {
			add(f.Name, f.Value)
		}
	}
	return texts
}
