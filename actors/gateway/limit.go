package gateway

import (
	"sync"
	"time"

	lru "github.com/hashicorp/golang-lru/v2"
	"golang.org/x/time/rate"

	"github.com/rookery-chat/rookery/protocol"
)

// rateLimit allows burst actions at once, and then one in each interval.
type rateLimit struct {
	burst    int
	interval time.Duration
}

var (
	frameLimit    = rateLimit{120, 500 * time.Millisecond} // of a connection; libraries keep below 120 a minute
	identifyLimit = rateLimit{20, 5 * time.Second}         // of a bot on a node
	presenceLimit = rateLimit{3, 15 * time.Second}         // of a connection; each change goes to all of the bot's communities
)

const (
	maxSessionsPerBot = 10   // on a node, without parked ones
	rememberedBots    = 4096 // whose identifies a node counts
)

func (s *Server) newLimiter(l rateLimit) *rate.Limiter {
	if s.cfg.NoRateLimits {
		return rate.NewLimiter(rate.Inf, 0)
	}
	return rate.NewLimiter(rate.Every(l.interval), l.burst)
}

// botLimits counts the identifies and the connected sessions of each bot.
type botLimits struct {
	mu         sync.Mutex
	identifies *lru.Cache[protocol.UserID, *rate.Limiter]
	sessions   map[protocol.UserID]int
}

func (b *botLimits) init() {
	b.identifies, _ = lru.New[protocol.UserID, *rate.Limiter](rememberedBots) // fails only without a size
	b.sessions = map[protocol.UserID]int{}
}

// allowIdentify counts an identify, and reports whether it is within the limit. unused becomes the limiter of a new bot.
func (b *botLimits) allowIdentify(bot protocol.UserID, unused *rate.Limiter) bool {
	if limiter, isKnown, _ := b.identifies.PeekOrAdd(bot, unused); isKnown {
		return limiter.Allow()
	}
	return unused.Allow()
}

func (b *botLimits) hasRoomForSession(bot protocol.UserID) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.sessions[bot] < maxSessionsPerBot
}

func (b *botLimits) addSessions(bot protocol.UserID, n int) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.sessions[bot] += n; b.sessions[bot] == 0 {
		delete(b.sessions, bot)
	}
}

func (b *botLimits) sessionCount() (total int) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, n := range b.sessions {
		total += n
	}
	return total
}
