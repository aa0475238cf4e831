package extract

import (
	"go/constant"
	"go/types"
	"regexp"
	"slices"
	"strings"
)

var (
	// goName matches a capitalized word, or a type with a field.
	goName      = regexp.MustCompile(`\b[A-Z]\w*(\.[A-Z]\w*)?`)
	camelCase   = regexp.MustCompile(`[a-z][A-Z]|[A-Z]{2}[a-z]{2}`)
	sentenceEnd = regexp.MustCompile(`\. [A-Z]`)
	// aside matches a reference at the end of a clause, which can go without the rest of its sentence.
	aside = regexp.MustCompile(`[,;:] see [A-Z][\w.]*\w`)
)

// words look like names in Go.
var words = []string{"AutoMod", "LiveKit", "WebSocket", "OpenID", "Discord", "Socket.IO", "ID", "URL"}

// describe returns the comment of a type, field or variable without the name that it begins with: "Pins a message."
func (s *source) describe(object types.Object, context *types.Named) string {
	predicate, beginsWithName := strings.CutPrefix(s.comments[object.Pos()], object.Name()+" ")
	if !beginsWithName {
		return ""
	}
	text := s.translate(strings.TrimPrefix(strings.TrimPrefix(predicate, "is "), "are "), context)
	if text == "" {
		return ""
	}
	return strings.ToUpper(text[:1]) + text[1:]
}

// translate returns what clients see of a comment, in which a name may be that of a field of context.
func (s *source) translate(comment string, context *types.Named) string {
	paragraph, _, _ := strings.Cut(comment, "\n\n")
	var kept []string
	for i, sentence := range sentences(strings.Join(strings.Fields(paragraph), " ")) {
		sentence = aside.ReplaceAllStringFunc(sentence, func(reference string) string {
			if _, isPublic := s.translateNames(reference, context); !isPublic {
				return ""
			}
			return reference
		})
		if translated, isPublic := s.translateNames(sentence, context); isPublic {
			kept = append(kept, translated)
		} else if i == 0 { // the others build on it
			return ""
		}
	}
	return strings.Join(kept, " ")
}

func sentences(text string) (list []string) {
	start := 0
	for _, end := range sentenceEnd.FindAllStringIndex(text, -1) {
		list = append(list, text[start:end[0]+1])
		start = end[0] + 2
	}
	return append(list, text[start:])
}

func (s *source) translateNames(sentence string, context *types.Named) (translated string, isPublic bool) {
	isPublic = true
	translated = goName.ReplaceAllStringFunc(sentence, func(name string) string {
		replacement := s.translateName(name, context)
		isPublic = isPublic && replacement != ""
		return replacement
	})
	return translated, isPublic
}

// translateName returns "" for a name that clients don't know. An ordinary word stays as it is.
func (s *source) translateName(name string, context *types.Named) string {
	if slices.Contains(words, name) {
		return name
	}
	if typeName, field, isQualified := strings.Cut(name, "."); isQualified {
		object := s.pkg.Scope().Lookup(typeName)
		if object == nil || jsonName(object.Type(), field) == "" {
			return ""
		}
		return "`" + jsonName(object.Type(), field) + "` of " + s.translateName(typeName, nil)
	}
	if context != nil {
		if field := jsonName(context, name); field != "" {
			return "`" + field + "`"
		}
	}
	object := s.pkg.Scope().Lookup(name)
	if object == nil && !s.members[name] || !camelCase.MatchString(name) {
		return name
	}
	if s.apiNames[name] != "" {
		return "`" + s.apiNames[name] + "`"
	}
	if value, isConstant := object.(*types.Const); isConstant {
		return textOf(value)
	}
	if typeName, isType := object.(*types.TypeName); isType {
		if named, _ := typeName.Type().(*types.Named); s.publicTypes[named] {
			return name
		}
	}
	return ""
}

// textOf returns "" for a number of its own type, which clients don't see as that number.
func textOf(value *types.Const) string {
	_, isBasic := value.Type().(*types.Basic)
	switch {
	case value.Val().Kind() == constant.String:
		return "`" + constant.StringVal(value.Val()) + "`"
	case value.Val().Kind() == constant.Int && isBasic:
		return value.Val().String()
	}
	return ""
}

func jsonName(t types.Type, goName string) string {
	var promoted string
	for field, name := range publicFields(t) {
		if name == "" {
			promoted += jsonName(field.Type(), goName)
		} else if field.Name() == goName {
			return name
		}
	}
	return promoted
}
