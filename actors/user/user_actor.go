package user

import (
	"context"
	"time"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	gracePeriod    = 10 * time.Second // how long a user counts as online after the last connection broke
	deadAfter      = 90 * time.Second // a socket that sends no heartbeat for this long is removed
	sweepInterval  = 30 * time.Second // between two checks of the registered sockets
	reportInterval = 2 * time.Minute  // between two reports to communities that the user is online
)

// New returns the handlers of the actor, with which package turn runs it.
func New() *turn.Kind[State] {
	k := &turn.Kind[State]{
		Name:             protocol.KindUser,
		MustStayInMemory: (*State).mustStayInMemory,
		IdleAfter:        5 * time.Minute, // how long an unused activation stays in memory
		SmallMailboxes:   true,            // saves memory, because many users are online at the same time
	}
	k.Load = func(ctx context.Context, env *turn.Env, t turn.Turn) (*State, error) {
		id, err := protocol.ParseID[protocol.UserID](t.Self.ID)
		if err != nil {
			return nil, err
		}
		s, err := load(ctx, env.DB, id, t.Now)
		if err != nil {
			return nil, err
		}
		s.node = env.Node
		s.phones.env = env
		s.nodes = func() []string { return env.Node.View().IDs() } // the ids of all nodes of the cluster
		return s, nil
	}
	k.LastTurn = func(s *State, t turn.Turn) turn.Outcome {
		s.recordSeenBeforeStop(t)
		return s.storePendingPositions(t)
	}
	// On registers the handler of an operation that clients call, and OnMessage that of an internal message or a timer.
	turn.OnMessage(k, (*State).connect, turn.Structural)
	turn.OnMessage(k, (*State).syncTopics, turn.Structural)
	turn.OnMessage(k, (*State).heartbeat)
	turn.OnMessage(k, (*State).disconnect, turn.Structural) // runs after the Task of connect for the same socket
	turn.OnMessage(k, (*State).checkPresence)
	turn.OnMessage(k, (*State).leaveCalls)
	turn.OnMessage(k, (*State).endSessions)
	turn.OnMessage(k, (*State).closeDeletedAccount)
	turn.OnMessage(k, (*State).reloadRestoredAccount)
	turn.On(k, protocol.AccountPassword, (*State).changePassword, turn.Structural)
	turn.OnMessage(k, (*State).sweepSockets) // a timer
	turn.OnMessage(k, (*State).settle)       // a timer

	turn.On(k, protocol.ProfileUpdate, (*State).updateProfile, turn.Structural)
	turn.On(k, protocol.AccountSetUsername, (*State).setUsername, turn.Structural)
	turn.OnMessage(k, (*State).expireStatus, turn.Structural)
	turn.OnMessage(k, (*State).publishRemovedImage, turn.Structural)
	turn.On(k, protocol.BotUpdate, (*State).updateBot, turn.Structural)
	turn.OnMessage(k, (*State).setBotToken, turn.Structural)
	turn.OnMessage(k, (*State).reloadProfile, turn.Structural)
	turn.OnMessage(k, (*State).cleanUp, turn.Structural)
	turn.On(k, protocol.AppearanceUpdate, (*State).updateAppearance, turn.Structural)
	turn.On(k, protocol.DictionaryAdd, (*State).addWord, turn.Structural)
	turn.On(k, protocol.DictionaryRemove, (*State).removeWord, turn.Structural)

	turn.On(k, protocol.FriendAsk, (*State).requestFriend, turn.Structural)
	turn.On(k, protocol.FriendAccept, (*State).acceptFriend, turn.Structural, turn.RunsOnce) // a retry is not run again
	turn.On(k, protocol.FriendDecline, (*State).declineFriend, turn.Structural)
	turn.On(k, protocol.FriendCancel, (*State).cancelFriend, turn.Structural)
	turn.On(k, protocol.FriendRemove, (*State).removeFriend, turn.Structural)
	turn.On(k, protocol.BlockAdd, (*State).blockUser, turn.Structural)
	turn.On(k, protocol.BlockRemove, (*State).unblockUser, turn.Structural)
	turn.On(k, protocol.DirectCreate, (*State).createGroup, turn.Structural)
	turn.On(k, protocol.DirectClose, (*State).closeGroup, turn.Structural)
	turn.On(k, protocol.DirectReopen, (*State).reopenGroup, turn.Structural)
	turn.On(k, protocol.DirectMute, (*State).muteGroup, turn.Structural)
	turn.On(k, protocol.DirectUnmute, (*State).unmuteGroup, turn.Structural)
	turn.On(k, protocol.PreferenceUpdate, (*State).updatePreferences, turn.Structural)
	turn.On(k, protocol.PreferenceMute, (*State).muteChannel, turn.Structural)
	turn.On(k, protocol.PreferenceUnmute, (*State).unmuteChannel, turn.Structural)
	turn.On(k, protocol.PreferenceArrange, (*State).arrangeCommunities, turn.Structural)
	turn.On(k, protocol.CommunityMute, (*State).muteCommunity, turn.Structural)
	turn.On(k, protocol.CommunityUnmute, (*State).unmuteCommunity, turn.Structural)

	turn.On(k, protocol.SavedSet, (*State).saveMessage, turn.Structural)
	turn.On(k, protocol.SavedRemove, (*State).removeSaved, turn.Structural)
	turn.On(k, protocol.ReminderRead, (*State).markReminderRead, turn.Structural)
	turn.On(k, protocol.ReminderReadAll, (*State).markAllRemindersRead, turn.Structural)
	turn.On(k, protocol.ReminderDismiss, (*State).dismissReminder, turn.Structural)

	turn.OnMessage(k, (*State).raiseTopicsVersion)
	turn.OnMessage(k, (*State).joinCommunity)
	turn.OnMessage(k, (*State).leaveCommunity)
	turn.OnMessage(k, (*State).recheckMembership, turn.Structural)
	turn.OnMessage(k, (*State).joinChannel)
	turn.OnMessage(k, (*State).leaveChannel)
	turn.OnMessage(k, (*State).markReadBySending)
	turn.OnMessage(k, (*State).rememberOpening)

	turn.On(k, protocol.ReceiptCounts, (*State).countUnread)
	turn.On(k, protocol.StartGet, (*State).getFirstScreen)
	turn.OnMessage(k, (*State).getOverview)
	turn.OnMessage(k, (*State).markRead)
	turn.OnMessage(k, (*State).markUnread)
	turn.On(k, protocol.ReceiptMarkCommunity, (*State).markCommunityRead)
	turn.On(k, protocol.ReceiptMarkChannels, (*State).markChannelsRead)
	turn.On(k, protocol.NotificationReadThread, (*State).markThreadNotificationsRead)
	turn.On(k, protocol.NotificationRead, (*State).markNotificationRead)
	turn.On(k, protocol.NotificationReadAll, (*State).markAllNotificationsRead)
	turn.On(k, protocol.NotificationDismiss, (*State).dismissNotification)
	turn.On(k, protocol.NotificationDelete, (*State).deleteNotification)
	turn.On(k, protocol.NotificationSettingsUpdate, (*State).updateNotificationSettings, turn.Structural)
	turn.OnMessage(k, (*State).publishNotificationLevel, turn.Structural)
	turn.OnMessage(k, (*State).forwardToCommunities)
	turn.OnMessage(k, (*State).publishLinkEvent)
	turn.OnMessage(k, (*State).publishDesktopSignIn)
	turn.OnMessage(k, (*State).publishEvent)
	turn.On(k, protocol.NotificationTest, (*State).testNotification)
	turn.On(k, protocol.NotificationClear, (*State).clearNotifications)

	turn.On(k, protocol.PresenceSet, (*State).setAvailability, turn.Structural)
	turn.OnMessage(k, (*State).replyWhetherOnline)
	turn.OnMessage(k, (*State).repeatPresenceReport)
	turn.OnMessage(k, (*State).goOfflineAfterGracePeriod) // a timer
	turn.OnMessage(k, (*State).publishPresence)           // a timer
	return k
}
