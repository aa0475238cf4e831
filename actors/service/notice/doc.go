// Package notice creates the notifications of messages that may concern a crowd, withdraws those that users may no longer read, and
// informs the users' devices of both. Conversations notify a few users by themselves: see persistence.NotifyRow.
//
// Bob mentions a role in a channel:
//
//  1. The channel stores the message. In the same transaction it stores a persistence.NoticeRow.
//  2. The channel calls Wake on its node's Service, and a worker takes the row.
//  3. One transaction creates the notifications, an event for the devices, and the jobs for web push.
//  4. A goroutine called the sender passes the event to the relays of the users' nodes, the actors that serve their sockets.
//
// For a message to many users, a worker creates at most 1,000 notifications in one step. The row stores which users are
// done, and workers handle other messages between the steps. If it mentions more than that, absent members get their
// notifications only when they return; see persistence/broadcast.go.
//
// When users may have lost the permission to read, or an edit may have removed a mention, Postgres stores a review: a
// request to recheck notifications. When no message is waiting, workers handle the reviews and withdraw notifications.
//
// # Concurrency
//
// A Service has two workers and one sender, each with one transaction at a time. Any goroutine may call its methods.
// Workers skip rows that others have locked. Only one sender in the cluster is active.
//
// To keep events in order, the sender waits up to one second for those nodes to confirm a batch before it sends the next.
//
// # What it does not do
//
// It does not decide who is notified: rules.Notification does, from facts that package persistence reads. Package push sends the
// web push messages.
//
// # Decisions
//
//   - A NoticeRow is used instead of a job of package jobs, because it takes only 40 bytes. It is stored in the same
//     transaction as the message, so a crash cannot lose one without the other.
//   - The SQL looks up permissions user by user. Otherwise Postgres would read all members of the community in each step.
//   - Events are rows in Postgres, so they survive a node failure. The next sender then repeats the last events, and
//     relays drop the duplicates. A client that connects in between may count a notification twice.
//   - Database triggers store the reviews, because there are many ways to lose the permission to read. For changes of roles
//     and overrides, the community names those who lose it (persistence.LostSight).
//   - The type USER_MENTION is also used for @here, @channel, roles and groups, as existing clients expect.
//   - Deleting a message waits for the worker that has locked its NoticeRow, so no notification appears after the deletion.
//   - A user may read a message, or lose access to it, while the notification is being created. They then get both
//     events, "added" and "withdrawn", so their counters end up correct.
package notice
