// Package discordapi serves the REST routes of Discord's bot API, and the links to pictures and attachments.
//
// Each file has one family of routes, and registers its rows in the table of route.go. A handler resolves the IDs of the
// path, runs our operations as the bot, and translates their replies with package translate. It checks no permission
// itself. Package httpapi does the routing, the access log and the transfer of files, through Exchange.
//
// The URLs of webhooks are served here too, in all formats, which package webhook decodes. A webhook runs operations as a
// caller of its own. Only its token, its deliveries and the refusals of bots are read or written without an operation.
//
// # Concurrency
//
// Each request runs on its own goroutine. The table of routes changes only while the package is initialized.
//
// # Reasons
//
//   - The content type is exactly application/json, and a 204 has none. Several libraries fail otherwise.
//   - Our operations refuse with "forbidden" whether a thing is missing, hidden or protected, but bots branch on Discord's
//     codes. So after a refusal, error.go asks whether the bot can see the channel or guild at all.
//   - A bot has a limit for all of its requests, and one for each route and channel or guild. Libraries queue their
//     requests by the second, which the headers describe.
package discordapi
