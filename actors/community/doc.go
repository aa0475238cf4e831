// Package community contains the actor of a community. It owns everything about its community except messages: channels
// and their order, roles, members, private channels, bans, timeouts, and which members are online.
//
// It handles the operations of clients on all of these. Channel actors ask it what a user may do in a channel
// (protocol.AskAccess), and user actors report that their user went online or offline (protocol.MemberPresence).
//
// # Terms
//
//   - instance owner: a user who administers the whole server, and may do everything in every community (Caller.Owner).
//   - rights: the actions that a user's roles allow, as a bit set (protocol.ActionSet).
//   - access: what a user may do in a channel. rules.ChannelActions decides it; permission.go gives it the facts.
//   - default roles: Community Admin, Moderator and Member, which every new community has. All others are custom roles.
//   - rank: default roles give their members a rank. Moderators may act only on lower ranks.
//   - placeholder: a member without a login, whom an import created as the author of messages. A person can claim it.
//   - roster: all members with their roles (State.roster). Members with the same roles share one role set in memory.
//   - alias group: a named group of members that messages can mention.
//   - room: the sockets that get the events of one community, channel, alias group or user. A protocol.Topic names it.
//   - relay: the actor of each node that moves its sockets between rooms and sends them events.
//   - timeout: a period in which a moderator has forbidden a member to write.
//   - activation: one run of the actor, from loading until it stops. Each has a greater epoch than the previous one.
//
// # Handlers
//
// A handler runs in a turn: the actor handles one message at a time, and only turns touch the state. State.authorize
// first checks that the caller's roles allow the operation. The handler returns a turn.Outcome, which package turn
// executes in this order: MoveSockets moves sockets between rooms, Events are published, RemoveSockets removes
// sockets from rooms, and the caller gets Reply (nil: success). If the handler also returns an error, the caller gets
// the error, and only the Timers of the Outcome start.
//
//   - turn.Await and turn.AwaitResult take two functions. The first runs a transaction while the actor handles other
//     messages. If it succeeds, the second changes the state in a new turn, which has no Caller. AwaitResult passes it the
//     result of the first. Changes run one after the other, so what a handler has checked remains true.
//   - Asks are requests to other actors, sent after the events. OnAnswers gets the answers. Messages get no answer.
//   - Timers send a message to the actor itself, which has a handler for it.
//   - Turn.Owner identifies the activation. Postgres refuses changes by an earlier activation.
//
// The client's node generates the id of each new object. If the id exists already, the request is a retry.
//
// # A member loses a right
//
// A moderator kicks Ada, who is reading the channel general:
//
//  1. A transaction deletes her membership.
//  2. The state changes, the event userKicked is published, and Ada's sockets leave the rooms of the community.
//  3. Channels cache what a user may do in them. invalidateAccess asks them to drop Ada's rights.
//  4. The moderator gets the answer when all channels have acknowledged, or errUnacknowledged after 15 s.
//
// Until all channels have acknowledged, redeliver invalidates all cached rights every 20 s. If the node dies after
// step 1, a row in Postgres makes the next activation do this.
//
// # Decisions
//
//   - The community does not read lists of members, bans or alias groups. It authorizes the request with a reply such
//     as protocol.MembersGrant, and package service reads the list from Postgres.
//   - All members are in memory: 100,000 take a few megabytes, because there are few combinations of roles.
//   - Nobody may grant or revoke actions that they do not have. Otherwise UPDATE_MEMBER could obtain every other action.
//   - A new activation does not know which channels cached rights and assumes that all did.
package community
