// Package automod decides whether a message or a name breaks a community's AutoMod rules. It only matches: channels
// block, and the community alerts and times out.
//
// A check has three steps:
//
//  1. content.go collects the texts that readers see, without their Markdown.
//  2. reading.go normalizes each text. A text with accents or look-alike letters has several readings.
//  3. The rules search the readings: word.go for words, pattern.go for regular expressions, link.go for addresses.
//
// Rules on volume need what an author has sent to other channels. So the channel describes a message (fingerprint.go), and
// the community counts its copies (repeat.go) and charges its author's allowance (allowance.go).
//
// # Concurrency
//
// A Filter never changes, so all channels of a node share it. Only Repeats and Allowances aren't safe for concurrent use.
//
// # Decisions
//
//   - A check runs in the channel's turn. Plain ASCII text takes no allocation, and one pass per rule finds the blocked
//     words, the allowed words, and the literals without which a pattern can't match.
//   - Package regexp/syntax compiles patterns, but our own loop runs them. Package regexp can't be stopped after a number
//     of steps, needs quadratic time to list all matches, and knows only ASCII words at \b.
//   - Look-alike letters are replaced word by word. Unicode's skeletons replace them everywhere, and so find English
//     words in Russian text.
//   - Only the very same text or link is a copy. Any guess at similar ones hits honest members, and spammers get around it.
package automod
