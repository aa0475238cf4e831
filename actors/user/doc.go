// Package user contains the actor of a user, which knows the user's sockets on all nodes, and so whether the user is online.
//
// The actor replies to a new socket with the topics that it joins (protocol.Connect), changes the topics of connected
// sockets when a community admits or removes the user, publishes events for the user's own devices, publishes presence,
// and closes the sockets of logins that end. It also handles the operations on the user's own data: profile, settings,
// friends, notifications, mutes, read messages.
//
// # Terms
//
//   - Presence is whether a user is online. The node of a socket sends heartbeats, which register the socket again.
//   - The appearance is what others see: presence and the chosen availability together. An invisible user appears offline,
//     and the actor tells no community that the user is online.
//   - A client is idle while the user is away from the screen, and active otherwise. Package connection decides that.
//   - After a failover a new activation knows no sockets. It is settled after 90 s (deadAfter), when all sockets have had
//     time to register.
//
// # A user goes offline
//
//  1. Ada's last connection breaks. Her page may only be reloading, so the actor waits for gracePeriod. If a
//     client connects before it ends, nothing is published. After a logout there is no grace period.
//  2. The actor reports to Ada's communities that she is offline (protocol.MemberPresence). Each replies whether that is
//     news to it, and whether so few members are online that it publishes the presence of each.
//  3. The actor publishes one event, userOffline, to these communities, to Ada's friends and to her groups.
//
// An activation that is not settled may learn that a socket has closed before any client has registered. It then waits
// until it is settled to publish the user as offline: other sockets may still register.
//
// Ten seconds after a node has started, left or died, the users who may appear online without a connection get
// protocol.NodeLost, and go offline.
//
// # Concurrency
//
// Only turns touch State. The topics of a new socket are read during a Task. If the topics change during it,
// State.topicsVersion rises, and the actor reads them again.
//
// # What it does not do
//
// It writes to no socket; the relay of each node does. Two activations of a user may overlap for a moment. This
// does no harm: last_seen only rises, and changes of the user's data lock their rows in Postgres.
//
// # Decisions
//
//   - Channels store read positions seconds later, for all their readers together. The actor keeps the recent ones, so that
//     counts include them. It stores a mark itself if more than the position may change: one without a count before it, one
//     after a mention or an unread mark, and every mark in a group. So a badge never waits for a channel's write.
//   - last_seen is written when the user goes online or offline, and every ten minutes in between. So after a crash it can
//     be ten minutes early. It only serves to estimate who is online until the actors know; see persistence/last_seen.go.
//   - Unread messages are counted when a client asks. A stored count would have to be updated with every message.
package user
