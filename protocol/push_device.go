package protocol

import "strings"

// PushDevice is a push subscription without its secrets.
type PushDevice struct {
	ID           AnyID   `json:"id"`
	EndpointHost string  `json:"endpointHost"` // of the push service
	UserAgent    *string `json:"userAgent"`
	CreatedAt    Instant `json:"createdAt"`
	UpdatedAt    Instant `json:"updatedAt"`
}

// RemovePushDevice stops push messages to one of the caller's browsers.
type RemovePushDevice struct {
	ID AnyID `path:"id" json:"id" rule:"pathUUID"`
}

// ReadPushedNotification marks a notification as read for a service worker, which has no login.
type ReadPushedNotification struct {
	Token string `json:"token" rule:"max=200,string,nonempty"` // data.markReadToken of the push message
}

// MarkReadToken returns a ReadPushedNotification.Token. The random ID of the subscription is its secret.
func MarkReadToken(subscription, notification AnyID) string {
	return subscription.String() + "." + notification.String()
}

// ParseMarkReadToken is the reverse of MarkReadToken. An ID is zero if it is malformed.
func ParseMarkReadToken(token string) (subscription, notification AnyID) {
	first, second, _ := strings.Cut(token, ".")
	subscription, _ = ParseID[AnyID](first)
	notification, _ = ParseID[AnyID](second)
	return subscription, notification
}

// Operations on the browsers that get push messages.
var (
	// PushDeviceList returns the browsers that receive the caller's push messages.
	PushDeviceList = Define[None, []PushDevice](Operation{
		Name: "push.devices", Method: "GET", Path: "/api/push/subscriptions", Home: KindEdge,
	})
	PushDeviceRemove = Define[RemovePushDevice, PushDone](Operation{
		Name: "push.removeDevice", Method: "DELETE", Path: "/api/push/subscriptions/{id}", Home: KindEdge,
	})
	PushMarkRead = Define[ReadPushedNotification, PushDone](Operation{
		Name: "push.markRead", Method: "POST", Path: "/api/notifications/push/mark-read", Status: 200, Public: true, Home: KindEdge,
	})
)
