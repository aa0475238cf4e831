package crowd

import (
	"encoding/json"
	"fmt"
	"time"
)

// LoadPage loads the newest messages of the channel.
func (p *Person) LoadPage() error {
	start := time.Now()
	frame, err := p.socket.request("message.list", fields{"channelId": p.visit.Channel, "limit": pageSize, "direction": "older"})
	if err != nil {
		return err
	}
	p.crowd.recordWait(&p.crowd.report.PageLoad, start)
	var reply struct {
		OK struct {
			Messages []struct{ ID, AuthorID string } // the newest first
		}
	}
	if err := json.Unmarshal(frame, &reply); err != nil {
		return fmt.Errorf("decode a page of messages: %w", err)
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, m := range reply.OK.Messages {
		if p.newest == "" { // otherwise events keep it up to date
			p.newest = m.ID
			p.receipts.trigger()
		}
		p.need(m.AuthorID, everything)
	}
	return nil
}
