// Package slack converts Slack's formats to Rookery's: its markup (markdown.go), its blocks (blocks.go), the cards that it
// calls attachments (card.go) and the names of emoji. Mattermost has the same cards and names. Imports and webhooks use it.
//
// A text is converted in two steps. ToMarkdown and Converter write tagged Markdown: Markdown in which, as in Slack's markup,
// mentions are tags such as <@U123>, and &, < and > are escaped. The caller then resolves the mentions that Pieces finds.
//
// emoji.txt lists the names with their characters, one pair a line, in the order of the names. The names come from
// the package emoji-datasource 16.0 (MIT license), which Slack and Mattermost use too. The file has _ in place of -.
//
// # Concurrency
//
// All functions are safe for concurrent use. A Converter is not.
package slack
