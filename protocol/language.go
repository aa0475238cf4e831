package protocol

// DefaultLanguage applies to accounts and communities that have no language.
const DefaultLanguage = "en"

// MaxLanguageTag is the length of the longest language tag, in bytes.
const MaxLanguageTag = 35

// SetLanguage chooses the language of the caller's emails and push notifications.
type SetLanguage struct {
	Language    string `json:"language" rule:"language"`         // a BCP 47 tag, such as "pt-BR"
	OnlyIfUnset bool   `json:"onlyIfUnset" rule:"optional,bool"` // for a device's default, which must not replace a choice
}

// AccountLanguage is the answer to SetLanguage.
type AccountLanguage struct {
	Language string `json:"language"`
}

// LanguageSet sets the language of the caller's emails and push notifications. The server stores the tag as it is given, so that a
// translation applies as soon as a release has it.
var LanguageSet = Define[SetLanguage, AccountLanguage](Operation{
	Name: "language.set", Method: "PUT", Path: "/api/account/language", Home: KindEdge, PeopleOnly: true,
})
