// Package translate converts between our values and Discord's objects. It decides nothing: it reads through operations
// that run as the bot, except for the ID table, public profiles, and the names and IDs of things that the bot refers to.
//
// A Translator belongs to a node. A View translates for one caller, during one request or event. A Feed
// translates the events of one gateway session: feed_rule.go says what each of ours becomes.
//
// # Concurrency
//
// A Translator is safe for concurrent use, and starts no goroutine. Its methods wait for Postgres and for actors, so
// neither an actor nor a relay shard may call them. A View or a Feed belongs to one goroutine.
//
// # Reasons
//
//   - REST reads everything but IDs anew, because a node without a gateway session gets no events that could invalidate
//     a cache. So a bot always sees its own changes.
//   - Events use caches of profiles, members and names, because each message needs its author. The events themselves
//     invalidate these, and entries expire after a minute in case one is lost.
//   - The structure of a community has no cache: its actor has it in memory, and shows each bot other channels.
package translate
