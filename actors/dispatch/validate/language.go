package validate

import (
	"regexp"

	"github.com/tidwall/gjson"

	"github.com/rookery-chat/rookery/protocol"
)

// languageTag is the form of a tag in BCP 47. language.Parse would accept "pt_BR", and refuse subtags newer than its tables.
var languageTag = regexp.MustCompile(`^[[:alpha:]]{2,3}(-[[:alpha:]]{3}){0,3}` + // language
	`(-[[:alpha:]]{4})?(-[[:alpha:]]{2}|-\d{3})?` + // script and region
	`(-[[:alnum:]]{5,8}|-\d[[:alnum:]]{3})*` + // variants
	`(-[[:alnum:]](-[[:alnum:]]{2,8})+)*(-[xX](-[[:alnum:]]{1,8})+)?$`) // extensions and private use

func isLanguageTag(v jsonValue) bool {
	return v.Type == gjson.String && len(v.Str) <= protocol.MaxLanguageTag && languageTag.MatchString(v.Str)
}
