// Package markup has what messages of Slack and Mattermost have in common: names of emoji, code in texts, and the cards
// that programs attach to messages. Package discord uses some of it, such as SpanWriter.
//
// emoji.txt lists the names with their characters, one pair a line, in the order of the names. The names come from
// the package emoji-datasource 16.0 (MIT licence), which Slack and Mattermost use too. The file has _ in place of -.
//
// # Concurrency
//
// All functions are safe for concurrent use. A SpanWriter is not.
package markup
