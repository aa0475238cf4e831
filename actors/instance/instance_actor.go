package instance

import (
	"context"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// New returns the handlers of the actor, with which package turn runs it.
func New() *turn.Kind[State] {
	// Leased: after another node has taken over the actor, Postgres refuses writes by this one.
	k := &turn.Kind[State]{Name: protocol.KindInstance, Leased: true}
	k.Load = func(ctx context.Context, env *turn.Env, t turn.Turn) (*State, error) { return load(ctx, env.DB, t) }
	k.FirstTurn = func(*State, turn.Turn) turn.Outcome {
		// The node that ran this actor before may have failed. These timers fire at once: findDeletions resumes unfinished
		// deletions of accounts, and NodeLost closes the sockets of ended logins, which that node may have left open.
		return turn.Outcome{Timers: []turn.Timer{{Msg: &findDeletions{}}, {Msg: &protocol.NodeLost{}}}}
	}

	turn.On(k, protocol.OnboardingGet, (*State).onboardingStatus, turn.Structural) // may store a set-up token
	turn.On(k, protocol.OnboardingSetup, (*State).setUp, turn.Structural)
	turn.On(k, protocol.InstancePublic, (*State).publicSettings)

	turn.On(k, protocol.UserRegister, (*State).registerUser, turn.Structural)
	turn.On(k, protocol.InviteCreate, (*State).createInvite, turn.Structural)
	turn.On(k, protocol.InviteDelete, (*State).deleteInvite, turn.Structural)

	turn.On(k, protocol.InstanceGet, (*State).getSettings)
	turn.On(k, protocol.InstanceUpdate, (*State).updateSettings, turn.Structural)
	turn.On(k, protocol.StorageSettings, (*State).updateStorageSettings, turn.Structural)
	turn.On(k, protocol.StorageQuota, (*State).setQuota, turn.Structural)
	turn.On(k, protocol.StorageRecount, (*State).recountStorage, turn.Structural)

	turn.On(k, protocol.UserBan, (*State).banUser, turn.Structural)
	turn.On(k, protocol.UserDelete, (*State).deleteAccount, turn.Structural)
	turn.On(k, protocol.UserRole, (*State).setUserRole, turn.Structural)
	turn.On(k, protocol.AccountDelete, (*State).leaveInstance, turn.Structural) // deletes the caller's own account
	turn.On(k, protocol.AccountReset, (*State).resetPassword, turn.Structural)
	turn.On(k, protocol.SessionRevokeAll, (*State).revokeSessions, turn.Structural)
	turn.OnMessage(k, (*State).closeReconnectedSockets) // a timer, after a ban or a deletion
	turn.OnMessage(k, (*State).closeEndedSessions)      // handles NodeLost
	turn.OnMessage(k, (*State).findDeletions)
	turn.OnMessage(k, (*State).notifyOfDeletionAgain)
	turn.OnMessage(k, (*State).continueDeletion)
	turn.On(k, protocol.UserErase, (*State).eraseUser, turn.Structural) // deletes an account together with its messages
	turn.On(k, protocol.AccountErase, (*State).eraseOwnAccount, turn.Structural)
	turn.OnMessage(k, (*State).messagesErased) // deletes the account once a job has deleted its messages

	turn.On(k, protocol.PlaceholderClaim, (*State).claimPlaceholder, turn.Structural)
	turn.OnMessage(k, (*State).continueMerge)

	turn.On(k, protocol.DebugEmit, (*State).emitEvent)
	turn.On(k, protocol.InstanceRoleCreate, (*State).createRole, turn.Structural)
	turn.On(k, protocol.InstanceRoleUpdate, (*State).updateRole, turn.Structural)
	turn.On(k, protocol.InstanceRoleDelete, (*State).deleteRole, turn.Structural)
	turn.On(k, protocol.InstanceRoleAssign, (*State).assignRole, turn.Structural)
	turn.On(k, protocol.InstanceRoleUnassign, (*State).unassignRole, turn.Structural)
	return k
}
