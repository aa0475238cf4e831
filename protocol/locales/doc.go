// Package locales has the texts that the server writes for users, in each language.
//
// A language is a folder that is named after its BCP 47 tag. This package embeds its server/*.json, which are i18next v4
// files. It also embeds client/*.json, which package web serves to browsers.
//
// Each English text is a method in texts.go, which `make texts` writes. "call.title" in push.json becomes
//
//	locales.Match(tag).Push().CallTitle(name)
//
// with the placeholders as arguments, in alphabetical order. Name a variable or field that holds a file's texts "words" or
// "Words": that is how TestTextsAreUsed finds their uses. All results are plain text, which HTML must escape.
//
// # Concurrency
//
// Languages never change, so any goroutine may use them.
//
// # Reasons
//
//   - Packages that most others import, such as protocol and rules, don't import this one. Otherwise each change to a
//     translation would recompile the whole server.
//   - Dates are patterns in format.json, because golang.org/x/text has no date formats, and go-playground/locales needs an
//     import for each language.
//   - Messages of API errors are English. Clients translate them by their reason.
package locales
