package protocol

// Requests about the pins of a direct message group. Any member who may write there can pin and unpin. The event is updateMessage.
type (
	// PinDirect pins or unpins a message in a DM. Any member who may write there can. It causes the event updateMessage.
	PinDirect struct {
		ID        GroupID   `path:"id" json:"id" rule:"pathUUID"`
		MessageID MessageID `path:"messageId" json:"messageId" rule:"pathUUID"`
		Pinned    bool      `json:"pinned" rule:"nonempty,bool"`
	}

	// ListDirectPins returns the pinned messages of a DM, in the order in which they were pinned.
	ListDirectPins struct {
		ID                GroupID `path:"id" json:"id" rule:"pathUUID"`
		ContinuationToken string  `query:"continuationToken" json:"continuationToken"` // ID of the previous page's last message
	}
)

// These are separate operations, because Semaphore clients expect MessagePin to refuse direct messages.
var (
	DirectPin = Define[PinDirect, None](Operation{
		Name: "dm.pin", Method: "PUT", Path: "/api/direct-messages/{id}/pins/{messageId}", Status: 204,
		Home: KindDM, Key: "id", Permission: ActionCreateMessage, PeopleOnly: true,
	})
	DirectPins = DefineGranted[ListDirectPins, TimedGrant, []PinnedMessage](Operation{
		Name: "dm.pins", Method: "GET", Path: "/api/direct-messages/{id}/pins", Rate: RateBurst,
		Home: KindDM, Key: "id", Permission: ActionReadMessage, PeopleOnly: true,
	})
)
