package email

import "github.com/rookery-chat/rookery/persistence"

// wording is the text of one kind of email. The body and the advice can contain {user}, {server}, {detail} and {time}.
type wording struct {
	subject, body  string
	button, advice string // empty: those of a security notice
}

type catalog struct {
	timeLayout                  string
	noticeButton, noticeAdvice  string
	mentions, messages, replies [2]string // singular and plural
	groupWith, post, thread     string
	unsubscribe                 string
	texts                       map[persistence.EmailKind]wording
}

var catalogs = map[string]*catalog{"en": &english, "de": &german}
