// Package access translates the permissions of a Discord server, so that nobody can read or do more here than there.
//
// Both apply overrides in the same order. But one action here may need several of Discord's bits, such as View Channel
// and Read Message History, and Discord decides each bit by itself. So an override denies an action if it denies any of
// its bits. It allows the action only if all of them are certain, whatever other roles a member has.
//
// # Concurrency
//
// A Guild doesn't change after New.
package access
