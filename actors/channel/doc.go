// Package channel contains the actor that owns the messages of one channel of a community. Package conversation
// handles the messages. This package decides who may do what, and passes requests about calls to the voice room:
// the actor that knows who is in the channel's call.
//
// # Permissions
//
// Only the community's actor knows the members and their roles. When a user first sends a request, authorize asks the
// community what the user may do here, and the channel caches the answer (protocol.Access). When permissions change,
// the community sends AccessChanged. The change takes effect as soon as the channel has acknowledged this message.
//
// Package rules decides what that answer is.
//
// # Reasons
//
//   - The community's answers carry a version. If an AccessChanged with a higher version came first, the channel asks again.
//   - A cached answer that refuses a user expires after ten seconds. A community that was loaded again does not know
//     which channels have cached such an answer, and cannot notify them when the user joins.
//   - A clip is a video that a user has cut from their recording (replay) of a call. Package service posts it on the
//     user's behalf, so its requests name the user. Clients show the errors, so these say exactly why posting is refused.
package channel
