package voiceroom

import "github.com/rookery-chat/rookery/protocol"

// admissions are the participants whom the newest successful check allowed. Only they can reconnect while Postgres or
// the channel doesn't answer.
type admissions struct {
	check   int // State.checks at its start
	blocked map[ticketHolder]protocol.ActionSet
}

type ticketHolder struct {
	user   protocol.UserID
	ticket string
}

// record ignores a check that a later one has overtaken.
func (a *admissions) record(r *reconciliation) {
	if r.allowed == nil || r.room.checks < a.check {
		return
	}
	*a = admissions{check: r.room.checks, blocked: map[ticketHolder]protocol.ActionSet{}}
	for user := range r.allowed {
		if !r.noParticipants { // claims have no tickets
			a.blocked[ticketHolder{user, r.listed[user].Ticket}] = r.blocked[user]
		}
	}
}
