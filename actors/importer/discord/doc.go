// Package discord imports what DiscordChatExporter has written as JSON: a folder with a file for each channel, thread
// and direct conversation, and maybe the pictures and attachments, or a zip file of this folder.
//
// The files api_*.go read a Guild or a template from Discord's API instead. They give each message the exporter's form,
// so that both ways lead to the same records. The differences below are about exports.
//
// # Words
//
//   - The exporter is DiscordChatExporter. An export is one of its JSON files, but the type Export is the whole folder.
//   - A guild is a server of Discord. It becomes a community.
//   - A place is a channel, thread or direct conversation, with all its exports.
//   - A notice is a message that Discord itself has written, such as "Started a thread".
//   - The extra of a message is what it has besides text, reactions and files: embeds, stickers, the name of a webhook.
//   - The core is package importer. To pass on a record means to call its Output.Add.
//
// # Differences between Discord and this server
//
//   - A large channel is divided into several exports, and people export the same channel again. Export.Parts has one
//     part for all exports with the same channel id, whatever their names are. The newest copy of a message is used.
//   - Threads and posts of forums have exports of their own. They become threads of the channel to which they belong
//     (thread.go). A private thread becomes a private channel, because more people can read its parent channel.
//   - An export does not say who can read a channel. So channels become private, unless Options.Public is set. Their
//     members are the users who wrote or reacted there, and the owners of the instance. This is the safe choice: a public
//     channel could expose the discussions of moderators, and an owner can make a private channel public at any time.
//   - No export has a list of members: everybody who wrote, reacted or was mentioned becomes a member. Likewise, only
//     the roles of these members are known, without their permissions.
//   - A forum has no export of its own. So a channel of which only threads were exported counts as a forum.
//   - No export has a list of custom emoji, or says to which guild one belongs. A community gets those that are used in it.
//   - Ids are unique among all guilds. So all exports have the same origin, and somebody who is in two guilds gets one
//     account.
//
// An export may come from anybody and be damaged anywhere. split.go divides it into messages without decoding them, so
// that a damaged message does not affect the others, and only one message is in memory at a time. Package archive
// refuses decompression bombs, and paths that lead out of the folder.
//
// Only one goroutine may use an Export. It must read the parts in their order, as the core does.
package discord
