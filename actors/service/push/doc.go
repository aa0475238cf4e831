// Package push sends notifications to browsers by web push. A push service of the browser's vendor forwards them (RFC
// 8030). The messages are encrypted for the browser (RFC 8291) and signed with the key of the instance (RFC 8292).
//
// # Terms
//
//   - A subscription allows sending messages to one browser of a user. It has an endpoint, which is a secret URL of the
//     push service, and the keys with which messages are encrypted.
//   - A delivery sends one notification to one subscription. All alerts about a message (protocol.AlertID) share one job.
//   - VAPID (RFC 8292) is the way in which an instance identifies itself to push services: by a pair of keys and a
//     subject, which is the address of its operator.
//   - A user is active while they are using a client of this server.
//   - The app is Semaphore Chat's Android app. It subscribes like a browser, at a UnifiedPush distributor.
//
// # Concurrency
//
// Any goroutine may call the methods of Sender. Deliver and Test block for at most 5 s per message. Ring never blocks.
//
// # What it does not do
//
// It does not decide who is notified; package persistence does. It has no queue: a job calls Deliver and retries after an error.
// Calls, reports, friend requests and the pushes that clear something have no stored notification, so they are sent once.
//
// # Decisions
//
//   - Users choose the endpoints, so they could make this server send requests into the operator's network. Only https
//     is allowed, without redirects, and package outbound checks the address.
//   - An endpoint may respond slowly, on purpose or by accident. So a node sends only a few messages to one user at a
//     time, and pauses deliveries to a slow endpoint for some minutes. See limits.go.
//   - An active user gets no push. But a user who has just put their phone away still seems active. So Deliver keeps
//     checking for two minutes, and sends the notification if the user turns inactive without having read it. After
//     that it gives up: a user who was active for an hour must not then be notified of everything written in that hour.
//   - Deliver does not keep checking for thread replies. Reading a reply does not mark its notification as read, so the
//     user would be notified of replies that they have already seen.
//   - Only mentions, direct messages, calls, reminders and raids have high urgency, which wakes a sleeping phone and costs battery.
//   - Only the app gets pushes that stop a ring or clear a notification, because browsers punish a push that shows nothing.
//     The table shown_push says what a phone shows, so a read causes a push only if there is something to clear.
//   - SherClockHolmes/webpush-go does the cryptography. It is small, widely used, and accepts our HTTP client.
//   - A job has only the ids of the notification and the subscription. Deliver reads the text just before sending. So
//     it never sends a deleted message, or a message that the user may no longer read.
package push
