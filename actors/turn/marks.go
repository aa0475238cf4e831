package turn

import (
	"errors"
	"sync/atomic"

	"github.com/rookery-chat/rookery/protocol"
)

// serveMarks serves each mark of a batch as the command that it stands for, with its own permission check.
func (a *activation[S]) serveMarks(batch *protocol.MarkReads, reply replyFunc) {
	answer := &protocol.ReadsMarked{Results: make([]protocol.MarkResult, len(batch.Marks))}
	var answered atomic.Int64
	for i, mark := range batch.Marks {
		command := &protocol.Command[protocol.MarkRead]{
			Caller: protocol.Caller{UserID: mark.User}, Req: protocol.MarkRead{LastReadMessageID: mark.Message, ChannelID: &batch.Channel},
		}
		if batch.IsOneWay {
			a.serveWhenLoaded(request{command, func(value any, _ error) { a.passMarkOn(mark, value) }})
			continue
		}
		a.serveWhenLoaded(request{command, func(value any, err error) {
			if err != nil && !errors.As(err, &answer.Results[i].Err) { // the actor moves; repeating the other marks does no harm
				reply(nil, err)
				return
			}
			answer.Results[i].Grant, _ = value.(*protocol.ReadGrant)
			if answered.Add(1) == int64(len(batch.Marks)) {
				reply(answer, nil)
			}
		}})
	}
}

// passMarkOn sends a one-way mark to its user's actor, if the channel has granted and will store it.
func (a *activation[S]) passMarkOn(mark protocol.ReadMark, answer any) {
	if grant, isGranted := answer.(*protocol.ReadGrant); isGranted && grant.Pending != nil {
		a.env.Node.Send(string(protocol.KindUser), mark.User.String(), &protocol.AdvanceReadPosition{
			In: grant.In, Message: mark.Message, Seq: grant.Seq, SentAt: grant.SentAt, Pending: grant.Pending,
			WithoutEcho: mark.Conn, IsOneWay: true,
		})
	}
}
