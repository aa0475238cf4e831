// Package rules holds the rules of the domain that need only their arguments: what a member may do in a channel, overrides, default
// roles and their permissions, who may moderate whom, who may edit or delete a message, slow mode, timeouts, and which
// messages and invites are valid.
//
// An action is a permission, such as KICK_USER. A role gives permissions in one community or in the instance (the whole
// server). An instance owner has all permissions. The server creates default roles, users create custom ones.
//
// A message consists of spans: pieces of text, and mentions. In slow mode, a user must wait between two messages. A
// timeout forbids a member to write for some time. protocol.NewID[protocol.AnyID]() returns a new UUID. Its caller converts
// it to the type of the id, such as protocol.RoleID.
//
// Besides spans and files, a message can have parts, such as a poll or embeds. Search, AutoMod, forwards and the titles
// of posts all learn about them from partsOf in message_part.go.
//
// The functions read neither a clock nor stored data, so tests need no set-up. All functions are safe for concurrent
// use. Functions named Check… return an error for the caller of the operation, or nil.
package rules
