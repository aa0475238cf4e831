package service

import (
	"encoding/json"

	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	afterActor(protocol.MessageAround, pageOfGrant[protocol.AroundMessage])
	afterActor(protocol.MessageAroundInGroup, pageOfGrant[protocol.AroundGroupMessage])
}

// pageOfGrant is for operations whose grant always contains the page.
func pageOfGrant[Req any](_ *Service, _ command[Req], grant *protocol.PageGrant) (json.RawMessage, error) {
	return grant.Page, nil
}
