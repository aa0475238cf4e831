package voiceroom

import "github.com/rookery-chat/rookery/protocol"

// admissions are the participants whom a check has allowed since permissions last changed. Only they can reconnect while
// Postgres or the channel doesn't answer.
type admissions struct {
	check   int // State.checks at the start of the oldest check that still counts
	blocked map[ticketHolder]protocol.ActionSet
}

type ticketHolder struct {
	user   protocol.UserID
	ticket string
}

// record keeps those who are still shown in the call but have lost their connection, as when the media server restarts.
func (a *admissions) record(r *reconciliation, shown []protocol.VoiceUser) {
	if r.allowed == nil || r.room.checks < a.check {
		return
	}
	blocked := map[ticketHolder]protocol.ActionSet{}
	for holder, actions := range a.blocked {
		if _, isListed := r.listed[holder.user]; (!isListed || r.noParticipants) && indexOf(shown, holder.user) >= 0 {
			blocked[holder] = actions
		}
	}
	for user := range r.allowed {
		if !r.noParticipants { // claims have no tickets
			blocked[ticketHolder{user, r.listed[user].Ticket}] = r.blocked[user]
		}
	}
	*a = admissions{check: r.room.checks, blocked: blocked}
}
