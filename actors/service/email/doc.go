// Package email writes the server's emails and sends them by SMTP.
//
// Package persistence decides who gets an email, and stores it with a job. The job calls Sender.Send, and is retried for as
// long as that returns an error.
//
// # Concurrency
//
// A Sender is safe for concurrent use. Each email has its own connection, and the methods block until it is closed.
//
// # Reasons
//
//   - The token of a link is generated for each attempt, so the queue never holds one.
//   - Links begin with the public URL, never with the Host of a request, which an attacker chooses.
//   - Each attempt reads the saved settings, so that no node uses an SMTP server that an owner has replaced.
//   - Subjects contain no text of users, so no one can send their own message through the server.
//   - A refused login or sender is retried despite its 5xx code, because the operator can fix it.
package email
