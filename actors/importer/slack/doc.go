// Package slack imports Slack exports. An export is the zip file that the owners of a workspace can download, or the
// unpacked folder. Other programs may have added uploaded files and avatars to it.
//
// An export has lists: JSON files such as users.json and channels.json. A conversation is a channel or a direct
// conversation. Each conversation has a folder with one day file for each day, such as general/2024-01-31.json. A
// workspace becomes a community. The export of a whole organisation has several workspaces, below teams/.
//
//   - source.go finds the lists and the folders, and decides in which order they are read.
//   - people.go and conversations.go read the lists.
//   - messages.go reads the day files, files.go finds uploaded files, and emoji.go the images of custom emoji.
//   - text.go resolves mentions, after package protocol/slack has converted Slack's markup and blocks.
//
// Slack does not put uploaded files into exports, only their URLs. The package neither opens nor shows these
// URLs, because they contain a token with which anybody can read the files.
//
// The ts of a message is its time, and identifies it within its conversation. A notice is a message that Slack itself
// has written, such as "Mia has joined". A card is what a program attaches to a message (slack.Card). A span is a
// piece of the text of a message: either a mention or ordinary text.
//
// The core is package importer, which stores the records. To pass a record on means to give it to the core with
// Output.Add. Output.LeaveOut reports to the user that something is not imported. Both take a location, which says
// where the record is in the export. archive.Text and archive.Number are a string and an integer that accept JSON
// values of any type.
//
// The package keeps the names of all users and channels in memory, but no messages.
package slack
