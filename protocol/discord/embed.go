package discord

// Embed is a card in a message, or the preview of a link.
type Embed struct {
	Type        string        `json:"type,omitempty"` // "rich" unless it is a preview
	Title       string        `json:"title,omitempty"`
	Description string        `json:"description,omitempty"`
	URL         string        `json:"url,omitempty"`
	Timestamp   Time          `json:"timestamp,omitempty"`
	Color       Color         `json:"color,omitempty"`
	Author      EmbedAuthor   `json:"author,omitzero"`
	Footer      EmbedFooter   `json:"footer,omitzero"`
	Image       EmbedPicture  `json:"image,omitzero"`
	Thumbnail   EmbedPicture  `json:"thumbnail,omitzero"`
	Provider    EmbedProvider `json:"provider,omitzero"`
	Fields      []EmbedField  `json:"fields,omitempty"`
}

// UnmarshalJSON decodes the texts like a String.
func (e *Embed) UnmarshalJSON(b []byte) error {
	type Rest Embed // lacks this method
	return unmarshalPart(b, &struct {
		*Rest
		Title       *String `json:"title"`
		Description *String `json:"description"`
	}{(*Rest)(e), (*String)(&e.Title), (*String)(&e.Description)})
}

// EmbedAuthor is the line above the title.
type EmbedAuthor struct {
	Name    string `json:"name"`
	URL     string `json:"url,omitempty"`
	IconURL string `json:"icon_url,omitempty"`
}

// UnmarshalJSON decodes the name like a String.
func (a *EmbedAuthor) UnmarshalJSON(b []byte) error {
	type Rest EmbedAuthor
	return unmarshalPart(b, &struct {
		*Rest
		Name *String `json:"name"`
	}{(*Rest)(a), (*String)(&a.Name)})
}

// EmbedFooter is the last line of an embed.
type EmbedFooter struct {
	Text    string `json:"text"`
	IconURL string `json:"icon_url,omitempty"`
}

// UnmarshalJSON decodes the text like a String.
func (f *EmbedFooter) UnmarshalJSON(b []byte) error {
	type Rest EmbedFooter
	return unmarshalPart(b, &struct {
		*Rest
		Text *String `json:"text"`
	}{(*Rest)(f), (*String)(&f.Text)})
}

// EmbedPicture is a picture of an embed. In a request, the URL attachment://NAME names one of its files.
type EmbedPicture struct {
	URL      string `json:"url"`
	ProxyURL string `json:"proxy_url,omitempty"`
	Width    int    `json:"width,omitempty"`
	Height   int    `json:"height,omitempty"`
}

// EmbedProvider is the website of a preview.
type EmbedProvider struct {
	Name string `json:"name"`
}

// EmbedField is a row or a cell of an embed.
type EmbedField struct {
	Name   string `json:"name"`
	Value  string `json:"value"`
	Inline Bool   `json:"inline"`
}

// UnmarshalJSON decodes the texts like a String.
func (f *EmbedField) UnmarshalJSON(b []byte) error {
	type Rest EmbedField
	return unmarshalPart(b, &struct {
		*Rest
		Name  *String `json:"name"`
		Value *String `json:"value"`
	}{(*Rest)(f), (*String)(&f.Name), (*String)(&f.Value)})
}
