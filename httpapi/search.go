package httpapi

import (
	"cmp"
	"strconv"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/replybudget"
)

// searchHandler serves a search whose reply is a bare array, so that its continuation token needs a header. The token is
// the offset of the next page.
func (s *Server) searchHandler(op *protocol.Operation) handler {
	return func(x *exchange) error {
		query := x.Input.Query
		if token := query["continuationToken"]; token != "" {
			query["offset"] = token
		}
		if err := x.awaitTurn(replybudget.ClassOf(op)); err != nil {
			return err
		}
		reply, err := s.performHTTP(x, op)
		if err != nil {
			return err
		}
		offset, _ := strconv.Atoi(query["offset"])
		limit, _ := strconv.Atoi(query["limit"])
		found := 0
		switch list := reply.(type) {
		case *[]protocol.Message:
			found = len(*list)
		case *[]protocol.FoundMessage:
			found = len(*list)
		}
		isFull := found > 0 && found >= min(cmp.Or(limit, protocol.DefaultPage), protocol.MaxPage)
		if next := offset + found; isFull && next <= protocol.MaxSearchOffset {
			x.w.Header().Set("X-Continuation-Token", strconv.Itoa(next))
			x.w.Header().Set("Access-Control-Expose-Headers", "X-Continuation-Token")
		}
		return x.writeOperationReply(op, reply)
	}
}
