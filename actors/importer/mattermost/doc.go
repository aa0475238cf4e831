// Package mattermost imports bulk exports of Mattermost: the zip file that "mmctl export create" writes, the unpacked
// folder, or only the JSONL file in it. Tools that migrate other chat servers to Mattermost write the same format.
//
// The JSONL file has one object in each line: first teams, channels and users, then messages, each with its replies. A
// team becomes a community. There are no ids: everything refers to names, and a message is identified by its channel,
// its author and its time.
//
//   - source.go finds the file and opens attachments, and survey.go collects the names of users and channels before
//     the import begins (Source.known).
//   - lines.go decodes the lines. people.go, emoji.go and posts.go convert them, and text.go finds mentions in texts.
//   - keys.go makes keys of names. twins.go tells posts with the same key apart, and twins_earlier.go finds them among
//     the messages of an earlier import. renames.go recognizes users, channels and teams that were renamed since then,
//     by the posts that samples.go collects.
//
// A post is a message. A notice is a post that Mattermost itself has written, such as "mia has joined". A card is what
// a program attaches to a post (slack.Card). A span is a piece of the text of a message: either a mention or
// ordinary text.
//
// The core is package importer, which stores the records. To pass a record on means to give it to the core with
// Output.Add. Output.LeaveOut reports to the user that something is not imported. Both take a location, which says
// where the record is in the export. archive.Text and archive.Number are a string and an integer that accept JSON
// values of any type.
//
// This package keeps the names of all users and channels in memory, but no messages. Open briefly needs 8 bytes for
// each message.
package mattermost
