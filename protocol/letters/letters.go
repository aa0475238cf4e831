// Package letters has the table of letters that count as equal although Unicode doesn't connect them. Search, AutoMod
// and the web client all read letters.json, which has two parts:
//
//   - plain has what people type if their keyboard lacks a letter. Don't change it: stored names are folded with it.
//   - variants has letters that writers exchange. Each letter of a key equals the one at the same place in the value.
//     After a change, raise fulltext.Version.
//
// # Concurrency
//
// Everything is safe for concurrent use.
package letters

import (
	_ "embed" // for the table
	"encoding/json"
	"slices"
	"unicode/utf8"
)

// Tatweel stretches an Arabic word without changing it.
const Tatweel = '\u0640'

// MaxSpellings is the greatest length of a result of Spellings.
const MaxSpellings = 4

//go:embed letters.json
var file []byte

var plain, usual, variants = load()

func load() (plainOf map[rune]string, usualOf map[rune]rune, variantsOf map[rune][]rune) {
	var table struct {
		Plain    map[string]string `json:"plain"`
		Variants map[string]string `json:"variants"`
	}
	if err := json.Unmarshal(file, &table); err != nil {
		panic(err)
	}
	plainOf, usualOf, variantsOf = map[rune]string{}, map[rune]rune{}, map[rune][]rune{}
	for letter, typed := range table.Plain {
		r, _ := utf8.DecodeRuneInString(letter)
		plainOf[r] = typed
	}
	for from, to := range table.Variants {
		targets := []rune(to)
		for i, r := range []rune(from) {
			usualOf[r] = targets[i]
			variantsOf[targets[i]] = append(variantsOf[targets[i]], r)
		}
	}
	return plainOf, usualOf, variantsOf
}

// Plain returns what people type for a small letter such as ł or æ, and "" for all others.
func Plain(r rune) string { return plain[r] }

// Usual returns the letter that stands for all variants of r, such as hiragana for katakana. Most letters stand for themselves.
func Usual(r rune) rune {
	if to, ok := usual[r]; ok {
		return to
	}
	return r
}

// Spellings returns r and its variants, in ascending order.
func Spellings(r rune) []rune {
	list := append([]rune{Usual(r)}, variants[Usual(r)]...)
	slices.Sort(list)
	return list
}
