// Package preview fetches link previews. A conversation requests them once a message is stored. The Service fetches each
// link, stores its image as a file of the message, and offers the result to the conversation. Only the conversation decides
// whether the message still wants it, so a late result never undoes an edit, a removal or a deletion.
// Pictures that a bot or webhook names by URL in its embeds take the same path. So do the avatars of webhooks' messages,
// but all messages of a community share one file for a URL.
//
// # Concurrency
//
// Service.Request never blocks, and any goroutine may call it. A fixed number of workers fetch the links.
//
// # Decisions
//
//   - The queue is in memory. A preview isn't worth a row in Postgres or a retry, so a node that stops or is overloaded
//     drops it. Editing the message requests it again.
//   - Each message has its own copy of an image, so the file has the readers and the lifetime of one message. It counts
//     for nobody's quota; a daily budget per author limits the storage instead.
//   - The HTML of an oEmbed answer is never shown, because readers would then contact the other site.
package preview
