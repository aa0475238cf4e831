// Package voiceroom contains the actor of a voice room: the call of a channel or of a direct
// message group. It knows who is in the call, informs clients, and removes or mutes users.
//
// # Terms
//
//   - A participant is a user's connection to the media server. Its identity is the user's id; its SID identifies the connection.
//   - A hint (protocol.VoiceHint) says that a user might have joined or left, or that rights changed.
//   - A report (protocol.VoiceReport) is an event of the media server: a participant joined or left.
//   - A claim says that a user is in the call although the media server does not confirm it.
//   - A ticket is a random id in the token with which a client joins. It belongs to a user, a room and a login.
//   - A deafened user has turned off the sound of the call.
//   - A room's place is its channel or its group. An outage is a period in which the media server does not answer.
//
// # Who is in a call
//
// The media server is the authority. The actor asks it for the participants of the room, compares them with the users that it
// last published, and publishes the difference as events. This is called reconciliation (reconcile.go). It happens when
// the actor starts, every 15 s while somebody is in the call, and after hints and reports.
//
// A wrong, repeated or lost hint or report does no harm, because it only causes a reconciliation. There is one
// exception: while the media server does not answer or has no participants, a user who joined according to a hint
// or report is shown for 90 s (claim.go). That user might be on a media server that Rookery cannot reach.
//
// The media server reports no mutes. So a hint from a user who is in the call starts a check of the tracks (track.go), which
// needs no query. In a group, each reconciliation also updates the message about the call (call_message.go).
//
// # Delays before a user is shown as left
//
//   - 1 s if the media server does not list the user: a new connection may be replacing the old one.
//   - 10 s after an outage of the media server, so that its participants can reconnect (Config.ReconnectTime).
//   - 20 s if the media server does not answer at all (Config.OutageTolerance).
//   - None if the user's client said that the user left. If the media server still lists the connection after 5 s,
//     another browser tab uses it, and the user is shown again (Config.LeaveTime). This works once per connection.
//
// # Rights
//
// A token for the media server is valid for hours. So every reconciliation checks the rights and tickets of all
// participants, and removes participants who lost access. When a login ends, its tickets become invalid.
//
// Each reconciliation also reads timeouts, mutes, deafened members, raised hands and invitations to speak, and has the
// media server refuse what protocol.VoiceGrant.Refused says. Mutes that end with the call (SetVoiceMuted) exist only
// in calls that began under an earlier release.
//
// The user limit counts seats (seat.go). A seat is held for Config.SeatTime for a user who connects, is moved here, or
// has lost the connection. A token alone holds none.
//
// # Concurrency
//
// Tasks work on a copy of the state. Only one reconciliation runs at a time. enforceNow may check permissions beside it.
//
// # Decisions
//
//   - The last published users are in Postgres. So an actor that starts again publishes who left in between, and a user
//     who joins a call can be removed from another one.
//   - After the failure of a node, there might be no message that restarts its rooms. So every node lists the rooms in Postgres
//     every 10 s, and starts the actors that now belong on this node.
package voiceroom
