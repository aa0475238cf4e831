package discord

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/rookery-chat/rookery/protocol"
)

// ActionRows returns the action rows of a request. It turns layout components ("components V2") into the request's content
// and embeds, between which the rows keep their places.
func (r *MessageRequest) ActionRows() ([]Component, error) {
	components, err := r.SentComponents()
	isLayout := func(c Component) bool { return c.Type != ComponentRow }
	if err != nil || !slices.ContainsFunc(components, isLayout) {
		return components, err
	}
	var flat flatLayout
	if err := flat.add(components); err != nil {
		return nil, err
	}
	flat.endEmbed()
	for i := range flat.rows {
		if flat.rows[i].BeforeEmbed > len(flat.embeds) {
			flat.rows[i].BeforeEmbed = 0
		}
	}
	r.Content, r.Embeds = Some(flat.content), Some(flat.embeds)
	return flat.rows, nil
}

// maxLayoutComponents also counts pictures. Discord allows 40 components, and 10 pictures in a gallery.
const maxLayoutComponents = 500

// flatLayout is what layout components have become so far.
type flatLayout struct {
	content string // the first text, if it is in no container
	embeds  []Embed
	rows    []Component
	count   int // of components and pictures

	container *Component // nil: outside
	next      Embed      // without its text
	text      strings.Builder
}

func (f *flatLayout) add(components []Component) (err error) {
	for i := 0; i < len(components) && err == nil; i++ {
		c := &components[i]
		if f.count += 1 + len(c.Items); f.count > maxLayoutComponents {
			return Invalid("components", fmt.Sprintf("Must have %d or fewer components and pictures in total.", maxLayoutComponents))
		}
		switch c.Type {
		case ComponentRow:
			f.addRow(*c)
		case ComponentText, ComponentSeparator:
			f.text.WriteString(c.Content)
			f.text.WriteByte('\n')
		case ComponentFile: // it is an attachment, which clients show anyway
		case ComponentGallery:
			for j := range c.Items {
				f.next.Image = c.Items[j].Media
				f.endEmbed()
			}
		case ComponentSection:
			err = f.addSection(c)
		case ComponentContainer:
			f.endEmbed()
			f.container = c
			err = f.add(c.Components)
			f.endEmbed()
			f.container = nil
		default:
			err = Invalid("components", fmt.Sprintf("A component of the type %d can't be used in this place", c.Type))
		}
	}
	return err
}

func (f *flatLayout) addSection(c *Component) error {
	hasThumbnail := c.Accessory != nil && c.Accessory.Type == ComponentThumbnail
	if hasThumbnail && f.next.Thumbnail.URL != "" {
		f.endEmbed()
	}
	err := f.add(c.Components)
	if hasThumbnail {
		f.next.Thumbnail = c.Accessory.Media
	} else if c.Accessory != nil {
		f.addRow(Component{Type: ComponentRow, Components: []Component{*c.Accessory}})
	}
	return err
}

func (f *flatLayout) addRow(row Component) {
	f.endEmbed()
	row.BeforeEmbed = len(f.embeds) + 1
	f.rows = append(f.rows, row)
}

// endEmbed adds what was collected. Beyond the limit of embeds, it joins the last one.
func (f *flatLayout) endEmbed() {
	embed, text := f.next, strings.TrimSpace(f.text.String())
	f.next, f.text = Embed{}, strings.Builder{}
	if f.container != nil {
		embed.Color = f.container.AccentColor
	} else if f.content == "" && len(f.embeds)+len(f.rows) == 0 {
		f.content, text = text, ""
	}
	switch embed.Description = text; {
	case text == "" && embed.Image.URL == "" && embed.Thumbnail.URL == "":
	case len(f.embeds) < protocol.MaxEmbeds:
		f.embeds = append(f.embeds, embed)
	default:
		last := &f.embeds[len(f.embeds)-1]
		if isFull := len(last.Description) > utf8.UTFMax*protocol.MaxEmbedDescription; !isFull {
			last.Description = strings.TrimSpace(last.Description + "\n" + text)
		}
		last.Image, last.Thumbnail = cmp.Or(last.Image, embed.Image), cmp.Or(last.Thumbnail, embed.Thumbnail)
	}
}
