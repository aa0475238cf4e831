package crowd

import (
	"context"
	"math/rand/v2"
	"time"
)

// maxTypingTime is how long a person types a message, unless that is more than half of the interval.
const maxTypingTime = 4 * time.Second

// Chat sends a message once in each interval until ctx ends. The crowd counts failures. A person whose tab is hidden
// shows it for typing, and hides it again after sending.
func (p *Person) Chat(ctx context.Context, interval time.Duration) {
	p.ChatFrom(ctx, time.Now().Add(rand.N(interval)), interval)
}

// ChatFrom is like Chat, with the time at which the first message is due.
func (p *Person) ChatFrom(ctx context.Context, due time.Time, interval time.Duration) {
	typingTime := min(maxTypingTime, interval/2)
	for Sleep(ctx, time.Until(due)-typingTime) == nil {
		p.mu.Lock()
		wasHidden := p.hidden
		p.mu.Unlock()
		if wasHidden {
			_ = p.Show()
		}
		_ = p.Say(ctx, time.Until(due))
		if wasHidden {
			p.Hide()
		}
		skipped := time.Since(due).Truncate(interval) // after a slow reply, the person doesn't catch up
		due = due.Add(skipped + interval)
	}
}

// Sleep waits for d. If ctx ends first, it returns the error of ctx.
func Sleep(ctx context.Context, d time.Duration) error {
	select {
	case <-time.After(d):
	case <-ctx.Done():
	}
	return ctx.Err()
}
