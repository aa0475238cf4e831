// Package markdown parses the text of messages. Everything that the server derives from a text comes from its tree:
// which mentions count, the line in a push notification, and what importers convert. The web client has the same parser
// in httpapi/web/client/grammar. Both are tested against testdata/cases.json, so change them together.
//
// The dialect is Discord's, plus tables, --- for a rule, and ~~~ as a fence. Unlike on Discord, a character stays where
// it is evidently not markup: 2*3*4, (*^▽^*), a || b || c, C:\Users\anna\.ssh, and the numbers of a list.
//
// Parse works in three steps:
//
//  1. code.go replaces code by atoms. Mentions are atoms from the start. No later rule looks into an atom.
//  2. block.go divides the lines into blocks, with a table of rules.
//  3. inline.go reads the text of each block, with a table of rules. mark.go pairs marks such as **, face.go keeps
//     kaomoji, and address.go finds the end of a link.
//
// A new kind of markup is a Type and a row in one of the tables.
//
// Current clients of Semaphore Chat use flags instead of marks. ParseLiteral makes a tree from their spans, and Runs turns
// a tree into spans for them.
//
// emoji.txt lists each emoji with its names. They are the shortcodes of GitHub, Slack and JoyPixels (which Discord uses)
// from the package emojibase-data 17.0 (MIT license). The web client loads the same file.
//
// # Concurrency
//
// All functions are safe for concurrent use.
//
// # Decisions
//
//   - Parsing takes linear time, because anyone can send a message. A rule that searches ahead must either consume
//     what it has read, or not repeat the search. Quotes and lists nest six deep, and no format nests in itself.
//   - The parser doesn't know names. To find the mentions in a text, make each candidate a span, and ask Mentions.
//   - The package imports nothing of this module, so that every layer can use it.
package markdown
