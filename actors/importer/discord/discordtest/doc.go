// Package discordtest is a fake Discord on loopback, written from Discord's documentation. It shares no type with
// protocol/discord, so that a misreading there doesn't cancel out.
//
// # Concurrency
//
// A Server answers one request at a time. Once it runs, change its Guild only within Edit.
package discordtest
