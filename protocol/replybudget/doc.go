// Package replybudget bounds the memory of the replies that a node is building or has yet to send. All protocols share one Budget.
//
// The size of a reply is known only when it is built. So the bound has two steps:
//
//  1. A read waits for a turn of its user. A user has few turns for pages, fewer after a large one, and none while much is unsent.
//  2. The built reply counts in bytes until the kernel has taken it. If it doesn't fit, the edge drops it.
//
// A client that reads its replies only ever waits. One that doesn't soon gets no more turns, and so costs no more work.
//
// # Concurrency
//
// Any goroutine may call a Budget or a Reply. Only Reply.Wait blocks. No method calls back, so callers may hold locks.
//
// # Reasons
//
//   - Pages keep their length, because many clients take a short page for the end of the history.
//   - Nobody waits for another user. A queue for the whole node would fill with the requests for one failed node, and stop the rest.
//   - Changes never wait, so users can send while their reads hang with Postgres.
//   - The last reply may exceed a limit. Otherwise a page that is larger than the limit could never be read.
//   - Visitors have bytes of their own, so that they can't take those of users. They take no turns, because one address may be a school.
package replybudget
