package protocol

import (
	"fmt"
	"reflect"
)

// wireTypes has the types that nodes may send each other, by the names that identify them between nodes. Define adds
// the types of operations.
var wireTypes = typesOf(map[string]any{ // these names must never change, even if a Go type is renamed
	"askAccess": AskAccess{}, "access": Access{}, "accessChanged": AccessChanged{},
	"accountGone": AccountDeleted{}, "authorGone": AuthorDeleted{},
	"aliasGone": AliasDeleted{}, "roomsMoved": TopicsChanged{},
	"expireUploads": ExpireUploads{},
	"openReplay":    OpenReplay{}, "openedReplay": OpenedReplay{}, "readReplay": ReadReplay{}, "closeReplay": CloseReplay{},
	"makeClip": MakeClip{}, "madeClip": MadeClip{}, "sweepRecordings": SweepRecordings{},
	"checkClipTarget": CheckClipTarget{}, "postClip": PostClip{}, "clipPosted": ClipPosted{},
	"reloadCommunity": ReloadCommunity{},
	"groupOpened":     GroupOpened{}, "pairBlocked": PairBlocked{},
	"eraseMessages": EraseMessages{}, "messagesErased": MessagesErased{},
	"fanout": Fanout{}, "rooms": MoveSockets{}, "empty": RemoveSockets{}, "prune": Prune{}, "graft": Graft{},
	"done": Done{}, "closeLogins": CloseSockets{},
	"fileChanged": FileChanged{}, "filesGone": FilesDeleted{},
	"admitMember":  AdmitMember{},
	"memberJoined": MemberJoined{}, "memberLeft": MemberLeft{}, "channelOpened": ChannelOpened{},
	"channelClosed": ChannelClosed{}, "ownerChanged": OwnerChanged{}, "notMember": NotMember{},
	"reloadMember": ReloadMember{},
	"typing":       Typing{}, "coldMessage": MessageNotInMemory{},
	"askNodeLoad": AskNodeLoad{}, "nodeLoad": NodeLoad{}, "startDrain": StartDrain{}, "reloadData": ReloadData{},
	"channelLevelChanged": ChannelLevelChanged{}, "notices": AddedNotifications{},
	"noticesWithdrawn": NotificationsWithdrawn{}, "notificationsRead": NotificationsRead{},
	"noticesArrived": ConfirmNotices{}, "askOnlineMembers": AskOnlineMembers{}, "onlineMembers": OnlineMembers{},
	"noticesUnwanted": OnlyMentionsNotify{}, "noticesWanted": AllMessagesMayNotify{},
	"askOverview": AskOverview{}, "overview": Overview{},
	"askOnline": AskOnline{}, "askPresence": AskOnlineCount{}, "isOnline": IsOnline{},
	"profileChanged": ProfileChanged{},
	"advanceRead":    AdvanceReadPosition{}, "receipt": Receipt{}, "keepUnread": MoveReadPositionBack{}, "unread": Unread{},
	"sendersRead": SendersHaveRead{}, "askUnstored": AskUnstored{}, "unstored": Unstored{},
	"beginReplay": BeginReplay{}, "recordingNews": RecorderReport{}, "callLeftBy": UserLeftCall{},
	"expireReplay": ExpireReplay{}, "startRecording": StartRecording{}, "startedRecording": StartedRecording{},
	"egressEnded": EgressEnded{}, "stopRecording": StopRecording{}, "askRecording": AskRecording{},
	"recording": Recording{}, "askReplayList": AskReplayList{}, "replayList": ReplayList{},
	"readRecording": ReadRecording{}, "replayPart": ReplayPart{},
	"flush": Flush{}, "flushed": Flushed{}, "takeSession": TakeSession{}, "askMissed": AskMissed{}, "missed": Missed{},
	"sessionTaken":   SessionTaken{},
	"accountChanged": AccountChanged{}, "nodeLost": NodeLost{}, "pagesStale": DropCachedPages{},
	"askStatistics": AskStatistics{}, "statistics": Statistics{},
	"connect": Connect{}, "connected": Connected{}, "syncRooms": SyncTopics{}, "disconnect": Disconnect{},
	"heartbeat": Heartbeat{}, "endLogins": EndSessions{}, "memberPresence": MemberPresence{},
	"presenceScope": PresenceAnswer{}, "presenceStale": RepeatMemberPresence{}, "lastRead": AuthorHasRead{},
	"enterVoice": PrepareVoiceRoom{}, "askVoice": AskVoice{}, "voiceView": VoiceView{}, "voiceHint": VoiceHint{},
	"voiceReport": VoiceReport{}, "setDeafened": SetDeafened{}, "setVoiceMuted": SetVoiceMuted{},
	"dropVoice": RemoveFromCall{}, "leaveCalls": LeaveCalls{}, "endVoice": EndVoice{}, "askVoiceNode": AskVoiceNode{},
	"voiceNode": VoiceNode{}, "checkVoice": CheckVoice{}, "voiceAllowed": VoiceAllowed{},
	"askMedia": AskMediaServerAddress{}, "mediaAt": MediaServerAddress{},
})

// typesOf returns the Go type of each value, under the same key.
func typesOf(values map[string]any) map[string]reflect.Type {
	types := make(map[string]reflect.Type, len(values))
	for name, value := range values {
		types[name] = reflect.TypeOf(value)
	}
	return types
}

// addWireType adds a type under a name, unless the type has a name already. For example, if several operations
// have the same reply type, the first Define names that type. Two types with the same name cause a panic.
func addWireType(name string, t reflect.Type) {
	for knownName, known := range wireTypes {
		if known == t {
			return
		}
		if knownName == name {
			panic(fmt.Sprintf("protocol: %s names %v and %v", name, known, t))
		}
	}
	wireTypes[name] = t
}

// WireTypes returns all types that nodes may send each other, by name. They are sent as pointers.
func WireTypes() map[string]reflect.Type { return wireTypes }
