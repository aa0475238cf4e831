// Package markup has what the imports of Discord, Slack and Mattermost share to convert messages, such as SpanWriter.
// Package protocol/slack has the formats that Slack and Mattermost have in common.
//
// # Concurrency
//
// All functions are safe for concurrent use. A SpanWriter is not.
package markup
