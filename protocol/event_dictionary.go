package protocol

// EventDictionary has the recurring parts of the most frequent events, with which nodes compress events for each other.
// Never change it: a node with another dictionary would decode other bytes, without an error.
const EventDictionary = `readReceiptUpdated{"channelId":null,"directMessageGroupId":"","lastReadMessageId":"","lastReadAt":"20` +
	`userTyping{"userId":"","isTyping":false}","isTyping":true,"sender":{"user":{"id":"` +
	`newDirectMessagenewMessage{"message":{"id":"","channelId":"","directMessageGroupId":null,"authorId":"","sentAt":"20` +
	`Z","editedAt":null,"deletedAt":null,"pendingAttachments":0,"searchText":"` +
	`","pinned":false,"pinnedAt":null,"pinnedBy":null,"deletedBy":null,"deletedByReason":null,"parentMessageId":null,"clientNonce":"` +
	`","replyCount":0,"lastReplyAt":null,"spans":[{"id":"","messageId":"","position":0,"type":"PLAINTEXT","text":"` +
	`","userId":null,"specialKind":null,"communityId":null,"aliasId":null}],"reactions":[],"attachments":[]},"sender":{"user":{"id":"` +
	`","username":"","displayName":"","avatarUrl":"","displayName":null,"avatarUrl":null,"role":"USER"},"member":{"communityId":"` +
	`","nickname":"","roleIds":["","replyToId":"`
