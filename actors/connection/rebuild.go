package connection

import (
	"context"
	"encoding/json"
	"maps"
	"slices"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
	"github.com/rookery-chat/rookery/protocol/rookeryws"
)

// Bounds of the events in a rebuilt session. The client has to load the rest itself.
const (
	maxMissedEvents = 2000
	maxMissedBytes  = 4 << 20
)

// maxParallelQueries is how many actors one login asks at the same time.
const maxParallelQueries = 16

// conversationAnswer contains the events of one stream that the client has missed.
type conversationAnswer struct {
	stream string
	missed *protocol.Missed
}

// rebuildSession makes a session to replace one whose node has failed. The client has sent its position in each stream:
// the last message (seq) and the last change (rev) that it has received. The actors return the events after these positions.
//
// The session begins with a gap event, which lists the streams that the client must load again. Example: the client has seen
// message 41 of channel A, and has lost access to channel B. It gets a gap event that names B, then the messages of A from 42
// on. The gap event always sets OtherData: the client may also have missed other events, such as those of communities.
//
// It returns nil if the client named no conversation that it may read.
func (l *loginAttempt) rebuildSession(ctx context.Context) *protocol.SocketSessionTaken {
	answers, asked, notAsked := l.askConversations(ctx)
	if asked == 0 {
		return nil
	}
	// gap.Messages lists the streams that may lack messages, and gap.Changes those that may lack only changes, such as edits.
	notAskedStreams := slices.AppendSeq([]string{}, maps.Keys(notAsked)) // not nil, which would be null in JSON
	gap := protocol.Gap{Messages: notAskedStreams, Changes: []string{}, OtherData: true}
	session := &protocol.SocketSessionTaken{
		Fate: protocol.ResumeSucceeded, Seqs: map[string]protocol.SeqMark{}, Revs: map[string]protocol.RevMark{},
		Events: make([]protocol.MissedEvent, 1), // reserved for the gap event, which is set at the end
	}
	totalBytes := 0
	for range asked {
		answer := <-answers
		stream, missed := answer.stream, answer.missed
		bytes := 0
		for i := range missed.Events {
			bytes += len(missed.Events[i].Payload)
		}
		tooMany := len(session.Events)+len(missed.Events) > maxMissedEvents || totalBytes+bytes > maxMissedBytes
		if !missed.HasAllMessages || tooMany {
			gap.Messages = append(gap.Messages, stream)
			continue
		}
		totalBytes += bytes
		session.Events = append(session.Events, missed.Events...)
		session.Seqs[stream] = protocol.SeqMark{Epoch: missed.Epoch, Seq: missed.Seq} // it has all messages up to here
		if missed.HasAllChanges {
			session.Revs[stream] = protocol.RevMark{Epoch: missed.Epoch, Rev: missed.Rev}
		} else {
			gap.Changes = append(gap.Changes, stream)
		}
	}
	session.Newest = session.Seqs    // the newest message of each stream; the same as Seqs, because none is missing
	payload, _ := json.Marshal(&gap) // cannot fail for these types
	session.Events[0] = protocol.MissedEvent{Name: protocol.EventGap.Name, Payload: payload}
	session.LastEvent = l.toResume.lastEvent + int64(len(session.Events)) // the client's numbers continue
	return session
}

// askConversations queries the actor of each conversation that the client named and the user may read. asked is the number of
// answers to expect. notAsked has the remaining named streams, such as channels that were deleted or that the user left.
func (l *loginAttempt) askConversations(
	ctx context.Context,
) (answers <-chan conversationAnswer, asked int, notAsked map[string]rookeryws.Position) {
	results := make(chan conversationAnswer, len(l.connected.Topics))
	slots := make(chan struct{}, maxParallelQueries)
	notAsked = maps.Clone(l.toResume.positions)
	for _, topic := range l.connected.Topics { // the user's topics
		if _, named := l.toResume.positions[topic.String()]; !named || topic.Place().IsZero() {
			continue
		}
		asked++
		delete(notAsked, topic.String())
		go func() {
			slots <- struct{}{}
			defer func() { <-slots }()
			missed := &protocol.Missed{}
			defer func() { results <- conversationAnswer{topic.String(), missed} }()
			defer panics.Log(l.server.cfg.Log, "ask for missed events")
			missed = l.askMissed(ctx, topic)
		}()
	}
	return results, asked, notAsked
}

// askMissed asks the actor of a conversation for the events after the client's position. Without an answer it returns a
// zero Missed, which says that messages are missing.
func (l *loginAttempt) askMissed(ctx context.Context, topic protocol.Topic) *protocol.Missed {
	position := l.toResume.positions[topic.String()]
	m := &protocol.AskMissed{ // the epoch of a conversation grows with each new activation
		LastMessage: protocol.SeqMark{Epoch: position.Epoch, Seq: position.Seq},
		LastChange:  protocol.RevMark{Epoch: position.RevEpoch, Rev: position.Rev},
	}
	place := topic.Place()
	missed, err := cluster.ReplyAs[protocol.Missed](l.server.cfg.Node.Ask(ctx, string(place.Kind()), place.ID().String(), m))
	if err != nil {
		return &protocol.Missed{}
	}
	return missed
}
