// Package admin has the commands with which an administrator manages an instance from the machine of its server: user,
// invite, cluster and doctor.
//
// Each server listens on a socket in its data directory (Serve). A command gets an access token of an owner of the
// instance there, and then calls ordinary operations of the API over the same socket:
//
//	rookery user ban mia                      rookery serve
//	connect ── POST /admin/state ───────────► token of an owner
//	call ───── PATCH /api/users/admin/ID/ban ► the same code as for browsers
//
// If no server is running, the commands user and invite start a temporary server in their own process (Host.Start) and
// call it in the same way. So a command has the same effects in both cases, and needs no rules of its own.
//
// An "owner" is an account that may do everything in the instance. The "server's user" is the Unix user that the server
// runs as.
//
// # Doctor
//
// The command doctor examines the machine and starts no server. Its checks are methods of the type examination, which
// embeds the server's Settings. The field examination.server is a client of the running server, or nil if none is
// running. A check records each finding with one of these methods:
//
//	ok(subject, format, args...)
//	note(subject, remedy, format, args...)     a problem, unless the operator intends it
//	problem(subject, remedy, format, args...)  makes doctor exit with code 1
//
// A server runs the same checks for its owners (Doctor), through its own socket. So a finding must contain no secret, and a
// new subject needs a name in the web client's text/*/doctor.ts.
//
// # Reasons
//
//   - Only the server's user can open the socket. That user can read the keys that sign all tokens anyway, so the socket
//     grants no new rights.
//   - The token marks its holder as an operator (protocol.Caller.Operator). Only such a token may reset the password of
//     the owner that it belongs to. So an owner who has forgotten their password can reset it with a command, but
//     somebody who has stolen the owner's login cannot.
//   - Commands do not use the port for clients: a proxy, TLS or a firewall may be in front of it.
//   - A password is never an argument, because other users of a machine can see arguments.
//
// # Concurrency
//
// Serve calls the API from many goroutines, and a Doctor is safe for concurrent use.
// Everything else runs on the goroutine of the command.
package admin
