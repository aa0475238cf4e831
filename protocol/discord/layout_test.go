package discord

import (
	"encoding/json"
	"fmt"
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

func TestPackButtons(t *testing.T) {
	t.Parallel()
	button := []Component{{Components: []Component{{Type: ComponentButton}}}}
	menu := []Component{{Components: []Component{{Type: ComponentStringSelect}}}}
	for want, rows := range map[string][]Component{
		"[1 1 1 1 1]": slices.Repeat(button, 5), "[5 1 3]": slices.Concat(button, menu, slices.Repeat(button, 7)),
	} {
		var sizes []int
		for _, row := range PackButtons(rows) {
			sizes = append(sizes, len(row.Components))
		}
		if fmt.Sprint(sizes) != want {
			t.Errorf("rows of %v, want %s", sizes, want)
		}
	}
}
