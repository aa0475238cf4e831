package connection

import (
	"context"
	"encoding/json"
	"time"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/rookeryws"
)

// maxPingInterval is announced to native clients: the server sends a ping at least this often.
const maxPingInterval = 30 * time.Second

// greeting returns the event "resumed" or "ready". If the client asked for a session that could not be resumed,
// greeting first sends the event "reset" itself.
func (native) greeting(ctx context.Context, l *loginAttempt) ([]byte, error) {
	token := sessionPrefix + resumeToken(l.resumeKey)
	if l.resumed != nil { // the client continues its session, and gets the Events that it has missed
		return rookeryws.AppendResumed(nil, token, len(l.resumed.Events)), nil
	}
	limits := l.server.cfg.Limits
	resumeWindow := max(0, limits.ResumeWindow) // negative: clients cannot return to their sessions
	ready := rookeryws.Ready{
		Session: token, User: l.connected.User,
		ResumeMs: resumeWindow.Milliseconds(), HeartbeatMs: maxPingInterval.Milliseconds(),
		Limits: rookeryws.Limits{
			FrameBytes: rookeryws.MaxFrame, Frames: limits.Frames * frameFactor(l.caller), FrameWindowMs: limits.FrameWindow.Milliseconds(),
		},
		ServerTime: protocol.InstantOf(time.Now()),
	}
	if !l.isVersion2 {
		overview, err := l.overview(ctx)
		if err != nil {
			return nil, err
		}
		ready.Communities, ready.DMs = overview.Communities, l.groups(overview)
	}
	payload, err := json.Marshal(ready)
	if err != nil {
		return nil, err
	}
	if l.toResume != nil { // the client asked for a session, but did not get it
		var reason rookeryws.ResetReason
		switch l.toResume.resetReason {
		case protocol.ResumeOverflow:
			reason = rookeryws.ResetOverflow
		case protocol.ResumeExpired:
			reason = rookeryws.ResetExpired
		default:
			reason = rookeryws.ResetUnknown
		}
		l.socket.Send(rookeryws.AppendReset(nil, reason))
	}
	return rookeryws.AppendUnnumbered(nil, "ready", payload), nil
}

// overview asks the user actor for the user's communities and, unless the client has opted out, for unread counts.
func (l *loginAttempt) overview(ctx context.Context) (*protocol.Overview, error) {
	ask := &protocol.AskOverview{Unread: !l.withoutUnread}
	userID := l.caller.UserID.String()
	overview, err := cluster.ReplyAs[protocol.Overview](l.server.cfg.Node.Ask(ctx, string(protocol.KindUser), userID, ask))
	if err == nil && overview.Communities == nil {
		overview.Communities = []protocol.CommunityOverview{} // [] in JSON, not null
	}
	return overview, err
}

// groups returns all direct message groups of the user. The overview lacks those that have no counts.
func (l *loginAttempt) groups(overview *protocol.Overview) []protocol.GroupOverview {
	withCounts := make(map[protocol.GroupID]protocol.GroupOverview, len(overview.Groups))
	for _, g := range overview.Groups {
		withCounts[g.ID] = g
	}
	groups := []protocol.GroupOverview{}
	for _, topic := range l.connected.Topics { // the topics of the user
		if topic.Kind != protocol.TopicKindGroup {
			continue
		}
		g, ok := withCounts[topic.ID]
		if !ok {
			g = protocol.GroupOverview{ID: topic.ID}
			if !l.withoutUnread {
				g.Unread, g.Mentions = new(int), new(int) // 0, not absent
			}
		}
		groups = append(groups, g)
	}
	return groups
}
