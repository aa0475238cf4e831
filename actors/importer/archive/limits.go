package archive

import "strings"

// maxNameBytes is more than the core accepts in a key or a name, so the core still reports one that was cut.
const maxNameBytes = 512

// Name is a Text that is cut after maxNameBytes. Use it for every id and name that a source keeps, or copies into other
// records: a long name in each of many mentions would need far more memory than the export has bytes.
type Name string

// UnmarshalJSON implements json.Unmarshaler.
func (n *Name) UnmarshalJSON(data []byte) error {
	var text Text
	err := text.UnmarshalJSON(data)
	*n = Name(CutName(string(text)))
	return err
}

// CutName cuts a text as Name does.
func CutName(text string) string {
	if len(text) <= maxNameBytes {
		return text
	}
	return strings.Clone(strings.ToValidUTF8(text[:maxNameBytes], "")) // a copy, so that the whole text can be freed
}
