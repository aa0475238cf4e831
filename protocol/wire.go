package protocol

import (
	"fmt"
	"reflect"
)

// wireTypes has the types that nodes may send each other, by the names that identify them between nodes. Define adds
// the types of operations. A name must never change, even if its Go type is renamed, so some names differ from their types.
var wireTypes = typesOf(map[string]any{
	"access":              Access{},
	"accessChanged":       AccessChanged{},
	"accountChanged":      AccountChanged{},
	"accountGone":         AccountDeleted{},
	"admitMember":         AdmitMember{},
	"advanceEvent":        AdvanceEvent{},
	"advanceRead":         AdvanceReadPosition{},
	"aliasGone":           AliasDeleted{},
	"announceJoin":        AnnounceJoin{},
	"announceReports":     AnnounceReports{},
	"announceCall":        AnnounceCall{},
	"askAccess":           AskAccess{},
	"askEmoji":            AskEmoji{},
	"askMedia":            AskMediaServerAddress{},
	"askMissed":           AskMissed{},
	"askNodeLoad":         AskNodeLoad{},
	"askOnline":           AskOnline{},
	"askOnlineMembers":    AskOnlineMembers{},
	"askOverview":         AskOverview{},
	"askPresence":         AskOnlineCount{},
	"askRecording":        AskRecording{},
	"askReplayList":       AskReplayList{},
	"askScreening":        AskScreening{},
	"askStatistics":       AskStatistics{},
	"askSubscribers":      AskSubscribers{},
	"askConnectedUsers":   AskConnectedUsers{},
	"connectedUsers":      ConnectedUsers{},
	"askUnstored":         AskUnstored{},
	"askVoice":            AskVoice{},
	"askVoiceNode":        AskVoiceNode{},
	"authorGone":          AuthorDeleted{},
	"autoModTimeout":      AutoModTimeout{},
	"beginReplay":         BeginReplay{},
	"callLeftBy":          UserLeftCall{},
	"channelClosed":       ChannelClosed{},
	"channelLevelChanged": ChannelLevelChanged{},
	"channelOpened":       ChannelOpened{},
	"checkClipTarget":     CheckClipTarget{},
	"checkVoice":          CheckVoice{},
	"clearForwards":       ClearForwards{},
	"clipPosted":          ClipPosted{},
	"closeLogins":         CloseSockets{},
	"closeRaidAlert":      CloseRaidAlert{},
	"closeReplay":         CloseReplay{},
	"coldMessage":         MessageNotInMemory{},
	"connect":             Connect{},
	"connected":           Connected{},
	"desktopSignIn":       DesktopSignIn{},
	"disconnect":          Disconnect{},
	"done":                Done{},
	"dropVoice":           RemoveFromCall{},
	"empty":               RemoveSockets{},
	"endLogins":           EndSessions{},
	"endVoice":            EndVoice{},
	"enterVoice":          PrepareVoiceRoom{},
	"eraseAdditions":      EraseAdditions{},
	"eraseMessages":       EraseMessages{},
	"eventPublished":      EventPublished{},
	"expirePoll":          ExpirePoll{},
	"expireReplay":        ExpireReplay{},
	"expireUploads":       ExpireUploads{},
	"fanout":              Fanout{},
	"fileChanged":         FileChanged{},
	"filesGone":           FilesDeleted{},
	"flush":               Flush{},
	"flushed":             Flushed{},
	"groupOpened":         GroupOpened{},
	"heartbeat":           Heartbeat{},
	"isOnline":            IsOnline{},
	"keepUnread":          MoveReadPositionBack{},
	"knownEmoji":          KnownEmoji{},
	"lastRead":            AuthorHasRead{},
	"leaveCalls":          LeaveCalls{},
	"linkEventAdded":      LinkEventAdded{},
	"madeClip":            MadeClip{},
	"makeClip":            MakeClip{},
	"mediaAt":             MediaServerAddress{},
	"memberJoined":        MemberJoined{},
	"memberLeft":          MemberLeft{},
	"memberPresence":      MemberPresence{},
	"messageSeen":         MessageSeen{},
	"messagesErased":      MessagesErased{},
	"missed":              Missed{},
	"nodeLoad":            NodeLoad{},
	"nodeLost":            NodeLost{},
	"notices":             AddedNotifications{},
	"noticesArrived":      ConfirmNotices{},
	"noticesUnwanted":     OnlyMentionsNotify{},
	"noticesWanted":       AllMessagesMayNotify{},
	"noticesWithdrawn":    NotificationsWithdrawn{},
	"notMember":           NotMember{},
	"onlineMembers":       OnlineMembers{},
	"openedReplay":        OpenedReplay{},
	"openReplay":          OpenReplay{},
	"overview":            Overview{},
	"ownerChanged":        OwnerChanged{},
	"pagesStale":          DropCachedPages{},
	"pairBlocked":         PairBlocked{},
	"postClip":            PostClip{},
	"presenceScope":       PresenceAnswer{},
	"presenceStale":       RepeatMemberPresence{},
	"notifyBots":          NotifyBots{},
	"previewsFetched":     PreviewsFetched{},
	"profileChanged":      ProfileChanged{},
	"prune":               Activate{},
	"publishEvent":        PublishEvent{},
	"raiseAlert":          RaiseAlert{},
	"re/member.list":      MembersGrant{},
	"re/moderation.bans":  TimedGrant{},
	"re/session.logout":   Text{},
	"readRecording":       ReadRecording{},
	"readReplay":          ReadReplay{},
	"receipt":             Receipt{},
	"recording":           Recording{},
	"recordingNews":       RecorderReport{},
	"refreshRefusals":     RefreshRefusals{},
	"reloadData":          ReloadData{},
	"reloadKeys":          ReloadKeys{},
	"registerBySSO":       RegisterBySSO{},
	"arrive":              Arrive{},
	"reloadMember":        ReloadMember{},
	"repeats":             Repeats{},
	"replayList":          ReplayList{},
	"replayPart":          ReplayPart{},
	"rooms":               MoveSockets{},
	"roomsMoved":          TopicsChanged{},
	"screenName":          ScreenName{},
	"screening":           Screening{},
	"sendersRead":         SendersHaveRead{},
	"sessionTaken":        SocketSessionTaken{},
	"setMappedRole":       SetMappedRole{},
	"setBotToken":         SetBotToken{},
	"setDeafened":         SetDeafened{},
	"reserveSeat":         ReserveSeat{},
	"setMemberMuted":      SetMemberMuted{},
	"setVoiceMuted":       SetVoiceMuted{},
	"startDrain":          StartDrain{},
	"startedRecording":    StartedRecording{},
	"startRecording":      StartRecording{},
	"statistics":          Statistics{},
	"stopRecording":       StopRecording{},
	"sweepRecordings":     SweepRecordings{},
	"syncRooms":           SyncTopics{},
	"takeSession":         TakeSocketSession{},
	"typing":              Typing{},
	"unread":              Unread{},
	"unstored":            Unstored{},
	"voiceAllowed":        VoiceAllowed{},
	"voiceHint":           VoiceHint{},
	"voiceNode":           VoiceNode{},
	"voiceReport":         VoiceReport{},
	"voiceView":           VoiceView{},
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
