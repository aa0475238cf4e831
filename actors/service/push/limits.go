package push

import (
	"sync"
	"time"

	lru "github.com/hashicorp/golang-lru/v2"
	"golang.org/x/sync/errgroup"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// A node has few workers for deliveries. With these limits, a user with slow endpoints cannot occupy every worker.
const (
	maxConcurrentPerUser = 3                // deliveries to one user at the same time
	busyRetryDelay       = 10 * time.Second // how long a delivery above that limit must wait

	slowThreshold    = 3 * time.Second // an endpoint that takes this long to respond is slow
	slowPause        = 3 * time.Minute // how long a slow endpoint gets no further messages
	maxSlowEndpoints = 8192            // endpoints that are remembered as slow
)

type deliveryLimits struct {
	now       func() time.Time
	slowUntil *lru.Cache[protocol.AnyID, time.Time] // subscription id -> end of the pause of its slow endpoint

	mu      sync.Mutex
	running map[protocol.UserID]int // number of running deliveries
}

func newDeliveryLimits() *deliveryLimits {
	slow, _ := lru.New[protocol.AnyID, time.Time](maxSlowEndpoints) // fails only for sizes below one
	return &deliveryLimits{now: time.Now, slowUntil: slow, running: map[protocol.UserID]int{}}
}

// start registers a running delivery; call end when it finishes. If the delivery must wait, start returns a RetryLaterError.
func (l *deliveryLimits) start(user protocol.UserID, subscription protocol.AnyID) (end func(), err error) {
	until, _ := l.slowUntil.Get(subscription) // zero if the endpoint is not slow
	if wait := until.Sub(l.now()); wait > 0 {
		return nil, &persistence.RetryLaterError{After: wait}
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.running[user] >= maxConcurrentPerUser {
		return nil, &persistence.RetryLaterError{After: busyRetryDelay}
	}
	l.running[user]++
	began := l.now()
	return func() { // end: pauses the endpoint if it was slow, and unregisters the delivery
		if now := l.now(); now.Sub(began) >= slowThreshold {
			l.slowUntil.Add(subscription, now.Add(slowPause))
		}
		l.mu.Lock()
		defer l.mu.Unlock()
		if l.running[user]--; l.running[user] == 0 {
			delete(l.running, user)
		}
	}, nil
}

// sendByUser serves several users at a time, and the browsers of each one by one. It returns what has failed, and one of the errors.
func sendByUser[D any](deliveries []D, recipient func(*D) *persistence.Recipient, send func(*D) error) (failed []*D, err error) {
	byUser := map[protocol.UserID][]*D{}
	for i := range deliveries {
		user := recipient(&deliveries[i]).Subscription.UserID
		byUser[user] = append(byUser[user], &deliveries[i])
	}
	var mu sync.Mutex
	var sends errgroup.Group
	sends.SetLimit(maxSendsPerCall)
	for _, own := range byUser {
		sends.Go(func() (lastErr error) {
			for _, d := range own {
				if err := send(d); err != nil {
					mu.Lock()
					failed, lastErr = append(failed, d), err
					mu.Unlock()
				}
			}
			return lastErr
		})
	}
	err = sends.Wait()
	return failed, err
}
