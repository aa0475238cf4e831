package community

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// TestLiftingNeedsRank has the owner sanction kim, who is a Moderator. The moderator max then tries the last step.
// If he is refused, an admin who isn't the owner must succeed.
func TestLiftingNeedsRank(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	const allowed, refused = true, false
	for steps, want := range map[string]bool{
		"ban, unban":                               refused,
		"ban, short ban":                           refused,
		"short ban, ban":                           refused,
		"ban, empty the trash, unban":              refused,
		"ban, short ban, undo":                     refused,
		"ban, short ban, unban":                    refused,
		"short ban, max's raid ban, unban":         refused,
		"raid ban, unban":                          refused,
		"demote, ban, unban":                       allowed,
		"demote, ban, undo":                        allowed,
		"leave, ban, unban":                        allowed,
		"ban, unban, ban, unban":                   allowed,
		"short ban, two hours, ban":                allowed,
		"short ban, two hours, ban, unban":         allowed,
		"timeout, leave, end timeout":              refused,
		"timeout, kick, join, end timeout":         refused,
		"timeout, demote, end timeout":             refused,
		"timeout, demote, timeout":                 refused,
		"timeout, demote, timeout, end timeout":    refused,
		"timeout, demote, two hours, timeout":      allowed,
		"demote, timeout, end timeout":             allowed,
		"mute, leave, unmute":                      refused,
		"deafen, demote, undeafen":                 refused,
		"mute, demote, deafen, undeafen":           allowed,
		"warn, leave, withdraw":                    refused,
		"demote, warn, withdraw":                   allowed,
		"make admin, ban, unban":                   refused,
		"demote, make crew, ban, unban":            allowed,
		"demote, make crew, ban, raise crew, undo": refused,

		"demote, make crew, raise crew, ban, delete crew, unban":       allowed,
		"demote, make crew, raise crew, ban, delete crew, undo, unban": refused,
	} {
		t.Run(steps, func(t *testing.T) {
			t.Parallel()
			w := &crewWorld{}
			w.world, w.ada = newWorldWithCommunity(t)
			w.exec(persistence.EnsureSettings, protocol.NewID[protocol.AnyID]())
			w.exec(`UPDATE role SET actions = actions || '{BAN_USER,UNBAN_USER,UPDATE_MEMBER}' WHERE name = 'Moderator'`)
			w.exec(`UPDATE community SET owner_id = $1`, w.ada.UserID)
			w.reload()
			admin := w.newMember(w.ada, "admin")
			w.max, w.kim = w.newMember(w.ada, "max"), w.newMember(w.ada, "kim")
			w.promote(admin, "Community Admin")
			w.promote(w.max, "Moderator")
			w.promote(w.kim, "Moderator")
			w.crew = w.createCustomRole("Crew", "READ_MEMBER").ID

			list := strings.Split(steps, ", ")
			last := list[len(list)-1]
			for _, step := range list[:len(list)-1] {
				w.mustSucceed(w.sanctionStep(w.ada, step))
			}
			r := w.sanctionStep(w.max, last)
			if want == refused {
				if !isRankRefusal(r.err) {
					t.Fatalf("the moderator got %v, want a refusal for his rank", r.err)
				}
				r = w.sanctionStep(admin, last)
			}
			w.mustSucceed(r)
		})
	}
}

func isRankRefusal(err error) bool {
	refusal, ok := errors.AsType[*protocol.Error](err)
	return ok && slices.Contains([]protocol.Reason{protocol.ReasonOutranked, protocol.ReasonRoleNotBelow}, refusal.Reason)
}

func (w *crewWorld) sanctionStep(by protocol.Caller, name string) result {
	w.t.Helper()
	t, kim, warning := w.turn(by), w.kim.UserID, protocol.AnyID{1}
	raid := protocol.BanRaiders{UserIDs: []protocol.UserID{kim}}
	switch name {
	case "ban":
		return w.ban(by, w.kim, nil)
	case "short ban":
		return w.ban(by, w.kim, new(w.now+seconds(3600)))
	case "raid ban":
		return w.run(w.s.banRaiders(t, raid))
	case "max's raid ban":
		return w.run(w.s.banRaiders(w.turn(w.max), raid))
	case "unban":
		return w.unban(by, w.kim)
	case "undo":
		return w.restore(by, w.newestItem())
	case "timeout":
		return w.timeout(by, w.kim, 3600)
	case "end timeout":
		return w.endTimeout(by, w.kim)
	case "mute", "unmute", "deafen", "undeafen":
		change := voiceSanction{user: kim, deafen: strings.HasSuffix(name, "deafen"), lift: strings.HasPrefix(name, "un")}
		return w.run(w.s.changeVoiceSanction(t, change))
	case "withdraw":
		return w.run(w.s.withdrawWarning(t, protocol.WithdrawWarning{CommunityID: w.s.id, UserID: kim, WarningID: warning}))
	case "demote":
		return w.unassign(by, w.kim, w.roleNamed("Moderator").ID)
	case "make admin":
		return w.assign(by, w.kim, w.roleNamed("Community Admin").ID)
	case "make crew":
		return w.assign(by, w.kim, w.crew)
	case "raise crew":
		order := []protocol.RoleID{w.roleNamed("Community Admin").ID, w.crew, w.roleNamed("Moderator").ID, w.roleNamed("Member").ID}
		return w.run(w.s.reorderRoles(t, protocol.ReorderRoles{CommunityID: w.s.id, RoleIDs: order}))
	case "delete crew":
		return w.run(w.s.forceDeleteRole(t, protocol.ForceDeleteRole{RoleID: w.crew}))
	case "warn": // this world writes no audit log
		w.exec(`INSERT INTO audit_entry (id, community_id, kind, source, user_id) VALUES ($1, $2, 'moderation.warn', 'USER', $3)`,
			warning, w.s.id, kim)
	case "empty the trash":
		w.exec(`DELETE FROM trash_item`)
	case "two hours":
		w.now += seconds(7200)
	default:
		return w.step(name)
	}
	return result{}
}
