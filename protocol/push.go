package protocol

import "strings"

// Limits of push subscriptions.
const (
	MaxSubscriptions   = 20   // per user; a new one replaces the oldest
	MaxEndpoint        = 2048 // bytes in the URL of the push service
	MaxSubscriptionKey = 512  // bytes in each of the SubscriptionKeys
)

// PushKey is the server's public key for web push (VAPID, RFC 8292), which browsers need to subscribe.
type PushKey struct {
	PublicKey *string `json:"publicKey"` // null if Enabled is false
	Enabled   bool    `json:"enabled"`   // the server is configured for web push
}

// SubscriptionKeys are the keys with which the server encrypts push messages for a browser, in base64url.
type SubscriptionKeys struct {
	P256DH string `json:"p256dh" required:"true"`
	Auth   string `json:"auth" required:"true"`
}

// PushSubscription is a browser that receives push messages for a user.
type PushSubscription struct {
	ID        AnyID            `json:"id"`
	UserID    UserID           `json:"userId"`
	Endpoint  string           `json:"endpoint"` // URL of the browser's push service
	Keys      SubscriptionKeys `json:"keys"`
	UserAgent *string          `json:"userAgent"`
	CreatedAt Instant          `json:"createdAt"`
	UpdatedAt Instant          `json:"updatedAt"`
}

// IsAndroidApp reports whether the subscription is that of Semaphore Chat's Android app. Unlike a browser, it may get pushes
// that show nothing.
func (s *PushSubscription) IsAndroidApp() bool {
	return strings.HasPrefix(ValueOr(s.UserAgent, ""), "Semaphore-Android/")
}

// DebugSubscriptions lists the caller's own subscriptions. Only instance owners can request it.
type DebugSubscriptions struct {
	Subscriptions []PushSubscription `json:"subscriptions"`
	Count         int                `json:"count"`
	PushEnabled   bool               `json:"pushEnabled"`
}

// Requests about push subscriptions. On a string, the rule atMost limits the number of characters.
type (
	// Subscribe makes a browser or app receive the caller's push messages. It replaces another user's subscription of that endpoint.
	Subscribe struct {
		Endpoint  string           `json:"endpoint" rule:"atMost=2048,nonempty,string"`
		Keys      SubscriptionKeys `json:"keys" rule:"object,strings=p256dh;auth"` // both keys must be strings
		UserAgent *string          `json:"userAgent" rule:"optional,atMost=500,string"`
	}
	// Unsubscribe stops push messages to a browser or app of the caller.
	Unsubscribe struct {
		Endpoint string `json:"endpoint" rule:"atMost=2048,nonempty,string"`
	}
)

// PushDone is the answer to a change of push subscriptions, and to ReadPushedNotification.
type PushDone struct {
	Success bool   `json:"success"`
	Message string `json:"message"`
}

// PushStatus says how many browsers of the caller receive push messages.
type PushStatus struct {
	Enabled           bool `json:"enabled"`
	SubscriptionCount int  `json:"subscriptionCount"`
}

// PushTested is the answer to a test: how many browsers accepted the push message.
type PushTested struct {
	Success bool   `json:"success"`
	Sent    int    `json:"sent"`
	Failed  int    `json:"failed"`
	Message string `json:"message"`
}

// Errors of a server without VAPID keys.
var (
	ErrNoPush     = NotFound(ReasonPushNotConfigured, "Push notifications are not configured on this instance")
	ErrNoPushTest = NotFound(ReasonPushNotConfigured, "Push notifications are not configured on this instance. Set VAPID_PUBLIC_KEY and VAPID_PRIVATE_KEY in .env")
)

// Operations on push subscriptions.
var (
	// PushKeyGet returns the server's public VAPID key, which a browser needs to subscribe to push.
	PushKeyGet = Define[None, PushKey](Operation{
		Name: "push.key", Method: "GET", Path: "/api/push/vapid-public-key", Home: KindEdge,
	})
	PushSubscribe = Define[Subscribe, PushDone](Operation{
		Name: "push.subscribe", Method: "POST", Path: "/api/push/subscribe", Home: KindEdge,
	})
	PushUnsubscribe = Define[Unsubscribe, PushDone](Operation{
		Name: "push.unsubscribe", Method: "DELETE", Path: "/api/push/unsubscribe", Home: KindEdge,
	})
	// PushStatusGet returns whether web push is enabled, and how many browsers the caller has subscribed.
	PushStatusGet = Define[None, PushStatus](Operation{
		Name: "push.status", Method: "GET", Path: "/api/push/status", Home: KindEdge,
	})
	// PushTest sends a test push message to all browsers of the caller.
	//
	// That is expensive, because it takes one request to a push service per browser. So it has the strict rate limits RatePassword,
	// although it involves no password.
	PushTest = Define[None, PushTested](Operation{
		Name: "push.test", Method: "POST", Path: "/api/push/test", Status: 200, Rate: RatePassword, Home: KindEdge,
	})
	// PushDebug sends a test push message to all browsers of the caller, who must be a server owner.
	//
	// Its handler checks that the caller is one.
	PushDebug = Define[None, PushTested](Operation{
		Name: "push.debug", Method: "POST", Path: "/api/push/debug/send-test", Status: 200, Home: KindEdge,
	})
)
