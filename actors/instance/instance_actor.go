package instance

import (
	"context"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// New describes the actor for package turn, with handlers for clients (On) and for actors and timers (OnMessage).
func New() *turn.Kind[State] {
	k := &turn.Kind[State]{Name: protocol.KindInstance, Leased: true} // Leased: only the node that took over last may write
	k.Load = func(ctx context.Context, env *turn.Env, t turn.Turn) (*State, error) {
		s, err := load(ctx, env.DB, t)
		if err == nil {
			s.pushReport = env.PushReport
		}
		return s, err
	}
	k.FirstTurn = func(*State, turn.Turn) turn.Outcome {
		return turn.Outcome{Timers: []turn.Timer{ // these fire at once, in case the actor's previous node has failed
			{Msg: &findDeletions{}},     // resumes unfinished deletions of accounts
			{Msg: &protocol.NodeLost{}}, // runs closeEndedSessions
		}}
	}

	turn.On(k, protocol.OnboardingGet, (*State).onboardingStatus, turn.Structural) // may store a set-up token
	turn.On(k, protocol.OnboardingSetup, (*State).setUp, turn.Structural)
	turn.On(k, protocol.InstancePublic, (*State).publicSettings)

	turn.On(k, protocol.UserRegister, (*State).registerUser, turn.Structural)
	turn.On(k, protocol.InviteCreate, (*State).createInvite, turn.Structural)
	turn.On(k, protocol.InviteDelete, (*State).deleteInvite, turn.Structural)

	turn.On(k, protocol.SSOProviderSave, (*State).saveSSOProvider, turn.Structural)
	turn.On(k, protocol.SSOProviderDelete, (*State).deleteSSOProvider, turn.Structural)
	turn.On(k, protocol.SSORequire, (*State).requireSSO, turn.Structural)
	turn.OnMessage(k, (*State).registerBySSO, turn.Structural)
	turn.OnMessage(k, (*State).arrive, turn.Structural)
	turn.OnMessage(k, (*State).setMappedRole, turn.Structural)

	turn.On(k, protocol.InstanceGet, (*State).getSettings)
	turn.On(k, protocol.InstanceUpdate, (*State).updateSettings, turn.Structural)
	turn.On(k, protocol.InstanceSetTerms, (*State).setTerms, turn.Structural)
	turn.On(k, protocol.StorageSettings, (*State).updateStorageSettings, turn.Structural)
	turn.On(k, protocol.StorageQuota, (*State).setQuota, turn.Structural)
	turn.On(k, protocol.StorageRecount, (*State).recountStorage, turn.Structural)

	turn.On(k, protocol.UserBan, (*State).banUser, turn.Structural)
	turn.On(k, protocol.UserBanMany, (*State).banUsers, turn.Structural)
	turn.On(k, protocol.UserDelete, (*State).deleteUser, turn.Structural)
	turn.On(k, protocol.UserRestore, (*State).restoreUser, turn.Structural)
	turn.On(k, protocol.UserPurge, (*State).purgeUser, turn.Structural)
	turn.On(k, protocol.BotDelete, (*State).deleteBot, turn.Structural)
	turn.On(k, protocol.UserRole, (*State).setUserRole, turn.Structural)
	turn.On(k, protocol.AccountDelete, (*State).deleteOwnAccount, turn.Structural)
	turn.On(k, protocol.AccountReset, (*State).resetPassword, turn.Structural)
	turn.On(k, protocol.SessionRevokeAll, (*State).revokeSessions, turn.Structural)
	turn.OnMessage(k, (*State).closeEndedSessions)                      // handles NodeLost: closes the sockets of ended logins
	turn.On(k, protocol.UserErase, (*State).eraseUser, turn.Structural) // deletes an account together with its messages
	turn.On(k, protocol.AccountErase, (*State).eraseOwnAccount, turn.Structural)
	turn.OnMessage(k, (*State).messagesErased) // deletes the account once a job has deleted its messages
	turn.On(k, protocol.PlaceholderClaim, (*State).claimPlaceholder, turn.Structural)

	turn.On(k, protocol.ReportCloseOnServer, (*State).closeReports, turn.Structural)
	turn.On(k, protocol.ReportDeleteMessage, (*State).deleteReportedMessage, turn.Structural)
	turn.On(k, protocol.UserRemoveImage, (*State).removeProfileImage, turn.Structural)
	turn.OnMessage(k, (*State).announceReports)

	// Timers that finish a ban, a deletion of an account, or a merge.
	turn.OnMessage(k, (*State).closeReconnectedSockets)
	turn.OnMessage(k, (*State).invalidateAccount)
	turn.OnMessage(k, (*State).findDeletions)
	turn.OnMessage(k, (*State).notifyOfDeletionAgain)
	turn.OnMessage(k, (*State).continueDeletion)
	turn.OnMessage(k, (*State).continueMerge)
	turn.OnMessage(k, (*State).continueTrash, turn.Structural)

	turn.On(k, protocol.DebugEmit, (*State).emitEvent) // lets developers send an event to test their clients
	turn.On(k, protocol.InstanceRoleCreate, (*State).createRole, turn.Structural)
	turn.On(k, protocol.InstanceRoleUpdate, (*State).updateRole, turn.Structural)
	turn.On(k, protocol.InstanceRoleDelete, (*State).deleteRole, turn.Structural)
	turn.On(k, protocol.InstanceRoleAssign, (*State).assignRole, turn.Structural)
	turn.On(k, protocol.InstanceRoleUnassign, (*State).unassignRole, turn.Structural)
	return k
}
