// Package rookeryws encodes and decodes the native websocket protocol, version 1. This comment is the manual of the
// protocol for people who write clients. Tests compare it with the code.
//
// C marks a frame from the client, S a frame from the server.
//
// A login begins when the user enters a password, and may last for months. A session is the series
// of events that one client receives. It begins with hello and survives short disconnects.
//
// # Connecting
//
// Connect to GET /ws with the subprotocol rookery.v1.json, or with none. Every frame is
// a text frame with one JSON object in UTF-8, and has at most 524288 bytes towards the server.
//
// The first frame must be hello, and the server must receive it within 10 seconds. Its
// token is the accessToken of POST /api/auth/login:
//
//	C {"op":"hello","d":{"token":"..","mode":"all","client":{"name":"x","version":"1"}}}
//	S {"ev":"ready","d":{"session":"s_..","user":{},"communities":[{"id":"..","name":"..","unread":3,"mentions":1}],
//	   "dms":[{"id":"..","unread":3,"mentions":1}],"resumeMs":120000,"heartbeatMs":30000,
//	   "limits":{"frameBytes":524288,"frames":120,"frameWindowMs":10000},"serverTime":".."}}
//
// "limits" contains the size of the largest frame, and how many frames the client may send within frameWindowMs.
//
// The socket stays open until the login ends, even if the token expires before that. To get a new token, call
// session.refresh here, or POST /api/auth/refresh with the cookie refresh_token of the login.
//
// The server sends a websocket ping at least every heartbeatMs. A client can test the connection, too:
//
//	C {"op":"ping"}
//	S {"ev":"pong"}
//
// The server refuses some connections at the upgrade. A browser's Origin must be one that CORS allows. An IP address
// that connects too often, or has failed to log in too often, gets status 429 with Retry-After.
//
// # Options of hello
//
// "unread" and "mentions" in ready are the results of the operation receipt.counts, summed per community.
// The server counts at most 100 messages per channel or group. It counts after the session has begun to receive events.
// So a message that is sent at this moment may be in the count and also arrive as an event.
//
// "figures":false omits both counts from ready, which is faster. A client can call start.get
// instead. It returns the counts of each channel, and everything else for a first screen.
//
// "reactions":"counts" shortens reactions in replies and events. userIds has only the first ten users, and "count" is
// the total number of users. In replies, "me":true means that the user has reacted. In events, userId names the user
// who added or removed a reaction. GET /api/messages/{id} returns all users.
//
// # Requests
//
// A request names an operation (op) and has its fields in d. The reply has the id of the request, and either ok or err:
//
//	C {"id":7,"op":"message.send","d":{"channelId":"..","spans":[{"type":"PLAINTEXT","text":"hi"}],"attachments":[],"nonce":"c-1"}}
//	S {"id":7,"ok":{"id":"..","seq":42,"sentAt":".."}}
//	S {"id":7,"err":{"code":"slow_mode","status":403,"message":"..","errorCode":"SLOWMODE","retryAfterMs":1800,
//	   "fields":{"spans":[".."]}}}
//
// The server lists the operations at /api-docs. d contains the path, query and body fields of the REST route, and ok is
// the body of its answer. err.status, err.errorCode and err.details are those that REST returns for the same error. To
// recognize an error, use errorCode and not the message. Some errors have details, which repeat the facts of the message as
// data. If the field that names the channel or community is missing or wrong, the error is "forbidden".
//
// The client chooses the id, from 1 to 2^53-1. A request without an id gets no reply.
//
// Order: replies may arrive in any order, and often after the events that the request
// caused. The server executes requests about one channel in the order in which they were
// sent. If a request arrives before ready was sent, its reply follows ready.
//
// Unanswered requests can change their order if the channel restarts or moves to another node, as during an upgrade.
// To keep the order even then, a client waits for each reply before it sends the next request.
//
// Retries: a client can send a message again if the connection broke before the reply. With the same nonce, the server
// returns the first message and stores no second one. This works for ten minutes.
//
// # Differences from REST
//
// These operations transfer files and are available over HTTP only: file.upload, file.get,
// file.thumbnail, replay.playlist, replay.segment, replay.stream, account.export and import.part.
// file.signedUrl returns a link that needs no Authorization header.
//
// These operations differ from REST:
//
//	message.send, dm.send, thread.reply
//	                            ok is {"id","seq","sentAt"}; the message itself arrives as an event
//	dm.send                     exists only here; it sends a direct message
//	presence.bulk               includes the user, who is online because this socket is open
//	session.login, session.refresh, account.password
//	                            there are no cookies: refresh tokens are in the body of request and
//	                            reply, as for desktop clients. The socket keeps its user and login.
//	                            account.password ends all logins: after the reply, which contains the
//	                            tokens of a new login, the socket closes with 4003
//	session.logout, account.delete, account.erase
//	                            the socket may close with 4004 before the reply
//	session.list, session.revokeOthers
//	                            the current login is the one whose token was in the hello
//	account.resetLink           url is a path: add the address of the server
//	voice.token, voice.tokenGroup, voice.info
//	                            url is absent when calls go through this server
//	voice.pulse                 does the same as voice.refresh; ok is {"success":true,"channelId"}
//
// Operations with their own rate limits (login, registration, passwords) share these limits with REST.
//
// # Operations of the session
//
// These operations exist only in this protocol:
//
//	hello            opens the session; the first frame
//	ping             returns pong
//	ack              {"op":"ack","n":4712}: the client has processed all events up to number 4712. In
//	                 mode "focused" send it every 100 events or 10 seconds: the server then frees
//	                 memory. In mode "all" it has no effect. It has no reply
//	focus            {"channels":["<id>"],"community":"<id>"}: what the client shows, at most 20 channels
//	typing.start     {"channelId":"<id>"} or {"directMessageGroupId":"<id>"}
//	typing.stop      the same fields
//	presence.online  {"idle":true}: the user is away from the screen, and notifications are also sent
//	                 as push messages; false: the user is back. The user is online in both cases
//	member.window    {"communityId":"<id>","after":"","count":50}: see Windows
//
// # Events
//
// An event has a name (ev) and content (d):
//
//	S {"n":4712,"ev":"newMessage","ch":"channel:<id>","ep":3,"seq":42,"rev":17,"d":{"message":{}}}
//	S {"n":4713,"ev":"reactionAdded","ch":"channel:<id>","ep":3,"rev":18,"d":{}}
//
// The other fields help a client to notice missing events:
//
//   - n is the number of the event in this session. It starts at 1 and has no gaps.
//   - ch is the stream: a channel or a direct message group.
//   - ep is the epoch. One server process owns each stream, and ep grows with each new owner.
//   - seq counts the messages and thread replies of the stream.
//   - rev counts the changes of messages within an epoch: edits, deletions, reactions, pins and threads. A new message
//     carries the rev of the stream's latest change, or none if there was no change.
//
// Typing indicators and read receipts have neither ep, seq nor rev. The server publishes userTyping for at most five
// users of a stream at a time. An indicator expires after 8 seconds, so repeat typing.start while the user types.
//
// Example: the client has seq 42 and receives seq 45. It fetches the messages in between with message.list:
// "continuationToken" is 42 and "direction" is "newer". Each page has the newest message first. A client does the same
// when ep changes. In that case it also reloads the newest page: the previous owner may have published messages without
// storing them, and their seqs now belong to other messages. The server sends deleteMessage for such a message. The
// same message may arrive again afterwards.
//
// # Modes
//
// In mode "all" a session receives all events of its user's account, communities, channels and direct messages.
//
// In mode "focused" it receives less:
//
//   - all events of the channels in focus, including typing indicators;
//   - all events of direct messages and of the user's own account;
//   - the events of its communities. It receives userOnline and userOffline only for the community in focus,
//     communities with an open window, friends, and members of its direct message groups.
//
// For every other channel it receives this event, at most once a second:
//
//	S {"n":8,"ev":"unread","ch":"channel:<id>","d":{"lastSeq":90,"unread":3,"mentions":1}}
//
// "unread" and "mentions" count what this session has not received. Add them to the counts of ready. They keep their
// values when the session resumes. They start again at 0 when the channel comes into focus, and when the user reads it
// on another device. A thread reply changes lastSeq and can be a mention, but does not count as unread. Mentions are
// notifications of type USER_MENTION, which arrive shortly after their message.
//
// Mode and focus belong to the socket. Every hello must name them again, also one that
// resumes: "mode":"focused","focus":["<id>"]. Without a mode it is "all". The focus in a hello lists
// only channels. To set the community in focus, use the operation focus.
//
// # Passive channels
//
// A client that shows only whether a channel is unread adds "passive":true to every hello in mode "focused". It then
// receives "unread" once for a channel out of focus, at the first message that is neither the user's own nor a thread
// reply. "lastSeq" is the seq of that message, "unread" is 1, and "mentions" is 0. Notification levels make no difference.
//
// The event comes again only after the channel has been in focus, after readReceiptUpdated for it, and after a resume.
// Until then treat the channel as unread, even if the reply to an earlier request has the count 0.
//
// Count mentions from newNotification. For the exact counts, call receipt.count after the focus that names the channel.
//
// An older server ignores the option and sends "unread" as described above, also with the count 0.
//
// # What events carry
//
// This table lists the fields of d. /api-docs describes their types; a field with a ? may be absent:
//
//	newMessage, newDirectMessage, updateMessage   message
//	deleteMessage              messageId, channelId, directMessageGroupId
//	reactionAdded              messageId, reaction, channelId, directMessageGroupId, parentMessageId, userId
//	reactionRemoved            messageId, emoji, reactions, channelId, directMessageGroupId, parentMessageId, userId
//	messagePinned              messageId, channelId, pinnedBy, pinnedAt
//	messageUnpinned            messageId, channelId, unpinnedBy
//	newThreadReply, updateThreadReply   reply, parentMessageId
//	deleteThreadReply          replyId, parentMessageId
//	threadReplyCountUpdated    parentMessageId, replyCount, lastReplyAt, channelId, directMessageGroupId
//	userTyping                 userId, channelId?, directMessageGroupId?, isTyping
//	readReceiptUpdated         channelId, directMessageGroupId, lastReadMessageId, lastReadAt:
//	                           in direct messages the userId of another reader is added
//	unreadUpdated              channelId?, directMessageGroupId?, unreadCount, mentionCount, lastReadMessageId?,
//	                           lastReadAt?: the user has marked messages as unread again
//	newNotification            notificationId, type, messageId, channelId, communityId, channelName,
//	                           directMessageGroupId, authorId, author, message, createdAt, read
//	notificationRead           notificationId
//	notificationLevelUpdated   channelId, level: to the user's own devices; without a level the default applies
//	notificationSettingsUpdated   id, userId, desktopEnabled, playSound, soundType, doNotDisturb, dndStartTime,
//	                           dndEndTime, defaultChannelLevel, dmNotifications, timeZone?, createdAt, updatedAt:
//	                           to the user's own devices
//	linkEventAdded             createdAt: to the user's own devices; account.linkEvents has a new entry
//	friendshipUpdated          userId, friendshipId, status, direction: to both users, each with the other's id;
//	                           without a status the friendship or request has ended
//	blockUpdated               userId, blocked: to the devices of the user who blocks
//	dmGroupUpdated             directMessageGroupId, userIds, name, avatar: the members, name or picture of a
//	                           group have changed; a receiver who is not in userIds has left
//	userOnline, userOffline    userId, username, displayName, avatarUrl
//	userProfileUpdated         userId, displayName, avatarUrl, bannerUrl, bio, status
//	userDeleted                userId: an account was deleted; to the members of its communities and groups
//	communityUpdated           communityId, name, description, avatar, banner, messageRetentionDays,
//	                           fileRetentionDays, logRetentionDays
//	communityDeleted           communityId
//	channelCreated, channelUpdated   communityId, channel
//	channelDeleted             communityId, channelId: the channel is deleted, or the user lost access
//	channelsReordered          communityId, channels
//	memberAddedToCommunity     communityId, userId: only to the new member; the others receive roleAssigned
//	userKicked                 communityId, userId, moderatorId, reason?: also to a member who left voluntarily
//	userBanned                 communityId, userId, moderatorId, reason?, expiresAt?
//	userTimedOut               communityId, userId, moderatorId, reason?, durationSeconds, expiresAt
//	timeoutRemoved             communityId, userId, moderatorId, reason?
//	roleCreated, roleUpdated   communityId, roleId, roleName
//	roleDeleted                communityId, roleId
//	roleAssigned               communityId, userId, roleId, roleName
//	roleUnassigned             communityId, userId, roleId
//	voiceChannelUserJoined     channelId, user
//	voiceChannelUserLeft, voiceChannelUserUpdated   channelId, userId, user
//	dmVoiceCallStarted         dmGroupId, startedBy, starter
//	dmVoiceCallDeclined        dmGroupId, userId
//	dmVoiceUserJoined          dmGroupId, user
//	dmVoiceUserLeft            dmGroupId, userId, user
//	egressSegmentsReady        sessionId, channelId
//	replayBufferStopped, replayBufferFailed   sessionId, egressId, channelId, error?
//
// # Windows
//
// A window is the part of a member list that the client shows. The server keeps it up to date.
//
//	C {"id":8,"op":"member.window","d":{"communityId":"<id>","after":"","count":50}}
//
// The reply is that of member.list, with at most 100 members. "after" is "<joinedAt>,<id>" of the row before the
// window, with the row's id and not its userId. It is empty for the first rows. A window closes when the socket closes,
// or with count 0. A client can have eight windows, one for each community.
//
// While the window is open, these events arrive, each at most once a second:
//
//	S {"ev":"memberWindow","d":{"communityId":"<id>","count":50,"rows":[{"index":3,"row":{}}]}}
//	S {"ev":"presence.window","d":{"communityId":"<id>","online":["<id>"],"offline":["<id>"]}}
//	S {"ev":"presence.count","d":{"communityId":"<id>","online":7}}
//
// They contain:
//
//   - memberWindow has the rows that changed. count is the number of rows now. Without access
//     to the member list the window has no rows.
//   - presence.window arrives only for very large communities, which have no userOnline and userOffline. It names the
//     members of the window who came online or went offline, about every two seconds. The first one names all members
//     of the window. A member who is online and leaves the window is listed as offline.
//   - presence.count is the number of members who are online.
//
// Call presence.multi after opening a window: it returns which of the members are online.
//
// These events have no n. They are not repeated when the session resumes, so the client opens its windows again.
//
// With "offset" instead of "after" the window shows member.roster: first the members who are
// online, by their highest role, then the others.
//
//	C {"id":9,"op":"member.window","d":{"communityId":"<id>","offset":0,"count":50}}
//
// Each row says whether the member is online, so there is no presence.window. memberWindow also has "groups" when these
// have changed. While very many members are online, the server updates the window every two seconds. The order by
// name can lag up to three minutes behind in a community with more than 1,000 members, and lastSeen about one minute.
//
// Add "compact":true to such a window to receive less. Its rows have no lastSeen (it is null), there is no
// presence.count, and memberWindow doesn't repeat rows that only changed their position:
//
//	S {"ev":"memberWindow","d":{"communityId":"<id>","count":50,"rows":[{"index":3,"row":{}}],"moved":[{"index":4,"from":3,"count":46}]}}
//
// Each entry of "moved" says that "count" rows, which began at "from" before this event, now begin at "index". While
// very many members are online, a change of only the groups is sent at most every ten seconds. Older servers ignore
// "compact".
//
// # Resuming
//
// After a disconnect the client connects again, to any node, and names its session and the
// number of the last event that it has processed:
//
//	C {"op":"hello","d":{"token":"..","resume":{"session":"s_..","n":4711,"at":{"channel:<id>":[3,42,18,3]}}}}
//	S {"ev":"resumed","d":{"session":"s_..","replayed":17}}
//
// The missed events follow in order, each exactly once, and n continues from the number in the hello. Typing indicators
// are left out. The session id in "resumed" may be a new one, so use it for the next resume. The token must belong to
// the same login. The server closes the old socket if it is still open.
//
// A session ends when the client closes with code 1000, or the server with code 4004. After any
// other disconnect, the client can resume within resumeMs. The user is offline ten seconds after
// the last socket has closed, or immediately if it closed with 1000 or its login ended.
//
// "at" is useful when the session itself is lost, for example because its node has failed. It contains the client's
// position in each stream (at most 1000) as [ep, seq, rev, revEp]. ep and seq are those of the last event with a seq.
// revEp is the latest epoch of which the client has received events, and rev the highest rev in it, or 0 if there was
// none. The server collects the events after these positions from the owners of the streams. If it cannot collect
// everything, the first event is a gap:
//
//	S {"n":4712,"ev":"gap","d":{"messages":["channel:<id>"],"changes":["channel:<id>"],"others":true}}
//
// Its lists mean:
//
//   - messages: any event of these streams may be missing. The stream may also be deleted, or
//     closed to the user. Fetch it again.
//   - changes: all new messages of these streams follow in their present form. Changes of older messages may be
//     missing. Fetch the older messages that the client shows, and drop cached ones.
//   - others: anything that "at" did not name may have changed: other conversations, communities,
//     the user's own data. Fetch what the client shows, and drop the rest from the cache.
//
// The event "gap" can also come later: when very many old messages of a stream are deleted at once, "changes" names the
// stream, because the deletions have no events of their own.
//
// For all other streams in "at" every event follows, in order and once. Messages that have been deleted since are left
// out, so their seqs are skipped. The shorter position [ep, seq] is allowed, too. Some changes may then arrive a second
// time, which does no harm, because each contains the new state. For this purpose the owner of a stream keeps its last
// 128 messages, and the changes of the last five minutes, up to 128 changes or 64 KiB.
//
// If nothing can be resumed, the server starts a new session:
//
//	S {"ev":"reset","d":{"reason":"expired"}}
//
// ready follows, n starts at 1, and the client fetches everything again. The reasons are expired,
// overflow (the client has missed too much) and unknown (no such session).
//
// # Closing
//
// The server closes the socket with one of these codes. The text up to the semicolon is the
// reason, and the rest is what the client should do:
//
//	1001  going away; reconnect and resume
//	4000  going away; the reason is {"retryAfterMs":1200}: wait that long, reconnect and resume
//	4001  no hello; reconnect
//	4003  token missing, invalid or expired; refresh the token and reconnect; if the refresh fails, the login has ended
//	4004  session revoked, user banned or deleted; do not reconnect
//	4008  too many frames; reconnect with back-off
//	4009  frame too large or not understood; correct what the reason names, then reconnect
//	4010  too slow a reader; reconnect and resume
//	4011  session resumed elsewhere; do not reconnect
//	4012  cannot serve now; reconnect with back-off
//
// A violation of the websocket protocol itself, such as a binary frame, has a code of RFC 6455. A connection that
// breaks, or answers no ping for 60 seconds, ends without a code: reconnect and resume.
//
// # Concurrency
//
// For users of this package: all functions are pure. Request.D shares memory with the decoded frame, so copy it if it
// must outlive the frame. The package keeps no sessions and reads no websocket frames.
//
// # Decisions
//
//   - "n" is the first member of an event. The rest is the same for every receiver and is encoded
//     once, see AppendEventHead and AppendEventTail.
//   - Decoding is strict about known members and ignores unknown ones, so that clients may be newer than the server.
package rookeryws
