package linker

import (
	"fmt"
	"io/fs"
	"strings"
)

// TextTypes returns the TypeScript that lets the compiler check the keys and arguments of texts.
func TextTypes(folders fs.FS) (string, error) {
	english, err := readCatalog(folders, sourceLanguage)
	if err != nil {
		return "", err
	}
	return "// Written by `make web` from protocol/locales/en/client. Do not edit.\n\n" +
		"type Value = string | number;\n\nexport type Texts = " + english.typeScript("") + ";\n", nil
}

func (e *entry) typeScript(indent string) string {
	if !e.isText() {
		var members strings.Builder
		for _, child := range e.children {
			fmt.Fprintf(&members, "%s  %q: %s;\n", indent, child.key, child.typeScript(indent+"  "))
		}
		return "{\n" + members.String() + indent + "}"
	}
	parameters := e.arguments()
	for i, name := range parameters {
		if name == "count" {
			parameters[i] += ": number"
		} else {
			parameters[i] += ": Value"
		}
	}
	switch len(parameters) {
	case 0:
		return "string"
	case 1:
		return "(" + parameters[0] + ") => string"
	default:
		return "(values: { " + strings.Join(parameters, "; ") + " }) => string"
	}
}
