package apidocs

import "github.com/rookery-chat/rookery/protocol"

// retentionRule explains the fields messageRetentionDays, fileRetentionDays and logRetentionDays.
const retentionRule = "Messages and their files are deleted after messageRetentionDays, and logs after " +
	"logRetentionDays; null means never. " +
	"With fileRetentionDays the files are deleted earlier than their messages. " +
	"Of the periods of the instance, the community and the channel, the shortest applies. " +
	"A shorter period takes effect after 48 hours; until then, setting the previous one cancels it. " +
	"Pinned messages stay, and a message with replies stays as long as one of them does. "

// remarks has additional text for the descriptions of some operations, by operation name.
var remarks = map[string]string{
	protocol.InstanceUpdate.Name: retentionRule +
		"The period for logs also shortens how long data about earlier logins is kept. ",
	protocol.CommunityUpdate.Name: retentionRule + "To change a period, the caller also needs DELETE_COMMUNITY. ",
	protocol.ChannelUpdate.Name:   retentionRule + "To change a period, the caller also needs DELETE_CHANNEL. ",
	protocol.AccountErase.Name:    erasure,
	protocol.UserErase.Name: "Only for instance owners. Without a fresh login, the account goes to the trash, " +
		"and its messages stay until it is purged. " + erasure,
	protocol.UploadCreate.Name: "Begins a resumable upload under a UUID of your choice, and reserves its size in the quota. " +
		"Repeat the request to learn where to continue. An upload expires 24 hours after its last part. ",
	protocol.UploadAppend.Name: partRule,
	protocol.ImportAppend.Name: partRule,
	protocol.UploadFinish.Name: "Checks and stores the file. While file is null in the reply, repeat the request every second. ",
}

// partRule explains the operations that receive a file in parts.
const partRule = "The body is the next part of the file: 32 KiB to 4 MiB, or less at the end. " +
	"The server ignores it unless offset equals receivedBytes, so continue at receivedBytes of the reply. "

// erasure explains the two operations that erase an account.
const erasure = "Deletes the account with all its messages, their files and the replies to them. " +
	"The logins end at once. A job then deletes about 100,000 messages an hour at least, and the account at the end. " +
	"Until then administrators see deletingSince. "
