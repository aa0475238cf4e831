// Package community contains the actor of a community. It owns everything about its community except messages: channels
// and their order, roles, overrides, members, nicknames, private channels, bans, timeouts, emoji, and who is online.
//
// It handles the operations of clients on all of these. Channel actors ask it what a user may do in a channel
// (protocol.AskAccess), and user actors report that their user went online or offline (protocol.MemberPresence).
//
// # Terms
//
//   - rights: the actions that a user's roles allow, as a bit set (protocol.ActionSet).
//   - access: what a user may do in a channel. rules.ChannelActions decides it; permission.go gives it the facts.
//   - sight: whether a channel is in a member's list, and whether the member's sockets are in its topic (sight.go).
//   - hidden: a channel that is private, or whose overrides deny it to everyone. Only a request that says so opens it.
//   - restricted: a channel that is private, or that an override hides from anyone. Its events don't go to all members.
//   - default roles: Community Admin, Moderator and Member, which every new community has. All others are custom roles.
//   - trash: what staff have removed, while it can be restored. Only Postgres has it.
//   - rank: the height of a member's highest role. Members may act only on lower roles and ranks; see rules.RoleOrder.
//
// # A member loses a right
//
// A moderator kicks Ada, who is reading the channel general:
//
//  1. A transaction deletes her membership.
//  2. The state changes, the event userKicked is published, and Ada's sockets leave the topics of the community.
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
//   - A synced channel has a copy of its category's overrides, so neither the rule nor SQL needs to know categories.
//   - Nobody may grant or revoke actions that they do not have. Otherwise UPDATE_MEMBER could obtain every other action.
//   - Nobody may hide a channel from a higher rank, or open one for themselves, except the top role (sight_check.go).
//   - The client's node generates the id of each new object. If the id exists already, the request is a retry.
//   - A new activation does not know which channels cached rights and assumes that all did.
package community
