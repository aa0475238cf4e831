package discord

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
)

func TestLayoutKeepsItsOrder(t *testing.T) {
	text := func(s string) Component { return Component{Type: ComponentText, Content: s} }
	section := func(s string) Component {
		return Component{Type: ComponentSection, Components: []Component{text(s)}, Accessory: &Component{Type: ComponentButton, Label: s}}
	}
	box := func(parts ...Component) Component { return Component{Type: ComponentContainer, Components: parts} }
	for want, layout := range map[string][]Component{
		"a(a)[b](b)[c](c)":                           {section("a"), section("b"), section("c")},
		"x[y\na](a)[b](b)[z][w]":                     {text("x"), box(text("y"), section("a"), section("b"), text("z")), text("w")},
		strings.Repeat("[a](a)", 9) + "[a\na](a)(a)": {box(slices.Repeat([]Component{section("a")}, 11)...)},
	} {
		sent, _ := json.Marshal(layout)
		req := MessageRequest{Components: Some(json.RawMessage(sent))}
		rows, err := req.ActionRows()
		got := req.Content.OrZero()
		addRows := func(beforeEmbed int) {
			for _, row := range rows {
				if row.BeforeEmbed == beforeEmbed {
					got += "(" + row.Components[0].Label + ")"
				}
			}
		}
		for i, embed := range req.Embeds.OrZero() {
			addRows(i + 1)
			got += "[" + embed.Description + "]"
		}
		if addRows(0); err != nil || got != want {
			t.Errorf("got %q, %v; want %q", got, err, want)
		}
	}
}
