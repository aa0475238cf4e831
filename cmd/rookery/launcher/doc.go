// Package launcher runs a bot that was written for Discord, and leads its connections to a Rookery server.
//
// A relay on loopback answers for Discord's hosts with a certificate that only the bot's process trusts. The environment
// leads there: HTTPS_PROXY for Go, and a script that is loaded first for Node.js and Python, whose libraries ignore it.
//
// # Concurrency
//
// Run takes over the signals of the process, and reaps all its children. Each connection has its own goroutine.
//
// # Reasons
//
//   - NO_PROXY can't say "all hosts but these", so a bridge in Go also sends its connections to other services to the
//     proxy. They are tunneled unread, and only with a password that no other process has.
//   - The server names its public HTTPS host for voice and files, because bots pass these addresses to programs outside the
//     launcher. So the relay answers for that host too, and sends only these two kinds of request to --server.
//   - The certificate is no authority, so it can't vouch for another host. Its key never leaves memory.
//   - All users can read the launcher's files, because a bot may change its user, and Python silently skips a module that
//     it can't read. So the files hold no secret.
//   - The bot stays in the launcher's process group, so that the terminal, job control and pipelines work as without it.
package launcher
