// Package webhook decodes what tools post to a webhook in the formats of Slack, Mattermost and GitHub. The result has
// Discord's format, so package discordapi, which serves the URLs, posts all messages in one way.
//
// Tools send null for lists, numbers for texts and fields that nobody has documented. A value of the wrong type is skipped,
// because an alert that lacks a field is better than none. For the same reason, all payloads pass loosejson.Repair.
//
// # Concurrency
//
// All functions are safe for concurrent use.
package webhook
